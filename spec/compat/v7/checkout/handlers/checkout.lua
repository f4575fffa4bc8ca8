-- Reserves each line of an order, charges the card and books the parcel, through three HTTP APIs.
local moontide = require "moontide"

local API = "http://127.0.0.1:8026/"

--- Returns the new resource, or nil and the reason of a definite refusal.
--- Any other failure raises an error, because the service may have acted.
---@param ctx moontide.Ctx
---@param resource string
---@param key string
---@param body table
---@return table? created
---@return string? refusal
local function create(ctx, resource, key, body)
  local response = ctx:http { url = API .. resource, headers = { ["Idempotency-Key"] = key }, json = body,
    check = false }
  if response.status == 422 then return nil, response.json.reason end
  assert(response.ok, ("%s returned %d"):format(resource, response.status))
  return response.json
end

--- Cancels by the request's key, which is known even if the response was lost.
---@param ctx moontide.Ctx
---@param resource string
---@param key string
local function cancel(ctx, resource, key)
  ctx:http { method = "DELETE", url = API .. resource, path = { key } }
end

---@param message table
---@param ctx moontide.Ctx
---@param call_id string
local function release(message, ctx, call_id)
  for i = 1, #message.lines do cancel(ctx, "reservations", call_id .. "-" .. i) end
end

---@param message table
---@param ctx moontide.Ctx
---@return any
local function reserve(message, ctx)
  -- A handler can make 100 requests, and a line may need two.
  if #message.lines > 50 then return moontide.reject "an order can have at most 50 lines" end
  for i, line in ipairs(message.lines) do
    local _, refusal = create(ctx, "reservations", ctx.delivery_id .. "-" .. i,
      { order = message.order, item = line.item, count = line.count })
    if refusal then
      -- A rejection means that nothing is left to undo, so the other lines are released first.
      release(message, ctx, ctx.delivery_id)
      return moontide.reject(refusal)
    end
  end
end

--- Returns a call that posts its message, and whose result is the new resource.
---@param resource string
---@return function
local function post(resource)
  return function(message, ctx)
    local created, refusal = create(ctx, resource, ctx.delivery_id, message)
    return created or moontide.reject(refusal)
  end
end

---@param saga moontide.Saga
---@return table
local function lines(saga) return { order = saga.id, lines = saga.state.lines } end

return moontide.saga "checkout" {
  id = moontide.by "order_id",
  starts = { "order.Placed" },
  cancels = { "order.CancelRequested" },

  -- No event follows a call, so the later steps read the order from the state.
  on = { ["order.Placed"] = function(saga, event)
    saga.state = { lines = event.payload.lines, total = event.payload.total, address = event.payload.address }
  end },

  steps = {
    { name = "stock", timeout = "5m", message = lines, call = reserve,
      compensate = { message = lines, call = function(message, ctx) release(message, ctx, ctx.call_id) end } },

    { name = "payment", timeout = "10m", call = post "charges",
      message = function(saga) return { order = saga.id, amount = saga.state.total } end,
      compensate = { call = function(_, ctx) cancel(ctx, "charges", ctx.call_id) end } },

    { name = "shipment", timeout = "1h", pivot = true, call = post "shipments",
      message = function(saga) return { order = saga.id, address = saga.state.address } end },
  },

  on_end = function(saga, outcome, ctx)
    local shipment = saga.results.shipment
    ctx:emit("order." .. outcome, { order_id = saga.id, tracking = shipment and shipment.id }, { key = saga.id })
  end,
}
