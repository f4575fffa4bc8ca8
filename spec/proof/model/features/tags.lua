--- A decision sees exactly the matching events while tags are added, changed and pruned
--- (docs/reference/rules/decisions.md).
local kit = require "kit"
local spelling = require "spelling"

local SCRIPT = [[
return {
  moontide.event_type "A" { revision = 1, tags = { x = $x, y = "inner.y", extra = $extra },
    upcast = { [0] = function(payload) payload.a = payload.old + $shift end } },
  moontide.event_type "B" { tags = { x = "a", y = "inner.y" } },
  moontide.decision "look" { optional_tags = { "x", "y" }, query = function(args) return args.query end,
    apply = { ["*"] = note }, run = function(state) return moontide.reject("seen", state) end },
}]]
local MEMBERS = { '"a"', '{ "a", "b" }', '"b"' }

local values, events, actions = { x = MEMBERS[1], extra = "nil", shift = 0 }, {}, {}
kit.script(SCRIPT, values)
local host = kit.start()
kit.edits_events = true
local ADA, OTHER = kit.word("key", "Ada"), kit.word("key", "ada")

---@param event table
---@param item table
---@return boolean
local function matches(event, item)
  local payload, x, y = event.payload, item.tags.x, item.tags.y
  local members, a = event.type == "A" and values.x or "a", payload.a or payload.old + values.shift
  return (not item.types or item.types[1] == event.type) and (not y or payload.inner.y == y)
    and (not x or members:find "a" and a == x or members:find "b" and (payload.b[1] == x or payload.b[2] == x))
end

---@param query table[]
---@return integer[]
local function select_events(query)
  return kit.collect(events, function(event, n)
    return kit.collect(query, function(item) return matches(event, item) end)[1] and n
  end)
end

local function deploy()
  kit.script(SCRIPT, values)
  if kit.maybe(true) then host:reload() else host = kit.start() end
end

function actions.append()
  for _ = 1, 5 do
    local event_type = kit.pick { "A", "B" }
    local old = event_type == "A" and kit.maybe { revision = 0 } or nil
    local payload = { n = #events + 1, [old and "old" or "a"] = math.random(3), b = { math.random(3), kit.maybe(2) },
      inner = { y = kit.maybe(kit.pick { ADA, OTHER }, 0.8) } }
    events[payload.n] = { type = event_type, payload = payload }
    kit.append("s" .. math.random(3), event_type, payload, old)
  end
end

function actions.change_members()
  values.x = kit.pick(MEMBERS)
  deploy()
end

function actions.change_upcast()
  values.shift = 1 - values.shift
  deploy()
end

function actions.add_and_prune()
  local function state()
    return kit.collect(host:call("tags.list").rules, function(rule) return rule.tag == "extra" and rule.state end)[1]
  end
  values.extra = '"n"'
  deploy()
  host:call "tags.index"
  kit.same("a new tag", "ready", state())
  values.extra = "nil"
  deploy()
  kit.same("a removed tag", "undeclared", state())
  kit.has("pruning", { changed = 1 }, host:call "tags.prune")
  kit.same("a pruned tag", nil, state())
  kit.refused("extra", "call", "events.list", { tag = { "extra=1" } })
end

--- An edited event is found only after a new backfill.
function actions.index_again()
  local payload = kit.pick(events).payload
  payload.inner.y = payload.inner.y == ADA and OTHER or ADA
  host:query("UPDATE EVENT_STORE SET payload = ? WHERE global_position = ?", spelling.write(payload), payload.n)
  host:call("tags.index", { again = true })
end

actions.append()
kit.perform(actions, 3, function()
  if kit.maybe(true) then host:run() end
  for _ = 1, 5 do
    local query = {}
    for i = 1, math.random(2) do
      local x = kit.maybe(math.random(3), 0.7)
      query[i] = { tags = { x = x, y = kit.maybe(ADA, x and 0.4 or 1) },
        types = kit.maybe({ kit.pick { "A", "B" } }, 0.3) }
    end
    kit.same(query, select_events(query), host:decide("look", { query = query }).details.seen or {})
  end
  kit.same("the events with two tags", select_events { { tags = { x = 2, y = OTHER } } },
    kit.collect(kit.events { tag = { "x=2", "y=" .. OTHER } }, "position"))
end)
