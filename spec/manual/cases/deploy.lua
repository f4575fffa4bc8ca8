-- The pages on deploying, rolling back, rebuilding and upgrading.
local assert = require "luassert"
local manual = require "spec.support.manual"
local moontide = require "moontide"
local sets = require "spec.support.manual_settings"

local cases = {}

cases["rolling-back: Several hosts"] = sets { strict = true, ["deploy.abandon_after"] = "15m" }
cases["upgrading: Managing the schema yourself"] = sets { strict = true, ["schema.create"] = false }

cases["deploying: Renaming a consumer"] = manual.everywhere(function(case, code)
  local script = [[return {
    (function() %s end)(),
    moontide.saga %q { id = function(event) return event.key end, starts = { "Start" },
      associations = { ticket = { value = moontide.by "ticket", events = { "Closed" } } },
      on = {
        Start = function(saga) saga:associate("ticket", "T-1") saga:deadline("due", "1h") end,
        Closed = function(saga, _, ctx) ctx:emit("Found", { id = saga.id }) end },
      deadlines = { due = function(_, _, ctx) ctx:emit("Due", {}) end } } }]]
  local before = case:open(script:format(code:gsub('"notices" {%s*renamed_from = "reminders",', '"reminders" {'), "a"))
  case:give("thing", "S-1", "Start")
  case:give("library.book", "B-1", "book.Overdue", { reader = "Ada" })
  -- This event waits for the old name, so a new listener with start = "now" would miss it.
  before:append("library.book", "B-2", { moontide.event("book.Overdue", { reader = "Grace" }) })
  case:stop()
  -- The manual of 0.4.0 had this recipe for a saga, which must keep working.
  case.db:client [[UPDATE CONSUMERS SET consumer_name = 'nudges' WHERE consumer_name = 'a';
    UPDATE SAGA_INSTANCES SET saga_type = 'nudges';
    UPDATE SAGA_DEADLINES SET saga_type = 'nudges';
    UPDATE MOONTIDE_SAGA_ASSOCIATIONS SET saga_type = 'nudges';]]
  local host = case:deploy(script:format(code, "nudges"))
  host:advance "1h"
  case:give("ticket", "T-1", "Closed", { ticket = "T-1" })
  assert.emitted(host, "reminder.Due", { payload = { reader = "Ada" }, count = 1 })
  assert.emitted(host, "reminder.Due", { payload = { reader = "Grace" }, count = 1 })
  assert.emitted(host, "Due", { count = 1 })
  assert.emitted(host, "Found", { payload = { id = "S-1" }, count = 1 })
  assert.equal(2, #host:query "SELECT 1 AS one FROM CONSUMERS")
end)

cases["rebuilding: Rebuilding a projection"] = manual.everywhere(function(case, code)
  case:open((manual.tutorial "loans"))
  case:give("library.book", "B-1", "book.Lent", { reader = "Ada" }, { occurred_at = "2027-01-04T10:00:00Z" })

  local host = case:deploy(code)
  assert.same({ { reader = "Ada" } }, host:query "SELECT reader FROM loans")
  case:run()
  assert.same({ { reader = "Ada", due = "2027-01-18" } }, host:query "SELECT reader, due FROM loans")

  host = case:deploy((code:gsub("since, 14", "since, 21")))
  assert.same({ { due = "2027-01-18" } }, host:query "SELECT due FROM loans")
  case:run()
  assert.equal("2027-01-25", host:read("loans", "B-1").due)
end)

-- spec/run/lost_commits_spec.lua follows the whole procedure.
local function beyond_the_last_event(case)
  case:open((manual.tutorial "loans"))
  case:stop()
  case.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = CASE partition_no WHEN 0 THEN 950 ELSE 800 END"
end

cases["CHANGELOG.md: Repairing a failover under 0.3.0"] = manual.everywhere(function(case, code)
  beyond_the_last_event(case)
  assert.equal("loans", case.db:value(code))
end)

cases["CHANGELOG.md: Repairing a failover under 0.3.0 (2)"] = manual.everywhere(function(case, code)
  beyond_the_last_event(case)
  case.db:client(code)
  assert.equal("800|900", case.db:value "SELECT min(position), max(position) FROM CONSUMER_CHECKPOINTS")
end)

return cases
