local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

dialect.each(function(database)
  local app, script

  before_each(function()
    app = application.new { database = database,
      config = "partitions = 2, on_error = 'dead_letter_key', app = { api_token = 'configured-value' }" }
  end)
  after_each(function() app:close() end)

  local function write(bug)
    app:write("handlers/it.lua", ("local m, BUG = require 'moontide', %s\n%s"):format(bug, script))
  end

  -- Each event is "ID TYPE PAYLOAD".
  local function run(...)
    local events = {}
    for index, text in ipairs { ... } do
      local id, name, payload = text:match "^(%S+) (%S+) ?(.*)$"
      events[index] = { aggregate_type = "t", aggregate_id = id, type = name, payload = payload:match ".+" or "{}" }
    end
    write(true)
    app:append(events)
    app:moontide("run", "--until-idle")
  end

  local function test(url)
    return app:shell(("DATABASE_URL='%s' \"$MOONTIDE\" test letter_spec.lua"):format(url))
  end

  -- The spec must fail with the stored reason, and pass without the bug.
  local function reproduces(options)
    options = options or {}
    local letter = app:json("dead-letters").messages[1]
    local spec = app:ok("dead-letters", "export", letter.id, unpack(options))
    if database.jdbc then -- the rest has generated names, which differ in the spec
      letter.reason = letter.reason:match "^unique: .-violation" or letter.reason
    end
    app:write("letter_spec.lua", (spec:gsub("%-%- Assert the expected result here.", options.check or "")))
    for _, url in ipairs { app.db.url, not options.native and database.name ~= "sqlite" and "" or nil } do
      write(true)
      local failed = test(url)
      assert.matches(options.reason or letter.reason, failed.out .. failed.err, 1, true)
      assert.equal(1, failed.code)
      write(false)
      local fixed = test(url)
      assert.matches("1 success / 0 failures / 0 errors", fixed.out .. fixed.err, 1, true)
    end
    return spec
  end

  local COUNTER = [[return m.projection "it" { %s on = {
    Add = function(s) s.n = (s.n or 0) + 1 end,
    Bad = function(s, e, ctx)
      if BUG then error(table.concat({ s.n, e.id, e.position, e.sequence, e.occurred_at, math.random(1e6) }, " ")) end
    end } }]]

  describe("dead-letters export", function()
    it("reproduces the failure of a projection with its state", function()
      script = COUNTER:format "fields = { n = m.types.integer() },"
      run("other Add", "a Add", "a Add", "a Bad", "a Add")
      assert.not_matches("other", reproduces { check = "assert.same({ a = { n = 2 } }, host:read 'it')" })
      assert.equal(2, app:count "it")
      assert.matches("has not failed", app:fails(3, "dead-letters", "export", "5"))
      assert.matches("no undelivered", app:fails(1, "dead-letters", "export", "1"))
      assert.matches("position or id", app:fails(64, "dead-letters", "export"))
    end)

    it("recomputes a state that later messages have changed", function()
      script = COUNTER:format "on_error = 'dead_letter',"
      run("a Add", "a Bad", "a Add", "a Add")
      reproduces { check = "assert.equal(1, host:read('it', 'a').n)" }
    end)

    it("reproduces the failure of a key function", function()
      script = COUNTER:format "key = function() assert(not BUG, 'no key') return 'k' end,"
      run "a Add"
      reproduces { check = "assert.equal(1, host:read('it', 'k').n)" }
    end)

    it("includes the holder of a unique value", function()
      script = [[return m.projection "it" { fields = { desk = m.types.text { unique = true } },
        on = { Sat = function(s, e) s.desk = BUG and e.payload.desk or e.key end } }]]
      run('a Sat {"desk":"D1"}', 'b Sat {"desk":"D1"}')
      reproduces { native = true }
    end)

    it("includes the holder of a unique value that the handler computed", function()
      script = [[return m.projection "it" { fields = { desk = m.types.text { unique = true } },
        on = { Sat = function(s, e) s.desk = BUG and e.payload.desk:upper() or e.key end } }]]
      run('a Sat {"desk":"d-1"}', 'other Sat {"desk":"d-2"}')
      run 'b Sat {"desk":"d-1"}'
      reproduces { native = true }
      if database.name == "sqlite" or database.name == "hsqldb" then -- their errors do not quote the value
        assert.matches("--related", app:json("dead-letters", "export", "3", "--rows", "1").notes[1], 1, true)
      else
        assert.not_matches("other", reproduces { "--rows", "1", native = true })
      end
    end)

    it("follows foreign keys, but not shared parts of a composite key", function()
      app:write("t.sql", [[CREATE TABLE IF NOT EXISTS plans (name VARCHAR(20) PRIMARY KEY);
        CREATE TABLE IF NOT EXISTS bills (meter VARCHAR(20), period VARCHAR(20), PRIMARY KEY (meter, period));
        CREATE TABLE IF NOT EXISTS uses (meter VARCHAR(20), period VARCHAR(20), plan VARCHAR(20),
          PRIMARY KEY (meter, period));]])
      script = [[return m.sql_projection "it" { tables = "t.sql", on = {
        Use = function(e, ctx)
          ctx:execute("INSERT INTO plans VALUES (?)", e.key .. "-plan")
          for _, period in ipairs { "may", "june" } do
            ctx:execute("INSERT INTO uses VALUES (?, ?, ?)", e.key, period, e.key .. "-plan")
            ctx:execute("INSERT INTO bills VALUES (?, ?)", e.key, period)
          end
        end,
        Bad = function(e, ctx)
          assert(not BUG, #ctx:query("SELECT 1 FROM uses JOIN plans ON name = plan WHERE meter = ?", e.key) .. " uses")
        end } }]]
      run("a Use", "other Use", "a Bad")
      assert.not_matches("other", reproduces { "--rows", "1", reason = "2 uses" })
    end)

    it("includes the related rows of a SQL projection, and a named table", function()
      local serial = ({ sqlite = "INTEGER", mysql = "SERIAL" })[database.name] or "INT GENERATED ALWAYS AS IDENTITY"
      local bytes = database.name == "postgres" and "BYTEA" or "BLOB"
      local stored = database.jdbc and "" or "STORED"
      app:write("t.sql", ([[CREATE TABLE IF NOT EXISTS seen (id %s PRIMARY KEY, name VARCHAR(20) UNIQUE,
        big BIGINT, twice BIGINT GENERATED ALWAYS AS (big * 2) %s,
        day DATE, price DECIMAL(6, 2), open BOOLEAN, raw %s);]]):format(serial, stored, bytes))
      script = [[return m.sql_projection "it" { tables = "t.sql", on = { Saw = function(e, ctx)
        assert(ctx:query("SELECT v FROM outside")[1].v == 7)
        ctx:execute("INSERT INTO seen (name, big, day, price, open, raw) VALUES (?, ?, '2025-01-02', 1.5, TRUE, ?)",
          BUG and e.key or "new", 9007199254740993LL, m.bytes "\0\255")
      end } }]]
      app.db:value "CREATE TABLE outside (v INTEGER)"
      app.db:value "INSERT INTO outside VALUES (7)"
      run("a Saw", "other Saw", "a Saw")
      local spec = reproduces { "--rows", "1", "--table", "outside", native = true }
      assert.matches("9007199254740993LL", spec)
      assert.not_matches("other", spec)
    end)

    it("includes the read models and streams that a listener uses", function()
      script = [[return {
        m.projection "names" { on = { Named = function(s, e) s.name = e.payload.name end } },
        m.aggregate "t" { apply = { Named = function(s) s.named = true end, Go = function() end },
          commands = { poke = function(s) return m.reject(tostring(s.named)) end } },
        m.listener "it" { start = "beginning", on = { Go = function(e, ctx)
          local _, why = ctx:dispatch("t", e.payload.who, "poke", {})
          assert(not BUG, ctx:read("names", e.payload.who).name .. why .. ctx.delivery_id)
          ctx:emit("Done", {})
        end } } }]]
      run 'u Named {"name":"Ada"}'
      run 'a Go {"who":"u"}'
      assert.matches("Adatrue", reproduces { check = "assert.emitted(host, 'Done')" })
    end)

    it("lets the spec mock the HTTP calls of a listener", function()
      app:configure "http = { allow = { '127.0.0.1' } }"
      script = [[return m.listener "it" { start = "beginning", on = { Go = function(_, ctx)
        assert(not BUG) assert(ctx:http { url = "http://127.0.0.1/" }.body == "mocked") end } }]]
      run "a Go"
      local result = app:json("dead-letters", "export", "1")
      assert.matches("mock_http", result.notes[1])
      app:write("letter_spec.lua",
        (result.spec:gsub("host:reproduce", "host:mock_http('http://', { body = 'mocked' }) %0")))
      write(false)
      assert.matches("1 success", test("").out)
    end)

    local SAGA = [[return m.saga "it" { %s start = "beginning", id = function(e) return e.key end, starts = { "Go" },
      deadlines = { late = function() end },
      on = { Go = function(saga) saga.state.n = 41 saga:deadline("late", "1h") end,
        Bad = function(saga, e) assert(not BUG, e.topic .. saga.state.n) end } }]]

    it("includes the state and deadlines of a saga", function()
      script = SAGA:format ""
      run("a Go", "a Bad")
      reproduces { check = "assert.equal('late', host:call('deadlines.list').deadlines[1].name)" }
    end)

    it("supports a saga with several sources and its own table", function()
      app:configure "schema = { sagas = { it = 'it_sagas' } }"
      script = SAGA:format "source = { 'event-capture', 'event-store' },"
      run("a Go", "a Bad")
      assert.matches("it_sagas", reproduces { reason = "event-store41" })
    end)

    it("includes the saga that holds an associated value, even a computed one", function()
      script = [[return m.saga "it" { start = "beginning", id = function(e) return e.key end, starts = { "Sent" },
        associations = { label = { value = m.by "label", events = { "Scanned" } } },
        on = { Scanned = function() end,
          Sent = function(saga, e) saga:associate("label", BUG and "L-" .. e.payload.n or e.key) end } }]]
      run('a Sent {"n":1}', 'other Sent {"n":2}')
      run 'b Sent {"n":1}'
      assert.not_matches("other", reproduces())
      write(true)
      assert.matches("which belongs to saga 'a'", app:moontide("dead-letters", "debug", "3", { stdin = "q\n" }).out)
    end)

    it("includes the events that a decision selects", function()
      script = [[return { m.event_type "Booked" { tags = { "seat" } },
        m.decision "book" { query = function(args) return { tags = { seat = args.seat } } end,
          apply = { Booked = function(s) s.n = (s.n or 0) + 1 end },
          run = function(s) return m.reject("booked " .. (s.n or 0)) end },
        m.listener "it" { start = "beginning", on = { Go = function(e, ctx)
          local _, why = ctx:dispatch("book", e.payload)
          assert(not BUG, why)
        end } } }]]
      run('x Booked {"seat":"S"}', 'other Booked {"seat":"T"}', 'y Booked {"seat":"S"}', 'a Go {"seat":"S"}')
      assert.not_matches("other", reproduces { reason = "booked 2" })
    end)

    it("reproduces a reused command id, without the digests of other commands", function()
      app:configure "strict = true, on_error = 'dead_letter_key', retry = { attempts = 1 }"
      script = [[return { m.aggregate "u" { apply = { Poked = function() end },
          commands = { poke = function() return m.event("Poked", {}) end } },
        m.listener "it" { start = "beginning", on = { Go = function(e, ctx)
          ctx:dispatch("u", "a", "poke", { n = BUG and e.payload.n or 1 },
            { command_id = "00000000-0000-4000-8000-00000000000" .. e.payload.id })
        end } } }]]
      run('a Go {"id":1,"n":1}', 'a Go {"id":2,"n":1}', 'a Go {"id":2,"n":2}')
      assert.equal(1, select(2, reproduces():gsub("digest", "")))
    end)

    it("includes the steps of an orchestrated saga", function()
      script = [[return { m.publisher "out" { to = function() end },
        m.saga "it" { start = "beginning", id = function(e) return e.key end, starts = { "Go" }, steps = {
          { name = "one", to = "out", command = "One", succeeds = "Done", timeout = "1h", pivot = true },
          { name = "two", to = "out", command = "Two", retriable = true,
            message = function() assert(not BUG, "no address") return {} end } } } }]]
      run("a Go", "a Done")
      reproduces { check = "assert.published(host, 'out', 'Two')" }
    end)

    it("includes the results of a saga's calls", function()
      script = [[return m.saga "it" { start = "beginning", id = function(e) return e.key end, starts = { "Go" },
        cancels = { "Stop" }, steps = {
          { name = "pay", timeout = "1h", call = function() return "C-7" end, compensate = { call = function() end,
            message = function(saga) assert(not BUG, saga.results.pay) return {} end } },
          { name = "wait", timeout = "1h", call = function() return m.snooze "30m" end, compensate = false } } }]]
      run "a Go"
      run "a Stop"
      reproduces { reason = "C-7" }
    end)

    it("reproduces the failure of a route's map", function()
      script = [[return { m.publisher "out" { to = function() end },
        m.route "it" { to = "out", start = "beginning", map = function(e) assert(not BUG, e.key) return e end } }]]
      run "a Go"
      reproduces()
    end)

    it("keeps payload text as data", function()
      local text = "]]]==]'\"\\ .. os.exit(7) --\n\r\0\27[2J\194\1551 é %s"
      script = ([[return m.projection "it" { on = { Go = function(_, e)
        assert(e.payload.text == %q and e.payload.big == 9007199254740993LL, "changed")
        assert(not BUG, "intact\nos.exit(7)") end } }]]):format(text)
      run(("');os.exit(7)-- Go {\"big\":9007199254740993,\"text\":%s}"):format(application.json.encode(text)))
      assert.not_matches("[\27\r\155]", reproduces { reason = "intact" })
    end)

    for _, policy in ipairs { "dead_letter_key", "dead_letter" } do
      it("restores typed fields, also with secret names, after " .. policy, function()
        script = ([[local t = m.types return m.projection "it" { on_error = %q,
          fields = { token_price = t.decimal(6, 3), token_day = t.date(), token_at = t.timestamp(), token = t.uuid() },
          on = { Bad = function(s) assert(not BUG, s.token_price) end, Set = function(s, e)
            s.token_price, s.token_day, s.token_at = "-0.050", "2024-02-29", e.occurred_at
            s.token = "feedface-1111-4222-8333-444444444444" end } }]]):format(policy)
        run("a Set", "a Bad", "a Set")
        local spec = reproduces()
        assert.matches('token_price = "-0.050"', spec, 1, true)
        assert.not_matches("feedface", spec)
      end)
    end

    if database.name ~= "sqlite" then
      it("replays decimals that are too wide for SQLite #slow", function()
        script = [[return m.projection "it" { on_error = "dead_letter", fields = { n = m.types.decimal(30, 2) },
          on = { Bad = function(s) assert(not BUG, s.n) end,
            Add = function(s) s.n = m.decimal.add(s.n or 0, "1234567890123456789012.25") end } }]]
        run("a Add", "a Bad", "a Add")
        reproduces { native = true }
        assert.equal(1, app:json("diff", "it").tables[1].unchanged)
      end)
    end

    it("includes a stream with a computed id on request", function()
      script = [[return { m.aggregate "t" { apply = { Taken = function(s) s.taken = true end },
          commands = { take = function(s) assert(not (BUG and s.taken), "busy") return m.event("Taken", {}) end } },
        m.saga "it" { source = "event-capture", id = m.by "n", starts = { "Go" }, steps = {
          { name = "one", aggregate = "t", command = "take", pivot = true,
            id = function(saga) return "tank-" .. saga.id end } } } }]]
      app:ok("emit", { stdin = '{"type":"Go","payload":{"n":"3"}}' })
      run "tank-3 Taken"
      assert.matches("--related", app:json("dead-letters", "export", "1").notes[1], 1, true)
      reproduces { "--related", "tank-3" }
    end)

    it("masks nested and escaped secrets, but not their neighbors", function()
      script = [[return m.projection "it" { on = { Go = function(_, e) error(e.payload.password) end } }]]
      run([[a Go {"list":[{"token":"hidden1"},"kept1"],"secrets":{"a":["hidden2"],"b":"hidden3"},"c":"kept2",]]
        .. [["raw":"{\"token\":\"hidden-four\"}","password":"hidden\u00e4five"}]])
      local spec = app:ok("dead-letters", "export", "1")
      assert.not_matches("hidden", spec)
      assert.matches("kept1.*kept2", spec)
    end)

    it("masks secrets in the message, the state and the reason", function()
      script = [[return m.projection "it" { on = { Go = function(s, e)
        assert(not (BUG and s.copy), "refused " .. e.payload.Password)
        s.copy = m.config.api_token end } }]]
      run('a Go {"Password":""}', 'a Go {"again":"correct horse","Password":"correct horse","x-api-key":"pin"}')
      local spec = reproduces { reason = "refused ***" }
      for _, secret in ipairs { "horse", "configured-value", '"pin"', app.db.url } do
        assert.not_matches(secret, spec, 1, true)
      end
    end)
  end)
end)
