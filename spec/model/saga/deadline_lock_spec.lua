-- A reply that waits for a locked table precedes its timeout.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local source = require "spec.support.source"

local SAGA = [[moontide.saga "order" { %s starts = { "Placed" }, id = function(event) return event.key end,
  on = {
    Placed = function(saga) saga:deadline("payment", "1h") end,
    Paid = function(saga) saga:complete() end,
  },
  deadlines = { payment = function(saga, _, ctx) ctx:emit("Voided", { order = saga.id }) end } }]]
local WAITS = "deadlines wait, because replies cannot be appended: "

-- Each statement blocks appends to the table that replaces %s.
local LOCKS = {
  postgres = {
    exclusive = "BEGIN; LOCK TABLE %s;",
    shared = "BEGIN; CREATE INDEX ON %s (event_type);",
  },
  mysql = {
    exclusive = "LOCK TABLES %s WRITE;",
    shared = "LOCK TABLES %s READ;",
  },
}
-- Appends the reply in the other session's transaction.
local PAY = {
  postgres = [[SELECT * FROM moontide_append(NULL::event_store, 'order', 'paid', 'any', ARRAY['Paid'],
    ARRAY['{}']::json[]);]],
  mysql = [[CALL moontide_append('order', 'paid', 'any', '[{"type": "Paid", "payload": {}}]');]],
}
local WAITING = {
  postgres = "SELECT count(*) FROM pg_stat_activity WHERE pid = %s AND wait_event_type = 'Lock'",
  mysql = "SELECT count(*) FROM information_schema.processlist WHERE id = %s AND state LIKE 'Waiting for%%lock'",
}

local app, locks

before_each(function() locks = {} end)
after_each(function()
  -- The client of a blocked session cannot exit.
  for _, held in ipairs(locks) do held.release() end
  app:close()
end)

local function hold(sql, db)
  locks[#locks + 1] = (db or app.db):hold(sql)
  return locks[#locks]
end

local function voided()
  local orders = {}
  for i, row in ipairs(app.db:query "SELECT payload FROM EVENT_CAPTURE_RECORDS") do
    orders[i] = (type(row.payload) == "string" and application.json.decode(row.payload) or row.payload).order
  end
  table.sort(orders)
  return table.concat(orders, " ")
end

local function await_deadlines(count)
  process.wait_until(function() return tonumber(app.db:value "SELECT count(*) FROM SAGA_DEADLINES") == count end, 60)
end

local function await_log(host, text)
  process.wait_until(function() return host:err():find(text, 1, true) end, 60, function() return host:err() end)
end

local function place(database, config, options)
  app = application.new { database = database, config = config, handlers = { ["order.lua"] =
    'local moontide = require "moontide"\nreturn ' .. SAGA:format(options or "") } }
  app:append { { aggregate_type = "order", aggregate_id = "paid", type = "Placed" },
    { aggregate_type = "order", aggregate_id = "unpaid", type = "Placed" } }
  app:ok("run", "--until-idle")
end

--- Starts a host, and returns it once it applies events.
local function start()
  local host = app:start "run"
  app:append { { aggregate_id = "first", type = "Placed" }, { aggregate_id = "first", type = "Paid" } }
  process.wait_until(function() return app.db:value "SELECT count(completed_at) FROM SAGA_INSTANCES" == "1" end, 60)
  return host
end

-- The command `deadlines fire` would itself wait for a locked event table.
local function make_due()
  app.db:execute "UPDATE SAGA_DEADLINES SET due_at = '2020-01-01', next_retry_at = '2020-01-01'"
end

for _, name in ipairs { "postgres", "mysql" } do
  dialect.only(name, function(database)
    local function lock(mode, table_name) return hold(LOCKS[name][mode]:format(table_name or "EVENT_STORE")) end

    --- Starts the statements in another session, and returns it once it waits for a table.
    local function blocked(sql, db)
      db = db or app.db
      local session = hold("BEGIN;", db)
      local waiting = WAITING[name]:format(session.said():match "session (%d+)")
      session.start(sql)
      process.wait_until(function() return db:value(waiting) == "1" end, 60, "a wait for the lock")
      return session
    end

    describe("a due deadline", function()
      for _, mode in ipairs { "exclusive", "shared" } do
        it(("waits for a reply behind a lock that is %s"):format(mode), function()
          place(database, "workers = 1")
          local host = start()
          local migration = lock(mode)
          blocked(PAY[name] .. " COMMIT;")
          make_due()
          await_log(host, WAITS)
          assert.matches("lock on table event_store", host:err():lower())
          assert.equal("", voided())
          migration.release()
          await_deadlines(0)
          assert.equal("unpaid", voided())
        end)
      end

      it("waits for a lock that is only requested, and for a slow writer behind it", function()
        place(database, "workers = 0")
        local host = start()
        local reader = hold "BEGIN; SELECT count(*) FROM EVENT_STORE;"
        local migration = blocked "ALTER TABLE EVENT_STORE ADD COLUMN remark INT; COMMIT;"
        local writer = blocked(({
          postgres = "SELECT pg_current_xact_id(); SELECT count(*) FROM EVENT_STORE; SELECT pg_sleep(3);",
          mysql = [[SELECT val FROM EVENT_STORE_GLOBAL_POSITION FOR UPDATE; SELECT count(*) FROM EVENT_STORE;
            SELECT sleep(3);]] })[name] .. PAY[name] .. " COMMIT;")
        make_due()
        await_log(host, WAITS)
        for _, session in ipairs { reader, migration, writer } do session.commit() end
        await_deadlines(0)
        assert.equal("unpaid", voided())
      end)

      it("is left to the next run until idle", function()
        place(database)
        local migration = lock "shared"
        make_due()
        assert.matches(WAITS, app:expect(0, "run", "--until-idle").err)
        assert.equal("", voided())
        migration.release()
        app:ok("run", "--until-idle")
        assert.equal("paid unpaid", voided())
      end)

      it("waits for its aggregates' own table, and for no other", function()
        place(database, 'schema = { aggregates = { order = { events = "order_events", snapshots = "order_snaps" } } }',
          'aggregates = { "order" },')
        local migration = lock("shared", "order_events")
        make_due()
        assert.matches("lock on table order_events", app:expect(0, "run", "--until-idle").err)
        assert.equal("", voided())
        migration.release()
        lock "shared"
        app:ok("run", "--until-idle")
        assert.equal("paid unpaid", voided())
      end)

      it("needs no privilege beyond those that the plan prints", function()
        place(database)
        app:configure "schema = { create = false }"
        local role = ("spec_%s"):format(app.root:match "(%w+)$"):lower()
        local words = ({ postgres = { "ROLE %s LOGIN PASSWORD", "DROP OWNED BY %s; DROP ROLE %s" },
          mysql = { "USER %s IDENTIFIED BY", "DROP USER %s" } })[name]
        app.db:execute(("CREATE %s 'secret'"):format(words[1]:format(role)))
        app:on_close(function() app.db:execute(words[2]:format(role, role)) end)
        app.db:execute(app:expect(3, "plan", "--user", role).out:match "GRANT [^\n]*")
        local url = app.db.url:gsub("://[^/@]*@", "://" .. role .. ":secret@")
        local migration = lock("shared", name == "mysql" and "EVENT_STORE_GLOBAL_POSITION" or nil)
        make_due()
        assert.matches(WAITS, app:expect(0, "run", "--until-idle", "--database", url).err)
        assert.equal("", voided())
        migration.release()
        app:ok("run", "--until-idle", "--database", url)
        assert.equal("paid unpaid", voided())
      end)

      it("fires beside a long reader and an open writer", function()
        place(database)
        app.db:hold_snapshot()
        app.db:hold "BEGIN; UPDATE EVENT_STORE SET event_type = 'Began' WHERE aggregate_id = 'paid';"
        if name == "postgres" then app.db:hold "BEGIN; LOCK TABLE EVENT_STORE IN SHARE UPDATE EXCLUSIVE MODE;" end
        make_due()
        app:ok("run", "--until-idle")
        assert.equal("paid unpaid", voided())
      end)

      it("fires although writers take turns at locking the table", function()
        place(database, "workers = 0")
        local turn = ({ postgres = "BEGIN; LOCK TABLE EVENT_STORE IN EXCLUSIVE MODE; SELECT pg_sleep(0.02); COMMIT;",
          mysql = "LOCK TABLES EVENT_STORE READ; SELECT sleep(0.02); UNLOCK TABLES;" })[name]
        local host, rounds = start(), { [hold ""] = 0, [hold ""] = 0 }
        local function keep_writing()
          for writer in pairs(rounds) do
            while rounds[writer] < select(2, writer.said():gsub("a round", "")) + 2 do
              rounds[writer] = rounds[writer] + 1
              writer.start(turn:rep(10) .. "SELECT 'a round';")
            end
          end
        end
        keep_writing()
        make_due()
        process.wait_until(function()
          keep_writing()
          return voided() == "paid unpaid"
        end, 60, function() return host:err() end)
      end)

      if name == "postgres" then
        it("waits for a reply to another program's table", function()
          app = source.new(database, { others = SAGA:format 'source = "table:shop",' })
          app:add { { "paid", 1, type = "'Placed'" }, { "unpaid", 2, type = "'Placed'" } }
          app:drain()
          local migration = hold("BEGIN; CREATE INDEX ON events (kind);", app.shop)
          blocked(source.insert { { "paid", 3, type = "'Paid'" } } .. " COMMIT;", app.shop)
          app:ok("deadlines", "fire", "--all")
          assert.matches(WAITS .. "the session with pid " .. migration.said():match "session (%d+)",
            app:expect(0, "run", "--until-idle").err)
          await_log(app:start "run", WAITS)
          assert.equal("", voided())
          migration.release()
          await_deadlines(0)
          assert.equal("unpaid", voided())
        end)
      end
    end)
  end)
end
