-- Clients and scopes that use the former name of a projection.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"

local BEFORE = http.HANDLERS:gsub('"totals" {', "%0 topic = true,")
local AFTER = BEFORE:gsub('"totals" {', '"balances" { renamed_from = "totals",')

dialect.each(function(database)
  describe("the HTTP API during a rename #slow", function()
    local app, old, new, stream, ticket, position

    lazy_setup(function()
      app = application.new { database = database, handlers = { ["spec.lua"] = BEFORE }, config = [[
        reload = { watch = false },
        admin = { tokens = { shop = { token = "shop", scopes = { "read-models:totals", "write" } } } }]] }
      old = http.serve(app)
      old.token = "shop"
      assert.equal(200, old:post("/v1/events", http.added "A").code)
      ticket = old:get("/v1/events/ticket?topic=read-model:totals&ttl=1h").json.url
      assert.equal(200, old:get("/v1/read-models/totals/A?wait=1&timeout=60s").code)
      process.wait_until(function() return old:get(ticket).code == 200 end, 30, "the topic")
      stream = old:stream "topic=read-model:totals"
      position = select(2, stream:event())
      app:write("handlers/spec.lua", AFTER)
      new = http.serve(app)
      new.token = "shop"
      assert.equal(200, new:post("/v1/events", http.added("B", { by = 7 })).code)
    end)
    lazy_teardown(function()
      old:stop()
      new:stop()
      app:close()
    end)

    it("serves the former name to a token for that name", function()
      assert.same({ total = 7 }, new:get("/v1/read-models/totals/B?wait=2&timeout=60s").json.state)
      assert.equal(2, #new:get("/v1/read-models/totals").json.read_models)
      assert.equal(200, new:get("/v1/projections/totals/wait?position=2&timeout=60s").code)
      assert.equal(403, new:get("/v1/read-models/balances/B").code)
    end)

    it("ends a stream of the former topic, which then resumes without a gap", function()
      -- Heartbeats would keep `event` waiting, so the lines are counted here.
      local lines = 0
      while assert(stream.tcp:receive()) ~= "0" do
        lines = lines + 1
        assert(lines < 24, "the stream is still open")
      end
      assert.equal("B", new:stream(ticket:match "%?(.*)", position):event().key)
      assert.equal("B", new:get(ticket .. "&after=" .. position).json.events[1].key)
    end)

    it("serves the former name on the host that has the former files", function()
      for _, path in ipairs { "/v1/read-models/totals/A", "/v1/read-models/totals", ticket,
        "/v1/projections/totals/wait?position=2&timeout=60s" } do
        assert.equal(200, old:get(path).code, path)
      end
      assert.equal("A", old:stream(ticket:match "%?(.*)" .. "&after=0"):event().key)
    end)
  end)
end)

describe("the scopes of tokens", function()
  it("get a warning from check and from the server if a name is former or unknown", function()
    local app = application.new { handlers = { ["spec.lua"] = AFTER }, config = [[
      admin = { tokens = { shop = { token = "shop", scopes = { "read-models:totals", "read-models:balances",
        "read-models:balance", "commands:counter", "commands:invoice", "events:counters", "write:invoice" } } } }]] }
    finally(function() app:close() end)
    local scope = "admin.tokens.shop: the scope "
    assert.same({
      scope .. "'read-models:totals' has a former name of 'balances'; move its clients to the new name before you "
        .. "remove renamed_from",
      scope .. "'read-models:balance' names no declared projection; did you mean 'balances'?",
      scope .. "'commands:invoice' names no declared aggregate",
      scope .. "'events:counters' names no declared aggregate; did you mean 'counter'?",
    }, app:json("check").warnings)
    local api = http.serve(app)
    api:logged "the scope 'commands:invoice' names no declared aggregate"
    api:stop()
  end)
end)
