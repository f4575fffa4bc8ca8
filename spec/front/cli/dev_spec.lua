-- `moontide dev`: its database, its isolation and its output. dev_edits_spec.lua has the structural edits.
-- Tags: #wide #asan
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local source = require "spec.support.source"
local start = require "spec.support.dev"
local webhook_sink = require "spec.support.webhook_sink"

local SCRIPT = "handlers/a.lua"
local COUNTS = [[moontide.projection "counts" { on = { ["thing.Happened"] = function(state)
  state.n = (state.n or 0) + 1
end } }]]

local app, dev

local function declare(text)
  app:write(SCRIPT, 'local moontide = require "moontide" local t = moontide.types return { ' .. text .. " }")
end

local function listener(body, options)
  return ('moontide.listener "acts" { start = "now", %s on = { ["thing.Happened"] = function(event, ctx)\n%s\nend } },')
    :format(options or "", body)
end

local function edit(old, new, awaited)
  return dev:save(function() dev:replace(SCRIPT, old, new) end, awaited)
end

local function append(event) dev:ok("append", { stdin = application.ndjson { event or {} } }) end

local function curl(path, ...) return app:exec("curl", "-s", "--noproxy", "*", dev.url .. path, ...).out end

dialect.each(function(database)
  describe("the database of moontide dev", function()
    before_each(function()
      app = application.new { database = database }
      declare(COUNTS)
    end)
    after_each(function() app:close() end)

    it("is never one that another program has filled", function()
      app:append { {} }
      local refused = app:start("dev", "--reset", "--listen", "127.0.0.1:0", "--database", app.db.url)
      process.wait_until(function() return refused:code() or refused:out() ~= "" end, 30, "the refusal")
      assert.equal(3, refused:code())
      assert.matches("did not create", refused:err())
      app:configure "workers = 4, schema = { create = false }"
      dev = start(app, "--reset", { env = { DATABASE_URL = app.db.url, MOONTIDE_DATABASE = "nonsense" } })
      assert.equal("sqlite:.moontide/dev.db", dev.database)
      assert.equal("*\n", app:read ".moontide/.gitignore")
      assert.same({ 1, 0 }, { app:count(), app:count "CONSUMERS" })
      assert.matches("already running", app:fails(75, "dev"))
      dev:stop()
    end)

    it("is not taken from a running host", function()
      dev = start(app, "--database", app.db.url)
      append()
      dev:await "n = 1"
      app:write("other/moontide.conf.lua", 'return { scripts = "../handlers" }')
      local second = app:start("dev", "--reset", "--config", "other/moontide.conf.lua", "--listen", "127.0.0.1:0",
        "--database", app.db.url)
      process.wait_until(function() return second:code() or second:out() ~= "" end, 30, "the refusal")
      assert.same({ 75, 1 }, { second:code(), app:count() })
      dev:stop()
      start(app, "--database", app.db.url, "--config", "other/moontide.conf.lua"):stop()
    end)

    it("is seeded only while empty, outlasts a kill, and is emptied by --reset", function()
      app:write("seed", application.ndjson { {}, {} })
      app:configure 'lease = { duration = "1h" }'
      dev = start(app, "--database", app.db.url, "--seed", "seed")
      dev:await "n = 2"
      dev.host:stop()
      dev = start(app, "--database", app.db.url, "--seed", "seed")
      append()
      dev:await "projection counts A-1: n = 3"
      dev:stop()
      assert.equal(3, app:count())
      dev = start(app, "--database", app.db.url, "--seed", "seed", "--reset")
      assert.matches("#2 thing.Happened", dev:await "n = 2")
      assert.equal(2, app:count())
      dev:stop()
    end)

    it("gets a warning for a table that `reset` forgets", function()
      app:write("a.sql", "CREATE TABLE IF NOT EXISTS kept (n INTEGER); CREATE TABLE IF NOT EXISTS wiped (n INTEGER);")
      declare [[moontide.sql_projection "both" { tables = "a.sql",
        reset = function(ctx) ctx:execute "DELETE FROM wiped" end,
        on = { ["thing.Happened"] = function(_, ctx)
          ctx:execute "INSERT INTO kept VALUES (1)"
          ctx:execute "INSERT INTO wiped VALUES (1)"
        end } }]]
      app:write("seed", application.ndjson { {} })
      dev = start(app, "--database", app.db.url, "--seed", "seed")
      assert.matches("warning: both: table kept still has rows after reset", edit("(1)", "(2)"))
      assert.not_matches("warning", edit('FROM wiped"', 'FROM wiped" ctx:execute "DELETE FROM kept"'))
      assert.equal(1, app:count "kept")
      dev:stop()
    end)
  end)
end)

dialect.only("sqlite", function(database)
  describe("moontide dev", function()
    before_each(function() app = application.new() end)
    after_each(function() app:close() end)

    it("shows the members of a state on one line, whatever their names", function()
      declare [[moontide.projection "sold" { on = { ["thing.Happened"] = function(state, event)
        state[event.payload.name] = 1
        if event.payload.old then state[event.payload.old] = nil end
      end } }]]
      dev = start(app)
      append { payload = [[{"name":"12\" pizza"}]] }
      dev:await [["12\" pizza" = 1]]
      append { payload = [[{"name":"two\nlines","old":"12\" pizza"}]] }
      dev:await [["two\nlines" = 1, "12\" pizza" = nil]]
      dev:stop()
    end)

    it("shows calls with their outcomes, and discards the sagas that await an edited one", function()
      declare [[moontide.saga "order" { id = function(e) return e.key end, starts = { "thing.Happened" }, steps = {
        { name = "pay", timeout = "1h", compensate = false, call = function(message)
          return message.saga_id == "no" and moontide.reject "declined" or { charge = 7 } end },
        { name = "ship", timeout = "1h", pivot = true, call = function() return moontide.snooze "30m" end } },
        on_end = function() end }]]
      dev = start(app)
      append { aggregate_id = "no" }
      assert.matches('call order:pay no {"saga_id":"no"}\n.*call order:pay: rejected "declined"',
        dev:await "saga order no: Cancelled")
      append { aggregate_id = "A" }
      assert.matches('returned {"charge":7}.*outcome of a call of A\n  saga order A: starts step ship',
        dev:await "A: starts step ship")
      assert.not_matches("discarded", edit("30m", "20m"))
      assert.matches("discarded 1 saga of order.*discarded 1 job of order:ship", edit('"ship"', '"send"'))
      append { aggregate_id = "B" }
      dev:await "call order:send B"
      dev:stop()
    end)

    it("quotes the line of an error, and continues after its correction", function()
      declare(listener 'ctx:emit("Done", event.payload.a.b)')
      dev = start(app)
      append()
      dev:await '2 | ctx:emit("Done", event.payload.a.b)'
      assert.matches("2 | ctx:emit", edit(".a.b", " = ", "keeping the previous scripts"))
      assert.matches("acts", curl "/v1/status")
      edit("payload = ", "payload", "event-capture #1 Done")
      dev:stop()
    end)

    it("shows the typed events of a command, and their listeners", function()
      declare [[moontide.aggregate "thing" { apply = { Made = function() end }, commands = {
          make = function() return { moontide.event "Made", moontide.event "Paint" } end } },
        moontide.event_type "Paint" { store = "typed", fields = {} },
        moontide.listener "painter" { delivery = "deferred", on = { Paint = function() end } }]]
      dev = start(app)
      curl("/v1/commands/thing/T/make", "--json", "{}")
      assert.matches("command thing T make\n  accepted with Made; emits Paint", dev:await "listener painter")
      dev:stop()
    end)

    it("shows commands, their mistakes and their events, and serves the new code", function()
      declare [[moontide.aggregate "thing" { apply = { Made = function() end }, commands = { make = {
        args = { size = t.integer() },
        run = function(_, args) return moontide.event("Made", { size = args.sise }) end } } }]]
      dev = start(app)
      curl("/v1/commands/thing/T/make", "--json", '{"size":4}')
      assert.matches("command thing T make\n  accepted with Made", dev:await "#1 Made T")
      dev:await "3 | run = function"
      edit("sise", "size")
      assert.equal(1, select(2, dev.host:out():gsub("warning: ", "")))
      curl("/v1/commands/thing/T/make", "--json", '{"size":4}')
      dev:await '#2 Made T {"size":4}'
      dev:stop()
    end)

    it("recreates a listener's tables only if they change, and outlasts a wrong file", function()
      app:write("a.sql", [[CREATE TABLE IF NOT EXISTS seen (a INTEGER);
        CREATE VIEW IF NOT EXISTS total AS SELECT sum(a) AS n FROM seen;]])
      declare(listener([[ctx:execute "INSERT INTO seen VALUES (1)"
        print("total " .. ctx:query("SELECT n FROM total")[1].n)]], 'tables = "a.sql",'))
      dev = start(app)
      append()
      dev:await "total 1"
      edit("(1)", "(2)")
      append()
      dev:await "total 3"
      assert.matches("discarded the rows of table seen",
        dev:save(function() dev:replace("a.sql", "(a INTEGER)", "(b INTEGER,)") end, "waiting for the next save"))
      assert.matches('"status":503', curl("/v1/status", "--max-time", "30"))
      dev:save(function() dev:replace("a.sql", "INTEGER,", "INTEGER", "sum(a)", "sum(b)") end)
      append()
      dev:await "total 2"
      dev:stop()
    end)

    it("migrates typed events, and discards the jobs that cannot run", function()
      declare [[moontide.event_type "Asked" { store = "typed", fields = { a = t.text() } },
        moontide.listener "works" { delivery = "deferred", on = { Asked = function() end } }]]
      dev = start(app)
      dev:ok("jobs", "pause", "works")
      dev:ok("emit", { stdin = '{"type":"Asked","payload":{"a":"x"}}' })
      assert.matches("discarded 1 job of Asked", edit("a = t.text()", "a = t.integer()"))
      dev:ok("emit", { stdin = '{"type":"Asked","payload":{"a":1}}' })
      assert.matches("discarded 1 job of works", edit('"works"', '"toils"'))
      dev:ok("emit", { stdin = '{"type":"Asked","payload":{"a":2}}' })
      dev:await "  listener toils\n"
      assert.same({}, dev:json("status").problems)
      assert.not_matches("has no handler", dev:ok "status")
      dev:stop()
    end)

    it("does not treat an undo as a rollback, and keeps the sagas that fit", function()
      declare [[moontide.saga "waits" { id = function(e) return e.key end, start = "now", starts = { "thing.Happened" },
        on = { ["thing.Happened"] = function() end, --more
        } }]]
      local handler = "Other = function() end,"
      dev = start(app)
      append()
      dev:await "saga waits A-1"
      edit("--more", handler)
      edit(handler, "--more")
      append { type = "Other" }
      dev:await "#2 Other"
      assert.not_matches("Other", edit("--more", handler))
      assert.not_matches("production", dev.host:out())
      assert.same({}, dev:json("status").problems)
      assert.equal(1, dev:json("sagas").total)
      edit(handler, "--more")
      assert.is_false(dev:json("discard-missed", "waits").changed)
      dev:stop()
    end)

    for _, path in ipairs { ".moontide", ".moontide/dev.db" } do
      it("starts again after the deletion of " .. path, function()
        declare(COUNTS)
        app:write("seed", application.ndjson { {} })
        dev = start(app, "--seed", "seed")
        append()
        dev:await "n = 2"
        assert.matches("#1 thing.Happened", dev:save(function() app:exec("rm", "-r", path) end))
        assert.equal(1, dev:json("read", "counts")[1].state.n)
        assert.matches("already running", app:fails(75, "dev"))
        dev:stop()
      end)
    end

    it("applies a save when its database returns", function()
      declare(listener("", 'tables = "a.sql",'))
      app:write("a.sql", "CREATE TABLE IF NOT EXISTS seen (a INTEGER);")
      app:exec("mkdir", "data")
      dev = start(app, "--database", "sqlite:data/a.db")
      dev:save(function() dev:replace("a.sql", ")", ",)") end, "waiting for the next save")
      app:exec("mv", "data", "away")
      dev:save(function() declare(COUNTS) end, "trying again")
      assert.matches("added projection counts", dev:save(function() app:exec("mv", "away", "data") end))
      dev:stop()
    end)

    it("names a saved script that is not loaded", function()
      declare(COUNTS)
      dev = start(app)
      dev:save(function() app:write("handlers/lib/b.lua", "return 1") end, "handlers/lib/b.lua is not loaded")
      assert.not_matches("not loaded", dev:save(function()
        app:write("handlers/lib/b.lua", "return 2")
        dev:replace(SCRIPT, "local t", 'require "lib.b" local t')
      end))
      dev:stop()
    end)

    it("tells a saga from an aggregate of the same name", function()
      local aggregate = [[moontide.aggregate "thing" { commands = { go = function() end },
        apply = { ["thing.Happened"] = function() end } },]]
      declare(aggregate .. [[moontide.publisher "out" { to = "kafka:out" },
        moontide.saga "thing" { id = function(e) return e.key end, start = "now", starts = { "thing.Happened" },
          steps = { { name = "ask", to = "out", command = "Ask", succeeds = "Yes",
            timeout = "1h", compensate = false } } }]])
      dev = start(app)
      append { aggregate_type = "thing" }
      dev:await "published Ask"
      assert.matches("no longer declared", edit(aggregate, "--[[gone]]"))
      assert.equal(1, dev:json("sagas").total)
      edit("--[[gone]]", aggregate)
      assert.matches("discarded 1 saga", edit('"Yes"', '"Agreed"'))
      dev:stop()
    end)

    it("accepts a renamed tag", function()
      declare 'moontide.event_type "thing.Happened" { tags = { "a" } }'
      dev = start(app)
      append { payload = '{"a":"x"}' }
      assert.matches("production would refuse", edit('"a"', '"b"'))
      assert.equal(1, #dev:json("tags").rules)
      dev:stop()
    end)

    it("publishes only with --connect, and calls loopback without a proxy", function()
      local sink = webhook_sink(app)
      app:configure 'outbox = { relay = true }, http = { allow = { "127.0.0.1" } }'
      declare(listener(('ctx:http { url = %q, json = { n = "call" } } ctx:publish("out", "Told", { n = "message" })')
        :format(sink.url)) .. ('moontide.publisher "out" { to = %q }'):format(sink.url))
      local proxy = webhook_sink(app)
      dev = start(app, { env = { http_proxy = proxy.url, no_proxy = "", NO_PROXY = "" } })
      append()
      process.wait_until(function() return dev.host:out():find "published" or #sink:requests() > 1 end, 30, "the send")
      dev:stop()
      assert.matches('published Told to out {"n":"message"}', dev.host:out())
      assert.same({ 1, 0 }, { #sink:requests(), #proxy:requests() })
      dev = start(app, "--connect")
      append()
      sink:wait(3)
      dev:stop()
      assert.equal(3, #sink:requests())
    end)

    it("needs no broker for inboxes and other outboxes", function()
      declare [[moontide.inbox "in" { from = "kafka:in", aggregate = "thing" },
        moontide.publisher "out" { to = "kafka:out" },
        moontide.outbox "shop" { collection = "outbox", to = { order = "out" } }]]
      dev = start(app)
      assert.same({}, application.json.decode(curl "/v1/status").problems)
      assert.not_matches("error", dev.host:out())
      dev:stop()
    end)

    it("reads a source only with --connect", function()
      app:close()
      app = source.new(database)
      app:add { { "A", 1 } }
      for _, connects in ipairs { false, true, false, true } do
        dev = start(app, connects and "--connect" or "--no-color")
        assert.equal(connects and 1 or 0, #dev:json("read", "seen"), dev.host:out())
        assert.not_matches("error", dev.host:out())
        dev:stop()
      end
    end)

    it("runs the specs after each save, without the environment's database", function()
      declare(COUNTS)
      app:write("spec/a_spec.lua", 'it("holds", function() assert.is_nil(os.getenv "DATABASE_URL") end)')
      dev = start(app, "--test", { env = { DATABASE_URL = "sqlite:other.db" } })
      dev:await "specs passed: 1 success"
      assert.not_matches("rebuilding",
        dev:save(function() dev:replace("spec/a_spec.lua", "is_nil", "is_true") end, "specs failed"))
      dev:stop()
    end)

    it("ignores the tokens whose variable is unset, and keeps the others", function()
      declare(COUNTS)
      app:configure [[admin = { cors_origins = { "https://shop.example" }, tokens = {
        a = { token = env "TOKEN_A", scopes = { "read" } }, b = { token = env "TOKEN_B", scopes = { "read" } } } }]]
      dev = start(app)
      assert.matches('"consumers"', curl "/v1/status")
      assert.not_matches("shop.example", curl("/v1/status", "-i", "-H", "Origin: https://shop.example"))
      dev:stop()
      local token = "0123456789abcdef0123456789abcdef"
      dev = start(app, { env = { TOKEN_B = token } })
      assert.matches('"status":401', curl "/v1/status")
      assert.matches('"consumers"', curl("/v1/status", "-H", "Authorization: Bearer " .. token))
      dev:stop()
      assert.matches("admin.tokens.a needs a token", app:fails(78, "run", "--listen", "127.0.0.1:0"))
    end)

    it("warns once of each type whose seed lines would skip its upcast steps", function()
      declare(COUNTS .. [[, moontide.event_type "Old" { revision = 1, upcast = { [0] = { rename = { a = "b" } } } },
        moontide.event_type "Marked" { revision = 1, upcast = { [0] = { rename = { a = "b" } } } },
        moontide.event_type "Plain" { revision = 1 }]])
      app:write("seed", application.ndjson { {}, { type = "Marked", revision = 0 }, { type = "Old" }, { type = "Old" },
        { type = "Plain" } })
      dev = start(app, "--seed", "seed")
      dev:stop()
      assert.matches('^warning: seed[^\n]*3[^\n]*Old has no "revision"[^\n]*\n$', dev.host:err())
      assert.equal("", app:expect(0, "append", "seed").err)
    end)

    it("warns of a view that a renamed field breaks", function()
      app:write("a.sql", "CREATE VIEW IF NOT EXISTS total AS SELECT sum(n) AS s FROM counts;")
      declare(COUNTS:gsub("{ on", "{ fields = { n = t.integer { optional = true } }, on") .. ","
        .. listener("", 'tables = "a.sql",'))
      dev = start(app)
      assert.not_matches("warning", dev.host:out() .. edit("+ 1", "+ 2"))
      assert.matches("warning: the view total of acts cannot be read", edit("{ n = t", "{ m = t"))
      dev:stop()
    end)

    it("keeps the observed connections of the flow after a save", function()
      declare(listener 'ctx:emit("Done", {})')
      dev = start(app)
      append()
      dev:await "event-capture #1 Done"
      edit("{})", "{ a = 1 })")
      assert.matches('"target":"event-capture"', curl "/v1/connections", 1, true)
      dev:stop()
    end)

    it("rebuilds no projection after the edit of a job", function()
      declare((COUNTS:gsub("{ on", '{ key = moontide.by_first "who", on')))
      app:write("handlers/job.lua", [[local moontide = require "moontide" return {
        moontide.event_type "Asked" { store = "typed", fields = { a = moontide.types.text() } },
        moontide.listener "works" { delivery = "deferred", on = { Asked = function() print "one" end } } }]])
      dev = start(app)
      assert.not_matches("counts", dev:save(function() dev:replace("handlers/job.lua", "one", "two") end))
      dev:stop()
    end)

    it("applies the configuration, but keeps the tokens of --listen", function()
      declare((COUNTS:gsub("%+ 1", "+ moontide.config.step")))
      app:configure 'app = { step = 1 }, admin = { token = "0123456789abcdef0123456789abcdef" }'
      dev = start(app)
      append()
      dev:await "n = 1"
      dev:save(function() dev:replace("moontide.conf.lua", "step = 1", "step = 5") end)
      assert.equal(5, dev:json("read", "counts")[1].state.n)
      dev:save(function() app:configure "app = { step = 5 }" end, "was started with tokens")
      dev:stop()
    end)
  end)
end)
