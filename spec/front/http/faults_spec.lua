-- The HTTP server when its database or its clients disappear.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"

local WRITES = { ["/v1/events"] = http.added "A", ["/v1/commands/counter/A/add"] = { by = 1 } }

local function new_app(database, config)
  return application.new { database = database, config = config, handlers = { ["spec.lua"] = http.HANDLERS } }
end

dialect.servers(function(database)
  local app
  before_each(function() app = new_app(database, "workers = 1") end)
  after_each(function() app:close() end)

  it("is live but not ready during an outage, and recovers", function()
    local proxied = proxy.start(app, {})
    local api = http.serve(app, "--database", proxied.url)
    local stream = api:stream ""
    assert.equal(200, api:get("/v1/status").code)
    for path, body in pairs(WRITES) do assert.equal(200, api:post(path, body).code) end
    assert.same({ 0, 1 }, { stream:event().sequence, stream:event().sequence })
    proxied:leave()
    assert.is_nil(stream:event())
    assert.same({ 200, 503 }, { api:get("/livez").code, api:get("/readyz").code })
    proxied:come_back()
    process.wait_until(function() return api:get("/readyz").code == 200 end, 30, "readiness")
    assert.equal(200, api:get("/v1/status").code)
    for path, body in pairs(WRITES) do assert.equal(200, api:post(path, body).code) end
    assert.equal(4, app:count())
  end)

  for path, body in pairs(WRITES) do
    it("stores " .. path .. " once when the reply to its COMMIT is lost #slow", function()
      local function write(options)
        local proxied = proxy.start(app, options)
        local api = http.serve(app, "--database", proxied.url)
        assert.equal(200, api:post(path, body).code)
        api:stop()
        return proxied
      end
      local like, writer
      for _, line in ipairs(write({}):trace()) do
        if (line.statement or ""):lower():find "insert into %p?event_store[^_]" then writer = line.connection end
        if line.ends and line.connection == writer then like, writer = line.ends, nil end
      end
      assert.is_true(write({ cut = "after", like = (assert(like)) }):has_cut())
      assert.equal(2, app:count())
    end)
  end
end)

describe("the HTTP server", function()
  it("survives clients that reset their connections", function()
    local app = new_app()
    finally(function() app:close() end)
    local api = http.serve(app)
    local pid = api:pid()
    for round = 1, 20 do
      local open = { api:stream "", api:stream "key=A",
        api:send("GET", "/v1/read-models/totals/A?wait=999&timeout=20ms"),
        api:send("HEAD", "/v1/events", nil, { Accept = "text/event-stream" }),
        api:send("POST", "/v1/events", "{", { ["Content-Length"] = 100 }),
        api:send("POST", "/v1/commands/counter/A/add", { by = 1 }) }
      for _, connection in ipairs(open) do
        connection.tcp:setoption("linger", { on = round % 2 == 0, timeout = 0 })
        connection.tcp:close()
      end
      assert.equal(200, api:post("/v1/events", http.added("B", { by = 1, text = ("x"):rep(50000) })).code)
    end
    assert.equal(pid, api:pid())
    api:stop()
  end)
end)
