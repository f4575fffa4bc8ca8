--- Checks how a listener receives its events; declare.lua checks the keys of all consumers.
local take = require "moontide.declare_take"

local DEFERRED_ONLY = {
  "ordered", "max_age", "key_concurrency", "batch", "priority", "throttle", "on_failed",
}

local listener = {
  KEYS = { "start", "tables", "delivery", "concurrency", "rate", "renamed_from", "on_rebuild", unpack(DEFERRED_ONLY) },
}

local ALLOWED = {
  sync = { "delivery", "on", "tables" },
  deferred = { "delivery", "on", "tables", "retry", "concurrency", "rate", "renamed_from", unpack(DEFERRED_ONLY) },
}
local SECONDS = { s = 1, m = 60, h = 3600 }

---@param d table
---@param rate any
---@return integer interval microseconds between two starts
local function take_rate(d, rate)
  local count, unit = tostring(rate):match "^([%d.]+)/?([smh]?)$"
  local per_second = (tonumber(count or "") or 0) / (SECONDS[unit] or 1)
  if per_second < 1 / 86400 or per_second > 1000000 or unit ~= "" and not rate:find "/" then
    take.fail(d, 'rate is %s; it must be a positive number per second, or text like "10/s", "600/m" or "50/h"',
      take.show(rate))
  end
  return math.ceil(1000000 / per_second)
end

---@param d table
---@param spec table
local function take_controls(d, spec)
  for _, key in ipairs { "ordered", "throttle" } do
    if spec[key] ~= nil and type(spec[key]) ~= "boolean" then
      take.fail(d, "%s is %s; it must be true or false", key, take.describe(spec[key]))
    end
    d[key] = spec[key]
  end
  for _, range in ipairs { { "key_concurrency", 1, 500 }, { "batch", 1, 1000 }, { "priority", -100, 100 } } do
    local key = range[1]
    if spec[key] ~= nil then d[key] = take.range(d, key, spec[key], range[2], range[3], true) end
  end
  if d.ordered and d.key_concurrency then
    take.fail(d, "key_concurrency cannot be combined with ordered, which runs one job per key")
  end
  if spec.on_failed ~= nil and type(spec.on_failed) ~= "function" then
    take.fail(d, "on_failed is %s; it must be a function(event, failure, ctx)", take.describe(spec.on_failed))
  end
  d.on_failed = spec.on_failed
end

---@param d table the declaration to fill
---@param spec table
function listener.build(d, spec)
  d.delivery = spec.delivery
  if d.delivery ~= nil and not ALLOWED[d.delivery] then
    take.fail(d, 'delivery is %s; it must be "sync" or "deferred"', take.describe(d.delivery))
  end
  for _, key in ipairs(take.sorted_keys(spec)) do
    if d.delivery and not take.contains(ALLOWED[d.delivery], key) then
      take.fail(d, '%s does not apply to delivery = "%s", whose keys are %s', key, d.delivery,
        table.concat(ALLOWED[d.delivery], ", "))
    elseif not d.delivery and take.contains(DEFERRED_ONLY, key) then
      take.fail(d, '%s requires delivery = "deferred"', key)
    end
  end
  take_controls(d, spec)
  d.source = d.delivery and "typed" or d.source
  if spec.concurrency ~= nil then d.concurrency = take.range(d, "concurrency", spec.concurrency, 1, 500, true) end
  if spec.rate ~= nil then d.interval = take_rate(d, spec.rate) end
  if spec.max_age ~= nil then d.max_age = math.max(1, take.duration(d, "max_age", spec.max_age)) end
  d.former = d.delivery and take.renamed_from(d, spec) or nil
end

--- Typed events and listeners with a delivery belong together, and a job has one owner.
---@param declarations table[]
function listener.check_all(declarations)
  local typed, owners = {}, {}
  for _, d in ipairs(declarations) do
    if d.typed then typed[d.name] = true end
    if d.delivery == "deferred" then owners[d.name] = d end
  end
  for _, d in ipairs(declarations) do
    for _, name in ipairs(d.types or {}) do
      if d.delivery and not typed[name] then
        take.fail(d, 'delivery is for typed events, and "%s" is not declared with store = "typed"%s', name,
          next(typed) and take.hint(name, take.sorted_keys(typed)) or "")
      elseif typed[name] and not d.delivery then
        take.fail(d, '"%s" is a typed event; only a listener with delivery = "sync" or "deferred" receives it', name)
      end
    end
    for _, name in ipairs(d.former or {}) do
      if owners[name] then
        take.fail(d, 'renamed_from: the jobs of "%s" already belong to %s', name, tostring(owners[name]))
      end
      owners[name] = d
    end
  end
end

return listener
