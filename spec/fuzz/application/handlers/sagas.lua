local moontide = require "moontide"
local common = require "common"

---@param event { key: string }
---@return string
local function key(event) return event.key end

---@param saga { state: table }
---@return table
local function order(saga) return saga.state.order end

return {
  moontide.publisher "services" { to = "stdout:" },

  moontide.saga "timer" { id = key, starts = { "app.Asked" }, restart = true,
    on = {
      ["app.Asked"] = function(saga, event, ctx)
        local payload = event.payload
        saga.state[payload.text] = payload
        saga:deadline("due", "10m", payload)
        saga:request("services", "app.Quote", payload, { timeout = "11m" })
        common.note(ctx, "timer", saga.id, payload)
        common.stumble(payload.fate, payload, ctx)
      end,
      ["app.Priced"] = function(saga, event, ctx) common.note(ctx, "priced", saga.id, event.payload, saga.state) end,
      ["app.Removed"] = function(saga) saga:complete() end,
    },
    deadlines = {
      due = function(saga, deadline, ctx)
        common.note(ctx, "due", saga.id, deadline.payload, deadline.payload)
        ctx:emit("app.Echoed", saga.state, { key = saga.id })
        common.stumble(deadline.payload.later, deadline.payload, ctx)
      end,
      ["app.Quote"] = function(saga) saga.state = { unanswered = true } end,
    } },

  moontide.saga "parcel" { starts = { "app.Packed" },
    -- The manual reserves this prefix.
    id = function(event) return (event.key:gsub("^association:", "association;")) end,
    associations = { label = { value = moontide.by "ref", events = { "app.Scanned" } } },
    on = {
      ["app.Packed"] = function(saga, event, ctx)
        saga:associate("label", event.payload.ref)
        common.note(ctx, "packed", saga.id, event.payload)
      end,
      ["app.Scanned"] = function(saga, event, ctx) common.note(ctx, "scanned", saga.id, event.payload) end,
    } },

  moontide.saga "order" { id = key, starts = { "app.Ordered" }, restart = false,
    on = { ["app.Ordered"] = function(saga, event, ctx)
      local p = event.payload
      saga.state.order = { n = p.n, ref = p.ref, text = p.text, later = p.later, data = not p.big and p.data or nil }
      common.stumble(p.fate, p, ctx)
    end },
    steps = {
      { name = "pay", to = "services", command = "app.Pay", message = order, timeout = "10m",
        succeeds = "app.Paid", fails = { "app.Declined" },
        compensate = { command = "app.Void", message = order, succeeds = "app.Voided" } },
      { name = "reserve", aggregate = "app.stock", command = "book", message = order, pivot = true },
    },
    on_end = function(saga, outcome, ctx) common.note(ctx, "order", saga.id, saga.state.order, outcome) end },
}
