-- Two writers of one saga, which happens only after a lost lease because a
-- partition has one owner. The unique constraint and the row's version then
-- keep one from overwriting the other.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local json = require("moontide").json

local SAGA = [[
local moontide = require "moontide"
return moontide.saga "order" { id = moontide.by "order", starts = { "thing.Placed" },
  initial = function() return { seen = moontide.array() } end,
  on = { ["thing.Placed"] = function(saga, event) table.insert(saga.state.seen, event.payload.n) end } }
]]

-- Counts the sessions that wait for a lock. SQLite has only one writer.
local WAITING = {
  postgres = "SELECT count(*) FROM pg_locks WHERE NOT granted",
  mysql = "SELECT count(*) FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'",
}

local OTHER = "0190f3a2-0000-7000-8000-000000000001"

dialect.each(function(database)
  describe("a saga with a concurrent writer", function()
    local app

    before_each(function()
      app = application.new { database = database, handlers = { ["order.lua"] = SAGA } }
      app:ok("run", "--until-idle") -- creates the tables
    end)

    after_each(function() app:close() end)

    local function place(n)
      app:append { { aggregate_id = "x", type = "thing.Placed", payload = ('{"order":"A","n":%d}'):format(n) } }
    end

    -- Runs the statement in another session, and commits it once the host is waiting for it.
    local function race(statement)
      local begin = database.name == "sqlite" and "BEGIN IMMEDIATE" or "BEGIN"
      local held = app.db:hold(("%s; %s;"):format(begin, statement))
      local host = app:start("run", "--until-idle")
      if WAITING[database.name] then
        process.wait_until(function() return tonumber(app.db:value(WAITING[database.name])) > 0 end, 30,
          function() return "the host waits for the other's row\n" .. host:err() end)
      end
      held.commit()
      local result = host:wait(30)
      assert.equal(0, result.code, result.err)
    end

    local function stored()
      local id = app.db:value "SELECT id FROM SAGA_INSTANCES"
      assert.equal("1", tostring(app.db:value "SELECT count(*) FROM SAGA_INSTANCES"))
      return id, json.decode(app.db:value "SELECT state_json FROM SAGA_INSTANCES").seen
    end

    it("is started once, and the page is repeated on the other writer's instance", function()
      place(1)
      race(([[INSERT INTO SAGA_INSTANCES (id, saga_type, saga_id, state_json, version)
        VALUES ('%s', 'order', 'A', '{"seen":["other"]}', 7)]]):format(OTHER))
      local id, seen = stored()
      assert.equal(OTHER, id)
      assert.same({ "other", 1 }, seen)
      assert.equal("8", tostring(app.db:value "SELECT version FROM SAGA_INSTANCES"))
      assert.equal("0", tostring(app.db:value "SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES"))
    end)

    it("is not overwritten, and the page is repeated on the other writer's state", function()
      place(1)
      app:ok("run", "--until-idle")
      place(2)
      race [[UPDATE SAGA_INSTANCES SET state_json = '{"seen":["other"]}', version = version + 1]]
      local _, seen = stored()
      assert.same({ "other", 2 }, seen)
      assert.equal("0", tostring(app.db:value "SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES"))
    end)

    it("that was deleted and restarted meanwhile is a new instance and keeps its state", function()
      place(1)
      app:ok("run", "--until-idle")
      place(2)
      race(([[DELETE FROM SAGA_INSTANCES; INSERT INTO SAGA_INSTANCES (id, saga_type, saga_id, state_json, version)
        VALUES ('%s', 'order', 'A', '{"seen":["anew"]}', 7)]]):format(OTHER))
      local id, seen = stored()
      assert.equal(OTHER, id)
      assert.same({ "anew", 2 }, seen)
    end)
  end)
end)
