-- One handler call may queue limits.memory or twice limits.payload, whichever is larger.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local SCRIPT = [[
local moontide = require "moontide"
local TEXT = ("x"):rep(50000)
local LONG_SQL = "DELETE FROM notes WHERE id = ? /* " .. TEXT .. " */"
local function emit(ctx) ctx:emit("Noted", { text = TEXT }) end
local WAYS = {
  emit = emit,
  empty = function(ctx) for _ = 1, 500 do ctx:execute "DELETE FROM notes" end end,
  job = function(ctx) ctx:emit("Later", { text = TEXT }) end,
  nested = function(ctx) ctx:emit("Now", {}) end,
  publish = function(ctx) ctx:publish("out", "Noted", { text = TEXT }) end,
  execute = function(ctx, i) ctx:execute("INSERT INTO notes VALUES (?, ?)", i, TEXT) end,
  pasted = function(ctx, i) ctx:execute(("INSERT INTO notes VALUES (%d, '%s')"):format(i, TEXT)) end,
  upsert = function(ctx, i) ctx:upsert("notes", { id = i }, { body = TEXT }) end,
  caught = function(ctx) pcall(emit, ctx) end,
  tried = function(ctx) ctx:try(function() emit(ctx) end) end,
  forever = function(ctx) while true do pcall(ctx.emit, ctx, "Noted", { text = TEXT }) end end,
  resumed = function(ctx) while true do coroutine.resume(coroutine.create(emit), ctx) end end,
  inside = function(ctx) while true do pcall(ctx.emit, ctx, "Now", {}) end end,
  same = function(ctx, i) ctx:execute(LONG_SQL, i) end,
}
return {
  moontide.publisher "out" { to = "stdout:" },
  moontide.event_type "Later" { store = "typed", fields = { text = moontide.types.text() } },
  moontide.event_type "Now" { store = "typed", fields = {} },
  moontide.listener "later" { delivery = "deferred", on = { Later = function() end } },
  moontide.listener "now" { delivery = "sync", on = { Now = function(_, ctx) emit(ctx) end } },
  moontide.listener "loop" { start = "beginning", tables = "notes.sql", on = { Loop = function(event, ctx)
    for i = 1, event.payload.times do WAYS[event.payload.way](ctx, i) end
  end } },
  moontide.saga "timer" { start = "beginning", id = moontide.by "way", starts = { "Time" },
    deadlines = { due = function() end },
    on = { Time = function(saga) for _ = 1, 100 do saga:deadline("due", "1h", { text = TEXT }) end end } },
}]]

dialect.each(function(database)
  describe("the effects of one call", function()
    local app
    after_each(function() app:close() end)

    local function start(limits, times, ways)
      app = application.new { database = database, handlers = { ["a.lua"] = SCRIPT },
        config = ('on_error = "dead_letter", retry = { attempts = 1 }, limits = { time = "60s", %s }'):format(limits) }
      app:write("notes.sql", "CREATE TABLE IF NOT EXISTS notes (id INTEGER PRIMARY KEY, body TEXT);")
      local events = {}
      for way in ways:gmatch "%a+" do
        events[#events + 1] = { type = way == "deadline" and "Time" or "Loop",
          payload = ('{"way":"%s","times":%d}'):format(way, times) }
      end
      app:append(events)
      return #events
    end

    it("fail its message past the limit, even if the script catches the error", function()
      local count = start('memory = "4MiB", payload = "1MiB"', 100,
        "emit empty job nested publish execute pasted upsert caught tried deadline")
      app:moontide("run", "--until-idle")
      local dead = app:json("dead-letters").messages
      assert.equal(count, #dead)
      for _, letter in ipairs(dead) do
        assert.matches("^limit: handlers/a.lua:%d+: the handler queued more than 4194304 bytes", letter.reason)
      end
      assert.same({ 0, 0 }, { app:count "notes", app:count "EVENT_CAPTURE_RECORDS" })
    end)

    it("end a loop that catches the error, long before its time limit", function()
      local count = start('memory = "4MiB", payload = "1MiB"', 1, "forever resumed inside")
      app:moontide("run", "--until-idle")
      local dead = app:json("dead-letters").messages
      assert.equal(count, #dead)
      for _, letter in ipairs(dead) do
        assert.matches("^limit: handlers/a.lua:%d+: the handler queued more than", letter.reason)
      end
    end)

    it("may reach twice limits.payload, whatever the other calls of its batch queue", function()
      start('memory = "4MiB", payload = "3MiB"', 100, "emit emit")
      app:ok("run", "--until-idle")
      assert.equal(200, app:count "EVENT_CAPTURE_RECORDS")
    end)

    it("include the text of a repeated statement only once", function()
      start('memory = "4MiB", payload = "1MiB"', 100, "same")
      app:ok("run", "--until-idle")
      assert.same({}, app:json("dead-letters").messages)
    end)

    it("are freed before the next message exceeds the limit too #slow", function()
      local count = start('memory = "16MiB", payload = "1MiB"', 1000, ("execute emit "):rep(20))
      local host = app:start("run", "--workers", "1")
      await.value(host, app.db, "SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES", count)
      local pid = host:worker()
      local peak = process.read_file(("/proc/%d/status"):format(pid)):match "VmHWM:%s*(%d+)"
      local quarantine = process.read_file(("/proc/%d/maps"):format(pid)):find "asan" and 400 or 0
      assert.is_true(tonumber(peak) < (150 + quarantine) * 1024, peak .. " KiB")
    end)
  end)
end)
