-- Work must not grow with the backlogs and histories beside it. The same work runs beside one and ten times as much of
-- each kind, and the server counts the rows that it reads from each table.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local proxy = require "spec.support.proxy"
local rows_read = require "spec.support.rows_read"
local statement_text = require "spec.support.statement_text"

local SMALL, LARGE = 120, 1200

local HANDLERS = [[
local moontide = require "moontide"
local function count(state) state.n = (state.n or 0) + 1 end
local function fail() error "no" end
local function nothing() end
local function key(event) return event.key end
local ONCE, RARELY = { attempts = 1 }, { attempts = 2, delay = "30d", max_delay = "30d" }
return {
  moontide.aggregate "counter" { snapshot = { every = 1 }, apply = { Counted = count },
    commands = { add = function() return moontide.event("Counted", {}) end } },
  moontide.projection "counts" { on = { Done = count, Open = count } },
  moontide.projection "chained" { source = "read-model:counts", on = { ["read-model.Changed"] = count } },
  moontide.projection "captured" { source = "event-capture", on = { Noted = count } },
  moontide.projection "letters" { on_error = "dead_letter", on = { Dead = fail, Done = count } },
  moontide.projection "blocked" { on_error = "dead_letter_key", on = { Block = fail, Done = count } },
  moontide.projection "retried" { retry = RARELY, on = { Dead = fail, Done = count } },
  moontide.publisher "out" { to = nothing },
  moontide.publisher "refusing" { to = fail, retry = ONCE },
  moontide.route "feed" { to = "out", start = "beginning", types = { "Done" } },
  moontide.schedule "nightly" { cron = "0 3 1 1 *", emit = "Job" },
  moontide.event_type "Job" { store = "typed", fields = {} },
  moontide.event_type "Bad" { store = "typed", fields = {} },
  moontide.listener "worker" { delivery = "deferred", on = { Job = nothing } },
  moontide.listener "failing" { delivery = "deferred", retry = ONCE, on = { Bad = fail } },
  moontide.listener "retrying" { delivery = "deferred", retry = RARELY, ordered = true, on = { Bad = fail } },
  moontide.listener "effects" { start = "beginning", on = {
    Done = function(event, ctx)
      ctx:publish("out", "Sent", {}, { ordering_key = event.key })
      ctx:emit("Job", {})
      ctx:emit("Noted", {}, { key = event.key })
      ctx:dispatch("counter", "all", "add", {}, { command_id = event.id })
    end,
    Open = function(_, ctx)
      ctx:publish("out", "Later", {}, { after = "30d" })
      ctx:emit("Job", {}, { after = "30d" })
    end,
    Dead = function(_, ctx)
      ctx:publish("refusing", "Held", {}, { ordering_key = "all" })
      ctx:emit("Bad", {}, { key = "all" })
    end } },
  moontide.saga "orders" { starts = { "Open", "Done" }, id = key,
    associations = { parcel = { value = moontide.by "parcel", events = { "Early" } } },
    deadlines = { late = nothing },
    on = { Early = nothing, Done = function(saga) saga:complete() end, Open = function(saga, event)
      saga:associate("parcel", event.key)
      saga:deadline("late", "30d")
    end } },
  moontide.saga "trips" { starts = { "Open" }, id = key, steps = {
    { name = "count", aggregate = "counter", command = "add", compensate = false },
    { name = "book", to = "out", command = "Book", succeeds = "Booked", timeout = "30d", pivot = true } } },
}]]

local UNDELIVERED = "consumer_undelivered_messages"
local COMMANDS = { run = { "run", "--until-idle" }, status = { "status" }, events = { "events", "--key", "done-1" },
  read = { "read", "counts", "done-1" }, letters = { "dead-letters", "--limit", "10" } }
local CACHED = "a cache loads up to 2,048 rows"

-- The events that make each kind of backlog, some resulting rows, and the tables that each piece of work has to count
-- or search. No other table may grow. `live` is what a running host reads beyond the scans of its start.
local CASES = {
  ["histories, open sagas and scheduled work"] = {
    types = { "Done", "Open" }, rows = { "MOONTIDE_JOBS WHERE status = 'scheduled'", "COMMAND_RESULTS" },
    run = { saga_steps = "a start checks their names", saga_deadlines = "they lead to the open steps",
      moontide_saga_associations = "a start checks their names", saga_instances = "MariaDB joins them to both" },
    status = { saga_deadlines = "counted", saga_steps = "counted", moontide_jobs = "counted",
      moontide_outbox_delays = "counted", saga_instances = "MariaDB joins them to the steps" },
    live = { counts = CACHED, chained = CACHED, captured = CACHED, letters = CACHED, blocked = CACHED,
      retried = CACHED },
  },
  ["failed and blocked work"] = {
    types = { "Dead", "Block", "Early" },
    rows = { "MOONTIDE_JOBS WHERE status = 'failed'", "OUTBOX WHERE outbox_route = 'refusing'",
      "CONSUMER_UNDELIVERED_MESSAGES WHERE status = 'FAILED'",
      "CONSUMER_UNDELIVERED_MESSAGES WHERE resolved_key = 'busy'" },
    run = { [UNDELIVERED] = "a start reads the blocked keys", moontide_jobs = "one page of held jobs",
      outbox = "the relay skips the rows behind a parked one" },
    status = { [UNDELIVERED] = "counted", moontide_jobs = "counted", outbox = "counted" },
    read = { [UNDELIVERED] = "no index has the key" },
    letters = { [UNDELIVERED] = "the total is counted" },
    live = { [UNDELIVERED] = "the poll for an operator's changes",
      moontide_jobs = "one page of held jobs", outbox = "as at the start" },
  },
}

local function append(app, from, to, types)
  local events = {}
  for n = from, to do
    for _, name in ipairs(types) do
      events[#events + 1] = { type = name, aggregate_id = name == "Block" and "busy" or name:lower() .. "-" .. n,
        payload = ('{"parcel":"P%d"}'):format(n) }
    end
  end
  app:append(events)
end

-- The slowest polls recur every two seconds, so the host runs until its heartbeats span more than that.
local function follow(app, from)
  local host, seen = await.running(app, "run", "--workers", "1"), nil
  for beat = 0, 4 do
    append(app, from + beat, from + beat, { "Done", "Open" })
    seen = await.state(host, "a heartbeat", function()
      local at = app.db:value "SELECT max(last_heartbeat) FROM PARTITION_INSTANCES"
      return at ~= seen and at
    end)
  end
  await.value(host, app.db, ("SELECT count(*) FROM chained WHERE read_model_id = 'done-%d'"):format(from + 4), 1)
  host:signal "TERM"
  host:wait(30)
end

-- Grows the backlogs to `size`, and returns the rows that each piece of work then reads from each table.
local function measure(app, types, from, size)
  append(app, from, size, types)
  app:moontide("run", "--until-idle")
  rows_read.analyze(app)
  append(app, 10 * size + 1, 10 * size + 3, { "Done", "Open" })
  local reads = {}
  for name, words in pairs(COMMANDS) do
    reads[name] = rows_read.during(app, function() assert.is_true(app:moontide(unpack(words)).code ~= 2) end)
    assert.is_not_nil(next(reads[name]))
  end
  reads.live = rows_read.during(app, function() follow(app, 20 * size) end)
  for name, rows in pairs(reads.run) do reads.live[name] = math.max(0, (reads.live[name] or 0) - rows) end
  return reads
end

dialect.servers(function(database)
  if database.oracle then return end -- no counters per table without the performance schema

  for title, case in pairs(CASES) do
    it("the rows that recurring work reads do not grow with " .. title, function()
      local app = application.new { database = database, handlers = { ["spec.lua"] = HANDLERS },
        config = 'outbox = { relay = true }, lease = { duration = "1m", heartbeat = "600ms" }, poll = {}' }
      finally(function() app:close() end)
      local small, large = measure(app, case.types, 1, SMALL), measure(app, case.types, SMALL + 1, LARGE)
      for _, rows in ipairs(case.rows) do assert.is_true(app:count(rows) >= LARGE, rows) end

      local grown, margin = {}, (LARGE - SMALL) / 2
      for work, reads in pairs(large) do
        for name, rows in pairs(reads) do
          -- The reads of a small table follow the number of polls, which varies.
          if rows > (small[work][name] or 0) + margin and not (case[work] or {})[name]
            and rows_read.size(app, name) > margin then
            grown[#grown + 1] = ("%s: %s %d -> %d"):format(work, name, small[work][name] or 0, rows)
          end
        end
      end
      assert.equal("", table.concat(grown, "; "))
    end)
  end
end)

dialect.servers(function(database)
  if database.oracle then return end

  it("a saga does not read all waiting events for an early or late one", function()
    local WAITING, ROUNDS = 600, 40
    local app = application.new { database = database, handlers = { ["a.lua"] = [[
      local moontide = require "moontide"
      return moontide.saga "orders" { starts = { "Open" }, id = moontide.by "parcel",
        associations = { parcel = { value = moontide.by "parcel", events = { "Early" } } },
        on = { Early = function(saga) saga:complete() end,
          Open = function(saga, event) saga:associate("parcel", event.payload.parcel) end } }]] } }
    finally(function() app:close() end)
    append(app, 1, WAITING, { "Early" })
    app:ok("run", "--until-idle")
    app:configure "batch = 1"
    rows_read.analyze(app)
    append(app, 1, ROUNDS, { "Open", "Early" })
    append(app, WAITING + 1, WAITING + ROUNDS, { "Early", "Open" })
    local began = os.time()
    local scans = rows_read.during(app, function() app:ok("run", "--until-idle") end)[UNDELIVERED] / WAITING
    assert.equal(2 * ROUNDS, app:count "SAGA_INSTANCES WHERE completed_at IS NOT NULL")
    assert.equal(WAITING - ROUNDS, app:count "CONSUMER_UNDELIVERED_MESSAGES")
    -- The poll for an operator's changes recurs with time.
    assert.is_true(scans < 25 + 4 * (os.time() - began), scans)
  end)
end)

dialect.only("sqlite", function(database)
  it("verifying a checkpoint does not visit all leases of its consumer", function()
    local app = application.new { database = database }
    finally(function() app:close() end)
    app:append { {} }
    local sql = statement_text("sqlite", "checkpoints_verify"):gsub("%${(.-)_table}", "%1"):gsub("%?%d", "'[]'")
    assert.matches("SEARCH own [^\n]*partition_no=", app.db:value("EXPLAIN QUERY PLAN " .. sql))
  end)
end)

dialect.only("mysql", function(database)
  if database.oracle then return end

  it("taking leases reads rows in proportion to their number", function()
    local app = application.new { database = database, config = 'lease = { duration = "1m" }',
      handlers = { ["a.lua"] = [[
      local all = {}
      for i = 1, 40 do
        all[i] = require("moontide").listener("l" .. i) { start = "now", on = { E = function() end } }
      end
      return all]] } }
    finally(function() app:close() end)
    -- Only the global counters include the rows of lists.
    local function reads()
      local sum = 0
      local rows = app.db:query "SHOW GLOBAL STATUS LIKE 'Handler_read%'"
      for _, row in ipairs(rows) do sum = sum + tonumber(row.Value) end
      return sum
    end
    local before = reads()
    app:ok("run", "--until-idle")
    assert.equal(640, app:count "PARTITION_OWNERSHIP")
    assert.is_true(reads() - before < 640 * 640)
  end)
end)

dialect.only("postgres", function(database)
  local app

  after_each(function() app:close() end)

  it("appends in one transaction use no subtransaction", function()
    app = application.new { database = database }
    app:append { {} }
    app.db:command [[SELECT count(*) FROM generate_series(1, 70) AS n,
      moontide_append(NULL::event_store, 'a', n::text, 'none', ARRAY['E', 'E'], ARRAY['{}', '{}']::json[])]]
    assert.equal(1, tonumber(app.db:value "SELECT count(DISTINCT xmin::text) FROM event_store WHERE event_type = 'E'"))
  end)

  it("the append routine works with a deferrable key, which ON CONFLICT refuses", function()
    app = application.new { database = database }
    app:append { {} }
    app.db:command "ALTER TABLE event_store ADD CONSTRAINT own UNIQUE (event_type, id) DEFERRABLE"
    app.db:command "SELECT moontide_append(NULL::event_store, 'a', '1', 'none', ARRAY['E'], ARRAY['{}']::json[])"
    app.db:command "ALTER TABLE event_store DROP CONSTRAINT own"
    assert.equal(2, app:count())
  end)

  it("a busy worker skips the dead versions of its checkpoints, once there are many", function()
    app = application.new { database = database, handlers = { ["a.lua"] = [[
      local all = {}
      for i = 1, 8 do all[i] = require("moontide").projection("p" .. i) { on = { E = function(s) s.n = 1 end } } end
      return all]] } }
    app:ok("run", "--until-idle")
    local proxied, sent = proxy.start(app, {}), 0
    local host = await.running(app, "run", "--workers", "1", "--database", proxied.url)
    local function has_run(pattern)
      for _, event in ipairs(proxied:trace()) do
        if (event.statement or ""):find(pattern) then return true end
      end
      return false
    end
    local function feed()
      append(app, sent + 1, sent + 20, { "E" })
      sent = sent + 20
      await.value(host, app.db, "SELECT count(*) FROM p8", sent)
    end
    await.state(host, "a count", function() return feed() or has_run "pg_stat_get_dead_tuples" end)
    feed()
    assert.is_false(has_run "live.ctid")
    app.db:hold_snapshot()
    app.db:command("LOCK consumer_checkpoints;" .. ("UPDATE consumer_checkpoints SET epoch = epoch;"):rep(24))
    app.db:command "VACUUM consumer_checkpoints"
    await.state(host, "the other statement", function() return feed() or has_run "live.ctid" end)
    assert.equal(sent, tonumber(app.db:value "SELECT max(position) FROM consumer_checkpoints"))
  end)

  it("status names the session that keeps dead rows in a polled table", function()
    app = application.new { database = database, handlers = { ["spec.lua"] = HANDLERS } }
    app:ok("run", "--until-idle")
    assert.is_nil(app:moontide("status").out:find "dead rows")
    app.db:hold_snapshot()
    app:ok("emit", { stdin = ('{"type":"Job","payload":{}}\n'):rep(1200) })
    app:ok("run", "--until-idle")
    rows_read.analyze(app)
    assert.matches("session %d+ has had a transaction open .* dead rows stay in moontide_jobs",
      (app:moontide("status").out:gsub("%s+", " ")))
  end)
end)
