-- Decisions against writers in other sessions, and on the command line and over HTTP.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local moontide = require "moontide"
local process = require "spec.support.process"
local tagged = require "spec.support.tagged"

local encode = moontide.json.encode

dialect.each(function(database)
  describe("a decision in a program", function()
    local app

    before_each(function()
      app = application.new { database = database }
      app:write("handlers/spec.lua", tagged.HEAD .. tagged.COURSES)
      assert.matches("^accepted, 1 event", app:ok("decide", "join", '{"course": "first", "student_id": 99}'))
    end)
    after_each(function() app:close() end)

    local function joined(course, student) return encode { course = course, student_id = student } end

    local function positions(...) return app:positions(...) end

    local function append_sql(stream, course, student)
      return tagged.append_sql(database, stream, "Joined", joined(course, student))
    end

    it("exits with 3 if it rejects, and its events are listed by tag", function()
      app:ok("decide", "join", joined("a", 1))
      app:ok("decide", "join", joined("a", 99))
      assert.matches('rejected: full {"students":2}', app:fails(3, "decide", "join", joined("a", 2)), 1, true)
      assert.same({ 2, 3 }, positions("--tag", "course=a"))
      assert.same({ 3 }, positions("--tag", "course=a", "--tag", "student=99"))
      assert.same({ 1 }, positions("--tag", "student=99", "--limit", "1"))
      assert.matches("no event type declares the tag 'cours'", app:fails(64, "events", "--tag", "cours=a"))
      local checked = app:json "check"
      assert.same({ {}, "join" }, { checked.aggregates, checked.decisions[1].name })
      assert.same({ "course", "student" }, checked.event_types[1].tags)
      assert.matches("student +Joined +ready", app:ok "tags")
    end)

    it("keeps both limits for concurrent HTTP requests #slow", function()
      local api = http.serve(app)
      local requests, accepted, students, courses = {}, 0, {}, {}
      for i = 1, 36 do
        requests[i] = api:send("POST", "/v1/decisions/join", joined("c" .. i % 6, math.floor((i - 1) / 6)))
      end
      for _, request in ipairs(requests) do
        local response = request:response()
        assert.is_true(response.code == 200 or response.code == 422, response.body)
        if response.code == 200 then
          local payload = response.json.events[1].payload
          students[payload.course] = (students[payload.course] or 0) + 1
          courses[payload.student_id] = (courses[payload.student_id] or 0) + 1
          assert.is_true(students[payload.course] <= 2 and courses[payload.student_id] <= 2)
          accepted = accepted + 1
        end
      end
      assert.is_true(accepted >= 10)
      local key = { ["Idempotency-Key"] = "k" }
      assert.is_false(api:post("/v1/decisions/join", joined("k", 50), key).json.repeated)
      assert.is_true(api:post("/v1/decisions/join", joined("k", 50), key).json.repeated)
      assert.equal(400, api:post("/v1/decisions/join", "{}").code)
      assert.equal(404, api:post("/v1/decisions/other", "{}").code)
      process.wait_until(function() return #api:get("/v1/events?tag=course%3Dk").json.events == 1 end, 15, "the event")
      assert.equal("decisions.join.run", app:json("openapi").paths["/v1/decisions/join"].post.operationId)
      api:stop()
    end)

    it("is served as soon as a host has started or reloaded, within the token's scopes #slow", function()
      local secret = ("s"):rep(40)
      app:write("handlers/spec.lua", tagged.HEAD .. tagged.users())
      app:configure('admin = { tokens = { n = { token = file "token", '
        .. 'scopes = { "commands:register", "events:open" } } } }')
      app:write("token", secret)
      local api = http.serve(app)
      api.token = secret
      assert.equal(200, api:post("/v1/decisions/register", '{"email": "a"}').code)
      assert.equal(403, api:post("/v1/decisions/join", "{}").code)
      app:write("handlers/spec.lua", tagged.HEAD .. tagged.users 'tags = { email = { "email", "alias" } }')
      app:ok "reload"
      assert.equal(422, api:post("/v1/decisions/register", '{"email": "a"}').code)
      app:append { { aggregate_type = "open", type = "Registered", payload = '{"alias": "a"}' } }
      local events = process.wait_until(function()
        local page = api:get("/v1/events?tag=email%3Da").json
        return page.next >= 3 and page.events
      end, 15, "the events")
      assert.same({ 1, "open" }, { #events, events[1].aggregate_type })
      assert.equal(400, api:get("/v1/events?tag=email%3Da", { Accept = "text/event-stream" }).code)
      api:stop()
    end)

    if database.one_writer then return end

    -- The slow writer has the lower position. A check for events after the highest position seen would miss it.
    it("waits for a slow writer, although a later position has committed", function()
      local fast = "BEGIN IMMEDIATE;" .. append_sql("fast", "b", 1)
      if database.gap_free then app.db:hold(fast).commit() end
      local slow = app.db:hold("BEGIN IMMEDIATE;" .. append_sql("slow", "a", 5) .. append_sql("slow", "a", 6))
      if not database.gap_free then app.db:hold(fast).commit() end
      local decision = app:start("decide", "join", joined("a", 1))
      process.wait_until(function() return slow.blocks() or not decision:alive() end, 15, "the decision")
      slow.commit()
      assert.matches("rejected: full", decision:wait(30).err)
    end)

    it("waits for a slow writer of another spelling, or of a type that it selects", function()
      app:write("handlers/spec.lua", tagged.HEAD .. tagged.NESTED:gsub('"guests.mail" }',
        "%0, extra_fields = true, fields = { guests = t.record { mail = t.decimal(4, 2) } }"))
      app:ok("tags", "index")
      for event_type, item in pairs { Met = '{"tags": {"guest": "1.50"}}', Closed = '{"types": ["Closed"]}' } do
        local slow = app.db:hold("BEGIN IMMEDIATE;"
          .. tagged.append_sql(database, event_type, event_type, '{"n": 7, "guests": {"mail": "01.5"}}'))
        local decision = app:start("decide", "met", '{"query": ' .. item .. "}")
        process.wait_until(function() return slow.blocks() or not decision:alive() end, 15, "the decision")
        slow.commit()
        assert.matches("rejected: 7\n", decision:wait(30).err)
      end
    end)

    it("sees the events that another program indexes while it waits for the rules", function()
      app:ok("decide", "join", joined("first", 1))
      app:ok("tags", "index")
      app.db:execute "CREATE TABLE indexed AS SELECT * FROM MOONTIDE_EVENT_TAGS"
      app.db:execute "DELETE FROM MOONTIDE_EVENT_TAGS"
      app.db:execute "UPDATE MOONTIDE_TAG_RULES SET indexed_to = 0, backfill_to = 2"
      local indexer = app.db:hold [[BEGIN IMMEDIATE; UPDATE MOONTIDE_TAG_RULES SET indexed_to = 2;
        INSERT INTO MOONTIDE_EVENT_TAGS SELECT * FROM indexed;]]
      local decision = app:start("decide", "join", joined("first", 2))
      process.wait_until(function() return indexer.blocks() or not decision:alive() end, 15, "the decision")
      indexer.commit()
      assert.matches("rejected: full", decision:wait(30).err)
    end)

    if database.sql_dialect ~= "postgres" then return end

    it("reads the index again if another program completes it after the lookup", function()
      -- The command catches up before it decides, so the index falls behind only while it waits for this writer.
      app:ok("tags", "index")
      local writer = app.db:hold("BEGIN;" .. append_sql("other", "first", 1))
      local decision = app:start("decide", "join", joined("first", 2))
      process.wait_until(writer.blocks, 30, "the wait for the tag")
      app.db:execute "CREATE TABLE indexed AS SELECT * FROM MOONTIDE_EVENT_TAGS"
      app.db:execute "DELETE FROM MOONTIDE_EVENT_TAGS"
      app.db:execute "UPDATE MOONTIDE_TAG_RULES SET indexed_to = 0, backfill_to = 1"
      local indexer = app.db:hold [[BEGIN IMMEDIATE; UPDATE MOONTIDE_TAG_RULES SET indexed_to = 1;
        INSERT INTO MOONTIDE_EVENT_TAGS SELECT * FROM indexed;]]
      writer.commit()
      process.wait_until(indexer.blocks, 30, "the wait for the rules")
      indexer.commit()
      assert.matches("rejected: full", decision:wait(30).err)
    end)

    it("does not wait for a writer of other tags", function()
      local slow = app.db:hold("BEGIN;" .. append_sql("slow", "a", 5))
      app:ok("decide", "join", joined("b", 1))
      slow.commit()
    end)

    local DECISIONS = "SELECT count(*) FROM pg_locks WHERE mode = 'ExclusiveLock' AND granted AND objid = 2 "
      .. "AND classid = 'moontide_tag_rules'::regclass"

    local function await_alone()
      process.wait_until(function() return tonumber(app.db:value(DECISIONS)) == 1 end, 15, "the lock")
    end

    it("gives up its tags and runs alone if it must wait for a tag outside its query", function()
      app:write("handlers/spec.lua", tagged.HEAD .. tagged.users 'tags = { "email", "team" }')
      app:ok("tags", "index")
      local slow = app.db:hold("BEGIN;" .. tagged.append_sql(database, "slow", "Registered", '{"team": "t"}'))
      local decision = app:start("decide", "register", '{"email": "a", "team": "t"}')
      await_alone()
      slow.commit()
      assert.matches("^accepted", decision:wait(30).out)
    end)

    it("is repeated instead of waiting for another decision, if the trigger cannot compute its tags", function()
      local file = assert(io.open "sql/postgres/statement/tag_heads_lock.sql")
      local begin = "BEGIN;" .. file:read "*a":gsub("${([%w_]+)_table}", "moontide_%1"):gsub("%?1", "'{}'") .. ";"
      file:close()
      local first, second = app.db:hold(begin), app.db:hold(begin)
      second.send(append_sql("second", "a", 1.5))
      second.commit()
      assert.matches("must be repeated alone", second.said())
      app:write("handlers/spec.lua", tagged.HEAD .. tagged.COURSES:gsub("t.integer", "t.double"))
      local decision = app:start("decide", "join", joined("a", 1.5))
      process.wait_until(first.blocks, 15, "the repeated decision")
      first.commit()
      assert.matches("^accepted", decision:wait(30).out)
    end)

    it("runs alone if a listener dispatches it", function()
      app:write("handlers/enrol.lua", tagged.HEAD .. [[return moontide.listener "enrol" { start = "beginning",
        on = { Asked = function(event, ctx) ctx:dispatch("join", event.payload) end } }]])
      app:append { { type = "Asked", payload = joined("a", 1) } }
      app:ok("run", "--until-idle")
      app:append { { type = "Asked", payload = joined("a", 2) } }
      local slow = app.db:hold "BEGIN; SELECT count(*) FROM (SELECT FROM moontide_tag_heads FOR UPDATE) AS heads;"
      local host = app:start("run", "--until-idle")
      await_alone()
      slow.commit()
      host:wait(30)
      assert.equal(2, #positions("--tag", "course=a"))
    end)

    it("leaves no lock rows for tags without events", function()
      local function heads() return tonumber(app.db:value "SELECT count(*) FROM moontide_tag_heads") end
      app:ok("decide", "join", joined("first", 1))
      local before = heads()
      app:fails(3, "decide", "join", joined("first", 2))
      app:ok("tags", "prune")
      assert.equal(before + 1, heads()) -- above the mark, a writer may still have an earlier position
      app:ok("run", "--until-idle")
      app.db:execute "INSERT INTO moontide_tag_heads SELECT md5(n::text), 0 FROM generate_series(1, 2500) AS n"
      app:ok("tags", "prune")
      assert.equal(before, heads())
      app:fails(3, "decide", "join", joined("first", 3))
      local host = app:start "run"
      process.wait_until(function() return heads() == before end, 15, "the sweep")
      host:stop()
    end)

    it("makes a writer repeat that drew an earlier position without the locks", function()
      -- Student 99 has a head already, and the trigger leaves a fraction to the scripts.
      for i, student in ipairs { 99, 11.5, 13 } do
        local old = app.db:hold "BEGIN; CREATE TEMP TABLE drawn AS SELECT nextval('event_store_global_position') AS n;"
        if i == 3 then app.db:hold("BEGIN;" .. append_sql("later", "a", 7)).commit() end
        app:expect(i == 3 and 3 or 0, "decide", "join", joined("a", i)) -- the third is rejected
        old.send(([[INSERT INTO event_store (id, aggregate_id, aggregate_type, sequence_no, event_type, payload,
          partition_key, global_position) SELECT gen_random_uuid(), 'old', 'other', 0, 'Joined', '%s', 0, n
          FROM drawn;]]):format(joined(i == 2 and "b" or "a", student)))
        old.commit()
        assert.matches("a decision on the same tag was faster", old.said())
      end
    end)

    it("needs no privileges of SQL writers, and no ownership of the host #slow", function()
      local role = ("spec_%s"):format(app.root:match "(%w+)$"):lower()
      local url = app.db.url:gsub("://[^/@]*@", "://" .. role .. ":secret@")
      app.db:execute((([[CREATE ROLE ? LOGIN PASSWORD 'secret'; GRANT USAGE ON SCHEMA ! TO ?;
        GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA ! TO ?;
        GRANT USAGE, SELECT ON ALL SEQUENCES IN SCHEMA ! TO ?; DROP TRIGGER moontide_tags ON event_store]])
        :gsub("[?!]", { ["?"] = role, ["!"] = app.db.schema })))
      app:on_close(function() app.db:execute(("DROP OWNED BY %s; DROP ROLE %s"):format(role, role)) end)
      app.db:hold("BEGIN;" .. append_sql("unseen", "a", 1)).commit()
      app:configure "schema = { create = false }"
      app:ok("tags", "index", "--database", url)
      app.db:execute("REVOKE ALL ON moontide_event_tags, moontide_tag_rules, moontide_tag_heads FROM " .. role)
      app.db:hold(("BEGIN; SET ROLE %s;"):format(role) .. append_sql("writer", "a", 2)).commit()
      assert.matches("rejected: full", app:fails(3, "decide", "join", joined("a", 3)))
    end)

    it("makes a writer repeat whose snapshot is older than the tags #slow", function()
      local old = app.db:hold "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM event_store;"
      app:ok("tags", "index", "--again")
      old.send(append_sql("old", "a", 1))
      old.commit()
      assert.matches("could not serialize", old.said())
    end)
  end)
end)
