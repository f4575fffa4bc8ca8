-- Readers of a read model topic that handle read-model.Retracted.
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local kit = require "spec.support.kit"
local moontide = require "moontide"
local process = require "spec.support.process"
local seeded = require "spec.support.seeded"
local testing = require "moontide.testing"

local SOURCE = [[
local tickets = moontide.projection "tickets" { topic = true, changes = "every", on = {
  Set = function(_, event) return event.payload end,
  Drop = function() return moontide.delete end } }
]]

local function workload(bug)
  return SOURCE .. ([[
local function add(sign)
  return function(state, event)
    if %s then error "not yet" end
    state.count = (state.count or 0) + sign
    state.total = (state.total or 0) + sign * event.payload.n
    if state.count == 0 then return moontide.delete end
  end
end
return { tickets, moontide.projection "workload" { source = "read-model:tickets", key = moontide.by "agent",
  retry = { attempts = 1 }, on_error = "dead_letter_key",
  on = { ["read-model.Changed"] = add(1), ["read-model.Retracted"] = add(-1) } } }]]):format(bug or "false")
end

dialect.each(function(database)
  describe("read-model.Retracted", function()
    local rig
    local slow = database.name == "sqlite" and "" or " #slow"

    after_each(function() rig:close() end)

    local function start(script, options)
      rig = kit.start(database, script, options)
      rig.app:configure(('partitions = %d, compaction = { schedule = "10ms" }, tombstones = { max_age = "10ms" }')
        :format(kit.partitions))
    end

    local function set(id, agent, n) rig:append(id, "Set", { agent = agent, n = n }) end
    local function stored() return rig:value "SELECT count(*) AS value FROM READ_MODEL_CAPTURE_RECORDS" end

    -- A host that declares no reader must respect the hold too.
    local function compact()
      local script = rig.app:read "handlers/spec.lua"
      rig:script(SOURCE .. "return tickets")
      rig.host:close()
      rig.app:ok("run", "--until-idle")
      rig.app:write("handlers/spec.lua", script)
      rig:open()
    end

    local function compact_to(count)
      process.wait_until(function()
        compact()
        return stored() == count
      end, 30, count .. " messages in the topic")
    end

    it("gives the former key the state that it saw, also after compaction", function()
      start(workload())
      set("1", "x", 1)
      set("1", "x", 2)
      set("2", "x", 10)
      rig:run()
      assert.same({ x = 12 }, rig:totals "workload")
      compact_to(2)
      rig.host:pause "workload"
      set("1", "y", 3)
      set("1", "z", 4)
      rig:run()
      compact()
      assert.equal(4, stored())
      assert.equal("workload", rig.app:json("status").compaction[1].held_by.name)
      rig.host:resume "workload"
      rig:run()
      assert.same({ x = 10, z = 4 }, rig:totals "workload")
      rig:append("2", "Drop")
      rig:run()
      compact_to(1)
      rig.host:rebuild "workload"
      rig:run()
      assert.same({ z = 4 }, rig:totals "workload")
    end)

    if database.name == "sqlite" then
      it("stops a compaction whose reader was reset after the batch was read", function()
        start(workload())
        set("1", "x", 1)
        set("1", "y", 2)
        rig:run()
        rig:query [[CREATE TRIGGER reset AFTER UPDATE ON TOPIC_COMPACTION
          BEGIN UPDATE CONSUMER_CHECKPOINTS SET position = NULL; END]]
        assert.error_matches(function() rig.host.core:compact() end, "a reader now needs older messages")
        assert.equal(2, stored())
      end)
    end

    it("keeps the states that undelivered messages retract, and exports them" .. slow, function()
      start(workload "sign < 0 and event.payload.n == 1")
      set("1", "x", 1)
      set("2", "x", 10)
      set("1", "y", 2)
      set("2", "y", 20)
      rig:run()
      assert.same({ x = 11, y = 22 }, rig:totals "workload")
      assert.equal(2, #rig:undelivered())
      compact()
      rig.app:write("letter_spec.lua", rig.app:ok("dead-letters", "export", tostring(rig:undelivered()[1].position)))
      local result = rig.app:shell [[DATABASE_URL='' "$MOONTIDE" test letter_spec.lua]]
      assert.matches("not yet", result.out .. result.err)
      rig:script(workload())
      rig:reopen()
      rig.host:retry { consumer = "workload", all = true }
      rig:run()
      assert.same({ y = 22 }, rig:totals "workload")
      compact_to(2)
    end)

    local function fail_on_second_state(on_error, options)
      start((workload "sign > 0 and event.payload.n == 2":gsub('on_error = "dead_letter_key",', on_error)), options)
      set("other", "x", 100)
      for n = 1, 3 do set("1", "x", n) end
      rig:run()
      assert.same({ x = 101 }, rig:totals "workload")
    end

    local function assert_repaired()
      rig:script(workload())
      rig:reopen()
      rig.host:retry { consumer = "workload", all = true }
      rig:run()
      assert.same({ x = 103 }, rig:totals "workload")
    end

    it("refuses to delete a projection's dead letter, also without its script" .. slow, function()
      fail_on_second_state 'on_error = "dead_letter_key",'
      assert.error_matches(function() rig.host:delete { all = true } end, "would leave its read models wrong")
      assert.not_matches("sequence", rig.app:ok("dead-letters", "show", tostring(rig:undelivered()[1].position)))
      rig:script(SOURCE .. "return tickets")
      rig:reopen()
      assert.error_matches(function() rig.host:delete { all = true } end, "would leave its read models wrong")
      assert_repaired()
    end)

    it("refuses to resume a projection past a message #slow", function()
      fail_on_second_state 'on_error = "halt",'
      assert.error_matches(function() rig.host:resume("workload", { past = true }) end, "read models wrong")
      assert_repaired()
    end)

    it("deletes a dead letter once the projection no longer retracts #slow", function()
      fail_on_second_state 'on_error = "dead_letter_key",'
      rig:script((workload():gsub(', %["read%-model.Retracted"%] = add%(%-1%)', "")))
      rig.app:ok("dead-letters", "delete", tostring(rig:undelivered()[1].position))
      assert.equal(1, #rig:undelivered())
    end)

    for _, policy in ipairs { "skip", "dead_letter" } do
      it("blocks the key if the configuration says " .. policy .. " #slow", function()
        fail_on_second_state("", { on_error = policy })
        assert_repaired()
      end)

      it("blocks the key if on_error returns " .. policy .. " #slow", function()
        fail_on_second_state(("on_error = function() return %q end,"):format(policy))
        assert_repaired()
      end)
    end

    it("tells listeners and sagas whether the read model leaves the key" .. slow, function()
      start(SOURCE .. [[
        local function agent(event) return event.type == "read-model.Changed" and event.payload.agent or nil end
        return { tickets,
          moontide.listener "notes" { source = "read-model:tickets", start = "beginning", key = agent, on = {
            ["read-model.Retracted"] = function(event, ctx)
              ctx:emit("Lost", { ctx.key, event.key, event.payload.n, event.leaves }, { key = "all" })
            end } },
          moontide.saga "desk" { source = "read-model:tickets", id = agent, starts = { "read-model.Changed" }, on = {
            ["read-model.Changed"] = function(saga, event) saga.state.n = (saga.state.n or 0) + event.payload.n end,
            ["read-model.Retracted"] = function(saga, event) saga.state.n = saga.state.n - event.payload.n end } } }]])
      set("1", "x", 1)
      set("1", "x", 2)
      set("1", "y", 3)
      rig:append("1", "Drop")
      set("1", "z", 4)
      rig:run()
      local lost = {}
      for i, event in ipairs(rig.host:emitted "Lost") do lost[i] = event.payload end
      assert.same({ { "x", "1", 1, false }, { "x", "1", 2, true }, { "y", "1", 3, true } }, lost)
      local states = {}
      for _, row in ipairs(rig:query "SELECT saga_id, state_json FROM SAGA_INSTANCES") do
        states[row.saga_id] = moontide.json.decode(row.state_json).n
      end
      assert.same({ x = 0, y = 0, z = 4 }, states)
    end)

    it("equals the source's totals with any batch size, diff and rebuild #slow", function()
      local draw, tickets = seeded.new(), {}
      local function change(count)
        local events = {}
        for i = 1, count do
          local id = tostring(draw(12))
          local agents = draw(4) == 1 and { "a" .. draw(2), "b" } or { "a" .. draw(4) }
          tickets[id] = draw(5) > 1 and { agent = agents, n = draw(1000) } or nil
          events[i] = { id, tickets[id] and "Set" or "Drop", tickets[id] }
        end
        rig:append_all(events)
      end
      local function check()
        local totals = {}
        for _, ticket in pairs(tickets) do
          for _, agent in ipairs(ticket.agent) do totals[agent] = (totals[agent] or 0) + ticket.n end
        end
        rig:run()
        assert.same(totals, rig:totals "workload")
      end

      start(workload())
      for _, batch in ipairs { 1, 7, 500 } do
        rig:reopen { batch = batch }
        change(30)
        rig:redeliver()
        check()
        rig.app:ok("diff", "workload")
        rig.app:ok("read", "workload", "b", "--materialize")
        rig.app:ok("rebuild", "workload", "--key", "b")
        check()
        change(10)
        rig.host:rebuild(batch == 7 and "tickets" or "workload")
        compact()
        check()
      end
      change(30)
      rig.app:ok("rebuild", "workload", "--side-by-side", "--restart")
      compact()
      check()
      assert.is_truthy(rig:consumer "workload@shadow")
      change(30)
      check()
    end)
  end)
end)

describe("read-model.Retracted in the testing kit", function()
  local app

  before_each(function() app = folder.new() end)
  after_each(function() app:close() end)

  local function load(script)
    app:write("handlers/all.lua", 'local moontide = require "moontide"\n' .. script)
    return dofile(app.path .. "/handlers/all.lua")[2]
  end

  local function message(kind, id, agent, n)
    return moontide.event("read-model." .. kind, { agent = agent, n = n }, { key = id })
  end

  local MESSAGES = {
    message("Changed", "1", "x", 1), message("Changed", "2", "x", 10), message("Changed", "1", "x", 2),
    message("Changed", "1", "y", 3), message("Deleted", "1", "y", 3), message("Changed", "1", "z", 4),
  }

  it("reaches a projection from a file", function()
    assert.same({ x = { count = 1, total = 10 }, z = { count = 1, total = 4 } },
      testing.project(load(workload()), MESSAGES))
  end)

  it("reaches a projection that the spec declares", function()
    local lost = moontide.projection "lost" { source = "read-model:tickets", key = moontide.by "agent", on = {
      ["read-model.Retracted"] = function(state, event) state[#state + 1] = { event.payload.n, event.leaves } end } }
    assert.same({ x = { { 1, false }, { 2, true } }, y = { { 3, true } } }, testing.project(lost, MESSAGES))
  end)

  it("is proved with the source's events, which finds an empty row that a rebuild lacks", function()
    local events = {}
    for i, agent in ipairs { "x", "y", "z" } do
      events[i] = moontide.event("Set", { agent = agent, n = i }, { aggregate_type = "ticket", aggregate_id = "1" })
    end
    assert.same({ z = { count = 1, total = 3 } }, testing.prove(load(workload()), events, { shuffles = 1 }))
    local keeps_empty = load((workload():gsub("state.count == 0", "false")))
    assert.error_matches(function() testing.prove(keeps_empty, events, { shuffles = 0 }) end,
      'key "x" is there in order and missing after compaction and a rebuild', 1, true)
  end)

  it("is refused for a projection that skips or reorders failed messages", function()
    for _, kind in ipairs { "projection", "sql_projection" } do
      for _, policy in ipairs { "skip", "dead_letter" } do
        assert.error_matches(function()
          moontide[kind] "totals" { source = "read-model:tickets", on_error = policy,
            on = { ["read-model.Retracted"] = function() end } }
        end, "must apply every message in order")
      end
    end
  end)

  it("is refused for a route", function()
    assert.error_matches(function()
      moontide.route "out" { source = "read-model:tickets", to = "bus", start = "now",
        types = { "read-model.Retracted" } }
    end, "a route forwards only stored messages")
  end)
end)
