--- Moves a test host's clock from one deadline to the next, for `test.chain_deadlines`.
local microseconds = require "moontide.testing_time"
local stored = require "moontide.testing_rows"
local support = require "moontide.testing_support"

-- A handler that sets its deadline again each second would otherwise keep a spec busy for hours.
local STEPS_MAX = 5000

--- The first time after `tried` at which a deadline is due. Earlier ones wait for something else.
---@param host table
---@param tried number
---@return string?
local function next_due(host, tried)
  local first, first_us = nil, math.huge
  local list = stored.call(host, "deadlines.list", { limit = stored.ALL }).deadlines
  for _, deadline in ipairs(stored.pick(list, "next_retry_at status")) do
    local us = deadline.status ~= "DEAD_LETTER" and deadline.next_retry_at and microseconds(deadline.next_retry_at)
    if us and us > tried and us < first_us then first, first_us = deadline.next_retry_at, us end
  end
  return first
end

--- Runs the host now, and at each deadline within `span`. The spec's next `run` reports the failures.
---@param host table
---@param span number microseconds
---@return number rest the part of `span` that the clock has not advanced
return function(host, span)
  for _ = 0, STEPS_MAX do
    local tried = microseconds(host:now())
    support.at_spec(host.core.run, host.core)
    local due, before = next_due(host, tried), microseconds(host:now())
    if due == nil or microseconds(due) - before > span then return span end
    host.core:advance_to(due)
    span = span - math.max(microseconds(due) - before, 0)
  end
  support.raise(("deadlines were due at more than %d times; advance by less, or check whether a handler sets its "
    .. "deadline again too soon"):format(STEPS_MAX))
  return span
end
