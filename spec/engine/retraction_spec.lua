-- Readers of a read model topic that handle read-model.Retracted.
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local kit = require("spec.support.kit").continuing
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

local function desk(bug)
  return SOURCE .. ([[
    local function add(sign)
      return function(saga, event)
        if %s then error "not yet" end
        saga.state.n = (saga.state.n or 0) + sign * event.payload.n
      end
    end
    return { tickets, moontide.saga "desk" { source = "read-model:tickets", id = moontide.by "agent",
      starts = { "read-model.Changed" }, retry = { attempts = 1 },
      on = { ["read-model.Changed"] = add(1), ["read-model.Retracted"] = add(-1) } } }]]):format(bug)
end

local function without_retraction(script)
  return (script:gsub(', %["read%-model.Retracted"%] = add%(%-1%)', ""))
end

-- The text of the key function is the same for every `member`.
local function keyed_by(member, bug)
  return ("local names = { key = %q }\nlocal function key_of(state) return state[names.key] end\n"):format(member)
    .. workload(bug):gsub('moontide.by "agent"', "function(event) return key_of(event.payload) end")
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

    it("gives the former key the state that it saw, also after compaction #wide", function()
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

    it("keeps the states that undelivered messages retract, and exports them #wide" .. slow, function()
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
      rig:script(without_retraction(workload()))
      rig:reopen()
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

    for _, case in ipairs {
      { "a new handler", without_retraction(keyed_by "agent"), keyed_by "agent", "gained or lost", { y = 2 } },
      { "a removed handler", workload(), without_retraction(workload()), "gained or lost", { x = 1, y = 2 } },
      { "a new key", workload(), workload():gsub('by "agent"', 'by "n"'), "a changed key", { ["2"] = 2 } },
      { "a change in what the key function reads", keyed_by "agent", keyed_by "n", "a changed key", { ["2"] = 2 } },
    } do
      local change, before, after, refusal, totals = unpack(case)

      it(("needs a rebuild after %s%s"):format(change, change == "a new handler" and slow or " #slow"), function()
        start(before)
        set("1", "x", 1)
        rig:run()
        rig:script(after)
        assert.error_matches(function() rig.host:reload { accept = true } end, refusal)
        rig:reopen()
        assert.equal("HALTED DECLARATION_CHANGED", rig:state "workload")
        assert.error_matches(function() rig.host:resume("workload", { accept = true }) end, refusal)
        local status = rig.app:shell [["$MOONTIDE" status]].out
        assert.matches("moontide rebuild workload", status)
        assert.not_matches("--accept", status, 1, true)
        rig.host:rebuild "workload"
        set("1", "y", 2)
        rig:run()
        assert.same(totals, rig:totals "workload")
      end)
    end

    it("halts instead of accepting a new key for a projection that a message has halted #slow", function()
      fail_on_second_state 'on_error = "halt",'
      rig:script((workload():gsub('by "agent"', 'by "n"')))
      rig.host:reload { accept = true }
      assert.equal("HALTED DECLARATION_CHANGED", rig:state "workload")
    end)

    it("accepts other changes, and code that the key function does not read #slow", function()
      start(keyed_by "agent")
      set("1", "x", 1)
      rig:run()
      rig:script((keyed_by("agent", "nil"):gsub('key = "agent"', '%0, unused = 1')
        :gsub('source = "read%-model:tickets"', 'source = { "read-model:tickets", "event-capture" }')))
      rig.host:reload { accept = true }
      set("1", "y", 2)
      rig:run()
      assert.same({ y = 2 }, rig:totals "workload")
    end)

    it("lets a saga that undoes states skip no message" .. slow, function()
      start(desk "sign > 0 and event.payload.n == 2", { on_error = "skip" })
      for n = 1, 3 do set("1", "x", n) end
      rig:run()
      assert.same({ "2 x DEAD_LETTER_KEY", "3 x DEAD_LETTER_KEY" }, rig:waiting())
      assert.error_matches(function() rig.host:delete { all = true } end, "saga 'desk' .* would leave its states wrong")
      rig:script(desk "false")
      rig:reopen()
      rig.host:retry { consumer = "desk", all = true }
      rig:run()
      assert.same({ n = 3 }, moontide.json.decode(rig:value "SELECT state_json AS value FROM SAGA_INSTANCES"))
    end)

    for change, before in pairs {
      ["has gained a handler"] = without_retraction(desk "false"),
      ["has a new id function"] = desk "false":gsub('by "agent"', 'by "n"'),
    } do
      it(("refuses a saga that undoes states and %s #slow"):format(change), function()
        start(before)
        rig:script(desk "false")
        rig.host:reload() -- it has applied nothing yet
        rig:close()
        start(before)
        set("1", "x", 1)
        rig:run()
        rig:script(desk "false")
        assert.error_matches(function() rig.host:reload() end, "saga 'desk' .*" .. change)
        assert.matches("saga 'desk' .*" .. change, rig.app:fails(3, "run", "--until-idle"))
        rig.host:reload { accept = true }
        rig:script(desk "nil")
        rig.host:reload()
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

  it("is refused for a saga that could miss a state that it would undo", function()
    local function nothing() end
    local function declare(options, changed)
      options.source, options.id = "read-model:tickets", moontide.by "agent"
      options.starts = options.starts or { changed or "read-model.Retracted" }
      options.on = { ["read-model.Retracted"] = nothing, [changed or "read-model.Deleted"] = nothing }
      return moontide.saga "desk" (options)
    end
    for fix, options in pairs {
      ['use "dead_letter_key"'] = { on_error = "skip" },
      ['use start = "beginning"'] = { start = "now" },
      ['use unknown = "ignore"'] = { unknown = "dead_letter" },
      ['add "read-model.Changed" to starts'] = { starts = { "read-model.Retracted" } },
    } do
      assert.error_matches(function() declare(options, "read-model.Changed") end, fix, 1, true)
    end
    assert.is_true(declare { start = "now", on_error = "skip" }.starts_now)
  end)

  it("is refused for a route", function()
    assert.error_matches(function()
      moontide.route "out" { source = "read-model:tickets", to = "bus", start = "now",
        types = { "read-model.Retracted" } }
    end, "a route forwards only stored messages")
  end)
end)
