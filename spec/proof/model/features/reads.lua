--- ctx:read returns the current row of its own projection and key, and unique values change owners in any rebuild.
local kit = require "kit"

kit.script [[
local function people(event) return event.payload.people end
return {
  moontide.projection "desk" { key = people, fields = { desk = t.integer { unique = true, optional = true },
    phone = t.text { unique = true, optional = true } },
    on = { Moved = function(_, event, ctx) return event.payload.states[ctx.key] or moontide.delete end } },
  moontide.projection "desks" { key = people, topic = true, on = { Moved = note } },
  moontide.projection "mirror" { source = "read-model:desk", on = {
    ["read-model.Changed"] = function(_, event) return event.payload end,
    ["read-model.Deleted"] = function() return moontide.delete end } },
  moontide.listener "reader" { start = "beginning", on = { Asked = function(event, ctx)
    for _, read in ipairs(event.payload.reads) do
      local state = ctx:read(read[1], event.payload[read[2] ] or event.key)
      ctx:emit("Read", { state = state or "none" }, { key = event.key })
      if state then state.changed = true end
    end
  end } },
}]]

-- "desk" with "s1" must differ from "desks" with "1".
local PEOPLE = { "1", "s1", unpack(kit.words("key", { "2", "s2", "3" })) }
local host, desks, moves, answers, count, actions = kit.start(), {}, {}, {}, 0, {}

function actions.move()
  for _ = 1, 6 do
    local people, free = { unpack(kit.shuffled(PEOPLE), 1, math.random(3)) }, { 1, 2, 3, 4, 5 }
    count = count + 1
    for _, person in ipairs(people) do desks[person] = nil end
    for _, state in pairs(desks) do free[state.desk] = nil end
    free = kit.shuffled(kit.keys(free))
    for i, person in ipairs(people) do
      desks[person] = kit.maybe({ desk = free[i], phone = kit.maybe(kit.word("text", "p" .. free[i])) }, 0.85)
      kit.add(moves, person, count)
    end
    kit.append("office", "Moved", { n = count, people = people, states = desks })
  end
end

function actions.read()
  for _ = 1, 8 do
    local key, payload = kit.pick(PEOPLE), { a = kit.pick(PEOPLE), b = kit.pick(PEOPLE), reads = {} }
    for i = 1, math.random(3) do
      local projection, member = kit.pick { "desk", "desks" }, kit.pick { "a", "b", "key" }
      local person = payload[member] or key
      local states = { desk = desks[person], desks = moves[person] and { seen = { unpack(moves[person]) } } }
      payload.reads[i] = { projection, member }
      kit.add(answers, key, states[projection] or "none")
    end
    kit.append(key, "Asked", payload)
  end
end

function actions.rebuild() host:rebuild("desk", { in_place = kit.maybe(true, 0.7) }) end

function actions.read_during_lag()
  actions.move()
  actions.read()
end

function actions.read_during_replay()
  host:rebuild("desk", { in_place = true })
  actions.read()
end

function actions.read_during_pause()
  host:call("consumers.pause", { consumer = "desk" })
  actions.read_during_lag()
  pcall(host.run, host)
  host:call("consumers.resume", { consumer = "desk" })
  host:advance "2s"
end

function actions.read_topic()
  local last = 0
  for _, message in ipairs(kit.events { topic = "read-model:desks" }) do
    local cause = message.payload.seen[#message.payload.seen]
    assert(cause >= last, "the topic is not in the order of the events")
    last = cause
  end
  kit.same("the cause of the last message", count, last)
end

function actions.rebuild_keys() host:rebuild("desk", { keys = { unpack(kit.shuffled(PEOPLE), 3) } }) end

actions.move()
host:run()
kit.perform(actions, 3, function()
  host:run()
  kit.same("the desks", desks, host:read "desk")
  kit.same("their topic", desks, host:read "mirror")
  kit.same("the results of ctx:read", answers, kit.emitted("Read", "state"))
end)
