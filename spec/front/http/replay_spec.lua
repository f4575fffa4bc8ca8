-- The routes that replay the events of some keys.
-- Tags: #wide
local application = require "spec.support.application"
local http = require "spec.support.http"
local moontide = require "moontide"

describe("a replay over HTTP", function()
  it("rebuilds thousands of keys, and never mistakes a list for the whole projection", function()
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

  it("gives past states, history and aggregates, or a problem", function()
    local app = application.new { handlers = { ["spec.lua"] = http.HANDLERS } }
    finally(function() app:close() end)
    local api = http.serve(app)
    api:post("/v1/events", { http.added "a/b", http.added("a/b", { by = 2 }), http.added("bad", { by = "x" }) })
    assert.same({ total = 1 }, api:get("/v1/read-models/totals/a%2Fb/at/event-store:1").json.state)
    assert.same({ total = 3 }, api:get("/v1/read-models/totals/a%2Fb/at/2999-01-01T00:00:00+01:00").json.state)
    assert.same({ { path = "total", before = 1, after = 3 } },
      api:get("/v1/read-models/totals/a%2Fb/history?last=true&limit=1").json.entries[1].changes)
    assert.same({}, api:get("/v1/read-models/totals/none/history").json.entries)
    assert.same({ total = 3 }, api:get("/v1/aggregates/counter/a%2Fb").json.state)
    for path, problem in pairs {
      ["read-models/totals/a%2Fb/at/0"] = "not-found", ["read-models/totals/a/at/soon"] = "invalid-request",
      ["read-models/total/a/history"] = "unknown-projection", ["aggregates/counter/none"] = "not-found",
      ["aggregates/count/a"] = "not-found", ["aggregates/counter/bad"] = "script-error",
    } do
      assert.equal("urn:moontide:problem:" .. problem, api:get("/v1/" .. path).json.type, path)
    end
    api:stop()
  end)
end)
