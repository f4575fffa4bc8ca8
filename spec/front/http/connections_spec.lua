-- The database connections that the HTTP server's threads share.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"

local READ, ADD = "/v1/read-models/totals/A", "/v1/commands/counter/A/add"

dialect.servers(function(database)
  local postgres = database.name == "postgres"
  local app, api, user

  local function server() return { pid = api:pid(), workers = function() return {} end } end

  local function lock(name)
    return app.db:hold((postgres and "BEGIN; LOCK TABLE %s;" or "LOCK TABLES %s WRITE;"):format(name))
  end

  -- Returns a function after which the database admits no new connection of the host.
  local function serve_as_user()
    user = ("spec_%s"):format(app.root:match "(%w+)$"):lower()
    local function execute(sql) app.db:execute((sql:gsub("%$u", user))) end
    execute(postgres and "CREATE ROLE $u LOGIN SUPERUSER PASSWORD 'secret'"
      or ("CREATE USER $u IDENTIFIED BY 'secret'; GRANT ALL ON %s.* TO $u"):format(app.db.database))
    app:on_close(function()
      execute(postgres and "REASSIGN OWNED BY $u TO CURRENT_USER; DROP ROLE $u" or "DROP USER $u")
    end)
    api = http.serve(app, "--database=" .. app.db.url:gsub("://[^/@]*@", "://" .. user .. ":secret@"))
    return function() execute(postgres and "ALTER ROLE $u NOLOGIN" or "ALTER USER $u ACCOUNT LOCK") end
  end

  before_each(function()
    app = application.new { database = database, config = "workers = 1, reload = { watch = false },",
      handlers = { ["spec.lua"] = http.HANDLERS } }
    app:append { { aggregate_type = "counter", aggregate_id = "A", type = "Added", payload = '{"by":1}' } }
    app:ok("run", "--until-idle")
  end)
  after_each(function() app:close() end)

  it("keeps one idle connection, which serves concurrent requests of all kinds on a full server", function()
    local refuse = serve_as_user()
    assert.same({ 200, 200 }, { api:get("/readyz").code, api:get(READ).code })
    app:write("handlers/spec.lua", (http.HANDLERS:gsub("nothing =", "skip =")))
    app:ok "reload"
    refuse()
    process.pause(12000) -- twice the idle time of a connection, because a sample of the history may use it
    await.few_connections(setmetatable(server(), { __index = api.host }), app.db.url, 1)
    local requests = {}
    for _ = 1, 5 do
      for _, path in ipairs { "/readyz", READ, "/v1/status", "/v1/events" } do
        table.insert(requests, api:send("GET", path))
      end
      table.insert(requests, api:send("POST", ADD, { by = 1 }))
      table.insert(requests, api:send("POST", "/v1/commands/counter/A/skip", {}))
      table.insert(requests, api:send("POST", "/v1/events", http.added "B"))
    end
    for _, request in ipairs(requests) do assert.equal(200, request:response().code) end
    assert.equal(11, app:count())
  end)

  it("gives a shared connection the lock wait of each request", function()
    local refuse = serve_as_user()
    assert.equal(200, api:get("/readyz").code)
    refuse()
    local held = lock "totals"
    local read = api:send("GET", READ)
    -- With the usual wait, the blocked read would keep the connection, and reach its limit after three tries.
    for _ = 1, 5 do assert.equal(200, api:get("/readyz").code) end
    held.release()
    assert.equal(200, read:response().code)
  end)

  if postgres then
    it("lets no slow query take the last connection from other requests on a full server", function()
      app:write("handlers/slow.lua", [[return require("moontide").query "slow" { time_limit = "1m",
        fields = { n = require("moontide").types.integer() },
        sql = "SELECT count(*) AS n FROM pg_sleep(50)" }]])
      local refuse = serve_as_user()
      assert.equal(200, api:get("/readyz").code)
      refuse()
      for _ = 1, 3 do
        assert.equal(200, api:get("/readyz").code)
        api:send("GET", "/v1/queries/slow")
        assert.equal(200, api:post(ADD, { by = 1 }).code)
      end
      app.db:execute(("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '%s'"):format(user))
    end)
  end

  it("opens another connection while an unrelated table is locked", function()
    api = http.serve(app)
    api:stream "" -- keeps the first connection in use
    lock "EVENT_CAPTURE_RECORDS"
    assert.equal(200, api:get(READ).code)
    assert.equal(200, api:post(ADD, { by = 1 }).code)
  end)

  it("replaces a connection that died while idle, and checks the schema again", function()
    local function cut()
      if not postgres then return app.db:kill_user(user) end
      app.db:execute(("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE usename = '%s'")
        :format(user))
    end
    serve_as_user()
    assert.equal(200, api:post("/v1/consumers/totals/pause", {}).code)
    cut()
    assert.equal(200, api:post("/v1/consumers/totals/resume", {}).code)
    app.db:execute "ALTER TABLE EVENT_CAPTURE_RECORDS RENAME TO moved"
    cut()
    assert.equal(503, api:get(READ).code)
    app.db:execute "ALTER TABLE moved RENAME TO EVENT_CAPTURE_RECORDS"
    assert.equal(200, api:get(READ).code)
  end)
end)
