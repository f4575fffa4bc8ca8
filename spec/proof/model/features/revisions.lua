--- Readers see upcast and split events, and wait for scripts that know a newer revision
--- (docs/reference/rules/events.md).
local kit = require "kit"

local SCRIPT = [[
local upcast = {}
for from = 1, $revision - 1 do upcast[from] = { default = { upcast = true } } end
local function split(into)
  return { revision = 1, into = { into }, upcast = { [0] = function(payload)
    local parts = {}
    for i, item in ipairs(payload.items) do parts[i] = moontide.event(into, item, { revision = item.items and 0 }) end
    return moontide.split(parts)
  end } }
end
local function reader(options)
  options.retry, options.on_error = { attempts = 1, delay = "1s" }, "dead_letter"
  return options
end
return {
  moontide.event_type "Item" { revision = $revision, upcast = upcast },
  moontide.event_type "Box"(split "Item"),
  moontide.event_type "Crate"(split "Box"),
  moontide.projection "lists"(reader { on = { Item = note } }),
  moontide.saga "flow"(reader { id = function(event) return event.key end, starts = { "Item" }, restart = true,
    on = { Item = function(_, event, ctx) ctx:emit("Flowed", event.payload, { key = event.key }) end } }),
  moontide.aggregate "thing" { apply = { Item = note, Asked = function() end },
    commands = { look = function(state) return moontide.reject("seen", state) end } },
  moontide.listener "asker"(reader { start = "beginning", on = { Asked = function(event, ctx)
    local _, _, _, state = ctx:try(function() return ctx:dispatch("thing", event.key, "look", {}) end)
    ctx:emit("Looked", state, { key = event.key })
  end } }),
}]]

local revision, count, lists, looks, actions = 2, 0, {}, {}, {}
kit.script(SCRIPT, { revision = revision })
local host = kit.start()

---@param stream string
---@param depth integer
---@return table
local function payload(stream, depth)
  if depth == 0 then
    count = count + 1
    kit.add(lists, stream, count)
    return { n = count }
  end
  local items = {}
  for i = 1, math.random(0, 3) do items[i] = payload(stream, depth - 1) end
  return { items = items }
end

--- Only another writer can store a revision that the scripts cannot read.
---@param stream string
---@param item table
---@param number integer
local function store_item(stream, item, number)
  local position = kit.append(stream, "Item", item).position
  host:query("UPDATE EVENT_STORE SET event_revision = ? WHERE global_position = ?", number, position)
end

function actions.append()
  for _ = 1, 3 do
    local stream, depth = kit.pick { "a", "b" }, math.random(2)
    store_item(stream, payload(stream, 0), math.random(revision))
    kit.append(stream, depth == 1 and "Box" or "Crate", payload(stream, depth), { revision = 0 })
  end
end

function actions.newer_revision()
  local before = kit.noted("lists").a
  store_item("a", payload("a", 0), revision + 1)
  actions.append()
  kit.append("a", "Asked", {})
  kit.add(looks, "a", { unpack(lists.a) })
  for _ = 1, 2 do
    kit.run()
    host:advance "1m"
  end
  kit.same("the projection while it waits", { a = before, b = lists.b }, kit.noted "lists")
  for _, row in ipairs(host:undelivered()) do kit.same(row, 0, row.failures) end
  kit.refused("newer revision", "command", "thing", "a", "look")
  revision = revision + 1
  kit.script(SCRIPT, { revision = revision })
  host:reload { accept = true }
end

function actions.older_revision()
  store_item("old", { n = 0 }, 0)
  kit.run()
  kit.refused("upcast[0]", "command", "thing", "old", "look")
  kit.has("the dead letters", { deleted = 2 }, host:delete { error = "revision:", status = "DEAD_LETTER" })
end

kit.perform(actions, 2, function()
  kit.run()
  kit.same("the projection", lists, kit.noted "lists")
  kit.same("the saga", lists, kit.emitted("Flowed", "n"))
  kit.same("the dispatched commands", looks, kit.emitted("Looked", "seen"))
  kit.same("undelivered messages", {}, host:undelivered())
end)
