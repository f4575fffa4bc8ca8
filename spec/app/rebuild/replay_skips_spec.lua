-- Replays leave out the messages that an operator has skipped or deleted.
local dialect = require "spec.support.dialect"
local kit = require("spec.support.kit").continuing
local source = require "spec.support.source"

local ID = "0192f0c1-7b5a-7c3e-8a41-5d2f6e9b1c07"
local REFUSE = 'if event.payload.n < 0 then error(moontide.permanent "negative") end'
local LETTERS = 'on_error = "dead_letter",'

local function sums(options, check, name)
  return ([[moontide.projection %q { retry = { attempts = 1 }, %s
    on = { ["spec.Put"] = function(state, event, ctx)
      %s
      state.total = (state.total or 0) + event.payload.n
    end } }]]):format(name or "sums", options, check or "")
end

dialect.each(function(database)
  describe("a message that an operator has skipped", function()
    local rig

    local function put(key, n, options) rig:append(key, "spec.Put", { n = n }, options) end
    local function recorded() return rig.app:count "MOONTIDE_REPLAY_SKIPS" end
    local function delete(consumer) rig.host:delete { consumer = consumer or "sums" } end
    local function phase() return rig:value "SELECT phase AS value FROM MOONTIDE_REBUILDS" end

    local function open(script, options)
      -- A switch would wait for the snapshots of other specs in a shared database.
      local alone = setmetatable({}, { __index = database })
      function alone.create(_, folder) return (database.create_alone or database.create)(database, folder) end
      rig = kit.start(alone, "return " .. script, options)
    end

    local function deploy(script)
      rig:script("return " .. script)
      rig:reload()
    end

    -- The last event makes the host delete its own row for the skip.
    local function start(script)
      open(script or sums(LETTERS, REFUSE))
      put("A", 1)
      put("A", -10, { id = ID })
      rig:run()
      delete()
      put("A", 2)
      rig:run()
    end

    local function rebuild(options, name)
      options = options or {}
      options.in_place = not (options.side_by_side or options.rollback or options.key) or nil
      rig.host:rebuild(name or "sums", options)
      rig:run()
      return rig:totals(name or "sums")
    end

    after_each(function() rig:close() end)

    for name, options in pairs { ["in place"] = {}, ["side by side"] = { side_by_side = true },
      ["of its key"] = { key = "A" } } do
      it(("is left out by a rebuild %s, unless replay_skipped forgets it"):format(name), function()
        start()
        assert.equal(0, rig.app:count "CONSUMER_SKIPPED_MESSAGES")
        deploy(sums(LETTERS))
        assert.same({ A = 3 }, rebuild(options))
        assert.equal(1, recorded())
        assert.same({ A = -7 }, rebuild { replay_skipped = true, side_by_side = options.side_by_side,
          key = options.key })
        assert.equal(0, recorded())
      end)
    end

    it("does not halt a rebuild again, even if the key function failed", function()
      open(sums(("key = function(event) %s return event.key end,"):format(REFUSE)))
      put("A", -10)
      put("A", 1)
      rig:run()
      rig.host:resume("sums", { past = true })
      rig:run()
      assert.same({ A = 1 }, rebuild { side_by_side = true })
      assert.equal("KEPT", phase())
      assert.is_false(rig.host:call("projections.diff", { projection = "sums" }).differs)
    end)

    it("is left out by diff, a history and --materialize", function()
      start()
      deploy(sums(LETTERS))
      local diff = rig.host:call("projections.diff", { projection = "sums" })
      assert.same({ false, 2 }, { diff.differs, diff.messages })
      assert.equal("skipped", rig.host:history("sums", "A").entries[2].outcome)
      rig.app:ok("read", "sums", "A", "--materialize")
    end)

    it("is left out only for the key that failed", function()
      local BOTH = LETTERS .. 'key = function(event) return event.key, "all" end,'
      start(sums(BOTH, "if ctx.key == 'A' then " .. REFUSE .. " end"))
      deploy(sums(BOTH))
      assert.same({ A = 3, all = -7 }, rebuild())
    end)

    it("is left out by a SQL projection, also after a rename", function()
      local function ledger(name, rest, check)
        return ([[(function() %s return moontide.sql_projection %q { %s %s tables = "ledger.sql",
          reset = function(ctx) ctx:execute "DELETE FROM ledger" end,
          on = { ["spec.Put"] = function(event, ctx) %s ledger("sums", event, ctx) end } } end)()]]):format(
          kit.LEDGER, name, LETTERS, rest, check)
      end
      rig = kit.start(database, "return " .. ledger("sums", "", REFUSE),
        { files = { ["ledger.sql"] = kit.LEDGER_SQL } })
      put("A", -10)
      put("A", 1)
      rig:run()
      delete()
      deploy(ledger("totals", 'renamed_from = "sums",', ""))
      rig.host:rebuild "totals"
      rig:run()
      assert.same({ "A:2" }, rig:ledger())
    end)

    it("is replayed if it has got a correction since, until it is skipped again", function()
      local function correct(n)
        deploy(('{ moontide.event_type "spec.Put" { corrections = { [%q] = { n = %d } } }, %s }'):format(ID, n,
          sums(LETTERS, REFUSE)))
      end
      start()
      correct(-20)
      rebuild()
      assert.same({ "2 A DEAD_LETTER" }, rig:waiting())
      delete()
      assert.same({ A = 3 }, rebuild { side_by_side = true })
      assert.same({}, rig:waiting())
      correct(10)
      assert.same({ A = 13 }, rebuild { side_by_side = true, restart = true })
      assert.is_false(rig.host:call("projections.diff", { projection = "sums" }).differs)
    end)

    it("is skipped by a shadow that has yet to read it", function()
      open(sums(LETTERS, REFUSE))
      put("A", 1)
      put("A", -10)
      rig:run()
      rig.host:rebuild("sums", { side_by_side = true })
      delete()
      rig:run()
      assert.same({ "KEPT", {} }, { phase(), rig:waiting() })
    end)

    for _, version in ipairs { "sums", "sums@shadow" } do
      it(("resumes both halted versions if it is skipped in %s"):format(version), function()
        open(sums("", REFUSE))
        put("A", 1)
        put("A", -10)
        put("A", 2)
        rig:run()
        rig.host:rebuild("sums", { side_by_side = true })
        rig:run()
        assert.same({ "HALTED APPLY_ERROR", "HALTED APPLY_ERROR" }, { rig:state "sums", rig:state "sums@shadow" })
        rig.host:resume(version, { past = true })
        rig:run()
        assert.same({ "KEPT", { A = 3 } }, { phase(), rig:totals "sums" })
        assert.same({ A = 3 }, rebuild { side_by_side = true, restart = true })
        assert.same({}, rig:waiting())
      end)
    end

    it("is skipped by the kept table after a rollback", function()
      start()
      rebuild { side_by_side = true }
      put("A", -100)
      put("A", 4)
      rig:run()
      delete()
      assert.same({ A = 7 }, rebuild { rollback = true })
      assert.same({ "KEPT", {}, 2 }, { phase(), rig:waiting(), recorded() })
    end)

    it("stays skipped after a rename of the projection or of its source", function()
      local function copy(from, check)
        return ([[moontide.projection "copy" { source = "read-model:%s", %s
          on = { ["read-model.Changed"] = function(state, event) %s state.total = event.payload.total end } }]]):format(
          from, LETTERS, check)
      end
      start(("{ %s, %s }"):format(sums(LETTERS, REFUSE),
        copy("sums", 'if event.payload.total == 3 then error(moontide.permanent "three") end')))
      delete "copy"
      deploy(("{ %s, %s }"):format(sums(LETTERS .. 'renamed_from = "sums",', "", "totals"), copy("totals", "")))
      assert.same({ A = 3 }, rebuild({}, "totals"))
      assert.are_not.equal(3, rebuild({}, "copy").A)
    end)

    it("is forgotten by unsubscribe", function()
      start()
      rig.host:unsubscribe("sums", { force = true })
      assert.equal(0, recorded())
    end)

    it("is forgotten when retention deletes it", function()
      open(sums(LETTERS .. 'source = "event-capture",', REFUSE), { capture = { max_rows = 2 } })
      local function emit(n)
        rig.host:emit("spec.Put", { n = n }, { key = "A" })
        rig:run()
      end
      for _, n in ipairs { -1, -2 } do emit(n) end
      delete()
      emit(3)
      rig.host:advance "1h"
      rig:run()
      assert.same({ { message_position = 2 } }, rig:query "SELECT message_position FROM MOONTIDE_REPLAY_SKIPS")
    end)

    it("is left out when an erasure computes the row again", function()
      local function names(check)
        return ([[{ moontide.event_type "spec.Put" {
            personal = { subject = "customer", stream = true, erase = { name = "" } } }, %s }]]):format(
          sums(LETTERS, check .. " state.name = event.payload.name"))
      end
      open(names(REFUSE))
      rig:append("A", "spec.Put", { n = 1, name = "Ada Lovelace" })
      rig:append("A", "spec.Put", { n = -10, name = "Ada King" })
      rig:run()
      delete()
      put("B", 1)
      rig:run()
      deploy(names "")
      assert.is_true(rig.host:forget("customer=A").complete)
      assert.same({ total = 1, name = "" }, rig.host:read("sums", "A"))
    end)

    it("stays skipped in a copy of the database #slow", function()
      start()
      rig.host:close()
      rig.host = nil
      rig:script("return " .. sums(LETTERS))
      rig.app:ok("run", "--until-idle")
      rig.app:ok("copy", "--to", "sqlite:copy.db")
      assert.matches("left out 1 skipped message",
        rig.app:ok("rebuild", "sums", "--key", "A", "--database", "sqlite:copy.db"))
    end)

    if database.name ~= "sqlite" then return end

    it("is not recorded if on_error has skipped it", function()
      open(sums('on_error = "skip",', REFUSE))
      put("A", -10)
      rig:run()
      deploy(sums 'on_error = "skip",')
      assert.same({ A = -10 }, rebuild { key = "A" })
    end)

    it("is replayed by --replay-skipped, which no rollback, cancel or finish accepts", function()
      start()
      deploy(sums(LETTERS))
      for _, flag in ipairs { "--rollback", "--cancel", "--finish" } do
        assert.matches("cannot be combined", rig.app:fails(64, "rebuild", "sums", "--replay-skipped", flag))
      end
      rig.host:rebuild("sums", { in_place = true })
      rig.app:ok("rebuild", "sums", "--replay-skipped", "--in-place")
      rig:run()
      assert.same({ A = -7 }, rig:totals "sums")
    end)

    it("does not hide the event that takes its position in a restored source", function()
      rig = source.new(database, { others = source.SEEN:format(LETTERS) })
      rig:add { { "A", 1 }, { "A", payload = "'no JSON'" } }
      rig:moontide("run", "--until-idle")
      rig:ok("dead-letters", "delete", "2")
      rig:ok("rebuild", "seen")
      rig:drain()
      assert.same({}, rig:letters())
      rig.shop:execute "DELETE FROM events WHERE seq = 2"
      rig:add { { "B", 2, at = 2 } }
      rig:ok("rebuild", "seen")
      rig:drain()
      assert.same({ A = "1", B = "2" }, rig:seen())
    end)
  end)
end)
