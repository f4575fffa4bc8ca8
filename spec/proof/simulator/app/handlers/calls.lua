-- The timeouts and cancellations of "trip" come at about the time of its calls. calls.sql has the rules.
local moontide = require "moontide"

---The SQL function `serve` stands for the service, whose ledger no rollback undoes.
---@param message { n: integer, step: string, result: string? }
---@param ctx table
---@return any
local function book(message, ctx)
  local n = message.n + #message.step
  local rejects = n % 7 == 0
  if not rejects then ctx:query("SELECT serve('call', ?, ?, ?)", message.n, message.step, ctx.delivery_id) end
  assert(ctx.attempt > n % 3, "the response is lost")
  ctx:emit("Answered", { id = ctx.delivery_id, result = not rejects and message.step or nil })
  return rejects and moontide.reject "full" or message.step
end

---@param message { n: integer, step: string, result: string? }
---@param ctx table
local function undo(message, ctx)
  local action = message.result and "undo" or "undo blindly"
  ctx:query("SELECT serve(?, ?, ?, ?)", action, message.n, message.step, ctx.call_id)
  assert(ctx.attempt > message.n % 2, "the response is lost")
  ctx:emit("Answered", { id = ctx.delivery_id })
end

---@param name string
---@param timeout string
---@param pivot boolean?
---@return table
local function step(name, timeout, pivot)
  local function message(saga) return { n = tonumber(saga.id), step = name, result = saga.results[name] } end
  return { name = name, timeout = timeout, message = message, call = book, pivot = pivot,
    compensate = not pivot and { message = message, call = undo } or nil }
end

return {
  moontide.saga "trip" { id = moontide.by "n", starts = { "Added" }, cancels = { "CalledOff" },
    steps = { step("car", "400ms"), step("room", "1s"), step("flight", "400ms", true) },
    on_end = function(saga, outcome, ctx) ctx:emit("Travelled", { n = tonumber(saga.id), outcome = outcome }) end },

  moontide.saga "doubt" { id = moontide.by "n", starts = { "Added" },
    on = { Added = function(saga, event)
      if event.payload.n % 2 == 0 then saga:deadline("due", event.payload.n % 11 * 0.05) else saga:complete() end
    end },
    deadlines = { due = function(saga, _, ctx)
      ctx:dispatch("wish", saga.id, "call_off", { n = tonumber(saga.id) })
      saga:complete()
    end } },

  moontide.aggregate "wish" { apply = { CalledOff = function() end },
    commands = { call_off = function(_, args) return moontide.event("CalledOff", args) end } },
}
