-- Work must not grow with the backlogs and histories beside it. The same work runs beside one and ten times as much of
-- each kind, and the server counts the rows that it reads from each table.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local rows_read = require "spec.support.rows_read"

local SMALL, LARGE = 200, 2000

local HANDLERS = [[
local moontide = require "moontide"
local function count(state) state.n = (state.n or 0) + 1 end
local function fail() error "no" end
local function nothing() end
return {
  moontide.projection "counts" { on = { Done = count, Open = count } },
  moontide.projection "letters" { on_error = "dead_letter", on = { Dead = fail, Done = count } },
  moontide.projection "blocked" { on_error = "dead_letter_key", on = { Block = fail, Done = count } },
  moontide.publisher "out" { to = nothing },
  moontide.event_type "Job" { store = "typed", fields = {} },
  moontide.listener "worker" { delivery = "deferred", on = { Job = nothing } },
  moontide.listener "effects" { start = "beginning", on = {
    Done = function(event, ctx)
      ctx:publish("out", "Sent", {}, { ordering_key = event.key })
      ctx:emit("Job", {})
    end,
    Open = function(_, ctx)
      ctx:publish("out", "Later", {}, { after = "30d" })
      ctx:emit("Job", {}, { after = "30d" })
    end } },
  moontide.saga "orders" { starts = { "Open", "Done" }, id = function(event) return event.key end,
    associations = { parcel = { value = moontide.by "parcel", events = { "Early" } } },
    deadlines = { late = nothing },
    on = { Early = nothing, Done = function(saga) saga:complete() end, Open = function(saga, event)
      saga:associate("parcel", event.key)
      saga:deadline("late", "30d")
    end } },
}]]

-- Each piece of work, and the tables whose backlog it has to count or search. No other table may grow.
local UNDELIVERED = "consumer_undelivered_messages"
local WORK = {
  { "run", "--until-idle", grows = { [UNDELIVERED] = "a start reads the blocked keys",
    consumer_checkpoints = "MariaDB looks up the checkpoint of each such row",
    moontide_saga_associations = "a start checks their names", moontide_failure_traces = "the expiry visits each" } },
  { "status", grows = { [UNDELIVERED] = "counted", saga_deadlines = "counted", moontide_jobs = "counted",
    moontide_outbox_delays = "counted" } },
  { "events", "--key", "done-1" },
  { "read", "counts", "done-1", grows = { [UNDELIVERED] = "no index has the key" } },
  { "dead-letters", "--limit", "10", grows = { [UNDELIVERED] = "the total is counted" } },
}

dialect.servers(function(database)
  if database.oracle then return end -- no counters per table without the performance schema

  it("the rows that recurring work reads do not grow with backlogs and histories", function()
    local app = application.new { database = database, handlers = { ["spec.lua"] = HANDLERS },
      config = 'outbox = { relay = true }, lease = { duration = "1m" }, poll = {}' }
    finally(function() app:close() end)
    local last = 0
    local function append(count, types)
      local events = {}
      for n = last + 1, last + count do
        for _, name in ipairs(types) do
          events[#events + 1] = { type = name, aggregate_id = name == "Block" and "busy" or name:lower() .. "-" .. n,
            payload = ('{"parcel":"P%d"}'):format(n) }
        end
      end
      last = last + count
      app:append(events)
    end
    local function measure(added)
      append(added, { "Done", "Open", "Dead", "Block", "Early" })
      app:moontide("run", "--until-idle")
      rows_read.analyze(app)
      append(3, { "Done", "Open" })
      local reads = {}
      for i, work in ipairs(WORK) do
        reads[i] = rows_read.during(app, function() assert.is_true(app:moontide(unpack(work)).code ~= 2) end)
      end
      return reads
    end

    local small, large = measure(SMALL), measure(LARGE - SMALL)
    assert.equal(LARGE + 6, app:count "OUTBOX WHERE status = 'published'")
    assert.equal(3 * LARGE, app:count "CONSUMER_UNDELIVERED_MESSAGES")
    local grown = {}
    for i, work in ipairs(WORK) do
      assert.is_not_nil(next(large[i]))
      for name, rows in pairs(large[i]) do
        if rows > (small[i][name] or 0) + (LARGE - SMALL) / 2 and not (work.grows or {})[name] then
          grown[#grown + 1] = ("%s: %s %d -> %d"):format(work[1], name, small[i][name] or 0, rows)
        end
      end
    end
    assert.same({}, grown)
  end)
end)

dialect.only("mysql", function(database)
  if database.oracle then return end

  it("claiming leases reads rows in proportion to their number", function()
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
