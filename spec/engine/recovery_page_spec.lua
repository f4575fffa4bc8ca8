-- Recovery by whole pages after a host has died: the message that killed it is found among many, and no other message
-- loses an attempt.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local process = require "spec.support.process"

local HEAD = [[local moontide = require "moontide"
]]

local CONFIG = [[partitions = 12, workers = %d, grants = { "os" }, on_error = "dead_letter",
  retry = { attempts = %d, delay = "1ms", jitter = 0 },
  lease = { duration = "500ms", heartbeat = "100ms", rebalance = "100ms" }]]

local KEY_FUNCTION = "key = function(event) return event.key end,"

dialect.each(function(database)
  describe("a page whose attempt is recorded as a whole", function()
    local app

    -- `count` messages over `keys` keys. Their handler dies if SPEC_DIES is set, and as `handler` says.
    local function start(options)
      app = application.new { database = database, config = CONFIG:format(0, options.attempts), handlers = {
        ["notes.lua"] = HEAD .. kit.LEDGER .. ([[
          return moontide.sql_projection "notes" { tables = "sql/ledger.sql", %s on = {
            ["spec.Put"] = function(event, ctx)
              if os.getenv "SPEC_DIES" then os.exit(9) end
              ledger("notes", event, ctx)
              %s
            end } }]]):format(options.key or "", options.handler or "") } }
      app:write("sql/ledger.sql", app.db:ddl(kit.LEDGER_SQL))
      app:ok("run", "--until-idle")
      local list = {}
      for i = 1, options.count do
        list[i] = { aggregate_id = "key-" .. i % options.keys, type = "spec.Put", payload = ('{"i":%d}'):format(i) }
      end
      app:append(list, "--batch", "500")
    end

    after_each(function() app:close() end)

    -- A host that dies on its first message.
    local function die()
      process.wait_until(function()
        return app:moontide("run", "--until-idle", { env = { SPEC_DIES = "1" } }).code == 9
      end, 30, "a death")
    end

    -- Restarts the host until a run completes. Returns the number of deaths and the last run's output.
    local function run()
      local died, last = 0, os.time() + 120
      while os.time() < last do
        local result = app:moontide("run", "--until-idle")
        if result.code == 0 then return died, result.err end
        if result.code == 9 then
          died = died + 1
        else -- the next attempt is not due, or a dead host still holds a lease
          assert.equal(75, result.code, result.err)
        end
      end
      error "no host came to its end"
    end

    -- Checks that all messages but the given number were applied once, on the first attempt and in key order.
    local function applied(count)
      assert.equal(("%d|%d|1"):format(count, count), app.db:value
        "SELECT count(*), count(DISTINCT position), max(attempt) FROM ledger")
      assert.equal("0", app.db:value [[SELECT count(*) FROM ledger a JOIN ledger b
        ON a.key = b.key AND a.n < b.n AND a.position > b.position]])
    end

    local function undelivered()
      return app.db:value [[SELECT count(*), count(DISTINCT partition_no), coalesce(max(failure_count), 0)
        FROM CONSUMER_UNDELIVERED_MESSAGES]]
    end

    it("isolates the one message of 500 that kills every host, at no cost to the others", function()
      start { count = 500, keys = 50, attempts = 2, handler = "if event.payload.i == 300 then os.exit(9) end" }
      -- one unrecorded death, one for the page, and two attempts
      assert.equal(4, run())
      assert.equal("300|2|DEAD_LETTER", app.db:value
        "SELECT message_position, failure_count, status FROM CONSUMER_UNDELIVERED_MESSAGES")
      applied(499)
    end)

    it("also isolates its first message, and one that kills the key function", function()
      start { count = 20, keys = 4, attempts = 1, key = [[key = function(event)
        if event.payload.i == 1 then os.exit(9) end
        return event.key
      end,]] }
      assert.equal(3, run())
      assert.equal("1|1", app.db:value [[SELECT max(message_position), max(failure_count)
        FROM CONSUMER_UNDELIVERED_MESSAGES WHERE status = 'DEAD_LETTER']])
      applied(19)
    end)

    -- Such a message is its own key, identified by its id.
    it("isolates a message without a key that kills every host", function()
      app = application.new { database = database, config = CONFIG:format(0, 2), handlers = {
        ["relay.lua"] = HEAD .. [[
          return moontide.listener "relay" { start = "beginning", source = "event-capture", on = {
            ["spec.Put"] = function(event, ctx)
              if event.payload.i == 7 then os.exit(9) end
              ctx:emit("spec.Seen", { at = event.payload.i })
            end } }]] } }
      app:ok("run", "--until-idle")
      local lines = {}
      for i = 1, 20 do lines[i] = ('{"type":"spec.Put","payload":{"i":%d}}'):format(i) end
      app:ok("emit", "--batch", "100", { stdin = table.concat(lines, "\n") .. "\n" })
      assert.equal(4, run())
      assert.equal("1|7|2|DEAD_LETTER", app.db:value [[SELECT count(*), max(message_position), max(failure_count),
        max(status) FROM CONSUMER_UNDELIVERED_MESSAGES]])
      local seen, expected = {}, {}
      for at in app:ok("events", "--export", "--topic", "event-capture"):gmatch '"at": ?(%d+)' do
        seen[#seen + 1] = tonumber(at)
      end
      table.sort(seen)
      for i = 1, 20 do if i ~= 7 then expected[#expected + 1] = i end end
      assert.same(expected, seen)
    end)

    for name, key in pairs { ["the message's own key"] = "", ["a key function"] = KEY_FUNCTION } do
      it("blames no message for two unrelated deaths, with " .. name, function()
        start { count = 20, keys = 4, attempts = 1, key = key }
        die()
        assert.equal("0|0|0", undelivered())
        die()
        -- One row per partition, so that every owner sees it. The keys are in four partitions, but a key function may
        -- map to any.
        local number = key == "" and 4 or 12
        assert.equal(("%d|%d|0"):format(number, number), undelivered())
        local died, said = run()
        assert.equal(0, died)
        assert.matches("one message at a time up to position 20,", said, 1, true)
        assert.equal("0|0|0", undelivered())
        applied(20)
      end)

      it("is ignored by a host that is not recovering, with " .. name, function()
        start { count = 20, keys = 4, attempts = 1, key = key }
        die()
        die()
        -- release the leases, as a dead worker's supervisor does
        app.db:execute "UPDATE PARTITION_OWNERSHIP SET instance_id = NULL"
        local died, said = run()
        assert.equal(0, died)
        assert.is_nil(said:find("from a crashed instance", 1, true), said)
        assert.equal("0|0|0", undelivered())
        applied(20)
      end)
    end

    -- An older version treats the record as a failed message. It moves past it, and only the row remains of the
    -- message.
    for deaths = 1, 2 do
      it(("costs no attempt if its consumer stalls after %d deaths"):format(deaths), function()
        start { count = 5, keys = 5, attempts = 1 }
        for _ = 1, deaths do die() end
        app.db:execute "ALTER TABLE ledger RENAME TO away"
        app:configure(CONFIG:format(0, 1) .. ", schema = { create = false }")
        app:expect(78, "run", "--until-idle")
        assert.equal("0|0|0", undelivered())
        app.db:execute "ALTER TABLE away RENAME TO ledger"
        assert.equal(0, (run()))
        applied(5)
      end)
    end

    it("is an ordinary failed message once its checkpoint has passed it", function()
      start { count = 20, keys = 1, attempts = 1 }
      die()
      die()
      assert.equal("1|1|0", undelivered())
      app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 1"
      assert.equal(0, (run()))
      assert.equal("0|0|0", undelivered())
      applied(20)
    end)

    -- With a key function, the page's first message has a row in every partition, because the attempt was recorded in
    -- all of them.
    for _, case in ipairs { { 1, "", 1 }, { 7, "", 1 }, { 1, KEY_FUNCTION, 12 }, { 7, KEY_FUNCTION, 1 } } do
      local number, key, rows = unpack(case)
      it(("leaves message %d to the supervisor whose worker it killed, with %s"):format(number,
        key == "" and "the message's own key" or "a key function"), function()
        start { count = 20, keys = 4, attempts = 1, key = key,
          handler = ("if event.payload.i == %d then os.exit(9) end"):format(number) }
        die()
        local host = app:start("run", "--workers", "1")
        process.wait_until(function()
          return app.db:value [[SELECT count(*) FROM ledger]] == "19" and app.db:value
            [[SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES WHERE status <> 'DEAD_LETTER']] == "0"
        end, 60, function() return host:err() end)
        host:signal "TERM"
        local result = host:wait(30)
        assert.equal(0, result.code, result.err)
        assert.matches("each batch up to position 20 is recorded before it is applied", result.err, 1, true)
        assert.is_nil(result.err:find("one message at a time", 1, true), result.err)
        assert.equal(("%d|1|DEAD_LETTER|%d"):format(number, rows), app.db:value [[SELECT max(message_position),
          max(failure_count), max(status), count(*) FROM CONSUMER_UNDELIVERED_MESSAGES]])
        assert.equal(tostring(rows), app.db:value [[SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES
          WHERE failure_reason LIKE 'crash: %the worker died in its handler (exit code 9)']])
        applied(19)
      end)
    end
  end)
end)
