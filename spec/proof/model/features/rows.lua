--- After any edits, rollbacks and restarts, a live table is the fold of one release, unless the user kept its rows
--- (docs/reference/rules/rebuilds.md).
local kit = require "kit"

local SCRIPT = [[
local RATES = { used = $rate, unused = $unused }
local function worth(event) return RATES.used * event.payload.n end
local function add(state, event) state.total = (state.total or 0) + worth(event) end
local on = { Sold = add, $refunds }
return {
  moontide.event_type "Sold" { revision = 2,
    upcast = { function(payload) payload.n = payload.n + $bonus return payload end } },
  moontide.event_type "Other$unused" { fields = { n = t.integer() } },
  moontide.projection "sums" { fields = { total = t.integer(), $field }, on = on },
  moontide.projection "scaled" { source = "read-model:sums",
    on = { ["read-model.Changed"] = function(_, event) return { total = $scale * event.payload.total } end,
      ["read-model.Deleted"] = function() return moontide.delete end } },
  moontide.projection "kept" { on_change = "continue", on = { Sold = add } },
}]]

local EDITS = {
  rate = { 1, 2, 3 }, bonus = { 0, 100 }, scale = { 1, 10 }, unused = { 1, 2, 3 },
  field = { "", "remark = t.text { optional = true }" },
  refunds = { "", "Refunded = function(state) state.total = (state.total or 0) - 1 end" },
}
local KEYS = kit.words("key", { "a", "b", "c" })

local releases, events, kept, actions = { {} }, {}, {}, {}
for name, values in pairs(EDITS) do releases[1][name] = values[1] end
-- `live` has computed the rows of "sums". It lags behind `current` only while the shadow is paused.
local current, live, paused = releases[1], releases[1], false
kit.script(SCRIPT, current)
local host = kit.start()

---@param release table
---@param event table
---@return integer?
local function worth(release, event)
  if event.type == "Sold" then return release.rate * (event.n + release.bonus) end
  return release.refunds ~= "" and -1 or nil
end

---@param release table
---@param scale integer
---@return table<string, integer>
local function fold(release, scale)
  local totals = {}
  for _, event in ipairs(events) do
    local amount = worth(release, event)
    if amount then totals[event.key] = (totals[event.key] or 0) + scale * amount end
  end
  return totals
end

---@param projection string
---@return table<string, integer>
local function totals(projection)
  local found = {}
  for _, row in ipairs(host:query("SELECT read_model_id, state FROM " .. projection)) do
    found[row.read_model_id] = require("moontide").json.decode(row.state).total
  end
  return found
end

---@return boolean
local function is_building()
  return (kit.status("sums").side_by_side or {}).phase == "BUILDING"
end

---@param release table
local function deploy(release)
  local same = not paused
  for _, name in ipairs { "rate", "bonus", "field", "refunds" } do same = same and release[name] == current[name] end
  current, releases[#releases + 1] = release, release
  kit.script(SCRIPT, release)
  if kit.maybe(true) then host:reload() else host = kit.start() end
  if same then kit.same("a rebuild after an unrelated edit", false, is_building()) end
  paused = is_building() and kit.maybe(true, 0.4)
  if is_building() then host[paused and "pause" or "resume"](host, "sums@shadow") end
end

function actions.append()
  for _ = 1, math.random(4) do
    local event = { key = kit.pick(KEYS), type = kit.pick { "Sold", "Sold", "Sold", "Refunded" }, n = math.random(9) }
    events[#events + 1] = event
    kit.append(event.key, event.type, { n = event.n }, { revision = 1 })
    if event.type == "Sold" then kept[event.key] = (kept[event.key] or 0) + worth(current, event) end
  end
end

function actions.edit()
  local release = {}
  for _, name in ipairs(kit.keys(EDITS)) do release[name] = kit.maybe(kit.pick(EDITS[name]), 0.3) or current[name] end
  deploy(release)
end

function actions.rollback() deploy(releases[math.max(1, #releases - math.random(2))]) end

function actions.restart()
  host = kit.start()
  actions.append()
end

function actions.expire() host:advance(kit.pick { "1h", "1h", "25h" }) end

actions.append_more, actions.edit_again = actions.append, actions.edit

host:run()
kit.perform(actions, 4, function()
  kit.run()
  live = paused and live or current
  kit.same("the rows", fold(live, 1), totals "sums")
  kit.same("the kept rows", kept, totals "kept")
  if not paused then kit.same("the rows of the reader", fold(current, current.scale), totals "scaled") end
end)
