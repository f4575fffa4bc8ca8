local moontide = require "moontide"
local common = require "common"

---Returns the payload of the event that has started the saga.
---@param saga { state: { start: table? } }
---@param event { payload: table }?
---@return table
local function start(saga, event)
  saga.state.start = saga.state.start or assert(event).payload
  return saga.state.start
end

return {
  moontide.saga "timer" { id = moontide.by "n", starts = { "Added" },
    on = { Added = function(saga, event, ctx)
      saga:deadline("due", "400ms", start(saga, event))
      common.stumble(event, ctx)
    end },
    deadlines = { due = function(saga, deadline, ctx)
      common.note(ctx, "timer", saga.id, start(saga).n, deadline.payload)
      if start(saga).n % 4 == 0 then ctx:publish("audit", "Timed", start(saga)) end
      saga:complete()
    end } },

  moontide.saga "parcel" { id = moontide.by "id", starts = { "Packed" },
    associations = { label = { value = moontide.by "label", events = { "Scanned" } } },
    on = {
      Packed = function(saga, event) saga:associate("label", event.payload.label) end,
      Scanned = function(saga, event, ctx)
        common.note(ctx, "parcel", saga.id, event.payload.n, event.payload)
        saga:complete()
      end,
    } },

  -- spec/proof/simulator/broker.c answers the commands through the inbox.
  moontide.publisher "payments" { to = "redis:payments", timeout = "1s" },
  moontide.saga "order" { id = moontide.by "id", starts = { "Ordered" },
    steps = {
      { name = "pay", to = "payments", command = "Pay", message = start, timeout = "2s",
        succeeds = "Paid", fails = { "Declined" },
        compensate = { command = "Void", message = start, succeeds = "Voided" } },
      { name = "reserve", aggregate = "account", command = "reserve", message = start, pivot = true },
    },
    on_end = function(saga, outcome, ctx)
      common.note(ctx, "order", saga.id, start(saga).n, start(saga))
      ctx:emit("order." .. outcome, { n = start(saga).n })
    end },
}
