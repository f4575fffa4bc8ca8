-- Each event of the recording fails with another class. Most of them succeed from 12:30 on.
local m = require "moontide"
local t = m.types

local function broken(ctx) return ctx:now() < "2020-01-01T12:30" end
local function fail(text) error(text) end

local FAULTS = {
  error = function(ctx) fail([[no luck for "Zoë", \ 茶: ]] .. ctx.delivery_id) end,
  permanent = function() error(m.permanent "held: only resembles a class") end,
  long = function() fail(("é"):rep(1200)) end,
  sql = function(ctx) ctx:query "SELECT n FROM absent" end,
  unique = function(ctx) ctx:execute "INSERT INTO tallies VALUES ('locked', 1)" end,
  limit = function()
    local list = {}
    while true do list[#list + 1] = ("x"):rep(2 ^ 20) .. #list end
  end,
}

local function handle(event, ctx)
  if broken(ctx) and FAULTS[event.key] then FAULTS[event.key](ctx) end
  ctx:emit("fault.Handled", { value = event.key .. " " .. ctx.delivery_id })
end

return {
  m.event_type "fault.Typed" { revision = 1, upcast = { [0] = function(payload)
    return m.config.fixed and payload or fail "no upcast"
  end } },
  m.listener "faults" { start = "beginning", tables = "sql/tables.sql", on_error = "dead_letter_key",
    on = { ["fault.Raised"] = handle, ["fault.Typed"] = function(event) assert(event.payload.n) end } },
  m.listener "patient" { start = "beginning", retry = { attempts = 2, delay = "1h", max_delay = "1h" },
    on = { ["fault.Passing"] = handle } },
  m.listener "halting" { start = "beginning", on_error = "halt", on = { ["fault.Fatal"] = handle } },
  m.projection "shapes" { on_error = "dead_letter", key = function(event) return event.payload.key end,
    fields = { n = t.integer() }, on = { ["fault.Shaped"] = function(_, event) return { n = event.payload.n } end } },

  -- The retry skips the first request, so only the stored call keys give the second one its number.
  m.listener "callers" { start = "beginning", on_error = "dead_letter", on = { ["fault.Called"] = function(_, ctx)
    if broken(ctx) then ctx:http { url = "http://service.invalid/token", json = {} } end
    ctx:http { url = "http://service.invalid/listener", json = { n = "down" } }
  end } },

  m.source "shop" { table = "shop_events", ordered = true,
    columns = { position = "seq", key = "stream", type = "kind", payload = "body" } },
  m.listener "sales" { source = "table:shop", start = "beginning", on = { Sold = handle } },

  -- Recorded from Redis, because a webhook leaves no dead letter.
  m.inbox "letters" { from = m.config.redis and "redis:letters" or "http:", aggregate = "letter",
    secret = not m.config.redis and "letters" or nil,
    map = function(message)
      if message.payload.n == 2 and m.config.redis then fail "unreadable" end
      return { key = "L-1" }
    end },
}
