--- Checks the table of moontide.schedule and copies it to the declaration.
local _, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
local take = require "moontide.declare_take"

local fail = take.fail

local MISSED = { "once", "all", "skip" }
local OVERLAP = { "allow", "skip" }

---@param d table
---@param spec table
local function take_cron(d, spec)
  local cron = require "moontide.cron"
  if not take.is_text(spec.cron, 500) then
    fail(d, 'cron is %s; it must be text like "0 3 * * *", of at most 500 characters', take.describe(spec.cron))
  end
  local parsed, problem = cron.parse(spec.cron)
  if not parsed then return fail(d, 'cron is "%s": %s', spec.cron, problem) end
  if parsed.surprising then
    d.warning = ('cron is "%s", which matches by day or by weekday, but Vixie cron requires both if one starts with *; '
      .. "select one day of the month like sun#1, or confirm the meaning with a range like 1-31/2"):format(spec.cron)
  end
  ---@type moontide.Offsets?
  local offset = function() return 0 end
  if spec.zone ~= nil and spec.zone ~= "UTC" then
    offset, problem = require("moontide.date_zone").find(spec.zone)
  end
  if not offset then return fail(d, "%s", problem) end
  d.timing = ("%s %s"):format(spec.cron:gsub("%s+", " "):match "^ ?(.-) ?$", spec.zone or "UTC")
  d.next = function(after) return cron.next(parsed, after, offset) end
end

---@param d table
---@param spec table
local function take_every(d, spec)
  local seconds = take.duration(d, "every", spec.every) / 1e6
  if seconds < 1 or seconds % 1 ~= 0 then
    fail(d, "every is %s; it must be a whole number of seconds, at least 1", take.show(spec.every))
  elseif spec.zone ~= nil then
    fail(d, "zone does not apply to every, which counts elapsed time; use cron for local times")
  end
  d.timing = "every " .. (type(spec.every) == "number" and seconds .. "s" or spec.every)
  d.next = function(after) return (math.floor(after / seconds) + 1) * seconds end
end

---@param d table
---@param spec table
return function(d, spec)
  take.only(d, spec, { "cron", "emit", "every", "key", "missed", "overlap", "payload", "renamed_from", "zone" })
  if (spec.cron == nil) == (spec.every == nil) then
    fail(d, 'set either cron, such as "0 3 * * *", or every, such as "5m"')
  elseif not take.is_text(spec.emit, take.TYPE_MAX) then
    fail(d, "emit is %s; it must be an event type", spec.emit == nil and "missing" or take.describe(spec.emit))
  elseif spec.key ~= nil and not take.is_text(spec.key, take.NAME_MAX) then
    fail(d, "key is %s; it must be text of 1 to %d characters", take.describe(spec.key), take.NAME_MAX)
  elseif spec.renamed_from ~= nil and not take.is_text(spec.renamed_from, take.NAME_MAX) then
    fail(d, "renamed_from is %s; it must be the schedule's previous name", take.describe(spec.renamed_from))
  elseif spec.missed ~= nil and not take.contains(MISSED, spec.missed) then
    fail(d, "missed is %s%s", take.describe(spec.missed), take.hint(spec.missed, MISSED))
  elseif spec.overlap ~= nil and not take.contains(OVERLAP, spec.overlap) then
    fail(d, "overlap is %s%s", take.describe(spec.overlap), take.hint(spec.overlap, OVERLAP))
  elseif spec.overlap == "skip" and spec.missed == "all" then
    fail(d, 'overlap = "skip" drops runs, and missed = "all" keeps them; to keep them apart, use an ordered listener')
  elseif spec.payload ~= nil and type(spec.payload) ~= "table" then
    fail(d, "payload is %s; it must be a table, and handlers get the due time as event.occurred_at",
      take.describe(spec.payload))
  end
  local good, payload = pcall(native.json_encode, spec.payload or native.object())
  if not good then fail(d, "payload: %s", tostring(payload)) end
  d.emit, d.event_key, d.payload, d.missed = spec.emit, spec.key or d.name, payload, spec.missed or "once"
  d.former_name, d.overlap = spec.renamed_from, spec.overlap or "allow"
  if spec.cron ~= nil then take_cron(d, spec) else take_every(d, spec) end
end
