-- The arguments of `ctx` calls and the fields of `event`.
local one_event = require "spec.support.one_event"

local SCRIPT = [[
  moontide.publisher "out" { to = "stdout:" },
  moontide.event_type "Tagged" { tags = { "n" } },
  moontide.event_type "Nested" { fields = { inner = t.record { n = t.integer { optional = true } } } },
  moontide.event_type "Typed" { store = "typed", recorded = true,
    fields = { n = t.integer(), list = t.list(t.integer(), { optional = true }) } },
  moontide.decision "decide" { query = function() return { tags = { n = 1 } } end,
    apply = { Tagged = function() end }, run = function() end },
  moontide.aggregate "other" { apply = { Done = function() end }, commands = {
    go = function() return { type = "Done" } end, refuse = function() return moontide.reject "no" end } },
  moontide.listener "spec" { start = "beginning", tables = "t.sql", on = { Put = function(event, ctx)
    local url = "https://service.test/"
    local function named(count)
      local values = {}
      for i = 1, count do values["c" .. i] = "v" end
      return values
    end
    %s
  end } }]]

local SETTINGS = {
  files = { ["t.sql"] = "CREATE TABLE IF NOT EXISTS t (id INTEGER PRIMARY KEY)" },
  http = { allow = { "service.test" } }, secrets = { token = "hunter2" }, limits = { payload = 2000 },
}

describe("a handler", function()
  local function run(body) return one_event.run(finally, SCRIPT:format(body), SETTINGS) end

  for _, case in ipairs {
    { "local _ = event.paylod", 'an event has no field "paylod"; did you mean "payload"?' },
    { "local _ = event.customer", 'an event has no field "customer"' },
    { "local _ = ctx.atempt", 'ctx has no "atempt"; did you mean "attempt"?' },
    { 'ctx:emit("X", {}, { metadata = { 1 } })', "metadata must be a table with string keys, not a list" },
    { 'ctx:emit("X", {}, { occurred_at = "noon" })', "ctx:emit: occurred_at: " },
    { 'ctx:emit("X", {}, { occurred_at = true })', "occurred_at must be text, not a boolean" },
    { 'ctx:emit("X", {}, { revision = -1 })', "revision must be a whole number from 0" },
    { 'ctx:emit("Nested", { inner = 1 })', "payload.inner: expected an object" },
    { 'ctx:emit("Nested", { inner = moontide.array() })', "payload.inner: expected an object" },
    { "ctx:cancel_jobs()", "ctx:cancel_jobs takes the unique text of an emit" },
    { 'ctx:dispatch("decide", "A", "go")', '"decide" is a decision, which takes only a table of arguments' },
    { 'ctx:dispatch("other", "A", "go", {}, { command_id = "1" })', "command_id is not a UUID" },
    { 'ctx:publish("out", "X", {}, { tenant_id = "1" })', 'ctx:publish: tenant_id is not a UUID: "1"' },
    { 'ctx:publish("out", "X", {}, { headers = { ["a b"] = "1" } })', 'the header "a b"' },
    { "ctx:reply {}", "ctx:reply takes a type, a payload and options" },
    { 'ctx:reply("X", {})', "the event did not arrive through an inbox" },
    { 'ctx:reply("X", {}, { request = { message_id = "m" } })', "the message has no reply address" },
    { 'ctx:query("SELECT ?" .. (", ?"):rep(256), unpack({}, 1, 257))', "at most 256 parameters" },
    { 'ctx:upsert("t", { id = 1 }, named(65))', "at most 64 columns" },
    { 'ctx:upsert("t", { id = moontide.add(1) })', "the key id cannot be a moontide.add" },
    { 'ctx:upsert("t", { id = moontide.null })', "key column 'id' of an upsert may not be nil" },
    { 'ctx:upsert("t", { id = 1 }, { id = 2 })', "column 'id' is both a key and a value" },
    { 'ctx:emit("Typed", { n = 1 }, { revision = 1 })', "with revision 1, which cannot be read" },
    { 'ctx:emit("Typed", { n = 1, list = 5 })', "a list" },
    { "ctx:http(url)", "ctx:http takes one table" },
    { "ctx:http {}", "url is missing" },
    { [[ctx:http { url = url .. "\0" }]], "url must be a string without NUL characters" },
    { 'ctx:http { url = url, query = "a=1" }', "query must be a table" },
    { "ctx:http { url = url, query = named(101) }", "query and form take at most 100 fields" },
    { "ctx:http { url = url, headers = named(100) }", "a request has at most" },
    { "ctx:http { url = url, path = {} }", "path takes 1 to 100 segments" },
    { 'ctx:http { url = url, body = ("x"):rep(2001) }', "the body exceeds limits.payload" },
  } do
    it("fails without effects on " .. case[1], function()
      local rig = run('ctx:emit("Before", {}) ' .. case[1])
      one_event.failed(rig, case[2])
      assert.same({ {}, {}, {} }, { rig.host:emitted(), rig.host:published(), rig.host:requests() })
    end)
  end

  for _, case in ipairs {
    { "runs the text for its dialect",
      'ctx:query { sqlite = "SELECT 1 AS n", postgres = "SELECT 2 AS n" }', { { n = 1 } } },
    { "may have a question mark in a SQL comment", 'ctx:query("SELECT /* why? */ ? AS n", 3)', { { n = 3 } } },
    { "gets every row of a long result",
      '#ctx:query "WITH RECURSIVE s(n) AS (SELECT 1 UNION SELECT n + 1 FROM s WHERE n < 5000) SELECT n FROM s"', 5000 },
    { "gets no details from a rejection without any", '{ select(2, ctx:dispatch("other", "A", "refuse")) }', { "no" } },
    { "gets an empty payload for an event without one", 'ctx:dispatch("other", "A", "go")[1].payload', {} },
  } do
    it(case[1], function()
      local rig = run(('ctx:emit("Result", { value = %s })'):format(case[2]))
      assert.same({}, rig:undelivered())
      assert.same(case[3], rig.host:emitted()[1].payload.value)
    end)
  end

  it("may use more SQL texts than the host caches", function()
    local rig = run 'for i = 1, 600 do ctx:execute("INSERT INTO t VALUES (? * 1000 + " .. i .. ")", event.position) end'
    rig:append("A", "Put", {})
    rig:run()
    assert.same({ { n = 1200, low = 1001, high = 2600 } },
      rig:query "SELECT count(*) AS n, min(id) AS low, max(id) AS high FROM t")
  end)

  it("sets the time of an emitted event", function()
    local rig = run 'ctx:emit("X", {}, { occurred_at = "2020-01-02T04:04:05+01:00" })'
    assert.matches("^2020%-01%-02T03:04:05", rig.app:events("--topic", "event-capture")[1].occurred_at)
  end)

  it("answers an earlier request under its own key", function()
    local reply = run('ctx:reply("X", {}, { request = { message_id = "m", reply_to = "out" } })'):relay()[1]
    assert.same({ "A", "reply", "m" }, { reply.key, reply.metadata.kind, reply.metadata.command_id })
  end)

  it("sends secret headers, and a POST without a body", function()
    local rig = run 'ctx:http { url = url, method = "POST", secret_headers = { ["x-key"] = "token" } }'
    local request = rig.host:requests()[1]
    assert.same({ "POST", "", "token" }, { request.method, request.body, request.headers["x-key"] })
  end)

  it("sends each request once, in order, if it wraps them in pcall", function()
    local rig = run "for i = 1, 2 do pcall(ctx.http, ctx, { url = url .. i }) end"
    local requests = rig.host:requests()
    assert.same({}, rig:undelivered())
    assert.same({ 2, "https://service.test/1", "https://service.test/2" },
      { #requests, requests[1].url, requests[2].url })
  end)

  it("can make 100 HTTP calls and no more", function()
    local rig = run "for _ = 1, 101 do ctx:http { url = url } end"
    one_event.failed(rig, "a handler may make at most 100 calls")
    assert.equal(100, #rig.host:requests())
  end)
end)
