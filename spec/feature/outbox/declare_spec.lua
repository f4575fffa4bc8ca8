-- Mistakes in the declarations of publishers, routes and outboxes.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local ROUTE = 'route "r" { start = "now", '
local OUTBOX = 'outbox "o" { table = "t", layout = "status", '

describe("check", function()
  for declaration, wanted in pairs {
    ['publisher "p" { to = "stdout:", secret = "s" }'] = "secret applies only",
    ['publisher "p" { to = "stdout:", on_park = "skip" }'] = "on_park is",
    ['publisher "p" { to = "stdout:", timeout = 0 }'] = "timeout must be",
    ['publisher "p" { to = "kafka:t", broker = "absent" }'] = "absent",
    [ROUTE .. 'to = "uot" }'] = 'did you mean "out"',
    [ROUTE .. 'to = "out", on = {} }'] = "no handlers",
    ['outbox "o" { table = "t; --", layout = "status", to = "out" }'] = "table is",
    ['outbox "o" { table = "t", layout = "sentat", to = "out" }'] = 'did you mean "sent_at"',
    [OUTBOX .. 'to = "out", columns = { payload = "a b" } }'] = "columns.payload is",
    [OUTBOX .. 'to = "out", columns = { paylod = "b" } }'] = 'did you mean "payload"',
    [OUTBOX .. 'to = { "out" } }'] = "keys must be routes",
  } do
    it("refuses " .. declaration, function()
      local app = application.new { database = dialect.sqlite(), config = "outbox = { relay = true },", handlers = {
        ["x.lua"] = 'local m = require "moontide"\nreturn { m.publisher "out" { to = "stdout:" }, m.'
          .. declaration .. "}",
      } }
      finally(function() app:close() end)
      assert.matches("handlers/x.lua:2: .*" .. wanted, app:fails(78, "check"))
    end)
  end
end)
