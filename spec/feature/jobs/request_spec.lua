-- Jobs that applications request in SQL.
local date = require("moontide").date
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"

local ENQUEUE = {
  postgres = "SELECT moontide_enqueue('%s', '%s', %s);",
  mysql = "CALL moontide_enqueue('%s', '%s', %s);",
  sqlite = "INSERT INTO MOONTIDE_JOB_REQUESTS (event_type, payload, options) VALUES ('%s', '%s', %s);",
  h2 = "INSERT INTO MOONTIDE_JOB_REQUESTS (id, event_type, payload, options) VALUES (UUID(), '%s', '%s', %s);",
}
ENQUEUE.hsqldb = ENQUEUE.h2

dialect.each(function(database)
  local rig
  local function call(n, options, event_type)
    local statement = ENQUEUE[database.sql_dialect:gsub("8$", "")]
    return statement:format(event_type or "Said", n:find "^{" and n or ('{"n": "%s"}'):format(n),
      options and "'" .. options .. "'" or "NULL")
  end
  local function execute(...) rig.app.db:execute(table.concat({ ... }, "\n")) end

  after_each(function() rig:close() end)

  it("turns committed requests into jobs once, in order, and outside the topics", function()
    rig = jobs.rig(database, 'typed "Said", listen("a", { ordered = true }), listen("now", { delivery = "sync" })')
    execute("BEGIN;", call "undone", "ROLLBACK;")
    execute("BEGIN;", call("x", '{"key": "k"}'), call("y", '{"key": "k", "id": "y", "metadata": {"m": 1}}'), "COMMIT;")
    assert.equal(2, rig.host:call("status").job_requests.pending)
    rig:run()
    execute(call("y", '{"key": "k", "id": "y"}'))
    rig:run()
    assert.same({ "x y", "x y" }, { rig.noted "a", rig.noted "now" })
    assert.same({ 0, 0 }, { rig.count "MOONTIDE_JOB_REQUESTS", rig.count "EVENT_CAPTURE_RECORDS" })
    assert.same({ m = 1 }, rig.host:jobs({ status = "done" })[2].metadata)
  end)

  it("delays and merges requests, counting from the time of the request", function()
    rig = jobs.rig(database, 'typed "Said", listen("a", {})')
    local options = '{"after": "1h", "unique": "u", "replace": true, "priority": 1}'
    execute(call("x", options), call("y", options))
    local requested_at = rig.host:job_requests()[2].requested_at
    rig:run()
    assert.equal("y scheduled 0", rig.jobs { status = "scheduled" })
    assert.equal(3600, date.seconds(requested_at, rig.host:jobs({ status = "scheduled" })[1].created_at))
    assert.equal(requested_at, rig.host:call("jobs.events", { type = "Said" }).events[2].occurred_at)
    rig.host:advance "1h"
    rig:run()
    assert.equal("y", rig.noted "a")
  end)

  it("cancels the jobs of earlier requests, but not those of later ones", function()
    rig = jobs.rig(database, 'typed "Said", listen("a", {})')
    local function later(n, unique) return call(n, ('{"after": "1h", "unique": "%s"}'):format(unique)) end
    local function cancel(payload) return call(payload, nil, "moontide.cancel_jobs") end
    execute(later("stored", "u"), later("other", "v"))
    rig:run()
    execute("BEGIN;", cancel '{"unique": "v"}', "ROLLBACK;")
    execute(cancel '{"unique": "u"}', later("requested", "u"), cancel '{"unique": "u"}', later("last", "u"),
      cancel '{"unique": "unused"}')
    rig:run()
    assert.same({ "other scheduled 0, last scheduled 0", 0 }, { rig.jobs(), rig.count "MOONTIDE_JOB_REQUESTS" })

    execute(cancel '{"unique": "u", "listener": "a"}')
    rig.host:run { failures = true }
    assert.matches("the payload must be", rig.host:job_requests({ status = "failed" })[1].last_error)
    assert.equal("other scheduled 0, last scheduled 0", rig.jobs())
  end)

  it("counts max_age from the request or its due time, however late a host reads it", function()
    rig = jobs.rig(database, 'typed "Said", listen("a", { max_age = "1h" })')
    execute(call "plain", call("after", '{"after": "1h"}'), call("past", '{"at": "2001-01-01T00:00:00Z"}'),
      call("at", '{"at": "2021-01-01T00:00:00Z"}'), call("future", '{"after": "30000d"}'))
    execute(("UPDATE MOONTIDE_JOB_REQUESTS SET requested_at = '2020-01-01T00:00:00.000000%s';")
      :format(database.name == "mysql" and "" or "Z"))
    execute(call("fresh", '{"at": "2001-01-01T00:00:00Z"}'))
    rig:run()
    assert.same({ "fresh", "plain failed 0, past failed 0, after failed 0, at failed 0, future scheduled 0" },
      { rig.noted "a", rig.jobs() })
  end)

  it("starts the age of a retried request again, and keeps its other times", function()
    local declarations = 'typed "Said", listen("a", { max_age = "1h" }), listen("now", { delivery = "sync" }%s)'
    rig = jobs.rig(database, declarations:format ', function() error "no" end')
    execute(call "plain", call("after", '{"after": "1h"}'), call("future", '{"after": "30000d"}'))
    execute(("UPDATE MOONTIDE_JOB_REQUESTS SET requested_at = '2020-01-01T00:00:00.000000%s';")
      :format(database.name == "mysql" and "" or "Z"))
    assert.error_matches(function() rig.host:run() end, "dead letter")
    rig.declare(declarations:format "")
    assert.equal(3, rig.host:call("job-requests.retry", { all = true }).changed)
    assert.is_not.string(rig.host:job_requests()[1].last_error)
    rig:run()
    assert.same({ "plain after", "future scheduled 0" }, { rig.noted "a", rig.jobs() })
    assert.matches("^2102%-02%-20", rig.host:jobs()[1].created_at)
    assert.matches("^2020", rig.host:call("jobs.events", { type = "Said" }).events[1].occurred_at)
  end)

  it("keeps requests that cannot be emitted as dead letters, and emits the others", function()
    local picky = 'listen("now", { delivery = "sync" }, function(_, _, n) assert(n ~= "refused", "no") end)'
    rig = jobs.rig(database, 'typed "Said", listen("a", {}), ' .. picky)
    execute(call "x", call '{"n": 1}', call("o", '{"kye": 1}'), call("l", "[]"), call "refused",
      call("new", nil, "Later"), call "y")
    assert.error_matches(function() rig.host:run() end, "the job request for Said is a dead letter")
    assert.equal("x y", rig.noted "a")
    local letters = rig.host:job_requests()
    for index, pattern in ipairs {
      "failed .*payload.n", 'failed .*did you mean "key"', "failed options must be", "failed .*synchronous listener",
      "blocked .*do not declare",
    } do
      assert.matches(pattern, letters[index].status .. " " .. letters[index].last_error)
    end
    local cursor = rig.host:call("job-requests.list", { limit = 2 }).cursor
    assert.equal(letters[3].id, rig.host:call("job-requests.list", { cursor = cursor }).requests[1].id)
    assert.matches("5 job requests could not be emitted", rig.host:call("status").problems[1])
    assert.matches('payload +{"n": 1}', rig.app:ok("job-requests", "show", letters[1].id))
    assert.equal(1, rig.host:call("job-requests.delete", { id = letters[1].id }).changed)

    rig.declare 'typed "Said", listen("a", {}), typed "Later", listen("b", { type = "Later" })'
    assert.matches("3 job requests made pending", rig.app:ok("job-requests", "retry", "--status", "failed"))
    rig:run()
    assert.same({ "x y refused", "new" }, { rig.noted "a", rig.noted "b" })
    execute(call "waiting")
    assert.matches("2 job requests deleted", rig.app:ok("job-requests", "delete", "--all"))
    assert.equal("pending", rig.app:json("job-requests").requests[1].status)
  end)

  if not database.one_writer then
    it("neither waits for an open transaction nor skips its request", function()
      rig = jobs.rig(database, 'typed "Said", listen("a", {})')
      local open = rig.app.db:hold("BEGIN; " .. call "slow")
      execute(call "fast")
      rig:run()
      assert.equal("fast", rig.noted "a")
      open.commit()
      rig:run()
      assert.equal("fast slow", rig.noted "a")
    end)
  end
end)
