-- A database that goes back to an earlier copy, as after a failover to a lagging replica.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"

local function events(prefix, count)
  local list = {}
  for i = 1, count do list[i] = { aggregate_id = prefix .. i, type = prefix } end
  return list
end

dialect.each(function(database)
  describe("a cursor of /v1/events", function()
    local app, api

    local function lose(after)
      app.db:execute("DELETE FROM EVENT_STORE WHERE global_position > " .. after)
    end
    -- Gives the lost positions to other events.
    local function reuse()
      app.db:execute "UPDATE EVENT_STORE SET global_position = global_position - 3 WHERE event_type = 'New'"
    end
    local function page(query)
      local response = api:get("/v1/events?" .. query)
      return response.json, response.code
    end

    before_each(function()
      app = application.new { database = database }
      app:append(events("Old", 5))
      api = http.serve(app)
      process.wait_until(function() return page("").next == 5 end, 30, "the mark")
    end)
    after_each(function()
      api:stop()
      app:close()
    end)

    it("continues an unchanged history, also after a page without matches", function()
      local first = page "limit=2"
      assert.equal(3, page("after=" .. first.cursor).events[1].position)
      assert.equal(page("").cursor, page("type=None").cursor)
      assert.equal(400, select(2, page "after=2.x"))
    end)

    it("finds the last event before any position", function()
      local anchor = page("").cursor:match "%..*"
      for _, after in ipairs { "6", "4611686018427387904", "9223372036854775807" } do
        assert.equal(after .. anchor, page("after=" .. after).cursor)
        assert.same({}, page("after=" .. after .. anchor).events)
        assert.same({}, page("topic=event-capture&after=" .. after).events)
        api:stream("", after .. anchor).tcp:close()
      end
      app:append(events("New", 1200))
      assert.matches("^9223372036854775807%.1205%.", page("after=9223372036854775807").cursor)
    end)

    it("is refused when its events are lost or replaced, unlike an earlier one", function()
      local early, late = page("limit=2").cursor, page("").cursor
      app:append(events("New", 3))
      lose "2 AND event_type = 'Old'"
      assert.equal("urn:moontide:problem:history-changed", page("after=" .. late).type)
      reuse()
      assert.equal("urn:moontide:problem:history-changed", page("after=" .. late).type)
      assert.equal(3, #page("after=" .. early).events)
      assert.matches("no longer those", app:fails(3, "events", "--after", late))
    end)

    it("is the id of a stream that asks for it", function()
      local plain, stream = api:stream "after=4", api:stream "after=4&cursors=true"
      local position, cursor = select(2, plain:event()), select(2, stream:event())
      assert.same({ "5", page("").cursor }, { tostring(position), cursor })
      lose(4)
      assert.equal(409,
        api:get("/v1/events?cursors=true", { Accept = "text/event-stream", ["Last-Event-ID"] = cursor }).code)
    end)
  end)

  describe("a counter that is behind its table", function()
    it("stops writes until `schema repair-counters` raises it", function()
      local app = application.new { database = database }
      finally(function() app:close() end)
      app:append(events("Old", 5))
      assert.same({}, app:json("schema", "repair-counters").changes)
      app:ok("emit", { stdin = '{"type":"A","payload":{}}\n{"type":"A","payload":{}}' })
      for _, name in ipairs { "EVENT_STORE_GLOBAL_POSITION", "EVENT_CAPTURE_GLOBAL_POSITION" } do
        app.db:execute((database.name == "postgres" and "SELECT setval('%s', 1)" or "UPDATE %s SET val = 1")
          :format(name))
      end
      assert.matches("moontide schema repair-counters", app:refuses(events("New", 1), 3), 1, true)
      assert.equal(2, #app:json("schema", "repair-counters").changes)
      assert.equal(6, app:append(events("New", 1)).first_position)
    end)
  end)
end)
