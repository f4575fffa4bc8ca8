-- What a source assumes about its store is checked.
local dialect = require "spec.support.dialect"
local source = require "spec.support.source"

local MARTEN = [[CREATE SEQUENCE mt_events_sequence;
  CREATE TABLE mt_events (seq_id bigint, id uuid DEFAULT gen_random_uuid(), stream_id varchar DEFAULT 'A',
    version bigint, data jsonb, bdata bytea, type varchar DEFAULT 'Added', timestamp timestamptz DEFAULT now(),
    tenant_id varchar DEFAULT '*DEFAULT*', is_skipped boolean DEFAULT false) %s;
  CREATE INDEX ON mt_events (seq_id); CREATE INDEX ON mt_events (stream_id, version);]]

local AXON = [[CREATE TABLE domain_event_entry (global_index bigint PRIMARY KEY, event_identifier text,
  meta_data %s, payload %s, payload_revision text, payload_type text, time_stamp text, aggregate_identifier text,
  sequence_number bigint, type text);]]

local app
after_each(function() app:close() end)

local function run()
  return app:moontide("run", "--until-idle").err
end

local function columns(more)
  app:declare(app.fields:gsub('payload = "body"', "%0, " .. more) .. app.rule)
end

dialect.each(function(database)
  describe("the inspection of a source", function()
    before_each(function() app = source.new(database) end)

    it("warns of an ignored column and of an order that it cannot check", function()
      app.shop:execute "ALTER TABLE events ADD is_deleted INT; ALTER TABLE events ADD version INT"
      columns 'sequence = "version"'
      for _, said in ipairs { run(), (app:ok "status") } do
        assert.matches("the column is_deleted is ignored", database.jdbc and said:lower() or said)
        assert.matches("within a stream is not checked", said)
      end
      columns 'archived = "is_deleted"'
      assert.not_matches("ignored", run())
    end)

    it("refuses positions that restart for each tenant", function()
      app.shop:execute [[CREATE TABLE tenants (seq INT, tenant VARCHAR(9), stream VARCHAR(9), kind VARCHAR(9),
        body TEXT); INSERT INTO tenants VALUES (1, 'red', 'A', 'Added', '{}'), (1, 'blue', 'A', 'Other', '{}')]]
      app.fields, app.rule = app.fields:gsub('"events"', '"tenants"'), "ordered = true"
      columns 'tenant = "tenant"'
      assert.matches("a source for each tenant", run())
    end)
  end)
end)

describe("a source in SQLite", function()
  it("has times in seconds or milliseconds with a fraction", function()
    app = source.new(dialect.sqlite())
    app:add { { "A", 1 }, { "A", 2 } }
    app.shop:execute "ALTER TABLE events ADD at REAL"
    app.shop:execute "UPDATE events SET at = iif(seq = 1, 1798315000.123, 1798315000123.5)"
    columns 'occurred_at = "at"'
    app:drain()
    local events = app:events("--topic", "table:shop")
    assert.same({ "2026-12-26T19:56:40.123000Z", "2026-12-26T19:56:40.123500Z" },
      { events[1].occurred_at, events[2].occurred_at })
  end)

  it("is refused by new --from if its positions start at 0", function()
    app = source.bare(dialect.sqlite())
    app.shop:execute(AXON:format("blob", "blob") .. "INSERT INTO domain_event_entry (global_index) VALUES (0)")
    assert.matches("positions must start at 1", app:fails(78, "new", "reports", "--from", app.shop.url))
  end)
end)

dialect.only("postgres", function(database)
  describe("the inspection of a store", function()
    local function reader(table_name)
      local role = app.shop.schema .. "_reader"
      app.shop:execute((([[CREATE ROLE @ LOGIN PASSWORD 'only-reads'; GRANT USAGE ON SCHEMA %s TO @;
        GRANT SELECT ON %s TO @]]):format(app.shop.schema, table_name):gsub("@", role)))
      app:on_close(function() app.shop:execute(("DROP OWNED BY %s; DROP ROLE %s"):format(role, role)) end)
      return app.shop.url .. "&password=only-reads&user=" .. role
    end

    before_each(function() app = source.new(database) end)

    it("warns of row security that was there from the start, and reports rows that it reveals later", function()
      app:add { { "A", 1 }, { "B", 2 } }
      app.shop:execute "ALTER TABLE events ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON events USING (stream = 'B')"
      app:configure(("databases = { shop = %q }"):format(reader "events"))
      for _, said in ipairs { app:expect(0, "run", "--until-idle").err, app:ok "status", app:moontide("plan").out } do
        assert.matches("row security can hide rows", said)
      end
      assert.same({ B = "2" }, app:seen())
      app.shop:execute "ALTER TABLE events DISABLE ROW LEVEL SECURITY"
      run()
      assert.matches("^1 late", app:letters()[1])
    end)

    it("reads a table whose keys cannot be compared", function()
      app:add { { "1", 1 } }
      app.shop:execute "ALTER TABLE events ALTER stream TYPE json USING stream::json, ADD version int DEFAULT 0"
      columns 'sequence = "version"'
      assert.matches("not checked fully", run())
      assert.same({ ["1"] = "1" }, app:seen())
    end)

    it("warns of a sequence that was reset", function()
      app:add { { "A", 1 }, { "A", 2 } }
      assert.not_matches("setval", run())
      app.shop:execute "SELECT setval('events_seq_seq', 1)"
      assert.matches("events_seq_seq is below the highest position", app:ok "status")
    end)

    it("refuses row security that begins later, unless a policy shows every row", function()
      app:drain()
      app:add { { "A", 1 }, { "B", 2 } }
      app.shop:execute "ALTER TABLE events ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON events USING (stream = 'B')"
      app:configure(("databases = { shop = %q }"):format(reader "events"))
      assert.matches('row security can hide rows.*row_security = "intended"', run())
      assert.same({}, app:seen())
      app.shop:execute "CREATE POLICY every ON events FOR SELECT USING (true)"
      app:drain()
      assert.same({ A = "1", B = "2" }, app:seen())
    end)

    it("reads the visible rows if row security is intended", function()
      app:add { { "A", 1 }, { "B", 2 } }
      app.shop:execute "ALTER TABLE events ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON events USING (stream = 'B')"
      app:configure(("databases = { shop = %q }"):format(reader "events"))
      app:declare(app.fields .. "row_security = true")
      assert.matches('it must be "intended"', app:fails(78, "check"))
      app:declare(app.fields .. 'row_security = "intended"')
      app:drain()
      assert.same({ B = "2" }, app:seen())
    end)

    it("refuses Marten's sequences per tenant before a second tenant exists", function()
      app.shop:execute(MARTEN:format "PARTITION BY LIST (tenant_id)" .. "CREATE SEQUENCE mt_events_sequence_red")
      app:declare 'database = "shop", layout = "marten"'
      assert.matches("own sequence, such as mt_events_sequence_red", run())
    end)

    it("leaves out Marten's skipped events, and the placeholder of a binary one", function()
      app.shop:execute(MARTEN:format "" .. [[INSERT INTO mt_events (seq_id, version, data, bdata, is_skipped)
        VALUES (1, 1, '{"n":1}', NULL, false), (2, 2, '{"n":2}', NULL, true), (3, 3, '{}', '\x81a1', false)]])
      app:declare 'database = "shop", layout = "marten"'
      run()
      assert.same({ A = "1" }, app:seen())
      assert.matches("^3 row: the row's payload is not JSON", app:letters()[1])
    end)

    it("finds the sequence from which Hibernate draws blocks", function()
      app.shop:execute(AXON:format("bytea", "bytea") .. "CREATE SEQUENCE domain_event_entry_seq INCREMENT 50")
      assert.matches("INCREMENT 50.*only with a single writer",
        app:expect(0, "new", "app", "--from", app.shop.url, "--table", "domain_event_entry").err)
      assert.not_matches("settle", app:shell("cat app/handlers/streams.lua").out)
      app:declare 'database = "shop", layout = "axon", settle = "5s"'
      assert.matches("INCREMENT 50", run())
    end)

    it("names the privilege that large objects need", function()
      app.shop:execute(AXON:format("oid", "oid")
        .. "INSERT INTO domain_event_entry (global_index, payload) VALUES (1, lo_from_bytea(0, '{}'))")
      assert.matches("lo_compat_privileges",
        app:moontide("new", "app", "--from", reader "domain_event_entry", "--table", "domain_event_entry").err)
    end)

    it("finds the ends of a view with a join by its index #slow", function()
      app.shop:execute [[CREATE TABLE streams (id text PRIMARY KEY); INSERT INTO streams VALUES ('A'), ('B');
        INSERT INTO events (stream, kind, body) SELECT 'A', 'Other', '{}' FROM generate_series(1, 20000);
        CREATE FUNCTION visit(bigint) RETURNS boolean STABLE LANGUAGE plpgsql
          AS 'BEGIN IF $1 = 10000 THEN RAISE ''scanned''; END IF; RETURN true; END';
        CREATE VIEW joined AS SELECT e.* FROM events e JOIN streams s ON s.id = e.stream WHERE visit(seq);
        ANALYZE events, streams]]
      app:drain()
      app:declare(app.fields:gsub('"events"', '"joined"') .. "ordered = true")
      local topic = app:topic()
      assert.same({ 20000 }, { topic["end"], topic.error })
    end)
  end)
end)

dialect.servers(function(database)
  it("missing newest rows halt consumers only if another server has taken over", function()
    app = source.new(database)
    app:add { { "A", 1 }, { "A", 2 } }
    app:drain()
    app.shop:execute "DELETE FROM events WHERE seq = 2"
    app:add { { "A", 3 } }
    app:drain()
    local function take_over() app.db:execute "UPDATE MOONTIDE_STATE SET value = '7' WHERE state_key = 'lineage'" end
    take_over()
    app:drain()
    take_over()
    app.shop:execute "DELETE FROM events WHERE seq = 3"
    app:add { { "A", 4 } }
    assert.matches("MISSING_HISTORY", run())
    assert.same({ A = "1 2 3" }, app:seen())
  end)
end)
