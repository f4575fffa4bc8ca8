-- Host tables that a user has created or altered: their unique keys and column types.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local HANDLERS = [[
local moontide = require "moontide"
return moontide.projection "things" { on = { ["thing.Happened"] = function(s) s.n = (s.n or 0) + 1 end } }]]

local SAGA = [[
local moontide = require "moontide"
return moontide.saga "watch" { start = "now", id = function(event) return event.aggregate_id end,
  starts = { "thing.Happened" }, on = { ["thing.Happened"] = function() end } }]]

local STREAM_KEY = ",%s*CONSTRAINT uq_EVENT_STORE_sequence%s+UNIQUE %b()"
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
    assert.equal(0, app:count())
    app:ok("emit", CAPTURED)

    -- A key with a further column still admits two events with one sequence number.
    app.db:execute "CREATE UNIQUE INDEX wide ON EVENT_STORE (aggregate_type, aggregate_id, sequence_no, id)"
    app:refuses({ {} }, 78)
    app.db:execute "CREATE UNIQUE INDEX strict_key ON EVENT_STORE (sequence_no, aggregate_id)"
    app:append { {} }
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

  it("refuses to run only the features whose table lacks its key #slow", function()
    create(",%s*CONSTRAINT uq_SAGA_INSTANCES UNIQUE %b()", "")
    assert.matches("SAGA_INSTANCES has no unique key", app:expect(0, "run", "--until-idle").err)
    app:write("handlers/watch.lua", SAGA)
    assert.matches("SAGA_INSTANCES has no unique key on (saga_type, saga_id)", app:fails(3, "run", "--until-idle"),
      1, true)
  end)

  it("names every column whose type cannot work", function()
    create("(\n    position +)%u+", "%1TEXT", "(\n    high_water_mark +)%u+", "%1REAL")
    local err = app:fails(3, "run", "--until-idle"):lower()
    assert.matches("consumer_checkpoints%.position is text instead of %a*int", err)
    assert.matches("high_water_mark_store%.high_water_mark is [%a ]+ instead of %a*int", err)
    assert.equal(0, app:count "CONSUMERS")
  end)

  it("warns of a column that can alter values, and runs", function()
    if database.name == "sqlite" then -- a STRICT table takes no other type names
      create("(\n    payload +)TEXT(.-%)) STRICT;", "%1JSON%2;")
    else
      create("(\n    payload +)%u+", database.name == "postgres" and "%1JSONB" or "%1TEXT")
    end
    assert.matches("can refuse or alter values.*EVENT_STORE%.payload is", app:expect(0, "run", "--until-idle").err)
  end)
end)

dialect.only("postgres", function(database)
  it("says which ids are text instead of UUIDs", function()
    local app = application.new { database = database, handlers = { ["things.lua"] = HANDLERS } }
    finally(function() app:close() end)
    app.db:execute "CREATE TABLE CONSUMER_CHECKPOINTS (consumer_id CHAR(36), source_name VARCHAR(255), \z
      partition_no SMALLINT, position BIGINT, incomplete_through BIGINT, replay_through BIGINT, epoch BIGINT)"
    assert.matches(": CONSUMER_CHECKPOINTS%.consumer_id is character%(36%) instead of UUID\n$",
      app:fails(3, "run", "--until-idle"))
  end)
end)
