-- Restoring a file other than the one that the database has recorded for its streams.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local SCRIPT = [[local moontide = require "moontide"
  local rules = { closes = true, apply = { ["*"] = function() end } }
  return { moontide.aggregate "spec.thing" (rules), moontide.aggregate "spec.other" (rules),
    moontide.event_type "Named" { tags = { "person", "name" }, archive = true, %s } }]]
local PERSONAL = 'personal = { subject = "person", erase = { name = "(erased)", town = "(erased)" } }'
local NAMED = { id = "0190f1d2-0000-7000-8000-00000000000a", type = "Named",
  payload = '{"person":"P","name":"Mr Ash","town":"Ashby"}' }
local SAVED = { "MOONTIDE_ARCHIVES", "MOONTIDE_ARCHIVED_TYPES", "MOONTIDE_ARCHIVED_EVENTS", "MOONTIDE_CLOSED_STREAMS",
  "HIGH_WATER_MARK_STORE" }

dialect.each(function(database)
  describe("another file of the store", function()
    local app

    local function declare(personal) app:write("handlers/a.lua", SCRIPT:format(personal)) end
    local function archive(name, ...) app:ok("archive", "--closed-before", "1ms", "--to", name, ...) end
    local function restore(name) return app:json("archive", "--restore", name) end
    local function refuses(name, ...) return app:fails(3, "archive", "--restore", name, ...) end
    local function states() return app.db:value "SELECT state FROM MOONTIDE_ARCHIVES ORDER BY created_at" end

    local function close(aggregate, id, event)
      local list = { {}, event, { type = "stream.Closed" } }
      for i, fields in ipairs(list) do
        list[i] = setmetatable({ aggregate_type = aggregate, aggregate_id = id }, { __index = fields })
      end
      app:append(list)
      app:ok("run", "--until-idle")
    end

    -- A backup holds the archives, and no erasure.
    local function back_up()
      local jdbc = database.one_writer and database.name ~= "sqlite"
      local sql = "CREATE TABLE saved%d AS " .. (jdbc and "(SELECT * FROM %s) WITH DATA" or "SELECT * FROM %s")
      for i, name in ipairs(SAVED) do app.db:execute(sql:format(i, name)) end
    end
    local function go_back()
      for i, name in ipairs(SAVED) do
        app.db:execute("DELETE FROM " .. name)
        app.db:execute(("INSERT INTO %s SELECT * FROM saved%d"):format(name, i))
      end
      app.db:execute [[DELETE FROM EVENT_STORE
        WHERE global_position > 6 OR id IN (SELECT event_id FROM MOONTIDE_ARCHIVED_EVENTS)]]
      app.db:execute "DELETE FROM MOONTIDE_ERASURES"
      app.db:execute "DELETE FROM MOONTIDE_ERASED_EVENTS"
    end

    local function assert_whole(events)
      assert.same({ events, 0, 0 },
        { app:count(), app:count "MOONTIDE_ARCHIVED_EVENTS", app:count "MOONTIDE_ARCHIVES WHERE state <> 'restored'" })
    end
    local function assert_erased()
      assert.not_matches("Ash", app:ok("events", "--json"))
      assert.same({ 1, 0 }, { #app:events("--tag", "person=P"), #app:events("--tag", "name=Mr Ash") })
      assert.equal(1, app:append { NAMED }.repeated)
    end

    -- Writes a valid file with changed content.
    local function forge(from, edit)
      local body = edit(app:read(from):match "^(.*\n)end %d+ %x+\n$")
      local _, events = body:gsub("\n%l+ %d+ %x+%-", "")
      app:write("body", body)
      app:write("forged", ("%send %d %s\n"):format(body, events, app:shell("sha256sum body").out:match "^%x+"))
    end

    before_each(function()
      app = application.new { database = database }
      declare(PERSONAL)
      close("spec.thing", "A-1", NAMED)
      close("spec.other", "B", { type = "Paid" })
      archive "old"
      back_up()
    end)
    after_each(function() app:close() end)

    it("gives a backup its events, and leaves out the later streams", function()
      restore "old"
      app:ok("forget", "P")
      close("spec.thing", "C", {})
      archive "new"
      go_back()
      assert.equal(1, app:json("archive", "--restore", "new", "--dry-run").skipped)
      assert.equal("archived", states())
      local said = app:expect(0, "archive", "--restore", "new")
      assert.matches("restored 2 streams with 6 events from", said.out)
      assert.matches("left out 1 stream.*erasure of 1 event.*forget %-%-apply", said.err)
      assert_whole(6)
      assert_erased()
      assert.is_false(restore("new").changed or restore("old").changed)
      assert.matches("restored already erased.*%-%-accept", app:ok("forget", "P"))
    end)

    it("gives a forced erasure the values that it erases, so that their copies are found", function()
      app:append { { aggregate_id = "D", type = "Billed", payload = '{"to":"MR ASH"}' } }
      app:expect(1, "forget", "P", "--force")
      restore "old"
      assert.equal("Billed", app:json("forget", "--resume").remaining[1].name)
    end)

    it("erases an event again that took the subject of its stream", function()
      restore "old"
      app:append { { aggregate_id = "C", type = "Named", payload = '{"person":"Q"}' } }
      close("spec.thing", "C", { type = "Named", payload = '{"name":"Mr Oak"}' })
      archive "before"
      restore "before"
      app:ok("forget", "Q")
      archive "after"
      assert.equal(1, restore("before").erased)
      assert.not_matches("Oak", app:ok("events", "--json"))
    end)

    it("leaves the streams that it lacks archived", function()
      restore "old"
      archive("things", "--aggregate", "spec.thing")
      archive("others", "--aggregate", "spec.other")
      go_back()
      assert.equal(1, restore("others").streams)
      assert.equal("archived\nrestored", states())
      assert.matches("archived in .*/old", app:fails(3, "state", "spec.thing", "A-1"))
      app:ok("events", "--export", "--type", "Paid")
      assert.equal(1, app:append { NAMED }.repeated)
      archive "again"
      assert.equal(2, restore("old").streams)
      assert_whole(6)
    end)

    it("ends an unfinished deletion, and skips a stream that is not archived", function()
      restore "old"
      archive("others", "--aggregate", "spec.other")
      go_back()
      app.db:execute "UPDATE MOONTIDE_ARCHIVES SET state = 'deleting', progress = 0"
      restore "others"
      assert.equal("archived\nrestored", states())
      app.db:execute "DELETE FROM EVENT_STORE WHERE event_type = 'Paid'"
      assert.equal(1, restore("old").skipped)
      assert_whole(5)
    end)

    it("is erased again if it is older than an erasure", function()
      restore "old"
      app:ok("forget", "P")
      close("spec.thing", "C", { type = "Named", payload = '{"person":"P","name":"Mr Back"}' })
      archive "new"
      for _, personal in ipairs { "", (PERSONAL:gsub(', town = "%(erased%)"', "")) } do
        declare(personal)
        assert.matches("cannot repeat that erasure", refuses "old")
      end
      assert.equal("restored\narchived", states())
      declare(PERSONAL)
      assert.equal(1, restore("old").erased)
      assert_erased()
      assert.equal(0, restore("new").erased)
      assert.matches("Mr Back", app:ok("events", "--json"))
      assert_whole(10)
    end)

    it("keeps the data that a subject has given after a forced erasure", function()
      app:expect(1, "forget", "P", "--force")
      close("spec.thing", "C", { type = "Named", payload = '{"person":"P","name":"Mr Back"}' })
      archive "new"
      assert.same({ 0, 1 }, { restore("new").erased, restore("old").erased })
    end)

    it("changes nothing if an id or position differs, or an event is missing", function()
      restore "old"
      archive "new"
      go_back()
      for _, case in ipairs {
        { "00000000000a", "00000000000b", "does not have the same events" },
        { "\nevent 2 ", "\nevent 9 ", "differs from the one that was deleted" },
        { "\nevent 2 .-\n(copy 3 )", "\n%1", "does not have the same events" },
        { "\ncopy 1 .-\n(event 2 )", "\n%1", "does not have the same events" },
        { "\nevent 2 .*", "\n", "does not have the same events" },
      } do
        forge("new", function(text) return (text:gsub(case[1], case[2])) end)
        assert.matches(case[3], refuses("forged", "--dry-run"))
        assert.matches(case[3], refuses "forged")
      end
      assert.equal("archived 4", states() .. " " .. app:count())
    end)
  end)
end)
