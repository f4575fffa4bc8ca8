-- What a host and its HTTP server do when PostgreSQL changes between two connections.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local outage = require "spec.support.outage"
local process = require "spec.support.process"

local EVENT = { id = "0192f0c1-7b5a-7c3e-8a41-5d2f6e9b1c07", aggregate_type = "counter", aggregate_id = "a",
  type = "Added", payload = { by = 1 } }

dialect.only("postgres", function()
  local app, server

  local function disconnect()
    server:value "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE application_name <> 'psql' \z
      AND backend_type = 'client backend'"
  end
  local function total() return server:value "SELECT coalesce(sum(total), 0) FROM totals" end
  local function add(api) return api:post("/v1/events", { http.added "a" }) end

  before_each(function()
    app = application.new {}
    server = outage.server(app, "postgres", "workers = 1,")
    app:write("handlers/a.lua", http.HANDLERS)
    app:ok("run", "--until-idle")
  end)
  after_each(function() app:close() end)

  it("reads the file of its password again", function()
    local function rotate(password)
      server:value(("ALTER ROLE app PASSWORD '%s'"):format(password))
      app:write("url", ("postgresql://app:%s@%s/postgres"):format(password, server.host))
    end
    server:value "CREATE ROLE app LOGIN SUPERUSER"
    app:exec("sed", "-i", "1i host all app 127.0.0.1/32 scram-sha-256", server.path .. "/data/pg_hba.conf")
    server:value "SELECT pg_reload_conf()"
    rotate "first"
    app:write("moontide.conf.lua", 'return { database = file "url", workers = 1 }')
    local api = http.serve(app)
    assert.equal(200, add(api).code)
    rotate "second"
    disconnect()
    outage.await(api.host, function() return add(api).code == 200 end)
    outage.await(api.host, function() return total() == server:value "SELECT count(*) FROM EVENT_STORE" end)
  end)

  it("writes nothing while a counter is behind its table", function()
    local api = http.serve(app)
    for _ = 1, 3 do add(api) end
    outage.await(api.host, function() return total() == "3" end)
    server:value "DELETE FROM EVENT_STORE WHERE global_position = 2; SELECT setval('EVENT_STORE_GLOBAL_POSITION', 1)"
    disconnect()
    api:logged "schema repair%-counters"
    for _ = 1, 3 do assert.no.equal(200, add(api).code) end
    app:ok("schema", "repair-counters")
    assert.equal(4, app:append({ { type = "Other" } }).first_position)
  end)

  it("raises the counter of read model topics before it uses it", function()
    app:write("handlers/b.lua", [[return require("moontide").projection "copies" { source = "read-model:totals",
      on = { ["read-model.Changed"] = function(state) state.seen = true end } }]])
    local api = http.serve(app)
    local function await_copy(id, count)
      api:post("/v1/events", { http.added(id) })
      outage.await(api.host, function() return server:value "SELECT count(*) FROM copies" == count end)
    end
    await_copy("a", "1")
    server:value "SELECT setval('READ_MODEL_CAPTURE_POSITIONS', 1000)"
    await_copy("b", "2")
    server:value "SELECT setval('READ_MODEL_CAPTURE_POSITIONS', 500)"
    await_copy("c", "3")
  end)

  it("waits for the replicas before it acknowledges a repeated write", function()
    local api = http.serve(app)
    assert.equal(200, api:post("/v1/events", { EVENT }).code)
    server:value "ALTER SYSTEM SET synchronous_standby_names = 'absent'"
    server:value "SELECT pg_reload_conf()"
    api.host:signal "KILL"
    disconnect()
    process.wait_until(function() return server:value "SHOW synchronous_standby_names" == "absent" end,
      60, "the setting")
    local repeated = app:start("append", { stdin = application.json.encode(EVENT) })
    process.wait_until(function()
      return server:value "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'" ~= "0"
    end, 60, function() return repeated:out() .. repeated:err() end)
    assert.is_nil(repeated:code())
    server:value "ALTER SYSTEM RESET synchronous_standby_names"
    server:value "SELECT pg_reload_conf()"
    assert.equal(0, repeated:wait(60).code)
    assert.equal("1", server:value "SELECT count(*) FROM EVENT_STORE")
  end)

  it("keeps the server's address out of a 503", function()
    local api = http.serve(app)
    add(api)
    server:crash()
    for _, response in ipairs { add(api), api:get "/v1/events", api:get "/v1/status", add(api) } do
      assert.equal(503, response.code)
      assert.no.matches("127.0.0.1", response.body, 1, true)
    end
    api:logged "127.0.0.1\\?\"?, port"
  end)
end)
