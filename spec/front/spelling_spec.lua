-- The spelling of JSON changes no result: the command line, the SQL routines and table sources.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local history = require "spec.support.spelled_history"
local process = require "spec.support.process"
local spelled_run = require "spec.support.spelled_run"
local spelling = require "spec.support.spelling"

local json = application.json

local function join(list, separator, fn)
  local parts = {}
  for i, item in ipairs(list) do parts[i] = fn(item) end
  return table.concat(parts, separator)
end

local function csv_cell(value)
  return '"' .. (type(value) == "table" and value.text or value):gsub('"', '""') .. '"'
end

-- Each format returns the text of a file, and the options that read it.
local FORMATS = {
  function(run, events) -- one record on each line
    return join(events, "\n", function(event) return run.spell(history.record(run:exact(event), run.app.source)) end)
  end,
  function(run, events) -- an array over several lines
    local records = {}
    for i, event in ipairs(events) do records[i] = history.record(event, run.app.source) end
    return run.spell(records, true)
  end,
  function(run, events) -- CloudEvents, whose extensions become the metadata
    return join(events, "\n", function(event)
      local record = { specversion = "1.0", id = event.id, source = "note", subject = event.key, type = event.type,
        time = event.occurred_at, data = run:exact(event).payload }
      for name, value in pairs(event.metadata) do record[name] = record[name] or value end
      return run.spell(record)
    end)
  end,
  function(run, events)
    local columns = run.app.source == "event-store" and { "aggregate_type", "aggregate_id" } or { "key" }
    columns = { "id", "type", "payload", "metadata", "occurred_at", unpack(columns) }
    return table.concat(columns, ",") .. "\n" .. join(events, "\n", function(event)
      local record = history.record(run:exact(event, true), run.app.source)
      return join(columns, ",", function(name) return csv_cell(record[name]) end)
    end), "--format", "csv"
  end,
  function(run, events)
    run.app:write("map.lua", 'return function(record) return record["größe"] end')
    return join(events, "\n", function(event)
      return run.spell({ ["größe"] = history.record(event, run.app.source) }, true)
    end), "--map", "map.lua"
  end,
}

local function import(run, subcommand, text, ...)
  return run.app:json(subcommand, run.app:write("input", text), ...)
end

-- Each format takes a share of the notes. CSV refuses a key with spaces around it.
local function import_shares(run, events)
  local subcommand = run.app.source == "event-store" and "append" or "emit"
  if events ~= run.notes then return import(run, subcommand, FORMATS[1](run, events)) end -- the replies
  for number, format in ipairs(FORMATS) do
    local share = {}
    for n, event in ipairs(events) do
      local has_spaces = event.key:find "^ " or event.key:find " $"
      if number == (has_spaces and 1 or n % #FORMATS + 1) then share[#share + 1] = event end
    end
    import(run, subcommand, format(run, share))
  end
end

local function emit_jobs(run, jobs)
  import(run, "emit", join(jobs, "\n", function(job) return run.spell(history.record(job), true) end))
end

-- --- SQL ---

local function quoted(text)
  return "'" .. text:gsub("'", "''") .. "'"
end

-- Programs such as psql would change some of the texts, so these travel as hexadecimal digits.
local function literal(run, text)
  local digits = text:gsub(".", function(byte) return ("%02x"):format(byte:byte()) end)
  return ({ sqlite = "CAST(x'%s' AS TEXT)", postgres = "convert_from(decode('%s', 'hex'), 'UTF8')",
    mysql = "CONVERT(x'%s' USING utf8mb4)" })[run.database.name]:format(digits)
end

local function document(run, text)
  return literal(run, text) .. (run.database.name == "postgres" and "::json" or "")
end

local function append_call(run, event)
  if run.database.name == "mysql" then
    local record = history.record(event)
    record.key = nil
    return ("CALL moontide_append('note', %s, 'any', %s);")
      :format(literal(run, event.key), literal(run, run.spell({ record }, true)))
  end
  return ([[SELECT * FROM moontide_append(NULL::event_store, 'note', %s, 'any', ARRAY[%s], ARRAY[%s],
    metadata => ARRAY[%s], ids => ARRAY['%s']::uuid[], times => ARRAY[moontide_time('%s')]);]]):format(
    literal(run, event.key), quoted(event.type), document(run, event.payload.text), document(run, event.metadata.text),
    event.id, event.occurred_at)
end

local function emit_call(run, event)
  return ({ sqlite = "INSERT INTO moontide_emit VALUES (%s, %s, %s, %s);",
    postgres = "SELECT * FROM moontide_emit(%s, %s, %s, %s, '%s');",
    mysql = "CALL moontide_emit(%s, %s, %s, %s, '%s', NULL, NULL);" })[run.database.name]:format(
    quoted(event.type), document(run, event.payload.text), literal(run, event.key), document(run, event.metadata.text),
    event.id)
end

local function enqueue(run, jobs)
  local call = ({ sqlite = "INSERT INTO MOONTIDE_JOB_REQUESTS (event_type, payload, options) VALUES ('%s', %s, %s);",
    postgres = "SELECT moontide_enqueue('%s', %s, %s);", mysql = "CALL moontide_enqueue('%s', %s, %s);" })
  run.app.db:execute(join(jobs, "\n", function(job)
    return call[run.database.name]:format(job.type, document(run, run.spell(job.payload, true)),
      document(run, run.spell({ id = job.id, key = job.key, metadata = job.metadata, priority = 1 }, true)))
  end))
end

local function calling(call)
  return function(run, events)
    run.app.db:execute(join(events, "\n", function(event) return call(run, run:exact(event, true)) end))
  end
end

-- A host creates the routines and the tag rules. SQLite has the manual's view in place of moontide_emit.
local function install(run)
  run:drain()
  if run.database.name ~= "sqlite" then return end
  local manual = process.read_file "docs/reference/rules/sources.md"
  run.app.db:execute(assert(manual:match "CREATE VIEW moontide_emit.-\nEND;"))
end

local function respelled(database, fn)
  spelled_run.with(database, { step = 8 }, spelling.varied(), fn)
end

dialect.each(function(database)
  describe("the spelling of JSON changes no result of", function()
    it("append, in any format", function()
      spelled_run.compare(database, { send = import_shares })
    end)

    it("emit, in any format, for captured and typed events", function()
      spelled_run.compare(database, { source = "event-capture", step = 5, send = import_shares, enqueue = emit_jobs })
    end)

    it("command", function()
      spelled_run.compare(database, { step = 24, send = function(run, events)
        for _, event in ipairs(events) do
          run.app:ok("command", "--id", event.id, "--metadata", run.spell(event.metadata, true), "--", "note",
            event.key, event.type, run.spell(event.payload, true))
        end
      end })
    end)

    it("moontide_emit and moontide_enqueue", function()
      spelled_run.compare(database,
        { source = "event-capture", step = 6, prepare = install, send = calling(emit_call), enqueue = enqueue })
    end)

    it("a table source #wide", function()
      spelled_run.compare(database, { source = "table:shop", step = 3,
        declarations = [[moontide.source "shop" { table = "shop_events", ordered = true, columns = {
          position = "seq", id = "id", key = "stream", type = "kind", payload = "body", metadata = "extra" } }]],
        prepare = function(run)
          local text = database.name == "mysql" and "TEXT CHARACTER SET utf8mb4" or "TEXT"
          run.app.db:execute((("CREATE TABLE shop_events (seq BIGINT PRIMARY KEY, id @, stream @, kind @, body @, \z
            extra @)"):gsub("@", text)))
          run.rows = 0
        end,
        send = function(run, events)
          run.app.db:execute(join(events, "\n", function(event)
            run.rows = run.rows + 1
            return ("INSERT INTO shop_events VALUES (%d, %s);"):format(run.rows, join({ event.id, event.key, event.type,
              run.spell(event.payload, true), run.spell(event.metadata, true) }, ", ",
              function(text) return literal(run, text) end))
          end))
        end })
    end)
  end)

  describe("with the same id in another spelling,", function()
    it("an event is a repeat only if its payload and metadata have the same bytes", function()
      respelled(database, function(run)
        local app, events = run.app, {}
        for n, note in ipairs(run.notes) do events[n] = run:exact(note) end
        for subcommand, topic in pairs { append = "event-store", emit = "event-capture" } do
          local function text_of(event)
            local record = history.record(event, topic)
            record.id = event.key
            return run.spell(record)
          end
          assert.equal(0, import(run, subcommand, join(events, "\n", text_of)).repeated)
          assert.equal(#events, import(run, subcommand, join(events, "\n", text_of)).repeated)
          for _, part in ipairs { "payload", "metadata" } do
            local changed = setmetatable({ [part] = run.notes[2][part] }, { __index = events[2] })
            assert.matches("with a different " .. part, app:fails(3, subcommand, { stdin = text_of(changed) }))
          end
          assert.equal(#events, #app:events("--topic", topic))
        end
      end)
    end)

    it("a typed event is a repeat", function()
      respelled(database, function(run)
        local jobs = {}
        for n, note in ipairs(run.notes) do jobs[n] = history.job(note) end
        for _ = 1, 3 do emit_jobs(run, jobs) end
        assert.equal(#jobs, #run.app:json("jobs").jobs)
        assert.equal(#jobs, #run.app:events("--topic", "event-capture", "--type", "note.Accepted"))
      end)
    end)

    it("a command returns its first outcome", function()
      respelled(database, function(run)
        local note = run.notes[#run.notes]
        local function send(code, name, id, args)
          return run.app:expect(code, "--json", "command", "--id", id, "note", "N-1", name, args)
        end
        for number, case in ipairs { { 0, note.type }, { 3, "refuse" } } do
          local code, name, id = case[1], case[2], run.notes[number].id
          local first = json.decode(send(code, name, id, spelling.plain(note.payload)).out)
          local again = json.decode(send(code, name, id, run.spell(note.payload, true)).out)
          assert.same({ false, true }, { first.repeated, again.repeated })
          assert.same({ first.events, first.reason, first.details }, { again.events, again.reason, again.details })
          assert.matches("other arguments", send(3, name, id, run.spell(run.notes[1].payload)).err)
        end
        assert.equal(1, run.app:count())
      end)
    end)
  end)
end)

dialect.servers(function(database)
  it("the spelling of JSON changes no result of moontide_append", function()
    spelled_run.compare(database, { prepare = install, send = calling(append_call) })
  end)

  it("a routine takes an event as a repeat only if its payload has the same bytes", function()
    respelled(database, function(run)
      install(run)
      for table_name, call in pairs { EVENT_STORE = append_call, EVENT_CAPTURE_RECORDS = emit_call } do
        local event = run:exact(run.notes[2], true)
        run.app.db:execute(call(run, event))
        run.app.db:execute(call(run, event))
        assert.error_matches(function() run.app.db:execute(call(run, run:exact(run.notes[2], true))) end,
          "use a new id")
        assert.equal(1, run.app:count(table_name))
      end
    end)
  end)
end)
