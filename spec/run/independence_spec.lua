-- The locks and uncommitted rows of one consumer affect neither other consumers nor the start of a host.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local running = require("spec.support.await").running

local CONFIG = 'partitions = 2, reload = { watch = false }, poll = { max_interval = "20ms" }, '
  .. 'lease = { duration = "20s", heartbeat = "200ms", rebalance = "200ms" }'

local PRELUDE = [[
local m = require "moontide"
local function counter(name, on)
  return m.projection(name) { fields = { n = m.types.integer() }, initial = function() return { n = 0 } end, on = on }
end
local function count(state) state.n = state.n + 1 end
local function sell(_, ctx) ctx:update("UPDATE stock SET n = n - ?", ctx.attempt) end
return ]]

dialect.servers(function(database)
  describe("a consumer", function()
    local app, host

    local function create(script)
      app = application.new { database = database, config = CONFIG,
        handlers = { ["all.lua"] = PRELUDE .. script } }
      app.db:execute "CREATE TABLE stock (n BIGINT PRIMARY KEY); INSERT INTO stock VALUES (10)"
      app:ok("run", "--until-idle")
    end

    local function wait(condition) process.wait_until(condition, 40, function() return host:err() end) end

    local function await(name, n)
      wait(function() return app.db:value("SELECT sum(n) FROM " .. name) == tostring(n) end)
    end

    after_each(function() app:close() end)

    it("does not block a starting host with the checkpoints of its batch", function()
      create 'counter("visits", { Seen = count })'
      local held = app.db:hold "BEGIN; UPDATE CONSUMER_CHECKPOINTS SET position = 0;"
      finally(function() held.release() end)
      host = running(app, "run", "--workers", "1")
    end)

    it("does not block a starting host with a row of an indexed table", function()
      create 'counter("visits", { Seen = count })'
      app:write("stock.sql", "CREATE TABLE IF NOT EXISTS stock (n BIGINT PRIMARY KEY);\n"
        .. (database.oracle and "" or "create unique index if not exists By_N /* sold */ on stock(n);"))
      app:write("handlers/seller.lua",
        PRELUDE .. 'm.sql_projection "seller" { tables = "stock.sql", on = { Sold = sell } }')
      app:ok("run", "--until-idle")
      local held = app.db:hold "BEGIN; UPDATE stock SET n = 11;"
      finally(function() held.release() end)
      host = running(app, "run", "--workers", "1")
      app:append { { type = "Seen" } }
      await("visits", 1)
    end)

    it("blocks neither a starting host nor another consumer while its whole table is locked", function()
      create '{ counter("locked", { Seen = count }), counter("visits", { Seen = count }) }'
      local held = app.db:hold(database.name == "postgres" and "BEGIN; LOCK locked;" or "LOCK TABLES `locked` WRITE;")
      finally(function() held.release() end)
      host = running(app, "run", "--workers", "1")
      app:append { { type = "Seen" } }
      await("visits", 1)
    end)

    it("waits alone while the table of its deadlines is locked", function()
      create [[{ counter("visits", { Seen = count }), m.saga "seller" { id = function(event) return event.key end,
        starts = { "Sold" }, on = { Sold = function() end }, deadlines = { sell = function() end } } }]]
      host = running(app, "run", "--workers", "0")
      app:append { { type = "Seen" } }
      await("visits", 1)
      local held = app.db:hold(database.name == "postgres" and "BEGIN; LOCK SAGA_DEADLINES;"
        or "LOCK TABLES SAGA_DEADLINES WRITE;")
      finally(function() held.release() end)
      wait(function() return host:err():find "seller" end)
      app:append { { type = "Seen" } }
      await("visits", 2)
    end)

    for kind, seller in pairs {
      page = 'm.sql_projection "seller" { on = { Sold = sell } }',
      retry = [[m.listener "seller" { start = "beginning", retry = { attempts = 3, delay = "10ms" },
        on = { Sold = function(event, ctx) assert(ctx.attempt > 1); sell(event, ctx) end } }]],
      deadline = [[m.saga "seller" { id = function(event) return event.key end, start = "beginning",
        starts = { "Sold" }, on = { Sold = function(saga) saga:deadline("sell", "10ms") end },
        deadlines = { sell = function(_, deadline, ctx) sell(deadline, ctx) end } }]],
    } do
      it(("rests between brief waits once its %s has timed out on a lock #slow"):format(kind), function()
        create(('{ counter("visits", { Seen = count }), %s }'):format(seller))
        local held = app.db:hold "BEGIN; SELECT 1 FROM stock FOR UPDATE;"
        finally(function() held.release() end)
        host = app:start("run", "--workers", "1")
        app:append { { type = "Sold" } }
        wait(held.blocks)
        -- If each visit cost a full lock timeout, the seller would use an attempt.
        for n = 1, 14 do
          app:append { { type = "Seen" } }
          await("visits", n)
        end
        held.commit()
        await("stock", kind == "retry" and 8 or 9)
      end)
    end

    it("has a short lock timeout from its first page on", function()
      create [[{ counter("visits", { Seen = count }), m.sql_projection "seller" { on = { Sold = sell } } }]]
      local postgres = database.name == "postgres"
      app.db:execute("CREATE TABLE timeouts (setting VARCHAR(20));" .. (postgres
        and "CREATE RULE note AS ON UPDATE TO stock DO INSERT INTO timeouts VALUES (current_setting('lock_timeout'))"
        or "CREATE TRIGGER note AFTER UPDATE ON stock FOR EACH ROW \z
          INSERT INTO timeouts VALUES (@@innodb_lock_wait_timeout)"))
      host = running(app, "run", "--workers", "1")
      for n = 9, 7, -1 do -- the later pages are pipelined
        app:append { { type = "Sold" } }
        await("stock", n)
      end
      assert.equal(3, app:count "timeouts WHERE setting IN ('250ms', '50ms', '1')")
    end)
  end)
end)
