local assert = require "luassert"
local manual = require "spec.support.manual"

local cases = {}

cases["recipes: A consumer's contract test"] = function(case, code)
  local app = case:folder { ["spec/contract_spec.lua"] = manual.script('local testing = require "moontide.testing"\n')
    .. code }
  local function test(old, new)
    app:write("handlers/mail.lua", manual.script((manual.code("outbox: Outbox"):gsub(old, new))))
    return app:moontide("test", { env = { DATABASE_URL = "" } })
  end
  manual.succeeds(test("{ iban =", "{ added = 1, iban ="))
  assert.matches("mail.Send: iban", test("{ iban =", "{ number =").out)
  assert.matches("mail.Send was not sent", test("mail%.Send", "mail.Post").out)
end

local MEMORY = "recipes: Read models in memory"

local function replays_after_a_reboot(case)
  case:open(manual.code "scripts: Handling every type")
  for boot = 1, 2 do
    case:give("bank.account", "A-1", "account.Deposited", { amount = 5 })
    -- A new folder stands in for the emptied file system.
    local app = case:folder { ["moontide.conf.lua"] = manual.code(MEMORY):gsub("/dev/shm/", ""),
      ["handlers/balances.lua"] = manual.script(manual.code(MEMORY .. " (2)")) }
    local options = { env = { BANK_URL = case.db.url, DATABASE_URL = "" } }
    manual.succeeds(app:moontide("run", "--until-idle", options))
    assert.matches('"cents": ?' .. 5 * boot,
      manual.succeeds(app:moontide("read", "balances", "A-1", "--json", options)))
  end
end

cases[MEMORY] = replays_after_a_reboot
cases[MEMORY .. " (2)"] = { postgres = replays_after_a_reboot, mysql = replays_after_a_reboot }

cases["recipes: Finding blocked jobs in SQL"] = manual.everywhere(function(case, code)
  local typed = 'moontide.event_type "Said" { store = "typed", fields = { n = t.integer() } }, '
  local listener = typed .. 'moontide.listener %q { delivery = "deferred", on = { Said = function() end }, %s }'
  local host = case:open("return { " .. listener:format("a", "") .. " }")
  host:emit("Said", { n = 1 })
  case:run()
  host:emit("Said", { n = 2 }, { after = "1h" })
  for _, step in ipairs { { listener:format("a", ""), 0 }, { listener:format("b", ""), 1 },
    { 'moontide.projection "p" { on = { Other = function() end } }', 1 },
    { listener:format("b", 'renamed_from = "a"'), 0 } } do
    host = case:deploy("return { " .. step[1] .. " }")
    case:run()
    assert.equal(step[2], #host:query((code:gsub(";", ""))), step[1])
    assert.equal("1", case.db:value "SELECT count(*) FROM MOONTIDE_JOBS WHERE status = 'scheduled'")
  end
end)

return cases
