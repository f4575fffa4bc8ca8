-- The HTTP server runs the current release, whatever files its host has.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"

local PARCEL = [[local m = require "moontide"
local function ship() return m.event("Shipped", { release = %d }) end
return { m.aggregate "parcel" { commands = { ship = ship, %s }, apply = { Shipped = function() end, %s } }, %s }]]
local WRAPPED = "Wrapped = function() end"

dialect.each(function(database)
  describe("the HTTP server", function()
    local app, api

    before_each(function()
      app = application.new { database = database, config = "workers = 1, reload = { watch = false }",
        handlers = { ["a.lua"] = PARCEL:format(1, "", "", "") } }
    end)
    after_each(function() app:close() end)

    local function deploy(...)
      app:write("handlers/a.lua", PARCEL:format(...))
      app:ok "deploy"
    end
    local function run(command, id) return api:post(("/v1/commands/parcel/%s/%s"):format(id or "A", command), "{}") end
    local function shipped() return run "ship".json.events[1].payload.release end
    local function await_metric(line)
      await.state(api.host, line, function() return api:get("/metrics").body:find("\nmoontide_" .. line .. "\n") end)
    end

    -- A stopped supervisor cannot announce a release, so only the database shows it.
    local function serve_unannounced()
      api = http.serve(app)
      assert.equal(1, shipped())
      await.frozen(api.host, app.db)
      for _, pid in ipairs { api:pid(), unpack(api.host:workers()) } do process.signal(pid, "CONT") end
    end
    local function stop()
      api.host:signal "CONT"
      api:stop()
    end

    it("runs no write with a former release", function()
      serve_unannounced()
      assert.equal(200, api:post("/v1/emit", { type = "Scanned", payload = {} }).code)
      deploy(2, "", "", [[m.event_type "Scanned" { fields = { code = m.types.text() } }]])
      assert.equal(2, shipped())
      assert.equal(2, app:count())
      deploy(3, "", "", [[m.event_type "Scanned" { fields = { code = m.types.text() } },
        m.event_type "Weighed" { fields = { grams = m.types.integer() } }]])
      assert.equal(400, api:post("/v1/emit", { type = "Weighed", payload = { grams = "many" } }).code)
      assert.equal(1, #app:events("--topic", "event-capture"))
      stop()
    end)

    it("repeats a request that only the current release accepts", function()
      local sent = [[m.projection "sent" { on = { Shipped = function(state) state.sent = true end } }]]
      serve_unannounced()
      assert.same({ 404, 404 }, { run "again".code, api:get("/v1/read-models/sent").code })
      deploy(2, "again = ship", "", "")
      assert.equal(200, run "again".code)
      assert.equal(404, api:get("/v1/read-models/sent").code)
      deploy(2, "again = ship", "", sent)
      assert.equal(200, api:get("/v1/read-models/sent").code)
      app:append { { aggregate_type = "parcel", aggregate_id = "B", type = "Wrapped" } }
      assert.equal(500, run("ship", "B").code)
      deploy(3, "again = ship", WRAPPED, sent)
      assert.equal(200, run("ship", "B").code)
      stop()
    end)

    it("is ready, and describes the current release, with the files of a former one", function()
      app:ok "deploy"
      deploy(2, "again = ship", "", "")
      app:write("handlers/a.lua", PARCEL:format(1, "", "", ""))
      api = http.serve(app)
      assert.same({ 2, 200 }, { shipped(), api:get("/readyz").code })
      local function describes() return api:get("/openapi.json?application=true").body:find "/again" ~= nil end
      assert.is_true(describes())
      app:ok "rollback"
      await.state(api.host, "the former description", function() return not describes() end)
      assert.equal(1, shipped())
      api:stop()
    end)

    it("needs no signature for a release whose files its host has", function()
      app:ok "deploy"
      api = http.serve(app, { env = { MOONTIDE_DEPLOY_KEY = "0123456789abcdef" } })
      assert.same({ 1, 200 }, { shipped(), api:get("/readyz").code })
      api:stop()
    end)

    it("runs the files of a reload with grants, without refusing a command", function()
      app:configure 'workers = 1, grants = { "os" }, reload = { watch = false }'
      api = http.serve(app)
      app:write("handlers/a.lua", PARCEL:format(2, "", "", ""))
      local reload = app:start "reload"
      while reload:alive() do assert.equal(200, run "ship".code) end
      assert.same({ 0, 2 }, { reload:code(), shipped() })
      api:stop()
    end)

    it("refuses writes and is not ready while its host stands by, and its status gives the reason", function()
      app:ok "deploy"
      deploy(2, "", "", "")
      app.db:execute "UPDATE MOONTIDE_RELEASES SET bundle = NULL WHERE deployment_no = 2"
      app:write("handlers/a.lua", PARCEL:format(1, "", "", ""))
      api = http.serve(app)
      assert.same({ 503, 503, 503, 200 }, { run "ship".code, api:post("/v1/emit", { type = "A", payload = {} }).code,
        api:get("/readyz").code, api:get("/livez").code })
      assert.equal(0, app:count())
      await_metric "hosts_standby 1"
      assert.matches("stands by, .*no longer stored", table.concat(api:get("/v1/status").json.problems))
      app:ok("deploy", "--accept")
      await.state(api.host, "its readiness", function() return api:get("/readyz").code == 200 end)
      assert.equal(1, shipped())
      api:stop()
    end)

    it("is not ready with refused files beside a host that has the current ones", function()
      local sent = 'm.projection "sent" { fields = { n = m.types.%s() }, on = { Shipped = function() end } }'
      app:write("handlers/a.lua", PARCEL:format(1, "", WRAPPED, sent:format "integer"))
      local other = await.running(app, "run")
      app:append { { aggregate_type = "parcel", aggregate_id = "B", type = "Wrapped" } }
      app:write("handlers/a.lua", PARCEL:format(2, "", "", sent:format "text"))
      api = http.serve(app)
      assert.same({ 503, 1 }, { api:get("/readyz").code, shipped() })
      await_metric "scripts_refused 1"
      other:stop()
      await.state(api.host, "its readiness", function() return api:get("/readyz").code == 200 end)
      api:stop()
    end)

    it("lists a problem in its status while a lost apply function makes commands fail", function()
      deploy(1, "", WRAPPED, "")
      deploy(1, "", "", "")
      app:append { { aggregate_type = "parcel", aggregate_id = "newer", type = "Wrapped" } }
      api = http.serve(app)
      local problems = api:get("/v1/status").json.problems
      assert.matches("lost its apply function for 'Wrapped'", problems[1])
      assert.same(problems, app:json "status".problems)
      api:stop()
    end)
  end)
end)

-- On SQLite, the waiting handler would keep the deployment from writing.
dialect.servers(function(database)
  it("a handler of a former release uses no attempt at an event that its aggregate cannot apply", function()
    local SHIPPER = [[local function asked(_, ctx)
      print "waiting"
      while #ctx:query "SELECT 1 FROM gate" == 0 do end
      assert(ctx:dispatch("parcel", "A", "ship"))
    end
    return require("moontide").listener "s" { start = "beginning", on_error = "dead_letter", on = { Asked = asked } }]]
    local app = application.new { database = database,
      handlers = { ["a.lua"] = PARCEL:format(1, "", "", ""), ["b.lua"] = SHIPPER },
      config = 'workers = 1, limits = { time = "2m" }, reload = { watch = false }' }
    finally(function() app:close() end)
    app.db:execute "CREATE TABLE gate (n INTEGER)"
    app:append { { aggregate_id = "ask", type = "Asked" } }
    local host = await.running(app, "run")
    await.logged(host, "waiting")
    app:write("handlers/a.lua", PARCEL:format(2, "", WRAPPED, ""))
    app:start "deploy"
    await.value(host, app.db, "SELECT count(*) FROM MOONTIDE_RELEASES WHERE state = 'DEPLOYED'", 2)
    app:append { { aggregate_type = "parcel", aggregate_id = "A", type = "Wrapped" } }
    app.db:execute "INSERT INTO gate VALUES (1)"
    await.state(host, "an outcome", function() return app:count() == 3 or host:err():find "dead letter" end)
    assert.equal(3, app:count(), host:err())
    assert.equal(2, app:events()[3].payload.release)
  end)
end)
