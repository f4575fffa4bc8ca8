-- `moontide seek`: counts, refusals, and what happens to undelivered messages.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local SCRIPT = [[
local m = require "moontide"
local function fail(event) if event.payload.bad then error(event.payload.bad) end end
return {
  m.listener "mails" { start = "beginning", retry = { attempts = 1 },
    on_error = function(event) return event.payload.bad end,
    on = { Paid = function(event, ctx) fail(event); ctx:emit("heard", { n = event.payload.n }) end } },
  m.projection "sums" { fields = { n = m.types.integer() }, initial = function() return { n = 0 } end,
    on = { Paid = function(state, event) state.n = state.n + event.payload.n end } },
  m.saga "chase" { source = { "event-store", "event-capture" }, id = function(event) return event.key end,
    starts = { "Paid" }, on = { Paid = function() end } },
}]]

dialect.each(function(database)
  describe("seek", function()
    local app

    --- Each event is a number, or { number, policy } for one that the listener fails on.
    local function append(...)
      local events = {}
      for i, given in ipairs { ... } do
        local n, bad = unpack(type(given) == "table" and given or { given })
        events[i] = { type = n == 0 and "Other" or "Paid", payload = application.json.encode { n = n, bad = bad } }
      end
      app:append(events)
    end

    local function run()
      app:moontide("run", "--until-idle")
      local numbers = {}
      for i, event in ipairs(app:events("--topic", "event-capture")) do numbers[i] = event.payload.n end
      return table.concat(numbers, " ")
    end

    local function incomplete(name)
      local found = application.json.decode(app:moontide("--json", "status", name).out)
      return tonumber((found.consumers and found.consumers[1] or found).incomplete_through)
    end

    before_each(function()
      app = application.new { database = database, handlers = { ["all.lua"] = SCRIPT } }
      append(1, 2)
      run()
    end)

    after_each(function() app:close() end)

    it("counts the messages that it skips, and marks a projection as incomplete until its rebuild", function()
      app:ok("pause", "sums")
      append(4, 0, 8, 16)
      run()
      assert.matches("would move from position 2 to 5, skipping 2 messages; it would be marked as incomplete",
        app:ok("seek", "sums", "5", "--dry-run"))
      assert.is_nil(incomplete "sums")
      assert.same({ consumer = "sums", type = "projection", source = "event-store", changed = true, dry_run = false,
        state = "PAUSED", position_before = 2, position = 5, skipped = 2, repeated = 0, undelivered = 0,
        incomplete = true, new_ids = false }, app:json("seek", "sums", "5"))
      assert.matches("nothing changed", app:ok("seek", "sums", "5"))
      app:ok("resume", "sums")
      run()
      assert.same({ 19, 5 }, { tonumber(app.db:value "SELECT n FROM sums"), incomplete "sums" })
      app:ok("rebuild", "sums", "--in-place")
      run()
      assert.same({ 31 }, { tonumber(app.db:value "SELECT n FROM sums"), incomplete "sums" })
    end)

    it("repeats a listener's messages, including its dead letters and skips", function()
      append({ 3, "dead_letter" }, { 4, "skip" })
      run()
      app:ok("pause", "mails")
      assert.matches("from position 4 to 1, repeating 3 messages, and discarding 1 undelivered message;",
        app:ok("seek", "mails", "1"))
      assert.same({ 0, 0 }, { app:count "CONSUMER_UNDELIVERED_MESSAGES", app:count "CONSUMER_SKIPPED_MESSAGES" })
      app:ok("resume", "mails")
      assert.equal("1 2 2", run())
      assert.is_nil(incomplete "mails")
    end)

    it("discards the messages that halted a listener, but not its dead letters", function()
      append({ 3, "dead_letter" }, { 4, "halt" }, 5)
      run()
      local moved = app:json("seek", "mails", "5")
      assert.same({ "HALTED", 2 }, { moved.state, moved.undelivered + moved.skipped })
      app:ok("resume", "mails")
      append(6)
      assert.equal("1 2 6", run())
      assert.equal("3", app.db:value "SELECT message_position FROM CONSUMER_UNDELIVERED_MESSAGES")
    end)

    it("discards the messages that wait for a dead letter", function()
      append({ 3, "dead_letter_key" }, 4)
      run()
      app:ok("pause", "mails")
      assert.equal(1, app:json("seek", "mails", "4").undelivered)
      assert.equal(1, app:count "CONSUMER_UNDELIVERED_MESSAGES")
    end)

    it("keeps the earlier undelivered messages when it goes back, also if it is given twice", function()
      append({ 3, "dead_letter_key" }, 4, 5)
      run()
      app:ok("pause", "mails")
      app:ok("seek", "mails", "4")
      assert.matches("nothing changed", app:ok("seek", "mails", "4"))
      assert.same({ 2 }, { app:count "CONSUMER_UNDELIVERED_MESSAGES", incomplete "mails" })
    end)

    it("is refused where it could double effects or skip future messages", function()
      assert.matches("is running; stop it with `moontide pause`", app:fails(3, "seek", "mails", "1"))
      for _, name in ipairs { "mails", "sums", "chase" } do app:ok("pause", name) end
      assert.matches("cannot go back.*rebuild it", app:fails(3, "seek", "sums", "1"))
      assert.matches("event%-store, event%-capture", app:fails(64, "seek", "chase", "1"))
      assert.matches("cannot go back", app:fails(3, "seek", "chase", "1", "--source", "event-store"))
      assert.matches("positions from 0 to 2", app:fails(3, "seek", "mails", "3"))
      assert.matches("omit %-%-new%-ids", app:fails(3, "seek", "mails", "1", "--new-ids"))
      assert.matches("did you mean 'mails'", app:fails(64, "seek", "mail", "1"))
      assert.matches("position", app:fails(64, "seek", "mails", "last"))
      app:ok("rebuild", "sums", "--in-place")
      app:ok("pause", "sums")
      assert.matches("is being rebuilt", app:fails(3, "seek", "sums", "2"))
    end)
  end)
end)
