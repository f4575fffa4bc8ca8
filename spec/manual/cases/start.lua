-- The examples of start/adopting.md and reference/recipes.md.
local application = require "spec.support.application"
local assert = require "luassert"
local await = require "spec.support.await"
local manual = require "spec.support.manual"
local moontide = require "moontide"

local cases = {}

cases["adopting: 3. Write a projection"] = manual.everywhere(function(case, code)
  local host = case:open { code, 'return moontide.source "store" { layout = "eventsourcing" }' }
  local opened = moontide.event("carts:Cart.Opened", { customer = "Ada" })
  local added = moontide.event("carts:Cart.ItemAdded", { cents = 450 })
  host:insert("store", "1", { opened, added, added, moontide.event("carts:Cart.Paid", {}) })
  host:insert("store", "2", { opened, added })
  case:run()
  assert.same({ { customer = "Ada", cents = 900 } }, host:query "SELECT customer, cents FROM carts WHERE paid")
end)

local MEMORY = "recipes: Read models in memory"

local function replays_after_a_reboot(case)
  case:open 'return moontide.projection "activity" { on = { ["*"] = function() end } }'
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
  local app = application.new { database = case.database, config = "partitions = 4, reload = { watch = false }" }
  table.insert(case.opened, app)
  local blocked = ("SELECT count(*) FROM (%s) AS b"):format((code:gsub(";", "")))
  local function write(declared) app:write("handlers/a.lua", manual.script("return { " .. declared .. " }")) end
  local said = { stdin = '{"type":"Said","payload":{"n":1}}\n' }

  write(listener:format("a", ""))
  app:ok("emit", said)
  app:ok("run", "--until-idle")
  app:ok("emit", "--after", "1h", said)
  local host = await.running(app, "run", "--workers", "1")
  for _, step in ipairs { { listener:format("a", ""), "0" }, { listener:format("b", ""), "1" },
    { 'moontide.projection "p" { on = { Other = function() end } }', "1" },
    { listener:format("b", 'renamed_from = "a"'), "0" } } do
    write(step[1])
    app:ok("reload", "--accept")
    await.value(host, app.db, blocked, step[2])
    assert.equal(1, app:count "MOONTIDE_JOBS WHERE status = 'scheduled'")
  end
end)

return cases
