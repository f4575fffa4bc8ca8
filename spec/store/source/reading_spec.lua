local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local source = require "spec.support.source"

dialect.each(function(database)
  describe("a source", function()
    local app
    local slow_on_servers = database.name == "sqlite" and "" or " #slow"
    after_each(function() app:close() end)

    it("is applied once and in order, and works with the tools", function()
      app = source.new(database, { host = database, config = "batch = 2" })
      app:add { { "A", 1 }, { "B", 2 }, { "A", 3, type = "'Other'" }, { "A", 4, at = 7 } }
      app:drain()
      app:add { { "B", 5, at = 8 } }
      local topic, report = app:topic()
      assert.same({ 8, 1 }, { topic["end"], report.consumers[1].lag.messages })
      app:drain()
      assert.same({ A = "1 4", B = "2 5" }, app:seen())
      assert.same({ 1, 2, 3, 7, 8 }, app:positions("--topic", "table:shop"))
      assert.same({ 2, 8 }, app:positions("--topic", "table:shop", "--key", "B", "--type", "Added"))
      app:ok("diff", "seen")
      app.shop:execute [[UPDATE events SET body = '{"n":9}' WHERE seq <= 2]]
      app:expect(2, "diff", "seen")
      app:ok("rebuild", "seen", "--key", "A")
      assert.same({ A = "9 4", B = "2 5" }, app:seen())
      assert.matches("has no time", app:moontide("read", "seen", "B", "--at", "2001-01-01T00:00:00Z").err)
      local entries = app:json("read", "seen", "B", "--history").entries
      assert.same({ 2, 2, 8 }, { #entries, entries[1].event.position, entries[2].event.position })
      assert.equal(4, app:json("rebuild", "seen", "--key", "A", "--key", "B").messages)
      assert.same({ A = "9 4", B = "9 5" }, app:seen())
      app:ok("rebuild", "seen")
      app:drain()
      assert.same({ A = "9 4", B = "9 5" }, app:seen())
    end)

    it("makes a bad row a dead letter, and reads it again for a retry" .. slow_on_servers, function()
      app = source.new(database)
      app:add { { "A", 1 }, { "A", payload = "'<n/>'" }, { nil, 3 }, { ("k"):rep(256), 4 }, { "A", 5, type = "NULL" },
        { "A", payload = "NULL" }, { "A", 7 } }
      app:moontide("run", "--until-idle")
      assert.same({ A = "1 7" }, app:seen())
      local letters = app:letters()
      assert.matches("^2 row: the row's payload is not JSON", table.remove(letters, 1))
      assert.same({ "3 row: the row's key is NULL", "4 row: the row's key has more than 255 characters",
        "5 row: the row's type is NULL", "6 row: the row's payload is NULL" }, letters)
      assert.equal("<n/>", app:events("--topic", "table:shop")[2].payload)
      app.shop:execute [[UPDATE events SET body = '{"n":2}' WHERE seq = 2; UPDATE events SET stream = 'B' WHERE seq = 3;
        UPDATE events SET kind = 'Other' WHERE seq = 5; DELETE FROM events WHERE seq = 6]]
      app:ok("dead-letters", "retry", "--consumer", "seen", "--all")
      app:moontide("run", "--until-idle")
      assert.same({ A = "1 7 2", B = "3" }, app:seen())
      assert.same({ "4 row: the row's key has more than 255 characters", "6 row: the source no longer has this event" },
        app:letters())
    end)

    it("halts its consumers for good when it was restored, until they are rebuilt", function()
      app = source.new(database)
      app:add { { "A", 1 }, { "A", 2 }, { "A", 3 } }
      app:drain()
      app.shop:execute "DELETE FROM events WHERE seq = 3"
      if not (database.oracle or database.jdbc) then app:drain() end -- their next auto-increment value is unknown
      app.shop:execute(({
        sqlite = "UPDATE sqlite_sequence SET seq = 2",
        postgres = "SELECT setval('events_seq_seq', 2)",
        mysql = "ALTER TABLE events AUTO_INCREMENT = 3",
      })[source.kind(database)] or "ALTER TABLE events ALTER COLUMN seq RESTART WITH 3")
      assert.matches("MISSING_HISTORY: table:shop was restored", app:moontide("run", "--until-idle").err)
      assert.matches("table:shop was restored from an older copy", app:moontide("status").out)
      app:add { { "A", 4 }, { "A", 5 } }
      assert.not_equal(0, app:moontide("run", "--until-idle").code)
      assert.same({ A = "1 2 3" }, app:seen())
      app:ok("rebuild", "seen")
      app:drain()
      assert.same({ A = "1 2 4 5" }, app:seen())
    end)

    it("notices deleted history #slow", function()
      app = source.new(database)
      app:add { { "A", 1, at = 5 }, { "A", 2, at = 6 } }
      app:drain()
      app:add { { "A", 3, at = 7 }, { "A", 4, at = 8 } }
      app.shop:execute "DELETE FROM events WHERE seq <= 7"
      assert.matches("deleted its messages up to position 7.*%-%-force", app:moontide("rebuild", "seen").err)
      assert.matches("MISSING_HISTORY", app:moontide("run", "--until-idle").err)
      assert.same({ A = "1 2" }, app:seen())
      app:ok("resume", "seen", "--accept")
      app:drain()
      assert.same({ A = "1 2 4" }, app:seen())
      app:ok("rebuild", "seen", "--force")
      app:drain()
      assert.same({ A = "4" }, app:seen())
    end)

    it("serves listeners, sagas and routes, in the host's own database #slow", function()
      app = source.new(database, { config = "outbox = { relay = true }" })
      app.db = app.shop
      app:configure "outbox = { relay = true }"
      app:add { { "A", 1 } }
      app:declare(app.fields:gsub('database = "shop",', "") .. app.rule, [[
        moontide.listener "new" { source = "table:shop", start = "now",
          on = { Added = function(event, ctx) ctx:emit("heard", event.payload) end } },
        moontide.saga "each" { source = "table:shop", id = function(event) return event.key end, starts = { "Added" },
          on = { Added = function(saga, event, ctx) ctx:emit("began", event.payload); saga:complete() end } },
        moontide.publisher "out" { to = "stdout" },
        moontide.route "all" { source = "table:shop", to = "out", start = "beginning" }]])
      local out = app:drain()
      app:add { { "B", 2 } }
      out = out .. app:drain()
      local emitted = {}
      for i, event in ipairs(app:events("--topic", "event-capture")) do emitted[i] = event.type .. event.payload.n end
      table.sort(emitted)
      assert.same({ "began1", "began2", "heard2" }, emitted)
      assert.matches('"n":1.*"n":2', out)
    end)

    it("sends a corrected row without a key to a route #slow", function()
      app = source.new(database, { config = "outbox = { relay = true }" })
      local function declare(map)
        app:declare(app.fields:gsub('"stream"', "false") .. app.rule .. ("map = function(row) %s end"):format(map), [[
          moontide.publisher "out" { to = "stdout" },
          moontide.route "all" { source = "table:shop", to = "out", start = "beginning" }]])
      end
      declare [[assert(row.position ~= 1); return row]]
      app:add { { "A", 1 }, { "A", payload = "'<n/>'" }, { "A", 3 } }
      assert.matches('^[^\n]*"n":3[^\n]*\n[^{]*$', app:moontide("run", "--until-idle").out)
      assert.equal(2, #app:letters())
      declare [[return { payload = { n = row.position } }]]
      app:ok("dead-letters", "retry", "--all")
      local out = app:drain()
      assert.same({ 1, 1 }, { select(2, out:gsub('"n":1', "")), select(2, out:gsub('"n":2', "")) })
    end)

    it("is read promptly although its positions are far apart" .. slow_on_servers, function()
      app = source.new(database, { rule = "ordered = true" })
      app:add { { "A", 1, at = "1870000000000000000" }, { "A", 0, at = "1870000004194304000", type = "'Other'" },
        { "A", 2, at = "1870000008388608000" } }
      app:drain()
      assert.same({ A = "1 2" }, app:seen())
      app:ok("diff", "seen")
    end)

    it("counts a long backlog in its database #slow", function()
      app = source.new(database)
      app:drain()
      app:add { { "A", 1 }, { "A", 2, type = "'Other'" }, { "A", 3, at = 500000 } }
      assert.equal(2, select(2, app:topic()).consumers[1].lag.messages)
    end)

    it("counts the attempts of a row that kills its worker #slow", function()
      app = source.new(database, { config = 'retry = { attempts = 2, delay = "10ms" }, grants = { "ffi" }', others = [[
        moontide.projection "seen" { source = "table:shop", on_error = "dead_letter",
          on = { Added = function(state, event)
            if event.payload.n == 2 then require("ffi").cast("int *", 0)[0] = 1 end
            state.n = { event.payload.n }
          end } }]] })
      app:add { { "A", 1 }, { "B", 2 }, { "A", 3 } }
      app:start "run"
      app:await("A", "3")
      process.wait_until(function()
        return app.db:value "SELECT status || failure_count FROM CONSUMER_UNDELIVERED_MESSAGES" == "DEAD_LETTER2"
      end, 30)
      assert.matches("^2 crash", app:letters()[1])
    end)

    it("follows a reload, and serves a side-by-side rebuild, a waiting read and an export #slow", function()
      app = source.new(database)
      app:add { { "A", 1 } }
      app:start "run"
      app:await("A", "1")
      app:declare(app.fields .. app.rule .. "map = function(row) return { payload = { n = row.position * 10 } } end")
      app:ok "reload"
      app:add { { "A", 2 } }
      assert.matches("%[1,20%]", app:ok("read", "seen", "A", "--json", "--wait", "table:shop:2"))
      app:ok("rebuild", "seen", "--side-by-side", "--wait")
      app:await("A", "10 20")
      assert.matches("%[10,20%]", app:ok("read", "seen", "A", "--json", "--materialize"))
      app:declare(app.fields .. app.rule, (source.SEEN:format 'on_error = "dead_letter",'
        :gsub("event.payload.n end", "event.payload.n.x end")))
      app:ok "reload"
      app:add { { "B", 3 } }
      process.wait_until(function() return app:letters()[1] end, 30)
      app:write("spec/failure_spec.lua", app:ok("dead-letters", "export", "3"))
      assert.matches("attempt to index field 'n'", app:moontide("test").out)
    end)

    it("stalls only its own consumers while it cannot be read, without using attempts #slow", function()
      app = source.new(database, { others = source.SEEN:format "" .. [[,
        moontide.projection "own" { on = { ["thing.Happened"] = function(state) state.n = { 1 } end } }]] })
      app:add { { "A", 1 } }
      local host = app:start "run"
      app:await("A", "1")
      app.shop:execute "ALTER TABLE events RENAME TO moved"
      process.wait_until(function() return host:err():find "is stalled: source 'shop': .* no table" end, 30)
      local topic, report = app:topic()
      assert.matches("has no table events", topic.error)
      assert.matches("source_unreadable", application.json.encode(report))
      app:append { {} }
      process.wait_until(function() return app:seen("own")["A-1"] end, 30)
      app.shop:execute "ALTER TABLE moved RENAME TO events"
      app:add { { "A", 2 } }
      app:await("A", "1 2")
      assert.same({}, app:letters())
    end)
  end)
end)

dialect.only("postgres", function(database)
  it("a row that moves between the tables of a source is read once", function()
    local app = source.new(database)
    finally(function() app:close() end)
    app:drain()
    app:add { { "A", 1 }, { "A", 2 } }
    -- Reading a payload of `live` blocks on the lock. Row 1 meanwhile leaves `archive`, which is still to be read.
    -- A function that is not STABLE would also block the earlier queries, which read only positions.
    app.shop:execute [[CREATE TABLE archive (LIKE events); INSERT INTO archive SELECT * FROM events WHERE seq = 1;
      DELETE FROM events WHERE seq = 1;
      CREATE FUNCTION held(body text) RETURNS text STABLE LANGUAGE plpgsql
        AS 'BEGIN PERFORM pg_advisory_xact_lock_shared(4747); RETURN body; END';
      CREATE VIEW live AS SELECT seq, stream, kind, held(body) AS body FROM events]]
    app:declare((app.fields:gsub('"events"', '{ "live", "archive" }')) .. "ordered = true")
    -- The anchor also reads payloads, so this row keeps it away from row 2.
    app.shop:execute [[INSERT INTO archive VALUES (100, 'B', 'Added', '{}')]]
    local mover = app.shop:hold "BEGIN; SELECT pg_advisory_xact_lock(4747);"
    local reader = app:start("events", "--topic", "table:shop", "--json")
    process.wait_until(mover.blocks, 30)
    mover.send "INSERT INTO events SELECT * FROM archive; DELETE FROM archive;"
    mover.commit()
    assert.matches('"n":1.*"n":2', reader:wait(30).out)
  end)
end)
