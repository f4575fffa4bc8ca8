-- The command line and the testing kit share one table of operations.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local moontide = require "moontide"
local testing = require "moontide.testing"

local HANDLERS = [[
return {
  moontide.projection "totals" { on_error = "dead_letter", retry = { attempts = 1 },
    on = { ["spec.Added"] = function() error "broken" end } },
  moontide.publisher "mail" { to = "stdout:" },
  moontide.saga "order" { id = moontide.by "id", starts = { "spec.Placed" },
    on = { ["spec.Placed"] = function(saga, _, ctx)
      saga.state.placed = true
      ctx:publish("mail", "mail.Send", {})
      ctx:emit("spec.Noted", {})
      saga:deadline("late", "1h")
    end },
    deadlines = { late = function() end } },
}]]

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  it("rejects the same arguments in the kit and on the command line", function()
    rig = kit.start(database, HANDLERS)
    for _, case in ipairs {
      { "consumers.resume", { consumer = "totals", past = true, accept = true }, "resume totals --past --accept" },
      { "consumers.resume", { consumer = "totals", every_key = true }, "resume totals --every-key" },
      { "consumers.rebuild", { consumer = "totals", cancel = true, restart = true },
        "rebuild totals --cancel --restart" },
      { "dead-letters.list", { status = "LOST" }, "dead-letters --status LOST" },
      { "dead-letters.delete", { error = "" }, "dead-letters delete --error=" },
      { "deadlines.fire", {}, "deadlines fire" },
      { "outbox.list", { limit = 0 }, "outbox --limit 0" },
    } do
      local words = {}
      for word in case[3]:gmatch "%S+" do words[#words + 1] = word end
      local message = rig.app:fails(64, unpack(words)):match "^moontide: ([^\n]+)"
        :gsub("%-%-([%l-]+)", function(name) return "'" .. name:gsub("-", "_") .. "'" end)
      assert.error_matches(function() rig.host:call(case[1], case[2]) end, message, 1, true)
    end
    assert.error_matches(function() rig.host:resume("totals", { past = true, accept = true }) end, "combined")
    assert.error_matches(function() rig.host:call("dead-letters.delete", { all = true, cursor = "" }) end, "'cursor'")
    assert.error_matches(function() rig.host:call "nothing" end, "no operation 'nothing'")
  end)

  it("returns the same results in the kit and on the command line", function()
    rig = kit.start(database, HANDLERS)
    rig:append_all { { "A", "spec.Added", {} }, { "A", "spec.Placed", { id = "O-1" } } }
    rig:run()
    for subject, list in pairs { ["dead-letters"] = "messages", outbox = "messages", sagas = "sagas",
      deadlines = "deadlines" } do
      local result = rig.host:call(subject .. ".list")
      assert.equal(1, #result[list])
      assert.same(rig.app:json(subject), result)
    end
    assert.same(rig.app:events(), rig.host:call("events.list", { type = { "spec.Added", "spec.Placed" } }).events)
    assert.equal(0, rig.host:call("deadlines.delete", { due_before = "1970-01-01T00:00:00Z" }).changed)
  end)

  it("uses the configured table names in the kit", function()
    local tables = {}
    for name in ([[CONSUMERS CONSUMER_UNDELIVERED_MESSAGES CONSUMER_SKIPPED_MESSAGES OUTBOX EVENT_CAPTURE_RECORDS
      SAGA_INSTANCES SAGA_DEADLINES SAGA_STEPS]]):gmatch "%S+" do
      tables[name] = "X_" .. name
    end
    rig = kit.start(database, HANDLERS,
      { schema = { tables = tables, aggregates = { ["spec.thing"] = { events = "THINGS" } } } })
    local host = rig.host
    local saga = testing.saga(dofile(rig.app.path .. "/handlers/spec.lua")[3], { host = host })
    saga:start(moontide.event("spec.Placed", {}))
    assert.same({ placed = true }, saga:state())
    assert.same({ 1, 1, 0, 1, 0 },
      { #saga:deadlines(), #saga:emitted(), #saga:history(), #saga:relay(), #saga:relay() })
    rig:append("A", "spec.Added", {}, { metadata = { causation_id = "c" } })
    assert.error_matches(function() host:run() end, "totals could not apply")
    assert.dispatched(host, "spec.thing", "A", "spec.Added")
    assert.in_state(host, "totals", "RUNNING")
    host:delete { all = true }
    assert.skipped(host, "totals")
  end)
end)
