-- The examples of the pages about listeners, jobs, HTTP calls and failures.
local assert = require "luassert"
local manual = require "spec.support.manual"
local sets = require "spec.support.manual_settings"

local cases = {}

local RECEIPTS = "jobs: Listeners and jobs"
local SERVICE = { allow = { "127.0.0.1:8025" } }

-- A listener whose handler of the event "Go" has this body.
local function listener(body)
  return 'return moontide.listener "example" { start = "beginning", on = { Go = function(event, ctx)\n'
    .. body .. "\nend } }"
end

cases[RECEIPTS] = function(case, code)
  local host = case:open(code, { http = SERVICE })
  host:mock_http("http://127.0.0.1:8025/receipts", {})
  host:emit("receipt.Wanted", { reader = "Ada", cents = 200 })
  assert.equal("send-receipt", host:jobs()[1].listener)
  case:run()
  assert.same({ reader = "Ada", cents = 200 }, host:requests()[1].json)
  case:give("library.fee", "Grace", "fee.Paid", { cents = 100 })
  assert.same({ 2, { reader = "Grace", cents = 100 } }, { #host:requests(), host:requests()[2].json })
  assert.same({}, host:jobs())
end

cases["jobs: When a job fails"] = manual.everywhere(function(case, code)
  local script = manual.code(RECEIPTS):gsub("retry = %b{},", code)
  local host = case:open(script, { http = SERVICE, retry = { attempts = 1 } })
  host:mock_http("http://127.0.0.1:8025/receipts", { status = 503 })
  host:emit("receipt.Wanted", { reader = "Ada", cents = 200 }, { key = "Ada" })
  case.rig:run()
  assert.equal("failed", host:jobs()[1].status)
  assert.emitted(host, "receipt.Failed", { key = "Ada", count = 1 })
  assert.matches("503", host:emitted("receipt.Failed")[1].payload.reason)
end)

cases["jobs: Delayed and unique jobs"] = manual.everywhere(function(case, code)
  local emits, cancel = code:match "^(.*\n)(ctx:cancel_jobs.*)$"
  local host = case:open { listener(("local reader = event.key\nif event.payload.cancel then %s else %s end")
    :format(cancel, emits)), [[
    local function done(event, ctx) ctx:emit("Done", { type = event.type }) end
    return {
      moontide.event_type "fee.Reminder" { store = "typed", fields = { reader = t.text() } },
      moontide.event_type "fee.Statement" { store = "typed", fields = { reader = t.text() } },
      moontide.listener "work" { delivery = "deferred", on = { ["fee.Reminder"] = done, ["fee.Statement"] = done } },
    }]] }
  local function after(duration, event_type)
    host:advance(duration)
    case:run()
    local count = 0
    for _, event in ipairs(host:emitted "Done") do count = count + (event.payload.type == event_type and 1 or 0) end
    return count
  end
  case:give("thing", "1", "Go")
  assert.equal(0, after("20s", "fee.Statement"))
  case:give("thing", "1", "Go") -- keeps the first job and replaces the second
  assert.equal(0, after("29s", "fee.Statement"))
  assert.equal(1, after("1s", "fee.Statement"))
  case:give("thing", "2", "Go")
  case:give("thing", "2", "Go", { cancel = true })
  assert.equal(0, after("13d", "fee.Reminder"))
  assert.equal(1, after("2d", "fee.Reminder"))
end)

cases["jobs: Schedules"] = function(case, code)
  local host = case:open(code)
  host:advance_to "2025-03-02T01:59:59Z"
  case:run()
  assert.not_matches("reporting", case.rig:log())
  host:advance "1s"
  case:run()
  case:logged "reporting.*day=2025%-03%-02"
end

cases["jobs: Jobs from SQL"] = { postgres = function(case, code)
  local host = case:open(manual.code(RECEIPTS), { now = false, http = SERVICE })
  host:mock_http("http://127.0.0.1:8025/", {})
  case.db:execute "CREATE TABLE desk_payments (reader VARCHAR(100), cents INTEGER)"
  case.db:client(code)
  case:run()
  assert.same({ 1, 1, 0 }, { #host:query "SELECT reader FROM desk_payments", #host:jobs(), #host:requests() })
  host:advance "5m"
  case:run()
  assert.same({ reader = "Ada", cents = 200 }, host:requests()[1].json)
end }

cases["rules/jobs: Synchronous listeners"] = manual.everywhere(function(case, code)
  local host = case:open(code)
  local function move(city)
    host:emit("delivery.StopMoved", { stop = "S-1", to = { street = "Storgata 1", city = city }, parcels = { "P-1" } })
  end
  assert.error_matches(function() move "Bergen" end, "outside the service area")
  move "Oslo"
  assert.equal(1, #host:jobs())
  case:run()
  case:logged "moved.*stop=S%-1"
end)

cases["rules/jobs: Snoozing and throttling"] = manual.everywhere(function(case, code)
  local host = case:open(([[return { moontide.event_type "Go" { store = "typed", fields = {} },
    moontide.listener "poll" { delivery = "deferred", retry = { attempts = 1 }, on = { Go = function(event, ctx)
      local status_url = "https://jobs.example/status"
      %s
    end } } }]]):format(code), { http = { allow = { "jobs.example" } } })
  host:mock_http("https://jobs.example/", { json = { state = "ready" } })
  host:mock_http("https://jobs.example/", { json = { state = "busy" }, times = 1 })
  host:emit("Go", {})
  case:run()
  host:advance "29s"
  case:run()
  assert.same({ 1, "pending" }, { #host:requests(), host:jobs()[1].status })
  host:advance "1s"
  case:run()
  assert.same({ 2, {} }, { #host:requests(), host:jobs() })
end)

cases["rules/jobs: Delayed messages"] = manual.everywhere(function(case, code)
  local host = case:open { listener(code), 'return moontide.publisher "mail" { to = "https://mail.example/hook" }' }
  case:give("library.reader", "Ada", "Go")
  host:advance "71h"
  assert.same({}, case.rig:relay())
  assert.equal(1, #host:query "SELECT 1 AS one FROM MOONTIDE_OUTBOX_DELAYS")
  host:advance "1h"
  local sent = case.rig:relay()[1]
  assert.same({ "mail.Survey", { reader = "Ada" } }, { sent.type, sent.payload })
end)

cases["rules/jobs: Testing schedules"] = function(case, code)
  local spec = 'local testing = require "moontide.testing"\nit("runs", function()\n' .. code .. "end)"
  local app = case:folder { ["handlers/nightly.lua"] = manual.script(manual.code "jobs: Schedules"),
    ["spec/nightly_spec.lua"] = spec }
  assert.matches("\n1%.%.1\n", manual.succeeds(app:moontide("test", "-o", "TAP", { env = { DATABASE_URL = "" } })))
end

local REMINDERS = [[return {
  moontide.event_type "fee.Reminder" { store = "typed", fields = {} },
  moontide.listener "remind" { delivery = "deferred", on = { ["fee.Reminder"] = function() end } } }]]

cases["rules/jobs: Cancelling jobs from SQL"] = { postgres = function(case, code)
  local host = case:open(REMINDERS, { now = false })
  host:emit("fee.Reminder", {}, { after = "14d", unique = "remind:Ada" })
  host:emit("fee.Reminder", {}, { after = "14d", unique = "remind:Grace" })
  case.db:client(code)
  case:run()
  local jobs = host:jobs()
  assert.same({ 1, "remind:Grace" }, { #jobs, jobs[1].unique })
end }

cases["changing-job-payloads: 1. Leave a job outstanding"] = function(case, code)
  case:open(code):emit("StopMoved", { to = { city = "Oslo" } })
  case:run()
  case:logged "moved.*city=Oslo"
end

-- spec/feature/jobs/evolution_spec.lua follows the whole page.
cases["changing-job-payloads: 3. Check the outstanding jobs"] = manual.everywhere(function(case, code)
  local script = manual.code "changing-job-payloads: 1. Leave a job outstanding"
  local host = case:open((script:gsub("city = t.text%(%)", "%0, country = t.text { optional = true }")))
  host:emit("StopMoved", { to = { city = "Oslo" } })
  case.db:client(code)
  case:run()
  case:logged "city=Oslo country=NO"
end)

cases["http-calls: Calling services"] = function(case, code)
  local host = case:open(code, { http = SERVICE })
  host:mock_http("http://127.0.0.1:8025/covers", { json = { id = "c-1" } })
  host:emit("cover.Wanted", { isbn = "123" }, { key = "B-110" })
  case:run()
  local request = host:requests()[1]
  assert.same({ "POST", { isbn = "123" } }, { request.method, request.json })
  assert.emitted(host, "cover.Found", { key = "B-110", payload = { image = "c-1" } })
end

cases["http-calls: Requests and responses"] = function(case, code)
  local host = case:open(([[return { moontide.event_type "Go" { store = "typed", fields = { isbn = t.text() } },
    moontide.listener "covers" { delivery = "deferred", on = { Go = function(event, ctx) %s end } } }]]):format(code),
    { http = { allow = { "covers.example" } }, secrets = { covers = "token" } })
  for isbn, status in pairs { known = 200, unknown = 404, busy = 503 } do
    host:mock_http("https://covers.example/books/" .. isbn, { status = status })
    host:emit("Go", { isbn = isbn }, { key = isbn })
  end
  case.rig:run()
  local statuses = {}
  for _, job in ipairs(host:jobs()) do statuses[job.key] = job.status end
  assert.same({ unknown = "failed", busy = "pending" }, statuses)
  assert.equal("GET", host:requests()[1].method)
  assert.matches("^Bearer .*covers", host:requests()[1].headers.authorization)
end

cases["http-calls: Requests and responses (2)"] = sets(
  { strict = true, ["http.allow"] = { "covers.example" }, ["secrets.covers"] = "***" },
  { COVERS_TOKEN = ("c"):rep(32) })

local OAUTH = "rules/http-calls: OAuth tokens"

cases[OAUTH] = manual.everywhere(function(case, code)
  local host = case:open(manual.code(OAUTH .. " (2)"),
    { http = { allow = { "crm.example.com" } }, secrets = { crm = "Basic abcd" }, files = { ["tokens.sql"] = code } })
  host:mock_http("https://crm.example.com/token", { json = { access_token = "t-1", expires_in = 3600 } })
  host:mock_http("https://crm.example.com/contacts", {})
  local paths = {}
  for i, pause in ipairs { "1m", "58m", "2m" } do
    host:advance(pause)
    case:give("library.reader", "R-" .. i, "reader.Joined", {})
  end
  for i, request in ipairs(host:requests()) do paths[i] = request.url:match "%a+$" end
  assert.same({ "token", "contacts", "contacts", "token", "contacts" }, paths)
  assert.equal("Bearer t-1", host:requests()[3].headers.authorization)
end)

cases[OAUTH .. " (2)"] = function(case) cases[OAUTH].sqlite(case, manual.code(OAUTH)) end

cases["failures: After the last attempt"] = function(case, code)
  local host = case:open(([[return moontide.projection "example" { %s
    on = { Set = function() end, Invalid = function() error(moontide.permanent "invalid") end } }]]):format(code))
  case.rig:append("invalid", "Invalid", {})
  case.rig:run()
  assert.dead_lettered(host, "example", { key = "invalid", failures = 1 })
  host:fail("example", "Set", 8)
  case.rig:append("unlucky", "Set", {})
  case.rig:run()
  for failures = 1, 7 do
    assert.retried(host, "example", { key = "unlucky", failures = failures })
    host:advance_to_retry()
    case.rig:run()
  end
  assert.in_state(host, "example", "HALTED")
end

return cases
