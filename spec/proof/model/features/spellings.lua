--- After a switch to `strict`, each spelling of a value finds the same tags, stream and saga
--- (docs/reference/rules/events.md).
local moontide = require "moontide"
local fields = require "fields"
local kit = require "kit"

local SCRIPT = [[
local function claim(kind, field)
  return { moontide.event_type(kind) { tags = { [kind] = "value" } },
    moontide.decision(kind) { args = { value = field },
      query = function(args) return { tags = { [kind] = args.value } } end,
      apply = { [kind] = function(state) state.taken = true end },
      run = function(state, args) return state.taken and moontide.reject "taken" or moontide.event(kind, args) end } }
end
return { $claims,
  moontide.aggregate "thing" { apply = { Added = note },
    commands = { add = function(_, args) return moontide.event("Added", args) end } },
  moontide.listener "adder" { start = "beginning",
    on = { Wanted = function(event, ctx) ctx:dispatch("thing", event.payload.id, "add", event.payload) end } },
  moontide.saga "flow" { id = moontide.by "id", starts = { "Added" }, restart = true,
    on = { Added = function(saga, event) note(saga.state, event) end } },
}]]
local KINDS = { "decimal", "time", "timestamp", "uuid" }

kit.script(SCRIPT, { claims = table.concat(kit.collect(KINDS, function(kind)
  return ("claim(%q, %s)"):format(kind, fields.declare { kind = kind })
end), ", ") })
local host, strict, taken, stored_ids, lists, count, actions = kit.start(), false, {}, {}, {}, 0, {}

function actions.claim()
  for _, kind in ipairs(KINDS) do
    local given, canonical = fields.value { kind = kind }
    local value = canonical:gsub("%.000001002", ".000001")
    -- Other spellings in events without `fields` would prevent the switch.
    local outcome = host:decide(kind, { value = strict and given or value })
    kit.same(given, taken[value] and "rejected" or "accepted", outcome.outcome)
    if not taken[value] then
      kit.has(given, { aggregate_type = kind, aggregate_id = outcome.command_id, payload = { value = value } },
        outcome.events[1])
    end
    taken[value] = true
  end
end

function actions.add()
  local dispatches = kit.maybe(true)
  for _ = 1, 4 do
    local uuid = moontide.uuid(tostring(math.random(5)))
    local id = not strict and stored_ids[uuid] or kit.pick { uuid, uuid:upper() }
    count, stored_ids[uuid] = count + 1, stored_ids[uuid] or id
    local args = { id = id, n = count }
    if dispatches then kit.append("s", "Wanted", args) else host:command("thing", id, "add", args) end
    kit.add(lists, stored_ids[uuid], count)
  end
  host:run()
end

kit.perform(actions, 1)
host, strict = kit.start { strict = true }, true
kit.perform(actions, 5)

local streams, sagas = {}, {}
for _, event in ipairs(kit.events { type = "Added" }) do kit.add(streams, event.aggregate_id, event.payload.n) end
for _, saga in ipairs(host:call("sagas.list").sagas) do
  sagas[saga.id] = host:call("sagas.show", { type = "flow", id = saga.id }).data.seen
end
kit.same("the streams", lists, streams)
kit.same("the sagas", lists, sagas)

host = kit.start()
for _, kind in ipairs(KINDS) do
  local spellings = fields.SCALARS[kind].spellings
  kit.refused("strict", "decide", kind, { value = spellings[kit.pick(kit.keys(spellings))] })
end
host:call "tags.prune"
kit.has("a comparison of text", { outcome = "accepted" }, host:decide("decimal", { value = "1.5" }))
