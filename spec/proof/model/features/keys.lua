--- Messages with several keys and sources that wait behind a failure, until a retry, a skip or a new key function.
local kit = require "kit"

local SCRIPT = [[
local function handle(event, ctx)
  assert(not ctx:query("SELECT n FROM broken WHERE n = ? AND k = ?", event.payload.n, ctx.key:sub(-1))[1], "planned")
  ctx:emit("Seen", event.payload, { key = event.topic .. " " .. ctx.key })
end
return moontide.listener "reader" { start = "beginning", source = { "event-store", $second }, on = { Added = handle },
  retry = { attempts = 1 }, on_error = function(event) return event.payload.policy or "dead_letter_key" end,
  key = function(event)
    local keys = {}
    for i, key in ipairs(event.payload.keys) do keys[i] = "$prefix" .. key end
    return keys
  end }]]
local STORE, CAPTURE = "event-store", "event-capture"

local values, count, applied, captured, actions = { prefix = 0, second = '"event-capture"' }, 0, {}, {}, {}
kit.script(SCRIPT, values)
local host = kit.start()
host:query "CREATE TABLE broken (n INTEGER, k TEXT)"

---@param topic string
---@param payload table
---@param broken string? the key whose handler fails
---@return table event
local function store(topic, payload, broken)
  count = count + 1
  payload.n, payload.topic = count, topic
  if broken then host:query("INSERT INTO broken VALUES (?, ?)", count, broken) end
  if topic == STORE then kit.append("s", "Added", payload) else host:emit("Added", payload) end
  captured[#captured + 1] = topic == CAPTURE and payload or nil
  return payload
end

---@param topic string
---@param most integer keys of each event
---@return table[]
local function store_some(topic, most)
  local events = {}
  for i = 1, 4 do
    events[i] = store(topic, { keys = { unpack(kit.shuffled { "x", "y", "z" }, 1, math.random(most)) } })
  end
  return events
end

---@param events table[]
---@param pattern string? selects the keys
local function apply(events, pattern)
  for _, event in ipairs(events) do
    for _, key in ipairs(event.keys) do
      if key:find(pattern or ".") then kit.add(applied, event.topic .. " " .. values.prefix .. key, event.n) end
    end
  end
end

local function check()
  if kit.maybe(true, 0.3) then host:restart() end
  kit.run()
  kit.same("the applied events", applied, kit.emitted("Seen", "n"))
end

local function deploy()
  kit.script(SCRIPT, values)
  if kit.maybe(true) then host:reload { accept = true } else host = kit.start() end
end

function actions.block_one_key()
  local first = store(STORE, { keys = { "y", "x" } }, "x")
  local later = store_some(STORE, 3)
  apply({ first, unpack(later) }, "[yz]")
  apply(store_some(CAPTURE, 3))
  check()
  host:query "DELETE FROM broken"
  local verb = kit.pick { "retry", "delete" }
  host[verb](host, { error = "planned" })
  apply(verb == "retry" and { first, unpack(later) } or later, "x")
end

--- Any later message could have the key of one whose key function has failed.
function actions.block_all_keys()
  local policy = kit.pick { "halt", "dead_letter_key", "skip" }
  apply(store_some(STORE, 3))
  store(STORE, { policy = policy })
  local later = store_some(STORE, 3)
  if policy == "halt" then
    check()
    host:resume "reader"
    check()
    -- If the rows of the three partitions need several batches, each batch halts the listener again.
    for _ = 1, 3 do
      host:resume("reader", { past = true })
      kit.run()
    end
  elseif policy == "dead_letter_key" then
    check()
    host:retry { error = "ipairs" }
    check()
    kit.has("the deletion", { deleted = 1 }, host:delete { error = "ipairs" })
  end
  apply(later)
end

function actions.skip_one_key()
  local first = store(STORE, { keys = kit.shuffled { "x", "y", "z" }, policy = kit.pick { "halt", "skip" } }, "x")
  apply({ first }, "[yz]")
  apply(store_some(STORE, 3))
  kit.run()
  host:resume("reader", { past = true })
end

function actions.change_key()
  local topic = kit.pick { STORE, CAPTURE }
  local events = { store(topic, { keys = { "x" } }, "x"), unpack(store_some(topic, 1)) }
  apply(events, "[yz]")
  check()
  values.prefix = values.prefix + 1
  deploy()
  events[#events + 1] = store(topic, { keys = { "x" } })
  check()
  host:query "DELETE FROM broken"
  host:retry { error = "planned" }
  apply(events, "x")
end

--- A source that returns continues at its checkpoints, unless it was unsubscribed.
function actions.remove_source()
  kit.refused("pause", "unsubscribe", "reader", { source = CAPTURE })
  kit.refused("table:other", "unsubscribe", "reader", { source = "table:other" })
  values.second = ""
  deploy()
  local missed = store_some(CAPTURE, 2)
  apply(store_some(STORE, 2))
  check()
  if kit.maybe(true) then
    kit.has("unsubscribe", { gone = false, checkpoints_removed = 3 }, host:unsubscribe("reader", { source = CAPTURE }))
    missed = captured
  end
  values.second = '"event-capture"'
  deploy()
  apply(missed)
end

check()
kit.perform(actions, 3, function()
  check()
  kit.same("undelivered messages", {}, host:undelivered())
end)
