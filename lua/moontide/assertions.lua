--- Assertions of the testing kit, for luassert (busted's `assert`):
--
--   assert.retried(host, "orders", { key = "O-1", failures = 2 })
--   assert.waiting(host, "orders", { key = "O-1", count = 3 })
--   assert.dead_lettered(host, "orders", { type = "order.Paid", error = "no such price" })
--   assert.skipped(host, "orders", { position = 7 })
--   assert.emitted(host, "mail.Wanted", { key = "A-1", payload = { iban = "X" }, count = 1 })
--   assert.appended(host, "account.Closed", { aggregate = "bank.account", key = "A-1" })
--   assert.published(host, "mail", "mail.Send", { key = "A-1", payload = { iban = "X" } })
--   assert.scheduled_in(saga, "payment", "30m")
--   assert.saga_state(saga, { total = 10 })
--   assert.ended(saga)
--   assert.dispatched(host, "bank.account", "A-1", "account.Closed")
--   assert.in_state(host, "orders", "HALTED", "APPLY_ERROR")
--   assert.rejected(host:command("account", "A-1", "withdraw", { amount = 5 }), "insufficient funds")
--   assert.emitted(host:command("account", "A-1", "deposit", { amount = 5 }), "account.Deposited", { amount = 5 })
--
-- Each can be negated: assert.is_not.dead_lettered(host, "orders").
local FIELDS = { key = true, type = true, position = true, status = true, failures = true }
local WORDS = "key, type, position, status, failures, error, count"

local compare = require "moontide.testing_compare"
local microseconds = require "moontide.testing_time"
local seen = require("moontide.testing_warnings").seen
local stored = require "moontide.testing_rows"
local warn_of_negation = require "moontide.testing_negations"
local check_words = require("moontide.testing_support").check_words

local assertions = {}

local function describe(filter)
  local words = {}
  for name, value in pairs(filter) do
    words[#words + 1] = ("%s = %s"):format(name, type(value) == "string" and ("%q"):format(value) or tostring(value))
  end
  table.sort(words)
  return #words > 0 and " with " .. table.concat(words, ", ") or ""
end

local function matches(letter, filter)
  for name, value in pairs(filter) do
    if FIELDS[name] and letter[name] ~= value then return false end
    if name == "error" and not (letter.reason or ""):find(value, 1, true) then return false end
  end
  return true
end

local function check_filter(filter, name)
  if filter == nil then return {} end
  if type(filter) ~= "table" then error(("%s takes a table such as { key = \"A-1\" }"):format(name), 0) end
  for word in pairs(filter) do
    if not FIELDS[word] and word ~= "error" and word ~= "count" then
      error(("%s: unknown option '%s'; expected one of: %s"):format(name, tostring(word), WORDS), 0)
    end
  end
  return filter
end

-- What a spec's reader sees when an assertion fails: all there is.
local function all_of(host, consumer)
  local lines = {}
  for _, row in ipairs(host:undelivered(consumer)) do
    lines[#lines + 1] = ("  %d %s %s, %d failures%s"):format(row.position, row.key, row.status, row.failures,
      row.reason and ": " .. row.reason or "")
  end
  if #lines == 0 then return "\nit has no undelivered messages" end
  return "\nits undelivered messages:\n" .. table.concat(lines, "\n")
end

-- An assertion about messages: `find` gives those of the consumer.
local function about_messages(name, what, find)
  assertions[name] = function(state, arguments)
    local host, consumer = arguments[1], arguments[2]
    local filter = check_filter(arguments[3], name)
    local count = 0
    for _, letter in ipairs(find(host, consumer, filter)) do
      if matches(letter, filter) then count = count + 1 end
    end
    state.failure_message = ("'%s' has %d %s%s%s"):format(consumer, count, what, describe(filter),
      all_of(host, consumer))
    if filter.count ~= nil then return count == filter.count end
    return count > 0
  end
end

about_messages("dead_lettered", "dead letters", function(host, consumer)
  local list = {}
  for _, letter in ipairs(host:dead_letters { consumer = consumer }) do
    if letter.status:find "^DEAD" then list[#list + 1] = letter end
  end
  return list
end)

about_messages("retried", "messages awaiting a retry", function(host, consumer)
  return host:dead_letters { consumer = consumer, status = "FAILED" }
end)

-- Also what lies dead behind a dead letter. Types stand in the messages only,
-- which are read where a type is asked for.
about_messages("waiting", "messages waiting for an earlier one", function(host, consumer, filter)
  local list = {}
  for _, row in ipairs(host:undelivered(consumer)) do
    if row.reason == nil and (row.status == "WAITING" or row.status == "DEAD_LETTER_KEY") then
      if filter.type ~= nil then
        local letter = host:dead_letters({ consumer = consumer, position = row.position })[1]
        row.type = letter and letter.type
      end
      list[#list + 1] = row
    end
  end
  return list
end)

about_messages("skipped", "skipped messages", function(host, consumer)
  return host:query(host.core:fill [[
    SELECT s.message_position AS position, s.resolved_key AS "key"
      FROM ${consumer_skipped_messages_table} s JOIN ${consumers_table} c ON c.id = s.consumer_id
     WHERE c.consumer_name = ?]], consumer)
end)

function assertions.in_state(state, arguments)
  local host, consumer, wanted, reason = arguments[1], arguments[2], arguments[3], arguments[4]
  local report = stored.call(host, "consumers.show", { consumer = consumer, sample = false })
  local row = report and stored.pick(report.consumers, "state reason=halt_reason")[1]
  local found = row and row.state or "NEW"
  state.failure_message = ("'%s' is %s%s, not %s%s%s"):format(consumer, found,
    row and row.reason and " with " .. row.reason or "", wanted, reason and " with " .. reason or "",
    all_of(host, consumer))
  return found == wanted and (reason == nil or row ~= nil and row.reason == reason)
end

-- What a command did, for the reader of a failed assertion.
local function decided(outcome)
  if type(outcome) ~= "table" or outcome.outcome == nil then
    error("the first argument must be the result of host:command or testing.given():when()", 0)
  end
  if outcome.outcome == "rejected" then return ("it was rejected: %s"):format(outcome.reason) end
  local types = {}
  for i, event in ipairs(outcome.events) do types[i] = event.type end
  for _, event in ipairs(outcome.typed or {}) do types[#types + 1] = event.type end
  return #types == 0 and "it was accepted without an event" or "it emitted " .. table.concat(types, ", ")
end

---@param found any
---@param expected any nil matches everything
---@param path string
---@return string difference "" if they are equal
local function differs(found, expected, path)
  local wrong = expected ~= nil and compare.stored(found, expected, path)
  return wrong and "; expected " .. wrong or ""
end

function assertions.rejected(state, arguments)
  local outcome, reason, details = arguments[1], arguments[2], arguments[3]
  local text = decided(outcome) .. (reason and ("; expected: %s"):format(reason) or "")
  local wrong = outcome.outcome == "rejected" and differs(outcome.details, details, "details") or ""
  state.failure_message = text .. wrong
  return outcome.outcome == "rejected" and (reason == nil or outcome.reason == reason) and wrong == ""
end

local EVENT_WORDS = { key = true, payload = true, count = true }
local EVENTS_SHOWN = 20

-- The last events of the list, or only those of the expected type and key if there are many.
local function listed(list, differences)
  local lines = {}
  for i, event in ipairs(list) do
    if #list <= EVENTS_SHOWN or differences[i] or next(differences) == nil then
      lines[#lines + 1] = ("  %d %s%s %s%s"):format(event.position or i, event.type,
        event.key and " " .. event.key or "", require("moontide").json.encode(event.payload), differences[i] or "")
    end
  end
  local shown = math.min(#lines, EVENTS_SHOWN)
  return table.concat(lines, "\n", #lines - shown + 1)
    .. (shown < #list and ("\n  and %d more"):format(#list - shown) or "")
end

-- Whether the list has such an event: by key and payload, as often as `count`. `done` completes "was ...".
local function has_event(state, name, list, event_type, filter, done)
  for word in pairs(filter or {}) do
    if not EVENT_WORDS[word] then
      error(("%s: unknown option '%s'; expected one of: %skey, payload, count"):format(name, tostring(word),
        name == "appended" and "aggregate, " or ""), 0)
    end
  end
  filter = filter or {}
  local count, differences = 0, {}
  for i, event in ipairs(list) do
    if (event_type == nil or event.type == event_type) and (filter.key == nil or event.key == filter.key) then
      differences[i] = differs(event.payload, filter.payload, "payload")
      if differences[i] == "" then count = count + 1 end
    end
  end
  local holds = filter.count == nil and count > 0 or count == filter.count
  if holds == state.mod then return holds end
  state.failure_message = ("expected %s%s%s%s%s to be %s, but %s"):format(state.mod and "" or "not ",
    filter.count and tostring(filter.count) .. " " or "", tostring(event_type or "anything"),
    filter.key and " with the key " .. tostring(filter.key) or "",
    filter.payload ~= nil and " with the payload " .. compare.show(filter.payload) or "", done,
    #list == 0 and "nothing was" or ("%s of these %s:\n%s"):format(count == 0 and "none" or count,
      count > 1 and "match" or "matches", listed(list, differences)))
  return holds
end

-- Says where else the host has events of the type, because each assertion sees only one kind.
local function point_elsewhere(state, holds, host, event_type, name)
  if holds or not state.mod or type(event_type) ~= "string" or not host.core then return holds end
  if name ~= "emitted" and #host:emitted(event_type) > 0 then
    state.failure_message = ("%s\n%s was emitted; use assert.emitted"):format(state.failure_message, event_type)
  elseif name ~= "appended" and #stored.events(host, { type = event_type }) > 0 then
    state.failure_message = ("%s\n%s was appended to a stream; use assert.appended"):format(state.failure_message,
      event_type)
  end
  return holds
end

--- appended(host or saga[, type[, { aggregate, key, payload, count }]]): a stream has such an event,
--- whoever has appended it; `key` is the aggregate's id.
function assertions.appended(state, arguments)
  local host, event_type, given = unpack(arguments, 1, 3)
  host = type(host) == "table" and (host.declaration and host.host or host)
  if not (host and host.core) or type(event_type or "") ~= "string" or type(given or {}) ~= "table" then
    error('appended takes a host, an event type and options, as in (host, "order.Paid", { key = "O-1" })', 0)
  end
  local filter, list = {}, {}
  for word, value in pairs(given or {}) do filter[word] = value end
  local aggregate = filter.aggregate
  filter.aggregate = nil
  for _, row in ipairs(stored.pick(stored.events(host, {}), "position type key aggregate_type payload")) do
    seen.appended[row.type], seen.streams[row.aggregate_type] = true, true
    if aggregate == nil or row.aggregate_type == aggregate then list[#list + 1] = row end
  end
  local holds = has_event(state, "appended", list, event_type, filter,
    aggregate and "appended to " .. tostring(aggregate) or "appended")
  return point_elsewhere(state, holds, host, event_type, "appended")
end

--- dispatched(host or saga, aggregate, id[, type[, { payload, count }]]): the stream has
-- an event that a command of a handler, or of that saga, has made.
function assertions.dispatched(state, arguments)
  local subject, aggregate, id, event_type, filter = unpack(arguments, 1, 5)
  local saga = subject.declaration and subject
  local host, list = saga and saga.host or subject, {}
  local events = stored.events(host, { aggregate = id })
  for _, row in ipairs(stored.pick(events, "position type key aggregate_type payload metadata")) do
    local metadata = row.metadata or {}
    if row.aggregate_type == aggregate and metadata.causation_id and not host.own[row.position]
      and (not saga or metadata.saga_type == saga.declaration.name and metadata.saga_id == saga.id) then
      list[#list + 1] = row
    end
  end
  if #list > 0 then seen.dispatched[aggregate] = true end
  return has_event(state, "dispatched", list, event_type, filter,
    ("appended to %s %s by a handler's command"):format(tostring(aggregate), tostring(id)))
end

--- published(host, publisher[, type[, { key, payload, count }]]): a message for
-- the publisher is staged; `key` is its ordering key.
function assertions.published(state, arguments)
  local host, publisher, message_type, filter = unpack(arguments, 1, 4)
  local list = host:published(publisher)
  for i, message in ipairs(list) do
    message.key, message.position = message.ordering_key, i
  end
  return has_event(state, "published", list, message_type, filter,
    publisher and "published to " .. tostring(publisher) or "published")
end

function assertions.emitted(state, arguments)
  local outcome, event_type, payload = arguments[1], arguments[2], arguments[3]
  if type(outcome) == "table" and type(outcome.emitted) == "function" then -- a host: what was captured
    local list = outcome:emitted(event_type) -- typed events are found only by their type
    if #list == 0 or list[1].position then list = outcome:emitted() end
    for _, event in ipairs(list) do seen.emitted[event.type] = true end
    local holds = has_event(state, "emitted", list, event_type, payload, "emitted")
    return point_elsewhere(state, holds, outcome.host or outcome, event_type, "emitted")
  end
  state.failure_message = ("%s; expected %s%s"):format(decided(outcome), event_type,
    payload ~= nil and " " .. compare.show(payload) or "")
  for _, events in ipairs(outcome.outcome == "accepted" and { outcome.events or {}, outcome.typed } or {}) do
    for _, event in ipairs(events) do
      local wrong = event.type == event_type and differs(event.payload, payload, "payload")
      if wrong == "" then return true end
      state.failure_message = state.failure_message .. (wrong or "")
    end
  end
  return false
end

local function saga_of(value, name)
  if type(value) ~= "table" or type(value.deadlines) ~= "function" then
    error(("%s takes the result of testing.saga as its first argument"):format(name), 0)
  end
  return value
end

local function deadlines_of(saga)
  local lines = {}
  for _, deadline in ipairs(saga:deadlines()) do
    lines[#lines + 1] = ("  %s at %s"):format(deadline.name, deadline.due_at)
  end
  return #lines > 0 and "its deadlines:\n" .. table.concat(lines, "\n") or "it has no deadlines"
end

-- The database's clock, which sets deadlines, and the host's are two.
local CLOCKS_APART = 1000000

--- scheduled_in(saga, name[, duration[, { payload }]]): the deadline stands, due
-- so long after what the saga has done last.
function assertions.scheduled_in(state, arguments)
  local saga, name, duration, filter = saga_of(arguments[1], "scheduled_in"), arguments[2], arguments[3], arguments[4]
  check_words(filter or {}, { "payload" }, "scheduled_in")
  local wanted = type(duration) == "number" and duration * 1000000
    or duration ~= nil and require("moontide.core").duration(duration)
  if duration ~= nil and not wanted then
    error(('scheduled_in: "%s" is not a duration; use seconds or text like "30m"'):format(tostring(duration)), 0)
  end
  state.failure_message = ("the saga has no deadline '%s'%s%s; its last action was at %s, and %s"):format(
    tostring(name), duration ~= nil and " in " .. tostring(duration) or "",
    filter and filter.payload ~= nil and " with that payload" or "", saga.acted and saga.acted.to or "no time",
    deadlines_of(saga))
  for _, deadline in ipairs(saga:deadlines()) do
    if deadline.name == name and differs(deadline.payload, filter and filter.payload, "payload") == "" then
      if not wanted then return true end
      local set = microseconds(deadline.due_at) - wanted
      return saga.acted ~= nil and set >= microseconds(saga.acted.from) - CLOCKS_APART
        and set <= microseconds(saga.acted.to) + CLOCKS_APART
    end
  end
  return false
end

--- saga_state(saga, expected): what it remembers is exactly that.
function assertions.saga_state(state, arguments)
  local saga, found = saga_of(arguments[1], "saga_state"), arguments[1]:state()
  local wrong = compare.stored(found, arguments[2], "state")
  state.failure_message = ("the saga '%s' has the state %s, not %s%s"):format(tostring(saga.id), compare.show(found),
    compare.show(arguments[2]), found and wrong and "; expected " .. wrong or "")
  return found ~= nil and not wrong
end

--- ended(saga): it is completed.
function assertions.ended(state, arguments)
  local saga = saga_of(arguments[1], "ended")
  local found = saga:state()
  state.failure_message = found == nil and ("there is no saga '%s'"):format(tostring(saga.id))
    or ("the saga '%s' is still active; its state is %s, and %s"):format(tostring(saga.id),
      require("moontide").json.encode(found), deadlines_of(saga))
  return saga:ended()
end

--- Teaches luassert the words, where it is there.
return function()
  local found, luassert = pcall(require, "luassert")
  if not found then return end
  for name, check in pairs(assertions) do
    luassert:register("assertion", name, function(state, arguments)
      local holds = check(state, arguments)
      local last = arguments[arguments.n]
      local denies = not state.mod or type(last) == "table" and rawget(last, "count") == 0
      if denies and not holds == not state.mod then warn_of_negation(name, unpack(arguments, 1, 4)) end
      return holds
    end)
  end
end
