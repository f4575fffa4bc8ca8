-- `schema.prefix` does not rename the tables of projections, so a deployment warns if two applications share one.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local KEYED = 'projection "totals" { table = %q, on = { Paid = function() end } }'
local SQL = 'sql_projection "totals" { tables = "%s.sql", on = { Paid = function() end } }'

dialect.each(function(database)
  describe("a second application in a schema", function()
    local app

    before_each(function()
      app = application.new { database = database }
      for _, name in ipairs { "sums", "others" } do
        app:write(name .. ".sql", ("CREATE TABLE IF NOT EXISTS %s (n INT);"):format(name))
      end
    end)
    after_each(function() app:close() end)

    local function start(prefix, declaration)
      app:configure(("schema = { prefix = %q }"):format(prefix))
      app:write("handlers/totals.lua", 'return require("moontide").' .. declaration)
      return app:expect(0, "run", "--until-idle").err:lower()
    end

    for kind, declaration in pairs { keyed = KEYED, SQL = SQL } do
      it("is warned that it shares the table of a " .. kind .. " projection", function()
        start("a_", declaration:format "sums")
        assert.not_matches("same tables", app:ok "plan")
        assert.matches("'totals' has the same tables .* in a_consumers", start("b_", declaration:format "sums"))
        assert.matches("shared-table (warn)", app:ok "plan", 1, true)
      end)

      it("is not warned of a " .. kind .. " projection with another table", function()
        start("a_", declaration:format "sums")
        assert.not_matches("same tables", start("b_", declaration:format "others"))
      end)
    end

    it("starts beside a table that only resembles CONSUMERS", function()
      app.db:execute "CREATE TABLE copied (halt_reason VARCHAR(9))"
      assert.not_matches("same tables", start("a_", KEYED:format "sums"))
    end)
  end)
end)
