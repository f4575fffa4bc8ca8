-- `read --at`, `read --history` and `state` compute their results from events, and write nothing.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local SUMS = [[moontide.projection "sums" { retry = { attempts = 1 }, %s
  on = { ["spec.Put"] = function(state, event, ctx)
    if event.payload.gone then return moontide.delete end
    state.total = (state.total or 0) + (event.payload.n or 0)
    if event.payload.sql then ctx:query(event.payload.sql) end
    assert(not event.payload.bad, "refused")
  end } }]]

local function hour(n) return ("2020-01-01T%02d:00:00Z"):format(n) end

-- Each entry as "position outcome [status] [pending] path before>after".
local function brief(page)
  local lines = {}
  for i, entry in ipairs(page.entries) do
    local words = { entry.event.position, entry.outcome }
    if type(entry.status) == "string" then words[#words + 1] = entry.status end
    if entry.pending then words[#words + 1] = "pending" end
    for _, change in ipairs(entry.changes) do
      words[#words + 1] = ("%s %s>%s"):format(change.path, change.before or "", change.after or "")
    end
    lines[i] = table.concat(words, " ")
  end
  return lines
end

dialect.each(function(database)
  local slow = database.name == "sqlite" and "" or " #slow"

  describe("the history of a key", function()
    local rig

    local function put(events)
      for i, event in ipairs(events) do
        events[i] = { event[1], "spec.Put", event[2], { occurred_at = event[3] and hour(event[3]) } }
      end
      rig:append_all(events)
    end

    local function start(rest, events)
      rig = kit.start(database, "return " .. SUMS:format(rest))
      put(events)
      rig:run()
    end

    local function history(key, options) return rig.host:history("sums", key, options) end
    local function notes(page) return table.concat(page.notes, "\n") end

    after_each(function() rig:close() end)

    it("has each event with its change, and the state at each position and time", function()
      start("", { { "A", { n = 1 }, 1 }, { "B", { n = 50 }, 9 }, { "A", { n = 2 }, 5 }, { "A", {}, 3 },
        { "A", { gone = true }, 6 }, { "A", { n = 7 }, 7 } })
      assert.same({ "1 created total >1", "3 changed total 1>3", "4 unchanged", "5 deleted total 3>",
        "6 created total >7" }, brief(history "A"))
      assert.same({}, history("A").notes)
      local function at(when)
        local page = rig.host:call("read-models.at", { projection = "sums", key = "A", at = when })
        return { page.position, page.state.total }
      end
      assert.same({ { 1, 1 }, { 3, 3 }, { 6, 7 }, { 6, 7 } }, { at(2), at "event-store:3", at(1000), at "1h" })
      -- The event of 03:00 follows one of 05:00, so 04:00 includes neither.
      assert.same({ { 1, 1 }, { 4, 3 }, { 4, 3 } }, { at(hour(4)), at(hour(5)), at "2020-01-01T06:30:00+01:00" })
      for _, when in ipairs { 0, 5, hour(0), hour(6) } do
        assert.error_matches(function() at(when) end, "had no read model with the key 'A'")
      end
      assert.same({ "3 changed total 1>3", "4 unchanged" },
        brief(history("A", { at = hour(5), last = true, limit = 2 })))
    end)

    it("leaves out dead letters, and marks the events that are not applied yet", function()
      start('on_error = "dead_letter_key",', { { "A", { n = 1 } }, { "A", { n = 2, bad = true } }, { "A", { n = 4 } },
        { "B", { n = 1 } } })
      put { { "A", { n = 8 } }, { "B", { n = 2 } } }
      local page = history "A"
      assert.same({ "1 created total >1", "2 undelivered DEAD_LETTER_KEY", "3 undelivered DEAD_LETTER_KEY",
        "5 undelivered WAITING pending" }, brief(page))
      assert.matches("refused", page.entries[2].reason)
      assert.same(rig.host:read("sums", "A"), page.state)
      assert.same({ "4 created total >1", "6 changed pending total 1>3" }, brief(history "B"))
      assert.equal("included messages that the projection has not applied yet: 1", notes(history "B"))
    end)

    it("includes an event whose state a later event of its batch made valid", function()
      start("fields = { total = moontide.types.integer() },", { { "A", { n = 0.5 } }, { "A", { n = 1.5 } } })
      assert.same({ "1 created total >0.5", "2 changed total 0.5>2" }, brief(history "A"))
      assert.equal("messages whose state is not valid until a later message: 1", notes(history "A"))
      assert.equal(0.5, rig.host:call("read-models.at", { projection = "sums", key = "A", at = 1 }).state.total)
      put { { "A", { n = 0.5 } } }
      assert.same({ "3 failed pending" }, brief(history("A", { after = 2 })))
      put { { "A", { n = 0.5 } } }
      assert.same({ "3 changed pending total 2>2.5", "4 changed pending total 2.5>3" },
        brief(history("A", { after = 2 })))
    end)

    it("leaves out events that the host skipped because of an invalid state", function()
      start('fields = { total = moontide.types.integer() }, on_error = "skip",', { { "A", { n = 0.5 } } })
      for _, n in ipairs { 1.5, 4 } do
        put { { "A", { n = n } } }
        rig:run()
      end
      assert.same({ "1 failed", "2 failed", "3 created total >4" }, brief(history "A"))
    end)

    it("compares a state with many members in linear time #wide" .. slow, function()
      rig = kit.start(database, [[return moontide.projection "sums" { on = { ["spec.Put"] = function(state, event)
        for i = event.payload.from, event.payload.to do state["t" .. i] = 1 end
      end } }]])
      put { { "A", { from = 1, to = 40000 } }, { "A", { from = 0, to = 0 } } }
      local began = os.clock()
      assert.same({ "2 changed pending t0 >1" }, brief(history("A", { after = 1 })))
      assert.is_true(os.clock() - began < 10) -- a search for each member takes minutes
    end)

    it("continues after a failure, even of a query, and lets no query write #slow", function()
      start('on_error = "skip",', { { "A", { n = 1 } }, { "A", { n = 2, bad = true } },
        { "A", { n = 4, sql = "SELECT * FROM missing" } }, { "A", { n = 8, sql = "SELECT 1" } } })
      put { { "A", { n = 16, sql = "DELETE FROM sums RETURNING read_model_id" } } }
      assert.same({ "1 created total >1", "2 failed", "3 failed", "4 changed total 1>9", "5 failed pending" },
        brief(history "A"))
      local page = history("A", { after = 3, limit = 1 })
      assert.same({ "4 changed total 1>9" }, brief(page))
      assert.equal("messages that fail in this replay and are left out: 2", notes(page))
      assert.same({ A = 9 }, rig:totals "sums")
    end)

    it("has the same entries in pages of any size, with or without a key function #slow", function()
      local events = {}
      for i = 1, 2300 do events[i] = { i % 10 == 0 and "B" or "A", { n = i } } end
      for _, rest in ipairs { "", "key = function(event) return event.key end," } do
        if rest ~= "" then rig:close() end
        start(rest, { unpack(events) })
        local all, paged, after = brief(history("A", { limit = 5000 })), {}, 0
        repeat
          local page = history("A", { after = after, limit = 690 })
          for _, line in ipairs(brief(page)) do paged[#paged + 1] = line end
          assert.equal(after > 0, page.earlier)
          after = page.position
        until not page.more
        assert.equal(2070, #all)
        assert.same(all, paged)
        local last = history("A", { last = true, limit = 3 })
        assert.same({ unpack(all, 2068) }, brief(last))
        assert.same({ rig.host:read("sums", "A"), true, false }, { last.state, last.earlier, last.more })
      end
    end)

    it("follows the keys of moontide.by_first" .. slow, function()
      start('key = moontide.by_first "owner",', { { "S", { n = 1, owner = "ann" } }, { "T", { n = 2, owner = "bob" } },
        { "S", { n = 4 } }, { "U", { n = 8, owner = "ann" } } })
      assert.same({ "1 created total >1", "3 changed total 1>5", "4 changed total 5>13" }, brief(history "ann"))
      rig:query "DELETE FROM sums"
      rig.host:rebuild("sums", { keys = { "ann", "bob" } })
      assert.same({ ann = 13, bob = 2 }, rig:totals "sums")
    end)

    it("shows a retraction in the history of the former key" .. slow, function()
      rig = kit.start(database, [[local function add(sign)
          return function(state) state.total = (state.total or 0) + sign end
        end
        return { moontide.projection "tickets" { on = { ["spec.Put"] = function(_, event) return event.payload end } },
          moontide.projection "sums" { source = "read-model:tickets", key = moontide.by "agent",
            on = { ["read-model.Changed"] = add(1), ["read-model.Retracted"] = add(-1) } } }]])
      for _, ticket in ipairs { { "S", "ann" }, { "T", "ann" }, { "S", "bob" } } do
        put { { ticket[1], { agent = ticket[2] } } }
        rig:run()
      end
      local page = history "ann"
      assert.same({ "1 created total >1", "2 changed total 1>2", "3 changed total 2>1" }, brief(page))
      assert.equal("topic 'read-model:tickets' is compacted, so superseded messages may be missing", notes(page))
      rig.host:rebuild("tickets", { keys = { "S", "T" } })
      rig:run()
      assert.same({ ann = 1, bob = 1 }, rig:totals "sums")
      rig:query "DELETE FROM sums"
      rig.host:rebuild("sums", { keys = { "ann", "bob" } })
      assert.same({ ann = 1, bob = 1 }, rig:totals "sums")
    end)

    -- A reader that scans the gaps needs 50 million statements for each. plan_spec.lua counts the rows of the lookups.
    it("is found without reading the rest of the event store" .. slow, function()
      local GAP = 1e12
      start("", { { "A", { n = 1 } }, { "B", { n = 1 } } })
      rig.app.db:set_counter(("%.0f"):format(GAP))
      put { { "B", { n = 1 } }, { "A", { n = 2 } } }
      rig:query(("UPDATE CONSUMER_CHECKPOINTS SET position = %.0f"):format(GAP + 2))
      assert.same({ 3, GAP + 2 }, { history("A").state.total, history("A", { last = true }).position })
      rig.host:rebuild("sums", { keys = { "A", "B" } })
      assert.same({ A = 3, B = 2 }, rig:totals "sums")
    end)

    it("is printed by a command that changes no table" .. slow, function()
      rig = kit.start(database, "return { " .. SUMS:format "topic = true," .. [[,
        moontide.aggregate "spec.thing" { snapshot = { every = 1 }, commands = { none = function() end },
          apply = { ["spec.Put"] = function(state, event) state.last = event.payload.n end } } }]])
      put { { "A", { n = 1 }, 1 }, { "A", { n = 2 }, 2 } }
      rig:run()
      local function dump()
        local tables = {}
        for _, name in ipairs(rig.app.db:tables()) do tables[name] = rig:query("SELECT * FROM " .. name) end
        return tables
      end
      local app, before = rig.app, dump()
      assert.equal("1  2020-01-01T01:00:00.000000Z  spec.Put  created\n    total: (absent) -> 1\n" ..
        "2  2020-01-01T02:00:00.000000Z  spec.Put  changed\n    total: 1 -> 3\n",
        app:ok("read", "sums", "A", "--history"))
      assert.same({ { key = "A", state = { total = 1 }, position = 1, topic = "event-store", notes = {} } },
        app:json("read", "sums", "A", "--at", hour(1)))
      assert.matches("last +2\n\nversion 1, from 2 events\n", app:ok("state", "spec.thing", "A"))
      assert.same(before, dump())

      rig.host:command("spec.thing", "A", "none")
      put { { "A", { n = 5 } } }
      assert.same({ aggregate = "spec.thing", id = "A", state = { last = 5 }, version = 2, loaded = 1, snapshot = 1 },
        app:json("state", "spec.thing", "A"))
    end)

    if database.name ~= "sqlite" then return end

    it("reports changed scripts, and a stored row that differs #slow", function()
      start("", { { "A", { n = 1 } } })
      rig:script("return " .. SUMS:format(""):gsub("total or 0", "total or 100"))
      rig:reload()
      local result = rig.app:expect(0, "read", "sums", "A", "--at", "1")
      assert.matches("101", result.out)
      assert.matches("scripts have changed.*stored read model differs", result.err)
    end)

    it("needs --partial after retention", function()
      start('source = "event-capture",', { { "other", {} } })
      for i = 1, 3 do rig.host:emit("spec.Put", { n = i }, { key = "A" }) end
      rig:run()
      rig:query "DELETE FROM EVENT_CAPTURE_RECORDS WHERE global_position < 2"
      rig:query "UPDATE HIGH_WATER_MARK_STORE SET topic_start = 1 WHERE topic_name = 'event-capture'"
      assert.matches("deleted messages up to position 1.*%-%-partial", rig.app:fails(3, "read", "sums", "A", "--at=3"))
      local page = history("A", { partial = true })
      assert.same({ "2 created total >2", "3 changed total 2>5" }, brief(page))
      assert.matches("may be incomplete", notes(page))
    end)
  end)
end)

describe("a request for history", function()
  it("gets a clear error if it cannot be answered #slow", function()
    local app = application.new { handlers = { ["spec.lua"] = [[local moontide = require "moontide"
      local on = { Put = function() end }
      return { moontide.projection "one" { on = on }, moontide.sql_projection "plain" { on = on },
        moontide.projection "two" { source = { "event-store", "event-capture" }, on = on },
        moontide.aggregate "thing" { commands = { none = function() end },
          apply = { Put = function(state, event) state.f = assert(event.payload.f, "no f") and print end } } }]] } }
    finally(function() app:close() end)
    app:append { { aggregate_type = "thing", aggregate_id = "A", type = "Put" },
      { aggregate_type = "thing", aggregate_id = "F", type = "Put", payload = '{"f":1}' } }
    assert.matches("created %(not applied yet%)", app:ok("read", "one", "A", "--history"))
    for line, expected in pairs {
      ["read one --history"] = { 64, "specify its key" },
      ["read one A --last"] = { 64, "require --history" },
      ["read one A --at 1 --limit 1"] = { 64, "--limit requires --history" },
      ["read one A --history --where x=1"] = { 64, "--where cannot be combined" },
      ["read one A --at 2020-01-01T10:00:00"] = { 64, "--at takes a position" },
      ["read one A --at 99999999999999999999"] = { 64, "--at takes a position" },
      ["read one A --at event-capture:1"] = { 64, "reads event-store, not event-capture" },
      ["read one B --history"] = { 1, "no events for the key 'B'" },
      ["read plain A --history"] = { 64, "plain" },
      ["read two A --at 1"] = { 3, "several sources" },
      ["state thing B"] = { 1, "no events with the id 'B'" },
      ["state thing A"] = { 1, "no f" },
      ["state thing F"] = { 1, "cannot be shown as JSON" },
      ["state think A"] = { 64, "thing" },
    } do
      local words = {}
      for word in line:gmatch "%S+" do words[#words + 1] = word end
      assert.matches(expected[2], app:fails(expected[1], unpack(words)), 1, true)
    end
  end)
end)
