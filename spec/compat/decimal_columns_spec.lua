-- 0.7.0 and earlier stored 12.50 as 1250 under the field's name. Only an accepted deployment converts such a column.
local dialect = require "spec.support.dialect"
local scenario = require "spec.compat.scenario"

local REFUSAL = "must be converted to show their values: all_types.price, %S+%.detail_price;"

dialect.only("sqlite", function(database)
  describe("a decimal column of an earlier release", function()
    local app
    before_each(function() app = scenario.load(database, 2) end)
    after_each(function() app:close() end)

    local function column(name)
      return app.db:value(("SELECT %s FROM all_types ORDER BY read_model_id"):format(name))
    end

    it("refuses a start before the migration, so the earlier release can still open the database", function()
      local before = app.db:shape()
      assert.matches(REFUSAL .. ".*deploy %-%-accept.*plan/decimals", app:fails(3, "run", "--until-idle"))
      assert.same(before, app.db:shape())
    end)

    it("is not converted without --accept", function()
      app:ok("schema", "upgrade")
      local before = app.db:shape()
      for _, line in ipairs { "run --until-idle", "deploy", "rebuild samples", "rebuild samples --force",
        "rebuild samples --side-by-side", "copy --to sqlite:other.db" } do
        local words = {}
        for word in line:gmatch "%S+" do words[#words + 1] = word end
        assert.matches(REFUSAL, app:fails(3, unpack(words)))
      end
      assert.matches("see `moontide plan`", app:fails(1, "jobs", "events", "--type", "parcel.Moved"))
      assert.same(before, app.db:shape())
    end)

    it("keeps its rows, indexes and views when it is converted", function()
      app.db:client [[CREATE UNIQUE INDEX mine ON all_types (price) WHERE price > 100;
        CREATE VIEW euros AS SELECT price / 1e2 AS amount FROM all_types ORDER BY read_model_id;]]
      app:ok("schema", "upgrade")
      local units, values, states = column "price", column "price / 1e2", app:json("read", "samples")
      app:ok("deploy", "--accept")
      assert.are_not.equal(units, values)
      assert.same({ units, values }, { column "price__units", column "price" })
      assert.equal(values, app.db:value "SELECT * FROM euros")
      assert.same(states, app:json("read", "samples"))
      assert.equal("idx_all_types_price|0\nmine|1", app.db:value [[SELECT i.name, i."unique"
        FROM pragma_index_list('all_types') i, pragma_index_info(i.name) c WHERE c.name = 'price__units' ORDER BY 1]])
      assert.not_matches("decimal", app:moontide("plan").out)
      app:ok("diff", "samples")
      app.db:intact()
    end)

    it("is found in a table that is restored later, and keeps its scale", function()
      app:ok("schema", "upgrade")
      app:ok("deploy", "--accept")
      app.db:execute [[CREATE TABLE kept ("yen" INTEGER CONSTRAINT is_decimal_8_0 CHECK (abs("yen") < 100000000),
        "fee" INTEGER CONSTRAINT is_decimal_12_10 CHECK (abs("fee") < 1000000000000))]]
      app.db:execute "INSERT INTO kept VALUES (5, 5000000000)"
      app.db:client(app:fails(3, "run", "--until-idle"):match "values: kept.fee;.-(ALTER TABLE.*;)")
      assert.equal("5|5000000000|0.5", app.db:value "SELECT * FROM kept")
    end)

    it("stays as it is if another column cannot be converted", function()
      app:ok("schema", "upgrade")
      app.db:execute [[CREATE TABLE taken (fee__units TEXT,
        "fee" INTEGER CONSTRAINT is_decimal_3_2 CHECK (abs("fee") < 1000))]]
      local units = column "price"
      assert.matches("no decimal column was converted.*fee__units", app:fails(3, "deploy", "--accept"))
      assert.equal(units, column "price")
    end)

    it("is converted by the printed statements if schema.create is off", function()
      app:ok("schema", "upgrade")
      local values = column "price / 1e2"
      app:write("moontide.conf.lua", (app:read "moontide.conf.lua":gsub("schema = {", "%0 create = false,")))
      app.db:client(app:fails(3, "deploy", "--accept"):match "ALTER TABLE.*;")
      app:ok("deploy")
      assert.equal(values, column "price")
    end)
  end)
end)
