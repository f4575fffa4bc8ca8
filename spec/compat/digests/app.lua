-- Functions that read whole modules and other values of Moontide. The recorded digests depend on this text.
local m = require "moontide"
local t = m.types

local ZONE = "UTC"
local function day(lib, at) return lib.date.of(at, ZONE) end
local function day_of(event) return day(m, event.occurred_at) end
local function ignore() end

local VALUES = { m.null, m.delete, m.array(), m.object(), m.add(1), m.bytes "b", t.list(t.text()), m.json, m.sha256,
  string, table, math, {}, { 0.1, false, "a\0b" }, [{}] = {}, [ignore] = 1, [true] = { n = 1 } }
VALUES.all = setmetatable({ VALUES }, { __index = VALUES })
local LARGE = {}
for i = 1, 1200 do LARGE["k" .. i] = { tax = i } end

local orders = m.projection "orders" { on = { Placed = function(s, e) s.at = e.occurred_at end } }
local function count(s) s.n = (s.n or 0) + 1 end

return {
  orders,
  m.event_type "Placed" { tags = { "day" }, revision = 1,
    upcast = { [0] = function(p) return { day = day(m, p.at) } end } },
  m.projection "days" { source = "read-model:orders", key = function(e) return day(m, e.payload.at) end,
    on = { ["read-model.Changed"] = count, ["read-model.Retracted"] = function(s) s.n = s.n - 1 end } },
  m.projection "values" { key = function(e) return e.key, ignore(VALUES) end,
    on = { Other = function() ignore(LARGE, VALUES, orders) end } },
  m.listener "daily" { start = "beginning", key = day_of, on = { Placed = ignore } },
  m.saga "shift" { id = day_of, starts = { "Placed" }, on = { Placed = ignore } },
  m.aggregate "cart" { snapshot = { every = 1 }, commands = { add = function() return m.event "Added" end },
    apply = { Added = function(s) count(s, LARGE, m) end, Removed = function(s) count(s, VALUES, LARGE) end } },
}
