-- /metrics, the alert rules and the dashboard.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local metrics = require "spec.support.metrics"
local process = require "spec.support.process"

local json = application.json
local ALERTS = process.read_file "examples/monitoring/alerts.yml"
local DASHBOARD = process.read_file "examples/monitoring/dashboard.json"
local MANUAL = process.read_file "docs/reference/metrics.md"

local HANDLERS = [[
local moontide = require "moontide"
return {
  moontide.publisher "out" { to = "stdout:" },
  moontide.inbox "in" { from = "http:", secret = "in" },
  moontide.event_type "Asked" { store = "typed", fields = { n = moontide.types.integer() } },
  moontide.listener "mail" { delivery = "deferred", on = { Asked = function() end } },
  moontide.saga "flow" { id = moontide.by "id", starts = { "Begun" }, deadlines = { late = function() end },
    on_error = "dead_letter", retry = { attempts = 2, delay = "1ms" },
    on = { Begun = function(saga, event, ctx)
      assert(event.payload.id ~= "bad")
      ctx:publish("out", "Sent", {})
      saga:deadline("late", "1h")
    end } },
}]]

local function begun(id) return { aggregate_type = "a", aggregate_id = id, type = "Begun", payload = { id = id } } end

local function promtool(app, words)
  local result = app:shell("promtool " .. words)
  assert.equal(0, result.code, result.out .. result.err)
end

dialect.each(function(database)
  describe("/metrics", function()
    local app, api

    local function serve(config)
      app = application.new { database = database, handlers = { ["spec.lua"] = HANDLERS },
        config = ('workers = 1, outbox = { relay = true }, secrets = { ["in"] = "whsec_%s" }, %s')
          :format(("a"):rep(32), config or "") }
      api = http.serve(app)
    end

    after_each(function()
      local stopped, problem = pcall(api.stop, api)
      app:close()
      assert(stopped, problem)
    end)

    it("counts the host's work across worker restarts, in a document that promtool accepts", function()
      serve()
      assert.equal(200, api:post("/v1/events", { begun "1", begun "2", begun "bad" }).code)
      assert.equal(404, api:get('/x"y').code)
      local expected = {
        ['events_handled_total{consumer="flow"}'] = 3, ['handler_failures_total{consumer="flow",class="error"}'] = 2,
        ['dead_letters{consumer="flow"}'] = 1, ['consumer_lag_events{consumer="flow"}'] = 0,
        ['consumer_status{consumer="flow",status="running"}'] = 1, ['deadlines{saga="flow"}'] = 2,
        ['outbox_attempts_total{publisher="out",result="sent"}'] = 2, ['outbox_pending{publisher="out"}'] = 0,
        ['http_requests_total{route="unmatched",code="404"}'] = 1, worker_restarts_total = 0, problems = 1,
        ['http_request_duration_seconds_bucket{route="POST /v1/events",le="+Inf"}'] = 1,
      }
      metrics.await(api, expected)
      process.signal(api.host:worker(), "KILL")
      expected.worker_restarts_total = 1
      local values = metrics.await(api, expected)
      assert.is_true(values['handler_duration_seconds_count{consumer="flow"}'] >= 4)
      assert.is_true(values['handler_retries_total{consumer="flow"}'] >= 1)

      -- Another program can stage messages under any publisher name.
      app.db:execute "UPDATE OUTBOX SET status = 'parked', outbox_route = 'é\"} 1\nx\\'"
      local _, text = metrics.await(api, { ['outbox_parked{publisher="é\\"} 1\\nx\\\\"}'] = 2 })
      app:write("scrape", text)
      promtool(app, "check metrics <scrape")
      for name in text:gmatch "# TYPE moontide_(%S+)" do assert.truthy(MANUAL:find("`" .. name .. "`"), name) end
      for name in (ALERTS .. DASHBOARD):gmatch "moontide_[%w_]+" do
        assert.truthy(text:find("\n" .. name .. "[ {]") or name == "moontide_saga_unanswered_steps"
          or name == "moontide_sagas_unresolved", name)
      end
    end)

    if database.name ~= "sqlite" then return end

    it("counts the sagas that only a person can settle", function()
      app = application.new { database = database, handlers = { ["spec.lua"] = [[local m = require "moontide"
        return m.saga "trip" { id = m.by "id", starts = { "Begun" }, steps = { { name = "book", timeout = "1h",
          pivot = true, retry = { delay = "1ms" },
          call = function(_, ctx) return ctx.attempt > 1 and m.reject "full" or error "timeout" end } } }]] } }
      api = http.serve(app)
      assert.equal(200, api:post("/v1/events", { begun "1", begun "2" }).code)
      metrics.await(api, { ['sagas_unresolved{saga="trip"}'] = 2 })
      assert.equal(1, api:post("/v1/sagas/trip/1/resolve", { note = "not booked" }).json.changed)
      metrics.await(api, { ['sagas_unresolved{saga="trip"}'] = 1 })
      assert.equal(404, api:post("/v1/sagas/trip/3/resolve", { note = "not booked" }).code)
      assert.equal(1, api:post("/v1/sagas/resolve", { state = "unresolved", note = "not booked" }).json.changed)
    end)

    it("reads no more of the database with ten times the events, nor does /v1/status #slow", function()
      app = application.new { handlers = { ["spec.lua"] = http.HANDLERS } }
      local function bytes_read(events)
        local lines = {}
        for i = 1, events do
          lines[i] = { aggregate_type = "counter", aggregate_id = "c" .. i, type = "Added", payload = { by = 1 } }
          lines[i] = json.encode(lines[i])
        end
        app:append(lines)
        app:moontide("run", "--until-idle")
        local function total()
          return tonumber(process.read_file("/proc/" .. api:pid() .. "/io"):match "rchar: (%d+)")
        end
        local function measure(path)
          api = http.serve(app) -- a new server has an empty page cache
          -- The first sample of the history reads the database too.
          process.wait_until(function() return api:get("/v1/history").json.samples[1] end, 30, "a sample")
          local before = total()
          assert.equal(200, api:get(path).code)
          local bytes = total() - before
          api:stop()
          return bytes
        end
        -- A commit of the host during the request makes SQLite read pages again.
        local function least(path) return math.min(measure(path), measure(path), measure(path)) end
        return least "/metrics" + least "/v1/status"
      end
      local small, large = bytes_read(500), bytes_read(4500)
      app:ok("pause", "totals")
      local backlog = bytes_read(4500) -- shows that reading events is detected
      assert.is_true(large < 1.5 * small and backlog > 3 * small, ("%d, %d, %d bytes"):format(small, large, backlog))
    end)

    it("reports a stalled consumer, as /v1/status and the command line do", function()
      serve 'lease = { duration = "10m" }, limits = { time = "5m" },'
      api:post("/v1/events", begun "1")
      metrics.await(api, { ['deadlines{saga="flow"}'] = 1, ['consumer_stalled{consumer="flow"}'] = 0 })
      -- The worker must not be stopped while it holds the write lock.
      local worker = api.host:worker()
      local lock = app.db:lock_for_writers()
      process.signal(worker, "STOP")
      finally(function() process.signal(worker, "CONT") end)
      lock:release()
      assert.equal(200, api:post("/v1/events", begun "2").code)
      local all, one, cli = api:send("GET", "/v1/status"), api:send("GET", "/v1/consumers/flow"), app:start "status"
      assert.not_matches("stalled", api:get("/v1/status?sample=false").body)
      assert.equal(1, metrics.scrape(api)['consumer_stalled{consumer="flow"}'])
      for _, text in ipairs { all:response().body, one:response().body, cli:wait().out } do
        assert.matches("flow.*stalled", text)
      end
      process.signal(worker, "CONT")
      metrics.await(api, { ['consumer_stalled{consumer="flow"}'] = 0 })
    end)
  end)
end)

describe("the monitoring example", function()
  local app

  before_each(function()
    app = application.new {}
    app:write("alerts.yml", ALERTS)
  end)
  after_each(function() app:close() end)

  it("has a valid configuration and valid dashboard queries", function()
    local rules = {}
    for i, panel in ipairs(json.decode(DASHBOARD).panels) do
      rules[i] = { record = "panel" .. i, expr = (panel.targets[1].expr:gsub("%$__rate_interval", "1m")) }
    end
    app:write("panels.yml", json.encode { groups = { { name = "panels", rules = rules } } })
    app:write("prometheus.yml", process.read_file "examples/monitoring/prometheus.yml")
    promtool(app, "check config prometheus.yml")
    promtool(app, "check rules panels.yml")
  end)

  it("fires each alert for its own condition only", function()
    local healthy = {
      ['consumer_status{status="running"}'] = "1+0", ['consumer_status{status="halted"}'] = "0+0",
      up = "1+0", rebuild_progress_ratio = "1+0", topic_end_position = "5+9", high_water_position = "0+9",
      consumer_stalled = "0+0", consumer_lag_seconds = "1+0", dead_letters = "0+0", outbox_oldest_seconds = "1+0",
      inbox_unavailable = "0+0", inbox_dead_letters = "0+0", deadline_overdue = "0+0", deadline_dead_letters = "0+0",
      worker_restarts_total = "9+0", jobs_failed = "0+0", jobs_blocked = "0+0", tables_locked = "0+0",
      ['jobs_pending{listener="mail"}'] = "3+0", ['events_handled_total{consumer="mail"}'] = "0+5",
      sagas_unresolved = "0+0",
    }
    local cases = {
      TableLocked = { tables_locked = "1+0" }, SagaUnresolved = { sagas_unresolved = "1+0" },
      Down = { up = "0+0" }, ConsumerHalted = { ['consumer_status{status="halted"}'] = "1+0" },
      ConsumerStalled = { consumer_stalled = "1+0" }, ConsumerLagging = { consumer_lag_seconds = "90+0" },
      DeadLetters = { dead_letters = "1+0" }, HighWaterMarkBlocked = { high_water_position = "0+0" },
      OutboxBacklog = { outbox_oldest_seconds = "400+0" }, InboxFailing = { inbox_unavailable = "1+0" },
      SagaStuck = { deadline_overdue = "1+0" }, WorkersRestarting = { worker_restarts_total = "0+1" },
      JobsFailed = { jobs_failed = "1+0" }, JobsStalled = { ['events_handled_total{consumer="mail"}'] = "5+0" },
    }
    local tests = {}
    local function add(changes, expected)
      local series = {}
      for name, values in pairs(healthy) do
        series[#series + 1] = { series = name == "up" and 'up{job="moontide"}' or "moontide_" .. name,
          values = (changes[name] or values) .. "x10" }
      end
      tests[#tests + 1] = { interval = "1m", input_series = series, promql_expr_test = {
        { expr = 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time = "10m", exp_samples = expected } } }
    end
    add { consumer_lag_seconds = "90+0", rebuild_progress_ratio = "0.5+0" }
    for name in ALERTS:gmatch "alert: Moontide(%w+)" do
      add(cases[name], { { labels = ('{alertname="Moontide%s"}'):format(name), value = 1 } })
    end
    app:write("tests.yml", json.encode { rule_files = { "alerts.yml" }, tests = tests })
    promtool(app, "test rules tests.yml")
  end)
end)
