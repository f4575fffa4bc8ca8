-- A history of awkward text, and an application with every kind of consumer for it.
--
-- Each text is a member name and a value in the payload and the metadata. Where the manual allows it, the text is also
-- a key, an id, a tag, a correlation id, a rejection and an error.
local application = require "spec.support.application"
local folder = require "spec.support.folder"
local moontide = require "moontide"
local process = require "spec.support.process"
local webhook_sink = require "spec.support.webhook_sink"

local json = moontide.json

local history = {}

local LONGEST = ("\240\159\140\153"):rep(255)

--- texts([step]): the longest key, and the texts of the pool. A step of 3 takes every third text.
function history.texts(step)
  local pool = json.decode(process.read_file(folder.source "spec/support/awkward_text.json"))
  local groups, texts, count = {}, { LONGEST }, 0
  for name in pairs(pool) do groups[#groups + 1] = name end
  table.sort(groups)
  for _, name in ipairs(groups) do
    for _, text in ipairs(pool[name]) do
      count = count + 1
      if count % (step or 1) == 0 then texts[#texts + 1] = text end
    end
  end
  return texts
end

--- notes(texts): one event for each text, with `id`, `key`, `type`, `occurred_at`, `payload` and `metadata`.
function history.notes(texts)
  local notes = {}
  for n, text in ipairs(texts) do
    local name = text ~= "" and not text:find "%z" and text or "note " .. n
    local payload = { n = n, name = name, text = text, group = n % 3 + 1, share = n / 4,
      ["größe"] = { name = name, list = { n, text, json.decode "[]", {} } } }
    local metadata = { correlation_id = n % 2 == 0 and name or moontide.uuid(name),
      traceparent = ("00-%032x-00f067aa0ba902b7-01"):format(n) }
    payload[text], metadata[text] = payload[text] or text, metadata[text] or text
    notes[n] = { id = moontide.uuid("note/" .. n), key = name, type = "note.Größe/1", payload = payload,
      metadata = metadata, occurred_at = ("2001-02-03T04:%02d:%02dZ"):format(n / 60, n % 60) }
  end
  return notes
end

--- job(note): a typed event for the note. Its `n` is negative, unlike that of the job that the application emits.
function history.job(note)
  local p = note.payload
  return { id = moontide.uuid("job/" .. p.n), key = note.key, type = "note.Queued", metadata = note.metadata,
    payload = { n = -p.n, share = p.share, name = p.name, items = p.n % 2 == 0 and {} or { { name = p.name } } } }
end

--- replies(notes, command_ids): one reply for each note's saga. Every third names another command, and is ignored.
function history.replies(notes, command_ids)
  local replies = {}
  for n, note in ipairs(notes) do
    local command_id = n % 3 == 0 and moontide.uuid "another command" or assert(command_ids[note.key])
    local text, payload, metadata = note.payload.text, { name = note.key, ticket = n }, { command_id = command_id }
    payload[text], metadata[text] = payload[text] or n, metadata[text] or n
    replies[n] = { id = moontide.uuid("reply/" .. n), key = note.key, type = "note.Confirmed", payload = payload,
      metadata = metadata, occurred_at = "2001-02-04T00:00:00Z" }
  end
  return replies
end

local SCRIPT = [=[
local moontide = require "moontide"
local t, by = moontide.types, moontide.by
local SOURCE, DESTINATION = %q, %q
local NOTE, REPLY = "note.Größe/1", "note.Confirmed"

local function ignore() end
local function count(state, event)
  state.count, state.sum = (state.count or 0) + 1, (state.sum or 0) + event.payload.share
end
local function store(type) return function(_, args) return moontide.event(type, args) end end

return {
  moontide.event_type(NOTE) { tags = { "name", "group", nested = "größe.name" } },
  moontide.event_type "note.Queued" { store = "typed", recorded = true, fields = {
    n = t.integer(), share = t.double(), name = t.text(), items = t.list(t.record { name = t.text() }) } },

  moontide.aggregate "note" { apply = { [NOTE] = count, [REPLY] = ignore }, commands = {
    [NOTE] = store(NOTE), [REPLY] = store(REPLY),
    refuse = function(_, args) return moontide.reject(args.name, args) end } },
  moontide.aggregate "ledger" { apply = { Entered = ignore }, commands = { enter = function(_, args)
    if args.n %% 4 == 0 then return moontide.reject(args.name, args["größe"]) end
    return moontide.event("Entered", args)
  end } },
  moontide.decision "count" {
    args = { name = t.text(), group = t.integer() },
    query = function(args) return { { tags = { nested = args.name } }, { tags = { group = args.group } } } end,
    apply = { [NOTE] = count },
    run = function(state, args) return moontide.reject(args.name, state) end },

  moontide.projection "notes" { source = SOURCE, fields = { n = t.integer(), name = t.text(), share = t.double() },
    on = { [NOTE] = function(_, event)
      local p = event.payload
      local state = { n = p.n, name = p.name, share = p.share, payload = p, metadata = event.metadata }
      state[p.text] = state[p.text] or true
      return state
    end } },
  moontide.projection "by-name" { source = SOURCE, key = by "name", on = { [NOTE] = count } },
  moontide.projection "by-group" { source = SOURCE, key = by "group", on = { [NOTE] = count } },
  moontide.projection "copies" { source = "read-model:notes", key = by "n", on = {
    ["read-model.Changed"] = function(_, event) return { name = event.payload.name, metadata = event.metadata } end } },
  moontide.projection "fragile" { source = SOURCE, on_error = "dead_letter_key", on = { [NOTE] = function(state, event)
    if event.payload.n %% 5 == 1 then error(event.payload.text, 0) end
    count(state, event)
  end } },
  moontide.sql_projection "rows" { source = SOURCE, tables = "tables.sql", on = { [NOTE] = function(event, ctx)
    ctx:upsert("note_rows", { n = event.payload.n }, { name = event.payload.name, seen = moontide.add(1) })
  end } },
  moontide.query "rows" { args = { after = t.integer(), other_than = t.text() },
    sql = "SELECT n, name, seen FROM note_rows WHERE n > :after AND name <> :other_than ORDER BY n",
    fields = { n = t.integer(), name = t.text(), seen = t.integer() } },

  moontide.listener "reactions" { source = SOURCE, start = "beginning", on = { [NOTE] = function(event, ctx)
    local p = event.payload
    local accepted, reason, details = ctx:dispatch("ledger", p.name, "enter", p, { metadata = event.metadata })
    ctx:emit("note.Echoed", { n = p.n, accepted = accepted ~= nil, reason = reason, details = details },
      { key = p.name, id = "echo " .. p.name, metadata = { [p.text] = p.text } })
    ctx:emit("note.Queued", { n = p.n, share = p.share, name = p.name, items = { { name = p.name } } },
      { key = p.name })
    ctx:publish("out", "note.Published", p, { ordering_key = p.name, headers = { ["x-share"] = tostring(p.share) } })
  end } },
  moontide.listener "at-once" { delivery = "sync", on = { ["note.Queued"] = function(event, ctx)
    ctx:emit("note.Accepted", event.payload, { key = event.key })
  end } },
  moontide.listener "later" { delivery = "deferred", on = { ["note.Queued"] = function(event, ctx)
    if math.abs(event.payload.n) %% 5 == 2 then error(event.payload.name, 0) end
    ctx:emit("note.Done", event.payload, { key = event.key })
  end } },

  moontide.saga "ticket" { source = SOURCE, id = by "n", starts = { NOTE },
    associations = { ticket = { value = by "ticket", events = { REPLY } } },
    on = {
      [NOTE] = function(saga, event)
        saga.state = event.payload
        saga:associate("ticket", event.payload.n)
        saga:deadline("reminder", "300d", event.metadata)
      end,
      [REPLY] = function(saga, event) saga.state.reply = event.payload end },
    deadlines = { reminder = ignore } },
  moontide.saga "approval" { source = SOURCE, id = by "name", starts = { NOTE },
    steps = { { name = "ask", to = "out", command = "note.Confirm", succeeds = REPLY, timeout = "300d", pivot = true,
      message = function(_, event) return event.payload end } },
    on_end = function(saga, outcome, ctx) ctx:emit("note." .. outcome, {}, { key = saga.id }) end },

  moontide.publisher "out" { to = DESTINATION, headers = DESTINATION ~= "stdout:" and { ["x-id"] = "{id}" } or nil },
  moontide.route "forwarded" { source = SOURCE, to = "out", start = "beginning", types = { NOTE } },
  moontide.route "mapped" { source = SOURCE, to = "out", start = "beginning", types = { NOTE },
    map = function(event) return { type = "note.Mapped", payload = event.payload } end },
  %s
}]=]

--- record(event, topic): the event as a record of `append` or `emit`.
function history.record(event, topic)
  local record = { id = event.id, type = event.type, payload = event.payload, metadata = event.metadata,
    occurred_at = event.occurred_at }
  if topic == "event-store" then
    record.aggregate_type, record.aggregate_id = "note", event.key
  else
    record.key = event.key
  end
  return record
end

--- application(database[, options]): the options are `source` (the topic of the notes), `declarations`, `config` and
-- `webhook`, which sends the messages to `app.sink` instead of standard output.
function history.application(database, options)
  options = options or {}
  local app = application.new { database = database,
    config = "strict = true, partitions = 4, outbox = { relay = true }, " .. (options.config or "") }
  app.source, app.sink = options.source or "event-store", options.webhook and webhook_sink(app)
  app:write("handlers/notes.lua",
    SCRIPT:format(app.source, app.sink and app.sink.url or "stdout:", options.declarations or ""))
  app:write("tables.sql", "CREATE TABLE IF NOT EXISTS note_rows (n INTEGER PRIMARY KEY, name TEXT, seen INTEGER);")
  return app
end

return history
