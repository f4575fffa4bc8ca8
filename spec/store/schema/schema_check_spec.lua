-- Host tables that a user has created or altered: their unique keys and column types.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local HANDLERS = [[
local moontide = require "moontide"
return moontide.projection "things" { on = { ["thing.Happened"] = function(s) s.n = (s.n or 0) + 1 end } }]]

local STREAM_KEY = ",%s*CONSTRAINT uq_EVENT_STORE_sequence%s+UNIQUE %b()"
local ROUTINE = "SELECT moontide_append(NULL::event_store, 't', 'a', 'any', '{e}', ARRAY['1']::json[])"
local CAPTURED = { stdin = '{"type":"thing.Happened","payload":{}}\n' }

dialect.each(function(database)
  local app

  before_each(function() app = application.new { database = database, handlers = { ["things.lua"] = HANDLERS } } end)
  after_each(function() app:close() end)

  -- Creates the tables from the printed DDL, after replacing pairs of pattern and text.
  local function create(...)
    local ddl, edits = app:ok("schema", "print", "--dialect", database.sql_dialect), { ... }
    for i = 1, #edits, 2 do
      local count
      ddl, count = ddl:gsub(edits[i], edits[i + 1], 1)
      assert.equal(1, count, edits[i])
    end
    app.db:client(ddl)
  end

  it("finds no fault with the host's own tables", function()
    app:ok("schema", "upgrade")
    assert.not_matches("warn", app:expect(0, "run", "--until-idle").err)
  end)

  it("warns of a missing stream key, and refuses appends until it is added", function()
    create(STREAM_KEY, "")
    local missing = "EVENT_STORE has no unique key on (aggregate_type, aggregate_id, sequence_no)"
    assert.matches(missing, app:expect(0, "run", "--until-idle").err, 1, true)
    assert.matches(missing, app:refuses({ {} }, 78), 1, true)
    assert.matches(missing, app:moontide("status", "--json").out:match '"problems":.*', 1, true)
    if database.name == "postgres" then
      assert.matches(missing, select(2, pcall(app.db.execute, app.db, ROUTINE)), 1, true)
    end
    assert.equal(0, app:count())
    app:ok("emit", CAPTURED)

    -- A key with a further column still admits two events with one sequence number.
    app.db:execute "CREATE UNIQUE INDEX wide ON EVENT_STORE (aggregate_type, aggregate_id, sequence_no, id)"
    app:refuses({ {} }, 78)
    if database.name == "postgres" then assert.is_false((pcall(app.db.execute, app.db, ROUTINE))) end
    app.db:execute "CREATE UNIQUE INDEX strict_key ON EVENT_STORE (sequence_no, aggregate_id)"
    app:append { {} }
    if database.name == "postgres" then app.db:execute(ROUTINE) end
    assert.same({}, app:json("status").problems)
  end)

  it("reports a missing key of a table that the scripts do not use #slow", function()
    app:ok("run", "--until-idle")
    app.db:execute [[CREATE TABLE marks AS SELECT * FROM MOONTIDE_INBOX_MARKS; DROP TABLE MOONTIDE_INBOX_MARKS;
      ALTER TABLE marks RENAME TO MOONTIDE_INBOX_MARKS]]
    assert.matches("MOONTIDE_INBOX_MARKS has no unique key on (inbox_name, partition_no)",
      app:moontide("status", "--json").out:match '"problems":%b[]', 1, true)
  end)

  it("refuses events if their ids are not unique #slow", function()
    create("CONSTRAINT uq_EVENT_STORE_id UNIQUE %(id%),", "",
      ",%s*CONSTRAINT uq_EVENT_CAPTURE_RECORDS_id UNIQUE %(id%)", "")
    assert.matches("EVENT_STORE has no unique key on (id)", app:refuses({ {} }, 78), 1, true)
    assert.matches("EVENT_CAPTURE_RECORDS has no unique key on (id)", app:fails(78, "emit", CAPTURED), 1, true)
  end)

  it("holds a listener's events back without failing them, until the key is added #slow", function()
    create(",%s*CONSTRAINT uq_EVENT_CAPTURE_RECORDS_id UNIQUE %(id%)", "")
    app:write("handlers/echo.lua", [[return require("moontide").listener "echo" { start = "beginning",
      on = { ["thing.Happened"] = function(_, ctx) ctx:emit("thing.Seen", {}) end } }]])
    app:append { {} }
    local host = app:start "run"
    local function log() return host:err() end
    process.wait_until(function() return log():find "level=error[^\n]*no unique key" end, 30, log)
    app.db:execute "CREATE UNIQUE INDEX added ON EVENT_CAPTURE_RECORDS (id)"
    process.wait_until(function() return app:count "EVENT_CAPTURE_RECORDS" == 1 end, 30, log)
    assert.equal(0, app:count "CONSUMER_UNDELIVERED_MESSAGES")
  end)

  it("refuses to run if a table lacks its key, even one that the scripts do not use #slow", function()
    create(",%s*CONSTRAINT uq_SAGA_INSTANCES UNIQUE %b()", "")
    assert.matches("SAGA_INSTANCES has no unique key on (saga_type, saga_id)", app:fails(3, "run", "--until-idle"),
      1, true)
  end)

  it("names every column whose type cannot work", function()
    create("(\n    position +)%u+", "%1TEXT", "(\n    high_water_mark +)%u+", "%1REAL")
    local err = app:fails(3, "run", "--until-idle"):lower()
    assert.matches("consumer_checkpoints%.position is " .. (database.jdbc and "varchar%b()" or "text")
      .. " instead of %a*int", err)
    assert.matches("high_water_mark_store%.high_water_mark is [%a ]+ instead of %a*int", err)
    assert.equal(0, app:count "CONSUMERS")
  end)

  it("warns of a column that can alter values, and runs", function()
    if database.name == "sqlite" then -- a STRICT table takes no other type names
      create("(\n    payload +)TEXT(.-%)) STRICT;", "%1JSON%2;")
    elseif database.jdbc then
      create("(\n    payload +)%u+%b()", "%1VARCHAR(65535)")
    else
      create("(\n    payload +)%u+", database.name == "postgres" and "%1JSONB" or "%1TEXT")
    end
    assert.matches("can refuse or alter values.*EVENT_STORE%.payload is", app:expect(0, "run", "--until-idle").err)
  end)
end)

-- The tables of a system with the same layout, which stores ids as text and lacks Moontide's further columns.
local function foreign_tables()
  local name, id = "VARCHAR(255)", "CHAR(36)"
  local consumer = ("consumer_id %s REFERENCES CONSUMERS (id), source_name %s, partition_no SMALLINT"):format(id, name)
  local member = ("consumer_type VARCHAR(32), consumer_name %s, instance_id %s"):format(name, name)
  local saga = ("id UUID PRIMARY KEY, saga_type %s, saga_id %s"):format(name, name)
  local ddl = {}
  for i, definition in ipairs {
    "CONSUMERS (id @id PRIMARY KEY, consumer_type VARCHAR(32), consumer_name @name, state VARCHAR(16), \z
      halt_reason VARCHAR(32), epoch BIGINT, declaration_fingerprint @name, state_since TIMESTAMP, \z
      UNIQUE (consumer_type, consumer_name))",
    "CONSUMER_CHECKPOINTS (@consumer, position BIGINT, incomplete_through BIGINT, replay_through BIGINT, \z
      epoch BIGINT, PRIMARY KEY (consumer_id, source_name, partition_no))",
    "CONSUMER_UNDELIVERED_MESSAGES (id @id PRIMARY KEY, @consumer, resolved_key @name, key_hash BIGINT, \z
      message_position BIGINT, status VARCHAR(16), failure_count INT, next_retry_at TIMESTAMP, \z
      failure_reason VARCHAR(1000), recorded_at TIMESTAMP, unresolved BOOLEAN, message_copy TEXT, \z
      UNIQUE (consumer_id, source_name, message_position, partition_no, key_hash))",
    "CONSUMER_SKIPPED_MESSAGES (id @id PRIMARY KEY, @consumer, message_position BIGINT, resolved_key @name, \z
      every_key BOOLEAN)",
    "EVENT_CAPTURE_RECORDS (id UUID PRIMARY KEY, global_position BIGINT UNIQUE, partition_key SMALLINT, \z
      event_type @name, event_revision INT, payload JSON, metadata JSON, occurred_at TIMESTAMPTZ, message_key @name)",
    "READ_MODEL_CAPTURE_RECORDS (id UUID PRIMARY KEY, topic @name, topic_position BIGINT, partition_key SMALLINT, \z
      read_model_key @name, read_model_type @name, read_model_revision INT, payload TEXT, metadata TEXT, \z
      cascade_depth INT, deleted BOOLEAN, occurred_at TIMESTAMPTZ, UNIQUE (topic, topic_position))",
    "READ_MODEL_CAPTURE_POSITIONS (topic @name PRIMARY KEY, val BIGINT)",
    "EVENT_STORE_GLOBAL_POSITION (id SMALLINT PRIMARY KEY, val BIGINT)",
    "EVENT_CAPTURE_GLOBAL_POSITION (id SMALLINT PRIMARY KEY, val BIGINT)",
    "READ_MODEL_EPOCHS (projection @name, read_model_key @name, epoch BIGINT, \z
      PRIMARY KEY (projection, read_model_key))",
    "TOPIC_COMPACTION (topic_name @name PRIMARY KEY, compacted_through BIGINT)",
    "SAGA_INSTANCES (@saga, state_json TEXT, version BIGINT, completed_at TIMESTAMP, UNIQUE (saga_type, saga_id))",
    "SAGA_DEADLINES (@saga, name @name, due_at TIMESTAMP, payload_json TEXT, metadata_json TEXT, \z
      UNIQUE (saga_type, saga_id, name))",
    "HIGH_WATER_MARK_STORE (topic_name @name PRIMARY KEY, high_water_mark BIGINT, pending_end BIGINT, \z
      pending_horizon BIGINT, topic_start BIGINT DEFAULT 0, lease_owner @name, lease_expires_at TIMESTAMPTZ)",
    "PARTITION_METADATA (id SMALLINT PRIMARY KEY, partitions INT)",
    "PARTITION_INSTANCES (instance_id @name PRIMARY KEY, host_name @name, started_at TIMESTAMPTZ, \z
      last_heartbeat TIMESTAMPTZ, expires_at TIMESTAMPTZ)",
    "PARTITION_OWNERSHIP (@member, partition_no SMALLINT, generation BIGINT DEFAULT 0, \z
      PRIMARY KEY (consumer_type, consumer_name, partition_no))",
    "PARTITION_MEMBERS (@member, PRIMARY KEY (consumer_type, consumer_name, instance_id))",
  } do
    ddl[i] = "CREATE TABLE "
      .. definition:gsub("@(%a+)", { name = name, id = id, consumer = consumer, member = member, saga = saga })
  end
  return table.concat(ddl, ";\n")
end

dialect.only("postgres", function(database)
  it("says what differs in a whole schema of another system, and changes nothing", function()
    local app = application.new { database = database, handlers = { ["things.lua"] = HANDLERS } }
    finally(function() app:close() end)
    app.db:execute(foreign_tables())
    local function columns()
      return app.db:value "SELECT count(*) FROM information_schema.columns WHERE table_schema = current_schema()"
    end
    local before = columns()
    local err = app:fails(3, "run", "--until-idle")
    for _, difference in ipairs { "CONSUMERS has no column sources_digest",
      "SAGA_DEADLINES.instance_id is missing",
      "CONSUMERS.id is character(36) instead of UUID",
      "CONSUMER_SKIPPED_MESSAGES.consumer_id is character(36) instead of UUID" } do
      assert.matches(difference, err, 1, true)
    end
    assert.same({ before, 0 }, { columns(), app:count "CONSUMERS" })
  end)

  it("says which ids are text instead of UUIDs", function()
    local app = application.new { database = database, handlers = { ["things.lua"] = HANDLERS } }
    finally(function() app:close() end)
    app.db:execute "CREATE TABLE CONSUMER_CHECKPOINTS (consumer_id CHAR(36), source_name VARCHAR(255), \z
      partition_no SMALLINT, position BIGINT, incomplete_through BIGINT, replay_through BIGINT, epoch BIGINT)"
    assert.matches(": CONSUMER_CHECKPOINTS%.consumer_id is character%(36%) instead of UUID\n$",
      app:fails(3, "run", "--until-idle"))
  end)
end)
