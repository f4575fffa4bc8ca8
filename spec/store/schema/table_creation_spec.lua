-- Tables of projections within each database's limits and naming rules.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

dialect.each(function(database)
  local app

  before_each(function() app = application.new { database = database } end)
  after_each(function() app:close() end)

  local function projection(name, fields)
    app:write(("handlers/%s.lua"):format(name), ([[local m = require "moontide"
      return m.projection %q { on_error = "dead_letter", fields = { %s },
        on = { ["thing.Happened"] = function(s) s.z, s.b_z = "same", "same" end } }]]):format(name, fields))
  end

  local function run()
    for _, key in ipairs { "A-1", "a-1" } do
      app:append { { aggregate_id = key } }
      app:ok("run", "--until-idle")
    end
  end

  it("two fields whose index names clash are both unique", function()
    projection("a", "b_z = m.types.text { unique = true }")
    projection("a-b", "z = m.types.text { unique = true }")
    run()
    assert.same({ 1, 1 }, { app:count "a", app:count "a_b" })
  end)

  for _, kind in ipairs { "integer", "text" } do
    it(("a field after 80 %s fields is unique"):format(kind), function()
      local fields = {}
      for i = 1, 80 do fields[i] = ("f%d = m.types.%s { optional = true },"):format(i, kind) end
      projection("wide", table.concat(fields) .. "z = m.types.text { unique = true }")
      run()
      assert.equal(1, app:count "wide")
    end)
  end

  if database.name ~= "mysql" then return end

  it("a table compares bytes unless it sets its own default", function()
    local exact, script = database.exact_collation, {}
    local cases = {
      { "(k CHARACTER VARYING(9))", exact },
      { "(k VARCHAR(9) CHECK (k LIKE '%)')) COMMENT 'COLLATE' -- CHARSET\n", exact },
      { "(k VARCHAR(9), charset INT, other VARCHAR(9) COLLATE latin1_bin)", exact },
      { "(k VARCHAR(9)) ENGINE = InnoDB PARTITION BY KEY (k) PARTITIONS 2", exact },
      { "(k VARCHAR(9)) SELECT CAST(1 AS CHARACTER) AS n", exact },
      { "AS SELECT k FROM t1", exact },
      { "(k VARCHAR(9)) ENGINE = InnoDB COLLATE = latin1_bin", "latin1_bin" },
      { "(k VARCHAR(9)) DEFAULT CHARACTER SET ascii", "ascii_general_ci" },
      { "LIKE t7", "latin1_bin" },
      { "(LIKE t7)", "latin1_bin" },
    }
    for i, case in ipairs(cases) do script[i] = ("CREATE TABLE IF NOT EXISTS t%d %s;\n"):format(i, case[1]) end
    app:write("t.sql", table.concat(script))
    app:write("handlers/p.lua",
      'return require("moontide").sql_projection "p" { tables = "t.sql", on = { e = function() end } }')
    app:ok("run", "--until-idle")
    for i, case in ipairs(cases) do
      assert.equal(case[2], app.db:query(("SHOW FULL COLUMNS FROM t%d LIKE 'k'"):format(i))[1].Collation, case[1])
    end
  end)
end)
