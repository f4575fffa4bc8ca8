-- Narrow scopes, stream tickets and CORS.
-- Tags: #wide
local application = require "spec.support.application"
local http = require "spec.support.http"
local process = require "spec.support.process"

local SCOPES = { "read", "read-models", "read-models:totals", "events", "events:counter", "metrics", "write",
  "write:counter", "commands", "commands:counter", "commands:other", "history", "history:totals", "events:other" }
local ORIGIN = "https://shop.example"

describe("access to the HTTP server", function()
  local app, api

  local function as(scope) return { Authorization = "Bearer token-of-" .. scope } end
  local function other(id)
    return { aggregate_type = "other", aggregate_id = id, type = "Added", payload = { by = 1 } }
  end

  lazy_setup(function()
    local tokens = {}
    for i, scope in ipairs(SCOPES) do
      tokens[i] = ('t%d = { token = "token-of-%s", scopes = { "%s" } }'):format(i, scope, scope)
    end
    app = application.new { handlers = { ["spec.lua"] = http.HANDLERS:gsub('"totals" {', "%0 topic = true,") },
      config = ('admin = { cors_origins = { %q }, tokens = { %s } }'):format(ORIGIN, table.concat(tokens, ", ")) }
    api = http.serve(app)
    assert.equal(200, api:post("/v1/events", { other "O", http.added "A" }, as "write").code)
  end)
  lazy_teardown(function()
    api:stop()
    app:close()
  end)

  it("allows each route to exactly its scopes", function()
    for _, case in ipairs {
      { "/v1/read-models/totals/A?wait=2&timeout=60s", "read read-models read-models:totals" },
      { "/v1/read-models/sum", "read read-models" },
      { "/v1/read-models/-?projection=sum", "read read-models" },
      { "/v1/projections/totals/wait?position=1&timeout=60s", "read read-models read-models:totals" },
      { "/v1/projections/sum/wait?position=1&timeout=60s", "read read-models" },
      { "/v1/read-models/totals/A/history", "read history history:totals" },
      { "/v1/read-models/totals/A/at/2", "read history history:totals" },
      { "/v1/read-models/-/all/history?projection=sum", "read history" },
      { "/v1/read-models/sum/all/at/2", "read history" },
      { "/v1/aggregates/counter/A", "read events events:counter" },
      { "/v1/events", "read events events:counter events:other" },
      { "/v1/events/ticket", "read events events:counter events:other" },
      { "/v1/events?topic=event-capture", "read events" },
      { "/v1/events?topic=read-model:totals", "read read-models read-models:totals events" },
      { "/v1/events/search", "read" },
      { "/metrics", "read metrics" },
      { "/v1/status", "read" },
      { "/v1/dead-letters", "read" },
      { "/v1/scripts/source?file=handlers/spec.lua", "read" },
      { "/v1/session", table.concat(SCOPES, " ") },
      { "/v1/commands/counter/B/nothing", "write write:counter commands commands:counter", {} },
      { "/v1/events", "write write:counter", http.added "B" },
      { "/v1/events", "write", { http.added "B", other "P" } },
      { "/v1/emit", "write", { type = "Other", payload = 1 } },
      { "/v1/consumers/totals/pause", "", {} },
    } do
      local allowed = {}
      for _, scope in ipairs(SCOPES) do
        local response = api:send(case[3] and "POST" or "GET", case[1], case[3], as(scope)):response()
        if response.code == 200 then
          allowed[#allowed + 1] = scope
        else
          assert.equal("urn:moontide:problem:missing-scope", response.json.type, response.body)
        end
      end
      assert.equal(case[2], table.concat(allowed, " "), case[1])
    end
    assert.same({ caller = "t5", scopes = { "events:counter" } }, api:get("/v1/session", as "events:counter").json)
  end)

  it("shows only the events of the token's aggregates, also through its tickets", function()
    assert.equal("O", api:get("/v1/events?limit=1", as "events").json.events[1].key)
    assert.equal("A", api:get("/v1/events?limit=1", as "events:counter").json.events[1].key)
    local function open(scope)
      return api:stream(api:get("/v1/events/ticket?start=end", as(scope)).json.url:match "%?(.*)")
    end
    local all, narrow = open "events", open "events:counter"
    assert.equal(200, api:post("/v1/events", { other "Q", http.added "C" }, as "write").code)
    assert.same({ "Q", "C" }, { all:event().key, narrow:event().key })
    assert.matches("^%d+$", narrow.start)
  end)

  it("limits a ticket to one stream, within the token's scopes", function()
    local function url(scope) return api:get("/v1/events/ticket?aggregate_type=counter&key=17", as(scope)) end
    local ticket = url("events").json.url
    local stream = api:stream(ticket:match "%?(.*)")
    assert.equal(200, api:post("/v1/events", { other "17", http.added "17" }, as "write").code)
    assert.equal("counter", stream:event().aggregate_type)
    for _, path in ipairs { ticket, url("events:counter").json.url } do
      local events = api:get(path).json.events
      assert.same({ 1, "counter" }, { #events, events[1].aggregate_type })
    end
    assert.equal(401, api:get((ticket:gsub("=counter", "=other"))).code)
    assert.equal(403, url("events:other").code)
    assert.equal(403, api:get("/v1/events?aggregate_type=counter", as "events:other").code)
    assert.equal(400, api:get("/v1/events?aggregate_type=counter&topic=event-capture", as "events").code)
  end)

  it("does not tell a writer whose command has a reused key", function()
    local function send(id, scope)
      local headers = as(scope)
      headers["Idempotency-Key"] = "shared"
      return api:post("/v1/commands/counter/" .. id .. "/nothing", {}, headers)
    end
    assert.equal(200, send("private", "write").code)
    local refused = send("mine", "commands:counter").json
    assert.equal("urn:moontide:problem:id-reused", refused.type)
    assert.not_matches("private", refused.detail)
  end)

  it("accepts a ticket only for its filters, and only until it expires", function()
    local issued = api:get("/v1/events/ticket?key=A&type=Added&type=a%26b+c", as "events").json
    assert.not_matches("token%-of", issued.url)
    assert.equal("A", api:get(issued.url).json.events[1].key)
    assert.equal(0, #api:get(issued.url .. "&after=2").json.events)
    for _, url in ipairs { issued.url:gsub("key=A&", ""), issued.url .. "&type=Other", issued.url .. "x",
      issued.url:gsub("key=A", "key=O"), (issued.url:gsub("ticket=%d", "ticket=9")) } do
      assert.equal("urn:moontide:problem:invalid-ticket", api:get(url).json.type, url)
    end
    assert.equal(401, api:get((issued.url:gsub("events", "events/ticket"))).code)
    assert.equal(401, api:get("/v1/status", { Authorization = "Bearer " .. issued.ticket }).code)
    assert.equal(400, api:get("/v1/events/ticket?ttl=2h", as "events").code)
    local brief = api:get("/v1/events/ticket?ttl=1ms", as "events").json.url
    process.wait_until(function() return api:get(brief).code == 401 end, 30, "an expired ticket")
  end)

  it("serves the pages of allowed origins, and static files to every origin", function()
    local function preflight(origin)
      return api:send("OPTIONS", "/v1/events", nil,
        { Origin = origin, ["Access-Control-Request-Headers"] = "authorization,idempotency-key" }):response()
    end
    local allowed = preflight(ORIGIN)
    assert.same({ 204, ORIGIN, "authorization,idempotency-key" },
      { allowed.code, allowed.headers["access-control-allow-origin"], allowed.headers["access-control-allow-headers"] })
    assert.is_nil(preflight(ORIGIN .. ".other").headers["access-control-allow-origin"])
    local refused = api:get("/v1/status", { Origin = ORIGIN })
    assert.same({ 401, ORIGIN }, { refused.code, refused.headers["access-control-allow-origin"] })
    local written = api:post("/v1/events", http.added "D", { Origin = ORIGIN, Authorization = "Bearer token-of-write" })
    assert.matches("Moontide-Position", written.headers["access-control-expose-headers"], 1, true)
    for path, code in pairs { ["/"] = 200, ["/console/main.js"] = 200, ["/healthz"] = 403, ["/v1/session"] = 403 } do
      assert.equal(code, api:get(path, { Origin = "http://localhost:8080" }).code, path)
    end
  end)
end)
