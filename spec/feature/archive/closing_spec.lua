-- Closed streams on each path that writes. scripts/model checks random histories.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local kit = require "spec.support.kit"

local THING = [[moontide.aggregate "spec.thing" { closes = true,
  commands = { touch = function() return moontide.event "thing.Happened" end, nothing = function() end,
    finish = function() return { moontide.event "thing.Happened", moontide.close { why = "done" } } end,
    overrun = function() return { moontide.close(), moontide.event "thing.Happened" } end },
  apply = { ["thing.Happened"] = function() end } }]]
local OPEN = [[moontide.aggregate "spec.open" { commands = { finish = function() return moontide.close() end },
  apply = { ["thing.Happened"] = function() end } }]]
local ID = "0190f1d2-0000-7000-8000-00000000000a"
local CLOSED = 'stream spec.thing "A%-1" is closed and cannot be reopened'

local function script(...)
  return 'local moontide = require "moontide"\nreturn { ' .. table.concat({ ... }, ",") .. " }"
end

dialect.each(function(database)
  describe("a closed stream", function()
    local app

    before_each(function()
      app = application.new { database = database, handlers = { ["a.lua"] = script(THING, OPEN) } }
    end)
    after_each(function() app:close() end)

    it("refuses commands and appends without a host, and repeats stored ones", function()
      app:append { { id = ID } }
      app:ok("command", "spec.thing", "A-1", "finish", "--id", ID)
      assert.matches(CLOSED, app:fails(3, "command", "spec.thing", "A-1", "touch"))
      assert.matches(CLOSED, app:fails(3, "command", "spec.thing", "A-1", "nothing"))
      assert.matches(CLOSED, app:refuses({ { aggregate_id = "B" }, {} }, 3))
      assert.is_true(app:json("command", "spec.thing", "A-1", "finish", "--id", ID).repeated)
      assert.equal(1, app:append { { id = ID } }.repeated)
      assert.equal(3, app:count())
      assert.matches("streams +closed.*\nspec.thing +1", app:ok "status")
    end)

    it("stays closed for a program without the declaration", function()
      app:append { {}, { type = "stream.Closed" } }
      app:write("handlers/a.lua", script(OPEN))
      assert.matches(CLOSED, app:refuses({ {} }, 3))
    end)

    it("is closed once by the command line", function()
      app:append { {}, {} }
      assert.matches("has no events", app:fails(1, "close", "spec.thing", "typo"))
      assert.matches("add closes = true", app:fails(3, "close", "spec.open", "A-1"))
      assert.matches("expected sequence number 0", app:fails(3, "close", "spec.thing", "A-1", "--expected", "0"))
      assert.equal('stream spec.thing "A-1" is closed\n', app:ok("close", "spec.thing", "A-1", "--expected", "1"))
      assert.same({ aggregate = "spec.thing", id = "A-1", changed = false }, app:json("close", "spec.thing", "A-1"))
      assert.is_true(app:json("state", "spec.thing", "A-1").closed)
      assert.equal(3, app:count())
    end)

    it("is only predicted by a dry run, which makes no type closable", function()
      local function dry(code, id, ...) return app:expect(code, "close", "spec.thing", id, "--dry-run", ...) end
      app:write("handlers/a.lua", script(OPEN))
      app:append { {}, {} }
      app:write("handlers/a.lua", script(THING))
      assert.equal('dry run: would close stream spec.thing "A-1" after sequence number 1\n', dry(0, "A-1").out)
      assert.matches("has no events", dry(1, "typo").err)
      assert.matches("expected sequence number 0", dry(3, "A-1", "--expected", "0").err)
      assert.same({ 0, 2 }, { app:count "MOONTIDE_STATE WHERE kind = 'closable'", app:count() })
      app:ok("close", "spec.thing", "A-1")
      assert.same(
        { aggregate = "spec.thing", id = "A-1", changed = false, dry_run = true, closed = true, sequence = 2 },
        app:json("close", "spec.thing", "A-1", "--dry-run", "--expected", "1"))
      app:ok("close", "spec.thing", "A-1", "--expected", "1")
    end)

    it("needs the declaration, and the closing event comes last", function()
      assert.matches("lacks closes = true", app:fails(1, "command", "spec.open", "A-1", "finish"))
      assert.matches("must be the last", app:fails(1, "command", "spec.thing", "A-1", "overrun"))
      assert.matches(CLOSED, app:refuses({ { type = "stream.Closed" }, {} }, 3))
      assert.equal(0, app:count())
    end)

    it("includes a stream that had the closing event last before the declaration", function()
      app:write("handlers/a.lua", script(OPEN))
      app:append { { type = "stream.Closed" }, { aggregate_id = "B", type = "stream.Closed" }, { aggregate_id = "B" } }
      app:write("handlers/a.lua", script(THING))
      app:append { { aggregate_id = "B" } }
      assert.equal("A-1", app.db:value "SELECT aggregate_id FROM MOONTIDE_CLOSED_STREAMS")
    end)

    it("has its own problem type over HTTP #wide", function()
      app:append { {} }
      local api = http.serve(app)
      local closed = api:post("/v1/aggregates/close", { aggregate = "spec.thing", id = "A-1" })
      local refused = { api:post("/v1/commands/spec.thing/A-1/touch", "{}"),
        api:post("/v1/events", application.event()) }
      api:stop()
      assert.is_true(closed.json.changed)
      for _, response in ipairs(refused) do
        assert.equal(409, response.code)
        assert.matches("stream%-closed$", response.json.type)
      end
    end)
  end)

  describe("a closed stream in a host", function()
    local rig

    after_each(function() rig:close() end)

    it("rejects a dispatched command, and reaches only handlers that name it", function()
      rig = kit.start(database, script(THING, [[moontide.listener "all" { start = "now",
        on = { ["*"] = function(event, ctx)
        ctx:emit("Seen", { type = event.type }) end } }, moontide.listener "last" { start = "now", on = {
        ["stream.Closed"] = function(event, ctx)
          local _, reason, details = ctx:dispatch("spec.thing", event.aggregate_id, "touch")
          ctx:emit("Tried", { reason = reason, code = details.code }) end } }]]))
      rig.host:run()
      rig.host:command("spec.thing", "A-1", "finish")
      rig.host:run()
      local seen = {}
      for _, event in ipairs(rig.host:emitted()) do seen[#seen + 1] = event.payload end
      assert.same({ { type = "thing.Happened" }, { reason = "the stream is closed", code = "stream-closed" } }, seen)
    end)

    it("turns an inbox's message into a dead letter", function()
      rig = kit.start(database, script(THING, 'moontide.inbox "in" { from = "kafka:in", aggregate = "spec.thing" }'))
      rig.host:command("spec.thing", "A-1", "finish")
      local outcome, reason = rig.host:deliver("in", { id = "1", type = "thing.Happened", key = "A-1" })
      assert.equal("refused", outcome)
      assert.matches(CLOSED, reason)
      assert.equal("stored", (rig.host:deliver("in", { id = "2", type = "thing.Happened", key = "B" })))
    end)
  end)
end)

dialect.servers(function(database)
  describe("the SQL routine", function()
    local app

    local function call(aggregate, id, event_type, event_id)
      local sql = database.name == "postgres"
        and "SELECT moontide_append(NULL::event_store, '%s', '%s', 'any', '{%s}', '{1}', NULL, '{%s}');"
        or [[CALL moontide_append('%s', '%s', 'any', '[{"type": "%s", "payload": 1, "id": "%s"}]');]]
      local _, problem = pcall(app.db.execute, app.db, sql:format(aggregate, id, event_type, ID:sub(1, -2) .. event_id))
      return problem
    end

    before_each(function() app = application.new { database = database, handlers = { ["a.lua"] = script(THING) } } end)
    after_each(function() app:close() end)

    it("closes the streams of closable types, and refuses to append to them", function()
      app:ok("run", "--until-idle")
      for i, aggregate in ipairs { "spec.thing", "other" } do
        call(aggregate, "A-1", "stream.Closed", i)
        call(aggregate, "A-1", "stream.Closed", i)
      end
      assert.matches(CLOSED, call("spec.thing", "A-1", "More", 3))
      call("other", "A-1", "More", 4)
      assert.equal(3, app:count())
      assert.equal("spec.thing", app.db:value "SELECT aggregate_type FROM MOONTIDE_CLOSED_STREAMS")
    end)
  end)
end)
