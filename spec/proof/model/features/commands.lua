--- The outcomes of commands: events, metadata, repeats, failures and snapshots (docs/reference/rules/aggregates.md).
local moontide = require "moontide"
local fields = require "fields"
local kit = require "kit"

local SCRIPT = [[
local function add(state, args)
  if args.reject then return moontide.reject(args.reject, { total = state.total, data = args.data }) end
  assert(not args.fail, "planned")
  return args.events
end
return {
  moontide.event_type "Added" { revision = 1, upcast = { [0] = { rename = { old = "n" } } },
    fields = { n = t.integer() } },
  moontide.event_type "Stored" { fields = $fields },
  moontide.aggregate "thing" { initial = function(id) return { id = id, total = 0 } end, snapshot = { every = 3 },
    commands = { add = add, other = add },
    apply = { Added = function(state, event) state.total = state.total + $factor * event.payload.n end } },
  moontide.aggregate "form" { apply = { Stored = function() end },
    commands = { store = { args = $fields, run = function(_, args) return moontide.event("Stored", args) end } } },
}]]

local IDS, record = kit.words("key", { "a", "b" }), fields.record()
local values, serial, actions = { factor = 1, fields = fields.declare_all(record.members) }, 0, {}
local streams = { [IDS[1]] = { sum = 0, count = 0 }, [IDS[2]] = { sum = 0, count = 0 } }
kit.script(SCRIPT, values)
local host = kit.start { strict = true }

---@return string
local function new_id()
  serial = serial + 1
  return moontide.uuid(tostring(serial))
end

---@param id string
---@param n integer
---@return integer sequence
local function note(id, n)
  local stream = streams[id]
  stream.sum, stream.count = stream.sum + n, stream.count + 1
  return stream.count - 1
end

function actions.accept()
  local id, args, expected = kit.pick(IDS), { events = {} }, {}
  local user, by_command, by_event = unpack(kit.words("json", { "user", "u", "own" }))
  local options = { id = new_id(),
    metadata = { [user] = by_command, correlation_id = kit.maybe(kit.word("key", "chain")) } }
  for i = 1, math.random(0, 4) do
    local other, own, n = kit.maybe(kit.pick(IDS), 0.3), kit.maybe { [user] = by_event }, math.random(9)
    args.events[i] = { type = "Added", payload = { n = n }, metadata = own, aggregate_id = other,
      aggregate_type = other and "thing", occurred_at = kit.maybe(kit.in_minutes(-n)) }
    expected[i] = { type = "Added", revision = 1, payload = { n = n }, aggregate_type = "thing",
      aggregate_id = other or id,
      sequence = note(other or id, n), occurred_at = args.events[i].occurred_at or host:now(), metadata = {
        [user] = own and by_event or by_command, causation_id = options.id,
          correlation_id = options.metadata.correlation_id or options.id } }
  end
  local first = host:command("thing", id, "add", args, options)
  kit.has(args, { outcome = "accepted", repeated = false, command_id = options.id, version = streams[id].count - 1 },
    first)
  kit.same(args, #expected, #first.events)
  for i, event in ipairs(expected) do kit.has(args, event, first.events[i]) end
  kit.has("a repeat", { repeated = true, events = first.events }, host:command("thing", id, "add", args, options))
  kit.refused(options.id, "command", "thing", id, "other", args, options)
  kit.refused(options.id, "command", "thing", "other", "add", args, options)
end

function actions.reject()
  local id, options = kit.pick(IDS), { id = new_id() }
  local reason = kit.word("rejection", "no" .. serial)
  local details = { total = streams[id].sum * values.factor, data = kit.member(reason) }
  for _, repeated in ipairs { false, true } do
    kit.has("a rejection", { outcome = "rejected", reason = reason, details = details, repeated = repeated },
      host:command("thing", id, "add", { reject = reason, data = details.data }, options))
    kit.append(id, "Added", { old = 2 }, { revision = 0 })
    note(id, 2)
  end
end

function actions.fail()
  local id, good = kit.pick(IDS), { type = "Added", payload = { n = 1 } }
  kit.refused("planned", "command", "thing", id, "add", { fail = true })
  kit.refused("add", "command", "thing", id, "ad")
  kit.refused("thing", "command", "thinh", id, "add")
  for _, case in ipairs {
    { "Odd", { type = "Odd", payload = {} } }, { "payload.n", { type = "Added", payload = {} } },
    { "revision", { type = "Added", payload = { n = 1 }, revision = 2 } },
    { "form", { type = "Added", payload = { n = 1 }, aggregate_type = "form", aggregate_id = "f" } },
  } do kit.refused(case[1], "command", "thing", id, "add", { events = { good, case[2] } }) end
  local broken = new_id()
  kit.append(broken, "Odd", {})
  kit.refused("Odd", "command", "thing", broken, "add", { events = { good } })
end

function actions.declared_arguments()
  local options, given, canonical = { id = new_id() }, fields.value(record)
  local in_microseconds = moontide.json.decode((moontide.json.encode(canonical):gsub("%.000001002", ".000001")))
  kit.same(given, in_microseconds, host:command("form", "f", "store", given, options).events[1].payload)
  kit.has(given, { repeated = true }, host:command("form", "f", "store", canonical, options))
  for _, name in ipairs(kit.keys(record.members)) do
    local former, _, other = canonical[name], fields.value(record.members[name])
    if moontide.json.encode { former } ~= moontide.json.encode { other } then
      canonical[name] = other
      kit.refused(options.id, "command", "form", "f", "store", canonical, options)
      canonical[name] = former
    end
    local wrong, path = fields.wrong_value(record)
    kit.refused(path:sub(#"payload." + 1, 40), "command", "form", "f", "store", wrong)
  end
end

function actions.expect_version()
  local id = kit.pick(IDS)
  local last = streams[id].count - 1
  local expected = kit.pick { last, last, last + 1, "none" }
  kit.command(("command --expected %s -- thing '%s' add '%s'"):format(expected, id:gsub("'", "'\\''"),
    moontide.json.encode { events = { { type = "Added", payload = { n = 1 } } } }))
  if expected == last then note(id, 1) end
end

function actions.snapshot()
  local id = kit.pick(IDS)
  host:command("thing", id, "add", { events = { { type = "Added", payload = { n = 1 } } } })
  note(id, 1)
  assert(host:call("aggregates.show", { aggregate = "thing", id = id }).loaded <= 3, "no snapshot was used")
end

function actions.change_apply()
  values.factor = values.factor + 1
  kit.script(SCRIPT, values)
  host:reload()
end

function actions.damage_snapshots()
  host:query("UPDATE AGGREGATE_SNAPSHOTS SET " .. kit.pick { "payload = '7'", "sequence_no = sequence_no + 1000" })
end

for _, id in ipairs(IDS) do
  kit.append(id, "Added", { n = 1 })
  note(id, 1)
end
kit.perform(actions, 4, function()
  for _, id in ipairs(IDS) do
    kit.has(id, { state = { id = id, total = streams[id].sum * values.factor }, version = streams[id].count - 1 },
      host:call("aggregates.show", { aggregate = "thing", id = id }))
  end
end)
