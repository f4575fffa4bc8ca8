-- The spelling of JSON changes no result: the HTTP API, an inbox and `dev`.
-- Tags: #wide
local await = require "spec.support.await"
local dev = require "spec.support.dev"
local dialect = require "spec.support.dialect"
local history = require "spec.support.spelled_history"
local http = require "spec.support.http"
local moontide = require "moontide"
local spelled_run = require "spec.support.spelled_run"
local spelling = require "spec.support.spelling"

local KEY = ("abc"):rep(8)
local SECRETS = ('secrets = { shop = "whsec_%s" }'):format(moontide.base64.encode(KEY))
local INBOXES = [[moontide.inbox "hooks" { from = "http:", secret = "shop", aggregate = "note" },
  moontide.inbox "mapped-hooks" { from = "http:", secret = "shop", aggregate = "note",
    map = function(message) return message.payload["größe"] end }]]

local function body_of(response, code)
  assert.equal(code or 200, response.code, response.body)
  return response.json
end

-- Calls fn(run, api, events) while a host runs.
local function serving(fn)
  return function(run, events)
    local api = http.serve(run.app)
    fn(run, api, events)
    api:stop()
    run:collect(api.host:out())
  end
end

-- The events travel in turn as NDJSON, as an array, alone, and as CloudEvents.
local function post_events(run, api, events)
  local path = run.app.source == "event-store" and "/v1/events" or "/v1/emit"
  local lines, records, cloud_events = {}, {}, {}
  for n, event in ipairs(events) do
    local exact = run:exact(event)
    local record = history.record(exact, run.app.source)
    if n % 4 == 0 then
      lines[#lines + 1] = run.spell(record)
    elseif n % 4 == 1 then
      records[#records + 1] = record
    elseif n % 4 == 2 then
      body_of(api:post(path, run.spell(record)))
    else
      record = { specversion = "1.0", id = event.id, source = "note", subject = event.key, type = event.type,
        data = exact.payload }
      for name, value in pairs(event.metadata) do record[name] = record[name] or value end
      cloud_events[#cloud_events + 1] = record
    end
  end
  body_of(api:post(path, table.concat(lines, "\n"), { ["Content-Type"] = "application/x-ndjson" }))
  body_of(api:post(path, run.spell(records)))
  body_of(api:post(path, run.spell(cloud_events), { ["Content-Type"] = "application/cloudevents-batch+json" }))
end

local function post_jobs(run, api, jobs)
  local records = {}
  for n, job in ipairs(jobs) do records[n] = history.record(job) end
  for _ = 1, 2 do body_of(api:post("/v1/emit", run.spell(records, true))) end -- the second request is a repeat
end

-- Each command is sent twice, in two spellings. A header cannot contain the character DEL.
local function post_commands(run, api, events)
  for _, event in ipairs(events) do
    local path = ("/v1/commands/note/-/%s?id=%s"):format(http.escape(event.type), http.escape(event.key))
    for _, repeated in ipairs { false, true } do
      assert.equal(repeated, body_of(api:post(path, run.spell(event.payload, true), { ["Idempotency-Key"] = event.id,
        ["Moontide-Metadata"] = run.spell(event.metadata):gsub("\127", "\\u007f") })).repeated)
    end
  end
end

local function post_webhook(api, name, id, body, content_type)
  local now = os.time()
  return body_of(api:post("/inbox/" .. name, body, { ["Content-Type"] = content_type, ["webhook-id"] = id,
    ["webhook-timestamp"] = now,
    ["webhook-signature"] = "v1," .. moontide.hmac(KEY, ("%s.%d.%s"):format(id, now, body), "base64") })).outcome
end

-- Each message is sent twice, in two spellings. An id has at most 1,000 bytes.
local function post_webhooks(run, api, events)
  for n, event in ipairs(events) do
    local id = #event.key < 900 and event.type .. event.key or event.id
    for _, outcome in ipairs { "stored", "duplicate" } do
      if n % 2 == 0 then
        local data = outcome == "stored" and run:exact(event, true).payload or event.payload
        assert.equal(outcome, post_webhook(api, "hooks", event.id, run.spell({ specversion = "1.0", id = id,
          source = event.key:sub(1, 900), type = event.type, partitionkey = event.key, time = event.occurred_at,
          metadata = run.spell(event.metadata, true), data = data }, true), "application/cloudevents+json"))
      else
        local record = history.record(event)
        record.id = id
        assert.equal(outcome, post_webhook(api, "mapped-hooks", event.id, run.spell({ ["größe"] = record }, true)))
      end
    end
  end
end

-- Starting a host costs more than the requests do, so three entrances share one history.
local function post_shares(run, api, events)
  local shares = { {}, {}, {} }
  for n, event in ipairs(events) do table.insert(shares[n % 3 + 1], event) end
  for i, post in ipairs { post_events, post_commands, post_webhooks } do post(run, api, shares[i]) end
end

local function keys_of(rows)
  local keys = {}
  for i, row in ipairs(rows) do keys[i] = row.key or row.aggregate_id or row.id end
  return keys
end

local function check_searches(run, api)
  local function get(path, ...)
    local values = { ... }
    for i, value in ipairs(values) do values[i] = http.escape(value) end
    return body_of(api:get(path:format(unpack(values))))
  end
  -- A search ends after a time, and names the position at which it continues.
  local function search(filter, note, value)
    local keys, page = {}, { next = 1000000 }
    repeat
      page = get("/v1/events/search?type=%s&before=%s&%s=%s", note.type, tostring(page.next), filter, value)
      for _, key in ipairs(keys_of(page.events)) do keys[key] = true end
    until not page.more
    return keys
  end
  for n = 2, #run.notes, 10 do
    local note = run.notes[n]
    assert.same({ [note.key] = true }, search("correlation", note, note.metadata.correlation_id))
    assert.is_true(search("text", note, "größe")[note.key])
    assert.same({ note.key }, keys_of(get("/v1/read-models/notes?where=%s&where=%s",
      "name in " .. run.spell { note.key }, "n in " .. run.spell { n, 0 }).read_models))
    assert.same(note.payload["größe"], get("/v1/sagas/ticket/%s", tostring(n)).data["größe"])
    assert.same({ note.key }, keys_of(get("/v1/events?tag=%s", "nested=" .. note.key).events))
    assert.same({ count = 1, sum = n / 4 }, get("/v1/aggregates/note/-?id=%s", note.key).state)
    local rejection = body_of(api:post("/v1/decisions/count", run.spell({ name = note.key, group = 0 }, true)), 422)
    assert.same({ note.key, { count = 1, sum = n / 4 } }, { rejection.reason, rejection.details })
  end
end

local function routes(run)
  local api = http.serve(run.app)
  check_searches(run, api)
  return function(reading)
    local path = reading.path
    for name, value in pairs(reading.args or {}) do
      path = ("%s%s%s=%s"):format(path, path:find "?" and "&" or "?", name, http.escape(tostring(value)))
    end
    local document = body_of(api:get(path))
    return document[reading.list] or document
  end
end

local function write_events(run, events)
  local lines = {}
  for n, event in ipairs(events) do lines[n] = run.spell(history.record(run:exact(event), "event-store")) end
  return run.app:write("events.ndjson", table.concat(lines, "\n"))
end

-- `dev` refuses the tables that an earlier spec may have left.
local function seed(run, events)
  run.app.db:wipe()
  return dev(run.app, "--database", run.app.db.url, "--seed", write_events(run, events))
end

local QUIET_HANDLERS = [[local m = require "moontide"
return {
  m.projection "copy" { on = { ["*"] = function(_, event) return event.payload end } },
  m.aggregate "judge" { apply = {}, commands = { refuse = function(_, args) return m.reject(args.name) end } },
  m.saga "ask" { id = m.by "name", starts = { "note.Größe/1" }, on = { ["note.Größe/1"] = function(saga, event, ctx)
    ctx:dispatch("judge", saga.id, "refuse", event.payload)
    saga:complete()
  end } } }]]

dialect.each(function(database)
  describe("the spelling of JSON changes no result of", function()
    it("events, commands and inboxes over HTTP, the reading routes and outgoing webhooks", function()
      spelled_run.compare(database, { step = 2, webhook = true, config = SECRETS, declarations = INBOXES,
        send = serving(post_shares), reader = routes })
    end)

    it("POST /v1/emit", function()
      spelled_run.compare(database,
        { step = 7, source = "event-capture", send = serving(post_events), enqueue = serving(post_jobs) })
    end)

    it("dev --seed", function()
      spelled_run.compare(database, { step = 6, keeps_messages = true, send = function(run, events)
        if events ~= run.notes then return run.app:ok("append", write_events(run, events)) end -- the replies
        local running = seed(run, events)
        await.value(running.host, run.app.db, "SELECT count(*) FROM OUTBOX WHERE status = 'published'", 2 * #events)
        running:stop()
      end })
    end)

    -- A burst shows only 20 messages, so these handlers cause no further ones. An event's own line, which starts with
    -- #, shows the stored bytes.
    it("the handlers that dev prints", function()
      spelled_run.compare(database, {}, function(run)
        run.app:write("handlers/notes.lua", QUIET_HANDLERS)
        local notes = history.notes { "a/b", '12" pizza', "two\nlines", "\27[31m", "\240\159\152\128", "" }
        local running = seed(run, notes)
        local lines = await.state(running.host, "the line of each handler", function()
          local seen, list = {}, {}
          for line, kind in running.host:out():gmatch "%f[^\n]  ((%l+) [^\n]*)\n" do
            local of_handler = kind == "projection" or kind == "command" or kind == "saga"
            if of_handler and not seen[line] then seen[line], list[#list + 1] = true, line end
          end
          return #list >= 3 * #notes and list
        end)
        running:stop()
        table.sort(lines)
        assert.matches('projection copy a/b: a/b = "a/b", group = 2, größe = {', table.concat(lines), 1, true)
        assert.matches("saga ask two\\nlines: completed", table.concat(lines), 1, true)
        assert.matches("#3 note.Größe/1 two\\nlines {", running.host:out(), 1, true)
        assert.is_nil(running.host:out():find "[%z\1-\9\11-\31\127]")
        return { lines = lines }
      end)
    end)
  end)

  it("POST /v1/events takes an event as a repeat only if its payload has the same bytes", function()
    spelled_run.with(database, { step = 24 }, spelling.varied(), serving(function(run, api)
      local event = run:exact(run.notes[2])
      for _ = 1, 2 do body_of(api:post("/v1/events", run.spell(history.record(event, "event-store")))) end
      local problem = body_of(api:post("/v1/events", run.spell(history.record(run.notes[2], "event-store"))), 409)
      assert.equal("urn:moontide:problem:id-reused", problem.type)
      assert.equal(1, #run.app:events("--aggregate-type", "note"))
    end))
  end)
end)
