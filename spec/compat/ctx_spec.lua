-- Every member of ctx works and fails as it did in the releases. The application is in ctx/.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local moontide = require "moontide"
local process = require "spec.support.process"
local webhook_sink = require "spec.support.webhook_sink"

local EVENT_ID = "00000000-0000-4000-8000-0000000000d1"
local REQUEST = '{"message_id":"m-1","reply_to":"partner",'
  .. '"command_id":"00000000-0000-4000-8000-0000000000d2","saga_id":"S-1"}'
local TODAY, OCCURRED = "2020-01-01", "2019-06-01"

-- `result`: what the use that works returns. `class` and `error`: the reason of the use that fails.
-- `projected`: its result in a keyed projection, if that differs; `refused`: a keyed projection cannot use it.
local function field(result) return { result = result, class = "error", error = "ctx cannot be changed" } end
local function logger() return { class = "error", error = "fields named by strings" } end
local function of_command(result) return { result = result, class = "error", error = "has no", refused = true } end

local function expectations(database)
  local expected = {
    key = field "works key",
    partition = field(0),
    attempt = field(1),
    replaying = field(false),
    dialect = field(database.name),
    call_id = field(nil), -- only the call of a compensation has one
    delivery_id = field "1fa54c20-b8ff-8a77-a9c8-1caa7b3c2daa", -- services store it, so it must never change
    ["log.debug"] = logger(), ["log.info"] = logger(), ["log.warn"] = logger(), ["log.error"] = logger(),
    ["command.now"] = of_command(TODAY),
    ["command.log"] = of_command(nil),
    ["command.metadata"] = of_command "Ada",
    ["command.command_id"] = of_command(moontide.uuid("works command.command_id")),
    now = { result = TODAY, projected = { result = OCCURRED }, class = "error", error = "colon" },
    query = { result = { { name = "taken", n = 1 } }, class = "sql", error = "absent" },
    execute = { result = 2, class = "unique", error = "calls.lua:%d+", refused = true },
    update = { result = { 1, 0 }, class = "unique", error = "calls.lua:%d+", refused = true },
    upsert = { result = 4, class = "sql", error = "calls.lua:%d+", refused = true },
    try = { result = { true, "one", 2 }, class = "error", error = "function" },
    emit = { class = "error", error = "task.Due", refused = true },
    cancel_jobs = { class = "error", error = "1 to 255", refused = true },
    publish = { class = "error", error = "nobody", refused = true },
    reply = { class = "error", error = "nobody", refused = true },
    read = { result = { 5, true }, class = "error", error = "nothing", refused = true },
    state = { result = true, class = "error", error = "nothing", refused = true },
    dispatch = { result = { "name.Claimed", "taken", { name = "ada" } }, class = "error", error = "broken command",
      refused = true },
    http = { result = { 200, { id = 1 }, 503, false }, class = "error", error = "503", refused = true },
  }
  expected.key.projected, expected.delivery_id.projected = { result = "key" }, {}
  return expected
end

local function sorted_keys(set)
  local keys = {}
  for key in pairs(set) do keys[#keys + 1] = key end
  table.sort(keys)
  return keys
end

it("the application uses every member of ctx", function()
  local members = {}
  local function add(file, list, prefix)
    local source = process.read_file(folder.source("host/script/call/" .. file))
    for name in assert(source:match(" " .. list .. "%[[%u_]*%] = (%b{})"), list):gmatch '"([%l_]+)"' do
      members[prefix .. name] = true
    end
  end
  add("ctx.c", "FIELDS", "")
  add("ctx.c", "METHODS", "")
  add("ctx.c", "LOG_FUNCTIONS", "log.")
  add("aggregate_call.c", "CTX_NAMES", "command.")
  assert.same(sorted_keys(members), sorted_keys(dofile(folder.source "spec/compat/ctx/handlers/lib/calls.lua")))
  assert.same(sorted_keys(members), sorted_keys(expectations {}))
end)

dialect.each(function(database)
  local expected = expectations(database)
  local names = sorted_keys(expected)
  local app, sink, log
  local results, reasons, rows, marks, states = {}, {}, {}, {}, {}

  -- All cases are in one page, so a failure must also leave its neighbours alone.
  lazy_setup(function()
    app = application.new { database = database }
    assert.equal(0, app:exec("cp", "-R", folder.source "spec/compat/ctx/.", ".").code)
    sink = webhook_sink(app)
    sink:answer { accepted = { 200, '{"id":1}' }, refused = 503 }
    app:configure(([[partitions = 1, workers = 0, lease = {}, clock_offset = %d, log = { level = "debug" },
      limits = { time = "1m" }, http = { allow = { "127.0.0.1" }, timeout = "1m" }, app = { url = %q }]])
      :format(1577880000 - os.time(), sink.url))
    app:append { { aggregate_id = "tea", type = "stock.Counted", payload = '{"n":5}' } }
    app:ok("emit", { stdin = '{"type":"task.Due","payload":{"n":0},"after":"1h","unique":"cancelled"}\n' })
    app:ok("run", "--until-idle")
    app.db:execute "INSERT INTO items VALUES ('taken', 1)"

    local events = {}
    for _, name in ipairs(names) do
      for _, mode in ipairs { "works", "fails", "tried" } do
        local key = mode .. " " .. name
        events[#events + 1] = { type = "case.Run", aggregate_id = key, metadata = REQUEST,
          id = key == "works delivery_id" and EVENT_ID or nil }
      end
      events[#events + 1] = { type = "case.Project", aggregate_id = name, occurred_at = OCCURRED .. "T08:00:00Z" }
    end
    app:append(events)
    log = app:expect(0, "run", "--until-idle").err

    for _, event in ipairs(app:events("--topic", "event-capture", "--limit", "1000")) do
      if event.type == "case.Done" then results[event.key] = event.payload end
      if event.type == "case.Marked" then marks[event.key] = (marks[event.key] or 0) + 1 end
    end
    for _, letter in ipairs(app:json "dead-letters".messages) do reasons[letter.key] = letter.reason end
    for _, row in ipairs(app.db:query "SELECT name FROM marks") do rows[row.name] = true end
    for _, row in ipairs(app:json("read", "projected")) do states[row.key] = row.state end
  end)

  lazy_teardown(function() app:close() end)

  local function assert_marked(key, wanted)
    assert.same(wanted and { true, 1 } or {}, { rows[key], marks[key] }, key)
  end

  for _, name in ipairs(names) do
    local case = expected[name]

    describe("ctx member " .. name, function()
      it("works in a listener, and works or is refused in a keyed projection", function()
        assert.is_nil(reasons["works " .. name])
        assert.same({ result = case.result }, results["works " .. name])
        assert_marked("works " .. name, true)
        if case.refused then
          assert.matches("^error: .*ctx:[%l_]+ ", reasons[name])
        else
          assert.same(case.projected or { result = case.result }, states[name])
        end
      end)

      it("fails its message, and undoes the handler's effects", function()
        assert.matches("^" .. case.class .. ": .*" .. case.error, reasons["fails " .. name])
        assert_marked("fails " .. name, false)
      end)

      it("fails only the ctx:try around it", function()
        assert.is_nil(reasons["tried " .. name])
        local ok, why = unpack(results["tried " .. name].result)
        assert.is_false(ok)
        assert.matches(case.error, why)
        assert_marked("tried " .. name, true)
        assert_marked("inside tried " .. name, false)
      end)
    end)
  end

  it("the calls of ctx have their effects once", function()
    assert.equal("executed|2\ntaken|1\nupdated|3\nupserted|4", app.db:value "SELECT name, n FROM items ORDER BY name")
    local emitted = app:events("--topic", "event-capture", "--type", "note.Emitted")
    assert.same({ 1, "N-1", "Ada" }, { #emitted, emitted[1].key, emitted[1].metadata.by })
    local jobs = app:json("jobs", "--status", "scheduled").jobs
    assert.same({ 1, "kept" }, { #jobs, jobs[1].unique })
    assert.equal("note.Published|N-1\nnote.Replied|S-1",
      app.db:value "SELECT event_type, ordering_key FROM OUTBOX ORDER BY event_type")
    assert.equal(1, app:count "EVENT_STORE WHERE event_type = 'name.Claimed'")
    for _, text in ipairs { "at debug", "at info", "at warn", "at error", "by a command" } do
      assert.matches("logged " .. text, log)
    end
  end)

  it("ctx:http numbers the idempotency keys of a handler's calls", function()
    local first, second
    for _, request in ipairs(sink:requests()) do
      if request.path == "/a%20b" then first = request.headers["idempotency-key"] end
      second = second or first and request.headers["idempotency-key"] == first .. "-2"
    end
    assert.is_true(second)
  end)

  it("ctx.replaying is true during a rebuild", function()
    app:ok("rebuild", "projected")
    app:ok("run", "--until-idle")
    assert.is_true(app:json("read", "projected", "replaying")[1].state.result)
  end)
end)
