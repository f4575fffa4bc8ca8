-- An application without a host, with rows of several kinds and ages in every list that an operator can change.
local application = require "spec.support.application"

local backlog = {}

local HANDLERS = [[
local moontide = require "moontide"
local t = moontide.types
local function fail(event) error("cannot handle " .. event.key) end
local function projection(name, on_error)
  return moontide.projection(name) { on_error = on_error, retry = { attempts = 1 },
    on = { A = function(_, event) fail(event) end, B = function(_, event) fail(event) end } }
end
local function typed(name)
  return moontide.event_type(name) { store = "typed", recorded = true, fields = { n = t.integer() } }
end
local function saga(name)
  local function start(instance, event, ctx)
    instance:deadline(event.type, "30d", { n = 1.50 })
    ctx:publish(name, event.type, { n = 1 }, { ordering_key = event.key })
    ctx:publish(name, event.type, {}, { ordering_key = event.key, after = "30d" })
  end
  return moontide.saga(name .. "-saga") { starts = { "A", "B" }, id = function(event) return event.key end,
    deadlines = { A = function() end, B = function() end }, on = { A = start, B = start } }
end
local function job(event) if event.payload.n % 2 == 1 then fail(event) end end
local function listener(name)
  return moontide.listener(name) { delivery = "deferred", retry = { attempts = 1 }, on = { JobA = job, JobB = job } }
end
local function inbox(name)
  return moontide.inbox(name) { from = "http:", signature = "github", secret = "hooks", map = function() end }
end
return {
  projection("first", "dead_letter"), projection("second", "dead_letter_key"), saga "one", saga "two",
  moontide.publisher "one" { to = function() end }, moontide.publisher "two" { to = function() end },
  typed "JobA", typed "JobB", listener "mail", listener "audit", inbox "hooks", inbox "other",
}]]

backlog.OLD = "2020-01-01T00:00:00.000000Z"

--- A UUID that ends with the number.
function backlog.id(n)
  return ("00000000-0000-7000-8000-%012d"):format(n)
end

function backlog.new(database)
  local app = application.new { database = database, handlers = { ["spec.lua"] = HANDLERS },
    config = 'secrets = { hooks = "a-secret-for-hooks" }, workers = 0, lease = { duration = "1m" }' }
  local function emit(list)
    for i, job in ipairs(list) do
      list[i] = application.json.encode { id = backlog.id(job.n), type = job[1], key = job[2], payload = { n = job.n },
        after = job.after, unique = job.unique }
    end
    app:ok("emit", { stdin = table.concat(list, "\n") })
  end
  local events = {}
  for i, text in ipairs { "A k1", "B k2", "B k1", "A k3" } do
    events[i] = application.json.encode { aggregate_type = "order", aggregate_id = text:sub(3), type = text:sub(1, 1),
      payload = { n = i } }
  end
  app:ok("append", { stdin = table.concat(events, "\n") })
  emit { { "JobA", "k1", n = 1, unique = "u" }, { "JobA", "k2", n = 2 }, { "JobB", "k2", n = 3 },
    { "JobB", "k1", n = 4 }, { "JobA", "k3", n = 5, after = "30d" } }
  app:moontide("run", "--until-idle")
  emit { { "JobB", "k3", n = 6 } }

  local old, now = app.db:moment(backlog.OLD), app.db:moment(os.date "!%Y-%m-%dT%H:%M:%S.000000Z")
  local statements = {
    "UPDATE CONSUMER_UNDELIVERED_MESSAGES SET recorded_at = '%s' WHERE resolved_key = 'k2'",
    "UPDATE MOONTIDE_JOBS SET created_at = '%s' WHERE ordering_key = 'k2'",
    "UPDATE typed_job_a SET event_stored = '%s' WHERE event_key = 'k2'",
    "UPDATE OUTBOX SET status = 'parked', last_error = 'no route' WHERE ordering_key <> 'k3'",
    "UPDATE OUTBOX SET created_at = '%s' WHERE ordering_key = 'k2'",
    "UPDATE MOONTIDE_OUTBOX_DELAYS SET created_at = '%s' WHERE ordering_key = 'k2'",
    "UPDATE SAGA_DEADLINES SET status = 'DEAD_LETTER', failure_reason = 'no', due_at = '%s' WHERE saga_id = 'k2'",
    "UPDATE SAGA_DEADLINES SET status = 'FAILED', attempts = 1 WHERE saga_id = 'k1' AND name = 'A'",
  }
  for i, statement in ipairs(statements) do statements[i] = statement:format(old) end
  for i, status in ipairs { "failed", "blocked", "pending", "failed" } do
    local id, at, name = backlog.id(i), i == 2 and old or now, i % 2 == 1 and "one" or "two"
    for _, statement in ipairs {
      ("INSERT INTO MOONTIDE_INBOX_LETTERS (id, arrival, inbox_name, reason, body_size, received_at) \z
        VALUES ('%s', '%s', '%s', 'cannot map k%d', 1, '%s')")
        :format(id, id, i % 2 == 1 and "hooks" or "other", i, at),
      ("INSERT INTO MOONTIDE_INBOX_PARTS VALUES ('%s', 0, 'body', %s)")
        :format(id, (database.name == "sqlite" or database.jdbc) and "x'', x'78'" or "'', 'x'"),
      ("INSERT INTO MOONTIDE_JOB_REQUESTS (id, event_type, payload, status, requested_at) "
        .. [[VALUES ('%s', '%s', '{"n": 1}', '%s', '%s')]]):format(id, i < 3 and "JobA" or "JobB", status, at),
      ("INSERT INTO MOONTIDE_OUTBOX_CLAIMS (outbox_name, row_id, publisher_name, status, attempts) "
        .. "VALUES ('legacy', 'k%d', '%s', '%s', 1)"):format(i, name, i == 3 and "pending" or "parked"),
    } do statements[#statements + 1] = statement end
  end
  app.db:execute(table.concat(statements, ";\n") .. ";")
  return app
end

return backlog
