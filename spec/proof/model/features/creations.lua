--- A command that keeps beginning streams decides on the stored stream, although a server's consumer buffers it on an
-- empty one without a read (docs/internals/optimizations.md). A wrong assumption costs one more run, and no attempt.
local kit = require "kit"

kit.script [[
local runs = {}
local function work(event, ctx)
  local p = event.payload
  runs[p.n] = (runs[p.n] or 0) + 1
  if p.also == "upserts" then ctx:upsert("opened", { n = p.n }, { box = 0 }) end
  local events, reason = ctx:dispatch("box", p.id, "open", { new = p.new, old = p.old })
  local note = reason or events[1] and events[1].payload.n or "ignored"
  if note == 0 and p.also == "fails" then error "planned" end
  if note == 0 and p.also == "inserts" then ctx:execute("INSERT INTO opened VALUES (?, 1)", -p.box) end
  if p.also == "repeats" then ctx:dispatch("box", p.id, "open", { new = "add", old = "add" }) end
  ctx:emit("Done", { note = { p.n, note }, runs = runs[p.n] }, { key = "k" })
end
local once, text = { attempts = 1 }, t.text()
return {
  moontide.aggregate "box" { initial = function() return { n = 0 } end,
    apply = { Added = function(state) state.n = state.n + 1 end },
    commands = { open = function(state, args)
      local how = state.n == 0 and args.new or args.old
      assert(how ~= "fail", "planned")
      if how == "reject" then return moontide.reject("has " .. state.n) end
      return how == "add" and moontide.event("Added", { n = state.n }) or {}
    end } },
  moontide.event_type "Job" { store = "typed",
    fields = { n = t.integer(), box = t.integer(), id = text, new = text, old = text, also = text } },
  moontide.listener "jobs" { delivery = "deferred", retry = once, on = { Job = work } },
  moontide.listener "events" { start = "beginning", retry = once, on_error = "skip", on = { Event = work } },
  moontide.saga "sagas" { start = "beginning", retry = once, on_error = "skip", starts = { "Step" },
    id = function(event) return event.key end, on = { Step = function(_, event, ctx) work(event, ctx) end } },
}]]

local ON_SERVER = os.getenv "DATABASE_URL" ~= ""
-- The new streams in a row that allow one assumption, and those that allow another after a wrong one.
local FEW, MANY = 33, 257
local RESULTS, EXTRAS = { "add", "reject", "ignore", "fail" }, { "none", "fails", "inserts", "upserts", "repeats" }

---@alias Message { n: integer, box: integer, id: string, new: string, old: string, also: string }
local ids, lengths, notes, runs, count = {}, {}, {}, {}, 0 -- `runs` is known only for lone messages

-- A listener that may call a service assumes nothing.
kit.write("moontide.conf.lua", (assert(io.open "moontide.conf.lua"):read "*a":gsub("allow = %b{}", "allow = {}")))
kit.start():query "CREATE TABLE opened (n INTEGER PRIMARY KEY, box INTEGER)"

--- Applies a message to the model. Returns whether its handler succeeds.
---@param p Message
---@return boolean
local function apply(p)
  local n = lengths[p.id] or 0
  local how = n == 0 and p.new or p.old
  local note = how == "reject" and "has " .. n or how == "add" and n or "ignored"
  if how == "fail" or note == 0 and p.also == "fails" then return false end
  n = n + (how == "add" and 1 or 0) + (p.also == "repeats" and 1 or 0)
  lengths[p.id], notes[tostring(p.n)] = n > 0 and n or nil, note
  return true
end

--- Sends a message for a box, by default a new one. Returns whether its handler succeeds.
---@param kind string
---@param p table
---@return boolean
local function send(kind, p)
  count = count + 1
  p.n, p.box = count, p.box or count
  ids[p.box] = ids[p.box] or kit.word("key", "b" .. p.box)
  p.id, p.new, p.old, p.also = ids[p.box], p.new or "add", p.old or "reject", p.also or "none"
  if kind == "Job" then kit.host:emit("Job", p, { key = "k" }) else kit.append("k", kind, p) end
  return apply(p)
end

--- Lets a new host begin many streams, and then sends a lone message for a stream that exists or not.
---@param kind string
---@param creations integer
---@param p table
---@param exists boolean
local function surprise(kind, creations, p, exists)
  kit.start()
  for _ = 1, creations do send(kind, {}) end
  kit.run()
  send(kind, { also = "inserts" })
  kit.run()
  p.box = exists and count or nil
  local wrong = ON_SERVER and exists and kind ~= "Job" and not p.new
  if send(kind, p) then runs[count] = wrong and 2 or 1 end
  kit.run()
end

local function check()
  local seen, stored = {}, {}
  for _, done in ipairs(kit.host:emitted "Done") do
    local n, note = unpack(done.payload.note)
    kit.same("a second result", nil, seen[tostring(n)])
    seen[tostring(n)] = note
    if runs[n] then kit.same({ "the runs of message", n }, runs[n], done.payload.runs) end
  end
  kit.same("the results", notes, seen)
  for _, event in ipairs(kit.events { aggregate_type = "box" }) do
    kit.same("the state of a command", event.sequence, event.payload.n)
    stored[event.aggregate_id] = event.sequence + 1
  end
  kit.same("the streams", lengths, stored)
end

local actions = {}

for _, kind in ipairs { "Event", "Step" } do
  actions[kind] = function()
    surprise(kind, FEW, { old = kit.pick(RESULTS), also = kit.pick(EXTRAS) }, math.random() < 0.8)
  end
end

function actions.failure() surprise(kit.pick { "Event", "Step" }, FEW, { also = "fails" }, true) end

function actions.no_creation()
  surprise(kit.pick { "Event", "Step" }, FEW, { new = RESULTS[math.random(2, 4)], old = "add" }, true)
end

kit.perform(actions, 2, check)
kit.perform({
  job = function() surprise("Job", FEW, {}, true) end,
  long_run = function() surprise(kit.pick { "Event", "Step" }, MANY, { old = "add" }, true) end,
}, 1, check)
