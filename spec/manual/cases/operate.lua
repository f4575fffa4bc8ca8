-- The examples of the pages about running and repairing a host.
local assert = require "luassert"
local json = require("moontide").json
local manual = require "spec.support.manual"
local sets = require "spec.support.manual_settings"

local cases = {}

cases["production: Checklist for production"] = function(case, code)
  local app = case:folder { ["moontide.conf.lua"] = code,
    ["handlers/example.lua"] = manual.script 'return moontide.event_type "Unused" {}' }
  local env = { OPERATOR_TOKEN = ("o"):rep(40), METRICS_TOKEN = ("m"):rep(40) }
  local report = json.decode(manual.succeeds(app:moontide("check", "--json", "--fail-on-warning", { env = env })))
  local found = {}
  for key, setting in pairs(report.configuration) do
    if setting.origin == "moontide.conf.lua" then found[key] = setting.value end
  end
  assert.same({ strict = true, ["outbox.relay"] = true,
    ["outbox.keep"] = "7d", ["jobs.keep"] = "7d", ["admin.listen"] = "127.0.0.1:7780",
    ["admin.tokens.operator.token"] = "***", ["admin.tokens.operator.scopes"] = { "read", "operate" },
    ["admin.tokens.prometheus.token"] = "***", ["admin.tokens.prometheus.scopes"] = { "metrics" } }, found)
end

cases["operations: The HTTP server"] = sets({ ["admin.listen"] = "127.0.0.1:7780",
  ["admin.tokens.operator.token"] = "***", ["admin.tokens.operator.scopes"] = { "read", "operate" },
  ["admin.tokens.desk.token"] = "***",
  ["admin.tokens.desk.scopes"] = { "commands:library.book", "read-models:loans" } },
  { OPERATOR_TOKEN = ("o"):rep(40), DESK_TOKEN = ("d"):rep(40) })

local FIRST_ID, SECOND_ID = "0192f0c1-7b5a-7c3e-8a41-5d2f6e9b1c07", "0192f0c1-9d02-7f11-b6c8-20e4a7d3c955"
local LAST_PAYLOAD = [[local function keep(_, event) return event.payload end
return moontide.projection "last" {
  on = { ["order.Placed"] = keep, ["parcel.Scanned"] = keep, ["payment.Authorized"] = keep } }]]

-- troubleshooting_spec.lua also runs these two examples, in their incidents.
cases["rules/repairs: A stored event is wrong"] = function(case, code)
  local host = case:open { code, LAST_PAYLOAD }
  case:give("shop.order", "O-17", "order.Placed", { total = "4,50" }, { id = FIRST_ID })
  case:give("shop.order", "O-17", "parcel.Scanned", { depot = 1 }, { id = SECOND_ID })
  assert.same({ total = 450 }, (host:read("last", "O-17")))
end

cases["rules/repairs: A reply lacks the saga's id"] = function(case, code)
  local host = case:open { code, LAST_PAYLOAD }
  case:give("payment", "P-1", "payment.Authorized", { amount = 450 }, { id = FIRST_ID })
  assert.same({ amount = 450, order_id = "O-17" }, (host:read("last", "P-1")))
end

return cases
