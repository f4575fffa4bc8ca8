--- Declares the consumers that results_effects.py generates. Each has its own keys, so their turns change no result.
local moontide = require "moontide"
local t = moontide.types

---@class Call
---@field ctx table
---@field event table
---@field key string the key of the consumer's rows, streams and messages for this event
---@field place string identifies the call among all others

---@param call Call
---@param value any
local function note(call, value)
  call.ctx:execute("INSERT INTO notes (place, noted) VALUES (?, ?)", call.place, tostring(value))
end

--- A repeated id needs the same content.
---@param call Call
---@param rule "none"|"event"|"delivery"
---@return table payload, string? id
local function identified(call, rule)
  local per_event = call.key .. "/" .. call.event.payload.number
  local id = ({ event = per_event, delivery = call.ctx.delivery_id })[rule]
  return { origin = id and per_event .. "/" .. rule or call.place }, id
end

---@type table<string, fun(call: Call, ...: any)>
local effects = {}

function effects.emit(call, event_type, rule)
  local payload, id = identified(call, rule)
  call.ctx:emit(event_type, payload, { key = call.key, id = id })
end

function effects.publish(call, publisher, rule)
  local payload, id = identified(call, rule)
  call.ctx:publish(publisher, "Told", payload, { ordering_key = call.key, id = id })
end

--- Only a UUID can be a command's id. The host buffers a command only if its line is a plain `ctx:dispatch`.
function effects.dispatch(call, rule)
  local ctx = call.ctx
  local args, id = identified(call, rule == "delivery" and rule or "none")
  ctx:dispatch("stock", call.key, "reserve", args, { command_id = id })
end

function effects.decide(call, decision)
  local _, reason = call.ctx:dispatch(decision, { show = call.key, seat = call.event.payload.number % 2 })
  note(call, reason)
end

function effects.set(call) call.ctx:upsert("tallies", { id = call.key }, { n = call.event.payload.number }) end

function effects.add(call) call.ctx:upsert("tallies", { id = call.key }, { n = moontide.add(7) }) end

function effects.execute(call) call.ctx:execute("UPDATE tallies SET n = 1000 - n WHERE id = ?", call.key) end

function effects.delete(call) note(call, call.ctx:update("DELETE FROM tallies WHERE id = ? AND n > 20", call.key)) end

function effects.query(call, sql) note(call, (call.ctx:query(sql, call.key)[1] or {}).n) end

function effects.read(call, projection) note(call, (call.ctx:read(projection, call.event.key) or {}).n) end

function effects.identify(call) note(call, call.ctx.delivery_id) end

function effects.http(call)
  call.ctx:http { url = "https://service.test/" .. call.place, json = { delivery = call.ctx.delivery_id } }
end

function effects.try(call, fails, name, ...)
  local arguments = { ... }
  note(call, (call.ctx:try(function()
    effects[name](call, unpack(arguments))
    if fails then error "undone" end
  end)))
end

---@param consumer { name: string, kind: string, on: table<string, any[][]> }
---@return table
local function declare(consumer)
  local on = {}
  for event_type, list in pairs(consumer.on) do
    local function handle(event, ctx)
      local key = consumer.name .. "-" .. event.key
      for index, effect in ipairs(list) do
        local place = ("%s/%d/%d"):format(key, event.payload.number, index)
        effects[effect[1]]({ ctx = ctx, event = event, key = key, place = place }, unpack(effect, 2))
      end
    end
    on[event_type] = consumer.kind == "saga" and function(_, event, ctx) handle(event, ctx) end or handle
  end
  if consumer.kind == "listener" then return moontide.listener(consumer.name) { start = "beginning", on = on } end
  return moontide.saga(consumer.name) {
    start = "beginning", starts = { "Placed" }, id = function(event) return event.key end, on = on,
  }
end

---@param name string
---@return table
local function job(name)
  local function handle(event, ctx)
    local call = { ctx = ctx, place = ("%s/%s/%s"):format(name, event.type, event.payload.origin) }
    effects.http(call)
    ctx:publish("mail", "Done", { origin = call.place }, { ordering_key = call.place })
  end
  return moontide.listener(name) { delivery = "deferred", on = { Charge = handle, Refund = handle } }
end

---@param name string
---@param apply function
---@return table
local function decision(name, apply)
  return moontide.decision(name) {
    query = function(args) return { tags = { show = args.show } } end,
    apply = { Booked = apply },
    run = function(state, args)
      if state.taken or state["seat" .. args.seat] then return moontide.reject "taken" end
      return moontide.event("Booked", args, { aggregate_type = "show", aggregate_id = args.show })
    end,
  }
end

local declarations = {
  moontide.event_type "Charge" { store = "typed", fields = { origin = t.text() } },
  moontide.event_type "Refund" { store = "typed", fields = { origin = t.text() } },
  moontide.event_type "Booked" { tags = { "show" } },
  moontide.publisher "mail" { to = "stdout:" },
  moontide.publisher "partner" { to = "stdout:" },
  moontide.route "feed" { to = "partner", start = "beginning", types = { "Paid" } },
  moontide.aggregate "stock" {
    apply = { Reserved = function(state) state.count = (state.count or 0) + 1 end },
    commands = { reserve = function(state, args)
      return moontide.event("Reserved", { origin = args.origin, before = state.count })
    end },
  },
  moontide.projection "prices" { on = { Listed = function(state, event) state.n = event.payload.number end } },
  moontide.projection "weights" { on = { Listed = function(state, event) state.n = -event.payload.number end } },
  job "payments",
  job "receipts",
  decision("by-state", function(state, event) state["seat" .. event.payload.seat] = true end),
  decision("by-arguments", function(state, event, args)
    state.taken = state.taken or event.payload.seat == args.seat
  end),
}
for _, consumer in ipairs(moontide.json.decode(moontide.config.consumers)) do
  declarations[#declarations + 1] = declare(consumer)
end
return declarations
