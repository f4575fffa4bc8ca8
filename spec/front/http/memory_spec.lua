-- Large requests and slow readers cannot take the HTTP server down.
-- Tags: #wide
local application = require "spec.support.application"
local http = require "spec.support.http"
local process = require "spec.support.process"

describe("the HTTP server", function()
  local app, api

  local function serve(config)
    app = application.new { handlers = { ["spec.lua"] = http.HANDLERS } }
    app:configure(config)
    api = http.serve(app)
  end

  after_each(function()
    local stopped, problem = pcall(api.stop, api)
    app:close()
    assert(stopped, problem)
  end)

  it("stops decoding arguments at limits.memory", function()
    serve 'limits = { time = "60s", memory = "32MiB" }'
    local pid = api:pid()
    local response = api:post("/v1/commands/counter/A/add", '{"by":[' .. ("{},"):rep(2700000) .. "{}]}")
    assert.same({ 400, pid }, { response.code, api:pid() })
    assert.matches("limits.memory", response.json.detail)
  end)

  -- Complete decoding would take far longer, and would end with an error about the type of `by`.
  -- The limit must leave a busy machine enough time to load the scripts.
  it("stops decoding arguments at limits.time", function()
    serve 'limits = { time = "250ms", memory = "2GiB", payload = "64MiB" }, admin = { max_body = "64MiB" }'
    local response = api:post("/v1/commands/counter/A/add", '{"by":[' .. ("{},"):rep(20000000) .. "{}]}")
    assert.equal(400, response.code, api.host:err())
    assert.matches("limits.time", response.json.detail)
    assert.equal(200, api:get("/livez").code)
  end)

  -- Opens readers until one is refused, or until the server may have dropped the first one as idle.
  local function fill_memory(readers, timeout)
    serve(('admin = { timeout = "%ds" }'):format(timeout))
    local large = http.added("A", { by = 1, text = ("x"):rep(900000) })
    assert.equal(200, api:post("/v1/events", { large, large, large, large, large, large, large, large, large }).code)
    process.wait_until(function() return #api:get("/v1/events?after=8").json.events == 1 end, 30, "the events")
    local refused, began = false, os.time()
    for _ = 1, 20 do
      for _ = 1, 10 do readers[#readers + 1] = api:send("GET", "/v1/events") end
      for i = #readers - 9, #readers do refused = readers[i].tcp:receive():find " 503 " or refused end
      if refused or os.time() - began > timeout then return refused end
    end
    error "no response was refused"
  end

  it("refuses large responses while slow readers hold its memory, and then drops those readers", function()
    local readers, timeout = {}, 3
    local function close_readers()
      while readers[1] do table.remove(readers).tcp:close() end
    end
    finally(close_readers)
    while not fill_memory(readers, timeout) do -- a slow machine needs a longer timeout
      close_readers()
      api:stop()
      app:close()
      timeout = timeout * 3
    end
    assert.equal(200, api:get("/v1/events?after=9").code)
    process.wait_until(function()
      for _, reader in ipairs(readers) do reader.tcp:receive(1) end
      return api:get("/v1/events").code == 200
    end, timeout + 30, "memory for a large response")
  end)
end)
