-- The types of problem documents, and the requests that the application routes refuse or wait for.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local http = require "spec.support.http"
local process = require "spec.support.process"

local MORE = [[
local moontide = require "moontide"
local t = moontide.types
return {
  moontide.event_type "Named" { fields = { name = t.text() } },
  moontide.event_type "Increased" { revision = 1, into = { "Added" },
    upcast = { [0] = function(payload) return moontide.split { moontide.event("Added", payload) } end } },
  moontide.aggregate "spaced" { apply = { Failed = function() end }, commands = { fail = function() error "no" end } },
  moontide.projection "names" { fields = { name = t.text() }, on_error = "dead_letter", retry = { attempts = 1 },
    on = { Named = function(state, event) state.name = assert(event.payload.name ~= "" and event.payload.name) end } },
  moontide.projection "halts" { retry = { attempts = 1 }, on = { Halt = function() error "halt" end } },
  moontide.sql_projection "log" { on = { Named = function() end } },
}]]

local function named(id, name)
  return { aggregate_type = "person", aggregate_id = id, type = "Named", payload = { name = name } }
end

local function type_of(response)
  return response.code .. " " .. tostring(response.json.type):gsub("^urn:moontide:problem:", "")
end

dialect.each(function(database)
  describe("the application API", function()
    local app, api

    lazy_setup(function()
      app = application.new { database = database, handlers = { ["spec.lua"] = http.HANDLERS, ["my app.lua"] = MORE } }
      api = http.serve(app)
    end)
    lazy_teardown(function()
      api:stop()
      app:close()
    end)

    local function write(event) return api:post("/v1/events", event).headers["moontide-position"] end

    it("gives each cause of an error its own type, and hides script paths", function()
      local key = { ["Idempotency-Key"] = "once" }
      assert.equal(200, api:post("/v1/commands/counter/A/add", { by = 1 }, key).code)
      assert.equal(200, api:post("/v1/events", http.added "A", key).code)
      local halting = write { aggregate_type = "x", aggregate_id = "x", type = "Halt", payload = 1 }
      for _, case in ipairs {
        { "404 unknown-route", api:get "/v2" },
        { "404 unknown-projection", api:get "/v1/read-models/total/A" },
        { "404 not-found", api:get "/v1/read-models/totals/nobody" },
        { "404 unknown-command", api:post "/v1/commands/counter/A/ad" },
        { "400 invalid-arguments", api:post("/v1/commands/counter/A/add", { by = "x" }), "args.by" },
        { "400 invalid-event", api:post("/v1/events", named("P", 1)), "payload.name" },
        { "400 invalid-request", api:get "/v1/read-models/log/A" },
        { "422 rejected", api:post("/v1/commands/counter/A/add", { by = -9 }) },
        { "500 script-error", api:post "/v1/commands/counter/A/crash", "broken" },
        { "500 script-error", api:post "/v1/commands/spaced/A/fail", "^error: no$" },
        { "409 version-conflict", api:post("/v1/commands/counter/A/add?expected=7", { by = 1 }) },
        { "409 version-conflict", api:post("/v1/events", http.added("A", nil, 7)) },
        { "409 id-reused", api:post("/v1/commands/counter/B/add", { by = 1 }, key) },
        { "409 id-reused", api:post("/v1/events", http.added "B", key) },
        { "409 projection-halted", api:get("/v1/read-models/halts?timeout=60s&wait=" .. halting) },
        { "504 wait-timeout", api:get "/v1/read-models/totals/A?wait=999&timeout=1ms" },
      } do
        assert.equal(case[1], type_of(case[2]))
        assert.matches(case[3] or ".", case[2].json.detail)
        assert.not_matches("handlers", case[2].body)
        assert.not_matches("%.lua", case[2].body)
      end
      api:logged "handlers/spec.lua:%d+: broken"
    end)

    it("refuses an event that its declared aggregate cannot apply", function()
      local function event(type, revision)
        return { aggregate_type = "counter", aggregate_id = "C", type = type, payload = { by = 1 },
          revision = revision }
      end
      for _, body in ipairs { event "Addd", { event "Added", event "Addd" }, event("Increased", 2) } do
        local response = api:post("/v1/events", body)
        assert.equal("400 invalid-event", type_of(response))
        assert.not_matches("%.lua", response.body)
      end
      assert.equal(200, api:post("/v1/events", { event("Increased", 0), event "Increased" }).code)
      assert.equal(2, api:post("/v1/commands/counter/C/add", { by = -2 }).json.version)
    end)

    it("waits for SQL projections, and reads past old dead letters on request", function()
      local dead, later = write(named("D", "")), write(named("D", "Dora"))
      assert.equal(200, api:get("/v1/projections/log/wait?timeout=60s&position=" .. later).code)
      assert.equal(504, api:get("/v1/projections/log/wait?timeout=1ms&position=999").code)
      local read = "/v1/read-models/names/D?timeout=60s&wait="
      assert.equal("409 dead-letter", type_of(api:get(read .. later)))
      assert.equal("Dora", api:get(read .. later .. "&past_dead_letters=true").json.state.name)
      assert.equal("409 dead-letter", type_of(api:get(read .. dead .. "&past_dead_letters=true")))
      local wait = "/v1/projections/names/wait?timeout=60s&position="
      assert.equal(409, api:get(wait .. later).code)
      assert.equal(200, api:get(wait .. later .. "&past_dead_letters=true").code)
    end)

    it("reads the operators of other languages, or refuses them", function()
      local last = write { named("..", "=x"), named("-", "x"), named("T", "<b>") }
      local function keys(where)
        local page, found = api:get(("/v1/read-models/names?past_dead_letters=true&timeout=60s&wait=%s&where=%s&%s")
          :format(last, http.escape(where), "where=name!=Dora")), {}
        for i, row in ipairs(page.json.read_models or {}) do found[i] = row.key end
        return page.code == 200 and table.concat(found, " ") or page.code
      end
      for where, wanted in pairs { ["name==x"] = "-", ["name===x"] = "..", ["name<>x"] = ".. T", ["name!==x"] = ".. T",
        ["name<>=x"] = "- T", ["name==<b>"] = "T", ["name=>x"] = 400, ["name=<x"] = 400, ["name<=>x"] = 400 } do
        assert.equal(wanted, keys(where), where)
      end
      assert.equal("=x", api:get("/v1/read-models/names/-?key=..").json.state.name)
      assert.equal("x", api:get("/v1/read-models/names/-").json.state.name)
    end)
  end)
end)

dialect.only("postgres", function(database)
  it("writes to other streams while a SQL transaction locks one, and stores the blocked writes once", function()
    local app = application.new { database = database, handlers = { ["spec.lua"] = http.HANDLERS } }
    local api = http.serve(app)
    finally(function() app:close() end)
    local held = app.db:hold([[BEGIN; SELECT * FROM moontide_append(NULL::event_store, 'counter', 'busy', 'any',
      ARRAY['Added'], ARRAY['{"by":1}']::json[]);]])
    local blocked, key = {}, function(i) return { ["Idempotency-Key"] = i } end
    local function send(i)
      if i % 2 == 0 then return api:send("POST", "/v1/events", http.added "busy", key(i)) end
      return api:send("POST", "/v1/commands/counter/busy/add", { by = 1 }, key(i))
    end
    for i = 1, 8 do
      blocked[i] = send(i)
      process.wait_until(held.blocks, 30, "a blocked write")
    end
    assert.equal(200, api:post("/v1/events", http.added "free").code)
    assert.equal(200, api:post("/v1/commands/counter/free/add", { by = 1 }).code)
    assert.same({ 200, 200 }, { api:get("/readyz").code, api:get("/metrics").code })
    held.commit()
    for i, connection in ipairs(blocked) do
      local response = connection:response()
      if response.code ~= 200 then -- a loaded machine can outlast the ten seconds
        assert.equal("503 locked", type_of(response))
        assert.equal(200, send(i):response().code)
      end
    end
    assert.equal(9, #app:events("--aggregate", "busy"))
    api:stop()
  end)
end)

dialect.only("mysql", function(database)
  it("writes to other streams while a SQL transaction locks one without the counter #slow", function()
    local app = application.new { database = database, handlers = { ["spec.lua"] = http.HANDLERS } }
    local api = http.serve(app)
    finally(function() app:close() end)
    local held = app.db:hold [[BEGIN; INSERT INTO EVENT_STORE (global_position, id, aggregate_type, aggregate_id,
      sequence_no, event_type, payload, partition_key)
      VALUES (1000000, UUID(), 'counter', 'busy', 0, 'Added', '{}', 0);]]
    local blocked = { api:send("POST", "/v1/events", http.added "busy"),
      api:send("POST", "/v1/commands/counter/busy/add", { by = 1 }) }
    for _ = 1, database.oracle and 1 or 3 do -- on MySQL, each blocked write can delay another one by a second
      assert.equal(200, api:post("/v1/events", http.added "free").code)
      assert.equal(200, api:post("/v1/commands/counter/free/add", { by = 1 }).code)
    end
    -- Had the other writes waited for them, the blocked writes would have used up their ten seconds.
    held.release()
    for _, connection in ipairs(blocked) do assert.equal(200, connection:response().code) end
    assert.equal(2, #app:events("--aggregate", "busy"))
    api:stop()
  end)
end)

for name, lock in pairs { postgres = "BEGIN; LOCK TABLE totals;", mysql = "LOCK TABLES totals WRITE;" } do
  dialect.only(name, function(database)
    it("reports the status and serves other reads while a query table is locked #slow", function()
      local app = application.new { database = database, handlers = { ["spec.lua"] = http.HANDLERS } }
      local api = http.serve(app)
      finally(function() app:close() end)
      api:post("/v1/events", http.added "a")
      for _, path in ipairs { "totals/a", "sum/all" } do
        assert.equal(200, api:get("/v1/read-models/" .. path .. "?timeout=60s&wait=1").code)
      end
      local held, blocked = app.db:hold(lock), {}
      for i = 1, 8 do blocked[i] = api:send("GET", "/v1/read-models/totals" .. (i % 2 == 0 and "/a" or "")) end
      for _, path in ipairs { "/v1/read-models/sum/all", "/v1/events", "/v1/status?sample=false", "/metrics" } do
        assert.equal(200, api:get(path).code, path)
      end
      assert.equal(0, app:moontide("status").code)
      -- Had the other requests waited for them, the blocked reads would have failed.
      held.release()
      for _, connection in ipairs(blocked) do assert.equal(200, connection:response().code) end
      api:stop()
    end)
  end)
end

it("documents every problem type", function()
  local app = application.new { handlers = { ["spec.lua"] = http.HANDLERS } }
  finally(function() app:close() end)
  local manual = process.read_file(folder.source "docs/reference/rules/http.md")
  for _, type in ipairs(application.json.decode(app:ok "openapi").components.schemas.ProblemType.enum) do
    assert.truthy(manual:find("`" .. type:match "[^:]*$" .. "`", 1, true), type)
  end
end)
