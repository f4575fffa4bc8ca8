-- A listener's `tables` file only creates missing tables, so a deployment compares it with the existing ones.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

local PLAIN = 'm.listener "c" { start = "now", tables = "t.sql", on = { Paid = function() end } }'
local DEFERRED = [[m.event_type "Due" { store = "typed", fields = { n = m.types.integer() } },
  m.listener "c" { delivery = "deferred", tables = "t.sql", on = { Due = function() end } }]]

dialect.each(function(database)
  describe("a listener's changed tables file", function()
    local app

    local function write(definition) app:write("t.sql", ("CREATE TABLE IF NOT EXISTS %s;"):format(definition)) end
    local function deploy(declarations)
      app = application.new { database = database, config = "reload = { watch = false }",
        handlers = { ["c.lua"] = ('local m = require "moontide" return { %s }'):format(declarations) } }
      write "points (id INT)"
      app:ok("run", "--until-idle")
    end

    after_each(function() app:close() end)

    it("needs its new column, and a new table only if no host creates it", function()
      deploy(DEFERRED)
      write "points (id INT, n INT)"
      assert.matches("listener%-table .*points lacks the column n", app:expect(3, "plan").out)
      app.db:execute "ALTER TABLE points ADD n INT"
      app:ok "plan"
      write "bonus (id INT)"
      app:ok "plan"
      app:configure "schema = { create = false }"
      assert.matches("listener%-table .*bonus is missing", app:expect(3, "plan").out)
    end)

    it("needs --accept once for another column type #wide", function()
      deploy(PLAIN)
      await.running(app, "run", "--workers", "1")
      write "points (id VARCHAR(40))"
      assert.matches("column id of table points is", app:expect(3, "reload").err)
      app:ok("reload", "--accept")
      app:write("handlers/c.lua", (app:read "handlers/c.lua":gsub("Paid =", "Sent = type, %0")))
      assert.not_matches("listener%-table", app:ok "reload")
    end)
  end)
end)
