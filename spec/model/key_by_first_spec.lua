local dialect = require "spec.support.dialect"
local kit = require("spec.support.kit").continuing
local moontide = require "moontide"
local testing = require "moontide.testing"

local SUMS = [[
  local function add(state, event)
    if event.payload.fails and not FIXED then error "not yet" end
    state.total = (state.total or 0) + event.payload.n
  end
  local sums = moontide.projection "sums" { key = moontide.by_first "customer", on = { Worked = add },
    retry = { attempts = 1 }, on_error = "dead_letter_key" }
]]

local function script(more, fixed)
  return ("local FIXED = %s\n%s return { sums, %s }"):format(fixed or false, SUMS, more or "")
end

local function opened(id, customer) return { id, "Opened", { customer = customer } } end
local function worked(id, n) return { id, "Worked", { n = n, customer = "ignored" } } end

local HISTORY = {
  opened("1", "ann"), opened("2", "bob"), worked("1", 1), opened("3", { "ann", 7 }), worked("2", 10), worked("3", 100),
  worked("1", 1000),
}
local LAGGING = 1 -- of two partitions, the one of the key "ignored"
local TOTALS = { ann = 1101, bob = 10, ["7"] = 100 }

dialect.each(function(database)
  describe("moontide.by_first", function()
    local rig
    local slow = database.name == "sqlite" and "" or " #slow"

    after_each(function() rig:close() end)

    local function retry()
      rig.host:retry { consumer = "sums", all = true }
      rig:run()
    end

    it("takes keys from a first event without a handler, live and rebuilt", function()
      rig = kit.start(database, script(), { batch = 2 })
      rig:append_all(HISTORY)
      rig.host:append("other", "1", { moontide.event("Worked", { n = 5, customer = "eve" }) })
      rig:run()
      rig:restart()
      rig:append("2", "Worked", { n = 10 })
      rig:run()
      local totals = { ann = 1101, bob = 20, eve = 5, ["7"] = 100 }
      assert.same(totals, rig:totals "sums")
      rig:reopen { batch = 500 }
      rig.host:rebuild "sums"
      rig:run()
      assert.same(totals, rig:totals "sums")
    end)

    it("gives the same keys to diff, key rebuilds and side-by-side rebuilds" .. slow, function()
      rig = kit.start(database, script())
      rig:append_all(HISTORY)
      rig:run()
      rig.app:ok("diff", "sums")
      assert.matches("1101", rig.app:ok("read", "sums", "ann", "--materialize"))
      rig:query [[UPDATE sums SET state = '{"total":0}']]
      rig.app:ok("rebuild", "sums", "--key", "ann")
      assert.same({ ann = 1101, bob = 0, ["7"] = 0 }, rig:totals "sums")
      rig.app:ok("rebuild", "sums", "--side-by-side", "--restart")
      rig.app:ok("run", "--until-idle")
      assert.same(TOTALS, rig:totals "sums")
    end)

    it("blocks at a missing member until an upcast adds it" .. slow, function()
      rig = kit.start(database, script(), { partitions = 2 })
      rig:append_all { { "1", "Opened", { client = "ann" } }, worked("1", 1), opened("2", "ann"), worked("2", 2) }
      rig:run()
      assert.same({}, rig:totals "sums")
      assert.matches([[the stream spec.thing '1' begins with Opened, whose payload has no "customer"]],
        rig:undelivered()[1].reason, 1, true)
      rig:script(script [[moontide.event_type "Opened" { revision = 1,
        upcast = { [0] = function(payload) payload.customer = payload.customer or payload.client end } }]])
      rig:reopen()
      retry()
      assert.same({ ann = 3 }, rig:totals "sums")
      assert.same({}, rig:undelivered())
    end)

    it("waits for a first event that is restored" .. slow, function()
      rig = kit.start(database, script(), { partitions = 2 })
      rig:append_all { opened("1", "ann"), worked("1", 1) }
      rig:query "UPDATE EVENT_STORE SET aggregate_id = 'away' WHERE sequence_no = 0"
      rig:run()
      assert.matches("has no event with sequence number 0", rig:undelivered()[1].reason)
      rig:query "UPDATE EVENT_STORE SET aggregate_id = '1'"
      retry()
      assert.same({ ann = 1 }, rig:totals "sums")
    end)

    it("blocks only the key of a failed handler, and exports the first event" .. slow, function()
      rig = kit.start(database, script())
      rig:append_all { opened("1", "ann"), opened("2", "ann"), opened("3", "bob"),
        { "1", "Worked", { n = 1, fails = true } }, worked("2", 2), worked("3", 4) }
      rig:run()
      assert.same({ "4 ann DEAD_LETTER_KEY", "5 ann DEAD_LETTER_KEY" }, rig:waiting())
      rig.app:write("letter_spec.lua", rig.app:ok("dead-letters", "export", "4"))
      local result = rig.app:shell [[DATABASE_URL='' "$MOONTIDE" test letter_spec.lua]]
      assert.matches("not yet", result.out .. result.err)
      rig:script(script(nil, true))
      rig:reopen()
      retry()
      assert.same({ ann = 3, bob = 4 }, rig:totals "sums")
    end)

    it("reads the first part with the member, for every part of a later event" .. slow, function()
      rig = kit.start(database, script [[moontide.event_type "Old" { revision = 1, into = { "Worked", "Opened" },
        upcast = { [0] = function(old)
          return moontide.split { moontide.event("Worked", { n = 1 }), moontide.event("Opened", { customer = old.who }),
            moontide.event("Worked", { n = 2, customer = "ignored" }) }
        end } }]])
      rig.app:append { { aggregate_id = "1", type = "Old", revision = 0, payload = '{"who":"ann"}' },
        { aggregate_id = "1", type = "Old", revision = 0, payload = '{"who":"bob"}' } }
      rig:run()
      assert.same({ ann = 6 }, rig:totals "sums")
    end)

    it("applies streams whose first events exceed the cache #slow", function()
      rig = kit.start(database, script())
      local events, padding = {}, ("x"):rep(200000)
      for id = 1, 150 do rig:append(tostring(id), "Opened", { customer = id % 2, padding = padding }) end
      for n = 1, 300 do events[n] = worked(tostring(n % 150 + 1), 1) end
      rig:append_all(events)
      rig:run()
      assert.same({ ["0"] = 150, ["1"] = 150 }, rig:totals "sums")
      rig.app:ok("diff", "sums")
    end)

    it("compares a listener's keys before a reload that changes its key function" .. slow, function()
      local function listener(key)
        return ([[return moontide.listener "notes" { start = "beginning", key = moontide.%s,
          on = { Worked = function() end } }]]):format(key)
      end
      rig = kit.start(database, listener 'by "customer"', { partitions = 2 })
      rig:append_all { { "1", "Opened", { customer = "ignored", agent = "a" } }, worked("1", 1),
        { "2", "Opened", { customer = "ignored", agent = "b" } }, worked("2", 1) }
      rig:run()
      rig:query("UPDATE CONSUMER_CHECKPOINTS SET position = 1 WHERE partition_no = ?", LAGGING)
      rig:script(listener 'by_first "agent"')
      assert.error_matches(function() rig:reload() end, "has a new key function")
      rig:script(listener 'by_first "customer"')
      rig:reload()
    end)

    it("halts a projection that changes from moontide.by" .. slow, function()
      rig = kit.start(database, (script():gsub("by_first", "by")))
      rig:run()
      rig:script(script())
      rig:reopen()
      rig:run()
      assert.matches("^HALTED", rig:state "sums")
    end)
  end)
end)

describe("moontide.by_first without a database", function()
  local function declare(options)
    options.key = options.key or moontide.by_first "customer"
    options.on = { Worked = function(state, event) state.list = (state.list or "") .. event.payload.n .. " " end }
    return moontide.projection "sums"(options)
  end

  local events = {}
  for i, item in ipairs(HISTORY) do
    events[i] = moontide.event(item[2], item[3], { aggregate_type = "incident", aggregate_id = item[1] })
  end

  it("refuses another source and a call from a key function", function()
    assert.error_matches(function() declare { source = { "event-store", "event-capture" } } end,
      'needs the source "event-store", not "event-capture"', 1, true)
    local first = moontide.by_first "customer"
    assert.error_matches(function() testing.project(declare { key = function(e) return first(e) end }, events) end,
      "cannot be called")
  end)

  it("works in project and prove", function()
    local states = { ann = { list = "1 100 1000 " }, bob = { list = "10 " }, ["7"] = { list = "100 " } }
    assert.same(states, testing.project(declare {}, events))
    assert.same(states, testing.prove(declare {}, events, { seed = 1, shuffles = 20 }))
    assert.error_matches(function() testing.project(declare {}, { moontide.event("Worked", { n = 1 }) }) end,
      'whose payload has no "customer"', 1, true)
  end)

  it("works in the kit with declarations from a file", function()
    local app = require("spec.support.folder").new()
    finally(function() app:close() end)
    app:write("handlers/all.lua", 'local moontide = require "moontide"\n' .. script [[moontide.saga "care" {
      id = moontide.by_first "customer", starts = { "Opened" }, on = { Opened = function() end,
        Worked = function(saga, event) saga.state.n = event.payload.n end } }]])
    local sums, care = unpack(dofile(app.path .. "/handlers/all.lua"))
    assert.equal(1101, testing.project(sums, events).ann.total)
    assert.equal(1101, testing.prove(sums, events, { seed = 1, shuffles = 1 }).ann.total)
    local saga = testing.saga(care)
    saga:start(events[1]):give(events[3])
    assert.same({ "ann", 1 }, { saga.id, saga:state().n })
    saga:close()
  end)
end)
