-- POST /inbox/NAME.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"

local KEY, SECRET = ("abc"):rep(8), "whsec_" .. ("YWJj"):rep(8)

dialect.each(function(database)
  it("stores a signed webhook once, and accepts no token in place of the signature", function()
    local app = application.new { database = database,
      config = ('admin = { token = "t" }, secrets = { shop = %q }'):format(SECRET),
      handlers = { ["spec.lua"] = 'return require("moontide").inbox "hooks" { from = "http:", secret = "shop" }' } }
    finally(function() app:close() end)
    local api = http.serve(app)
    local function signed(id, body)
      local now = os.time()
      app:write("signed", ("%s.%d.%s"):format(id, now, body))
      return { ["webhook-id"] = id, ["webhook-timestamp"] = now, ["webhook-signature"] = "v1,"
        .. app:shell("openssl dgst -sha256 -binary -hmac " .. KEY .. " signed | base64 -w0").out }
    end
    local body = '{"type":"shop.Paid","n":1}'
    local headers = signed("m-1", body)
    assert.equal("stored", api:post("/inbox/hooks", body, headers).json.outcome)
    assert.equal("duplicate", api:post("/inbox/hooks", body, headers).json.outcome)
    assert.equal(401, api:post("/inbox/hooks", body .. " ", headers).json.status)
    assert.equal(401, api:post("/inbox/hooks", body, { Authorization = "Bearer t" }).json.status)
    assert.equal(400, api:post("/inbox/hooks", "{", signed("m-2", "{")).json.status)
    assert.equal(404, api:post("/inbox/other", body, headers).json.status)
    assert.equal("duplicate", api:post("/inbox/hooks?env=live&name=other", body, headers).json.outcome)
    app:ok("inbox", "pause", "hooks")
    assert.matches("paused", api:post("/inbox/hooks", body, signed("m-3", body)).json.detail)
    assert.equal(503, api:post("/inbox/hooks", body, signed("m-3", body)).json.status)
    local events = app:events("--topic", "event-capture")
    assert.same({ 1, "shop.Paid", 1 }, { #events, events[1].type, events[1].payload.n })
    api:stop()
  end)
end)

it("takes the id and type of a webhook from where its service puts them", function()
  local app = application.new { config = ("secrets = { plain = %q, svix = %q }"):format(KEY, SECRET),
    handlers = { ["spec.lua"] = [[local list = {}
      for i, name in ipairs { "github", "shopify", "stripe", "svix" } do
        list[i] = require("moontide").inbox(name) {
          from = "http:", signature = name, secret = name == "svix" and "svix" or "plain" }
      end
      return list]] } }
  finally(function() app:close() end)
  local api, now = http.serve(app), os.time()
  local body, form = '{"id":"evt_1","type":"paid"}', "payload=%7B%22action%22%3A+%22opened%22%7D"
  local function mac(text, encoder)
    app:write("signed", text)
    return app:shell("openssl dgst -sha256 -binary -hmac " .. KEY .. " signed | " .. encoder).out
  end
  local hex, base64 = "basenc --base16 -w0 | tr A-F a-f", "base64 -w0"
  for _, case in ipairs {
    { "github", form, { ["X-GitHub-Delivery"] = "d1", ["X-GitHub-Event"] = "issues",
      ["Content-Type"] = "application/x-www-form-urlencoded", ["X-Hub-Signature-256"] = "sha256=" .. mac(form, hex) } },
    { "shopify", body, { ["X-Shopify-Webhook-Id"] = "w1", ["X-Shopify-Topic"] = "orders/create",
      ["X-Shopify-Hmac-Sha256"] = mac(body, base64) } },
    { "stripe", body, { ["Stripe-Signature"] = ("t=%d,v1=%s"):format(now, mac(now .. "." .. body, hex)) } },
    { "svix", body, { ["svix-id"] = "msg_1", ["svix-timestamp"] = now,
      ["svix-signature"] = "v1," .. mac(("msg_1.%d.%s"):format(now, body), base64) } },
  } do
    local path, text, headers = "/inbox/" .. case[1], case[2], case[3]
    assert.equal("stored", api:post(path, text, headers).json.outcome)
    headers["ce-id"], headers["ce-source"] = "replay", "elsewhere"
    assert.equal("duplicate", api:post(path, text, headers).json.outcome)
    assert.equal(401, api:post(path, text .. " ", headers).json.status)
  end
  local found = {}
  for i, event in ipairs(app:events("--topic", "event-capture")) do
    found[i] = event.metadata.message_id .. " " .. event.type
  end
  assert.same({ "d1 issues.opened", "w1 orders/create", "evt_1 paid", "msg_1 paid" }, found)
  api:stop()
end)
