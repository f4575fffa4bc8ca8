-- A fresh retry needs --force once a relay has begun to send the message, even if that attempt does not count.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local webhook = require "spec.support.webhook_sink"

local SCRIPT = [[local m = require "moontide"
return { m.publisher "bank" { %s },
  m.saga "order" { id = function(event) return event.key end, starts = { "Placed" }, steps = {
    { name = "pay", to = "bank", command = "Charge", timeout = "1h", succeeds = "Charged", pivot = true,
      message = function(saga) return { n = saga.id } end } } } }]]

dialect.each(function(database)
  describe("a fresh retry", function()
    local app

    before_each(function() app = application.new { database = database, config = "outbox = { relay = true }," } end)
    after_each(function() app:close() end)

    local function place(publisher, ...)
      local events = {}
      for i, id in ipairs { ... } do events[i] = { aggregate_id = id, type = "Placed" } end
      app:write("handlers/order.lua", SCRIPT:format(publisher))
      app:append(events)
    end

    local function needs_force(id)
      local result = app:moontide("sagas", "retry", "order", id, "--fresh")
      assert(result.code == 0 or result.err:find "may have been delivered", result.err)
      return result.code ~= 0
    end

    --- The state of a saga's message, as "STATUS ATTEMPTS ERROR".
    local function message(id)
      local row = app:json("outbox", "--key", id).messages[1]
      return ("%s %d %s"):format(row.status, row.attempts, type(row.last_error) == "string" and row.last_error or "-")
    end

    it("needs force after each answer that counts as an outage or a pause", function()
      local sink = webhook(app)
      place(("to = %q"):format(sink.url), "401", "410", "429", "502", "503", "504")
      sink:answer { ["401"] = 401, ["410"] = 410, ["429"] = 429, ["502"] = 502, ["503"] = 503, ["504"] = 504 }
      app:moontide("run", "--until-idle")
      assert.is_true(#sink:requests() >= 6)
      for _, id in ipairs { "401", "410", "429", "502", "503", "504" } do
        assert.equal("pending 0 HTTP " .. id, message(id))
        assert.is_true(needs_force(id))
      end
    end)

    it("needs force after a timeout, and a later refused connection does not end that", function()
      local sink = webhook(app)
      place(('to = %q, timeout = "1s"'):format(sink.url), "a")
      sink:answer { a = "hang" }
      app:expect(75, "run", "--until-idle")
      sink:wait(1)
      sink.process:signal "KILL"
      sink.process:wait(60)
      app:expect(75, "run", "--until-idle")
      assert.matches("^pending 0 %w", message "a")
      assert.is_true(needs_force "a")
    end)

    it("needs force if a stop has interrupted the request #slow", function()
      local sink = webhook(app)
      place(('to = %q, timeout = "5m"'):format(sink.url), "a")
      sink:answer { a = "hang" }
      local host = app:start("run", "--workers", "0")
      sink:wait(1)
      host:signal "TERM"
      assert.equal(0, host:wait(60).code)
      assert.is_true(needs_force "a")
    end)

    it("needs force only for the message that a publisher's function has seen", function()
      place('to = function() return nil, "the bank is closed" end', "a", "b")
      app:expect(75, "run", "--until-idle")
      local seen = { [message "a"] = "a", [message "b"] = "b" }
      assert.is_true(needs_force(seen["pending 0 the bank is closed"]))
      assert.is_false(needs_force(seen["pending 0 -"]))
    end)

    it("needs force after the retry of a parked message", function()
      place('to = function() error(m.permanent "no") end', "a")
      app:moontide("run", "--until-idle")
      assert.equal(1, app:json("outbox", "retry", "--all").changed)
      assert.is_true(needs_force "a")
    end)

    for _, scheme in ipairs { "http", "redis" } do
      it("needs no force if the connection was refused: " .. scheme, function()
        local sink = webhook(app)
        sink.process:signal "KILL"
        sink.process:wait(60)
        app:configure(("outbox = { relay = true }, brokers = { redis = { url = %q } },")
          :format((sink.url:gsub("http", "redis"))))
        place(("to = %q"):format(scheme == "http" and sink.url or "redis:charges"), "a")
        assert.matches("is unavailable", app:expect(75, "run", "--until-idle").err)
        assert.equal("pending 0 -", message "a")
        assert.is_false(needs_force "a")
      end)
    end
  end)
end)
