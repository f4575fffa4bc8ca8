--- Every listener receives a typed event in its canonical form, also after a migration of its tables.
local moontide = require "moontide"
local fields = require "fields"
local kit = require "kit"

local SCRIPT = [[
local function echo(name)
  return { Made = function(e, ctx)
    ctx:emit(name, { event = { id = e.id, payload = e.payload, metadata = e.metadata, occurred_at = e.occurred_at } },
      { key = e.key })
    assert(e.key ~= "vetoed", "the listener objects")
  end }
end
return {
  moontide.event_type "Made" { store = "typed", recorded = true, fields = $fields },
  moontide.listener "now" { delivery = "sync", on = echo "Now" },
  moontide.listener "later$name" { delivery = "deferred", on = echo "Later", renamed_from = $former },
  moontide.listener "maker" { start = "beginning", on = { Wanted = function(event, ctx)
    local payload, options = event.payload.payload, event.payload.options
    assert(not ctx:try(function() ctx:emit("Made", payload, { key = "vetoed" }) end))
    ctx:emit("Made", payload, options)
    ctx:emit("Made", payload, options)
  end } },
}]]

local record, events, count, former, actions = fields.record(), {}, 0, {}, {}

local function write()
  kit.script(SCRIPT, { fields = fields.declare_all(record.members), name = #former,
    former = former[1] and "{" .. table.concat(former, ",") .. "}" or "nil" })
end
write()
local host = kit.start()

---@return table payload, table options, table expected
local function draw()
  count = count + 1
  local given, canonical = fields.value(record)
  local options = { id = moontide.uuid("e" .. count), key = kit.word("key", "k" .. count),
    metadata = kit.maybe { n = kit.member(tostring(count)) },
    occurred_at = kit.maybe(kit.in_minutes(-count)) }
  kit.add(events, options.key,
    { id = options.id, payload = canonical, metadata = options.metadata,
      occurred_at = options.occurred_at or kit.START })
  return given, options, events[options.key][1]
end

function actions.emit()
  for _ = 1, 3 do
    local given, options, event = draw()
    kit.has("a new id", { repeated = false, id = event.id }, host:emit("Made", given, options))
    kit.has("a repeat", { repeated = true }, host:emit("Made", event.payload, { id = event.id, key = options.key }))
    kit.refused(event.id, "emit", "Made", fields.value(record), options)
    options[kit.pick { "key", "occurred_at" }] = kit.in_minutes(1)
    kit.refused(event.id, "emit", "Made", given, options)
  end
end

function actions.emit_in_handler()
  local _, options, event = draw()
  local cause = kit.append("s", "Wanted", { payload = event.payload, options = options }).id
  event.metadata = { n = event.metadata and event.metadata.n, causation_id = cause, correlation_id = cause }
  host:run()
end

function actions.emit_invalid()
  for _ = 1, 25 do
    local payload, path = fields.wrong_value(record)
    kit.refused(path:sub(1, 40), "emit", "Made", payload)
  end
  kit.refused("the listener objects", "emit", "Made", fields.value(record), { key = "vetoed" })
end

function actions.rename_listener()
  former[#former + 1] = ('"later%d"'):format(#former)
  write()
  host:reload()
end

--- A waiting job lacks the new field, so that must be optional.
function actions.add_field()
  local given, options = draw()
  host:emit("Made", given, options)
  local name, field = "added" .. count, fields.draw(2)
  record.members[name], field.optional = field, nil
  write()
  kit.refused(name, "reload")
  for sql in kit.command("jobs migration"):gsub("%-%-[^\n]*", ""):gmatch "([^;]+);" do host:query(sql) end
  kit.refused("payload." .. name, "reload")
  field.optional = true
  write()
  host:reload()
  kit.same("the migration afterwards", "", host:call("jobs.migration").sql)
end

kit.perform(actions, 2)
host:run()
kit.same("synchronous deliveries", events, kit.emitted("Now", "event"))
kit.same("deferred deliveries", events, kit.emitted("Later", "event"))
local recorded = host:call("jobs.events", { type = "Made" }).events
kit.same("recorded events", count, #recorded)
for _, event in ipairs(recorded) do kit.has("a recorded event", events[event.key][1], event) end
