--- The methods of a test host that add events, run consumers and read the results.
local moontide = require "moontide"
local chain = require "moontide.testing_advance"
local http = require "moontide.testing_http"
local mocks = require "moontide.testing_mocks"
local reader = require "moontide.testing_config"
local seen = require("moontide.testing_warnings").seen
local stored = require "moontide.testing_rows"
local support = require "moontide.testing_support"

local copy, merge = reader.copy, reader.merge
local answer, at_spec, check_words = support.answer, support.at_spec, support.check_words
local flatten, raise = support.flatten, support.raise

local Host = {}

local INJECTED = "failure asked for by the test"

--- append(aggregate, id, events[, options]): appends in one transaction and
-- gives { id, sequence, position, repeated } per event. options.expected: a
-- sequence number, "none" or "any", judged for the first event.
function Host:append(aggregate, id, events, options)
  if type(events) ~= "table" then error("append takes a list of events", 2) end
  if events.type ~= nil then events = { events } end
  local list = {}
  for i, event in ipairs(events) do
    list[i] = flatten(event, aggregate, id)
    seen.appended[tostring(list[i].type)], seen.streams[tostring(aggregate)] = true, true
  end
  check_words(options or {}, { "expected" }, "append")
  if options and options.expected ~= nil and list[1] then
    list[1].expected = options.expected
  end
  return at_spec(self.core.append, self.core, list)
end

--- insert(source, key, events): adds events with this key to a source that has no table in the test. Gives
-- { position } per event.
function Host:insert(source, key, events)
  if type(source) ~= "string" or type(events) ~= "table" then
    error("insert takes a source's name, a key and a list of events", 2)
  end
  local list = {}
  for i, event in ipairs(events.type ~= nil and { events } or events) do
    list[i] = flatten(event, nil, key)
  end
  return at_spec(require "moontide.testing_source", self, source, list)
end

local EMIT_WORDS = {
  "key", "id", "metadata", "revision", "occurred_at", "after", "at", "unique", "replace", "priority",
}

--- emit(type, payload[, options]): an event that belongs to no aggregate, in a
-- transaction of its own; options: those of ctx:emit.
-- Gives { id, position, repeated }.
function Host:emit(event_type, payload, options)
  local event = { type = event_type, payload = payload }
  for word, value in pairs(check_words(options or {}, EMIT_WORDS, "emit")) do event[word] = value end
  local flat = flatten(event)
  flat.key, flat.aggregate_id = event.key, nil
  return at_spec(self.core.emit, self.core, { flat })[1]
end

--- emitted([type]): the captured events that are there, in order: a list of {
-- position, id, type, key, payload, metadata }.
function Host:emitted(event_type)
  return stored.pick(stored.events(self, { topic = "event-capture", type = event_type }),
    "position id type key payload metadata")
end

--- published([publisher[, status]]): the messages that are staged, in order, in
-- any status ("pending", "published" ...) unless one is said: a list of { id,
-- publisher, type, payload, ordering_key, tenant_id, execution_id,
-- correlation_id, causation_id, metadata, status, occurred_at }; what is not
-- there is nil.
function Host:published(publisher, status)
  local args = { publisher = publisher, status = status, payloads = true, limit = stored.ALL }
  return stored.pick(stored.call(self, "outbox.list", args).messages, [[id=event_id publisher type payload ordering_key
    tenant_id execution_id correlation_id causation_id metadata status occurred_at available_at]])
end

--- undelivered([consumer]): the messages that could not be applied: a list of
-- { consumer, key, position, status, failures, reason }.
function Host:undelivered(consumer)
  local rows = self:query(self.core:fill [[
    SELECT c.consumer_name AS consumer, u.resolved_key AS "key", u.message_position AS position,
           u.status AS status, u.failure_count AS failures, u.failure_reason AS reason
      FROM ${consumer_undelivered_messages_table} u JOIN ${consumers_table} c ON c.id = u.consumer_id
     ORDER BY c.consumer_name, u.message_position, u.partition_no]])
  if consumer == nil then return rows end
  local some = {}
  for _, row in ipairs(rows) do
    if row.consumer == consumer then some[#some + 1] = row end
  end
  return some
end

-- What a handler could not do and the spec has not asked for; nil: nothing.
local function failure_of(host)
  for _, row in ipairs(host:undelivered()) do
    if row.reason and not row.reason:find(INJECTED, 1, true) then
      return ("%s could not apply the message at position %d: %s"):format(row.consumer, row.position, row.reason)
    end
  end
  for _, job in ipairs(host:jobs()) do
    local excused = host.excused and host.excused[job.id] -- walk_failures judges its calls itself
    if job.last_error and not excused and not job.last_error:find(INJECTED, 1, true) then
      return ("%s could not handle %s: %s"):format(job.listener, job.type, job.last_error)
    end
  end
  for _, schedule in ipairs(host:schedules()) do
    if schedule.last_error and not schedule.last_error:find(INJECTED, 1, true) then
      return ("the schedule %s could not emit %s: %s"):format(schedule.name, schedule.emit, schedule.last_error)
    end
  end
  for _, request in ipairs(host:job_requests()) do
    if request.last_error and not request.last_error:find(INJECTED, 1, true) then
      return ("the job request for %s is a dead letter: %s"):format(request.type, request.last_error)
    end
  end
  for _, row in ipairs(stored.call(host, "deadlines.list", { limit = stored.ALL }).deadlines) do
    if row.attempts > 0 and row.failure_reason ~= moontide.null then
      return ("%s could not fire the deadline '%s' of '%s': %s"):format(row.saga_type, row.name, row.saga_id,
        row.failure_reason)
    end
  end
end

--- run([{ failures = true }]): applies what is there. Raises when a handler
-- failed, unless the failure was asked for with host:fail or `failures` says
-- that it is expected, and as long as that failure stands. Gives the number of
-- messages applied.
function Host:run(options)
  check_words(options or {}, support.RUN_OPTIONS, "run")
  local applied, failed = self.core:run()
  local failure = failed > 0 and not (options and options.failures) and failure_of(self)
  if failure then error(failure, 2) end
  return applied
end

--- Runs like `run`, and also relays the due messages to a stand-in for their
-- destination. Returns the messages that were sent during this call.
---@param options? { failures?: boolean }
---@return table[]
function Host:relay(options)
  local before = #self:sent()
  at_spec(self.core.relaying, self.core, true)
  local good, failure = pcall(self.run, self, options)
  self.core:relaying(false)
  if not good then raise(failure) end
  local all, sent = self:sent(), {}
  for index = before + 1, #all do sent[#sent + 1] = all[index] end
  return sent
end

--- The messages that `relay` and routes have sent so far, in order.
---@param publisher? string
---@return table[]
function Host:sent(publisher)
  return at_spec(self.core.sent, self.core, publisher)
end

--- Makes the publisher's next sends fail.
---@param publisher string
---@param options? { type?: string, times?: integer, outage?: boolean }
function Host:fail_publisher(publisher, options)
  local fault = check_words(options or {}, { "type", "times", "outage" }, "fail_publisher")
  at_spec(self.core.fail_publisher, self.core, publisher, fault.type, fault.times, fault.outage)
end

--- The jobs with their payloads, by default the unfinished ones.
---@param filter? table
---@return table[]
function Host:jobs(filter)
  local found = at_spec(stored.call, self, "jobs.list", merge({ payloads = true, limit = stored.ALL }, filter or {}))
  return stored.pick(found and found.jobs or {}, [[id listener type event_id key status attempts last_error created_at
    last_attempt_at next_attempt_at completed_at failed_at retried_at priority unique errors stack_trace payload
    metadata]])
end

--- The schedules, each with its next `count` due times.
---@param filter? { name?: string, count?: integer }
---@return table[]
function Host:schedules(filter)
  return stored.pick(at_spec(stored.call, self, "schedules.list", filter or {}).schedules,
    "name state timing emit next_at next last_at paused_at last_error")
end

--- The requests from SQL that have not become jobs.
---@param filter? table
---@return table[]
function Host:job_requests(filter)
  local found = at_spec(stored.call, self, "job-requests.list", merge({ limit = stored.ALL }, filter or {}))
  return stored.pick(found and found.requests or {}, "id type status requested_at last_error")
end

--- Answers the calls of ctx:http whose URL starts with `prefix`.
---@param prefix string
---@param response? table|function
function Host:mock_http(prefix, response)
  if type(prefix) ~= "string" or response ~= nil and type(response) ~= "table" and type(response) ~= "function" then
    raise "mock_http takes the start of a URL, and a table or a function"
  elseif type(response) == "table" then
    check_words(response, { "status", "headers", "json", "body", "error", "times" }, "mock_http")
  end
  self.http = self.http or http.attach(self.core)
  http.add(self.http, prefix, response or {})
end

--- The calls of ctx:http since the first mock, in order.
---@return table[]
function Host:requests()
  return self.http and self.http.requests or {}
end

--- read(projection[, key]): the state of one read model (nil when there is
-- none), or all of them as a table by key.
function Host:read(projection, key)
  local states = {}
  for _, model in ipairs(moontide.json.decode(self.core:read(projection, key))) do
    states[model.key] = model.state
  end
  if key ~= nil then return states[key] end
  return states
end

--- query(sql, ...): rows of a statement, each a table by column; `?` takes the
-- values in order.
function Host:query(sql, ...)
  local rows = {}
  for i, row in ipairs(moontide.json.decode(self.core:query(sql, ...))) do
    rows[i] = copy(row)
  end
  return rows
end

--- Runs a declared query.
---@param name string
---@param args? table
---@return table[] rows
---@return boolean truncated
function Host:run_query(name, args)
  local json = at_spec(moontide.json.encode, args or {})
  local result = self:call("queries.run", { query = name, args = json })
  return result.rows, result.truncated
end

--- advance(duration): moves the host's clock on, by seconds or "30m".
function Host:advance(duration)
  duration = type(duration) == "number" and ("%.6fs"):format(duration) or duration
  local span = self.chains and type(duration) == "string" and require("moontide.core").duration(duration)
  if span and span > 0 then duration = ("%.6fs"):format(chain(self, span) / 1000000) end
  at_spec(self.core.advance, self.core, duration)
end

--- Moves the host's clock forward to an RFC 3339 time.
---@param time string
function Host:advance_to(time)
  if at_spec(moontide.date.seconds, self:now(), time) < 0 then
    raise(("the clock is at %s and cannot go back; start earlier with testing.host { now = ... }"):format(self:now()))
  end
  if self.chains then chain(self, moontide.date.seconds(self:now(), time) * 1000000) end
  self.core:advance_to(time)
end

--- next_retry([consumer]): when the next message is tried again, as RFC 3339
-- text; nil when none waits for that.
function Host:next_retry(consumer)
  local next_at
  for _, letter in ipairs(self:dead_letters { consumer = consumer, status = "FAILED" }) do
    local at = type(letter.next_retry_at) == "string" and letter.next_retry_at or self:now()
    if next_at == nil or at < next_at then next_at = at end
  end
  for _, job in ipairs(self:jobs { listener = consumer, status = "pending" }) do
    local at = job.next_attempt_at
    if at and (next_at == nil or at < next_at) then next_at = at end
  end
  return next_at
end

--- advance_to_retry([consumer]): moves the host's clock to the next retry and
-- gives that time; the next run does it. Raises when no message waits for one.
function Host:advance_to_retry(consumer)
  local at = self:next_retry(consumer)
  if at == nil then
    error(("no message %sis waiting for a retry"):format(consumer and ("of '%s' "):format(consumer) or ""), 2)
  end
  self.core:advance_to(at)
  return at
end

--- now(): the host's time as RFC 3339 text.
function Host:now()
  return self.core:now()
end

--- redeliver(): the next batch is committed, its answer is thrown away, the
-- host reconnects and goes on; then the newest batch is delivered once more.
-- Nothing may change by it.
function Host:redeliver()
  self.core:redeliver()
end

--- restart(): stops and starts the host; a halted consumer tries again.
function Host:restart()
  self.core:restart()
end

--- reload([{ accept }]): takes the scripts as they lie in the folder now, as a
-- running host does when they are saved. Gives { changed, version, changes };
-- raises, and goes on with the ones before, when they are not good or would
-- halt a consumer (`accept`: it goes on with the read models that it has).
function Host:reload(options)
  local opened_at = mocks.opening().at
  local changed, version, changes = self.core:reload(check_words(options or {}, { "accept" }, "reload").accept)
  if changed then self.opening.at = opened_at end
  return { changed = changed, version = version, changes = changes }
end

--- fail(consumer, type[, times]): makes the handler fail the next `times`
-- times (once unless said otherwise): each attempt of a message counts.
function Host:fail(consumer, event_type, times)
  self.core:fail(consumer, event_type, times or 1)
end

--- Passes one message through an inbox, as its broker would.
---@param name string
---@param message table
---@return string outcome, string? reason
function Host:deliver(name, message)
  local inbox = require "moontide.testing_inbox"
  if type(message) ~= "table" then error("deliver takes the name of an inbox and a message", 2) end
  check_words(message, inbox.FIELDS, "deliver")
  local result = answer(at_spec(self.core.deliver, self.core, name, inbox.encode(message)))
  return result.outcome, result.reason
end

--- Applies an exported dead letter to its state, and raises its failure.
---@param letter table
function Host:reproduce(letter)
  local failure = at_spec(require "moontide.testing_reproduce", self, letter)
  if failure then raise(failure) end
end

--- call(name[, args]): runs an operation, such as "deadlines.fire", and returns
-- its JSON result as a table.
function Host:call(name, args)
  return answer(at_spec(self.core.call, self.core, name, args or {}))
end

return Host
