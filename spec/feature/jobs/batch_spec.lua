-- Jobs that share a claim have the results of jobs that run one at a time.
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"

-- A job's name says what its handler does to the text "u".
local HANDLER = [[function(_, ctx, n)
  if n == "cancel" then ctx:cancel_jobs "u" end
  if n == "keep" or n == "replace" then ctx:emit("Said", { n = "new" }, { unique = "u", replace = n == "replace" }) end
  if n == "fails" then assert(ctx.attempt > 1) end
  if n == "snoozes" then moontide.snooze "1h" end
  if n == "dies" then error(moontide.permanent "no") end
  if n == "refused" then ctx:execute "INSERT INTO missing VALUES (1)" end
end]]

-- The jobs in order, where * marks the unique one; the handlers that commit; the jobs that remain.
local CASES = {
  { "x cancel y old* z", "x cancel y z", "" },
  { "replace old* z", "replace z new", "" },
  { "keep old* z", "keep old z", "" },
  { "old* keep z", "old keep z new", "" },
  { "keep cancel old*", "keep cancel", "" },
  { "fails* cancel", "cancel", "" },
  { "snoozes* replace", "replace new", "" },
  { "fails* keep", "keep", "fails pending 1" },
  { "dies* cancel", "cancel", "dies failed 1" },
  { "refused cancel x y old* z", "cancel x y z", "refused pending 1" },
  { "fails* x refused cancel", "x cancel", "refused pending 1" },
}

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  for _, batch in ipairs { 1, 100 } do
    it(("keeps, replaces and cancels jobs that have not started or await a retry, in batches of %d"):format(batch),
      function()
        rig = jobs.rig(database, ('typed "Said", listen("a", { batch = %d }, %s)'):format(batch, HANDLER))
        for _, case in ipairs(CASES) do
          for name, mark in case[1]:gmatch "(%a+)(%*?)" do
            rig.host:emit("Said", { n = name }, { unique = mark == "*" and "u" or nil })
          end
          rig:run()
          assert.same(case, { case[1], rig.noted(), rig.jobs() })
          rig:query "DELETE FROM ledger"
          rig:query "DELETE FROM MOONTIDE_JOBS"
        end
      end)
  end

  it("passes the key of a cancelled job of the batch on", function()
    rig = jobs.rig(database, 'typed "Said", listen("a", { ordered = true }, ' .. HANDLER .. ")")
    rig.say "cancel"
    rig.host:emit("Said", { n = "k1" }, { key = "k", unique = "u" })
    rig.say "k2"
    rig:run()
    assert.same({ "cancel k2", "" }, { rig.noted(), rig.jobs() })
  end)

  it("does not start a job that expires while an earlier job of its claim runs", function()
    rig = jobs.rig(database, [[typed "Said", listen("a", { max_age = "1h" }, function(_, ctx)
      ctx:update "UPDATE ledger SET position = 0"
      ctx:http { url = "https://mail.test" }
    end)]], { http = { allow = { "mail.test" } }, limits = { time = "20s" } })
    rig.host:mock_http("https://", function()
      rig.host:advance "40m"
      return {}
    end)
    rig:run()
    rig.say "old"
    rig.host:advance "40m"
    rig.host:emit("Said", { n = "urgent" }, { priority = -1 })
    rig:run()
    assert.same({ "urgent", "old failed 0" }, { rig.noted(), rig.jobs() })
  end)
end)
