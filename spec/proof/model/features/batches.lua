--- Commands of listeners, sagas and jobs give the results of one message at a time, although their streams are read
-- early and their events appended late (docs/reference/performance.md). On a server, jobs also share round trips.
local moontide = require "moontide"
local kit = require "kit"

kit.script([[
local cjson, json = require "cjson", moontide.json
local COUNT = "SELECT count(*) AS n FROM EVENT_STORE WHERE aggregate_type = 'box' AND aggregate_id = ?"
local USES = {
  position = function(event) return { id = event.id, position = event.position } end,
  sequence = function(event) return { id = event.id, sequence = event.sequence } end,
  whole = function(event) return event end,
  cjson = function(event)
    local copy = json.decode(cjson.encode { { event } })[1][1]
    return { id = copy.id, position = copy.position or "none", sequence = copy.sequence or "none" }
  end,
}
local runs = {}
local function work(event, ctx)
  runs[event.payload.n] = (runs[event.payload.n] or 0) + 1
  local notes, seen, kept = { event.payload.n }, {}, {}
  for _, op in ipairs(json.decode(event.payload.ops)) do
    local id, note = event.payload.ids[op.on], true
    if op.name == "upsert" then
      ctx:upsert("sums", { slot = op.slot }, { total = moontide.add(1), latest = event.payload.n })
    elseif op.name == "count" then
      note = ctx:query(COUNT, id)[1].n
    elseif op.name == "call" then
      note = ctx:http { url = "https://service.test/", json = { n = event.payload.n } }.json
    elseif op.name == "breaks" then
      ctx:upsert("sums", { slot = op.slot }, { latest = moontide.null })
    elseif op.name == "fails" then
      error "planned"
    else
      local events, reason = ctx:dispatch("box", id, op.name, { to = event.payload.ids[op.to] }, { command_id = op.id })
      note = reason or events[#events].payload.n or "closed"
      if events and op.later then
        kept[#kept + 1] = { USES[op.use], events[1] }
      elseif events and op.use then
        seen[#seen + 1] = USES[op.use](events[1])
      end
    end
    notes[#notes + 1] = note
  end
  for _, use in ipairs(kept) do seen[#seen + 1] = use[1](use[2]) end
  if event.payload.quiet then return end
  ctx:emit("Done", { notes = notes, seen = seen, runs = runs[event.payload.n] }, { key = event.key })
  if event.payload.next then ctx:emit("Job", json.decode(event.payload.next), { key = event.key }) end
end
local function added(state) return moontide.event("Added", { n = state.n }) end
local once, long = { attempts = 1 }, t.text { max = 9000, optional = true }
return {
  moontide.aggregate "box" { closes = true, snapshot = $snapshot, initial = function() return { n = 0 } end,
    apply = { Added = function(state) state.n = state.n + 1 end },
    commands = { add = added, close = function() return moontide.close() end,
      refuse = function(state) return moontide.reject("has " .. state.n) end,
      pass = function(state, args)
        return { moontide.event("Added", {}, { aggregate_id = args.to }), added(state) }
      end } },
  moontide.event_type "Job" { store = "typed",
    fields = { n = t.integer(), ids = t.list(t.text()), ops = long, next = long,
      quiet = t.boolean() } },
  moontide.listener "jobs" { delivery = "deferred", retry = once, concurrency = 4, on = { Job = work } },
  moontide.listener "events" { start = "beginning", retry = once, on_error = "skip", on = { Event = work } },
  moontide.saga "sagas" { start = "beginning", retry = once, on_error = "skip", starts = { "Step" },
    id = function(event) return event.key end, on = { Step = function(_, event, ctx) work(event, ctx) end } },
}]], { snapshot = kit.number % 2 == 0 and "{ every = 2 }" or "nil" })

local KEYS, STREAMS = 5, 3
local COMMON = { "add", "add", "add", "pass", "refuse", "upsert", "upsert" }

--- The mix of one action. Quiet handlers emit nothing, so the writes of their jobs travel with the commit.
---@alias Mix { rarity: number, rare: string[], quiet: boolean? }
local CALM, WILD = { "close", "close", "count" }, { "close", "count", "breaks", "fails", "call" }
local MIXES = { { rarity = 0.02, rare = WILD }, { rarity = 0.3, rare = WILD }, { rarity = 0.3, rare = CALM },
  { rarity = 0.15, rare = { "close" } } }

local host = kit.start()
host:query "CREATE TABLE sums (slot INTEGER PRIMARY KEY, total INTEGER, latest INTEGER NOT NULL)"
host:mock_http("https://service.test", function(request) return { json = -request.json.n } end)

--- Each key has streams and rows of its own, so the order of different keys changes no result.
---@alias Stream { n: integer, closed: boolean? }
---@alias Part { ids: string[], streams: Stream[], first_slot: integer, sums: table, outcomes: table }
local parts, current, notes, uses, count = {}, {}, {}, 0, 0 -- `current` has the index of each key's part
local repeats_until = 0 -- a failure or a call can make the other handlers of its action run again

--- Gives a key new streams, because the old ones get closed.
---@param key integer
local function renew(key)
  local part = { ids = {}, streams = {}, sums = {}, outcomes = {}, first_slot = STREAMS * #parts }
  for i = 1, STREAMS do part.ids[i], part.streams[i] = kit.word("key", "s" .. part.first_slot + i), { n = 0 } end
  parts[#parts + 1] = part
  current[key] = #parts
end

--- Returns the note of a command and whether it has events, or nothing if its handler fails.
---@param part Part
---@param op table
---@return any?, boolean?
local function decide(part, op)
  local stream, other = part.streams[op.on], part.streams[op.to]
  local n = stream.n
  if stream.closed then return "the stream is closed", false end
  if op.name == "refuse" then return "has " .. n, false end
  if op.name == "close" then
    stream.closed = true
    return "closed", true
  end
  if op.name == "pass" and other.closed then return end
  if op.name == "pass" then other.n = other.n + 1 end
  stream.n = n + 1
  return n, true
end

--- Returns the note of an operation and whether it has events, or nothing if its handler fails.
---@param part Part
---@param op table
---@param n integer
---@return any?, boolean?
local function perform(part, op, n)
  local stream, slot = part.streams[op.on], tostring(op.slot)
  if op.name == "breaks" or op.name == "fails" then return end
  if op.name == "call" then return -n end
  if op.name == "count" then return stream.n + (stream.closed and 1 or 0) end
  if op.name == "upsert" then
    part.sums[slot] = { (part.sums[slot] or { 0 })[1] + 1, n }
    return true
  end
  if op.id and part.outcomes[op.id] then return unpack(part.outcomes[op.id]) end
  local was_closed, note, has_events = stream.closed, decide(part, op)
  if op.id and note and not was_closed then part.outcomes[op.id] = { note, has_events } end
  return note, has_events
end

---@param part Part
---@param kind string
---@param mix Mix
---@return table
local function draw(part, kind, mix)
  local on, name = math.random(STREAMS), kit.pick(kit.maybe(mix.rare, mix.rarity) or COMMON)
  local op = { name = name == "call" and kind == "Step" and "add" or name, on = on, to = on % STREAMS + 1,
    slot = part.first_slot + on }
  op.use = mix.rare[2] and kit.maybe(kit.pick { "position", "sequence", "whole", "cjson" }, 2 * mix.rarity)
  op.later = op.use and kit.maybe(true, 0.3)
  op.id = kit.maybe(moontide.uuid(("%d %s %d"):format(op.slot, op.name, math.random(2))), 0.2)
  return op
end

--- Draws a message for a key, and applies it to the model. Returns its payload, and whether it succeeds.
---@param key integer
---@param kind string
---@param mix Mix
---@return table, boolean
local function message(key, kind, mix)
  local part, ops = moontide.json.decode(moontide.json.encode(parts[current[key]])), {}
  count = count + 1
  local own, used, fails = { count }, 0, false
  for i = 1, math.random(4) do
    ops[i] = draw(part, kind, mix)
    local note, has_events = perform(part, ops[i], count)
    own[i + 1], used, fails = note, used + (has_events and ops[i].use and 1 or 0), fails or note == nil
    if fails or ops[i].name == "call" then repeats_until = math.huge end
  end
  if not fails then parts[current[key]] = part end
  if not fails and not mix.quiet then
    uses = uses + used
    kit.add(notes, "k" .. key, own)
  end
  return { n = count, ids = part.ids, ops = moontide.json.encode(ops), quiet = mix.quiet == true }, not fails
end

local function check()
  local stored, streams, expected, sums = {}, {}, {}, {}
  kit.run()
  kit.same("the notes", notes, kit.emitted("Done", "notes"))
  for _, event in ipairs(kit.events { aggregate_type = "box" }) do
    local stream = streams[event.aggregate_id] or { n = 0 }
    kit.same("a sequence number", stream.n, event.sequence)
    stored[event.id], streams[event.aggregate_id] = event, stream
    if event.type == "Added" then stream.n = stream.n + 1 else stream.closed = true end
  end
  for _, part in ipairs(parts) do
    for i, stream in ipairs(part.streams) do
      expected[part.ids[i]] = (stream.n > 0 or stream.closed) and stream or nil
    end
    for slot, row in pairs(part.sums) do sums[slot] = row end
  end
  kit.same("the streams", expected, streams)
  local rows, seen = {}, 0
  for _, row in ipairs(host:query "SELECT * FROM sums") do rows[tostring(row.slot)] = { row.total, row.latest } end
  kit.same("the rows", sums, rows)
  for _, done in ipairs(host:emitted "Done") do
    if done.payload.notes[1] > repeats_until then kit.same("the runs of a handler", 1, done.payload.runs) end
    for _, event in ipairs(done.payload.seen) do
      kit.has("a returned event", event, stored[event.id])
      seen = seen + 1
    end
  end
  kit.same("the number of used events", uses, seen)
  repeats_until = count
end

local actions = {}

for _, kind in ipairs { "Event", "Step" } do
  actions[kind] = function()
    local mix = kit.pick(MIXES)
    for _ = 1, 16 do
      local key = math.random(KEYS)
      kit.append("k" .. key, kind, (message(key, kind, mix)))
    end
  end
end

--- Jobs have no order, so a key's second job is emitted by its first.
function actions.Job()
  local mix = kit.pick(MIXES)
  for key = 1, KEYS do
    local payload, succeeds = message(key, "Job", mix)
    payload.next = succeeds and kit.maybe(true) and moontide.json.encode((message(key, "Job", mix))) or nil
    host:emit("Job", payload, { key = "k" .. key })
  end
end

function actions.quiet_jobs()
  local mix = { rarity = 0.15, rare = { "breaks" }, quiet = true }
  for key = 1, KEYS do host:emit("Job", (message(key, "Job", mix)), { key = "k" .. key }) end
end

for key = 1, KEYS do renew(key) end
kit.perform(actions, 4, function()
  check()
  renew(math.random(KEYS))
end)
