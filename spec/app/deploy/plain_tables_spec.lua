-- A `tables` file runs at every start, also if its statements lack IF NOT EXISTS.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local LISTENER = [[return require("moontide").listener "crm" { start = "beginning", tables = "t.sql",
  on = { E = function(e, ctx) ctx:upsert("tokens", { name = e.key }) end } }]]
local TABLES = [[-- CREATE TABLE in a comment
create table tokens (name VARCHAR(40) PRIMARY KEY, note VARCHAR(40) DEFAULT 'a; CREATE TABLE b');
CREATE UNIQUE
  INDEX tokens_by_note ON tokens (note, name);
]]

dialect.each(function(database)
  describe("a tables file with plain CREATE statements", function()
    local app

    before_each(function()
      app = application.new { database = database, handlers = { ["crm.lua"] = LISTENER } }
      app:write("t.sql", TABLES)
      app:ok("run", "--until-idle")
    end)
    after_each(function() app:close() end)

    it("works at every start, and keeps the rows", function()
      for _, id in ipairs { "a", "b" } do
        app:append { { type = "E", aggregate_id = id } }
        app:ok("run", "--until-idle")
      end
      assert.equal(2, app:count "tokens WHERE note = 'a; CREATE TABLE b'")
    end)

    it("runs an added statement", function()
      app:write("t.sql", TABLES .. "CREATE TABLE more (n INTEGER); CREATE INDEX more_by_n ON more (n)")
      app:ok("run", "--until-idle")
      app:ok("run", "--until-idle")
      assert.equal(0, app:count "more")
    end)

    it("creates an index without a name only once", function()
      app:write("t.sql", TABLES .. "CREATE INDEX ON tokens (note);")
      app:ok("run", "--until-idle")
      app:ok("run", "--until-idle")
      local indexes = {
        sqlite = "sqlite_schema WHERE type = 'index' AND tbl_name = 'tokens'",
        postgres = "pg_indexes WHERE schemaname = current_schema() AND tablename = 'tokens'",
        mysql = "information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'tokens' \z
          AND seq_in_index = 1",
        h2 = "information_schema.indexes WHERE table_schema = CURRENT_SCHEMA AND table_name = 'TOKENS'",
        hsqldb = "information_schema.system_indexinfo WHERE table_schem = CURRENT_SCHEMA AND table_name = 'TOKENS' \z
          AND ordinal_position = 1",
      }
      assert.equal(3, app:count(indexes[database.name]))
    end)
  end)
end)
