-- Slow and abandoned queries do not harm other requests, or SQLite's log.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local proxy = require "spec.support.proxy"
local socket = require "socket"

local MIB = 1024 * 1024
local QUERIES = [[
local moontide = require "moontide"
local N = { n = moontide.types.integer() }
return {
  -- It is quick with the argument that a deployment tries.
  moontide.query "slow" { args = N, fields = N, time_limit = "60s", sql = {
    postgres = "SELECT 1 AS n FROM pg_sleep(:n - 1)",
    mysql = "SELECT SLEEP(:n - 1) AS n",
    sqlite = "WITH RECURSIVE s (i) AS (SELECT 1 UNION ALL SELECT i FROM s WHERE :n > 1) SELECT count(*) AS n FROM s",
  } },
  moontide.query "page" { fields = N, max_rows = 1, sql = "SELECT 1 AS n UNION ALL SELECT 2" },
}]]

local app, api, clients

local function prepare(database, config)
  if database.jdbc then database.skip "cannot interrupt an abandoned statement" end
  app = application.new { database = database, config = config,
    handlers = { ["a.lua"] = http.HANDLERS, ["q.lua"] = QUERIES } }
  clients = {}
end

local function serve(database, config)
  prepare(database, config)
  api = http.serve(app)
end

local function ask(count, seconds)
  for _ = 1, count do clients[#clients + 1] = api:send("GET", "/v1/queries/slow?n=" .. (seconds or 600)) end
end

local function next_answer()
  local sockets = {}
  for i, client in ipairs(clients) do sockets[i] = client.tcp end
  local ready = socket.select(sockets, nil, 100)
  for i, tcp in ipairs(sockets) do
    if ready[tcp] then return table.remove(clients, i):response() end
  end
  error "no query was answered"
end

local function leave()
  for _, client in ipairs(clients) do client.tcp:close() end
  clients = {}
end

local function command() return api:post("/v1/commands/counter/A/add", { by = 1 }).code end

after_each(function()
  if not app then return end
  leave()
  app:close()
  app = nil
end)

dialect.each(function(database)
  it("queued queries leave room for commands, and end when their clients leave", function()
    serve(database, "admin = { max_requests = 10 }")
    ask(11)
    assert.matches("admin.max_requests", next_answer().json.detail)
    assert.same({ 200, 200 }, { command(), api:get("/readyz").code })
    for _, client in ipairs(clients) do client.tcp:shutdown "send" end
    for _, client in ipairs(clients) do
      assert.equal(1, #socket.select({ client.tcp }, nil, 40), "a query runs on towards its time limit")
    end
    leave()
    for _ = 1, 5 do assert.equal(200, api:get("/v1/queries/page").code) end
    api:stop()
  end)
end)

dialect.only("postgres", function(database)
  it("a command displaces a queued query from the last connection", function()
    serve(database, "admin = { max_connections = 16 }")
    ask(15)
    assert.matches("14 requests are in progress", next_answer().json.detail)
    assert.same({ 200, 200 }, { command(), api:get("/readyz").code })
    assert.matches("the place of this queued query", next_answer().json.detail)
  end)

  it("a query is queued for 60 seconds at most, which do not count for its time limit #slow", function()
    serve(database)
    ask(9, 36)
    local codes = {}
    for i = 1, 9 do codes[i] = next_answer().code end
    table.sort(codes)
    assert.same({ 200, 200, 200, 200, 200, 200, 200, 200, 503 }, codes)
  end)

  it("a page that omits its last row sends no cancel request", function()
    prepare(database)
    local proxied = proxy.start(app, {})
    api = http.serve(app, "--database", proxied.url)
    for _ = 1, 40 do assert.is_true(api:get("/v1/queries/page").json.truncated) end
    local connections = 0
    for _, event in ipairs(proxied:trace()) do connections = math.max(connections, event.connection or 0) end
    assert.is_true(connections > 0 and connections < 40, connections .. " connections")
  end)
end)

dialect.only("sqlite", function(database)
  local function log_size() return tonumber(app:shell("stat -c %s moontide.db-wal").out) end
  local function fill_log()
    app.db:execute(("CREATE TABLE filling AS SELECT zeroblob(%d)"):format(100 * MIB))
  end

  it("a long log is trimmed between the running queries and the next one", function()
    serve(database)
    ask(1)
    assert.equal(200, api:get("/v1/queries/page").code)
    fill_log()
    local held = api:send("GET", "/v1/queries/page")
    assert.equal(200, command())
    assert.is_true(log_size() > 100 * MIB)
    leave()
    assert.equal(200, held:response().code)
    assert.is_true(log_size() <= 64 * MIB)
  end)

  it("queries still overlap while another program keeps the log long #slow", function()
    serve(database)
    local reader = app.db:hold_snapshot()
    fill_log()
    ask(1)
    for _ = 1, 3 do assert.equal(200, api:get("/v1/queries/page").code) end
    assert.equal(0, #socket.select({ clients[1].tcp }, nil, 0))
    assert.is_true(log_size() > 100 * MIB)
    reader.release()
  end)
end)
