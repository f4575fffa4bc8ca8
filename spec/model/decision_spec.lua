-- Decisions: commands that read events by their tags.
-- Tags: #wide
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local moontide = require "moontide"
local tagged = require "spec.support.tagged"

local ID = "01890a5d-ac96-774b-bcce-b302099a8057"

dialect.each(function(database)
  describe("a decision", function()
    local rig

    after_each(function()
      if rig then rig:close() end
      rig = nil
    end)

    local function decide(name, args, options)
      local outcome = rig.host:decide(name, args, options)
      return outcome.reason or outcome.outcome, outcome
    end

    local function register(email) return (decide("register", { email = email })) end
    local function seen(...) return (decide("seen", { query = { ... } })) end

    local function deploy(handlers)
      rig:script(handlers)
      rig:reopen()
    end

    it("gives the same events in one batch as in separate transactions", function()
      local function run(together)
        rig = kit.start(database, (tagged.COURSES:gsub("}$", [[
          moontide.listener "enrol" { start = "beginning", on = { Asked = function(event, ctx)
            ctx:try(function()
              ctx:dispatch("join", { course = event.payload.course, student_id = 99 })
              error "undone"
            end)
            ctx:dispatch("join", event.payload)
          end } } }]])))
        for _, asked in ipairs { "a1", "b1", "c1", "a2", "a3", "c3", "b3" } do
          local args = { course = asked:sub(1, 1), student_id = tonumber(asked:sub(2)) }
          if together then rig:append("U", "Asked", args) else decide("join", args) end
        end
        rig:run()
        local joined = {}
        for i, row in ipairs(rig:query "SELECT * FROM EVENT_STORE WHERE event_type = 'Joined' \z
          ORDER BY global_position") do
          joined[i] = ("%s%s@%d"):format(row.aggregate_id, row.payload:match "%d+", row.sequence_no)
        end
        rig:close()
        rig = nil
        return table.concat(joined, " ")
      end
      assert.equal("a1@0 b1@0 a2@1 c3@0 b3@1", run(false))
      assert.equal("a1@0 b1@0 a2@1 c3@0 b3@1", run(true))
    end)

    if database.sql_dialect == "postgres" then
      it("appends to a table with a rule", function()
        rig = kit.start(database, tagged.users())
        rig:query "CREATE TABLE copies (place bigint)"
        rig:query "CREATE RULE copy AS ON INSERT TO event_store DO INSERT INTO copies VALUES (new.global_position)"
        assert.same({ "accepted", "accepted", "taken" }, { register "a", register "b", register "b" })
        assert.equal(2, #rig:query "SELECT place FROM copies JOIN event_store ON global_position = place")
        rig:query "DROP RULE copy ON event_store"
      end)
    end

    it("keeps a value unique against every writer, and runs once per id", function()
      rig = kit.start(database, tagged.users(nil, [[
        moontide.aggregate "user" { apply = { Registered = function() end },
          commands = { register = function(_, args) return moontide.event("Registered", args) end } },
        moontide.listener "signups" { start = "beginning", on = { Asked = function(event, ctx)
          local events, reason = ctx:dispatch("register", event.payload, { metadata = { by = "listener" } })
          ctx:emit(events and "Granted" or "Denied", { why = reason or events[1].metadata.by })
        end } }]]))
      local _, first = decide("register", { email = "a", welcome = true }, { id = ID })
      assert.same({ "Welcomed", 1 }, { first.events[2].type, first.events[2].sequence })
      assert.same({ "register", ID }, { first.events[1].aggregate_type, first.events[1].aggregate_id })
      local _, again = decide("register", { email = "a" }, { id = ID })
      assert.same({ true, first.events[1].id }, { again.repeated, again.events[1].id })
      rig:append("U-2", "Registered", { email = "b" })
      rig.host:command("user", "U-3", "register", { email = "c" })
      rig.app.db:hold("BEGIN IMMEDIATE;" .. tagged.append_sql(database, "U-4", "Registered", '{"email": "d"}')).commit()
      for _, email in ipairs { "a", "b", "c", "d" } do assert.equal("taken", register(email), email) end
      rig:append("U-2", "Released", { email = "b" })
      rig:append("U-5", "Asked", { email = "b" })
      rig:append("U-5", "Asked", { email = "b" })
      rig:run()
      assert.emitted(rig.host, "Granted", { payload = { why = "listener" }, count = 1 })
      assert.emitted(rig.host, "Denied", { payload = { why = "taken" }, count = 1 })
      assert.error_matches(function() rig.host:command("register", "-", "decide") end, "is a decision, not an")
      assert.error_matches(function() decide("registr") end, "no decision is called 'registr'; did you mean 'register'")
    end)

    it("selects by any item, all of its tags and its types, and refuses a query that cannot match", function()
      rig = kit.start(database, tagged.COURSES)
      rig:append_all {
        { "1", "Joined", { n = 1, course = "a", student_id = 7 } },
        { "2", "Joined", { n = 2, course = "b", student_id = "7" } },
        { "3", "Moved", { n = 3, from = "a", to = { "b", "c", "b" } } },
        { "4", "Joined", { n = 4, course = "A", student_id = 7.5 } },
        { "5", "Joined", { n = 5, course = "é\0\"", student_id = 9007199254740993LL } },
        { "6", "Joined", { n = 6, course = moontide.null, student_id = true } },
        { "7", "Untagged", { n = 7, course = "a" } },
        { "8", "Joined", { n = 8, course = "é\\\"", student_id = 9007199254740992LL } },
      }
      assert.equal("1 3", seen { tags = { course = "a" } })
      assert.equal("1 2", seen { tags = { student = 7 } })
      assert.equal("2", seen { tags = { student = "7", course = "b" } })
      assert.equal("1 2 3", seen({ tags = { course = "c" } }, { tags = { student = 7 } }, { tags = { course = "a" } }))
      assert.equal("3", seen { tags = { course = "b" }, types = { "Moved" } })
      assert.equal("4 6", seen({ tags = { student = 7.5 } }, { tags = { student = true } }))
      assert.equal("5", seen { tags = { student = "9007199254740993", course = "é\0\"" } })
      assert.equal("8", seen { tags = { student = "9007199254740992", course = "é\\\"" } })
      for problem, item in pairs {
        ["has no tag, or a nil value"] = { tags = moontide.object() },
        ["no event type in apply declares the tags cours"] = { tags = { cours = "a" } },
        ['"Moved" does not declare the tags student'] = { tags = { student = 7 }, types = { "Moved" } },
        ['the value of tag "course" is a null'] = { tags = { course = moontide.null } },
      } do
        assert.error_matches(function() seen(item) end, problem, 1, true)
      end
      assert.error_matches(function() decide("join", { course = "a" }) end, "decision 'join': .*student_id")
      local results = {}
      for i, pair in ipairs { { "x", 1 }, { "x", 2 }, { "x", 3 }, { "y", 1 }, { "z", 1 }, { "z", 3 } } do
        results[i] = decide("join", { course = pair[1], student_id = pair[2] })
      end
      assert.same({ "accepted", "accepted", "full", "accepted", "busy", "accepted" }, results)
    end)

    it("fails if its query matches no event of an applied type, unless it omits an optional tag", function()
      rig = kit.start(database, [[local function note(state, event) state[#state + 1] = event.type end
        return {
          moontide.event_type "Joined" { tags = { "course", "student" } },
          moontide.event_type "Opened" { tags = { "course" } },
          moontide.event_type "Issued" { tags = { "coupon" } },
          moontide.decision "seen" {
            query = function(args) return args.query end,
            optional_tags = { "coupon" },
            apply = { Joined = note, Opened = note, Issued = note },
            run = function(state) return moontide.reject("saw " .. table.concat(state, " ")) end,
          } }]])
      rig:append_all { { "1", "Opened", { course = "a" } }, { "2", "Issued", { coupon = "x" } } }
      local course = { tags = { course = "a" } }
      assert.equal("saw Opened", seen(course))
      assert.equal("saw Opened Issued", seen(course, { tags = { coupon = "x" } }))
      for _, item in ipairs {
        { tags = { student = 1 } }, { tags = { course = "a", student = 1 } },
        { tags = course.tags, types = { "Joined" } },
      } do
        assert.error_matches(function() seen(item) end,
          'apply["Opened"] would never run, because no query item matches the type, which has the tags course', 1, true)
      end
    end)

    it("finds old revisions, renamed members and renamed types, written before or after the tag", function()
      rig = kit.start(database, 'return moontide.event_type "Other" {}')
      local function write_old(suffix)
        rig:append_all {
          { "1", "Registered", { address = "A" .. suffix }, { revision = 0 } },
          { "2", "Registered", { mail = "b" .. suffix }, { revision = 1 } },
          { "3", "SignedUp", { login = "c" .. suffix }, { revision = 0 } },
          { "4", "SignedUp", { login = "d" .. suffix }, { revision = 1 } },
        }
      end
      write_old(1)
      deploy(tagged.users([[tags = { "email" }, revision = 2, upcast = {
        [0] = function(payload) return { mail = payload.address:lower() } end,
        [1] = { rename = { mail = "email" } } }]],
        [[moontide.event_type "SignedUp" { revision = 1, into = { "Registered" }, upcast = { [0] = function(payload)
          return moontide.split { moontide.event("Registered", { email = payload.login }) } end } }]]))
      write_old(2)
      for email in ("a1 b1 c1 d1 a2 b2 c2 d2"):gmatch "%S+" do assert.equal("taken", register(email), email) end
      assert.equal("accepted", register "A1")
      rig.app.db:hold("BEGIN IMMEDIATE;" .. tagged.append_sql(database, "5", "Registered", "{}")).commit()
      assert.error_matches(function() register "e" end, "the tags of the event at position 10 are unknown: .*address")
    end)

    it("is refused until the backfill of a new tag has ended, and a listener waits for it #slow", function()
      rig = kit.start(database, 'return moontide.event_type "Other" {}')
      local events = {}
      for i = 1, 3500 do events[i] = { "U", "Registered", { email = i } } end
      rig:append_all(events)
      deploy(tagged.users(nil, [[moontide.listener "signups" { start = "beginning", retry = { attempts = 1 },
        on = { Asked = function(event, ctx) ctx:emit("Answer", { select(2, ctx:dispatch("register", event.payload)) })
      end } }]]))
      assert.error_matches(function() register(1) end, 'tag "email" is being indexed, at position 0 of 3500')
      rig:append("U", "Asked", { email = 3500 })
      rig:run()
      rig.host:advance "1h"
      rig:run()
      assert.emitted(rig.host, "Answer", { payload = { "taken" }, count = 1 })
      assert.same({ "taken", "taken", "accepted" }, { register(1), register(2001), register(3501) })
    end)

    it("follows a changed definition, and refuses older scripts only if they disagree #slow", function()
      local newer = tagged.users 'tags = { "email" }, revision = 1, upcast = { [0] = { remove = { "x" } } }'
      local moved = tagged.users 'tags = { email = "alias" }, revision = 1, upcast = { [0] = { remove = { "x" } } }'
      rig = kit.start(database, tagged.users())
      rig:append("1", "Registered", { email = "a", alias = "b" })
      assert.equal("taken", register "a")
      deploy(newer)
      assert.equal(0, rig.host:call("tags.list").rules[1].backfill_to)
      deploy(tagged.users())
      assert.equal("taken", register "a")
      deploy(moved)
      assert.same({ "taken", "accepted" }, { register "b", register "a" })
      deploy(tagged.users())
      assert.equal("changed", rig.host:call("tags.list").rules[1].state)
      assert.error_matches(function() register "z" end, "another definition of the tag")
    end)

    it("indexes again after an edit of an upcast function, and only then #slow", function()
      local function users(expression, others)
        return tagged.users(('tags = { "email" }, revision = 1, upcast = { [0] = function(p) p.email = %s end }')
          :format(expression), others)
      end
      rig = kit.start(database, users "p.mail")
      rig:append("1", "Registered", { mail = "A" }, { revision = 0 })
      assert.equal("taken", register "A")
      deploy("\n" .. users("p.mail", 'moontide.event_type "Other" {}'))
      assert.equal(0, rig.host:call("tags.list").rules[1].backfill_to)
      deploy(users "p.mail:lower()")
      assert.same({ "taken", "accepted" }, { register "a", register "A" })
    end)

    it("compares a restored upcast step with the one that filled the index #slow", function()
      local function users(revision, step)
        return tagged.users(('tags = { "email" }, revision = %d, upcast = { %s [1] = { remove = { "x" } }, %s }')
          :format(revision, step or "", revision > 2 and '[2] = { remove = { "y" } }' or ""))
      end
      rig = kit.start(database, users(2, '[0] = { rename = { mail = "email" } },'))
      rig:append("1", "Registered", { mail = "a", alias = "b" }, { revision = 0 })
      assert.equal("taken", register "a")
      deploy(users(3))
      assert.equal(0, rig.host:call("tags.list").rules[1].backfill_to)
      deploy(users(2, '[0] = { rename = { alias = "email" } },'))
      assert.error_matches(function() register "b" end, "another definition of the tag")
      deploy(users(3, '[0] = { rename = { alias = "email" } },'))
      assert.equal("taken", register "b")
    end)

    it("is refused by scripts that do not know the type of a matching event #slow", function()
      local newer = tagged.users(nil, 'moontide.event_type "Moved" { tags = { "email" } }')
      local UNKNOWN = 'has the tag "email", but these scripts do not declare its type "Moved"'
      rig = kit.start(database, newer)
      rig:append("1", "Moved", { email = "a" })
      assert.equal("accepted", register "b")
      deploy(tagged.users())
      assert.same({ "taken", "accepted" }, { register "b", register "c" })
      assert.error_matches(function() register "a" end, "position 1 " .. UNKNOWN, 1, true)
      rig:append("1", "Moved", { email = "d" })
      assert.error_matches(function() register "d" end, "position 4 " .. UNKNOWN, 1, true)
      rig:run()
      deploy(newer)
      assert.equal("accepted", register "e")
      deploy(tagged.users())
      assert.equal("accepted", register "f")
      assert.error_matches(function() register "d" end, "position 4 " .. UNKNOWN, 1, true)
      rig.host:call "tags.prune"
      assert.same({ "accepted", "accepted" }, { register "a", register "d" })
    end)

    it("sees the events that arrived while its tag was removed #slow", function()
      rig = kit.start(database, tagged.users())
      for _, prunes in ipairs { false, true } do
        deploy 'return moontide.event_type "Other" {}'
        if prunes then assert.same({ rules = {}, changed = 2 }, rig.host:call "tags.prune") end
        rig:append("1", "Registered", { email = tostring(prunes) })
        deploy(tagged.users())
        assert.equal("taken", register(tostring(prunes)))
      end
    end)

    it("reads the event tables of aggregates, and many events of one tag #slow", function()
      rig = kit.start(database, tagged.COURSES, { schema = { aggregates = { own = { events = "own_events" } } } })
      local events, all = {}, {}
      for i = 1, 1200 do
        all[i] = i
        events[i] = { "S", "Joined", { n = i, course = "a", student_id = i % 600 },
          { aggregate_type = i % 3 == 0 and "own" or nil } }
      end
      rig:append_all(events)
      assert.same(all, rig.host:decide("seen", { query = { tags = { course = "a" } } }).details)
      local reason, outcome = decide("seen", { query = { tags = { course = "a", student = 3 } } })
      assert.same({ "3 603", 2 }, { reason, outcome.loaded })
      assert.equal("2 3 602 603", seen({ tags = { student = 2 } }, { tags = { student = 3 } }))
    end)
  end)
end)
