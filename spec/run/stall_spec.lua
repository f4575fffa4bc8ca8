-- A consumer that is stalled on one host moves to another host. Other consumers stay shared.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"

local MODELS = [[
local moontide = require "moontide"
local on = { ["spec.Put"] = function(state, event) state.n = event.position end }
return {
  moontide.source "shop" { database = "shop", layout = "moontide" },
  moontide.projection "models" { source = "table:shop", on = on },
  moontide.projection "others" { on = on },
}
]]
local SHOP = 'return require("moontide").projection "own" { on = { ["spec.Put"] = function() end } }'

-- A long lease: no host dies here, and a pause on a busy machine must not look like death.
local CONFIG = 'partitions = 12, poll = { max_interval = "20ms" }, databases = { shop = env "SHOP" }, \z
  lease = { duration = "20s", heartbeat = "200ms", rebalance = "200ms" }'

dialect.servers(function(database)
  describe("a consumer that is stalled on one host", function()
    local app, shop

    before_each(function()
      shop = application.new { database = database, config = 'installation = "shop"', handlers = { ["a.lua"] = SHOP } }
      app = application.new { database = database, config = CONFIG, handlers = { ["models.lua"] = MODELS } }
    end)

    after_each(function()
      app:close()
      shop:close()
    end)

    -- The number of instances that hold its partitions, once all are held.
    local function holders(consumer)
      local held, by = app.db:value(([[SELECT count(instance_id), count(DISTINCT instance_id)
        FROM PARTITION_OWNERSHIP WHERE consumer_name = '%s']]):format(consumer)):match "(%d+)|(%d+)"
      return held == "12" and tonumber(by)
    end

    local function order(keys)
      local list = {}
      for i = 1, keys do list[i] = { aggregate_id = "KEY-" .. i, type = "spec.Put" } end
      shop:append(list)
      shop:ok("run", "--until-idle")
    end

    local function start(url) return await.running(app, "run", "--workers", "0", { env = { SHOP = url } }) end

    it("releases its partitions there, keeps other consumers', and retries without taking any", function()
      local GENERATIONS = "SELECT sum(generation) FROM PARTITION_OWNERSHIP WHERE consumer_name = 'models'"
      order(30)
      local proxied = proxy.start(shop, {})
      local cut_off = start(proxied.url)
      await.value(cut_off, app.db, "SELECT count(*) FROM models", 30)
      local healthy = start(shop.db.url)
      await.state(healthy, "shared partitions", function() return holders "models" == 2 and holders "others" == 2 end)
      proxied:leave()
      await.state(cut_off, "the move", function()
        return holders "models" == 1 and app:count "PARTITION_MEMBERS WHERE consumer_name = 'models'" == 1
      end)
      order(40)
      await.value(healthy, app.db, "SELECT count(*) FROM models", 40)
      -- longer than the pause before it is tried again
      local generations, from = app.db:value(GENERATIONS), process.now()
      process.wait_until(function() return process.now() - from > 2 end, 10)
      assert.equal(generations, app.db:value(GENERATIONS))
      assert.equal(2, holders "others")
      assert.equal(1, await.lines(cut_off, "is stalled"), cut_off:err())
      for _, host in ipairs { cut_off, healthy } do
        host:signal "TERM"
        assert.equal(0, host:wait(30).code, host:err())
      end
    end)
  end)
end)

local NOTES = [[
local moontide = require "moontide"
return {
  moontide.sql_projection "notes" { tables = "sql/notes.sql", retry = { attempts = 1 }, on_error = "dead_letter",
    on = { ["spec.Put"] = function(event, ctx) %s end } },
  moontide.projection "others" { on = { ["spec.Put"] = function(state, event) state.n = event.position end } },
}
]]
local DDL = "CREATE TABLE IF NOT EXISTS notes (place INTEGER PRIMARY KEY);\n"

dialect.each(function(database)
  describe("an SQL projection whose table is gone", function()
    local app, host

    after_each(function() app:close() end)

    local function start(body)
      app = application.new { database = database, config = 'partitions = 4, poll = { max_interval = "20ms" }',
        handlers = { ["notes.lua"] = NOTES:format(body) } }
      app:write("sql/notes.sql", DDL)
      app:ok("run", "--until-idle")
    end

    local function append() app:append { { aggregate_id = "A", type = "spec.Put" } } end

    local function number(sql) return tonumber(app.db:value(sql)) end

    for what, body in pairs {
      ["executes"] = 'ctx:execute("INSERT INTO notes VALUES (?)", event.position)',
      ["upserts"] = 'ctx:upsert("notes", { place = event.position }, {})',
      ["asks and executes"] = 'ctx:query("SELECT count(*) AS n FROM notes") '
        .. 'ctx:execute("INSERT INTO notes VALUES (?)", event.position)',
    } do
      it("stalls, blames no message, and continues when the table " .. what, function()
        start(body)
        append()
        -- a host that starts without the table creates it
        host = app:start("run", "--workers", "1")
        process.wait_until(function() return number "SELECT count(*) FROM notes" == 1 end, 30,
          function() return host:err() end)
        app.db:execute "DROP TABLE notes"
        append()
        process.wait_until(function() return host:err():find("is stalled: its table 'notes' is missing", 1, true) end,
          30, function() return host:err() end)
        process.wait_until(function() return number "SELECT count(*) FROM others" == 1 end, 30,
          function() return host:err() end)
        assert.equal(0, number "SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES", host:err())
        app.db:execute "CREATE TABLE notes (place INTEGER PRIMARY KEY)"
        process.wait_until(function() return number "SELECT count(*) FROM notes" == 1 end, 30,
          function() return host:err() end)
        assert.equal(2, number "SELECT max(place) FROM notes")
        host:signal "TERM"
        assert.equal(0, host:wait(20).code)
      end)
    end

    it("fails a message that uses an undeclared table, like any other error", function()
      start 'ctx:execute "INSERT INTO nowhere VALUES (1)"'
      append()
      app:moontide("run", "--until-idle")
      assert.equal("DEAD_LETTER", app.db:value "SELECT status FROM CONSUMER_UNDELIVERED_MESSAGES")
    end)
  end)
end)
