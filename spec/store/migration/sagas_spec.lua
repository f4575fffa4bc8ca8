-- The conversions of sagas, for rows that the recorded dumps lack.
local scenario = require "spec.compat.scenario"

local AT = "2020-01-01T10:00:00.000000Z"
local ACTION = "[operator: confirm " .. AT .. "] tea"
local UNKNOWN = "error: a.lua:1: the saga has no handler for its deadline ''moontide:cancel''; it was set earlier"

scenario.each(function(database)
  describe("the migration of sagas", function()
    local app

    before_each(function() app = scenario.load(database, 7) end)
    after_each(function() app:close() end)

    it("decodes each reason, and keeps a damaged one", function()
      local cases = {
        overdue = { "[operator: ] " .. ACTION, ACTION },
        bounced = { "tea;\\ declined later;\\\\ declined later", "tea; declined later;\\ declined later" },
        cancelled = { "tea;\\ declined later; declined later", "tea; declined later; declined later", late = 1 },
        confirmed = { "cancellation requested" },
        doubled = { "[operator: retry " .. AT .. ", dance " .. AT .. "] tea" },
        replaced = { "[operator: retry noonZ] tea" },
        stopped = { "[operator: " },
        ["to-retry"] = { "[operator: retry " .. AT .. ", fresh compensation " .. AT .. "] tea", "tea", operator = {
          { action = "retry", compensation = false, at = AT }, { action = "fresh", compensation = true, at = AT } } },
      }
      local seat = "step_name = 'seat' AND saga_id = '%s'"
      for id, case in pairs(cases) do
        app.db:execute("UPDATE SAGA_STEPS SET failure_reason = '" .. case[1] .. "' WHERE " .. seat:format(id))
      end
      app:ok("schema", "upgrade")
      for id, case in pairs(cases) do
        local step = app:json("sagas", "show", "trip", id).steps[1]
        assert.same({ case[2] or case[1], case.operator }, { step.failure_reason, step.operator })
        assert.equal(case.late or 0, app:count("SAGA_STEPS WHERE declined_late = 1 AND " .. seat:format(id)))
      end
      assert.equal(1, app:count "SAGA_STEPS WHERE cancel_requested = 1")
      assert.equal(1, app:count "SAGA_STEPS WHERE cancel_requested = 1 AND failure_reason IS NULL")
    end)

    it("tells a replaced round from a skipped step", function()
      app.db:execute "UPDATE SAGA_STEPS SET state = 'SKIPPED', sends = 0 WHERE saga_id = 'overdue' AND step_no = 1"
      app.db:execute "UPDATE SAGA_STEPS SET failure_reason = NULL WHERE saga_id = 'replaced'"
      app:ok("schema", "upgrade")
      assert.equal(1, app:count "SAGA_STEPS WHERE state = 'SKIPPED'")
      assert.equal(5, app:count "SAGA_STEPS WHERE state = 'REPLACED' AND failure_reason IS NULL")
      assert.equal(4, app:count "SAGA_STEPS WHERE replaced_by = 2")
    end)

    it("keeps the revisions in a table that the configuration no longer names", function()
      local settings = app:read "moontide.conf.lua"
      app:write("moontide.conf.lua", (settings:gsub('sagas = { toll = "toll_sagas" },', "")))
      app:ok("schema", "upgrade")
      assert.same({ 2, 1, 2 }, { app:count "toll_sagas WHERE revision = 1", app:count "toll_sagas WHERE revision = 0",
        app:count "SAGA_INSTANCES WHERE revision = 1" })
    end)

    it("deletes only the rounds whose saga is gone", function()
      local before = app:count "MOONTIDE_SAGA_ROUNDS"
      app.db:execute "DELETE FROM SAGA_STEPS WHERE saga_id = 'done'"
      app.db:execute "DELETE FROM SAGA_INSTANCES WHERE saga_id = 'done'"
      app:ok("schema", "upgrade")
      assert.equal(before - 3, app:count "MOONTIDE_SAGA_ROUNDS")
    end)

    it("retries only the requests that an old host did not know #wide", function()
      local fail = [[UPDATE SAGA_DEADLINES SET status = 'DEAD_LETTER', attempts = 3, next_retry_at = NULL,
        failure_reason = '%s' WHERE name = '%s']]
      app.db:execute(fail:format(UNKNOWN, "moontide:cancel"))
      app.db:execute(fail:format("error: a bug", "moontide:repair"))
      app:ok("schema", "upgrade")
      assert.equal(2, app:count "SAGA_DEADLINES WHERE name = 'moontide:repair' AND status = 'DEAD_LETTER'")
      scenario.service(app)
      scenario.configure(app, 60)
      scenario.run(app)
      assert.equal("cancelled by an operator", app:json("sagas", "show", "trip", "to-cancel").steps[2].failure_reason)
    end)

    it("stores counts and positions as JSON", function()
      app.db:execute "INSERT INTO MOONTIDE_STATE VALUES ('ignored-starts', 'alarm', '1', '3 17')"
      app.db:execute "UPDATE MOONTIDE_STATE SET value = '144 9' WHERE kind = 'late-success'"
      app:ok("schema", "upgrade")
      assert.equal('{"position":144,"raises_after":9}',
        app.db:value "SELECT value FROM MOONTIDE_STATE WHERE kind = 'late-success'")
      assert.matches("has ignored 3 start events of completed sagas, last at position 17", app:moontide("status").out)
    end)
  end)
end)
