-- A message that kills whole hosts: no process is left to record the attempt, so the next owner records it in
-- advance.
-- Tags: #wide #central
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"

local HEAD = [[local moontide = require "moontide"
]]

-- These handlers run in the host process itself.
local CONFIG = [[partitions = 12, workers = 0, grants = { "os" }, on_error = "dead_letter",
  retry = { attempts = %d, delay = "1ms", jitter = 0 },
  lease = { duration = "500ms", heartbeat = "100ms", rebalance = "100ms" }]]

dialect.each(function(database)
  describe("a message that takes the host down", function()
    local app

    local function start(attempts, handler, key)
      app = application.new { database = database, config = CONFIG:format(attempts), handlers = {
        ["notes.lua"] = HEAD .. kit.LEDGER .. ([[
          return moontide.sql_projection "notes" { tables = "sql/ledger.sql", %s on = {
            ["spec.Put"] = function(event, ctx)
              ledger("notes", event, ctx)
              %s
            end } }]]):format(key or "", handler or "") } }
      app:write("sql/ledger.sql", app.db:ddl(kit.LEDGER_SQL))
      app:ok("run", "--until-idle")
      local list = {}
      for i = 1, 20 do
        list[i] = { aggregate_id = "key-" .. i % 4, type = "spec.Put", payload = ('{"i":%d}'):format(i) }
      end
      app:append(list, "--batch", "100")
    end

    after_each(function() app:close() end)

    -- Restarts the host until a run completes. Returns the number of deaths.
    local function run()
      local died = 0
      process.wait_until(function()
        local result = app:moontide("run", "--until-idle")
        if result.code == 0 then return true end
        if result.code == 9 then
          died = died + 1
        else -- the next attempt is not due, or a dead host still holds a lease
          assert.equal(75, result.code, result.err)
        end
      end, 120, "a host that comes to its end")
      return died
    end

    local function letters()
      return app.db:value [[SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES WHERE status = 'DEAD_LETTER']]
    end

    -- Checks that all other positions were applied once, in key order.
    local function applied_all_but(left_out)
      assert.equal(tostring(20 - left_out), app.db:value "SELECT count(DISTINCT position) FROM ledger")
      assert.equal(tostring(20 - left_out), app.db:value "SELECT count(*) FROM ledger")
      assert.equal("0", app.db:value [[SELECT count(*) FROM ledger a JOIN ledger b
        ON a.key = b.key AND a.n < b.n AND a.position > b.position]])
    end

    it("becomes a dead letter after its last attempt, and no other message does", function()
      start(3, "if event.payload.i == 7 then os.exit(9) end")
      -- The first host was not recovering, and the second death only shows that some message is the cause.
      assert.equal(5, run())
      assert.equal("1", letters())
      assert.equal("7|3|crash: the host that made this attempt ended without a word", app.db:value
        [[SELECT message_position, failure_count, failure_reason FROM CONSUMER_UNDELIVERED_MESSAGES]])
      applied_all_but(1)
    end)

    it("costs no attempts, for itself or its neighbours, once the host survives it", function()
      start(3, [[if event.payload.i == 7 and ctx.attempt == 1 and not os.getenv "SPEC_STANDS" then os.exit(9) end]])
      assert.equal(9, app:moontide("run", "--until-idle").code)
      app:ok("run", "--until-idle", { env = { SPEC_STANDS = "1" } })
      assert.equal("0", app.db:value "SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES")
      applied_all_but(0)
      assert.equal("1", app.db:value "SELECT max(attempt) FROM ledger")
    end)

    it("is retried with its attempt number once it is identified", function()
      start(5, "if event.payload.i == 7 and ctx.attempt < 3 then os.exit(9) end")
      assert.equal(4, run())
      assert.equal("0", app.db:value "SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES")
      assert.equal("3", app.db:value "SELECT attempt FROM ledger WHERE position = 7")
      applied_all_but(0)
    end)

    it("is also counted when its key function kills the host", function()
      start(2, "", [[key = function(event)
        if event.payload.i == 7 then os.exit(9) end
        return event.key
      end,]])
      assert.equal(4, run())
      assert.equal("7|2", app.db:value [[SELECT max(message_position), max(failure_count)
        FROM CONSUMER_UNDELIVERED_MESSAGES WHERE status = 'DEAD_LETTER']])
      applied_all_but(1)
    end)

    it("counts as one message in all partitions when its key is unknown", function()
      start(6, "", [[key = function(event)
        if event.payload.i == 7 then error "nobody knows" end
        return event.key
      end,]])
      local function seen()
        return app.db:value [[SELECT count(DISTINCT failure_count) AS counts, count(DISTINCT status) AS words,
          count(DISTINCT failure_reason) AS reasons, max(failure_count) AS most, max(status) AS word, count(*) AS number
          FROM CONSUMER_UNDELIVERED_MESSAGES WHERE message_position = 7]]
      end
      local first = app:start("run", { env = { MOONTIDE_RETRY_DELAY = "2s" } })
      process.wait_until(function() return seen():find "|1|FAILED|12$" end, 30, function() return first:err() end)
      first:signal "KILL"
      first:wait(30)
      local second = app:start("run", { env = { MOONTIDE_RETRY_DELAY = "100ms" } })
      local other
      process.wait_until(function()
        local now = seen()
        if not now:find "^1|1|1|" then other = now end
        return other or now:find "|6|DEAD_LETTER|12$"
      end, 30, function() return seen() .. second:err() end)
      assert.is_nil(other)
      process.wait_until(function()
        return app.db:value "SELECT count(*) FROM ledger" == "19"
      end, 30, function() return second:err() end)
      second:signal "TERM"
      assert.equal(0, second:wait(30).code, second:err())
      applied_all_but(1)
    end)

    it("is merged into one message after two hosts counted it separately", function()
      start(6, "", [[key = function(event)
        if event.payload.i == 7 then error "nobody knows" end
        return event.key
      end,]])
      app:expect(75, "run", "--until-idle", { env = { MOONTIDE_RETRY_DELAY = "1h" } })
      -- the other host's rows have more failures, and are due
      app.db:execute [[UPDATE CONSUMER_UNDELIVERED_MESSAGES SET failure_count = 3, next_retry_at = recorded_at
        WHERE partition_no >= 6]]
      app:expect(75, "run", "--until-idle", { env = { MOONTIDE_RETRY_DELAY = "1h" } })
      assert.equal("4|4|FAILED|1|1|12", app.db:value [[SELECT min(failure_count), max(failure_count), max(status),
        count(DISTINCT failure_reason), count(DISTINCT next_retry_at), count(*)
        FROM CONSUMER_UNDELIVERED_MESSAGES WHERE message_position = 7]])
      assert.equal("0", app.db:value
        "SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES WHERE failure_reason LIKE 'crash:%'")
    end)

    it("stays undelivered when its retry fails and the host is stopped then", function()
      start(5, [[if event.payload.i == 7 then
        if ctx.attempt == 2 and os.getenv "SPEC_DIES" then os.exit(9) end
        if not os.getenv "SPEC_STANDS" then error "not now" end
      end]])
      -- the third attempt is far away
      app:configure((CONFIG:format(5):gsub('delay = "1ms"', 'delay = "100ms", factor = 1000, max_delay = "1h"')))
      process.wait_until(function()
        return app:moontide("run", "--until-idle", { env = { SPEC_DIES = "1" } }).code == 9
      end, 30, "the death in the second attempt")
      -- the next owner repeats the attempt and is then stopped
      local row
      process.wait_until(function()
        app:expect(75, "run", "--until-idle")
        row = app.db:value [[SELECT message_position, status, failure_count FROM CONSUMER_UNDELIVERED_MESSAGES
          WHERE failure_reason IS NOT NULL]]
        return row ~= "7|FAILED|1"
      end, 30, "the second attempt")
      assert.equal("7|FAILED|2", row)
      app:ok("dead-letters", "retry", "7")
      app:ok("run", "--until-idle", { env = { SPEC_STANDS = "1" } })
      assert.equal("0", app.db:value "SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES")
      applied_all_but(0)
    end)

    for _, batch in ipairs(database.name == "sqlite" and { 100, 1 } or {}) do -- the trigger changes its own table
      it("gets its counted attempt, although an earlier message becomes due in between; batch " .. batch, function()
        start(2, "if event.payload.i <= 2 and ctx.attempt == 1 then error 'not yet' end")
        app:write("moontide.conf.lua", (app:read "moontide.conf.lua":gsub('delay = "1ms"', 'delay = "1m"')
          :gsub("workers = 0,", "%0 batch = " .. batch .. ",")))
        app:moontide("run", "--until-idle")
        app.db:execute [[
          UPDATE CONSUMER_UNDELIVERED_MESSAGES SET failure_class = 'crash', next_retry_at = NULL
           WHERE message_position = 2;
          CREATE TRIGGER time_passes AFTER UPDATE ON CONSUMER_UNDELIVERED_MESSAGES WHEN NEW.message_position = 2 BEGIN
            UPDATE CONSUMER_UNDELIVERED_MESSAGES SET next_retry_at = NULL WHERE message_position = 1;
          END]]
        assert.equal(0, run())
        assert.equal("0", letters())
        assert.equal("2", app.db:value "SELECT attempt FROM ledger WHERE position = 2")
        applied_all_but(0)
      end)
    end

    if database.name == "sqlite" then
      it("makes only the retries suspect that were due at the takeover", function()
        start(9, [[if ctx.attempt == 1 and event.payload.i <= 4 then error "not yet" end
          if os.getenv "SPEC_DIES" then os.exit(9) end]], "key = function(event) return event.payload.i end,")
        app:expect(75, "run", "--until-idle", { env = { MOONTIDE_RETRY_DELAY = "1m" } })
        -- Each retry makes the next one due, so that some row is always due.
        app.db:execute [[
          CREATE TABLE counted (position);
          UPDATE CONSUMER_UNDELIVERED_MESSAGES SET next_retry_at = NULL WHERE message_position <= 2;
          CREATE TRIGGER counts AFTER UPDATE ON CONSUMER_UNDELIVERED_MESSAGES WHEN NEW.failure_reason LIKE 'crash:%'
            BEGIN INSERT INTO counted VALUES (NEW.message_position); END;
          CREATE TRIGGER time_passes AFTER DELETE ON CONSUMER_UNDELIVERED_MESSAGES BEGIN
            UPDATE CONSUMER_UNDELIVERED_MESSAGES SET next_retry_at = NULL
             WHERE message_position = OLD.message_position + 1;
          END]]
        app:expect(9, "run", "--until-idle", { env = { SPEC_DIES = "1" } })
        assert.equal(0, run())
        assert.equal("1,2", app.db:value "SELECT group_concat(DISTINCT position) FROM counted")
        applied_all_but(0)
      end)
    end

    it("is also counted when only its retry kills the host", function()
      start(3, [[if event.payload.i == 7 then
        if ctx.attempt == 1 then error "not now" end
        os.exit(9)
      end]])
      assert.equal(3, run())
      assert.equal("7|3", app.db:value "SELECT message_position, failure_count FROM CONSUMER_UNDELIVERED_MESSAGES")
      applied_all_but(1)
    end)
  end)
end)

dialect.servers(function(database)
  describe("partitions taken over from dead hosts", function()
    local app, host, proxied

    after_each(function() app:close() end)

    local function events(count)
      local list = {}
      for i = 1, count do list[i] = { aggregate_id = "key-" .. i % 4, type = "spec.Put" } end
      return list
    end

    local function applied(count)
      process.wait_until(function() return app.db:value "SELECT count(*) FROM ledger" == tostring(count) end, 60,
        function() return host:err() end)
    end

    local function told() return select(2, host:err():gsub("partitions from a crashed instance", "")) end

    -- A host that has taken over dead hosts' partitions and applied their backlog of 20 messages. Returns an upper
    -- bound on the seconds that the backlog took.
    local function take_over(deaths)
      -- a lease long enough for a busy machine
      app = application.new { database = database, config = CONFIG:format(3):gsub("500ms", "4s"), handlers = {
        ["notes.lua"] = HEAD .. kit.LEDGER .. [[
          return moontide.sql_projection "notes" { tables = "sql/ledger.sql", on = {
            ["spec.Put"] = function(event, ctx)
              if os.getenv "SPEC_DIES" then os.exit(9) end
              ledger("notes", event, ctx)
            end } }]] } }
      app:write("sql/ledger.sql", app.db:ddl(kit.LEDGER_SQL))
      app:ok("run", "--until-idle")
      app:append(events(20), "--batch", "100")
      for _ = 1, deaths do
        process.wait_until(function()
          return app:moontide("run", "--until-idle", { env = { SPEC_DIES = "1" } }).code == 9
        end, 30, "a death")
      end
      proxied = proxy.start(app, {})
      local began = process.now()
      host = app:start("run", "--database", proxied.url)
      process.wait_until(function()
        local now = process.now()
        if told() > 0 then return true end
        began = now
      end, 60, function() return host:err() end)
      applied(20)
      return process.now() - began
    end

    -- The number of transactions that wrote the ledger, and of commits that wrote only undelivered messages.
    local function transactions()
      local applying, counting = 0, 0
      for _, one in ipairs(proxied:transactions()) do
        local text = table.concat(one.statements, "\n"):lower()
        if text:find("insert into ledger", 1, true) then
          applying = applying + 1
        elseif text:find 'insert into ["`]?consumer_undelivered_messages' then
          counting = counting + 1
        end
      end
      return applying, counting
    end

    local function stop()
      host:signal "TERM"
      local result = host:wait(30)
      assert.equal(0, result.code, result.err)
      assert.equal("0", app.db:value "SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES")
    end

    it("are read in pages with one extra commit each, which is logged once", function()
      take_over(1)
      local applying, counting = transactions()
      assert.equal(1, applying)
      assert.equal(1, counting)
      assert.matches("took 12 partitions from a crashed instance: each batch up to position 20 is "
        .. "recorded", host:err(), 1, true)
      -- until the dead host's page is passed
      app:append(events(40), "--batch", "100")
      applied(60)
      assert.equal(counting, select(2, transactions()))
      assert.equal(1, told())
      stop()
    end)

    it("are read one message per commit after two deaths, which is logged once", function()
      local seconds = take_over(2)
      local applying, counting = transactions()
      assert.equal(20, applying)
      -- Recording a step's first attempt needs its own commit, and a step ends after 200 ms.
      assert.is_true(counting <= 2 + seconds / 0.2, ("%d counting transactions in %.1f s"):format(counting, seconds))
      assert.matches("took 12 partitions from a crashed instance after two consecutive crashes: applying one message "
        .. "at a time up to position 20,", host:err(), 1, true)
      -- until the dead host's page is passed
      app:append(events(40), "--batch", "100")
      applied(60)
      local after, counts = transactions()
      assert.is_true(after - applying <= 12, ("%d transactions for 40 messages"):format(after - applying))
      assert.equal(counting, counts)
      assert.equal(1, told())
      stop()
    end)
  end)
end)
