-- Rows of the host's tables that were edited by hand, or written by a later version, are reported and never applied.
local one_event = require "spec.support.one_event"

-- Afterwards a retry and a step's timeout are waiting.
local SCRIPT = [[
  moontide.publisher "out" { to = "stdout:" },
  moontide.listener "retry" { start = "beginning",
    on = { Put = function(_, ctx) assert(ctx.attempt > 1) ctx:emit("Applied", {}) end } },
  moontide.saga "saga" { id = moontide.by "n", starts = { "Put" },
    steps = { { name = "one", to = "out", command = "Go", pivot = true, timeout = "1h", succeeds = "Yes" } } }]]
local UNDELIVERED = "CONSUMER_UNDELIVERED_MESSAGES"

describe("a damaged row", function()
  local function damage(name, change)
    local rig = one_event.run(finally, SCRIPT, { retry = { attempts = 2, delay = "1h", max_delay = "1h" } })
    rig.app.db:execute(("PRAGMA foreign_keys = OFF; UPDATE %s SET %s"):format(name, change))
    return rig
  end

  for _, case in ipairs {
    { UNDELIVERED, "id = 'x'", "an undelivered message's id 'x' is not a UUID" },
    { "CONSUMER_CHECKPOINTS", "partition_no = 99 WHERE partition_no = 3", "the checkpoint rows name partition" },
    { "CONSUMERS", "id = consumer_name", "is not a UUID" },
    { "SAGA_DEADLINES", "id = 'x'", "a saga deadline's id 'x' is not a UUID" },
    { "SAGA_DEADLINES", "id = 'x'", "the id of a saga deadline is not a UUID", "deadlines.list" },
    { "SAGA_DEADLINES", "status = 'NEW'", "a saga deadline has the unknown status 'NEW'", "deadlines.list" },
    { "SAGA_STEPS", "state = 'NEW'", "is in the state 'NEW', which this program does not know" },
  } do
    it("is reported as: " .. case[3], function()
      local rig = damage(case[1], case[2])
      assert.error_matches(function()
        if case[4] then return rig.host:call(case[4]) end
        rig:reopen():advance "2h"
        rig:run()
      end, case[3], 1, true)
    end)
  end

  for _, case in ipairs { { "[]", "it is not an object" }, { '{"position":"x"}', "is damaged at 'position'" } } do
    it("fails its retry if the message's copy is " .. case[1], function()
      local rig = damage(UNDELIVERED, ("message_copy = '%s'"):format(case[1]))
      rig.host:advance "2h"
      rig:run()
      assert.matches(case[2], rig.host:undelivered "retry"[1].reason, 1, true)
      assert.same({}, rig.host:emitted "Applied")
    end)
  end
end)
