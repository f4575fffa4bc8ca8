-- A host of the last release meets cancellations and repairs. scripts/rolling-upgrade runs this file.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local OLD = assert(os.getenv "MOONTIDE_FORMER", "run scripts/rolling-upgrade")

local HANDLERS = [[
local m = require "moontide"
return { m.publisher "out" { to = "stdout:" },
  m.saga "order" { id = m.by "order", starts = { "Placed" }, retry = { attempts = 1 }, steps = {
    { name = "pay", to = "out", command = "Pay", succeeds = "Paid", timeout = "1h",
      message = function(_, event) return event.payload end, compensate = { command = "Void", succeeds = "Voided" } },
    { name = "ship", to = "out", command = "Ship", succeeds = "Shipped", timeout = "1h", pivot = true } } } }]]

dialect.each(function(database)
  it("takes no order for a timeout, and continues cancelled and repaired sagas", function()
    local app = application.new { database = database, handlers = { ["all.lua"] = HANDLERS } }
    finally(function() app:close() end)
    local ids = { "cancelled", "former", "fresh", "confirmed" }
    local function steps(id) return app:json("sagas", "show", "order", id).steps end
    local function give(id, event_type, command_id)
      app:append { { aggregate_id = id, type = event_type, payload = ('{"order":"%s"}'):format(id),
        metadata = command_id and ('{"command_id":"%s"}'):format(command_id) } }
    end
    local function after_old_host(expected)
      local result, seen = app:exec(OLD, "run", "--until-idle"), {}
      for i, id in ipairs(ids) do
        local states = {}
        for k, row in ipairs(steps(id)) do states[k] = row.state end
        seen[i] = table.concat(states, " ")
      end
      assert.same(expected, seen, result.err)
    end

    for _, id in ipairs(ids) do give(id, "Placed") end
    after_old_host { "SENT", "SENT", "SENT", "SENT" }
    app:ok("sagas", "cancel", "order", "cancelled")
    app:ok("sagas", "retry", "order", "former", "--fresh", "--force")
    app:ok("sagas", "retry", "order", "fresh", "--fresh", "--force")
    app:ok("sagas", "confirm", "order", "confirmed", "pay", "--payload", "{}")
    after_old_host { "SENT", "SENT", "SENT", "SENT" }

    assert.equal(4, app:json("deadlines", "retry", "order").changed)
    app:ok("run", "--until-idle")
    give("cancelled", "Paid")
    give("cancelled", "Voided")
    give("former", "Paid", steps("former")[1].command_id)
    give("fresh", "Paid", steps("fresh")[2].command_id)
    after_old_host {
      "COMPENSATED COMPENSATING", "REPLACED SUCCEEDED SENT", "REPLACED SUCCEEDED SENT", "SUCCEEDED SENT" }
  end)
end)
