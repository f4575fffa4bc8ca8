-- Archives: files, failures, and the features that they meet. scripts/model and the simulator check random histories.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local lfs = require "lfs"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"

local THING = [[moontide.aggregate "spec.thing" { closes = true, snapshot = { every = 1 },
  commands = { touch = function() return moontide.event "thing.Happened" end },
  apply = { ["thing.Happened"] = function() end, Named = function() end } }]]
local COUNTS = [[moontide.projection "counts" { aggregates = { "spec.thing" },
  fields = { n = moontide.types.integer() },
  on = { ["thing.Happened"] = function(state) state.n = (state.n or 0) + 1 end } }]]
local TOTAL = COUNTS:gsub('"counts" {', '"total" { key = function() return "all" end,')
local NAMED = [[moontide.event_type "Named" { tags = { "person" }, archive = true,
  personal = { subject = "person", erase = { name = "(erased)" } } }]]
local ID = "0190f1d2-0000-7000-8000-00000000000a"
local ODD = { id = ID, payload = '{ "big": 1.10e400,\t"é": "\\u0000" }', metadata = '{"a": 1}', revision = 2,
  occurred_at = "1969-12-31T23:59:59.000001Z" }

dialect.each(function(database)
  describe("an archive", function()
    local app

    local function declare(...)
      local list = table.concat({ ... }, ",")
      app:write("handlers/a.lua", 'local moontide = require "moontide"\nreturn { ' .. list .. " }")
    end
    local function run() app:ok("run", "--until-idle") end
    local function archive(code, name, ...)
      return app:expect(code, "archive", "--closed-before", "1ms", "--to", name or "a", ...)
    end
    local function restore(code, name, ...) return app:expect(code, "archive", "--restore", name or "a", ...) end
    local function state() return app.db:value "SELECT state FROM MOONTIDE_ARCHIVES" end
    local function files()
      local names = {}
      for name in lfs.dir(app:file ".") do names[#names + 1] = name:match "^a$" or name:match "partial$" end
      return table.concat(names, " ")
    end

    -- Closes A-1 with these events after its first one. B stays open.
    local function fill(events)
      local list = { {}, { aggregate_id = "B" } }
      for _, event in ipairs(events or { ODD, {} }) do list[#list + 1] = event end
      list[#list + 1] = { type = "stream.Closed" }
      app:append(list)
      run()
    end
    local function many(count)
      local list = {}
      for i = 1, count do list[i] = { payload = ('"%s"'):format(("x"):rep(100)) } end
      return list
    end

    before_each(function()
      app = application.new { database = database }
      declare(THING, COUNTS)
    end)
    after_each(function() app:close() end)

    it("restores every byte and position, and each command can be given twice", function()
      fill()
      local before = app:ok("events", "--json")
      assert.matches("dry run: would archive 1 stream with 4 events", archive(0, "a", "--dry-run").out)
      assert.equal("", files())
      assert.matches("archived 1 stream with 4 events", archive(0).out)
      assert.equal(3, app:count())
      assert.matches("already archived", archive(0).out)
      assert.matches("no stream qualifies", archive(0, "b").out)
      assert.matches("spec.thing +0 +1\n.*/a +archived +1", app:ok "status")
      assert.matches("is intact", restore(0, "a", "--dry-run").out)
      assert.matches("restored 1 stream", restore(0).out)
      assert.matches("already restored", restore(0).out)
      assert.equal(before, app:ok("events", "--json"))
      run()
      assert.equal("3", app.db:value "SELECT n FROM counts WHERE read_model_id = 'A-1'")
    end)

    it("reports the streams that wait because the name is that of a finished file", function()
      fill()
      archive(0)
      assert.is_nil(app:json("archive", "--closed-before", "1ms", "--to", "a").waiting.name)
      app:append { { aggregate_id = "B", type = "stream.Closed" } }
      run()
      assert.matches("left out 1 stream because a finished file is never extended", archive(0).err)
      assert.equal(1, app:json("archive", "--closed-before", "1ms", "--to", "a").waiting.name)
      assert.matches("archived 1 stream", archive(0, "b").out)
    end)

    it("leaves out the streams that are still needed, and deletes snapshots", function()
      declare(THING, [[moontide.listener "picky" { start = "beginning", on_error = "dead_letter",
        on = { Named = function() error "no" end } }]])
      app:append { { aggregate_id = "failed", type = "Named" }, { aggregate_id = "new" },
        { aggregate_id = "unread" }, {} }
      app:ok("command", "spec.thing", "A-1", "touch")
      app:append { { type = "stream.Closed", occurred_at = "2020-01-01T00:00:00Z" },
        { aggregate_id = "failed", type = "stream.Closed", occurred_at = "2020-01-01T00:00:00Z" },
        { aggregate_id = "new", type = "stream.Closed" } }
      app:moontide("run", "--until-idle")
      app:append { { aggregate_id = "unread", type = "stream.Closed", occurred_at = "2020-01-01T00:00:00Z" } }
      assert.same({ recent = 1, unread = 1, subscriber = "picky", undelivered = 1, commands = 1, continued = 0 },
        app:json("archive", "--closed-before", "1h", "--to", "a").waiting)
      assert.equal(1, app:count "AGGREGATE_SNAPSHOTS")
      app.db:execute "DELETE FROM COMMAND_RESULTS"
      assert.equal(1, app:json("archive", "--closed-before", "1h", "--to", "a").streams)
      assert.equal(0, app:count "AGGREGATE_SNAPSHOTS")
      assert.matches("is closed", app:fails(3, "command", "spec.thing", "A-1", "touch"))
      app:ok("dead-letters", "delete", "--all")
      app:append { { aggregate_id = "C" }, { aggregate_id = "C", type = "Named" },
        { aggregate_id = "C", type = "stream.Closed" } }
      app:moontide("run", "--until-idle")
      app:ok("dead-letters", "delete", "--all")
      archive(0, "b")
      app:ok("pause", "picky")
      local host = require("moontide.testing").host { app = app:file ".", database = app.db.url }
      local _, problem = pcall(host.call, host, "consumers.seek", { consumer = "picky", position = 0 })
      host:close()
      assert.matches("cannot go back that far", problem)
    end)

    it("still recognizes a repeated import, and a reused id", function()
      fill()
      archive(0)
      declare(COUNTS)
      app:ok("deploy", "--accept")
      assert.equal(1, app:append { ODD }.repeated)
      assert.matches("different payload", app:refuses({ { id = ID, revision = 2 } }, 3))
      declare(THING, COUNTS)
      app:ok("deploy")
      assert.matches("different stream", app:refuses({ { id = ID, aggregate_id = "B" } }, 3))
    end)

    it("never overwrites a file, and refuses a damaged or foreign one", function()
      fill()
      app:write("taken", "mine")
      assert.matches("never overwritten", archive(3, "taken").err)
      assert.matches("not a Moontide archive", restore(3, "taken").err)
      assert.matches("must be a regular file", restore(3, "handlers").err)
      assert.matches("cannot create", archive(1, "absent/a", "--dry-run").err)
      archive(0)
      local whole = app:read "a"
      for text, problem in pairs {
        [whole:sub(1, -20)] = "damaged", [whole:gsub("1%.10e400", "1.11e400")] = "does not match its digest",
        [whole .. "\n"] = "damaged", [whole:gsub("archive 1", "archive 2")] = "newer release",
        [whole:gsub("\n", "\r\n")] = "line endings", [""] = "ends too early",
      } do
        app:write("copy", text)
        assert.matches(problem, restore(3, "copy").err)
      end
      local other = application.new { database = database, handlers = { ["a.lua"] = app:read "handlers/a.lua" } }
      finally(function() other:close() end)
      other:ok("run", "--until-idle")
      assert.matches("another database", other:fails(3, "archive", "--restore", app:file "a"))
      assert.equal("archived 3", state() .. " " .. app:count())
      assert(os.rename(app:file "a", app:file "moved"))
      assert.matches("earlier archive is recorded", archive(3).err)
      restore(0, "moved")
    end)

    it("continues an interrupted deletion or restore, and counts as archived meanwhile", function()
      local function obstruct(when)
        local only = (when == "DELETE" and "OLD" or "NEW") .. ".sequence_no = 550"
        for _, sql in ipairs(database:trigger { name = "halts", on = "EVENT_STORE", at = "AFTER " .. when,
          only = only, fails = "no" }) do
          app.db:client(database.name == "mysql" and "DELIMITER //\n" .. sql .. "//" or sql .. ";")
        end
      end
      fill(many(600))
      obstruct "DELETE"
      assert.matches("run the command again", archive(1).err)
      assert.equal("deleting 104", state() .. " " .. app:count())
      assert.matches("is unfinished", app:ok "status")
      app.db:execute(database:drop_trigger "halts")
      assert.matches("first finished the interrupted archive", archive(0, "b").out)
      obstruct "INSERT"
      assert.matches("count as archived", restore(1).err)
      assert.matches("archived in", app:fails(3, "state", "spec.thing", "A-1"))
      assert.matches("restore of .* is unfinished", archive(3, "b").err)
      app.db:execute(database:drop_trigger "halts")
      restore(0)
      assert.equal(603, app:count())
    end)

    it("keeps the rows of a projection by stream, unless they are lost or its shape changes", function()
      declare(THING, COUNTS, TOTAL)
      fill()
      assert.matches("a rebuild of total needs this file", archive(0).err)
      declare(THING, (COUNTS:gsub("+ 1", "+ 10")), TOTAL)
      app:ok("rebuild", "counts")
      assert.matches("is reading past", restore(3).err)
      run()
      assert.equal("3\n10", app.db:value "SELECT n FROM counts ORDER BY read_model_id")
      assert.matches("'counts' did not recompute the rows of archived streams: 1", app:ok "status")
      for _, words in ipairs {
        { "rebuild", "total" }, { "rebuild", "total", "--side-by-side" }, { "rebuild", "counts", "--key", "A-1" },
        { "diff", "counts" }, { "read", "counts", "A-1", "--at", "9" }, { "read", "total", "all", "--materialize" },
      } do
        assert.matches("archived in .*/a; restore", app:fails(3, unpack(words)))
      end
      app:ok("rebuild", "counts", "--key", "B")
      app:ok("diff", "counts", "--partial")
      declare(THING, (COUNTS:gsub("integer%(%)", "double()")), TOTAL)
      assert.matches("shape changed", app:fails(3, "rebuild", "counts"))
      declare(THING, COUNTS, TOTAL)
      app.db:execute "DELETE FROM counts"
      assert.matches("missing from its table", app:fails(3, "rebuild", "counts"))
    end)

    it("halts a new consumer until its file is restored, and refuses a new tag", function()
      fill()
      archive(0)
      declare(THING, COUNTS, 'moontide.event_type "thing.Happened" { tags = { "seat" } }')
      assert.matches("lacks archive = true", app:fails(3, "run", "--until-idle"))
      assert.matches("lacks archive = true", app:fails(3, "tags", "index"))
      declare(THING, COUNTS, TOTAL)
      assert.matches("'total' cannot start at the beginning", app:expect(3, "plan").out)
      assert.matches("archived in.*plan/archived", app:fails(3, "run", "--until-idle"))
      app:ok("deploy", "--accept")
      assert.matches("MISSING_HISTORY.*archived in", app:moontide("run", "--until-idle").err)
      restore(0)
      app:ok("resume", "total", "--accept")
      run()
      assert.equal("4", app.db:value "SELECT n FROM total")
      assert.equal(0, app:count "CONSUMER_CHECKPOINTS WHERE incomplete_through > 0")
    end)

    it("keeps an erasure incomplete, and applies it in the restore", function()
      local function named(id, person)
        local payload = ('{"person":"%s","name":"Mr %s"}'):format(person, person)
        return { aggregate_id = id, type = "Named", payload = payload }
      end
      declare(THING, NAMED)
      fill { named("A-1", "Ash"), named("B", "Birch") }
      archive(0)
      assert.is_true(app:json("forget", "Birch").complete)
      assert.matches("restore each file.*/a", app:expect(3, "forget", "Ash").out)
      app:expect(1, "forget", "Ash", "--force")
      assert.matches("erased 1 event", restore(0).err)
      assert.not_matches("Mr ", app:ok("events", "--json"))
      assert.equal(1, #app:events("--tag", "person=Ash"))
      app:ok("forget", "--resume")
      assert.equal(0, app:count "MOONTIDE_ERASURES WHERE state <> 'done'")
      archive(0, "b")
      assert.equal(1, app:append { named("B", "Cedar") }.appended)
    end)

    it("does not block another person's erasure, unless the index of tags was doubted", function()
      declare(THING, NAMED)
      fill { { aggregate_id = "A-1", type = "Named", payload = '{"person":"Ash","name":"Mr Ash"}' } }
      archive(0)
      if database.name == "postgres" then -- a restored dump has another trigger too
        app.db:execute [[ALTER TABLE EVENT_STORE DISABLE TRIGGER moontide_tags;
          ALTER TABLE EVENT_STORE ENABLE ALWAYS TRIGGER moontide_tags]]
      end
      app:append { { aggregate_id = "C", type = "Named", payload = '{"person":"Birch","name":"Mr Birch"}' } }
      assert.is_true(app:json("forget", "Birch").complete)
      app:ok("tags", "index", "--again")
      assert.matches("may be archived", app:expect(3, "forget", "Birch").out)
    end)

    it("restores an event that is older than a decision on its tag", function()
      declare(THING, NAMED, [[moontide.decision "count" {
        query = function() return { { tags = { person = "Ash" } } } end,
        apply = { Named = function(state) state.n = (state.n or 0) + 1 end },
        run = function(state) return moontide.event("Counted", state, { aggregate_id = "c" }) end }]])
      local event = { type = "Named", payload = '{"person":"Ash"}' }
      fill { event, { aggregate_id = "B", type = "Named", payload = event.payload } }
      archive(0)
      assert.equal(1, app:json("decide", "count").events[1].payload.n)
      app:ok("tags", "index", "--again")
      restore(0)
      assert.equal(2, app:json("decide", "count").events[1].payload.n)
    end)

    it("refuses an export that would lack its events", function()
      fill()
      archive(0)
      assert.matches("archived in .*/a; restore.*partial", app:fails(3, "events", "--export"))
      app:fails(3, "events", "--export", "--aggregate", "A-1")
      assert.matches("archived in", app:expect(0, "events").err)
      assert.equal(1, #application.lines(app:ok("events", "--export", "--aggregate", "B")))
      assert.equal(3, #application.lines(app:ok("events", "--export", "--partial")))
    end)

    it("marks the pages of events that it makes incomplete", function()
      fill()
      archive(0)
      local host = require("moontide.testing").host { app = app:file ".", database = app.db.url }
      app:on_close(function() host:close() end)
      local function marked(args) return host:call("events.list", args).archived end
      assert.is_true(marked {} and marked { aggregate = "A-1" })
      assert.is_true(host:call("events.search", { key = "A-1" }).archived)
      assert.is_nil(marked { aggregate = "B" } or marked { type = "stream.Closed" } or marked { after = 99 }
        or marked { topic = "event-capture" })
      restore(0)
      assert.is_nil(marked {})
    end)

    it("is reported over HTTP, without its file's name #wide", function()
      fill()
      archive(0)
      local api = http.serve(app)
      local function header(id)
        local connection = api:send("GET", "/v1/events?aggregate=" .. id, nil, { Accept = "text/event-stream" })
        local value = connection:response().headers["moontide-archived"]
        connection.tcp:close()
        return value or "absent"
      end
      local seen = { api:get("/v1/events?aggregate=A-1").json.archived, header "A-1", header "B" }
      api:stop()
      assert.same({ true, "true", "absent" }, seen)
    end)

    local function source_reader(options, url, config)
      local reader = application.new { database = dialect.sqlite(),
        config = ("databases = { other = %q }, %s"):format(url or app.db.url, config or ""),
        handlers = { ["a.lua"] = [[local moontide = require "moontide"
          return { moontide.source "things" { database = "other", layout = "moontide" }, ]]
          .. COUNTS:gsub('aggregates = %b{}', 'source = "table:things"' .. (options or "")) .. "}" } }
      app:on_close(function() reader:close() end)
      return reader
    end

    it("leaves the open streams to a new reader of the source that does without it", function()
      fill()
      archive(0)
      local halting, passing = source_reader(), source_reader ', on_missing_history = "continue"'
      assert.matches("MISSING_HISTORY.*archived in .*/a; restore", halting:fails(1, "run", "--until-idle"))
      halting:ok("resume", "counts", "--accept")
      for _, reader in ipairs { halting, passing } do
        reader:ok("run", "--until-idle")
        assert.equal("B1", reader.db:value "SELECT read_model_id || n FROM counts")
        assert.matches("is incomplete", reader:ok "status")
      end
    end)

    local function assert_next_run_sees_archive(hold, release)
      fill()
      local reader = source_reader("", nil, 'poll = { min_interval = "1m", max_interval = "1m" }')
      reader:write("handlers/b.lua", 'local moontide = require "moontide"\nreturn '
        .. TOTAL:gsub('aggregates = %b{}', 'source = "table:things"'))
      local link = database.one_writer and app.db or proxy.start(app, {})
      local host = require "moontide.testing".host { app = reader:file ".", databases = { other = link.url } }
      app:on_close(function() host:close() end)
      hold(host)
      if link.process then link.process:signal "STOP" end -- so that the run begins before a poll ends
      archive(0)
      release(host)
      if link.process then os.execute(("(sleep 0.5; kill -CONT %d) &"):format(link.process.pid)) end
      host:run { failures = true }
      assert.equal(4, host:read("total", "all").n)
      assert.is_nil(host:read("counts", "A-1"))
    end

    it("is seen by the next run of a test host that has cached the source's rows", function()
      assert_next_run_sees_archive(function(host)
        host:pause "counts"
        host:run()
      end, function(host) host:resume "counts" end)
    end)

    -- Unlike `resume`, the end of a stall keeps the cached rows.
    it("is seen by the next run of a consumer that was stalled", function()
      assert_next_run_sees_archive(function(host)
        host:query "ALTER TABLE counts RENAME COLUMN n TO hidden"
        assert.error_matches(function() host:run() end, "is stalled")
      end, function(host) host:query "ALTER TABLE counts RENAME COLUMN hidden TO n" end)
    end)

    it("is missing history for a host that reads the store as a source", function()
      fill()
      local reader = source_reader()
      reader:ok("run", "--until-idle")
      archive(0)
      assert.matches("deleted", reader:fails(3, "rebuild", "counts"))
      for _, words in ipairs { { "rebuild", "counts", "--side-by-side" }, { "rebuild", "counts", "--key", "A-1" },
        { "diff", "counts" }, { "read", "counts", "A-1", "--history" } } do
        assert.matches("archived in .*/a; restore", reader:fails(3, unpack(words)))
      end
      reader:fails(1, "read", "counts", "A-1", "--materialize")
      reader:ok("rebuild", "counts", "--force")
      assert.is_true(reader:count "CONSUMER_CHECKPOINTS WHERE incomplete_through > 0" > 0)
      restore(0)
      reader:ok("rebuild", "counts", "--restart")
    end)

    if database.name == "sqlite" then return end

    it("deletes nothing if the disk is full", function()
      fill(many(600))
      local full = app:shell("ulimit -f 40; $MOONTIDE archive --closed-before 1ms --to a")
      assert.matches("cannot write .*; nothing was deleted", full.err)
      assert.equal(" 603 0", ("%s %d %d"):format(files(), app:count(), app:count "MOONTIDE_ARCHIVES"))
      archive(0)
    end)

    local function await_stall(stalling)
      process.wait_until(function()
        return process.read_file(("/proc/%d/stat"):format(stalling.process.pid)):find "%) T"
      end, 60, "the stalled answer")
    end

    it("halts a reader of the source if it takes rows from the middle of a page", function()
      local stalling = proxy.start(app, { stall = "LastSeen" })
      local reader = source_reader("", stalling.url, 'poll = { min_interval = "1m", max_interval = "1m" }')
      app:append { { aggregate_id = "B" } }
      run()
      reader:ok("run", "--until-idle") -- the first page of a source always reads its start
      local open = many(100)
      for _, event in ipairs(open) do event.aggregate_id = "B" end
      open[10].payload = '"LastSeen"'
      app:append(open)
      fill()
      app:append { { aggregate_id = "B" } }
      run()
      local running = reader:start("run", "--until-idle")
      await_stall(stalling)
      archive(0)
      stalling.process:signal "CONT"
      assert.matches("MISSING_HISTORY", running:wait(60).err)
      assert.equal(0, reader:count "counts WHERE read_model_id = 'A-1'")
    end)

    it("gives no freed sequence number to a writer that was frozen since before the closing", function()
      app:append { { type = "LastSeen" } }
      app:write("late.ndjson", application.ndjson { { type = "Late" } })
      local stalling = proxy.start(app, { stall = "LastSeen" })
      local writer = app:start("append", "late.ndjson", "--database", stalling.url)
      await_stall(stalling)
      fill()
      archive(database.name == "postgres" and 75 or 0) -- PostgreSQL shows the writer's snapshot
      stalling.process:signal "CONT"
      assert.matches("is closed", writer:wait(60).err)
      archive(0)
      restore(0)
    end)

    if database.name == "postgres" then
      it("lets slow commands append to an open stream", function()
        fill()
        archive(0)
        app:append { { aggregate_type = "other", type = "Asked" } }
        app.db:client [[CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql
            AS 'BEGIN PERFORM pg_sleep(0.21); RETURN NULL; END';
          CREATE TRIGGER slow AFTER INSERT ON EVENT_STORE FOR EACH ROW EXECUTE FUNCTION slow();]]
        declare(THING, [[moontide.listener "asks" { start = "beginning", on = { Asked = function(_, ctx)
          for _ = 1, 2 do ctx:dispatch("spec.thing", "B", "touch", {}) end
        end } }]])
        run()
        assert.equal(3, app:count "EVENT_STORE WHERE aggregate_id = 'B'")
      end)

      it("waits for a SQL writer whose snapshot is older than the closing", function()
        app:append { {} }
        local old = app.db:hold "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1;"
        fill()
        assert.matches("may still see a closed stream as open", archive(75).err)
        old.send "SELECT moontide_append(NULL::event_store, 'spec.thing', 'A-1', 'any', '{Late}', '{1}');"
        old.commit()
        assert.equal(0, app:count "EVENT_STORE WHERE event_type = 'Late'")
        local later = app.db:hold "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1;"
        archive(0)
        later.commit()
      end)
    end

    it("is a repeat for the SQL routine too", function()
      local function call(payload)
        local sql = database.name == "postgres"
          and "SELECT moontide_append(NULL::event_store, 'spec.thing', 'A-1', 'any', '{é}', '{%s}', NULL, '{%s}');"
          or [[CALL moontide_append('spec.thing', 'A-1', 'any', '[{"type": "é", "payload": %s, "id": "%s"}]');]]
        return pcall(app.db.execute, app.db, sql:format(payload, ID))
      end
      fill { { id = ID, type = "é", payload = "1" } }
      archive(0)
      assert(call "1")
      assert.matches("use a new id", select(2, call "2"))
      assert.not_matches("closed", select(2, call "2"))
    end)
  end)
end)
