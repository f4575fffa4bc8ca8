-- Releases that change the event types of a projection after an archive.
local application = require("spec.support.application").continuing
local dialect = require "spec.support.dialect"
local testing = require "moontide.testing"

local SCRIPT = [[local moontide = require "moontide"
  local function count(state) state.n = (state.n or 0) + 1 end
  return { moontide.aggregate "spec.thing" { closes = true, apply = { ["*"] = function() end } },
    moontide.projection "counts" { fields = { n = moontide.types.integer() }, %s on = { %s } } }]]
local BY_STREAM = 'aggregates = { "spec.thing" },'
local TOTAL = 'key = function() return "all" end,'

dialect.each(function(database)
  describe("a projection of archived streams", function()
    local app, options

    local function declare(...)
      local handlers = {}
      for i, name in ipairs { ... } do handlers[i] = ("[%q] = count"):format(name) end
      app:write("handlers/a.lua", SCRIPT:format(options, table.concat(handlers, ", ")))
    end
    local function run() app:ok("run", "--until-idle") end
    local function counts() return app.db:value "SELECT n FROM counts ORDER BY read_model_id" end
    local function refund() app:append { { aggregate_id = "B", type = "Refunded" } } end

    -- A-1 is archived, and B stays open.
    local function begin(text, ...)
      options = text
      declare("Sold", ...)
      app:append { { type = "Opened" }, { type = "Sold" }, { type = "Counted" }, { type = "stream.Closed" },
        { aggregate_id = "B", type = "Sold" } }
      run()
      app:ok("archive", "--closed-before", "1ms", "--to", "a")
    end

    before_each(function() app = application.new { database = database } end)
    after_each(function() app:close() end)

    it("keeps its rows in a rebuild for a type that no archive holds", function()
      begin(BY_STREAM)
      refund()
      run()
      declare("Sold", "Refunded")
      assert.matches("plan/declaration", app:fails(3, "run", "--until-idle"))
      app:ok("rebuild", "counts")
      run()
      assert.equal("1\n2", counts())
      declare("Sold")
      app:ok("rebuild", "counts")
      run()
      assert.equal("1\n1", counts())
    end)

    it("is refused if it gains or loses a type of those streams", function()
      begin(BY_STREAM .. 'on_change = "rebuild",', "Opened")
      for _, types in ipairs { { "Opened", "Counted" }, { "Opened", "stream.Closed" }, {} } do
        declare("Sold", "Refunded", unpack(types))
        assert.matches("gained or lost an event type.*archived in", app:fails(3, "run", "--until-idle"))
      end
      declare("Sold", "Opened", "*")
      assert.matches("sources changed", app:fails(3, "rebuild", "counts"))
      options = 'aggregates = { "spec.other" },'
      declare("Sold", "Opened")
      app:ok("rebuild", "counts")
    end)

    it("may name a new type beside a handler for all", function()
      begin(BY_STREAM .. 'on_change = "rebuild",', "*")
      declare("Sold", "*", "stream.Closed")
      app:fails(3, "run", "--until-idle")
      declare("Sold", "*", "Refunded")
      run()
      assert.equal("3\n1", counts())
    end)

    for _, mode in ipairs(database.one_writer and database.name ~= "sqlite" and { "rebuild" }
      or { "rebuild", "side-by-side" }) do
      local on_change = ("on_change = %q,"):format(mode)

      it("is rebuilt for a new type by a start and a reload, with " .. mode, function()
        begin(BY_STREAM .. on_change)
        refund()
        run()
        declare("Sold", "Refunded")
        assert.matches("is rebuilt", app:ok "plan")
        local host = testing.host { app = app:file ".", database = app.db.url }
        app:on_close(function() host:close() end)
        local function expect(text)
          for _ = 1, 5 do host:run() end
          assert.equal(text, counts())
        end
        expect "1\n2"
        host:append("spec.thing", "B", { require("moontide").event "Voided" })
        expect "1\n2"
        declare("Sold", "Refunded", "Voided")
        host:reload()
        expect "1\n3"
      end)

      it("continues with an unseen type if it cannot be rebuilt, with " .. mode, function()
        begin(TOTAL .. on_change)
        declare("Sold", "Refunded")
        assert.matches("so it continues", app:ok "plan")
        refund()
        run()
        assert.equal("3", counts())
        app:append { { aggregate_id = "B", type = "Voided" }, { aggregate_id = "B", type = "Sold" } }
        run()
        for _, name in ipairs { "Counted", "Voided" } do
          declare("Sold", "Refunded", name)
          assert.matches("archived in", app:fails(3, "run", "--until-idle"))
        end
        declare("Sold", "Refunded")
        local host = testing.host { app = app:file ".", database = app.db.url }
        app:on_close(function() host:close() end)
        declare("Sold", "Refunded", "Tipped")
        host:reload()
        host:append("spec.thing", "B", { require("moontide").event "Tipped" })
        host:run()
        assert.equal("5", counts())
      end)
    end
  end)
end)
