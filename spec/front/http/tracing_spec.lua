-- Spans and their export. A webhook sink stands in for the collector.
-- Tags: #wide
local application = require "spec.support.application"
local broker = require "spec.support.broker"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local metrics = require "spec.support.metrics"
local process = require "spec.support.process"
local webhook_sink = require "spec.support.webhook_sink"

local json = application.json
local TRACE, CALLER = ("1a"):rep(16), ("2b"):rep(8)
local PARENT = ("00-%s-%s-01"):format(TRACE, CALLER)

local HANDLERS = [[
local moontide = require "moontide"
return {
  moontide.aggregate "order" { apply = { Placed = function() end },
    commands = { place = function() return moontide.event("Placed", { id = "private" }) end } },
  moontide.publisher "out" { to = "redis:%s" },
  moontide.inbox "in" { from = "redis:%s" },
  moontide.saga "flow" { id = function() return "1" end, starts = { "Placed" },
    on = { Placed = function(saga) saga:deadline("soon", "1ms") end },
    deadlines = { soon = function(_, _, ctx) ctx:publish("out", "Pay", {}) end } },
  moontide.listener "pay" { source = "event-capture", start = "beginning",
    on = { Pay = function(_, ctx) ctx:emit("Paid", {}) end } },
  moontide.listener "mail" { source = "event-capture", start = "beginning",
    on_error = "dead_letter", retry = { attempts = 1 },
    on = { Paid = function() error('"<b>\n\\' .. ("é"):rep(900)) end } },
}]]

local app, api, sink

local function open(options)
  app, api = application.new(options), nil
  sink = webhook_sink(app)
end

local function close()
  local stopped, problem = pcall(function() return api and api:stop() end)
  app:close()
  assert(stopped, problem)
end

local function traced(env)
  env.OTEL_EXPORTER_OTLP_ENDPOINT, env.OTEL_BSP_SCHEDULE_DELAY = sink.url, "20"
  return { env = env }
end

local function spans()
  local list = {}
  for _, request in ipairs(sink:requests()) do
    for _, span in ipairs(json.decode(request.body).resourceSpans[1].scopeSpans[1].spans) do list[#list + 1] = span end
  end
  return list
end

local function added(traceparent)
  return { aggregate_type = "counter", aggregate_id = "1", type = "Added", payload = { by = 1 },
    metadata = traceparent and { traceparent = traceparent } }
end

dialect.each(function(database)
  describe("a trace", function()
    local redis

    lazy_setup(function() redis = broker.start "redis" end)
    lazy_teardown(function() redis:stop() end)
    after_each(close)

    local function place(options)
      local topic = redis:new_name()
      open { database = database, config = redis:config(), handlers = { ["a.lua"] = HANDLERS:format(topic, topic) } }
      api = http.serve(app, options and traced(options) or {})
      assert.equal(200, api:post("/v1/commands/order/a%22b/place", {}, { traceparent = PARENT }).code)
      metrics.await(api, { ['dead_letters{consumer="mail"}'] = 1 })
      api:stop()
    end

    it("follows a request through a command, a saga, a broker and an inbox", function()
      place { OTEL_SERVICE_NAME = "shop", OTEL_EXPORTER_OTLP_HEADERS = "a=1, Authorization = Basic%20x==" }
      local by_id, path, span = {}, {}, nil
      for _, each in ipairs(spans()) do
        assert.equal(TRACE, each.traceId)
        assert.is_true(math.abs(tonumber(each.startTimeUnixNano) / 1e9 - os.time()) < 3600)
        by_id[each.spanId] = each
        if each.name == "process mail" then span = each end
      end
      assert.equal(2, span.status.code)
      assert.matches('"<b>\n\\é.*é%.%.%.$', span.status.message)
      while span.parentSpanId ~= CALLER do
        span = by_id[span.parentSpanId]
        assert.is_nil(span.status)
        table.insert(path, 1, span.name)
      end
      assert.same({ "POST /v1/commands/{aggregate}/{id}/{name}", "command order", "process flow", "process flow",
        "send out", "receive in", "process pay" }, path)
      for _, request in ipairs(sink:requests()) do
        assert.same({ "/v1/traces", "Basic x==" }, { request.path, request.headers.authorization })
        assert.matches('"service.name","value":{"stringValue":"shop"}', request.body)
        assert.not_matches("private", request.body)
      end
    end)

    it("passes unchanged through a host that does not trace", function()
      place()
      assert.equal(PARENT, app:events("--topic", "event-capture", "--type", "Paid")[1].metadata.traceparent)
    end)
  end)
end)

describe("tracing", function()
  before_each(function() open { handlers = { ["a.lua"] = [[
    return require("moontide").projection "p" { on = { Added = function(state) state.seen = true end } }]] } } end)
  after_each(close)

  it("replaces an invalid context, respects an unsampled one, and keeps retries idempotent", function()
    api = http.serve(app, traced {})
    local unsampled = PARENT:sub(1, -2) .. "0"
    api:post("/v1/events", added(), { traceparent = unsampled })
    local invalid = { false, '"', PARENT:upper(), PARENT .. "-x", "ff" .. PARENT:sub(3), (PARENT:gsub("2b", "00")) }
    for i, header in ipairs(invalid) do
      local response = api:post("/v1/events", added(), { traceparent = header, ["Idempotency-Key"] = "k" })
      assert.equal(i > 1 and 1 or 0, response.json.repeated, response.body)
    end
    local other = added(PARENT)
    other.metadata.user = "x"
    assert.equal(409, api:post("/v1/events", other, { ["Idempotency-Key"] = "k" }).code)
    metrics.await(api, { ['trace_spans_total{result="exported"}'] = #invalid + 2 })
    for _, span in ipairs(spans()) do assert.not_equal(TRACE, span.traceId:lower()) end
    assert.equal(unsampled, app:events()[1].metadata.traceparent)
  end)

  it("samples by trace id, and skips rebuilds", function()
    app:append { json.encode(added(PARENT)), json.encode(added((PARENT:gsub("1a", "ee")))), json.encode(added()) }
    app:ok("run", "--until-idle", traced { OTEL_TRACES_SAMPLER = "traceidratio", OTEL_TRACES_SAMPLER_ARG = "0.75" })
    app:ok("rebuild", "p")
    assert.equal(3, json.decode(app:ok("run", "--until-idle", "--json", traced {})).applied)
    assert.same({ 1, TRACE }, { #spans(), spans()[1].traceId })
  end)

  it("is turned off by an invalid setting, whose value is not logged", function()
    for _, name in ipairs { "EXPORTER_OTLP_HEADERS", "EXPORTER_OTLP_PROTOCOL", "EXPORTER_OTLP_TRACES_ENDPOINT",
      "TRACES_SAMPLER", "BSP_MAX_QUEUE_SIZE" } do
      app:append { json.encode(added(PARENT)) }
      local result = app:expect(0, "run", "--until-idle", traced { ["OTEL_" .. name] = "k=secret%0D%0Ax: y" })
      assert.matches("tracing is off: OTEL_" .. name, result.err)
      assert.not_matches("secret", result.err)
    end
    assert.same({}, spans())
  end)

  it("counts and logs the spans that the collector rejects in a successful response", function()
    sink:answer { ["*"] = { 200, '{"partialSuccess":{"rejectedSpans":"1","errorMessage":"key-4711 is over quota"}}' } }
    api = http.serve(app, traced { OTEL_EXPORTER_OTLP_HEADERS = "Authorization=Bearer%20key-4711" })
    app:append { json.encode(added(PARENT)) }
    metrics.await(api, { ['trace_spans_total{result="dropped"}'] = 1 })
    assert.matches("the collector rejected 1 of 1 spans: *** is over quota", api.host:err(), 1, true)
    assert.equal(1, #sink:requests())
  end)

  for _, answer in ipairs { "hang", 503 } do
    it("keeps one queue and one request while the collector answers " .. answer, function()
      sink:answer { ["*"] = answer }
      api = http.serve(app, traced { OTEL_BSP_MAX_QUEUE_SIZE = "10", OTEL_EXPORTER_OTLP_TIMEOUT = "0" })
      local lines = { json.encode(added(PARENT)) }
      app:append(lines)
      sink:wait(1)
      for i = 2, 500 do lines[i] = lines[1] end
      app:append(lines)
      metrics.await(api, { ['events_handled_total{consumer="p"}'] = 501,
        ['trace_spans_total{result="dropped"}'] = 490 })
      sink:answer {}
      metrics.await(api, { ['trace_spans_total{result="exported"}'] = 11 })

      -- The collector cannot prevent a clean stop either.
      sink:answer { ["*"] = answer }
      local before = #sink:requests()
      app:append { lines[1] }
      process.wait_until(function() return #sink:requests() > before end, 60, "an export")
      api:stop()
      assert.matches("cannot export spans", api.host:err())
    end)
  end
end)
