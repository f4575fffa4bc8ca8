-- The conversions of jobs, job requests, inbox letters and publishers, for rows that the dumps lack.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local scenario = require "spec.compat.scenario"

local LEASE = "crash: the worker stopped responding during this attempt, and its lease expired"
local VACUUM = "{autovacuum_vacuum_scale_factor=0,autovacuum_vacuum_threshold=10000}"

---@param n integer
---@return string
local function id(n) return ("00000000-0000-7000-8000-%012d"):format(n) end

---@param text string?
---@return string
local function literal(text) return text and "'" .. text .. "'" or "NULL" end

scenario.each(function(database)
  describe("the migration", function()
    local app
    local time = database.name == "mysql" and "'2020-01-01 12:00:00'" or "'2020-01-01T12:00:00.000000Z'"

    --- Inserts jobs in the old format. The nth job has id(n).
    ---@param list { status: string?, error: string?, gave_up: string?, unique: string? }[]
    local function plant(list)
      local jobs, details = {}, {}
      for n, job in ipairs(list) do
        jobs[n] = ("('%s', 'planted', 'T', '%s', 1, %s, '%s', %s, %s)")
          :format(id(n), id(n), time, job.status or "delayed", time, literal(job.error))
        details[n] = ("('%s', %s, %s)"):format(id(n), literal(job.unique), literal(job.gave_up))
      end
      app.db:client(([[INSERT INTO MOONTIDE_JOBS
          (id, listener, event_type, event_id, event_size, created_at, status, due_at, last_error) VALUES %s;
        INSERT INTO MOONTIDE_JOB_DETAILS (job_id, unique_text, gave_up) VALUES %s;]])
        :format(table.concat(jobs, ",\n"), table.concat(details, ",\n")))
    end

    --- The value of an expression for each planted job.
    ---@param expression string
    ---@return string
    local function column(expression)
      local values = {}
      local sql = "SELECT %s AS value FROM MOONTIDE_JOBS WHERE listener = 'planted' ORDER BY id"
      for n, row in ipairs(app.db:query(sql:format(expression))) do values[n] = tostring(row.value) end
      return table.concat(values, " ")
    end

    before_each(function() app = scenario.load(database, 7) end)
    after_each(function() app:close() end)

    it("takes a job's counters from its error, and ignores those that cannot be the host's", function()
      plant {
        { error = "conflict: postponed, wait 17 of 18: locked" },
        { error = "error: a.lua:1: no; requests that had succeeded: 2" },
        { error = LEASE },
        { error = "conflict: postponed, wait 99999999999999999999 of 18: locked" },
        { error = "error: a.lua:1: conflict: postponed, wait 3; requests that had succeeded: -4" },
        { status = "failing", error = LEASE, gave_up = "error: no; requests that had succeeded: 3" },
        { status = "failing", error = "conflict: postponed, wait 2 of 18: locked", gave_up = LEASE },
      }
      app:ok("schema", "upgrade")
      assert.equal("17 0 0 0 0 0 2", column "lock_waits")
      assert.equal("0 2 0 0 0 3 0", column "confirmed_calls")
      assert.equal("0 0 1 0 0 0 1", column "CASE WHEN lease_expired THEN 1 ELSE 0 END")
    end)

    it("drops the final error of a job that no longer waits for on_failed", function()
      plant { { status = "pending", gave_up = "stale" }, { status = "running", error = "due", gave_up = "due" } }
      app:ok("schema", "upgrade")
      assert.equal("none due", column "coalesce(gave_up, 'none')")
    end)

    it("converts the jobs of several pages", function()
      local list = {}
      for n = 1, 2001 do list[n] = { unique = id(n), error = "error: no; requests that had succeeded: 1" } end
      plant(list)
      app:ok("schema", "upgrade")
      assert.equal(#list, app:count("MOONTIDE_JOBS WHERE listener = 'planted' AND confirmed_calls = 1 \z
        AND unique_text = " .. (database.name == "postgres" and "id::text" or "id")))
    end)

    it("keeps a stack trace only if it belongs to the current error, or to the one that on_failed gets", function()
      local never = "last_error = 'error: handlers/tasks.lua:9: never'"
      local hooked = app.db:value("SELECT id FROM MOONTIDE_JOBS WHERE " .. never)
      app.db:execute(([[UPDATE MOONTIDE_JOB_DETAILS SET gave_up = 'error: handlers/tasks.lua:9: never'
          WHERE job_id = '%s';
        UPDATE MOONTIDE_JOBS SET status = 'failing', last_error = '%s' WHERE %s;
        UPDATE MOONTIDE_JOBS SET last_error = 'error: handlers/bills.lua:6: other' WHERE listener = 'fees';
        UPDATE MOONTIDE_INBOX_LETTERS SET reason = 'not JSON']]):format(hooked, LEASE, never))
      app:ok("schema", "upgrade")
      assert.equal(0, app:count "MOONTIDE_JOBS WHERE listener = 'fees' AND stack_trace IS NOT NULL")
      assert.equal(0, app:count "MOONTIDE_INBOX_LETTERS WHERE stack_trace IS NOT NULL")
      assert.is_not_string(app:json("jobs", "show", hooked).jobs[1].stack_trace)
      app.db:execute(("UPDATE MOONTIDE_JOBS SET last_error = gave_up WHERE id = '%s'"):format(hooked))
      assert.matches("^handlers/tasks.lua:9\n", app:json("jobs", "show", hooked).jobs[1].stack_trace)
    end)

    it("marks a retried request, and fails a cancellation that later requests have overtaken", function()
      app.db:execute [[UPDATE MOONTIDE_JOB_REQUESTS SET status = 'pending', last_error = '' WHERE status = 'failed';
        UPDATE MOONTIDE_JOB_REQUESTS SET event_type = 'moontide.cancel_jobs' WHERE status = 'blocked']]
      app:ok("schema", "upgrade")
      assert.equal("task.Due",
        app.db:value "SELECT event_type FROM MOONTIDE_JOB_REQUESTS WHERE retried AND last_error IS NULL")
      assert.equal(1, app:count "MOONTIDE_JOB_REQUESTS WHERE retried")
      local letters = app:json("job-requests", "--status", "failed").requests
      assert.same({ 1, "moontide.cancel_jobs" }, { #letters, letters[1].type })
      assert.matches("could now cancel later jobs", letters[1].last_error)
    end)

    it("keeps a publisher waiting for a Retry-After", function()
      app.db:execute [[UPDATE MOONTIDE_OUTBOX_PUBLISHERS SET outage = 'HTTP 503';
        UPDATE MOONTIDE_OUTBOX_PUBLISHERS SET outage = 'HTTP 429 (Retry-After)' WHERE publisher_name = 'post']]
      app:ok("schema", "upgrade")
      assert.same({ { publisher_name = "post" } },
        app.db:query "SELECT publisher_name FROM MOONTIDE_OUTBOX_PUBLISHERS WHERE retry_asked")
    end)

    it("gives a new job a derived delivery id, also in the week after an upgrade from 0.4.0", function()
      app.db:execute "INSERT INTO MOONTIDE_STATE VALUES ('job-route', '', 'unmarked-until', '9000000000000000')"
      app:ok("schema", "upgrade")
      app:ok("emit", { stdin = '{"type":"task.Due","key":"new","payload":{"n":"x"}}' })
      local job = app:json("jobs", "--key", "new").jobs[1]
      assert.not_equal(job.id, job.delivery_id)
      assert.equal(0, app:count "MOONTIDE_STATE WHERE kind = 'job-route' AND name = ''")
    end)

    it("turns routes and gaps into subscriptions, and keeps the periods without jobs", function()
      app.db:execute [[INSERT INTO MOONTIDE_STATE VALUES
        ('job-gap', 'tasks', 'a 1', '{"since":1000000,"until":2000000,"recorded":true,"type":"task.Due"}'),
        ('job-gap', 'tasks', 'a 3', '{"since":3000000,"until":4000000,"recorded":true,"type":"task.Due"}'),
        ('job-gap', 'gone', 'a 0', '{"since":5000000,"until":0,"recorded":true,"type":"task.Due"}'),
        ('job-gap', 'damaged', 'a 0', '{'),
        ('job-route', 'task.Due', 'later', 'version
first "name"
second
+')]]
      assert.matches("'later' has no handler for events of type 'task.Due'", app:moontide("plan").out)
      app:ok("schema", "upgrade")
      assert.equal("damaged",
        app.db:value "SELECT name FROM MOONTIDE_STATE WHERE kind IN ('job-gap', 'job-route', 'job-listener')")
      assert.matches([=["former":["first \"name\"","second"]]=],
        app.db:query("SELECT value FROM MOONTIDE_STATE WHERE state_key = 'later'")[1].value, 1, true)
      local plan = app:moontide("plan").out
      for _, period in ipairs { "01.000000Z --until 1970-01-01T00:00:02", "03.000000Z --until 1970-01-01T00:00:04" } do
        assert.matches("replay tasks --missing --type task.Due --since 1970-01-01T00:00:" .. period, plan, 1, true)
      end
      app:ok("emit", { stdin = '{"type":"task.Due","key":"new","payload":{"n":"x"}}' })
      assert.equal("gone\nlater\ntasks",
        app.db:value "SELECT listener FROM MOONTIDE_JOBS WHERE ordering_key = 'new' ORDER BY listener")
    end)

    it("lets a listener's former name claim jobs again, and keeps a real wait", function()
      local update = "UPDATE MOONTIDE_JOB_LISTENERS SET rate_at = '%s' WHERE listener = '%s'"
      app.db:execute(update:format(database:moment "3019-01-01T00:00:00.000000Z", "tasks"))
      app.db:execute(update:format(database:moment "2040-01-01T00:00:00.000000Z", "urgent"))
      app:ok("schema", "upgrade")
      assert.equal("urgent", app.db:value [[SELECT listener FROM MOONTIDE_JOB_LISTENERS
        WHERE listener IN ('tasks', 'urgent') AND rate_at IS NOT NULL]])
    end)

    if database.name == "postgres" then
      it("sets the autovacuum options of a new schema, except on a table that the user has tuned", function()
        local function options(on, name)
          return on.db:value(("SELECT reloptions FROM pg_class WHERE oid = '%s'::regclass"):format(name))
        end
        local fresh = scenario.new(database, 7)
        finally(function() fresh:close() end)
        fresh:ok("schema", "upgrade")
        app.db:execute [[ALTER TABLE OUTBOX SET (autovacuum_vacuum_scale_factor = 0.01);
          ALTER TABLE MOONTIDE_JOB_REQUESTS SET (fillfactor = 90)]]
        app:ok("schema", "upgrade")
        for name, expected in pairs { SAGA_DEADLINES = VACUUM, MOONTIDE_JOBS = VACUUM,
          MOONTIDE_JOB_REQUESTS = "{fillfactor=90," .. VACUUM:sub(2), OUTBOX = "{autovacuum_vacuum_scale_factor=0.01}",
        } do
          assert.same({ expected, VACUUM }, { options(app, name), options(fresh, name) })
        end
      end)
    end
  end)
end)

-- These databases have no dumps, so the spec turns a new schema into an old one.
dialect.jdbc(function(database)
  it("migrates the details of a job, and requests whose time has no zone", function()
    local app = application.new { database = database }
    finally(function() app:close() end)
    app:ok("schema", "upgrade")
    local function request(n)
      return ("INSERT INTO MOONTIDE_JOB_REQUESTS (id, event_type, payload) VALUES ('%s', 'T', '{}')"):format(id(n))
    end
    for _, sql in ipairs {
      "UPDATE MOONTIDE_SCHEMA SET version = 2",
      "ALTER TABLE CONSUMERS ADD COLUMN declaration_fingerprint VARCHAR(255)",
      "ALTER TABLE MOONTIDE_JOB_REQUESTS DROP COLUMN requested_at",
      "ALTER TABLE MOONTIDE_JOB_REQUESTS DROP COLUMN retried",
      "ALTER TABLE MOONTIDE_JOB_REQUESTS ADD COLUMN requested_at TIMESTAMP(6) DEFAULT LOCALTIMESTAMP(6) NOT NULL",
      request(1),
      "UPDATE MOONTIDE_JOB_REQUESTS SET requested_at = '2001-01-01 00:00:00'",
      [[CREATE TABLE MOONTIDE_JOB_DETAILS (job_id VARCHAR(36) NOT NULL PRIMARY KEY, priority INTEGER,
        unique_text VARCHAR(255), gave_up VARCHAR(1000), hook_tries INTEGER, errors VARCHAR(100000))]],
      ("INSERT INTO MOONTIDE_JOB_DETAILS (job_id, priority, unique_text) VALUES ('%s', 5, 'u')"):format(id(1)),
      ([[INSERT INTO MOONTIDE_JOBS (id, listener, event_type, event_id, event_size, created_at, status, due_at,
        last_error) VALUES ('%s', 'a', 'T', '%s', 1, LOCALTIMESTAMP, 'delayed', LOCALTIMESTAMP, '%s')]])
        :format(id(1), id(1), LEASE),
    } do
      app.db:execute(sql)
    end
    app:ok("schema", "upgrade")
    app.db:execute(request(2))
    assert.equal(1, app:count "MOONTIDE_JOBS WHERE priority = 5 AND unique_text = 'u' AND lease_expired")
    assert.equal(2, app:count "MOONTIDE_JOB_REQUESTS WHERE requested_at \z
      BETWEEN CURRENT_TIMESTAMP - INTERVAL '10' MINUTE AND CURRENT_TIMESTAMP")
    local time = app.db:value "SELECT CAST(max(requested_at) AS VARCHAR(40)) FROM MOONTIDE_JOB_REQUESTS"
    assert.matches(":[%d.]+[+-]%d", time)
  end)
end)
