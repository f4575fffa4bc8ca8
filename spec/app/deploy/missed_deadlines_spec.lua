-- A saga's deadlines wait for the events that it has missed without a handler.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local SAGA = [[
local m = require "moontide"
local function paid(s) s:complete() end
return m.saga "order" { id = function(e) return e.key end, start = "beginning", starts = { "Placed" }, %s
  on = { Placed = function(s, e) %s s:deadline("unpaid", "1h") end, Other = function() end, %s },
  deadlines = { unpaid = function(s, _, ctx) ctx:execute("INSERT INTO cancelled VALUES (?)", s.id) end } }
]]
local ASSOCIATED = 'associations = { bill = { value = function(e) return e.key end, events = { "Other", %s } } },'

dialect.each(function(database)
  describe("the dead letter of a missed event", function()
    local app

    local function run(script)
      app:write("handlers/order.lua", script)
      app:ok("run", "--until-idle")
    end

    local function make_due()
      app.db:execute "UPDATE SAGA_DEADLINES SET due_at = (SELECT min(occurred_at) FROM EVENT_STORE)"
      app.db:execute "UPDATE SAGA_DEADLINES SET next_retry_at = due_at"
    end

    local function cancelled() return app.db:value "SELECT id FROM cancelled ORDER BY 1" end

    before_each(function()
      app = application.new { database = database, config = "partitions = 4, batch = 1" }
      app.db:execute "CREATE TABLE cancelled (id VARCHAR(80))"
    end)

    after_each(function() app:close() end)

    for name, case in pairs {
      ["its id"] = { SAGA:format("", "", "Paid = paid"), SAGA:format("", "", "") },
      ["an association"] = { SAGA:format(ASSOCIATED:format '"Paid"', 's:associate("bill", e.key)', "Paid = paid"),
        SAGA:format(ASSOCIATED:format "", 's:associate("bill", e.key)', "") },
    } do
      for remedy, count in pairs { retry = 1, delete = 3 } do
        it(("holds back the deadlines of only the saga with %s, until a %s"):format(name, remedy), function()
          local with, without = case[1], case[2]
          for i = 1, 3 do app:append { { aggregate_id = "O-" .. i, type = "Placed" } } end
          run(with)
          run(without)
          for i = 1, 2 do app:append { { aggregate_id = "O-" .. i, type = "Paid" } } end
          run(without)
          make_due()
          run(with)
          assert.matches("^[^\n]*O%-3$", cancelled())
          assert.equal(2, app:count "SAGA_DEADLINES WHERE attempts = 0 AND failure_reason LIKE '%has missed%'")
          app:ok("dead-letters", remedy, "--consumer", "order")
          make_due()
          run(with)
          assert.equal(count, app:count "cancelled")
        end)
      end
    end
  end)
end)
