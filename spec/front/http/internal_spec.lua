-- Handlers, specs and the command line can send an internal command, and HTTP clients cannot.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"

local SCRIPT = [[
local moontide = require "moontide"
local function done() return moontide.event("Done", { n = 1 }, { aggregate_type = "order", aggregate_id = "O" }) end
return {
  moontide.event_type "Done" { tags = { "n" } },
  moontide.aggregate "order" { apply = { Done = function() end }, commands = {
    approve = { internal = true, run = done },
    refund = { internal = true, args = { refund_cents = moontide.types.integer() }, run = done },
    place = { internal = false, run = done },
    internal = done,
  } },
  moontide.decision "settle" { internal = true, query = function() return { tags = { n = 1 } } end,
    apply = { Done = function() end }, run = done },
  moontide.listener "clerk" { start = "beginning", on = { Paid = function(_, ctx)
    assert(ctx:dispatch("order", "O", "approve", {}))
    assert(ctx:dispatch("settle", {}))
  end } },
}]]

describe("an internal command", function()
  local app, api
  before_each(function() app = application.new { database = dialect.sqlite(), handlers = { ["a.lua"] = SCRIPT } } end)
  after_each(function()
    if api then api:stop() end
    api = nil
    app:close()
  end)

  it("runs from the command line, a handler and a spec", function()
    app:ok("command", "order", "O", "approve")
    app:ok("decide", "settle")
    app:append { { type = "Paid" } }
    app:ok("run", "--until-idle")
    assert.equal(5, #app:events())
    app:write("spec/a_spec.lua", [[it("sends", function()
      local host = require("moontide.testing").host { scripts = "handlers" }
      assert.emitted(host:command("order", "O", "approve"), "Done")
      assert.emitted(host:decide "settle", "Done")
    end)]])
    app:expect(0, "test")
  end)

  it("is listed by check, and is absent from OpenAPI", function()
    assert.matches("internal approve, refund\n.*decision settle [^\n]*\n +internal\n", app:ok "check")
    local document = app:ok "openapi"
    for _, name in ipairs { "approve", "refund", "decisions/settle" } do assert.is_nil(document:find(name), name) end
    for _, name in ipairs { "place", "internal" } do assert.matches("/order/{id}/" .. name, document, 1, true) end
  end)

  it("is declared with a boolean", function()
    app:write("handlers/a.lua", (SCRIPT:gsub("internal = false", 'internal = "no"')))
    assert.matches('commands%["place"%].internal is .*; it must be true or false', app:fails(78, "check"))
  end)

  it("is refused over HTTP, even as a retry, and from the reload that marks it #wide", function()
    local key = "01900000-0000-7000-8000-000000000001"
    app:ok("command", "order", "O", "approve", "--id", key)
    api = http.serve(app)
    for _, path in ipairs { "commands/order/O/approve", "commands/order/O/%61pprove", "commands/order/O/refund",
      "decisions/settle", "commands/settle/-/decide" } do
      for _, headers in ipairs { {}, { ["Idempotency-Key"] = key } } do
        assert.equal("urn:moontide:problem:unknown-command", api:post("/v1/" .. path, "{}", headers).json.type, path)
      end
    end
    for _, path in ipairs { "/v1/commands/order/O/aprove", "/v1/decisions/setle" } do
      assert.is_nil(api:post(path, "{}").json.detail:find "did you mean")
    end
    assert.equal(1, #app:events())
    assert.same({ "approve", "refund" }, api:get("/v1/declarations").json.declarations[1].internal)
    assert.equal(200, api:post("/v1/commands/order/O/internal", "{}").code)
    assert.equal(200, api:post("/v1/commands/order/O/place", "{}").code)
    app:write("handlers/a.lua", (SCRIPT:gsub("internal = false", "internal = true")))
    app:expect(0, "reload")
    await.state(api.host, "the refusal", function() return api:post("/v1/commands/order/O/place", "{}").code == 404 end)
  end)
end)
