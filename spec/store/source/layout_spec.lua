-- The tables here have the columns and types of each store's own schema.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local source = require "spec.support.source"

local ID = "7f1d3c52-9a44-4c0e-8b1a-2f6e5d4c3b2a"
local TIME = "2024-05-06T07:08:09.123000Z"

local app
after_each(function() app:close() end)

--- The source's events as lists of the named fields, with "-" for a missing one.
local function events(fields)
  local list = {}
  for i, event in ipairs(app:events("--topic", "table:shop")) do
    local values = {}
    for name in fields:gmatch "%S+" do
      local value = event[name]
      values[#values + 1] = type(value) == "string" and value or value == nil and "-" or application.json.encode(value)
    end
    list[i] = table.concat(values, " ")
  end
  return list
end

local function store(database, sql, fields)
  app = source.bare(database)
  app.shop:execute((sql:gsub("@ID", ID)))
  app:declare('database = "shop", ' .. fields)
  app:drain()
end

dialect.only("postgres", function(database)
  describe("the layout", function()
    it("message-db has categories, and messages without data", function()
      store(database, [[CREATE TABLE messages (global_position bigserial PRIMARY KEY, position bigint, time timestamp,
          stream_name text, type text, data jsonb, metadata jsonb, id uuid);
        INSERT INTO messages VALUES (DEFAULT, 0, '2024-05-06 07:08:09.123', 'account-1-a', 'Added', '{"n":1}',
          '{"m":2}', '@ID'), (DEFAULT, 1, '2024-05-06 07:08:09.123', 'account', 'Other', NULL, NULL, '@ID')]],
        'layout = "message-db", table = "messages"')
      assert.same({ ('%s account account-1-a 0 %s {"n":1} {"m":2}'):format(ID, TIME),
        ("%s account account 1 %s {} null"):format(ID, TIME) },
        events "id aggregate_type key sequence occurred_at payload metadata")
      assert.same({ ["account-1-a"] = "1" }, app:seen())
    end)

    it("emmett skips commands and archived rows, separates tenants, and warns of the missing index #slow", function()
      store(database, [[CREATE SEQUENCE emt_global_message_position;
        CREATE TABLE emt_messages (stream_id text, stream_position bigint, partition text, is_archived boolean,
          message_kind varchar(1), message_data jsonb, message_type text DEFAULT 'Added', message_id text DEFAULT 'x',
          message_metadata jsonb DEFAULT '{}', created timestamptz DEFAULT '2024-05-06 09:08:09.123+02',
          global_position bigint DEFAULT nextval('emt_global_message_position')) PARTITION BY LIST (partition);
        CREATE TABLE emt_messages_all PARTITION OF emt_messages DEFAULT;
        INSERT INTO emt_messages VALUES ('A', 1, 'emt:default', false, 'E', '{"n":1}'),
          ('A', 2, 'emt:default', false, 'C', '{"n":2}'), ('B', 1, 'emt:default', true, 'E', '{"n":3}'),
          ('A', 1, 'north', false, 'E', '{"n":4}')]], 'layout = "emmett"')
      assert.same({ "A 0 " .. TIME, "north/A 0 " .. TIME }, events "key sequence occurred_at")
      assert.same({ A = "1", ["north/A"] = "4" }, app:seen())
      local ids = events "id"
      assert.not_equal(ids[1], ids[2])
      assert.same(ids, events "id")
      assert.matches("no index starts with the position column", app:ok "status")
    end)

    it("marten skips tombstones, and waits at a gap although nobody holds its sequence #slow", function()
      store(database, [[CREATE SEQUENCE mt_events_sequence START 9;
        CREATE TABLE mt_events (seq_id bigint PRIMARY KEY, version bigint, type varchar(500), data jsonb,
          id uuid DEFAULT '@ID', stream_id uuid DEFAULT '@ID', timestamp timestamptz DEFAULT now(),
          tenant_id varchar DEFAULT '*DEFAULT*', is_archived boolean DEFAULT false);
        INSERT INTO mt_events VALUES (1, 1, 'Added', '{"n":1}'), (2, 1, 'tombstone', '{}')]], 'layout = "marten"')
      assert.same({ ID .. " 0 Added" }, events "key sequence type")
      app.shop:execute [[INSERT INTO mt_events VALUES (4, 2, 'Added', '{"n":4}')]]
      assert.equal(2, app:topic().mark)
      app:drain()
      assert.same({ [ID] = "1 4" }, app:seen())
    end)

    it("eventsourcing has its state in bytes #slow", function()
      store(database, [[CREATE TABLE dogs_events (originator_id uuid, originator_version bigint, topic text,
          state bytea, notification_id bigserial UNIQUE);
        INSERT INTO dogs_events VALUES ('@ID', 1, 'Added', convert_to('{"n":1}', 'UTF8'))]],
        'layout = "eventsourcing", table = "dogs_events"')
      assert.same({ [ID] = "1" }, app:seen())
    end)
  end)
end)

dialect.only("sqlite", function(database)
  it("the layout eventsourcing uses the rowid on SQLite", function()
    store(database, [[CREATE TABLE stored_events (originator_id TEXT, originator_version INTEGER, topic TEXT,
        state BLOB, PRIMARY KEY (originator_id, originator_version));
      INSERT INTO stored_events VALUES ('B', 1, 'Added', CAST('{"n":1}' AS BLOB)), ('A', 1, 'Other', '{}')]],
      'layout = "eventsourcing"')
    assert.same({ "1 B 0", "2 A 0" }, events "position key sequence")
    assert.same({ B = "1" }, app:seen())
  end)

  it("a source refuses positions that repeat", function()
    app = source.bare(database)
    app.shop:execute [[CREATE TABLE e (position INTEGER, key TEXT, type TEXT, payload TEXT);
      INSERT INTO e VALUES (1, 'A', 'Added', '{}'), (1, 'B', 'Added', '{}')]]
    app:declare 'database = "shop", table = "e"'
    assert.matches("several rows have the position 1", app:moontide("run", "--until-idle").err)
    app:declare 'database = "shop", table = "e", columns = { payload = "body" }'
    assert.matches("has no column body; set columns.payload to one of position, key",
      app:moontide("run", "--until-idle").err)
  end)
end)

dialect.each(function(database)
  describe("the layout", function()
    it("axon converts XML with map #slow", function()
      local types = ({ postgres = { "BIGSERIAL", "bytea" }, mysql = { "BIGINT AUTO_INCREMENT", "BLOB" },
        sqlite = { "INTEGER", "BLOB" } })[source.kind(database)]
      local rows = {}
      for i, payload in ipairs { "<n>1</n>", "<skip/>", "<n>x</n>", "<n>4</n>" } do
        rows[i] = ("(%d, 'A', %d, NULL, '@ID', '<meta-data/>', '%s', '2.0', 'com.shop.Added', '%s')"):format(i, i - 1,
          payload, "2024-05-06T07:08:09.123Z")
      end
      app = source.bare(database)
      app.shop:execute((([[CREATE TABLE DomainEventEntry (globalIndex %s PRIMARY KEY, aggregateIdentifier VARCHAR(255),
          sequenceNumber BIGINT, type VARCHAR(255), eventIdentifier VARCHAR(255), metaData %s, payload %s,
          payloadRevision VARCHAR(255), payloadType VARCHAR(255), timeStamp VARCHAR(255));
        INSERT INTO DomainEventEntry VALUES %s]]):format(types[1], types[2], types[2], table.concat(rows, ","))
        :gsub("@ID", ID)))
      local fields = [[database = "shop", layout = "axon", %s map = function(row)
        if row.payload == "<skip/>" then return false end
        return { type = row.type:match "%%w+$", payload = { n = %s } }
      end]]
      local rule = source.kind(database) == "mysql" and 'settle = "1s",' or ""
      app:declare(fields:format(rule, [[assert(tonumber(row.payload:match "%d"), "no number")]]))
      app:moontide("run", "--until-idle")
      assert.same({ A = "1 4" }, app:seen())
      assert.matches("^3 row: the source's map failed: .*no number", app:letters()[1])
      assert.equal(("Added 2 0 %s null"):format(TIME), events "type revision sequence occurred_at metadata"[1])
      app:declare(fields:format(rule, "row.position"))
      app:ok("dead-letters", "retry", "--all")
      app:drain()
      assert.same({ A = "1 4 3" }, app:seen())
    end)

    it("moontide merges the tables of another application #slow", function()
      app = source.bare(database)
      local writer = application.new { config = ([[database = %q,
        schema = { aggregates = { order = { events = "ORDER_EVENTS" } } }]]):format(app.shop.url),
        handlers = { ["p.lua"] = [[return require("moontide").projection "p" { on = { Other = function() end } }]] } }
      app:on_close(function() writer:close() end)
      local list = {}
      for n = 1, 200 do
        list[n] = { type = "Added", aggregate_type = n % 3 == 0 and "order" or "cart",
          payload = ('{"n":%d}'):format(n) }
      end
      writer:append(list)
      app:declare([[database = "shop", layout = "moontide", table = { "EVENT_STORE", "ORDER_EVENTS" }]],
        source.SEEN:format "" .. "," .. source.SEEN:format 'aggregates = { "order" },':gsub('"seen"', '"orders"'))
      if source.kind(database) == "postgres" then
        assert.matches("until that host runs", app:moontide("run", "--until-idle").err)
        assert.same({}, app:seen())
        writer:ok("run", "--until-idle")
      end
      app:drain()
      assert.same(writer:events(), app:events("--topic", "table:shop"))
      local all, orders = {}, {}
      for n = 1, 200 do
        all[n], orders[#orders + 1] = n, n % 3 == 0 and n or nil
      end
      assert.same({ table.concat(all, " "), table.concat(orders, " ") },
        { app:seen()["A-1"], app:seen "orders"["A-1"] })
    end)

    it("moontide stalls at an aggregate table that is not listed, but ignores a copy", function()
      app = source.bare(database)
      local handlers = { ["p.lua"] = [[return require("moontide").projection "p" { on = { Other = function() end } }]] }
      local writer = application.new { handlers = handlers }
      app:on_close(function() writer:close() end)
      local function write(n, aggregate_type, schema)
        writer:configure(("database = %q, schema = { %s }"):format(app.shop.url, schema or ""))
        writer:append { { type = "Added", aggregate_type = aggregate_type, payload = ('{"n":%d}'):format(n) } }
        writer:ok("run", "--until-idle")
      end
      write(1, "cart")
      app.shop:execute "CREATE TABLE saved_events AS SELECT * FROM EVENT_STORE"
      app:declare [[database = "shop", layout = "moontide"]]
      local host = app:start "run"
      app:await("A-1", "1")
      write(2, "order", 'aggregates = { order = { events = "order_events" } }')
      local said = "also has events in " .. (database.jdbc and "ORDER_EVENTS" or "order_events")
      process.wait_until(function() return host:err():find(said) end, 30, "the stall")
      host:stop()
      assert.matches(said, app:moontide("run", "--until-idle").err)
      app:declare [[database = "shop", layout = "moontide", table = { "EVENT_STORE", "order_events" }]]
      app:drain()
      assert.same({ ["A-1"] = "1 2" }, app:seen())
    end)

    it("moontide honours the start of captured events #slow", function()
      app = source.bare(database)
      local writer = application.new { config = ("database = %q"):format(app.shop.url) }
      app:on_close(function() writer:close() end)
      writer:ok("emit", { stdin = ('{"type":"Added","key":"A","payload":{"n":1}}\n'):rep(2) })
      app.shop:execute [[DELETE FROM EVENT_CAPTURE_RECORDS WHERE global_position = 1;
        UPDATE HIGH_WATER_MARK_STORE SET high_water_mark = 2, topic_start = 1 WHERE topic_name = 'event-capture']]
      app:declare [[database = "shop", layout = "moontide", topic = "event-capture"]]
      assert.matches("MISSING_HISTORY", app:moontide("run", "--until-idle").err)
      app:ok("resume", "seen", "--accept")
      app:drain()
      assert.same({ A = "1" }, app:seen())
    end)
  end)
end)
