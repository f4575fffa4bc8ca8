-- Projections that have caught up share one read of the topic and one transaction.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local running = require("spec.support.await").running

local CONFIG = 'partitions = 8, reload = { watch = false }, poll = { max_interval = "20ms" }, '
  .. 'log = { level = "debug" }, lease = { duration = "20s", heartbeat = "200ms", rebalance = "200ms" }'

local SCRIPT = [[
local m = require "moontide"
local function keyed(name, key)
  return m.projection(name) {
    key = key, fields = { n = m.types.integer { index = false } }, initial = function() return { n = 0 } end,
    retry = { attempts = 1 }, on_error = name == "p2" and "halt" or "dead_letter_key",
    on = { Added = function(state, event)
      if event.payload.fail == name then error "asked to fail" end
      if event.payload.spin == name then while true do end end
      state.n = state.n + 1
    end },
  }
end
return {
  keyed "p1", keyed "p2", keyed "p3", keyed("grouped", function(event) return event.key .. "!" end),
  m.projection "unconcerned" { on = { Never = function() end } },
  m.sql_projection "rows" { tables = "rows.sql", retry = { attempts = 1 }, on_error = "dead_letter",
    on = { Added = function(event, ctx)
      ctx:execute("INSERT INTO seen VALUES (?)", event.payload.row or event.position)
    end } },
}
]]

local TABLES = { "p1", "p2", "p3", "grouped" }

dialect.each(function(database)
  describe("projections that have caught up", function()
    local app, host, appended
    local WORKERS = database.one_writer and 1 or 2

    local function number(sql) return tonumber(app.db:value(sql)) end

    local function wait(condition) return process.wait_until(condition, 30, function() return host:err() end) end

    local function total(name) return number("SELECT coalesce(sum(n), 0) FROM " .. name) end

    local function await(names, count)
      for _, name in ipairs(names) do wait(function() return total(name) == (count or appended) end) end
    end

    local function append(key, payload)
      app:append { { aggregate_id = key, type = "Added", payload = payload or "{}" } }
      appended = appended + 1
    end

    -- Sixteen keys reach both workers.
    local function append_to_all()
      local events = {}
      for i = 1, 16 do events[i] = { aggregate_id = "k" .. i, type = "Added", payload = "{}" } end
      app:append(events)
      appended = appended + #events
    end

    local function await_all()
      await(TABLES)
      wait(function() return number "SELECT count(*) FROM seen" == appended end)
    end

    -- Whether `count` projections took the shared path for the last event. On MySQL, each commits separately.
    local function shared(count)
      local members = database.oracle and "projections?" or count .. " projections"
      return host:err():find(("%s reached position %d in one transaction"):format(members, appended))
    end

    local function start(config)
      app = application.new { database = database, config = CONFIG .. (config or "") }
      appended = 0
      app:write("handlers/all.lua", SCRIPT)
      app:write("rows.sql", "CREATE TABLE IF NOT EXISTS seen (id BIGINT PRIMARY KEY);")
      host = running(app, "run", "--workers", tostring(WORKERS))
      wait(function()
        return number "SELECT count(*) FROM (SELECT DISTINCT consumer_name, instance_id FROM PARTITION_OWNERSHIP \z
          WHERE instance_id IS NOT NULL) AS pairs" == 6 * WORKERS
          and number "SELECT count(instance_id) FROM PARTITION_OWNERSHIP" == 6 * 8
      end)
      -- A projection's first page has a transaction of its own.
      wait(function()
        append_to_all()
        await_all()
        return shared(database.name == "sqlite" and 5 or 4) -- on a server, `rows` commits separately
      end)
    end

    local function failures()
      return app.db:value "SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES WHERE failure_count > 0"
    end

    after_each(function() app:close() end)

    it("apply each event once, and report their progress to readers, status and other runs", function()
      start()
      for i = 1, 12 do append("k" .. i % 5) end
      assert.matches('"n":', app:ok("--json", "read", "grouped", "k2!", "--wait", tostring(appended)))
      assert.matches('"n":', app:ok("--json", "read", "p1", "k2", "--wait", tostring(appended)))
      await_all()
      for _, consumer in ipairs(app:json("status").consumers) do
        assert.equal(0, consumer.lag.messages, consumer.name)
      end
      if WORKERS > 1 then app:ok("run", "--until-idle") end
      await_all()
    end)

    it("write the checkpoints of all their partitions once the topic is quiet #slow", function()
      start()
      for _ = 1, 4 do append "k1" end
      await_all()
      wait(function()
        return number(([[SELECT count(*) FROM CONSUMER_CHECKPOINTS k JOIN CONSUMERS c ON c.id = k.consumer_id
          WHERE c.consumer_name = 'p1' AND k.position = %d]]):format(appended)) == 8 / WORKERS
      end)
    end)

    it("record a handler's failure for its projection alone", function()
      start()
      append("k1", '{"fail":"p1"}')
      append "k1"
      await { "p2" } -- the halt also stops the worker that owns k1
      append("k2", '{"fail":"p2"}')
      await { "p3", "grouped" }
      await({ "p1" }, appended - 2)
      wait(function() return app.db:value "SELECT state FROM CONSUMERS WHERE consumer_name = 'p2'" == "HALTED" end)
      wait(function() return tonumber(failures()) >= 2 end)
      assert.equal(appended - 1, total "p2")
      assert.equal("2", failures())
    end)

    it("repeat alone after a refused statement, which costs only its own projection an attempt", function()
      start()
      append("k1", '{"row":1}')
      await(TABLES)
      wait(function() return failures() == "1" end)
      append_to_all()
      await(TABLES)
      wait(function() return number "SELECT count(*) FROM seen" == appended - 1 end)
      assert.equal("1", failures())
    end)

    it("apply nothing to a paused projection, and continue it after a resume #slow", function()
      start()
      app:ok("pause", "p2")
      local before = appended
      append_to_all()
      await { "p1", "p3" }
      assert.equal(before, total "p2")
      app:ok("resume", "p2")
      await_all()
    end)

    it("skip a message that another process has marked as skipped", function()
      start()
      app.db:command(([[INSERT INTO CONSUMER_SKIPPED_MESSAGES
        (id, consumer_id, source_name, partition_no, message_position, resolved_key, every_key)
        SELECT id, id, 'event-store', 0, %d, '', TRUE FROM CONSUMERS WHERE consumer_name = 'p1']]):format(appended + 1))
      append "k1"
      append "k1"
      app:ok("read", "p1", "k1", "--wait", tostring(appended))
      assert.equal(appended - 1, total "p1")
    end)

    it("keep an edit that changes only the state of one row", function()
      start()
      app.db:command [[UPDATE p1 SET state = '{"n":100}' WHERE read_model_id = 'k1']]
      append "k1"
      assert.matches('"n":101', app:ok("--json", "read", "p1", "k1", "--wait", tostring(appended)))
    end)

    it("continue from a row that was edited by hand", function()
      start()
      local n = number "SELECT n FROM p1 WHERE read_model_id = 'k1'"
      app.db:command [[UPDATE p1 SET state = '{"n":100}', n = 100 WHERE read_model_id = 'k1']]
      app.db:command "DELETE FROM p2 WHERE read_model_id = 'k2'"
      append_to_all()
      await({ "p1" }, appended - n + 100)
      await({ "p2" }, appended - n)
      await { "p3" }
    end)

    it("charge a call that exceeds its time limit to the running projection #slow", function()
      start ', limits = { time = "300ms" }'
      append("k1", '{"spin":"p3"}')
      await { "p1", "p2", "grouped" }
      wait(function() return failures() == "1" end)
      assert.equal("p3", app.db:value "SELECT consumer_name FROM CONSUMERS c \z
        JOIN CONSUMER_UNDELIVERED_MESSAGES u ON u.consumer_id = c.id")
    end)

    if database.one_writer then return end -- it has one lock, and one worker

    it("continue while one of them waits for a lock, which uses no attempt", function()
      start()
      local held = app.db:hold "BEGIN; SELECT 1 FROM p2 FOR UPDATE;"
      finally(function() held.release() end)
      for _ = 1, 2 do
        append_to_all()
        await { "p1", "p3", "grouped" }
      end
      wait(function() return host:err():find "consumer=p2[^\n]*waits for a lock" or
        host:err():find "waits for a lock[^\n]*consumer=p2" end)
      held.commit()
      held = { release = function() end }
      await_all()
      assert.equal("0", failures())
    end)

    -- InnoDB rolls back the smaller of two deadlocked transactions at once.
    it("hold no row of one projection while they wait for a row of another", function()
      start()
      for _, pair in ipairs { { "p3", "p1" }, { "p1", "p3" } } do
        wait(function()
          append "k1"
          await_all()
          return shared "%d+"
        end)
        local lock = "SELECT 1 FROM %s WHERE read_model_id = 'k1' FOR UPDATE;"
        local held = app.db:hold("BEGIN; " .. lock:format(pair[1]))
        append "k1"
        wait(function() return held.blocks() or total(pair[2]) == appended end)
        held.send(lock:format(pair[2]))
        held.commit()
        assert.not_matches("ERROR", held.said())
        await_all()
      end
    end)

    it("have the same partitions in one worker #slow", function()
      start()
      assert.equal(8, number "SELECT count(*) FROM (SELECT DISTINCT partition_no, instance_id \z
        FROM PARTITION_OWNERSHIP) AS pairs")
    end)

    if database.name ~= "postgres" then return end -- its rows show their transaction

    it("commit together, except the one that runs its own SQL #slow", function()
      start()
      -- A slow machine sends a projection to a transaction of its own for a while.
      wait(function()
        append "k1"
        await_all()
        return app:count "p1 JOIN p3 USING (read_model_id) WHERE read_model_id = 'k1' AND p1.xmin = p3.xmin" == 1
      end)
      assert.equal(0, app:count "p1 JOIN seen ON seen.xmin = p1.xmin")
    end)
  end)
end)
