-- The fields of event types: limits, undeclared members, and changes while data exists.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

local PRELUDE = 'local moontide = require "moontide"\nlocal t = moontide.types\n'
local WARNING = "changed incompatibly without a new revision"

local function declare(app, text) app:write("handlers/a.lua", PRELUDE .. "return {" .. text .. "}") end

describe("an event type", function()
  local app

  before_each(function() app = application.new { database = dialect.sqlite() } end)
  after_each(function() app:close() end)

  local function event(payload) return { { type = "E", payload = payload } } end

  it("refuses text above max, and NUL", function()
    declare(app, 'moontide.event_type "E" { fields = { name = t.text { max = 3 } } }')
    app:append(event '{"name":"茶茶茶"}')
    assert.matches("payload.name: expected text of at most 3 characters", app:refuses(event '{"name":"four"}', 1))
    assert.matches("without NUL", app:refuses(event [[{"name":"a\u0000"}]], 1))
  end)

  it("keeps undeclared members at any depth with extra_fields", function()
    declare(app, 'moontide.event_type "E" { extra_fields = true, fields = { at = t.record { x = t.integer() } } }')
    app:append(event '{"at":{"x":1,"y":2},"z":3}')
    assert.same({ '{"at":{"x":1,"y":2},"z":3}' }, app:payloads())
    assert.matches("payload.at.x", app:refuses(event '{"at":{"x":"1"}}', 1))
  end)

  for _, case in ipairs {
    { "t.set(t.text())", "t.list(t.text())" },
    { "t.uuid()", "t.text()" },
    { "t.text { max = 3 }", "t.text { max = 4 }" },
    { "t.decimal(5, 2)", "t.decimal(7, 3)" },
    { "t.text { optional = true }", "t.text()", "is now required" },
    { "t.text { max = 4 }", "t.text { max = 3 }", "is now limited to 3 characters" },
    { "t.decimal(5, 2)", "t.decimal(5, 3)", "has fewer digits" },
    { "t.record({ x = t.text() }, { extra_fields = true })", "t.record { x = t.text() }", "no longer allows extra" },
  } do
    it(("needs %s new revision from %s to %s"):format(case[3] and "a" or "no", case[1], case[2]), function()
      local log
      for i = 1, 2 do
        declare(app, ('moontide.event_type "E" { fields = { n = %s } }'):format(case[i]))
        log = app:expect(0, "run", "--until-idle").err
      end
      if not case[3] then return assert.not_matches(WARNING, log) end
      assert.matches(WARNING .. ".*payload.n " .. case[3], log)
    end)
  end

  it("cannot be typed and have extra_fields", function()
    declare(app, 'moontide.event_type "E" { store = "typed", extra_fields = true, fields = {} }')
    assert.matches("cannot have extra_fields", app:fails(78, "check"))
  end)
end)

dialect.each(function(database)
  local app

  before_each(function() app = application.new { database = database } end)
  after_each(function() app:close() end)

  it("warns at each start until incompatible fields get a new revision", function()
    local function start(keys)
      declare(app, 'moontide.event_type "E" {' .. keys .. '}, moontide.projection "p" { on = { E = function() end } }')
      return app:expect(0, "run", "--until-idle").err
    end
    start 'fields = { n = t.integer(), grade = t.enum { "a" } }'
    assert.not_matches(WARNING,
      start 'fields = { n = t.double(), grade = t.enum { "a", "b" }, note = t.text { optional = true } }')
    local changed = 'fields = { n = t.text(), grade = t.enum { "b" }, tags = t.list(t.text()) }'
    for _ = 1, 2 do
      assert.matches(WARNING .. ".*payload.note was removed; payload.grade no longer allows.*"
        .. "payload.n changed from double to text; payload.tags is new and required", start(changed))
    end
    assert.not_matches(WARNING, start(changed .. ", revision = 1, upcast = { [0] = function() end }"))
  end)

  it("warns of incompatible fields on reload" .. (database.name == "sqlite" and "" or " #slow") .. " #wide", function()
    app:write("moontide.conf.lua", "return { reload = { watch = false }, workers = 1 }")
    declare(app, 'moontide.event_type "E" { fields = { n = t.integer() } }')
    local host = await.running(app, "run")
    declare(app, 'moontide.event_type "E" { fields = { n = t.double() } }')
    app:ok "reload"
    await.logged(host, "reloaded the scripts")
    assert.not_matches(WARNING, host:err())
    declare(app, 'moontide.event_type "E" { fields = { n = t.text() } }')
    app:ok "reload"
    await.logged(host, "payload.n changed from double to text")
    assert.matches(WARNING .. ".*payload.n changed from double to text", host:err())
  end)

  it("asks for a migration when a typed field changes from integer to decimal", function()
    local function amount(field)
      declare(app, 'moontide.event_type "Due" { store = "typed", recorded = true, fields = { amount = ' .. field
        .. ' } }, moontide.listener "charge" { delivery = "deferred", on = { Due = function() end } }')
    end
    amount "t.integer()"
    app:ok("emit", { stdin = '{"type":"Due","payload":{"amount":1200}}' })
    amount "t.decimal(12, 2)"
    assert.matches("column amount .* has a different type", app:fails(78, "run", "--until-idle"))
    assert.matches(database.name == "hsqldb" and "RENAME TO" or "RENAME COLUMN", app:ok("jobs", "migration"))
  end)

  it("refuses a typed event from a writer without its declaration", function()
    local due = { stdin = '{"type":"Due","payload":{}}' }
    declare(app, [[moontide.event_type "Due" { store = "typed", fields = {} },
      moontide.listener "now" { delivery = "sync", on = { Due = function() end } }]])
    app:ok("run", "--until-idle")
    declare(app, 'moontide.listener "now" { start = "now", on = { Other = function() end } }')
    assert.matches("is a typed event in this database", app:fails(1, "emit", due))
    app:shell "mv handlers away" -- the current release has the declaration
    app:ok("emit", due)
    assert.equal(0, app:count "EVENT_CAPTURE_RECORDS")

    declare(app, 'moontide.projection "p" { source = "event-capture", on = { Due = function() end } }')
    app:ok("deploy", "--accept")
    app:shell "rm -r handlers"
    app:ok("emit", due)
    assert.equal(1, app:count "EVENT_CAPTURE_RECORDS")
  end)
end)

describe("a projection", function()
  local app

  before_each(function() app = application.new { database = dialect.sqlite() } end)
  after_each(function() app:close() end)

  it("stores an emptied list as an array, wherever its batches end", function()
    declare(app, [[moontide.projection "p" { on = {
      Added = function(s) s.items, s.nested = { "tea" }, { inner = { { "cup" } }, never = {} } end,
      Removed = function(s) table.remove(s.items); s.nested.inner[1][1] = nil end } }]])
    app:append { { type = "Added" }, { type = "Removed" } }
    app:ok("run", "--until-idle")
    assert.equal('{"items":[],"nested":{"inner":[[]],"never":{}}}', app.db:value "SELECT state FROM p")
  end)

  it("stores an emptied list as an array in a large state too", function()
    declare(app, [[moontide.projection "p" { on = {
      Added = function(s)
        s.rows = {}
        for i = 1, 2000 do s.rows[i] = { items = {}, never = {}, names = { a = 1 } } end
      end,
      Filled = function(s) for _, row in ipairs(s.rows) do table.insert(row.items, "tea") end end,
      Removed = function(s) for _, row in ipairs(s.rows) do row.items[1], row.names.a = nil, nil end end } }]])
    local expected = '{"rows":[' .. ('{"items":[],"names":{},"never":{}}'):rep(2000, ",") .. "]}"
    for _, type in ipairs { "Added", "Filled", "Removed" } do
      app:append { { type = type, aggregate_id = "A" } }
      app:ok("run", "--until-idle")
    end
    assert.is_true(expected == app.db:value "SELECT state FROM p")
    app:ok("rebuild", "p")
    app:ok("run", "--until-idle")
    assert.is_true(expected == app.db:value "SELECT state FROM p")
  end)

  it("may query columns and aliases that have its name, but not its table", function()
    app.db:execute "CREATE TABLE rates (customer TEXT, rate INT)"
    declare(app, [[moontide.projection "customer" { on = { E = function(s, event, ctx)
      local ok, problem = pcall(ctx.query, ctx, event.payload.sql)
      s.refused = not ok and assert(tostring(problem):find "its own table", problem) ~= nil
    end } }]])
    local cases = {
      ["SELECT rate, customer FROM rates WHERE customer = 'A' ORDER BY rate, customer"] = false,
      ["SELECT customer.rate FROM rates AS customer JOIN rates b USING (customer)"] = false,
      ["SELECT 1 FROM rates WHERE 'A' IS DISTINCT FROM customer OR 'B' IN (customer)"] = false,
      ["SELECT 1 FROM rates JOIN rates b ON 1 = 1, main . customer"] = true,
      ["SELECT (SELECT 1 FROM (rates, \"customer\")) FROM rates"] = true,
      ["SELECT 1 FROM (SELECT 1) AS a, customer c"] = true,
    }
    local events, refused = {}, {}
    for sql in pairs(cases) do
      events[#events + 1] = { aggregate_id = sql, type = "E", payload = application.json.encode { sql = sql } }
    end
    app:append(events)
    app:ok("run", "--until-idle")
    for _, model in ipairs(app:json("read", "customer")) do refused[model.key] = model.state.refused end
    assert.same(cases, refused)
  end)
end)
