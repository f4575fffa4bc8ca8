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
    assert.equal(400, response.code)
    assert.matches("limits.time", response.json.detail)
    assert.equal(200, api:get("/livez").code)
  end)

  it("refuses large responses while slow readers hold its memory, and then drops those readers", function()
    serve 'admin = { timeout = "3s" }'
    local large = http.added("A", { by = 1, text = ("x"):rep(900000) })
    assert.equal(200, api:post("/v1/events", { large, large, large, large, large, large, large, large, large }).code)
    process.wait_until(function() return #api:get("/v1/events?after=8").json.events == 1 end, 30, "the events")
    local readers, refused = {}, false
    finally(function() for _, reader in ipairs(readers) do reader.tcp:close() end end)
    while not refused do
      assert.is_true(#readers < 200, "no response was refused")
      for _ = 1, 10 do readers[#readers + 1] = api:send("GET", "/v1/events") end
      for i = #readers - 9, #readers do refused = readers[i].tcp:receive():find " 503 " or refused end
    end
    assert.equal(200, api:get("/v1/events?after=9").code)
    process.wait_until(function()
      for _, reader in ipairs(readers) do reader.tcp:receive(1) end
      return api:get("/v1/events").code == 200
    end, 30, "memory for a large response")
  end)
end)
