--- The states of a consumer, and what each operation does in them (docs/reference/rules/repairs.md).
local kit = require "kit"

local SCRIPT = [[
local function key(event) return event.key .. ("$version"):sub(1, 0) end
local function apply(state, event)
  assert(not event.payload.bad or $repaired >= event.payload.n)
  note(state, event)
end
return {
  moontide.projection "lists" { source = "event-capture", key = key, retry = { attempts = 1 }, on_change = "continue",
    on = { Added = apply } },
  moontide.projection "lenient" { source = "event-capture", on_missing_history = "continue", on = { Added = note } },
}]]
local SETTINGS = { capture = { max_age = "1d", force = true } }

-- The number of an event is its position. `first` is the first that retention has kept.
local state, position, first, last, seen, lenient, bad = "RUNNING", 0, 1, 0, {}, {}, {}
local skipped = {} -- by an operator, which a rebuild honours
local values, actions = { version = 0, repaired = 0 }, {}
kit.script(SCRIPT, values)
local host = kit.start(SETTINGS)

---@return string
local function word() return (state == "RUNNING" or state == "PAUSED") and state or "HALTED" end

---@param after string
---@param method string
---@param options table?
local function operate(after, method, options)
  local expected = { state_before = word(), changed = after ~= state or method == "rebuild" }
  state = after
  expected.state = word()
  kit.has({ method, options }, expected, host[method](host, "lists", options))
end

local function check()
  kit.run()
  while state == "RUNNING" and position < last do
    if position + 1 < first then
      state = "MISSING_HISTORY"
    elseif skipped[position + 1] then
      position = position + 1
    elseif bad[position + 1] and position + 1 > values.repaired then
      state = "APPLY_ERROR"
    else
      position = position + 1
      seen[#seen + 1] = position
    end
  end
  kit.has("the state", { state = word(), halt_reason = word() == "HALTED" and state }, kit.status "lists")
  if state == "RUNNING" then kit.has("the lag", { messages = 0 }, kit.status("lists").lag) end
  kit.same("the projection", seen, kit.noted("lists").k or {})
  kit.same("the projection that continues", lenient, kit.noted("lenient").k or {})
end

---@param fails boolean?
local function emit(fails)
  last = last + 1
  bad[last], lenient[#lenient + 1] = fails, last
  host:emit("Added", { n = last, bad = fails }, { key = "k" })
end

function actions.emit()
  for _ = 1, 3 do emit(kit.maybe(true, 0.3)) end
end

function actions.pause() operate(state == "RUNNING" and "PAUSED" or state, "pause") end

function actions.resume()
  if state == "MISSING_HISTORY" then return kit.refused("accept", "resume", "lists") end
  operate("RUNNING", "resume")
end

function actions.accept()
  if state == "MISSING_HISTORY" then position = first - 1 end
  operate("RUNNING", "resume", { accept = true })
end

function actions.resume_past()
  local options = { past = true, every_key = kit.maybe(true) }
  if state ~= "RUNNING" and state ~= "APPLY_ERROR" then return kit.refused("lists", "resume", "lists", options) end
  if state == "APPLY_ERROR" then
    position = position + 1
    skipped[position] = true
  end
  operate("RUNNING", "resume", options)
end

function actions.seek()
  if state == "RUNNING" then return kit.refused("pause", "seek", "lists", last) end
  if state ~= "PAUSED" or position + 1 < first then return end
  kit.refused(tostring(last), "seek", "lists", last + 1)
  kit.refused("rebuild", "seek", "lists", position - 1)
  local target = math.random(position, last)
  for _, dry_run in ipairs { true, false } do
    kit.has("a seek", { position_before = position, position = target, skipped = target - position, repeated = 0 },
      host:seek("lists", target, { dry_run = dry_run }))
  end
  position = target
end

function actions.change_key()
  if state ~= "RUNNING" then return end
  values.version = values.version + 1
  kit.script(SCRIPT, values)
  kit.refused("accept", "reload")
  host:reload { accept = true }
end

--- The handler is repaired first, so that the replay ends.
function actions.rebuild()
  values.repaired = last
  kit.script(SCRIPT, values)
  host = kit.start(SETTINGS)
  if state == "APPLY_ERROR" then state = "RUNNING" end
  check()
  if first > 1 then
    kit.refused("lists", "rebuild", "lists", kit.pick { {}, { key = "k" }, { side_by_side = true } })
    operate("RUNNING", "rebuild", { force = true })
  elseif kit.maybe(true) then
    local forgets = kit.maybe(true, 0.3)
    operate("RUNNING", "rebuild", { replay_skipped = forgets, in_place = true })
    if forgets then skipped = {} end
  else
    if state ~= "PAUSED" then kit.refused("pause", "unsubscribe", "lists") end
    kit.has("unsubscribe", { gone = true, checkpoints_removed = 3 },
      host:unsubscribe("lists", { force = state ~= "PAUSED" }))
    host, state, skipped = kit.start(SETTINGS), "RUNNING", {}
  end
  -- A replay that ends within the gap leaves the old row.
  position, seen = first - 1, position < first and seen or {}
end

local function lose_history()
  if state ~= "RUNNING" and state ~= "PAUSED" then return end
  actions.pause()
  host:pause "lenient"
  emit()
  kit.run()
  host:advance "2d"
  kit.run()
  first, lenient[#lenient] = last + 1, nil
  emit()
  host:resume "lenient"
  actions.resume()
  check()
  kit.has("the gap", { incomplete_through = first - 1 }, kit.status "lenient")
end

emit()
check()
kit.perform(actions, 4, check)
actions.lose_history = lose_history
kit.perform(actions, 3, check)
