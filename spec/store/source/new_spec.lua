-- `moontide new --from`. scripts/faults --case sources runs it on the stores of real writers.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local source = require "spec.support.source"

local PYTHON = [[CREATE TABLE %s (originator_id TEXT, originator_version INTEGER, topic TEXT, state BLOB%s,
  PRIMARY KEY (originator_id, originator_version));]]

local app
after_each(function() app:close() end)

local function new(...)
  return app:json("new", "reports", "--from", app.shop.url, ...).source
end

local function inside(command)
  local result = app:shell('cd reports && "$MOONTIDE" ' .. command)
  assert.equal(0, result.code, result.out .. result.err)
  return result.out
end

local function streams()
  inside "run --until-idle"
  local counts = {}
  for _, row in ipairs(application.json.decode(inside "read streams --json")) do
    counts[row.key] = row.state.events
  end
  return counts
end

local function written(name)
  return process.read_file(app:file("reports/" .. name))
end

describe("new --from", function()
  before_each(function() app = source.bare(dialect.sqlite()) end)

  it("lists the commonest types and writes an application that works", function()
    app.shop:execute(PYTHON:format("stored_events", "") .. [[INSERT INTO stored_events VALUES
      ('A', 1, 'a"@url' || char(10) || 'b', '{}'), ('A', 2, 'Added', '{"card":"4111"}'), ('B', 1, 'Added', '{}')]])
    assert.same({ layout = "eventsourcing", table = "stored_events", sampled = 3, warnings = {},
      types = { { type = "Added", count = 2 }, { type = 'a"@url\nb', count = 1 } } }, new())
    assert.matches('["Added"] = count, -- payload: card\n', written "handlers/streams.lua", 1, true)
    inside "types --check"
    assert.not_matches("4111", written "handlers/streams.lua" .. written "spec/streams_spec.lua")
    assert.matches("1 success", inside "test")
    assert.same({ A = 2, B = 1 }, streams())
  end)

  it("writes nothing unless it finds exactly one store", function()
    app.shop:execute "CREATE TABLE other (n INTEGER)"
    assert.matches("found no table with a known layout", app:fails(78, "new", "reports", "--from", app.shop.url))
    app.shop:execute(PYTHON:format("a_events", ", notification_id INTEGER")
      .. PYTHON:format("b_events", ", notification_id INTEGER"))
    assert.matches("--table: a_events (eventsourcing), b_events (eventsourcing)",
      app:fails(78, "new", "reports", "--from", app.shop.url), 1, true)
    assert.matches("--table requires --from", app:fails(64, "new", "reports", "--table", "b_events"), 1, true)
    assert.not_equal(0, app:moontide("new", "reports", "--from", "sqlite:absent.db").code)
    assert.equal(0, app:shell("test ! -e reports -a ! -e absent.db").code)
    local found = new("--table", "b_events")
    assert.same({ "b_events", 0 }, { found.table, found.sampled })
    assert.matches("no index", found.warnings[1])
  end)

  it("prints a source to paste for each likely table of an unknown store", function()
    app.shop:execute [[CREATE TABLE users (id INTEGER PRIMARY KEY, name TEXT);
      CREATE TABLE order_log (id INTEGER PRIMARY KEY, event_id TEXT, order_id TEXT, eventType TEXT, body TEXT,
        note TEXT);
      INSERT INTO order_log VALUES (1, 'e-1', 'A', 'Added', '{"n":1}', NULL)]]
    local result = app:expect(78, "new", "reports", "--from", app.shop.url)
    assert.not_matches("users", result.out)
    assert.matches("other columns: note", result.out)
    app:declare(result.out:match '\n    database = "store",(.*)  },\n$' .. 'database = "shop"')
    app:drain()
    assert.same({ A = "1" }, app:seen())
    assert.matches('payload = "?"', app:expect(78, "new", "reports", "--from", app.shop.url, "--table", "users").out, 1,
      true)
  end)

  it("guesses the columns of the usual table of Laravel applications", function()
    app.shop:execute [[CREATE TABLE stored_events (id INTEGER PRIMARY KEY, aggregate_uuid TEXT, event_class TEXT,
      event_properties JSON)]]
    assert.matches('key = "aggregate_uuid".*type = "event_class".*payload = "event_properties"',
      app:expect(78, "new", "reports", "--from", app.shop.url).out)
  end)

  for name, payload in pairs { XML = "'<n>1</n>'", ["not JSON"] = "x'789cff00'" } do
    it(("adds a map for payloads that are %s #slow"):format(name), function()
      app.shop:execute(PYTHON:format("stored_events", "")
        .. ("INSERT INTO stored_events VALUES ('A', 1, 'Added', %s)"):format(payload))
      assert.matches("the payloads are " .. name, new().warnings[1])
      assert.matches("1 success", inside "test")
      assert.same({ A = 1 }, streams())
    end)
  end
end)

dialect.each(function(database)
  it("new --from finds the prefix and the aggregate tables of a Moontide store #slow", function()
    app = source.bare(database)
    local writer = application.new { config = ([[database = %q,
      schema = { prefix = "bank_", aggregates = { order = { events = "order_events" } } }]]):format(app.shop.url),
      handlers = { ["p.lua"] = [[return require("moontide").projection "p" { on = { Other = function() end } }]] } }
    app:on_close(function() writer:close() end)
    writer:append { { aggregate_type = "cart" }, { aggregate_type = "order" } }
    writer:ok("run", "--until-idle")
    assert.equal(2, new().sampled)
    assert.same({ ["A-1"] = 2 }, streams())
  end)
end)

dialect.only("postgres", function(database)
  it("new --from neither stores nor prints a password #slow", function()
    app = source.bare(database)
    app.shop:execute [[CREATE TABLE shop_events (originator_id uuid, originator_version bigint, topic text, state bytea,
      notification_id bigserial PRIMARY KEY)]]
    local result = app:expect(0, "new", "reports", "--from", (app.shop.url:gsub("@", ":hunter2@", 1)))
    assert.matches("export SOURCE_URL", result.err)
    assert.not_matches("hunter2", result.out .. result.err .. app:shell("cat reports/*.* reports/*/*").out)
    assert.matches("1 success", inside "test")
  end)
end)
