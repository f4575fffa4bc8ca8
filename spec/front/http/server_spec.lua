-- The HTTP server: access, limits and supervision.
-- Tags: #wide
local application = require "spec.support.application"
local http = require "spec.support.http"
local process = require "spec.support.process"
local socket = require "socket"

local TOKENS = [[admin = { token = "s3cret-all", tokens = {
  no_read = { token = "s3cret-no-read", scopes = { "write", "operate" } },
  no_write = { token = "s3cret-no-write", scopes = { "read", "operate" } },
  no_forget = { token = "s3cret-no-forget", scopes = { "read", "write", "operate" } },
  no_operate = { token = "s3cret-no-operate", scopes = { "read", "write" } } } }]]

describe("the HTTP server", function()
  local app, api

  local function serve(config)
    app:configure(config or "")
    api = http.serve(app)
  end

  -- Fills two places with a stream and a wait, and returns them with the response to a further wait. The server may
  -- read connections in any order, so either of the waits can be the refused one.
  local function fill()
    local stream, path = api:stream "", "/v1/read-models/totals/A?wait=9&timeout=60s"
    local waiter, refused = api:send("GET", path), api:send("GET", path)
    if socket.select({ waiter.tcp, refused.tcp }, nil, 120)[waiter.tcp] then waiter, refused = refused, waiter end
    local response = refused:response()
    assert.equal("urn:moontide:problem:overloaded", (response.json or {}).type, api.host:err())
    return stream, waiter, response
  end

  before_each(function() app, api = application.new { handlers = { ["spec.lua"] = http.HANDLERS } }, nil end)
  after_each(function()
    local stopped, problem = pcall(function() return api and api:stop() end)
    app:close()
    assert(stopped, problem)
  end)

  it("requires a token with the right scope on every route", function()
    serve(TOKENS .. ', log = { level = "debug" }')
    api.token = "s3cret-all"
    local public = { ["/livez"] = true, ["/readyz"] = true, ["/inbox/{name}"] = true, ["/v1/session"] = true }
    local count = 0
    for pattern, methods in pairs(api:get("/openapi.json").json.paths) do
      for method, operation in pairs((public[pattern] or pattern:find "/commands/counter/") and {} or methods) do
        local scope = operation.security[1].token[1]
        local function code(token, origin)
          return api:send(method:upper(), (pattern:gsub("%b{}", "x")), nil,
            { Authorization = token and "Bearer " .. token, Origin = origin }):response().code
        end
        assert.equal(method == "get", scope == "read", pattern)
        assert.same({ 401, 401, 401, 403, 403 }, { code(false), code "", code "s3cret-al",
          code("s3cret-no-" .. scope), code("s3cret-all", "http://other.example") }, pattern)
        assert.is_true(({ [200] = true, [400] = true, [404] = true, [409] = true })[code "s3cret-all"], pattern)
        count = count + 1
      end
    end
    assert.is_true(count > 30)
    api.token = "s3cret-no-write"
    assert.equal("PAUSED", api:post("/v1/consumers/totals/pause").json.state)
    api:logged "POST /v1/consumers/totals/pause returned 200[^\n]*caller=no_write"
    api.token = nil
    assert.same({ 200, 200 }, { api:get("/livez").code, api:get("/readyz").code })
    assert.not_matches("s3cret", api.host:err() .. app:ok "check" .. app:ok("check", "--json"))
  end)

  it("answers each health route without a token", function()
    serve(TOKENS)
    api.token = nil
    for _, path in ipairs { "/livez", "/healthz", "/healthz?verbose", "/readyz" } do
      local response = api:get(path)
      assert.same({ 200, { status = "ok" } }, { response.code, response.json }, path)
    end
  end)

  it("refuses a foreign Host, a foreign Origin and form posts without a token", function()
    serve()
    for host, code in pairs { localhost = 200, ["[::1]:80"] = 200, ["other.example"] = 403,
      ["127.0.0.1.a.b"] = 403, ["localhost.a.b"] = 403, ["["] = 403 } do
      assert.equal(code, api:get("/v1/status", { Host = host }).code, host)
    end
    for origin, code in pairs { [api.url] = 200, ["http://127.0.0.1:1"] = 403, null = 403 } do
      assert.equal(code, api:post("/v1/events", http.added "A", { Origin = origin }).code, origin)
    end
    for _, media in ipairs { "text/plain", "text/plain; application/json", false } do
      assert.equal(415, api:post("/v1/events", http.added "A", { ["Content-Type"] = media }).code)
    end
    assert.equal(1, #app:events())
  end)

  it("does not start with an unusable configuration", function()
    app:configure 'admin = { tokens = { a = { token = "t", scopes = { "metrics:x" } } } }'
    assert.matches("'metrics:x' is not one of", app:fails(78, "run"), 1, true)
    for config, part in pairs {
      ['listen = "0.0.0.0:0"'] = "admin.token",
      ['listen = "127.0.0.1:0", cors_origins = { "https://a.example" }'] = "needs admin.token",
      ['listen = "127.0.0.1:0", token = "t", cors_origins = { "*" }'] = "without a path or wildcard",
      ['listen = "127.0.0.1:0", token = "t", cors_origins = { "https://a.example/" }'] = "without a path",
      ['listen = "127.0.0.1:99999"'] = "expected an address",
      ['listen = "127.0.0.1:0", tokens = { a = { token = env "UNSET", scopes = { "read" } } }'] = "admin.tokens.a",
      ['listen = "127.0.0.1:0", tls = { certificate = "moontide.conf.lua", key = "moontide.conf.lua" }'] = "PEM",
    } do
      app:configure("admin = { " .. config .. " }")
      assert.matches(part, app:fails(78, "run"), 1, true)
    end
    assert.matches("worker processes", app:fails(64, "run", "--workers", "0"))
    app:ok("run", "--until-idle")
    serve()
    assert.matches("cannot listen", app:fails(75, "run", "--listen", "127.0.0.1:" .. api.port))
  end)

  it("serves TLS under a base path", function()
    assert.equal(0, app:shell([[openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=spec \
      -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out cert.pem]]).code)
    serve 'admin = { base_path = "/tide", tls = { certificate = "cert.pem", key = "key.pem" } }'
    assert.matches('"ok"', app:exec("curl", "-s", "--cacert", "cert.pem", api.url .. "/tide/readyz").out)
    assert.matches("404", app:exec("curl", "-s", "--cacert", "cert.pem", api.url .. "/readyz").out)
  end)

  it("serves a Unix socket, also after a crash left its file", function()
    for _, signal in ipairs { "KILL", "TERM" } do
      local host = app:start("run", "--listen", "unix:api.sock")
      local function curl() return app:exec("curl", "-sf", "--unix-socket", "api.sock", "http://localhost/readyz") end
      process.wait_until(function() return curl().code == 0 end, 30, function() return host:err() end)
      host:signal(signal)
      host:wait()
      process.wait_until(function() return curl().code == 7 end, 30, "a refused connection")
    end
    assert.equal(1, app:exec("test", "-e", "api.sock").code)
  end)

  it("refuses oversized and malformed requests", function()
    serve 'admin = { max_body = "1KiB" }'
    assert.equal(413, api:post("/v1/events", nil, { ["Content-Length"] = "99999999999" }).code)
    assert.equal(413, api:post("/v1/events", "800\r\n" .. (" "):rep(2048) .. "\r\n0\r\n\r\n",
      { ["Content-Length"] = false, ["Transfer-Encoding"] = "chunked" }).code)
    assert.equal(413, api:post("/v1/events", app:shell("printf '%9000s' '' | gzip").out).code)
    assert.equal(431, api:get("/v1/status", { Padding = ("x"):rep(40000) }).code)
    for _, body in ipairs { "{", "[]", '{"key":null,"all":true}', '{"all":1}', '{"kye":"a"}', '{"key":"\\u0000"}' } do
      assert.equal(400, api:post("/v1/dead-letters/delete", body).json.status, body)
    end
    for _, query in ipairs { "limit=1001", "limit=x", "type=%ff", "%ff=1", "type=a&type=b" } do
      assert.equal(400, api:get("/v1/sagas?" .. query).json.status, query)
    end
    assert.equal("POST", api:get("/v1/emit").headers.allow)
    assert.equal(404, api:get("/v1/consumers/nobody").json.status)
    assert.equal(0, api:connect("nonsense\r\n\r\n"):response().code % 400)
  end)

  it("answers a client that sends its whole body before it reads", function()
    serve 'admin = { max_body = "1KiB", token = "t" }'
    local body = (" "):rep(12 * 2 ^ 20)
    for code, headers in pairs {
      [401] = {},
      [413] = { Authorization = "Bearer t" },
      [431] = { Padding = ("x"):rep(200000) },
    } do
      local connection = api:send("POST", "/v1/events", body, headers)
      assert.same({ true, code }, { connection.sent, connection:response().code })
    end
    local chunked = api:send("POST", "/v1/events", ("%x\r\n%s\r\n0\r\n\r\n"):format(#body, body),
      { Authorization = "Bearer t", ["Content-Length"] = false, ["Transfer-Encoding"] = "chunked" })
    assert.same({ true, 413 }, { chunked.sent, chunked:response().code })
  end)

  it("answers every write with large headers, and stores only the accepted ones", function()
    serve()
    local accepted = 0
    for _, header in ipairs { { "Cookie", "s=", "x" }, { "Padding", "", "x" }, { "Cookie", "", "a=b; " } } do
      for size = 1000, 41000, 1975 do
        local value = header[2] .. header[3]:rep(size / #header[3])
        local code = api:post("/v1/events", http.added "A", { [header[1]] = value }).code
        assert.equal(size < (#header[3] == 1 and 32700 or 2000) and 200 or 431, code, size)
        accepted = accepted + (code == 200 and 1 or 0)
      end
    end
    assert.equal(accepted, #app:events())
  end)

  it("ends the waits and streams of clients that have left", function()
    serve "admin = { max_requests = 2 }"
    for round = 1, 2 do
      local stream, waiter, refused = fill()
      assert.equal(503, refused.code)
      stream.tcp:close()
      waiter.tcp:close()
      process.wait_until(function()
        local body = api:get("/metrics").body
        return body:find('{route="GET /v1/events",[^}]*} ' .. round) and body:find('"408"} ' .. round .. "\n")
      end, 30, function() return api:get("/metrics").body end)
      assert.equal(504, api:get("/v1/read-models/totals/A?wait=9&timeout=1ms").code)
    end
  end)

  it("keeps connections free for operators", function()
    serve "admin = { max_connections = 8 }"
    local held = {}
    for i = 1, 7 do held[i] = api:stream "" end
    assert.equal("urn:moontide:problem:overloaded", api:get("/v1/read-models/totals").json.type)
    held[8] = api:connect ""
    assert.equal(200, api:get("/v1/status").code)
    for _, connection in ipairs(held) do connection.tcp:close() end
  end)

  it("closes connections that trickle their request", function()
    serve 'admin = { timeout = "1s" }'
    for _, slow in ipairs { api:connect "GET /livez HTTP/1.1\r\nX: ",
      api:send("POST", "/v1/events", nil, { ["Content-Length"] = 100000 }) } do
      assert.is_true(process.wait_until(function() return not slow.tcp:send "x" end, 30, "a closed connection"))
    end
  end)

  it("answers 503 when it is full, and ends streams and waits when it stops", function()
    serve "admin = { max_requests = 2 }"
    local stream, waiter, refused = fill()
    assert.equal(200, api:get("/livez").code)
    assert.same({ 503, "1" }, { refused.code, refused.headers["retry-after"] })
    for _, path in ipairs { "/v1/status", "/metrics", "/readyz", "/v1/read-models/totals" } do
      assert.equal(200, api:get(path).code, path)
    end
    assert.equal(200, api:post("/v1/consumers/totals/pause").code)
    assert.equal(200, api:post("/v1/emit", { type = "Other", payload = 1 }).code)
    api:stop()
    assert.is_nil(stream:event())
    assert.matches("stopping", waiter:response().json.detail)
  end)

  it("runs the live scripts, whatever is on disk", function()
    serve()
    local function reason() return api:post("/v1/commands/counter/A/add", { by = -1 }).json.reason end
    app:write("handlers/spec.lua", "return {")
    assert.equal(409, api:post("/v1/scripts/reload").code)
    local former = api:pid()
    process.signal(former, "KILL")
    api:restarted(former)
    assert.equal("negative", reason())
    app:write("handlers/spec.lua", (http.HANDLERS:gsub("negative", "below zero")))
    local version = api:post("/v1/scripts/reload").json[1].version
    assert.equal("below zero", reason())
    assert.equal(version, api:get("/v1/scripts").json.version)
  end)

  it("keeps serving and applying while a command loops", function()
    serve 'limits = { time = "10m" }'
    local spinning = api:send("POST", "/v1/commands/counter/A/spin")
    api:logged "spinning"
    assert.equal(200, api:get("/livez").code)
    assert.equal(200, api:post("/v1/commands/counter/B/add", { by = 2 }).code)
    assert.equal(2, api:get("/v1/read-models/totals/B?wait=1&timeout=60s").json.state.total)
    api.host:stop()
    assert.equal(0, spinning:response().code)
  end)

  it("restarts when a compiled command cannot be interrupted #slow", function()
    serve 'jit = true, limits = { time = "1s" }'
    local former = api:pid()
    assert.equal(0, api:post("/v1/commands/counter/A/spin").code)
    api:restarted(former)
    assert.matches("is restarted", api.host:err(), 1, true)
    assert.equal(200, api:get("/readyz").code)
  end)
end)
