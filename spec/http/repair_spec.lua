-- The route that rebuilds a list of keys.
local application = require "spec.support.application"
local http = require "spec.support.http"
local moontide = require "moontide"

describe("a rebuild over HTTP", function()
  it("takes thousands of keys, and never mistakes a list for the whole projection", function()
    local app = application.new { handlers = { ["spec.lua"] = http.HANDLERS } }
    finally(function() app:close() end)
    local api, keys = http.serve(app), { "A", "B" }
    local function rebuild(body, query) return api:post("/v1/consumers/totals/rebuild" .. (query or ""), body) end
    api:post("/v1/events", { http.added "A", http.added "B", http.added "C" })
    assert.equal(200, api:get("/v1/projections/totals/wait?position=3&timeout=60s").code)
    for i = 3, 3000 do keys[i] = ("%036d"):format(i) end

    assert.same({ consumer = "totals", changed = true, keys = 3000, absent = 2998, messages = 2, skipped = 0 },
      rebuild({ keys = keys }).json)
    api:logged "%(3000 values%)"
    assert.equal(2, rebuild({}, "?key=A&key=C").json.messages)
    assert.equal("A", rebuild({ key = "A" }).json.key)
    assert.is_false(rebuild({ keys = moontide.json.decode "[]" }).json.changed)
    for _, body in ipairs { { keys = { "A", moontide.null } }, { keys = { { "A" } } }, { keys = { "" } },
      { keys = moontide.null }, { restart = { true } }, { keys = { "A" }, restart = true } } do
      assert.equal(400, rebuild(body).code)
    end
    api:stop()
  end)
end)
