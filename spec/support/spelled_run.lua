-- Sends the history of spelled_history.lua through an entrance twice, plainly and respelled, and compares the results.
-- Each run is also checked against expected values, so that two equally wrong runs fail.
--
--   spelled_run.compare(database, { send = function(run, events) ... end })
--
-- The members of an entrance are the options of history.application, and:
--   send(run, events)   stores the events, written with run.spell or run:exact
--   enqueue(run, jobs)  optional; does the same for typed events
--   prepare(run)        optional; runs before the first events are sent
--   reader(run)         optional; returns a function(reading) that replaces the command line for reading
--   keeps_messages      true if the entrance's host does not send the outgoing messages
--   step                optional; see history.texts
local application = require "spec.support.application"
local assert = require "luassert"
local history = require "spec.support.spelled_history"
local json = require("moontide").json
local spelling = require "spec.support.spelling"

local spelled_run = {}

local UUID = "%x%x%x%x%x%x%x%x%-[%x-]+%-%x%x%x%x%x%x%x%x%x%x%x%x"

local Run = {}
Run.__index = Run

--- exact(event[, line_breaks]): a copy with the payload and metadata as spelled text. The payload must be stored with
--- exactly those bytes.
function Run:exact(event, line_breaks)
  local copy = setmetatable({}, { __index = event })
  copy.payload = spelling.raw(self.spell(event.payload, line_breaks))
  copy.metadata = spelling.raw(self.spell(event.metadata, line_breaks))
  self.payloads[#self.payloads + 1] = copy.payload.text
  return copy
end

--- collect(output): notes the messages that a host has written to its standard output.
function Run:collect(output)
  for _, message in ipairs(application.lines(output)) do self.sent[message.source .. message.id] = message end
end

local function percent_decode(text)
  return (text:gsub("%%(%x%x)", function(digits) return string.char(tonumber(digits, 16)) end))
end

function Run:drain()
  self:collect(self.app:ok("run", "--until-idle"))
  for _, request in ipairs(self.app.sink and self.app.sink:requests() or {}) do
    local message = { data = json.decode(request.body) }
    for name, value in pairs(request.headers) do
      if name:find "^ce%-" then message[name:sub(4)] = percent_decode(value) end
      if name:find "^x%-" or name == "traceparent" then message["header " .. name] = value end
    end
    self.sent[message.source .. message.id] = message
  end
end

-- --- reading ---

local function unhex(digits)
  return (digits:gsub("..", function(byte) return string.char(tonumber(byte, 16)) end))
end

-- The rows of a table with a key and a JSON state.
function Run:states(key_column, state_column, from)
  local db, rows = self.app.db, {}
  for key, state in db:value(("SELECT %s, %s FROM %s"):format(db:hex(key_column), db:hex(state_column), from))
    :gmatch "(%x+)|(%x+)" do
    rows[#rows + 1] = { key = unhex(key), state = json.decode(unhex(state)) }
  end
  return rows
end

-- Each reading has the words of a subcommand and the path of its route. `list` is the member that has the rows.
local function readings(source, note)
  local all = {
    status = { "status", path = "/v1/status" },
    notes = { "read", "notes", "--limit", "1000", path = "/v1/read-models/notes?limit=1000", list = "read_models" },
    rows = { "query", "rows", path = "/v1/queries/rows", list = "rows", args = { after = 1, other_than = note.key } },
  }
  for name, list in pairs { sagas = "sagas", ["dead-letters"] = "messages", jobs = "jobs", outbox = "messages" } do
    all[name] = { name, "--limit", "1000", path = ("/v1/%s?limit=1000"):format(name), list = list }
  end
  for _, topic in ipairs { "event-store", "event-capture", source } do
    all[topic] = { "events", "--topic", topic, path = "/v1/events?limit=1000&topic=" .. topic, list = "events" }
  end
  return all
end

local function command_line(run)
  return function(reading)
    local words = { "--json", unpack(reading) }
    words[#words + 1] = reading.args and run.spell(reading.args, true)
    local result = run.app:moontide(unpack(words))
    assert(result.code == 0 or reading[1] == "status", result.err) -- the dead letters are a problem for `status`
    if reading[1] == "events" then return application.lines(result.out) end
    local document = json.decode(result.out)
    return document[reading.list] or document
  end
end

local function read(run, entrance)
  local reader, results = (entrance.reader or command_line)(run), { sent = {} }
  for name, reading in pairs(readings(run.app.source, run.notes[2])) do results[name] = reader(reading) end
  local status = { { problems = #results.status.problems } }
  for i, consumer in ipairs(results.status.consumers) do
    status[i + 1] = { consumer.name, consumer.state, consumer.lag.messages, consumer.undelivered }
  end
  results.status = status
  for _, message in pairs(run.sent) do
    message.metadata = message.metadata and json.decode(message.metadata)
    results.sent[#results.sent + 1] = message
  end
  for _, name in ipairs { "by_name", "by_group", "copies", "fragile" } do
    results[name] = run:states("read_model_id", "state", name)
  end
  results.states = run:states("saga_id", "state_json", "SAGA_INSTANCES WHERE saga_type = 'ticket'")
  results.table = run.app.db:query "SELECT n, name, seen FROM note_rows"
  return results
end

-- --- expected values ---

local function index(rows, key_of)
  local by_key = {}
  for _, row in ipairs(rows) do
    local key = key_of(row)
    if key ~= nil then
      assert.is_nil(by_key[key], key)
      by_key[key] = row
    end
  end
  return by_key
end

local function by(name) return function(row) return row[name] end end

local function of_type(type, key_of)
  return function(row) return row.type == type and key_of(row) or nil end
end

local function by_n(row) return (row.data or row.payload).n end

local function check_read_models(notes, results)
  local models, names = index(results.notes, by "key"), index(results.by_name, by "key")
  local copies, letters = index(results.copies, by "key"), index(results["dead-letters"], by "key")
  local rows, groups = index(results.rows, by "n"), {}
  for n, note in ipairs(notes) do
    local state, group = models[note.key].state, tostring(note.payload.group)
    assert.same(note.payload, state.payload)
    for name, value in pairs(note.metadata) do assert.same({ name, value }, { name, state.metadata[name] }) end
    assert.same({ count = 1, sum = n / 4 }, names[note.key].state)
    assert.same({ name = note.key, metadata = state.metadata }, copies[tostring(n)].state)
    assert.same(n > 2 and { n = n, name = note.key, seen = 1 } or nil, rows[n])
    assert.equal(n % 5 == 1, letters[note.key] ~= nil)
    groups[group] = groups[group] or { count = 0, sum = 0 }
    groups[group].count, groups[group].sum = groups[group].count + 1, groups[group].sum + n / 4
  end
  assert.equal(3, #results.by_group)
  for _, row in ipairs(results.by_group) do assert.same(groups[row.key], row.state) end
  return groups
end

local function check_effects(notes, results, jobs_too)
  local captured = results["event-capture"]
  local echoes, done = index(captured, of_type("note.Echoed", by_n)), index(captured, of_type("note.Done", by_n))
  local entered = index(results["event-store"], of_type("Entered", by_n))
  local approvals = index(results.sagas, of_type("approval", by "id"))
  local states = index(results.states, by "key")
  for n, note in ipairs(notes) do
    assert.same(n % 4 == 0 and { n = n, accepted = false, reason = note.key, details = note.payload["größe"] }
      or { n = n, accepted = true }, echoes[n].payload)
    assert.same(n % 4 ~= 0 and note.payload or nil, entered[n] and entered[n].payload)
    assert.equal(note.metadata.correlation_id, echoes[n].metadata.correlation_id)
    assert.equal(note.metadata.traceparent, echoes[n].metadata.traceparent)
    assert.equal(n % 5 ~= 2 and note.key or nil, done[n] and done[n].payload.name)
    assert.equal(jobs_too and n % 5 ~= 2 and note.key or nil, done[-n] and done[-n].payload.name)
    assert.same({ n, n % 3 == 0 and "active" or "completed" }, { n, approvals[note.key].state })
    local state = states[tostring(n)].state
    assert.same({ note.payload["größe"], n }, { state["größe"], state.reply.ticket })
  end
end

local function check_messages(notes, results)
  for _, type in ipairs { notes[1].type, "note.Mapped", "note.Published", "note.Confirm" } do
    local messages = index(results.sent, of_type(type, by_n))
    for n, note in ipairs(notes) do
      local message = messages[n]
      assert.same({ type, note.key, note.payload, note.metadata.traceparent },
        { type, message.partitionkey, message.data, message.traceparent })
      local stated, sent = note.metadata.correlation_id, message.correlationid or message.metadata.correlation_id
      assert.equal(stated:find(UUID) and stated:lower() or stated, sent:find(UUID) and sent:lower() or sent)
    end
  end
end

-- The decision selects one note by its nested tag, and the notes of another group.
local function check_decision(run, groups)
  local note, group = run.notes[1], run.notes[2].payload.group
  local outcome = json.decode(
    run.app:expect(3, "--json", "decide", "count", run.spell({ name = note.key, group = group }, true)).out)
  local others = groups[tostring(group)]
  assert.same({ note.key, { count = others.count + 1, sum = others.sum + 1 / 4 } }, { outcome.reason, outcome.details })
end

local function check_bytes(run)
  local table_name = ({ ["event-store"] = "EVENT_STORE", ["event-capture"] = "EVENT_CAPTURE_RECORDS" })[run.app.source]
  if #run.payloads == 0 then return end
  local stored = {}
  for digits in run.app.db:value(("SELECT %s FROM %s"):format(run.app.db:hex "payload", table_name)):gmatch "%x+" do
    stored[unhex(digits)] = true
  end
  for _, payload in ipairs(run.payloads) do assert(stored[payload], "not stored byte for byte: " .. payload) end
end

-- --- comparing ---

-- These members differ between two runs of the same input.
local VOLATILE = { "position", "hlc", "version" }

-- The rows as sorted lines, without the times and ids that the host has chosen.
local function lines_of(rows, given)
  local lines = {}
  for i, row in ipairs(rows) do
    for _, name in ipairs(VOLATILE) do row[name] = nil end
    lines[i] = json.encode(row):gsub("20[2-9]%d%-%d%d%-%d%dT[%d:]+%.%d+Z", "TIME")
      :gsub(UUID, function(id) return given[id] or "ID" end)
  end
  table.sort(lines)
  return lines
end

local function derive(run, entrance)
  local notes, given, command_ids, jobs = run.notes, {}, {}, {}
  if entrance.prepare then entrance.prepare(run) end
  entrance.send(run, notes)
  run:drain()
  for key, id in run.app.db:value(("SELECT %s, event_id FROM OUTBOX WHERE event_type = 'note.Confirm'")
    :format(run.app.db:hex "ordering_key")):gmatch "(%x+)|(%S+)" do
    command_ids[unhex(key)] = id
  end
  entrance.send(run, history.replies(notes, command_ids))
  for n, note in ipairs(notes) do
    jobs[n], given[note.id] = history.job(note), note.id
    given[note.metadata.correlation_id] = note.metadata.correlation_id
  end
  if entrance.enqueue then entrance.enqueue(run, jobs) end
  run:drain()

  local results = read(run, entrance)
  local groups = check_read_models(notes, results)
  check_effects(notes, results, entrance.enqueue ~= nil)
  if entrance.keeps_messages then results.sent = nil else check_messages(notes, results) end
  check_bytes(run)
  if run.app.source == "event-store" then check_decision(run, groups) end
  for name, rows in pairs(results) do results[name] = lines_of(rows, given) end
  return results
end

--- with(database, entrance, spell, fn): the result of fn(run), for a new application.
function spelled_run.with(database, entrance, spell, fn)
  local run = setmetatable({ app = history.application(database, entrance), database = database, spell = spell,
    notes = history.notes(history.texts(entrance.step)), payloads = {}, sent = {} }, Run)
  local good, result = xpcall(fn, function(problem)
    return type(problem) == "string" and debug.traceback(problem, 2) or problem
  end, run, entrance)
  run.app:close()
  if not good then error(result, 0) end
  return result
end

--- compare(database, entrance[, fn]): fn(run) replaces the usual run, and returns lists of lines by name.
function spelled_run.compare(database, entrance, fn)
  local plain = spelled_run.with(database, entrance, spelling.plain, fn or derive)
  local varied = spelled_run.with(database, entrance, spelling.varied(), fn or derive)
  for name, lines in pairs(plain) do
    assert(#lines > 0, name .. " is empty")
    for i = 1, math.max(#lines, #varied[name]) do assert.equal(lines[i], varied[name][i], name) end
  end
end

return spelled_run
