-- In each interleaving, one writer takes a position and another writer commits the next position first.
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"
local source = require "spec.support.source"

local LATE = "late: the row appeared after its position had been passed; retry it to apply it out of order, and set "
  .. "or raise the source's `settle` if this recurs"

local app
after_each(function() app:close() end)

dialect.only("postgres", function(database)
  describe("the mark of a source with a sequence", function()
    local function waits_for(writer)
      app:add { { "A", 3 } }
      local host = app:start "run"
      process.wait_until(function() return host:err():find "rows after a gap wait for the open transaction" end, 30)
      app:await("A", "1")
      local topic = app:topic()
      assert.same({ "holders", 1, 3 }, { topic.rule, topic.mark, topic["end"] })
      assert.matches("process " .. writer.said():match "session (%d+)", topic.held)
    end

    before_each(function()
      app = source.new(database)
      app:add { { "A", 1 } }
    end)

    it("waits for an open INSERT", function()
      local writer = app.shop:hold("BEGIN;" .. source.insert { { "A", 2 } })
      waits_for(writer)
      writer.commit()
      app:await("A", "1 2 3")
    end)

    it("waits for a transaction that has drawn a position and inserts it later", function()
      local writer = app.shop:hold "BEGIN; SELECT nextval('events_seq_seq');"
      waits_for(writer)
      writer.send(source.insert { { "A", 2, at = 2 } })
      writer.commit()
      app:await("A", "1 2 3")
    end)

    it("passes the gap of a rollback, although later writers are still open #slow", function()
      local writer = app.shop:hold("BEGIN;" .. source.insert { { "A", 2 } })
      waits_for(writer)
      app.shop:hold("BEGIN;" .. source.insert { { "A", 4 } })
      writer.release()
      app:await("A", "1 3")
    end)

    it("does not wait for a report that reads pg_sequences", function()
      app.shop:hold(("BEGIN READ ONLY; SELECT count(last_value) FROM pg_sequences WHERE schemaname = '%s';")
        :format(app.shop.schema))
      app.shop:execute "SELECT nextval('events_seq_seq')"
      app:add { { "A", 3 } }
      app:drain()
      assert.same({ A = "1 3" }, app:seen())
    end)

    it("waits briefly for a writer that has read pg_sequences, and reports its row if that is too short", function()
      local draw = ("BEGIN; SELECT count(last_value) FROM pg_sequences WHERE schemaname = '%s';")
        :format(app.shop.schema) .. "SELECT nextval('events_seq_seq');"
      -- After a server checkpoint, a logged nextval would give the transaction an id, like a write.
      app.shop:execute "ALTER SEQUENCE events_seq_seq SET UNLOGGED"
      local host = app:start "run"
      app:await("A", "1")
      local writer = app.shop:hold(draw)
      app:add { { "A", 3 } }
      process.pause(700) -- longer than a poll, and much shorter than the wait
      writer.send(source.insert { { "A", 2, at = 2 } })
      writer.commit()
      app:await("A", "1 2 3")
      writer = app.shop:hold(draw)
      app:add { { "A", 5 } }
      app:await("A", "1 2 3 5")
      host:signal "TERM"
      host:wait()
      writer.send(source.insert { { "A", 4, at = 4 } })
      writer.commit()
      app:moontide("run", "--until-idle")
      assert.same({ "4 " .. LATE }, app:letters())
    end)

    it("makes a dead letter of a position from an earlier transaction, under settle", function()
      app:declare(app.fields .. 'settle = "50ms"')
      app.shop:execute "SELECT nextval('events_seq_seq')"
      app:add { { "A", 3 } }
      app:drain()
      app:add { { "A", 2, at = 2 } }
      app:moontide("run", "--until-idle")
      assert.same({ "2 " .. LATE }, app:letters())
      assert.same({ A = "1 3" }, app:seen())
    end)

    it("does not start a listener at the end before the mark is there #slow", function()
      app:declare(app.fields, [[moontide.listener "new" { source = "table:shop", start = "now",
        on = { Added = function(event, ctx) ctx:emit("heard", event.payload) end } }]])
      local writer = app.shop:hold("BEGIN;" .. source.insert { { "A", 2 } })
      app:add { { "A", 3 } }
      app:drain()
      writer.release()
      app:drain()
      app:add { { "A", 4 } }
      app:drain()
      local heard = app:events("--topic", "event-capture")
      assert.same({ 1, 4 }, { #heard, heard[1].payload.n })
    end)

    it("refuses a sequence that hands out positions ahead, and a view without one #slow", function()
      local function refused(sql, pattern)
        app.shop:execute(sql)
        assert.matches(pattern, app:moontide("run", "--until-idle").err)
      end
      refused("ALTER SEQUENCE events_seq_seq CACHE 5", "has INCREMENT 1 CACHE 5.*no waiting time")
      refused("ALTER SEQUENCE events_seq_seq CACHE 1 INCREMENT 50", "has INCREMENT 50 CACHE 1.*no waiting time")
      refused([[ALTER SEQUENCE events_seq_seq INCREMENT 1; ALTER TABLE events RENAME TO stored;
        CREATE VIEW events AS SELECT * FROM stored]], "has no sequence of its own.*settle")
      app:declare(app.fields .. 'sequence = "events_seq_seq"')
      app:drain()
      assert.same({ A = "1" }, app:seen())
    end)

    it("needs only SELECT, for a role that cannot write #slow", function()
      local role = app.shop.schema .. "_reader"
      app.shop:execute((([[CREATE ROLE @ LOGIN PASSWORD 'only-reads';
        ALTER ROLE @ SET default_transaction_read_only = on;
        GRANT USAGE ON SCHEMA %s TO @; GRANT SELECT ON events TO @]]):format(app.shop.schema):gsub("@", role)))
      app:on_close(function() app.shop:execute(("DROP OWNED BY %s; DROP ROLE %s"):format(role, role)) end)
      app:configure(("databases = { shop = %q }"):format(app.shop.url .. "&password=only-reads&user=" .. role))
      local writer = app.shop:hold("BEGIN;" .. source.insert { { "A", 2 } })
      app:add { { "A", 3 } }
      app:drain()
      assert.same({ A = "1" }, app:seen())
      writer.commit()
      app:drain()
      assert.same({ A = "1 2 3" }, app:seen())
      assert.not_matches("only%-reads", app:ok "check")
    end)
  end)
end)

dialect.each(function(database)
  it("late rows are found among many gaps in a table without an index", function()
    app = source.new(database, { rule = "ordered = true" })
    app.shop:execute "DROP TABLE events; CREATE TABLE events (seq INT, stream VARCHAR(9), kind VARCHAR(9), body TEXT)"
    local rows = {}
    for n = 1, 110 do rows[n] = { "A", n, at = 3 * n } end
    app:add(rows)
    app:drain()
    app:add { { "A", 0, at = 329 }, { "A", 0, at = 1 }, { "A", 0, at = 100 } }
    app:moontide("run", "--until-idle")
    assert.same({ "1 " .. LATE, "100 " .. LATE, "329 " .. LATE }, app:letters())
  end)

  for name, last in pairs { near = 5, distant = 5000000 } do
    it(("a row in a passed gap is a dead letter without settle, with %s positions"):format(name), function()
      app = source.new(database, { rule = source.kind(database) == "postgres" and "" or "ordered = true" })
      app:add { { "A", 1 }, { "A", 0, type = "'Other'" }, { "A", 3 }, { "A", 5, at = last } }
      app:drain()
      assert.equal("1", app.db:value "SELECT count(DISTINCT first_position) FROM MOONTIDE_SOURCE_GAPS")
      app:add { { "A", 4, at = last - 1 } }
      app:moontide("run", "--until-idle")
      assert.same({ { last - 1 .. " " .. LATE }, { A = "1 3 5" } }, { app:letters(), app:seen() })
    end)
  end
end)

dialect.only("mysql", function(database)
  it("an auto-increment column needs settle", function()
    app = source.new(database, { rule = "" })
    assert.matches('set settle = "5s"', app:moontide("run", "--until-idle").err)
  end)
end)

dialect.servers(function(database)
  describe("a source with settle", function()
    it("waits for a row that commits in time #slow", function()
      app = source.new(database, { rule = 'settle = "1h"' })
      app:add { { "A", 1 } }
      local writer = app.shop:hold("BEGIN;" .. source.insert { { "A", 2 } })
      app:add { { "A", 3 } }
      app:start "run"
      app:await("A", "1")
      writer.commit()
      app:await("A", "1 2 3")
    end)

    it("records a late row once, for the consumers that missed it", function()
      local by_key = source.SEEN:format 'key = function(event) return event.key, "all" end,':gsub('"seen"', '"keyed"')
      app = source.new(database, { host = database, rule = 'settle = "50ms"', config = "workers = 2",
        others = source.SEEN:format "" .. "," .. by_key .. "," .. source.SEEN:format "":gsub('"seen"', '"paused"') })
      app:add { { "A", 1 } }
      app:drain()
      app:ok("pause", "paused")
      local writer = app.shop:hold("BEGIN;" .. source.insert { { "A", 2 }, { "A", 0, type = "'Other'" } })
      app:add { { "B", 0, type = "'Other'" } }
      app:moontide("run", "--until-idle")
      writer.commit()
      app:add { { "A", 5 } }
      app:ok("resume", "paused")
      app:start "run"
      process.wait_until(function()
        return app:count "MOONTIDE_SOURCE_GAPS" == 0 and app:seen("paused").A == "1 2 5"
      end, 30)
      app:await("A", "1 5")
      assert.same({ "2 " .. LATE }, app:letters())
      app:ok("dead-letters", "retry", "--all")
      process.wait_until(function() return #app:letters() == 0 end, 30)
      assert.same({ A = "1 5 2" }, app:seen())
      assert.same({ A = "1 5 2", all = "1 5 2" }, app:seen "keyed")
      assert.same({ A = "1 2 5" }, app:seen "paused")
    end)

    it("stops searching a gap after 24 hours", function()
      app = source.new(database, { rule = 'settle = "50ms"' })
      app:add { { "A", 1 }, { "A", 3, at = 3 }, { "A", 5, at = 5 } }
      app:drain()
      app.db:execute [[UPDATE MOONTIDE_SOURCE_GAPS SET passed_at = '2020-01-01T00:00:00.000000Z'
        WHERE first_position = 2]]
      app:drain()
      app:add { { "A", 2, at = 2 }, { "A", 4, at = 4 } }
      app:moontide("run", "--until-idle")
      assert.same({ "4 " .. LATE }, app:letters())
    end)

    it("has no dead letter for a late row that a rebuild has applied #slow", function()
      app = source.new(database, { rule = 'settle = "50ms"' })
      app:add { { "A", 1 }, { "A", 3, at = 3 } }
      app:drain()
      app:add { { "A", 2, at = 2 } }
      app:ok("rebuild", "seen")
      app:drain()
      assert.same({ A = "1 2 3" }, app:seen())
      assert.same({}, app:letters())
    end)
  end)

  it("a source that hangs does not delay other consumers, or the host's exit #slow", function()
    app = source.new(database, { others = source.SEEN:format "" .. [[,
      moontide.projection "own" { on = { ["thing.Happened"] = function(state) state.n = { 1 } end } }]] })
    local own = app.db
    app.db = app.shop -- the proxy goes in front of app.db
    local front = proxy.start(app, {})
    app.db = own
    app:configure(("databases = { shop = %q }"):format(front.url))
    app:add { { "A", 1 } }
    local host = app:start "run"
    app:await("A", "1")
    front.process:signal "STOP"
    finally(function() front.process:signal "CONT" end)
    app:add { { "A", 2 } }
    assert.matches("does not answer", app:topic().error)
    app:append { {} }
    process.wait_until(function() return app:seen("own")["A-1"] end, 30)
    assert.not_matches("stalled", host:err()) -- the read was still pending
    assert.same({ A = "1" }, app:seen())
    host:signal "TERM"
    assert.equal(0, host:wait(30).code)
  end)
end)

dialect.only("postgres", function(database)
  it("a source that hangs does not occupy the threads of the HTTP server #slow", function()
    app = source.new(database)
    local own = app.db
    app.db = app.shop -- the proxy goes in front of app.db
    local front = proxy.start(app, {})
    app.db = own
    app:configure(("databases = { shop = %q }"):format(front.url))
    app:add { { "A", 1 } }
    local api, page, blocked = http.serve(app), "/v1/events?topic=table:shop", {}
    app:await("A", "1")
    front.process:signal "STOP"
    finally(function() front.process:signal "CONT" end)
    for i = 1, 20 do blocked[i] = api:send("GET", page) end
    assert.equal(200, api:get("/v1/read-models/seen/A").code)
    for _, connection in ipairs(blocked) do assert.equal(503, connection:response().code) end
    front.process:signal "CONT"
    process.wait_until(function() return api:get(page).code == 200 end, 60)
    assert.matches("^9223372036854775807%.1%.", api:get(page .. "&after=9223372036854775807").json.cursor)
    api:stop()
  end)
end)
