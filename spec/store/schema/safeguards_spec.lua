-- schema.require_safeguards. spec/app/deploy/grants_spec.lua covers its privileges.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local TABLES = { "MOONTIDE_STATE", "MOONTIDE_CALL_KEYS", "MOONTIDE_INBOX_SOURCES", "MOONTIDE_INBOX_MARKS",
  "MOONTIDE_EVENT_CONTRACTS", "MOONTIDE_SAGA_ROUNDS" }
local MANAGED = "schema = { create = false, require_safeguards = true }"

dialect.each(function(database)
  describe("schema.require_safeguards", function()
    local app

    before_each(function()
      app = application.new { database = database, config = MANAGED }
      app:write("handlers/a.lua", [[return require("moontide").listener "a" { start = "beginning",
        on = { ["thing.Happened"] = function() end } }]])
      app:ok("schema", "upgrade")
      app:append { {} }
      app:ok("run", "--until-idle")
    end)
    after_each(function() app:close() end)

    for _, name in ipairs(TABLES) do
      it(("makes a host, a plan and writers refuse a database without %s"):format(name), function()
        local pattern = "schema.require_safeguards: table " .. name .. " is missing.*moontide schema upgrade"
        app.db:execute("DROP TABLE " .. name)
        assert.matches(pattern, app:fails(78, "run", "--until-idle"))
        assert.matches(pattern, app:refuses({ {} }, 78))
        assert.matches(pattern, app:fails(78, "pause", "a"))
        assert.matches(pattern, app:expect(3, "plan", "--json").out)
        assert.equal(1, #app:events())
        app:ok("schema", "upgrade")
        app:ok("run", "--until-idle")
      end)
    end

    it("is off by default, and requires no table of another feature", function()
      app.db:execute "DROP TABLE MOONTIDE_FAILURE_TRACES"
      app.db:execute "DROP TABLE MOONTIDE_SCHEDULES"
      app:ok "plan"
      app:ok("run", "--until-idle")
      for _, name in ipairs(TABLES) do app.db:execute("DROP TABLE " .. name) end
      app:configure "schema = { create = false }"
      app:ok "plan"
      app:append { {} }
      app:ok("run", "--until-idle")
    end)

    it("creates the missing tables if schema.create is on, but not in a plan", function()
      for _, name in ipairs(TABLES) do app.db:execute("DROP TABLE " .. name) end
      app:configure "schema = { require_safeguards = true }"
      local before = #app.db:tables()
      app:ok "plan"
      assert.equal(before, #app.db:tables())
      app:ok("pause", "a")
      assert.equal(before + #TABLES, #app.db:tables())
    end)
  end)
end)
