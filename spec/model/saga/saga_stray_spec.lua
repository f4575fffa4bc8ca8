-- Sagas of several types may await the same type of reply.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local SCRIPT = [[local m = require "moontide"
local function saga(name, start)
  return m.saga(name) { id = m.by "order", starts = { start }, steps = {
    { name = "pay", to = "bank", command = name .. ".Charge", timeout = "1h", succeeds = "Charged",
      compensate = { command = name .. ".Refund", succeeds = "Refunded" } },
    { name = "ship", to = "bank", command = name .. ".Ship", timeout = "1h", succeeds = "Shipped", fails = "Lost",
      pivot = true } } }
end
return { saga("order", "Placed"), saga("upgrade", "Upgraded"), m.publisher "bank" { to = "stdout:" },
  m.saga "tip" { id = m.by "tip", starts = { "Tipped" },
    on = { Tipped = function(_, _, ctx) ctx:publish("bank", "tip.Charge", {}) end } },
  m.listener "fees" { start = "beginning",
    on = { Tipped = function(_, ctx) ctx:publish("bank", "fee.Charge", {}) end } } }]]

dialect.each(function(database)
  describe("a reply with an unknown command_id", function()
    local app

    local function event(event_type, order, command_id)
      return { aggregate_id = order, type = event_type, payload = ('{"order":"%s","tip":"T"}'):format(order),
        metadata = command_id and ('{"command_id":"%s"}'):format(command_id) }
    end

    local function id_of(command, key)
      return app.db:value(("SELECT event_id FROM OUTBOX WHERE event_type = '%s'%s"):format(command,
        key and (" AND ordering_key = '%s'"):format(key) or ""))
    end

    --- Applies the events as one batch, and returns the ignored replies of the log as "CONSUMER SAGA".
    local function ignored(events)
      local list = {}
      app:append(events)
      for line in app:expect(0, "run", "--until-idle").err:gmatch "[^\n]*ignored the reply[^\n]*" do
        list[#list + 1] = line:match "consumer=(%w+)" .. " " .. line:match "saga '(%w+)' ignored"
      end
      table.sort(list)
      return list
    end

    before_each(function()
      app = application.new { database = database, handlers = { ["sagas.lua"] = SCRIPT } }
      assert.same({}, ignored { event("Placed", "A"), event("Upgraded", "A"), event("Placed", "B"),
        event("Tipped", "A") })
    end)
    after_each(function() app:close() end)

    it("gets no note if a saga of another type has sent the message", function()
      assert.same({}, ignored { event("Charged", "A", id_of("order.Charge", "A")),
        event("Charged", "A", id_of "upgrade.Charge"), event("Charged", "A", id_of("tip.Charge"):upper()) })
      assert.same({}, app:json("status").note_counts)
    end)

    it("gets none after the outbox has lost the command or compensation", function()
      ignored { event("Charged", "A", id_of "upgrade.Charge") }
      ignored { event("Lost", "A", id_of "upgrade.Ship") }
      local replies = { event("Charged", "A", id_of("order.Charge", "A")),
        event("Refunded", "A", id_of "upgrade.Refund") }
      app.db:execute "DELETE FROM OUTBOX"
      assert.same({}, ignored(replies))
    end)

    it("gets its note if the id is wrong, or that of the same type of saga or of a listener", function()
      assert.same({ "order A", "order B", "order B" }, ignored {
        event("Charged", "A", id_of("order.Charge", "B")), event("Charged", "A", id_of "upgrade.Charge"),
        event("Charged", "B", "0190f6a0-0000-7000-8000-000000000001"), event("Charged", "B", id_of "fee.Charge") })
      assert.equal(3, app:json("status").note_counts[1].count)
    end)
  end)
end)
