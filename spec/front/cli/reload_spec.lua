-- How saved scripts reach a running host: by the file watch, SIGHUP and
-- `moontide reload`. spec/script/reload_spec.lua tests what a reload accepts
-- and refuses.
-- Tags: #wide
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local application = require "spec.support.application"
local process = require "spec.support.process"

local WAIT = 30 -- seconds; allows for a busy machine

local TOTALS = [[
local moontide = require "moontide"
return moontide.projection "totals" { on_change = "continue", %s
  initial = function() return { total = 0 } end,
  on = { ["spec.Added"] = function(state, event) state.total = state.total + %s event.payload.by end } }
]]

-- Accesses the same database from a folder without scripts, because the
-- application's own may be broken.
local function writer(app)
  app:write("writer/moontide.conf.lua", ("return { database = %q, partitions = 6, %s }"):format(app.db.url,
    app.db.configuration or ""))
  return function(list)
    return app:ok("--config", "writer/moontide.conf.lua", "append", { stdin = application.ndjson(list) })
  end
end

local function totals(factor, fields) return TOTALS:format(fields or "", factor or "") end

dialect.each(function(database)
  local workers = database.one_writer and "1" or "3"

  describe("a running host", function()
    local app, host, append

    before_each(function()
      app = application.new { database = database, config = "partitions = 6",
        handlers = { ["totals.lua"] = totals() } }
      append = writer(app)
    end)

    after_each(function() app:close() end)

    local function wait(condition, what)
      return process.wait_until(condition, WAIT, function() return what .. "\n" .. host:err() end)
    end

    local function logged(text) await.logged(host, text) end

    local function reloads(count) await.reloads(host, app.db, count) end

    local function start(...)
      host = await.running(app, "run", "--workers", workers, ...)
    end

    local function stop()
      host:signal "TERM"
      assert.equal(0, host:wait(WAIT).code)
    end

    local function add(by, key)
      append { { aggregate_id = key or "A", type = "spec.Added", payload = ('{"by":%d}'):format(by or 1) } }
    end

    local function total(key)
      local state = app.db:value(("SELECT state FROM totals WHERE read_model_id = '%s'"):format(key or "A"))
      return state and tonumber(state:match '"total":(%d+)')
    end

    local function becomes(value, key)
      wait(function() return total(key) == value end, ("the total to become %d"):format(value))
    end

    it("takes a saved file, however an editor saves it", function()
      start "--watch"
      add(1)
      becomes(1)
      app:write("handlers/totals.lua", totals "10 *") -- in place
      reloads(1)
      add(1)
      becomes(11)
      app:write("handlers/.totals.lua.swp", totals "100 *") -- replaced by a rename
      app:exec("mv", "handlers/.totals.lua.swp", "handlers/totals.lua")
      reloads(2)
      add(1)
      becomes(111)
      app:exec("mv", "handlers/totals.lua", "handlers/totals.lua~") -- the old file is moved away first
      app:write("handlers/totals.lua", totals "1000 *")
      reloads(3)
      app:ok "reload"
      add(1)
      becomes(1111)
      stop()
    end)

    for _, setting in ipairs { "watch = false", 'watch = true, settle = "1h"' } do
      it(("with reload.%s takes a deployment whole, on request"):format(setting), function()
        app:configure(("partitions = 6, reload = { %s }"):format(setting))
        start()
        app:write("handlers/totals.lua", totals "10 *")
        process.pause(600) -- long enough for the default settle time
        add(1)
        becomes(1)
        app:write("handlers/other.lua", (totals():gsub('"totals"', '"other"')))
        app:ok "reload"
        add(1)
        becomes(11)
        assert.equal(1, await.lines(host, "reloaded the scripts"))
        stop()
      end)
    end

    it("fills a field that was added or changed, after a rebuild", function()
      start()
      add(7)
      becomes(7)
      for _, field in ipairs { { "integer", "7", "7" }, { "text", '"007"', "007" } } do
        local script = totals(nil, ("fields = { code = moontide.types.%s() },"):format(field[1]))
        app:write("handlers/totals.lua", (script:gsub("total = 0", "%0, code = " .. field[2])))
        app:ok("rebuild", "totals", "--in-place")
        wait(function() return app.db:value "SELECT code FROM totals" == field[3] end, "the field " .. field[1])
      end
      stop()
    end)

    it("names the added, renamed and removed declarations of every kind", function()
      local function reload(declarations)
        app:write("handlers/more.lua", 'local m = require "moontide" return { ' .. declarations .. " }")
        return app:ok "reload":match "is live: [^;]*; ([^\n]*)"
      end
      local KEPT = [[m.event_type "mail.Due" { store = "typed", fields = {} }, ]]
      local function named(name, rest)
        return KEPT .. ([[m.listener %q { %s delivery = "deferred", on = { ["mail.Due"] = function() end } },
          m.schedule %q { %s cron = "0 3 1 1 *", emit = "mail.Due" },
          m.inbox %q { %s from = "http:", secret = "box" },]]):format(name, rest, name, rest, name, rest)
      end
      local REST = [[
        m.listener "log" { delivery = "sync", on = { ["mail.Due"] = function() end } },
        m.aggregate "spec.box" { apply = { Opened = function() end }, commands = { open = function() end } },
        m.event_type "Named" { fields = { name = m.types.text() }, tags = { name = "name" } },
        m.decision "claim" { args = { name = m.types.text() }, apply = { Named = function() end }, run = function() end,
          query = function(args) return { { tags = { name = args.name } } } end },
        m.query "one" { sql = "SELECT 1 AS n", fields = { n = m.types.integer() } },
        m.publisher "out" { to = function() end },
        m.outbox "theirs" { table = "theirs", layout = "debezium", to = "out" },
        m.source "legacy" { table = "legacy", columns = { position = "seq", key = "k", type = "t", payload = "p" } }]]
      local LIST = "synchronous listener 'log' @, aggregate 'spec.box' @, decision 'claim' @, event type 'Named' @, "
        .. "query 'one' @, publisher 'out' @, outbox 'theirs' @, source 'legacy' @"

      app:configure [[partitions = 6, reload = { watch = false },
        secrets = { box = "whsec_c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0" }]]
      app.db:execute "CREATE TABLE legacy (seq BIGINT PRIMARY KEY, k VARCHAR(40), t VARCHAR(40), p TEXT)"
      app.db:execute [[CREATE TABLE theirs (id VARCHAR(36) PRIMARY KEY, aggregatetype VARCHAR(40),
        aggregateid VARCHAR(40), type VARCHAR(40), payload TEXT)]]
      start()
      assert.equal("job handler 'a' added, event type 'mail.Due' added, schedule 'a' added, inbox 'a' added",
        reload(named("a", "")))
      local renamed = named("b", 'renamed_from = "a",')
      assert.equal("job handler 'a' renamed to 'b', schedule 'a' renamed to 'b', inbox 'a' renamed to 'b'",
        reload(renamed))
      assert.equal(LIST:gsub("@", "added"), reload(renamed .. REST))
      assert.equal(LIST:gsub("@", "removed"), reload(renamed))
      stop()
    end)

    it("keeps the running version when a save is invalid, and reports the location", function()
      start "--watch"
      app:write("handlers/totals.lua", totals() .. "end")
      logged "handlers/totals.lua:5: '<eof>' expected near 'end'"
      assert.matches("handlers/totals.lua:5: '<eof>'", app:fails(78, "reload"), 1, true)
      add(1)
      becomes(1)
      app:write("handlers/totals.lua", totals("10 *", "key = function(event) return event.key:lower() end,"))
      logged "projection 'totals' cannot continue"
      assert.matches("totals.lua:2: projection 'totals' cannot continue", app:fails(3, "reload"), 1, true)
      add(1)
      becomes(2)
      assert.matches("is live: handlers/totals.lua changed", app:ok("reload", "--accept"), 1, true)
      add(5)
      becomes(50, "a")
      stop()
    end)

    it("logs every invalid save and every new error, however many came before", function()
      app:configure 'partitions = 6, retry = { attempts = 1 }, on_error = "dead_letter"'
      start "--watch"
      for n = 1, 8 do
        app:write("handlers/totals.lua", totals() .. "wrong" .. n)
        logged("near 'wrong" .. n .. "'")
      end
      local function fails(text)
        app:write("handlers/totals.lua", (totals():gsub("state%.total = ", ("do error '%s' end %%0"):format(text))))
      end
      fails "first"
      reloads(1)
      for _ = 1, 12 do add(1) end
      wait(function() return app:count "CONSUMER_UNDELIVERED_MESSAGES" >= 12 end, "12 dead letters")
      fails "second"
      reloads(2)
      add(1)
      logged "totals.lua:4: second"
      -- logged at once, not in a summary of suppressed lines
      assert.is_nil(host:err():match "totals%.lua:4: second[^\n]* repeats=")
      stop()
    end)

    it("does not blame a script when the loading process is killed", function()
      app:configure 'partitions = 6, grants = { "os" }'
      app:write("handlers/totals.lua", "os.execute 'kill -KILL $PPID'")
      assert.matches("was killed, possibly for lack of memory", app:expect(75, "run", "--workers", "1").err, 1, true)
      app:write("handlers/totals.lua", "os.exit(0)")
      assert.matches("has crashed: check the top-level code of the "
        .. "scripts", app:expect(78, "run", "--workers", "1").err, 1, true)
    end)

    it("survives a file that loops or exits while it is loaded", function()
      app:configure 'partitions = 6, grants = { "os" }, limits = { time = "500ms" }'
      start "--watch"
      app:write("handlers/totals.lua", "while true do end")
      logged "handlers/totals.lua:1"
      app:write("handlers/totals.lua", "os.exit(0)")
      logged "the process that loaded the scripts has crashed"
      add(1)
      becomes(1)
      app:write("handlers/totals.lua", totals "10 *")
      reloads(1)
      stop()
    end)

    it("takes many files that are saved at once as one version, and new folders", function()
      start "--watch"
      for i = 1, 30 do
        app:write(("new/lib/deep/m%d.lua"):format(i), "return " .. i)
        app:write(("new/p%d.lua"):format(i), ([[local moontide = require "moontide"
local n = require "lib.deep.m%d"
return moontide.projection "p%d" { on = { ["spec.Added"] = function(state) state.n = n end } }]]):format(i, i))
      end
      app:shell "mv new/* handlers/" -- saved in quick succession
      logged "projection 'p30' added"
      add(1)
      wait(function() return app.db:value "SELECT count(*) FROM p30" == "1" end, "the last of them")
      assert.is_true(await.lines(host, "reloaded the scripts") <= 10)
      app:write("handlers/lib/deep/m7.lua", "return 700")
      logged "handlers/lib/deep/m7.lua changed; projection 'p7' changed"
      stop()
    end)

    it("starts with declarations of every kind, and takes changes of them", function()
      local kinds = [[
        local moontide = require "moontide"
        local seen = moontide.listener "seen" { start = "beginning", on = {
          ["spec.Added"] = function(event, ctx) %s end } }
        local thing = moontide.aggregate "spec.thing" {
          initial = function() return {} end, commands = { touch = function() return {} end }, apply = {} }
        return { seen, thing }]]
      app:write("handlers/kinds.lua", kinds:format "")
      start "--watch"
      add()
      becomes(1)
      app:write("handlers/kinds.lua", kinds:format 'ctx.log.info("seen " .. event.position)')
      reloads(1)
      logged "kinds.lua changed"
      add()
      logged "seen 2"
      stop()
    end)

    it("shows the running version and a refusal in status, until the refusal is obsolete", function()
      local function scripts()
        local status = app:moontide("--config", "writer/moontide.conf.lua", "status", "--json")
        local found = application.json.decode(status.out)
        return found.scripts[1] or {}, table.concat(found.problems, "\n")
      end

      start "--watch"
      local first = scripts().version
      app:write("handlers/totals.lua", totals "10 *")
      reloads(1)
      local second = scripts()
      assert.not_equal(first, second.version)
      app:write("handlers/totals.lua", totals() .. "end")
      wait(function()
        return (tostring(scripts().error):find("handlers/totals.lua:5: '<eof>'", 1, true))
      end, "the refusal")
      local now, problems = scripts()
      assert.equal(second.version, now.version)
      assert.matches("were refused, so release %S+ stays current", problems)
      app:write("handlers/totals.lua", totals "10 *")
      wait(function() return type(scripts().error) ~= "string" end, "the end of that")
      stop()
      assert.is_nil(scripts().version)
    end)

    it("answers SIGHUP, reports unchanged scripts, and says that a new configuration needs a restart", function()
      start "--watch"
      host:signal "HUP"
      logged "the scripts are unchanged"
      app:configure "partitions = 6, batch = 7"
      logged "moontide.conf.lua has changed"
      assert.matches("nothing has changed", app:ok "reload", 1, true)
      app:write("moontide.conf.lua", "return {")
      app:write("handlers/totals.lua", totals "10 *")
      logged "keeps running: " -- a release holds some of the configuration
      app:configure "partitions = 6"
      reloads(1)
      stop()
      assert.matches("no host of this application runs", app:fails(69, "reload"), 1, true)
    end)

    it("keeps running without its scripts folder, and can still start a worker", function()
      start "--watch"
      app:exec("mv", "handlers", "aside")
      logged "the scripts folder"
      host:signal "HUP"
      await.replace_worker(host, app.db, "KILL")
      add(1)
      becomes(1)
      app:exec("mv", "aside", "handlers")
      app:write("handlers/totals.lua", totals "10 *")
      reloads(1)
      add(1)
      becomes(11)
      stop()
    end)

    it("logs its own reload once, and not also as a switch", function()
      start()
      app:write("handlers/totals.lua", totals "10 *")
      await.value(host, app.db, "SELECT count(*) FROM MOONTIDE_WORKERS", workers)
      assert.matches("is live", app:ok "reload", 1, true)
      add(1)
      becomes(10)
      assert.same({ 1, 0 }, { await.lines(host, "reloaded the scripts"), await.lines(host, "switched to release") })
      stop()
    end)

    it("gets an answer from each host of the application", function()
      start "--watch"
      local second = await.running(app, "run", "--workers", "1")
      app:write("handlers/totals.lua", totals "10 *")
      local answers = app:json "reload"
      assert.equal(2, #answers)
      assert.equal(answers[1].version, answers[2].version)
      second:signal "TERM"
      assert.equal(0, second:wait(WAIT).code)
      stop()
    end)
  end)

  describe("a reload under load", function()
    local VERSION = [[
local moontide = require "moontide"
local VERSION = %d
return moontide.sql_projection "kept" { on_change = "continue", tables = "sql/kept.sql",
  on = { ["spec.Put"] = function(event, ctx)
    ctx:execute('INSERT INTO kept (position, "key", version, page) VALUES (?, ?, ?, ?)',
      event.position, ctx.key, VERSION, require("lib.page"))
    if event.payload.fails and ctx.attempt < 3 then error("not yet") end
  end } }
]]
    local TABLE = [[
CREATE TABLE IF NOT EXISTS kept (
    n INTEGER PRIMARY KEY AUTOINCREMENT, position INTEGER NOT NULL, "key" TEXT NOT NULL,
    version INTEGER NOT NULL, page INTEGER NOT NULL);
]]
    local app

    after_each(function() app:close() end)

    local function saves(total, versions, kills)
      app = application.new { database = database, -- killing a worker uses up one attempt of its message
        config = ('partitions = 6, batch = 20, retry = { attempts = %d, delay = "50ms", factor = 1 }'):format(
          kills and 1000 or 5) }

      -- switches all files of a version at once, by pointing a symlink to another folder
      local function save(n)
        app:write(("v%d/lib/page.lua"):format(n), "return " .. n)
        app:write(("v%d/kept.lua"):format(n), VERSION:format(n))
        app:shell(("rm -rf handlers.new; ln -s v%d handlers.new; mv -T handlers.new handlers"):format(n))
      end

      local function number(sql) return tonumber(app.db:value(sql)) end

      app:write("sql/kept.sql", TABLE)
      app:exec("rmdir", "handlers")
      save(0)
      local host = await.running(app, "run", "--workers", workers)
      local list = {}
      for i = 1, total do
        list[i] = { aggregate_id = "k" .. i % 23, type = "spec.Put", payload = ('{"fails":%s}'):format(i % 401 == 0) }
      end
      local appended, appender = 0, nil
      local function append(upto)
        if appender then assert.equal(0, appender:wait(120).code) end
        local part = { unpack(list, appended + 1, upto) }
        appender, appended = app:start("append", "--batch", "50", { stdin = application.ndjson(part) }), upto
      end
      append(math.floor(total / 4))
      for n = 1, versions do
        save(n)
        if kills then
          process.pause(n * 10) -- the version is being checked or sent to the workers
          local running = host:workers()
          if #running > 0 then process.signal(running[1 + n % #running], "KILL") end
        end
        if n % 3 == 0 then
          app:ok "reload"
          append(appended + math.floor((total - appended) / 2)) -- events that this version is certain to see
        end
      end
      append(total)
      assert.equal(0, appender:wait(120).code)
      process.wait_until(function() return number "SELECT count(*) FROM kept" >= total end, 120,
        function() return "all messages\n" .. host:err() end)
      if kills then -- a worker that started late runs the last saved version
        assert.matches("signal 9", host:err(), 1, true)
        app:ok "reload"
        app:append(list)
        total = 2 * total
        process.wait_until(function() return number "SELECT count(*) FROM kept" >= total end, 120,
          function() return "all messages\n" .. host:err() end)
        assert.equal(versions, number(("SELECT min(version) FROM kept WHERE position > %s"):format(
          app.db:value "SELECT max(global_position) / 2 FROM EVENT_STORE")))
      end
      host:signal "TERM"
      assert.equal(0, host:wait(WAIT).code)
      assert.equal(total, number "SELECT count(*) FROM kept")
      assert.equal(total, number "SELECT count(DISTINCT position) FROM kept")
      assert.equal(0, number [[SELECT count(*) FROM kept a JOIN kept b ON b."key" = a."key"
        WHERE b.n > a.n AND b.position < a.position]])
      -- a handler and the module that it requires late are of one version
      assert.equal(0, number "SELECT count(*) FROM kept WHERE version <> page")
      -- on a slow machine, some versions pass while workers restart
      assert.is_true(number "SELECT count(DISTINCT version) FROM kept" > (kills and 1 or 3))
    end

    it("loses and repeats nothing, keeps the order of each key, and mixes no versions", function()
      saves(6000, 25)
    end)

    it("does the same while workers are killed, and each reaches the newest version", function()
      saves(1500, 9, true)
    end)
  end)
end)
