-- POST /inbox/NAME.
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
    local events = app:events("--topic", "event-capture")
    assert.same({ 1, "shop.Paid", 1 }, { #events, events[1].type, events[1].payload.n })
    api:stop()
  end)
end)
