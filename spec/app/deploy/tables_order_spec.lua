-- A `tables` file may use tables that others create, whatever their names.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local EVENT = '{"aggregate_type":"order","aggregate_id":"O-1","type":"Placed","payload":{}}'

dialect.each(function(database)
  describe("the tables files of an empty database", function()
    local app
    local has_lines = database.name == "sqlite" or not database.one_writer
    local view = database.name == "postgres" and "CREATE OR REPLACE VIEW" or "CREATE VIEW IF NOT EXISTS"

    before_each(function()
      app = application.new { database = database, handlers = { ["z.lua"] = [[local m = require "moontide"
        return m.projection "zebras" { fields = { n = m.types.integer() },
          on = { Placed = function(row) row.n = 1 end } }]] } }
    end)

    after_each(function() app:close() end)

    local function declare(name, sql)
      app:write(name .. ".sql", (sql:gsub("VIEW", view):gsub("TABLE", "CREATE TABLE IF NOT EXISTS")))
      app:write(("handlers/%s.lua"):format(name), ([[return require "moontide".sql_projection %q {
        tables = "%s.sql", on = { Placed = function() end } }]]):format(name, name))
    end

    it("may use the table of a keyed projection", function()
      declare("a", "TABLE a (n INTEGER); CREATE INDEX IF NOT EXISTS by_n ON zebras (n, message_id);"
        .. " VIEW overview AS SELECT n FROM zebras;")
      app:ok("append", { stdin = EVENT })
      app:ok("run", "--until-idle")
      assert.equal(1, app:count "overview")
      app:ok("diff", "a")
    end)

    it("may use each other's tables, and run each statement once", function()
      declare("a", "TABLE a (n INTEGER); INSERT INTO a VALUES (1); CREATE INDEX IF NOT EXISTS of_b ON b (n);"
        .. " INSERT INTO a VALUES (2); TABLE late (n INTEGER);")
      declare("b", "CREATE INDEX IF NOT EXISTS of_c ON c (n); TABLE b (n INTEGER); INSERT INTO b VALUES (1);"
        .. " VIEW of_late AS SELECT n FROM late;")
      declare("c", "TABLE c (n INTEGER); CREATE UNIQUE INDEX IF NOT EXISTS of_a ON a (n);")
      app:ok("run", "--until-idle", "--workers", "0")
      assert.same({ 2, 1, 0 }, { app:count "a", app:count "b", app:count "of_late" })
    end)

    it("may use a table before they create it", function()
      declare("a", "CREATE INDEX IF NOT EXISTS of_a ON a (n); TABLE a (n INTEGER); INSERT INTO a VALUES (1);"
        .. (database.name == "sqlite" and [[CREATE TRIGGER IF NOT EXISTS t AFTER DELETE ON a BEGIN
          SELECT CASE WHEN 1 THEN 2 END; SELECT 'END;'; END;]] or ""))
      app:ok("run", "--until-idle", "--workers", "0")
      assert.equal(1, app:count "a")
    end)

    it("report the mistake that keeps another file waiting, and leave no table", function()
      declare("a", "TABLE a (n INTEGER); CREATE INDEX IF NOT EXISTS of_b ON b (n);")
      declare("b", "\nTABLE b (n INTEGER DEFAULT);")
      assert.matches("tables of 'b' (b.sql): " .. (has_lines and "line 2" or ""),
        app:fails(78, "run", "--until-idle"), 1, true)
      declare("b", "TABLE other (n INTEGER);")
      assert.matches("tables of 'a' (a.sql): ", app:fails(78, "run", "--until-idle"), 1, true)
      for _, name in ipairs(app.db:tables()) do assert.is_nil(({ a = 1, other = 1, zebras = 1 })[name:lower()]) end
    end)

    it("may do so when a subcommand emits before any host has run", function()
      app:write("a.sql", "CREATE INDEX IF NOT EXISTS by_n ON zebras (n, message_id);"
        .. " CREATE TABLE IF NOT EXISTS a (n INTEGER);")
      app:write("handlers/a.lua", [[local m = require "moontide"
        return { m.event_type "Asked" { store = "typed", fields = {} },
          m.listener "a" { delivery = "sync", tables = "a.sql",
            on = { Asked = function(_, ctx) ctx:execute "INSERT INTO a VALUES (1)" end } } }]])
      app:ok("emit", { stdin = '{"type":"Asked","payload":{}}' })
      assert.equal(1, app:count "a")
      app:ok("run", "--until-idle")
    end)
  end)
end)
