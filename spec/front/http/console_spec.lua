-- The routes behind the web console. spec/front/console tests the page itself.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"

local HOOK = '-- caf\233\nreturn require("moontide").publisher "hook" { to = "https://hook.example/s3cret" }'

dialect.each(function(database)
  describe("the console's routes", function()
    local app, api

    before_each(function()
      app = application.new { database = database, handlers = { ["spec.lua"] = http.HANDLERS, ["hook.lua"] = HOOK } }
      api = http.serve(app)
    end)
    after_each(function()
      local stopped, problem = pcall(api.stop, api)
      app:close()
      assert(stopped, problem)
    end)

    local function search(query)
      local found, page = {}, {}
      repeat
        page = api:get("/v1/events/search?" .. query .. (page.next and "&before=" .. page.next or "")).json
        for _, event in ipairs(page.events) do found[#found + 1] = event.payload.n end
      until not page.more
      return found
    end

    it("searches backwards without skipping or repeating an event", function()
      local events, all, early = {}, {}, {}
      for n = 1, 2400 do
        events[n] = { aggregate_type = "a", aggregate_id = "k" .. n % 800, type = n <= 1300 and "Early" or "Late",
          payload = { n = n }, metadata = { correlation_id = 'c"' .. n % 1000 } }
        table.insert(all, 1, n)
        if n <= 1300 then table.insert(early, 1, n) end
      end
      local written = api:post("/v1/events", events).json
      process.wait_until(function() return search("key=k0")[1] == 2400 end, 30, "the last event")
      assert.same(all, search "limit=700")
      assert.same(early, search "type=Early&limit=1000")
      assert.same({ 1601, 801, 1 }, search "key=k1&limit=1")
      assert.same({ 2007, 1007, 7 }, search "correlation=c%227&limit=2")
      assert.same({ 5 }, search("correlation=" .. written.events[5].id))
      assert.same({ 2399, 1599, 799 }, search "text=k799&since=1h&limit=2")
      assert.same({ 2399 }, search "text=2399")
      assert.same({}, search "until=1h")
      assert.same({}, search "topic=event-capture")
      assert.equal(400, api:get("/v1/events/search?topic=other").code)
    end)

    it("groups failures by script line, and reports checkpoints", function()
      local written = api:post("/v1/events",
        { http.added("a", { poison = "x" }), http.added("b", { by = true }), http.added("c", { poison = "y" }) }).json
      local groups = process.wait_until(function()
        local result = api:get("/v1/dead-letters/groups?consumer=totals").json
        return result.total == 3 and result.groups
      end, 30, "three failures")
      assert.equal(2, #groups)
      local status = api:get("/v1/consumers/totals?sample=false").json
      assert.equal(3, status.consumers[1].failed_messages)
      assert.equal(#status.problems, #status.findings)
      assert.equal("totals", status.findings[1].subject)
      assert.equal(status.consumers[1].last_error.reason, status.findings[1].error)
      for _, group in ipairs(groups) do
        assert.equal(group.count,
          api:get("/v1/dead-letters?consumer=totals&error=" .. http.escape(group.cause)).json.total)
      end
      assert.equal(written.last_position,
        math.max(unpack(api:get("/v1/consumers/totals/checkpoints").json.checkpoints)))
      assert.equal(404, api:get("/v1/consumers/other/checkpoints").code)
    end)

    it("serves only loaded scripts and embedded files", function()
      assert.equal(HOOK:gsub("\233", "?"), api:get("/v1/scripts/source?file=handlers/hook.lua").json.source)
      assert.equal(404, api:get("/v1/scripts/source?file=moontide.conf.lua").code)
      assert.equal(404, api:get("/console/moontide.conf.lua").code)
      local declarations = api:get("/v1/declarations").json.declarations
      assert.same({ kind = "publisher", name = "hook", file = "handlers/hook.lua", line = 2, transport = "https" },
        declarations[#declarations])
      assert.equal(304, api:get("/", { ["If-None-Match"] = api:get("/").headers.etag, Connection = "close" }).code)
    end)
  end)
end)
