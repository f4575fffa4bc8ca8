-- With a locked table, `status` names the table and reports the rest.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"

local null = require("moontide").null

local SCRIPT = [[local m = require "moontide"
return { m.projection "sums" { on = { Put = function(s) s.n = 1 end } },
  m.saga "watch" { id = function(e) return e.aggregate_id end, start = "beginning", starts = { "Put" },
    on = { Put = function(saga, _, ctx) saga:deadline("later", "1h"); ctx:publish("mail", "Send", {}) end },
    deadlines = { later = function() end } },
  m.publisher "mail" { to = "stdout:" },
  m.inbox "hooks" { from = "http:", secret = "hooks" },
  m.schedule "yearly" { every = "365d", emit = "Struck" },
  m.event_type "Due" { store = "typed", fields = { n = m.types.integer() } },
  m.listener "worker" { delivery = "deferred", on = { Due = function() end } } }]]

local SETTINGS = 'partitions = 2, workers = 1, secrets = { hooks = "whsec_c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0" },'

-- The members that are null in a report, as "outbox" or "consumers.lag", if a complete report has them.
local function unread(report, complete)
  local found = {}
  for key, value in pairs(report) do
    if value == null then found[#found + 1] = key end
  end
  for key, value in pairs(report.consumers ~= null and report.consumers[1] or {}) do
    if value == null and complete.consumers[1][key] ~= null then found[#found + 1] = "consumers." .. key end
  end
  table.sort(found)
  return table.concat(found, " ")
end

local function locked(report)
  local names = {}
  for _, finding in ipairs(report.findings) do
    if finding.kind == "table_locked" then names[#names + 1] = finding.subject:upper() end
  end
  table.sort(names)
  return names
end

dialect.servers(function(database)
  local postgres = database.name == "postgres"

  describe("status beside a locked table", function()
    local app, complete

    local function lock(...)
      if postgres then return app.db:hold(("BEGIN; LOCK TABLE %s;"):format(table.concat({ ... }, ", "))) end
      return app.db:hold(("LOCK TABLES %s WRITE;"):format(table.concat({ ... }, " WRITE, ")))
    end

    local function report(...) return application.json.decode(app:expect(75, "status", "--json", ...).out) end

    before_each(function()
      app = application.new { database = database, handlers = { ["a.lua"] = SCRIPT }, config = SETTINGS }
      app:append { { type = "Put" } }
      app:ok("run", "--until-idle")
      app:append { { type = "Put", aggregate_id = "A-2" } }
      complete = app:json "status"
    end)
    after_each(function() app:close() end)

    it("names it and its holder, and has the other figures", function()
      if not postgres and not database.oracle then
        app.db:execute "INSTALL PLUGIN IF NOT EXISTS metadata_lock_info SONAME 'metadata_lock_info'"
      end
      local session = lock "OUTBOX".said():match "session (%d+)"
      local partial = report()
      assert.same({ { "OUTBOX" }, "outbox" }, { locked(partial), unread(partial, complete) })
      assert.matches("^table outbox is locked by", partial.problems[1]:lower())
      assert.matches("session " .. session, partial.problems[1])
      assert.same({ complete.topics, complete.deadlines }, { partial.topics, partial.deadlines })
      assert.equal(1, partial.consumers[1].lag.messages)
    end)

    it("prints no figure that it has not read #slow", function()
      lock("CONSUMER_CHECKPOINTS", "CONSUMER_UNDELIVERED_MESSAGES")
      local result = app:expect(75, "status", "sums")
      assert.matches("\nsums +RUNNING +%? +%? +%? +%?\n", result.out)
      assert.matches("is locked by", result.err)
    end)

    for name, expected in pairs {
      EVENT_STORE = "consumers.lag",
      HIGH_WATER_MARK_STORE = ("archives %sconsumers.lag streams topics"):format(postgres and "compaction " or ""),
      MOONTIDE_SCHEMA = "",
      MOONTIDE_STATE = "activity inboxes note_counts",
      CONSUMERS = "consumers",
      CONSUMER_CHECKPOINTS = "consumers.lag consumers.position",
      CONSUMER_UNDELIVERED_MESSAGES =
        "consumers.blocked_partitions consumers.failed_messages consumers.oldest consumers.undelivered",
      PARTITION_OWNERSHIP = "consumers.owners",
      SAGA_DEADLINES = "deadlines",
      SAGA_STEPS = "sagas",
      MOONTIDE_WORKERS = "release scripts",
      MOONTIDE_RELEASES = "release scripts",
      MOONTIDE_JOBS = "jobs",
      MOONTIDE_SCHEDULES = "schedules",
      MOONTIDE_JOB_REQUESTS = "job_requests",
      MOONTIDE_INBOX_STATE = "inboxes",
    } do
      it(("leaves only the figures of %s unread #slow"):format(name), function()
        lock(name)
        local partial = report()
        assert.same({ { name }, expected }, { locked(partial), unread(partial, complete) })
        -- The waits for the release may outlast the time that a starting host gets.
        local cause = name == "MOONTIDE_RELEASES" and "" or ".*a locked table may stop it$"
        for i = 2, #partial.problems do
          assert.matches("not advancing" .. cause, partial.problems[i])
        end
      end)
    end

    it("awaits only the first lock when all tables are locked #slow", function()
      local all = {}
      for _, row in ipairs(app.db:query(("SELECT table_name AS name FROM information_schema.tables \z
        WHERE table_schema = %s"):format(postgres and "current_schema()" or "DATABASE()"))) do
        if row.name:lower() ~= "typed_due" then all[#all + 1] = row.name end
      end
      lock(unpack(all))
      local began = os.time()
      local partial = report()
      -- A full wait for each part would take over a minute.
      assert.is_true(os.time() - began < 30)
      assert.is_true(#locked(partial) > 20)
      for _, key in ipairs { "topics", "consumers", "outbox", "jobs", "deadlines", "sagas", "scripts" } do
        assert.equal(null, partial[key], key)
      end
    end)

    it("names no table of another application #slow", function()
      app.db:execute "CREATE TABLE theirs (n INTEGER)"
      lock("theirs", "SAGA_STEPS")
      assert.same({ "SAGA_STEPS" }, locked(report()))
    end)

    it("is complete again once the lock ends #slow", function()
      local holder = lock "OUTBOX"
      local watch = app:start("status", "--watch=0.1", "--json")
      await.state(watch, "a partial report", function() return watch:out():find '"outbox":null' end)
      holder.release()
      await.state(watch, "a complete report", function() return watch:out():find '"outbox":%[' end)
    end)

    for _, name in ipairs { "OUTBOX", "MOONTIDE_STATE" } do
      it(("serves the rest over HTTP and as metrics, while %s is locked #slow"):format(name), function()
        local api = http.serve(app)
        local holder = lock(name)
        local answer = api:get "/v1/status"
        assert.same({ 503, { name } }, { answer.code, locked(answer.json) })
        assert.equal(answer.json.problems[1], answer.json.detail)
        assert.equal(2, #answer.json.consumers)
        answer = api:get "/metrics"
        assert.matches("\nmoontide_tables_locked 1\n", answer.body)
        assert.matches("\nmoontide_consumer_position", answer.body)
        assert.not_matches(name == "OUTBOX" and "moontide_outbox_pending" or "moontide_inbox_gaps", answer.body)
        holder.release()
        await.state(api.host, "a complete report", function() return api:get "/v1/status".code == 200 end)
      end)
    end

    if postgres then
      it("names a session that waits for its exclusive lock, and the session before it #slow", function()
        local reader = app.db:hold "BEGIN; SELECT count(*) FROM OUTBOX;"
        local migration = app:launch("psql", app.db.url, "-Xqc", "ALTER TABLE OUTBOX ADD COLUMN note TEXT")
        await.state(migration, "the wait", reader.blocks)
        assert.matches("locked by session %d+ .*, which waits for session " .. reader.said():match "session (%d+)",
          report().problems[1])
      end)

      it("names a source's table #slow", function()
        app.db:execute "CREATE TABLE shop (seq BIGINT PRIMARY KEY, stream TEXT, kind TEXT, body TEXT)"
        app:write("handlers/b.lua", [[local m = require "moontide"
          return { m.source "shop" { table = "shop", ordered = true,
            columns = { position = "seq", key = "stream", type = "kind", payload = "body" } },
          m.projection "sales" { source = "table:shop", on = { Sold = function() end } } }]])
        app:ok("run", "--until-idle")
        lock "shop"
        local partial = report()
        assert.same({ { "SHOP" }, null }, { locked(partial), partial.topics[#partial.topics]["end"] })
      end)
    end
  end)
end)
