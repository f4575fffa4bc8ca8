-- A program that appends from SQL needs only the grants of the manual, and none on the host's other tables.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local process = require "spec.support.process"
local restricted = require "spec.support.restricted"

-- On MariaDB and MySQL, the routines run as their owner.
dialect.only("postgres", function(database)
  describe("a user with the manual's grants for moontide_append", function()
    local app

    after_each(function() app:close() end)

    it("appends its own stream.Closed, but never to a closed stream", function()
      app = application.new { database = database, handlers = { ["all.lua"] = [[
        return require("moontide").aggregate "spec.thing" { closes = true, commands = { touch = function() end },
          apply = { Named = function() end } }]] } }
      app:append { { type = "Named" } }
      app:ok("close", "spec.thing", "A-1")
      local user = restricted.new(app, database)
      user:grant("USAGE", "SCHEMA " .. app.db.schema)
      local manual = assert(process.read_file(folder.source "docs/reference/databases/postgresql.md"))
      app.db:execute((manual:match "The caller needs:%s*```sql(.-)```":gsub("TO shop", "TO " .. user.who)))

      local function append(aggregate, event_type)
        app.db:execute(("BEGIN; SET LOCAL ROLE %s; \z
          SELECT moontide_append(NULL::event_store, '%s', 'A-1', 'any', '{%s}', '{1}'); COMMIT")
          :format(user.who, aggregate, event_type))
      end
      append("video", "stream.Closed")
      append("video", "stream.Opened")
      assert.error_matches(function() append("spec.thing", "More") end, "is closed")
      assert.equal(4, app:count())
    end)

    it("cannot emit a job's payload as a captured event, although it may not read the typed types", function()
      app = application.new { database = database, handlers = { ["all.lua"] = [[
        local m = require "moontide"
        return m.event_type "Due" { store = "typed", fields = { n = m.types.integer() } }]] } }
      app:ok("run", "--until-idle")
      local user = restricted.new(app, database)
      user:grant("USAGE", "SCHEMA " .. app.db.schema)
      user:grant("SELECT, INSERT", "EVENT_CAPTURE_RECORDS")
      user:grant("SELECT, USAGE", "EVENT_CAPTURE_GLOBAL_POSITION")
      user:grant("SELECT", "PARTITION_METADATA, HIGH_WATER_MARK_STORE")

      local function emit(event_type)
        app.db:execute(("BEGIN; SET LOCAL ROLE %s; SELECT moontide_emit('%s', '{}'); COMMIT")
          :format(user.who, event_type))
      end
      emit "Noted"
      assert.error_matches(function() emit "Due" end, "is a typed event")
      assert.equal(1, app:count "EVENT_CAPTURE_RECORDS")
    end)
  end)
end)
