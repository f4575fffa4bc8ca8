-- A projection's rows follow its code (docs/reference/rules/rebuilds.md).
-- spec/proof/model/features/rows.lua tries random edits.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local SCRIPT = [[
local RATES = { used = $rate, unused = $unused }
local function worth($name) return RATES.used * $name.payload.n * (moontide.config.factor or 1) end
return {
  moontide.event_type "Put" { $type },
  moontide.projection "sums" { fields = { total = t.integer() }, $option
    on = { Put = function(state, event) $guard state.total = (state.total or 0) + worth(event) end,
      $handler } },
  $other
}]]
local DEFAULTS = { rate = 1, unused = 1, name = "event" }
local LEDGER = [[moontide.sql_projection "ledger" { %s reset = function() end,
  on = { Put = function(event, ctx) ctx.log.debug(tostring(%d * event.payload.n)) end } }]]

local function script(parts)
  return (SCRIPT:gsub("%$(%a+)", function(name) return parts[name] or DEFAULTS[name] or "" end))
end

dialect.each(function(database)
  describe("a deployment", function()
    local rig

    local function start(parts)
      local alone = setmetatable({}, { __index = database })
      function alone.create(_, folder) return (database.create_alone or database.create)(database, folder) end
      rig = kit.start(alone, script(parts or {}))
      rig:append_all { { "A", "Put", { n = 1 } }, { "B", "Put", { n = 2 } } }
      rig:run()
    end

    local function deploy(parts)
      rig:script(script(parts))
      rig:reload()
    end

    local function totals()
      local found = {}
      for _, row in ipairs(rig:query "SELECT read_model_id, total FROM sums") do
        found[row.read_model_id] = row.total
      end
      return found
    end

    local function progress()
      return rig.host:call("consumers.show", { consumer = "sums" }).consumers[1].side_by_side
    end

    local function put(key, n)
      rig:append(key, "Put", { n = n })
      rig:run()
    end

    -- The program's deployment must not wait for this process.
    local function command(code, parts, ...)
      rig:script(script(parts))
      rig.host:close()
      return code == 0 and rig.app:ok(...) or rig.app:fails(code, ...)
    end

    after_each(function() rig:close() end)

    for name, parts in pairs {
      ["a value that a helper reads"] = { rate = 10 },
      ["an upcast step"] = { type = "revision = 1, upcast = { [0] = function(p) return { n = 10 * p.n } end }" },
    } do
      it("rebuilds a keyed projection after an edit of " .. name, function()
        start()
        deploy(parts)
        assert.same({ A = 1, B = 2 }, totals())
        rig:run()
        assert.same({ A = 10, B = 20 }, totals())
        assert.equal("KEPT", progress().phase)
      end)
    end

    it("rebuilds it after a change of a setting that it reads, and of no other", function()
      start()
      for _, case in ipairs { { "other = 5", 1 }, { "factor = 3", 3 } } do
        rig.app:configure(("partitions = %d, app = { %s }"):format(rig.settings.partitions, case[1]))
        rig:reopen()
        assert.equal(case[2] > 1, progress() ~= nil)
        rig:run()
        assert.equal(case[2], totals().A)
      end
    end)

    for name, parts in pairs {
      ["an unused member of a table"] = { unused = 2 },
      ["the name of a parameter"] = { name = "e" },
      ["another event type"] = { other = 'moontide.event_type "Other" { fields = { n = t.integer() } }' },
      ["another consumer"] = { other = 'moontide.listener "mail" { start = "now", on = { Put = function() end } }' },
      ["a handler of a type without events"] = { handler = "Taken = function(state) state.total = 0 end" },
      ["its retries"] = { option = "retry = { attempts = 2 }," },
    } do
      it("rebuilds nothing after an edit of " .. name .. ", or its rollback", function()
        start()
        for _, version in ipairs { parts, {} } do
          deploy(version)
          assert.is_nil(progress())
          assert.same({}, rig.host:call("status", {}).notes)
        end
      end)
    end

    it("rebuilds it if a new handler comes with an edit of another", function()
      start()
      deploy { rate = 10, handler = "Taken = function() end" }
      rig:run()
      assert.same({ A = 10, B = 20 }, totals())
    end)

    it("lets the former release update the live table, also after a restart and a second edit", function()
      start()
      for i, rate in ipairs { 10, 100 } do
        deploy { rate = rate }
        rig.host:pause "sums@shadow"
        rig:reopen()
        put("A", 1)
        assert.same({ A = 1 + i, B = 2 }, totals())
      end
      rig.host:resume "sums@shadow"
      rig:run()
      assert.same({ A = 300, B = 200 }, totals())
    end)

    it("cancels the rebuild if the former code returns before the switch", function()
      start()
      deploy { rate = 10 }
      deploy {}
      assert.is_nil(progress())
      put("A", 1)
      assert.same({ A = 2, B = 2 }, totals())
    end)

    it("returns to the kept table, or rebuilds without one", function()
      start()
      for _, kept in ipairs { true, false } do
        deploy { rate = 10 }
        put("A", 1)
        if not kept then rig.host:advance "25h" rig:run() end
        deploy {}
        assert.equal(kept, progress().rollback)
        rig:run()
        assert.same({ A = kept and 2 or 3, B = 2 }, totals())
      end
    end)

    it("applies a fix to a halted projection at once, and then rebuilds it", function()
      start { option = 'on_error = "halt",', guard = "assert(event.payload.n < 5)" }
      put("A", 5)
      assert.equal("HALTED APPLY_ERROR", rig:state "sums")
      deploy { option = 'on_error = "halt",', rate = 10 }
      rig.host:pause "sums@shadow"
      rig:run()
      assert.same({ A = 51, B = 2 }, totals())
      rig.host:resume "sums@shadow"
      rig:run()
      assert.same({ A = 60, B = 20 }, totals())
    end)

    it("stops a fix that is rolled back before its switch", function()
      local halting = { option = 'on_error = "halt",', guard = "assert(event.payload.n ~= 5)" }
      start(halting)
      put("A", 5)
      deploy { rate = 10 }
      rig.host:pause "sums@shadow"
      rig:run()
      deploy(halting)
      put("B", 1)
      assert.same({ A = 51, B = 3 }, totals())
    end)

    it("keeps the live table current if an event type gets a new revision", function()
      start()
      deploy { type = "revision = 1, upcast = { [0] = function(p) return { n = 10 * p.n } end }" }
      rig.host:pause "sums@shadow"
      rig:append("A", "Put", { n = 10 }, { revision = 1 })
      rig:run()
      assert.same({ A = 11, B = 2 }, totals())
      rig.host:resume "sums@shadow"
      rig:run()
      assert.same({ A = 20, B = 20 }, totals())
    end)

    it("leaves no dead letter of the former code", function()
      start { option = 'on_error = "dead_letter", retry = { attempts = 1 },', guard = "assert(event.key ~= 'B')" }
      assert.equal(1, #rig.host:dead_letters())
      deploy {}
      rig:run()
      assert.same({ { A = 1, B = 2 }, {} }, { totals(), rig.host:dead_letters() })
    end)

    it("replays a reader only after the rebuild of its source", function()
      local reader = [[moontide.projection "copy" { source = "read-model:sums",
        on = { ["read-model.Changed"] = function(_, event) return { total = %d * event.payload.total } end } }]]
      start { other = reader:format(1) }
      deploy { rate = 10, other = reader:format(2) }
      rig.host:pause "sums@shadow"
      rig:run()
      assert.same({ A = 1, B = 2 }, rig:totals "copy")
      rig.host:resume "sums@shadow"
      rig:run()
      assert.same({ A = 20, B = 40 }, rig:totals "copy")
    end)

    it('applies new code only to later events with on_change = "continue"', function()
      start()
      deploy { rate = 10, option = 'on_change = "continue",' }
      put("A", 1)
      assert.same({ A = 11, B = 2 }, totals())
      assert.matches("derived by older code", rig.host:call("status", {}).notes[1])
      deploy {}
      rig:run()
      assert.same({ A = 2, B = 2 }, totals())
    end)

    it("needs a decision for an edited SQL projection, and only for that edit", function()
      start { other = LEDGER:format("", 1) }
      deploy { other = LEDGER:format("", 1), rate = 10 }
      assert.matches("'ledger' cannot continue: its code changed",
        command(3, { other = LEDGER:format("", 2), rate = 20 }, "deploy"))
      rig.app:ok("deploy", "--accept")
      rig:open()
      rig:run()
      assert.equal("RUNNING", rig:state "ledger")
      assert.same({ A = 20, B = 40 }, totals())
      deploy { other = LEDGER:format('on_change = "continue",', 3), rate = 20 }
    end)

    it("loses no row that another program has inserted", function()
      start()
      rig:query [[INSERT INTO sums (read_model_id, message_id, state, total)
        SELECT 'mine', message_id, state, 7 FROM sums WHERE read_model_id = 'A']]
      assert.matches("rows that another program inserted", command(3, { rate = 10 }, "deploy"))
      assert.matches("is reset and will replay", rig.app:ok("rebuild", "sums"))
      rig:open()
      rig:run()
      assert.same({ A = 10, B = 20, mine = 7 }, totals())
    end)

    it("drops the kept table for a rename", function()
      start()
      deploy { rate = 10 }
      rig:run()
      local kept = progress().table
      local renamed = script { rate = 10, option = 'renamed_from = "sums",' }
      rig:script((renamed:gsub('projection "sums"', 'projection "all"')))
      rig:reload()
      assert.same({ A = 10, B = 20 }, rig:totals "all")
      assert.is_false((pcall(rig.query, rig, "SELECT 1 FROM " .. kept)))
    end)

    it("leaves no kept table after an erasure", function()
      local personal = 'personal = { subject = "who", erase = { remark = "gone" } }'
      start { type = personal }
      rig:append("A", "Put", { n = 1, who = "Ann", remark = "private" })
      deploy { type = personal, rate = 10 }
      rig:run()
      local kept = progress().table
      assert.is_true(rig.host:forget("who=Ann").complete)
      assert.is_false((pcall(rig.query, rig, "SELECT 1 FROM " .. kept)))
    end)

    it("leaves no kept table after a copy", function()
      start()
      deploy { rate = 10 }
      rig:run()
      command(0, { rate = 10 }, "copy", "--to", "sqlite:" .. rig.app.path .. "/copy.db")
      assert.equal(0, rig.app:count "MOONTIDE_REBUILDS")
      assert.matches('"total":20', rig.app:ok("--database", "sqlite:copy.db", "read", "sums", "B", "--json"))
    end)

    it("keeps the kept table if a copy is only tried, or is refused", function()
      start()
      local target = "sqlite:" .. rig.app.path .. "/copy.db"
      deploy { rate = 10 }
      assert.matches("has not switched yet", command(3, { rate = 10 }, "copy", "--dry-run", "--to", target))
      rig:open()
      rig:run()
      command(0, { rate = 10 }, "copy", "--dry-run", "--to", target)
      rig.app.db:execute "CREATE TABLE stray (n INT)"
      assert.matches("leave%-behind: stray\n", rig.app:fails(3, "copy", "--to", target))
      assert.equal(1, rig.app:count "MOONTIDE_REBUILDS")
    end)

    it("replays in place to the topic's end if the checkpoints are at 0", function()
      start()
      rig.host:close()
      rig.app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 0"
      assert.equal(2, rig.app:json("rebuild", "sums", "--in-place").replay_through)
      rig:open()
      rig:run()
      assert.same({ A = 1, B = 2 }, totals())
    end)

    it("by `rebuild` works side by side each time, unless it is told otherwise", function()
      start()
      for _ = 1, 2 do
        assert.equal("BUILDING", rig.host:rebuild("sums").phase)
        rig:run()
      end
      assert.equal(2, rig.host:rebuild("sums", { in_place = true }).replay_through)
    end)
  end)
end)
