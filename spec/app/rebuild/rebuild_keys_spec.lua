-- A rebuild of a list of keys gives what a full rebuild would give for them, in one pass and one transaction.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local ADD = [[
  if event.payload.gone then return moontide.delete end
  state.total = (state.total or 0) + %s]]

local function sums(rest, amount)
  return ([[moontide.projection "sums" { %s
    on = { ["spec.Put"] = function(state, event) %s end } }]]):format(rest, ADD:format(amount or "event.payload.n"))
end

dialect.each(function(database)
  describe("a rebuild of many keys", function()
    local rig
    local slow = database.name == "sqlite" and "" or " #slow"

    local function start(rest, events)
      rig = kit.start(database, "return " .. sums(rest))
      for i, event in ipairs(events) do events[i] = { event[1], "spec.Put", { n = event[2], gone = event.gone } } end
      rig:append_all(events)
      rig:run()
    end

    local function spoil() rig:query [[UPDATE sums SET state = '{"total":-1}']] end

    after_each(function() rig:close() end)

    it("repairs all keys that diff prints, whatever their text #slow", function()
      local events, wanted = {}, {}
      for i = 1, 1100 do wanted["K-" .. i] = i end
      for i, key in ipairs { "two\nlines", '"quoted"', "{", " spaced ", "k-1", "ü\r", "-" } do wanted[key] = i end
      for key, n in pairs(wanted) do events[#events + 1] = { key, n } end
      start("", events)
      spoil()
      rig:query("INSERT INTO sums (read_model_id, message_id, state) VALUES ('stray', ?, '{}')",
        "0190b3c0-0000-7000-8000-00000000000b")
      local found = rig.app:expect(2, "diff", "sums", "--keys").out
      assert.same({ consumer = "sums", changed = true, keys = 1108, absent = 1, messages = 1107, skipped = 0 },
        rig.app:json("rebuild", "sums", "--keys-from", "-", { stdin = found }))
      assert.same(wanted, rig:totals "sums")
      assert.equal("", rig.app:ok("diff", "sums", "--keys"))
    end)

    it("calls a key function once for each message" .. slow, function()
      start([[key = function(event) print "keyed" return event.key, "all" end,]],
        { { "A", 1 }, { "B", 2 }, { "C", 4 } })
      spoil()
      local result = rig.app:expect(0, "rebuild", "sums", "--key", "A", "--key", "all", "--key", "B", "--key", "A")
      assert.equal("projection 'sums' rebuilt 3 keys from 5 messages\n", result.out)
      assert.equal(3, select(2, result.err:gsub("keyed", "")))
      assert.same({ A = 1, B = 2, C = -1, all = 7 }, rig:totals "sums")
    end)

    it("stops at the checkpoints, and publishes the results that differ", function()
      start('topic = true, changes = "every",',
        { { "A", 1 }, { "A", gone = true }, { "A", 2 }, { "A", 3 }, { "B", 1 }, { "C", 1 } })
      local before = #rig.app:events("--topic", "read-model:sums")
      rig:append("A", "spec.Put", { n = 100 })
      rig:script("return " .. sums('topic = true, changes = "every",'):gsub("payload.gone", "%0 or event.key == 'B'"))
      rig.app:ok("rebuild", "sums", "--key", "A", "--key", "B", "--key", "unknown")
      local published = {}
      for i, event in ipairs(rig.app:events("--topic", "read-model:sums")) do
        if i > before then published[i - before] = ("%s %s %d"):format(event.key, event.type, event.payload.total) end
      end
      assert.same({ "B read-model.Deleted 1" }, published)
      rig:run()
      assert.same({ A = 105, C = 1 }, rig:totals "sums")
    end)

    it("lets keys exchange unique values, and changes nothing if one fails #slow", function()
      local UNIQUE = "fields = { total = t.integer { unique = true } },"
      start(UNIQUE, { { "A", 1 }, { "B", 2 } })
      rig:script("return " .. sums(UNIQUE, "(event.key == 'A' and 2 or error 'no')"))
      assert.matches("position 2 cannot be applied to 'B'.*no",
        rig.app:fails(1, "rebuild", "sums", "--key=A", "--key=B"))
      assert.same({ A = 1, B = 2 }, rig:totals "sums")
      rig:script("return " .. sums(UNIQUE, "3 - event.payload.n"))
      rig.app:ok("rebuild", "sums", "--key=A", "--key=B")
      assert.same({ A = 2, B = 1 }, rig:totals "sums")
    end)

    if database.name ~= "sqlite" then return end

    for _, policy in ipairs { '"skip"', 'function() return "skip" end' } do
      it("skips a failing message with on_error = " .. policy, function()
        start(("retry = { attempts = 1 }, on_error = %s,"):format(policy),
          { { "A", 1 }, { "A" }, { "A", 2 }, { "B", 4 } })
        spoil()
        local result = rig.host:rebuild("sums", { keys = { "A", "B" } })
        assert.same({ 3, 1 }, { result.messages, result.skipped })
        assert.same({ A = 3, B = 4 }, rig:totals "sums")
      end)
    end

    it("reports a message that it leaves out because an operator has skipped it", function()
      local app = require "spec.support.application".new { handlers = { ["sums.lua"] =
        'local moontide = require "moontide"\nreturn ' .. sums 'retry = { attempts = 1 }, on_error = "dead_letter",' } }
      rig = app
      app:append { { aggregate_id = "A", type = "spec.Put", payload = "{}" } }
      app:moontide("run", "--until-idle")
      app:ok("dead-letters", "delete", "1")
      assert.matches("left out 1 skipped message", app:ok("rebuild", "sums", "--key", "A"))
    end)

    for _, count in ipairs { 3, 300 } do
      it(("finds %d keys among captured events #slow"):format(count), function()
        rig = kit.start(database, "return " .. sums 'source = "event-capture",')
        local keys = {}
        for i = 1, count do keys[i] = "K-" .. i end
        for i, key in ipairs { "K-1", "K-3", "other", "K-1" } do rig.host:emit("spec.Put", { n = i }, { key = key }) end
        rig:run()
        spoil()
        assert.equal(3, rig.host:rebuild("sums", { keys = keys }).messages)
        assert.same({ ["K-1"] = 5, ["K-3"] = 2, other = -1 }, rig:totals "sums")
      end)
    end

    it("changes nothing for an empty or invalid list", function()
      start("", { { "A", 1 }, { "B", 2 } })
      spoil()
      local function piped(code, text)
        return rig.app:expect(code, "rebuild", "sums", "--keys-from", "-", { stdin = text })
      end
      assert.matches("was given no keys: nothing changed", piped(0, "\n").out)
      assert.is_false(rig.host:rebuild("sums", { keys = {} }).changed)
      assert.matches("standard input: line 2: .*JSON string", piped(64, 'A\n"B\n').err)
      assert.matches("line 2: .*a space at its start or end", piped(64, "A\nB \n").err)
      assert.matches("line 1: .*control character", piped(64, "A\rB\r").err)
      assert.matches("without %-%-json", piped(64, rig.app:expect(2, "--json", "diff", "sums").out).err)
      assert.matches("key 2 is too long", piped(64, "A\n" .. ("x"):rep(256)).err)
      assert.matches("cannot be combined",
        rig.app:fails(64, "rebuild", "sums", "--restart", "--keys-from", "-", { stdin = "" }))
      rig:run()
      assert.same({ A = -1, B = -1 }, rig:totals "sums")
      rig.app:write("keys.txt", "\239\187\191A\r\n\r\nB")
      rig.app:ok("rebuild", "sums", "--keys-from", rig.app:file "keys.txt")
      assert.same({ A = 1, B = 2 }, rig:totals "sums")
    end)
  end)
end)
