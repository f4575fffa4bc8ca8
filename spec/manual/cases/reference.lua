-- The examples of README.md, and of the reference pages for the API and the settings.
local assert = require "luassert"
local json = require("moontide").json
local manual = require "spec.support.manual"
local moontide = require "moontide"
local sets = require "spec.support.manual_settings"

local cases = {}

local SCRIPT = 'return moontide.event_type "Unused" {}'

cases["configuration: Configuration"] = function(case, code)
  local expected = { database = "sqlite:bank.db", strict = true, partitions = 16, ["limits.time"] = "2s",
    ["log.level"] = "warn" }
  sets(expected)(case, code)
  expected.database = "sqlite:other.db"
  sets(expected, { BANK_DATABASE = expected.database })(case, code)
end

cases["configuration: Rotating a password"] = function(case, code)
  local app = case:folder { ["moontide.conf.lua"] = code, ["secrets/database-url"] = "sqlite:rotated.db\n",
    ["handlers/example.lua"] = manual.script(SCRIPT) }
  local report = json.decode(manual.succeeds(app:moontide("check", "--json")))
  assert.equal("sqlite:rotated.db", report.configuration.database.value)
end

cases["configuration: Host"] = sets { ["lease.duration"] = "4s", ["lease.heartbeat"] = "1s",
  ["limits.time"] = "2s", ["poll.max_interval"] = "100ms" }

cases["configuration: Retries"] = sets { ["retry.attempts"] = 4, ["retry.delay"] = "10s", ["retry.factor"] = 3,
  on_error = "dead_letter_key" }

cases["configuration: Retention"] = sets { ["jobs.keep"] = "7d", ["outbox.keep"] = "7d", ["commands.keep"] = "30d" }

cases["sandbox: Sandbox and limits"] = sets { grants = { "os" }, ["limits.time"] = "500ms",
  ["limits.memory"] = "64MiB" }

cases["lua-declarations: Lua API: declarations"] = function(case, code)
  local host = case:open(code)
  case:give("library.book", "B-1", "book.Lent", { reader = "Ada" })
  assert.same({ reader = "Ada" }, host:read("loans", "B-1"))
end

cases["README.md: Example"] = manual.everywhere(function(case, code)
  local host = case:open(code)
  case:give("library.book", "B-1", "book.Lent", { reader = "Ada" }, { occurred_at = "2025-02-03T10:00:00Z" })
  case:give("library.book", "B-2", "book.Lent", { reader = "Alan" })
  case:give("library.book", "B-2", "book.Returned")
  assert.same({ { reader = "Ada", since = "2025-02-03" } }, host:query "SELECT reader, since FROM loans")
end)

cases["README.md: Example (2)"] = function(case, code)
  local host = case:open(code)
  for _, id in ipairs { "B-1", "B-2" } do case:give("library.book", id, "book.Lent") end
  case:give("library.book", "B-2", "book.Returned")
  host:advance "2w"
  case:run()
  assert.same({ 1, "B-1" }, { #host:emitted "book.Overdue", host:emitted("book.Overdue")[1].payload.book })
end

-- A listener whose handler of the event "Go" has this body.
local function listener(body)
  return 'return moontide.listener "example" { start = "beginning", on = { Go = function(event, ctx)\n'
    .. body .. "\nend } }"
end

-- Runs the code in a handler, and returns the value of a table constructor that follows it.
local function evaluate(case, before, code, result, settings)
  local host = case:open(listener(("%s\n%s\nctx:emit('Result', %s)"):format(before, code, result)), settings)
  case:give("thing", "T-1", "Go", {}, { id = "0190f1d2-0000-7000-8000-00000000000a" })
  return host:emitted("Result")[1].payload
end

cases["lua-api: Lua API"] = function(case, code)
  assert.same({ code:match '%-%- "(.-)".*%-%- "(.-)"' }, evaluate(case, "", code, "{ values = { due, total } }").values)
end

cases["lua-handlers: Lua API: handler arguments"] = function(case, code)
  local host = case:open(([[return moontide.saga "loan" { id = function(event) return event.key end,
    starts = { "book.Lent" }, restart = true, on = { %s },
    deadlines = { due = function(_, _, ctx) ctx:emit("book.Overdue", {}) end } }]]):format(code))
  case:give("library.book", "B-1", "book.Lent", { reader = "Ada" })
  assert.emitted(host, "reader.Borrowed", { payload = { reader = "Ada" } })
  host:advance "2w"
  case:run()
  assert.emitted(host, "book.Overdue")
end

cases["hashes: Hashes and encodings"] = function(case, code)
  -- The key and the text are test case 2 of RFC 4231.
  assert.same({ id = moontide.uuid "invoice/0190f1d2-0000-7000-8000-00000000000a", basic = "Basic YWRhOnNlY3JldA==",
    signature = "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843" },
    evaluate(case, 'local body, user, password = "what do ya want for nothing?", "ada", "secret"', code,
      "{ id = id, signature = signature, basic = basic }", { config = { signing_key = "Jefe" } }))
end

local HEAD = 'local moontide = require "moontide"\nlocal testing = require "moontide.testing"\n'

-- Every test of the spec must pass. `scripts` are the files of handlers/, by name.
local function passes(case, spec, scripts, configuration)
  local app = case:folder { ["spec/example_spec.lua"] = HEAD .. spec, ["moontide.conf.lua"] = configuration }
  for name, code in pairs(scripts) do app:write("handlers/" .. name .. ".lua", manual.script(code)) end
  local out = manual.succeeds(app:moontide("test", "-o", "TAP", { env = { DATABASE_URL = "" } }))
  assert.matches("\n1%.%." .. select(2, spec:gsub("%f[%w]it%(", "")) .. "\n", out)
end

cases["README.md: Example (3)"] = function(case, code)
  passes(case, code, { loan_period = manual.code "README.md: Example (2)" })
end

cases["lua-testing: Lua API: testing kit"] = function(case, code)
  passes(case, code, { loans = manual.code "lua-declarations: Lua API: declarations" })
end

return cases
