-- The examples of the pages on databases and their schema.
local assert = require "luassert"
local manual = require "spec.support.manual"

local cases = {}

local ACCOUNTS = [[
return moontide.projection "account-summary" {
  aggregates = { "bank.account" },
  fields = {
    iban = t.text { unique = true, optional = true },
    balance = t.integer(),
  },
  initial = function() return { balance = 0 } end,
  on = {
    ["account.Opened"] = function(account, event) account.iban = event.payload.iban end,
    ["account.Deposited"] = function(account, event)
      account.balance = account.balance + event.payload.amount
    end,
    ["account.Closed"] = function() return moontide.delete end,
  },
}
]]

local function count(host, rows)
  return #host:query("SELECT 1 AS one FROM " .. rows)
end

-- Roles belong to the whole server, so each case has its own name for the role of the page.
local function role(case, create, drop)
  local name = "role_" .. case.rig.app.root:match "%w+$":lower()
  case.db:execute((create:gsub("@", name)))
  case.rig.app:on_close(function() case.db:execute((drop:gsub("@", name))) end)
  return name
end

local function postgres_role(case)
  return role(case, ("CREATE ROLE @; GRANT USAGE ON SCHEMA %s TO @"):format(case.db.schema),
    "DROP OWNED BY @; DROP ROLE @")
end

cases["schema: Table names"] = manual.everywhere(function(case, code)
  local host = case:open(ACCOUNTS, { files = { ["moontide.conf.lua"] = code } })
  case:give("bank.account", "A-1", "account.Opened", { iban = "DE01" })
  for name, rows in pairs { bank_readers = 1, account_events = 1, account_snapshots = 0, account_summary = 1 } do
    assert.equal(rows, count(host, name), name)
  end
end)

cases["databases/mariadb: Appending from any language"] = { mysql = function(case, code)
  local host = case:open(ACCOUNTS)
  case.db:client(code)
  case:run()
  assert.same({ iban = "DE00", balance = 0 }, host:read("account-summary", "A-1"))
end }

cases["databases/mysql: MySQL"] = { mysql = function(case, code)
  case:open(ACCOUNTS)
  local name = role(case, "CREATE USER @", "DROP USER @")
  case.db:client((code:gsub("TO moontide", "TO " .. name)))
  assert.equal("1", case.db:value(([[SELECT count(*) FROM mysql.db
    WHERE user = '%s' AND create_priv = 'Y' AND 'moontide_scratch_1' LIKE db ESCAPE '\']]):format(name)))
end }

local function appends(case, prepare)
  local host = case:open(ACCOUNTS)
  case.db:client(prepare())
  case:run()
  assert.same({ iban = "DE02120300000000202051", balance = 100 }, host:read("account-summary", "A-1"))
end

local APPEND = "databases/postgresql: Appending from any language"

cases[APPEND] = { postgres = function(case, code)
  appends(case, function() return code end)
end }

cases[APPEND .. " (2)"] = { postgres = function(case, code)
  appends(case, function()
    local name = postgres_role(case)
    return ("%s SET ROLE %s; %s"):format(code:gsub("TO shop", "TO " .. name), name, manual.code(APPEND))
  end)
end }

cases["databases/postgresql: Vacuuming the queue tables"] = { postgres = function(case, code)
  case:open(ACCOUNTS)
  assert.matches("threshold=2000",
    case.db:client(code .. "SELECT reloptions FROM pg_class WHERE oid = 'saga_deadlines'::regclass;"))
end }

cases["databases/postgresql: Notifications"] = { postgres = function(case, code)
  case:open(ACCOUNTS)
  local name = postgres_role(case)
  assert.equal("on", case.db:client(("BEGIN; %s SHOW moontide.notify; COMMIT;")
    :format((code:gsub("ROLE shop", "ROLE " .. name)))))
  assert.equal("{moontide.notify=on}",
    case.db:value(("SELECT rolconfig FROM pg_roles WHERE rolname = '%s'"):format(name)))
end }

return cases
