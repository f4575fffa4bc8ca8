--- The typed events that commands and decisions return, on every path by which they run
--- (docs/reference/command-emits.md).
local moontide = require "moontide"
local kit = require "kit"

kit.script([[
local json, once, fields = moontide.json, { attempts = 1 }, { n = t.integer(), veto = t.boolean() }
local function run(state, args)
  local events = {}
  for i, e in ipairs(args.events) do
    events[i] = moontide.event(e.type, { n = e.n, veto = e.veto == true }, e.options)
  end
  return args.reject and moontide.reject("has " .. (state.count or 0)) or events
end
local function work(event, ctx)
  local order = json.decode(event.payload.order)
  local function send()
    local options = { command_id = order.command_id }
    if not order.id then return ctx:dispatch("choice", order.args, options) end
    return ctx:dispatch("box", order.id, "run", order.args, options)
  end
  local result
  local function note()
    local events, reason = send()
    result = reason or #events
  end
  if order.guard == "try" then ctx:try(note) elseif order.guard == "pcall" then pcall(note) else note() end
  ctx:emit("Result", { result = result or "failed" }, { key = order.name })
end
local function echo(name)
  return function(event, ctx)
    local stored = name == "Seen" and ctx:query "SELECT count(*) AS n FROM EVENT_STORE WHERE event_type = 'Added'"
    ctx:emit(name, { event = { key = event.key, cause = event.metadata.causation_id,
      chain = event.metadata.correlation_id, stored = stored and stored[1].n or nil } },
      { key = tostring(event.payload.n) })
    assert(not (stored and event.payload.veto), "the listener objects")
  end
end
return {
  moontide.event_type "Added" { fields = fields, tags = { "n" } },
  moontide.event_type "Now" { store = "typed", fields = fields },
  moontide.event_type "Later" { store = "typed", fields = fields },
  moontide.event_type "Both" { store = "typed", fields = fields },
  moontide.event_type "Job" { store = "typed", fields = { order = t.text { max = 9000 } } },
  moontide.aggregate "box" { initial = function() return { count = 0 } end, commands = { run = run },
    apply = { Added = function(state) state.count = state.count + 1 end } },
  moontide.decision "choice" { query = function() return { tags = { n = 0 } } end, run = run,
    apply = { Added = function() end } },
  moontide.listener "now" { delivery = "sync", on = { Now = echo "Seen", Both = echo "Seen" } },
  moontide.listener "later" { delivery = "deferred", on = { Later = echo "Ran", Both = echo "Ran" } },
  moontide.listener "jobs" { delivery = "deferred", retry = once, on = { Job = work } },
  moontide.listener "events" { start = "beginning", retry = once, on_error = "skip", on = { Event = work } },
  moontide.saga "steps" { start = "beginning", retry = once, on_error = "skip", starts = { "Step" },
    id = function(event) return event.key end,
    steps = { { name = "run", aggregate = "box", command = "run", compensate = false,
      id = function(saga) return saga.state.id end,
      message = function(saga, event)
        local order = json.decode(event.payload.order)
        saga.state.id, saga.state.name = order.id, order.name
        return order.args
      end } },
    on_end = function(saga, outcome, ctx) ctx:emit("Result", { result = outcome }, { key = saga.state.name }) end },
}]])
local host = kit.start()

local IDS, UNIQUE = kit.words("key", { "a", "b" }), kit.words("key", { "u1", "u2" })
local TYPES = { "Added", "Added", "Now", "Later", "Later", "Both" }
local counts, stored, serial = { [IDS[1]] = 0, [IDS[2]] = 0 }, 0, 0
local seen, ran, results, waiting, outcomes, sent, actions = {}, {}, {}, {}, {}, {}, {}

---@return integer
local function number()
  serial = serial + 1
  return serial
end

---@return table
local function draw_event()
  local event = { type = kit.pick(TYPES), n = number(), veto = kit.maybe(true, 0.12) }
  if event.type == "Added" then return event end
  event.options = { key = kit.maybe(kit.word("key", "k" .. event.n), 0.3) }
  if event.type == "Now" or math.random(2) == 1 then return event end
  local options = event.options
  if math.random(2) == 1 then options.after = "1h" else options.at = kit.in_minutes(60) end
  options.unique, options.priority = kit.maybe(kit.pick(UNIQUE)), kit.maybe(math.random(-9, 9))
  options.replace = options.unique and kit.maybe(true)
  return event
end

--- Some orders repeat an earlier one with its command id. A saga's step has neither an id nor a decision.
---@param for_step boolean?
---@return table
local function draw_order(for_step)
  local order = { name = "o" .. number(), guard = kit.pick { "none", "try", "pcall" } }
  local former = not for_step and sent[1] and kit.maybe(kit.pick(sent), 0.25)
  if former then
    order.id, order.args, order.command_id = former.id, former.args, former.command_id
    return order
  end
  order.id = kit.maybe(kit.pick(IDS), for_step and 1 or 0.75)
  order.args = { events = moontide.array(), reject = kit.maybe(true, 0.15) }
  for i = 1, math.random(3) do order.args.events[i] = draw_event() end
  order.command_id = not for_step and kit.maybe(moontide.uuid(order.name), 0.7) or nil
  sent[#sent + 1] = order.command_id and order
  return order
end

---@param n string
---@param event table
---@param options table
local function add_job(n, event, options)
  if not (options.after or options.at) then return kit.add(ran, n, event) end
  for other, job in pairs(waiting) do
    if options.unique and job.unique == options.unique then
      if not options.replace then return end
      waiting[other] = nil
    end
  end
  waiting[n] = { event = event, unique = options.unique, priority = options.priority or 0 }
end

--- Returns the number of appended events, the reason of a rejection, or nil for a failure.
---@param order table
---@param cause string
---@return integer|string?
local function predict(order, cause)
  if outcomes[order.command_id] then return outcomes[order.command_id] end
  local events, added = order.args.reject and {} or order.args.events, 0
  for _, e in ipairs(events) do
    if e.veto and (e.type == "Now" or e.type == "Both") then return nil end
    added = added + (e.type == "Added" and 1 or 0)
  end
  local outcome = order.args.reject and "has " .. (counts[order.id] or 0) or added
  if order.command_id then outcomes[order.command_id] = outcome end
  if order.id then counts[order.id] = counts[order.id] + added end
  stored = stored + added
  for _, e in ipairs(events) do
    local n, key = tostring(e.n), e.options and e.options.key or order.id
    if e.type == "Now" or e.type == "Both" then
      kit.add(seen, n, { key = key, cause = cause, chain = cause, stored = stored })
    end
    if e.type == "Later" or e.type == "Both" then add_job(n, { key = key, cause = cause, chain = cause }, e.options) end
  end
  return outcome
end

---@param order table
---@param cause string
local function predict_handler(order, cause)
  local result = predict(order, cause) or order.guard == "try" and "failed"
  results[order.name] = result and { result } or nil
end

---@param order table
---@return table
local function payload_of(order) return { order = moontide.json.encode(order) } end

function actions.send()
  for _ = 1, 4 do
    local order = draw_order()
    local options = { id = order.command_id or moontide.uuid(order.name) }
    local call = order.id and { "command", "box", order.id, "run", order.args, options }
      or { "decide", "choice", order.args, options }
    local repeated = outcomes[order.command_id] ~= nil
    local expected = predict(order, options.id)
    if expected then
      local outcome = host[call[1]](host, unpack(call, 2))
      kit.same(order, { expected, repeated }, { outcome.reason or #outcome.events, outcome.repeated })
      if order.id and not repeated and not outcome.reason then
        kit.same(order, counts[order.id] - 1, outcome.version or -1)
      end
    else
      kit.refused("the listener objects", unpack(call))
    end
  end
end

--- The messages share a key, so they form one batch in a known order.
function actions.dispatch_in_listener()
  for _ = 1, 8 do
    local order = draw_order()
    predict_handler(order, kit.append("s", "Event", payload_of(order)).id)
  end
end

function actions.dispatch_in_job()
  local order = draw_order()
  predict_handler(order, host:emit("Job", payload_of(order)).id)
end

function actions.local_step()
  local order = draw_order(true)
  local result = predict(order, kit.append(order.name, "Step", payload_of(order)).id)
  results[order.name] = result and { type(result) == "string" and "Cancelled" or "Completed" }
end

function actions.wait()
  for n, job in pairs(waiting) do kit.add(ran, n, job.event) end
  waiting = {}
  host:advance "2h"
end

kit.perform(actions, 4, function()
  kit.run()
  kit.same("the handlers' results", results, kit.emitted("Result", "result"))
  kit.same("synchronous deliveries", seen, kit.emitted("Seen", "event"))
  kit.same("deferred deliveries", ran, kit.emitted("Ran", "event"))
  local jobs = host:jobs { status = "scheduled" }
  kit.same("the number of waiting jobs", #kit.keys(waiting), #jobs)
  for _, job in ipairs(jobs) do
    local model = waiting[tostring(job.payload.n)] or { event = {} }
    kit.has(job.payload, { key = model.event.key or false, unique = model.unique or false, priority = model.priority },
      job)
  end
  for id, count in pairs(counts) do
    if count > 0 then
      kit.has(id, { state = { count = count }, version = count - 1 },
        host:call("aggregates.show", { aggregate = "box", id = id }))
    end
  end
end)
