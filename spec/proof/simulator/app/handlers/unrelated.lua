-- Listeners that come and go with the releases of changes.lua. They share event types, but no work.
local moontide = require "moontide"
local RELEASE = require "release"

local listeners = {}

---@param name string
---@param event_type string
---@param spec table
local function listen(name, event_type, spec)
  spec.tables = "sightings.sql"
  spec.on = { [event_type] = function(event, ctx)
    ctx:execute("INSERT INTO sightings (consumer, n) VALUES (?, ?)", name, event.payload.n)
  end }
  listeners[#listeners + 1] = moontide.listener(name)(spec)
end

-- The second release lacks a listener by mistake.
if RELEASE == 2 then
  listen("statistics", "Deposited", { start = "now", renamed_from = false })
else
  listen("restored", "Deposited", { start = "beginning" })
end

if RELEASE == 1 then
  listen("vouchers", "Credited", { start = "beginning", aggregates = { "voucher" } })
else
  listen("latecomer", "Credited", { start = "beginning", aggregates = { "account" } })
end

return listeners
