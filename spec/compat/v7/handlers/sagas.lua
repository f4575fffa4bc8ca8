-- Steps that call a service, an association, and deadlines. The failures end at 12:30.
local m = require "moontide"

local function broken(ctx) return ctx:now() < "2020-01-01T12:30" end

-- A saga's id lists the answers that differ from success, as in "pay-down".
local function post(path)
  return function(message, ctx)
    local n = message.sale:match(path .. "%-(%a+)")
    local response = ctx:http { url = "http://service.invalid/" .. path, check = false,
      json = { n = n, sale = message.sale, results = message.results, undoes = ctx.call_id } }
    if response.status == 402 then return m.reject "declined" end
    if response.status == 202 then m.snooze "1h" end
    assert(response.ok, response.status)
    return { receipt = path }
  end
end

local function message(saga) return { sale = saga.id, results = saga.results } end

return {
  m.saga "sale" { id = m.by "sale", starts = { "sale.Begun" }, cancels = { "sale.Stopped" },
    retry = { attempts = 2, delay = "1h", max_delay = "1h", jitter = 0 },
    steps = {
      { name = "pay", timeout = "1d", message = message, call = post "pay",
        compensate = { message = message, call = post "refund" } },
      { name = "ship", timeout = "1d", message = message, call = post "ship", pivot = true },
      { name = "mail", timeout = "1d", message = message, call = post "mail", retriable = true },
    },
    on_end = function(saga, outcome, ctx) ctx:emit("sale.Ended", { value = saga.id .. " " .. outcome }) end },

  m.saga "shipping" { id = m.by "shipping", starts = { "box.Ordered" },
    associations = { parcel = { value = m.by "parcel", events = { "parcel.Scanned" } } },
    on = {
      ["box.Ordered"] = function(saga) saga.state.scans = "" end,
      ["box.Packed"] = function(saga, event) saga:associate("parcel", event.payload.parcel) end,
      ["parcel.Scanned"] = function(saga, event, ctx)
        saga.state.scans = saga.state.scans .. event.payload.n
        ctx:emit("box.Tracked", { value = saga.id .. " " .. saga.state.scans })
      end,
    } },

  m.saga "alarm" { id = m.by "alarm", starts = { "alarm.Set" }, unknown = "dead_letter", on_error = "dead_letter_key",
    on = {
      ["alarm.Set"] = function(saga) saga:deadline("ring", saga.id == "pending" and "1d" or "1m", { n = 1 }) end,
      ["alarm.Touched"] = function(_, _, ctx) assert(not broken(ctx), "too early") end,
    },
    deadlines = { ring = function(saga, _, ctx)
      if saga.id == "failed" and broken(ctx) then error "no bell" end
      ctx:emit("alarm.Rung", { value = saga.id .. " " .. tostring(ctx.delivery_id) })
    end } },
}
