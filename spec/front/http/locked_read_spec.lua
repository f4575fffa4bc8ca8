-- Reads and waits are retried when they find a lock.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"
local socket = require "socket"

local READ = "/v1/read-models/totals/A?timeout=60s&wait=1"

-- A closing SQLite connection briefly locks this byte, which keeps new connections out.
local LOCK_FILE = [[
import fcntl, signal, sys
with open(sys.argv[1], "r+b") as file:
    fcntl.lockf(file, fcntl.LOCK_EX, 1, 1 << 30)
    print("locked", file=sys.stderr, flush=True)
    signal.pause()
]]

local function assert_waits(request, seconds)
  assert.is_nil(socket.select({ request.tcp }, nil, seconds)[1] and request:response())
end

dialect.only("sqlite", function(database)
  it("retries a read whose first connection finds the file locked", function()
    local app = application.new { database = database, handlers = { ["spec.lua"] = http.HANDLERS } }
    finally(function() app:close() end)
    app:append { { aggregate_type = "counter", aggregate_id = "A", type = "Added", payload = '{"by":1}' } }
    local api = http.serve(app)
    app:ok("read", "totals", "A", "--wait", "1", "--timeout", "2m")
    local holder = app:launch("python3", "-c", LOCK_FILE, app.db.path)
    await.logged(holder, "locked")
    -- A process that already has a connection needs no further lock.
    local former = api:pid()
    process.signal(former, "KILL")
    api:restarted(former)
    assert.equal(200, api:get("/livez").code)
    local read = api:send("GET", READ)
    assert_waits(read, 1)
    holder:stop()
    assert.equal(1, read:response().json.state.total)
    api:stop()
  end)
end)

dialect.only("postgres", function(database)
  it("gives a lock its ten seconds, however long the request has waited for its position", function()
    local app = application.new { database = database, handlers = { ["spec.lua"] = http.HANDLERS } }
    finally(function() app:close() end)
    app:ok("run", "--until-idle")
    local api = http.serve(app)
    local read = api:send("GET", READ)
    assert_waits(read, 11)
    local held = app.db:hold "BEGIN; LOCK TABLE CONSUMER_CHECKPOINTS;"
    assert_waits(read, 1)
    held.release()
    assert.equal(200, api:post("/v1/events", http.added "A").code)
    assert.equal(1, read:response().json.state.total)

    held = app.db:hold "BEGIN; LOCK TABLE totals;"
    assert.equal("urn:moontide:problem:locked", api:get(READ).json.type)
    held.release()
    api:stop()
  end)
end)
