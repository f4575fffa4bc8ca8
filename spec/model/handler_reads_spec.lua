-- Listeners, sagas and jobs read only current read models.
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local CARDS = [[moontide.projection "cards" { fields = { card = t.text() }, retry = { attempts = 1 },
  on_error = "dead_letter", on = { Set = function(s, e) s.card = assert(e.payload.card) end } }]]
local READ = 'ctx:read("cards", id).card'
local QUERY = 'ctx:query("SELECT card FROM cards WHERE read_model_id = ?", id)[1].card'

local READERS = {
  listener = [[moontide.listener "bill" { start = "beginning", retry = { attempts = 1 },
    on = { Due = function(e, ctx) charge(e.key, ctx) end } }]],
  saga = [[moontide.saga "bill" { id = function(e) return e.key end, starts = { "Due" }, retry = { attempts = 1 },
    on = { Due = function(_, e, ctx) charge(e.key, ctx) end } }]],
  deadline = [[moontide.saga "bill" { id = function(e) return e.key end, starts = { "Due" }, retry = { attempts = 1 },
    on = { Due = function(s) s:deadline("late", "1ms") end },
    deadlines = { late = function(_, _, ctx) charge(ctx.key, ctx) end } }]],
  job = [[moontide.event_type "Bill" { store = "typed", fields = { id = t.text() } },
    moontide.listener "ask" { start = "beginning",
      on = { Due = function(e, ctx) ctx:emit("Bill", { id = e.key }) end } },
    moontide.listener "bill" { delivery = "deferred", retry = { attempts = 1 },
      on = { Bill = function(e, ctx) charge(e.payload.id, ctx) end } }]],
}

local function script(reader, read)
  return ([[local function charge(id, ctx) ctx:emit("Charged", { card = %s }, { key = id }) end
    return { %s, %s }]]):format(read or READ, reader, CARDS)
end

dialect.each(function(database)
  local rig

  local function start(...)
    rig = kit.start(database, script(...))
    rig:append("A", "Set", { card = "old" })
    rig:append("B", "Set", { card = "other" })
    rig:run()
  end

  local function replace_card()
    rig:append("A", "Set", { card = "new" })
    rig:append("A", "Due", {})
  end

  -- Returns the cards that have been charged two seconds later.
  local function charged()
    for _ = 1, 2 do
      pcall(rig.host.advance, rig.host, "1s")
      pcall(rig.run, rig)
    end
    local cards = {}
    for i, event in ipairs(rig.host:emitted "Charged") do cards[i] = event.payload.card end
    return table.concat(cards, " ")
  end

  local function operate(verb) rig.host:call("consumers." .. verb, { consumer = "cards" }) end

  after_each(function() rig:close() end)

  for kind, reader in pairs(READERS) do
    describe("a " .. kind, function()
      for method, read in pairs { read = READ, query = QUERY } do
        it(("waits in ctx:%s for a paused projection, and uses no attempt"):format(method), function()
          start(reader, read)
          operate "pause"
          replace_card()
          assert.equal("", charged())
          assert.matches("waits for projection 'cards': it is paused", rig.app:moontide("status").out)
          operate "resume"
          assert.equal("new", charged())
        end)
      end
    end)
  end

  describe("a read", function()
    it("follows the projection within one run, even if that is declared later", function()
      start(READERS.listener)
      replace_card()
      rig.host:run()
      assert.same({ card = "new" }, rig.host:emitted("Charged")[1].payload)
    end)

    it("waits for a replay in place", function()
      start(READERS.listener)
      replace_card()
      rig:run()
      rig.host:call("consumers.rebuild", { consumer = "cards", in_place = true })
      operate "pause"
      rig:append("A", "Due", {})
      assert.equal("new", charged())
      operate "resume"
      assert.equal("new new", charged())
    end)

    it("waits for a dead letter of its own key only", function()
      start(READERS.listener)
      rig:append("A", "Set", {})
      rig:append("A", "Due", {})
      rig:append("B", "Due", {})
      assert.equal("other", charged())
      assert.matches("waits for projection 'cards'", rig:undelivered("bill")[1].reason)
      assert.equal(0, rig:undelivered("bill")[1].failures)
      rig.app:ok("dead-letters", "delete", "--consumer", "cards", "--all")
      assert.equal("other old", charged())
    end)

    for name, case in pairs {
      ["waits for the switch if its handler has changed with the projection"] = { READ .. ':rep(1)', "", "NEW" },
      ["takes the live table during a rebuild if its handler is unchanged"] = { READ, "new", "new" },
    } do
      it(name, function()
        start(READERS.listener)
        rig:script((script(READERS.listener, case[1]):gsub("assert%(e.payload.card%)", "%0:upper()")))
        rig:reload()
        rig.host:call("consumers.pause", { consumer = "cards@shadow" })
        replace_card()
        assert.equal(case[2], charged())
        rig.host:call("consumers.resume", { consumer = "cards@shadow" })
        assert.equal(case[3], charged())
      end)
    end

    it("in a synchronous listener never waits, and fails during a replay in place", function()
      start([[moontide.event_type "Bill" { store = "typed", fields = { id = t.text() } },
        moontide.listener "bill" { delivery = "sync",
          on = { Bill = function(e, ctx) charge(e.payload.id, ctx) end } }]])
      operate "pause"
      replace_card()
      rig.host:emit("Bill", { id = "A" })
      assert.equal("old", charged())
      operate "resume"
      rig.host:call("consumers.rebuild", { consumer = "cards", in_place = true })
      assert.error_matches(function() rig.host:emit("Bill", { id = "A" }) end, "it is being replayed in place")
      assert.equal("old", charged())
      rig.host:emit("Bill", { id = "A" })
      assert.equal("old new", charged())
    end)

    it("cannot catch the wait", function()
      start(READERS.listener, ("tostring(pcall(function() return %s end))"):format(READ))
      operate "pause"
      replace_card()
      assert.equal("", charged())
    end)

    it("takes the row as it is with wait = false", function()
      start(READERS.listener, 'ctx:read("cards", id, { wait = false }).card')
      operate "pause"
      replace_card()
      assert.equal("old", charged())
    end)

    it("does not wait for a projection that its statement only mentions", function()
      start(READERS.listener, [[ctx:query("SELECT 'from cards' AS cards")[1].cards]])
      operate "pause"
      replace_card()
      assert.equal("from cards", charged())
    end)

    it("ends a run until idle, which names the projection #wide", function()
      start(READERS.listener)
      operate "pause"
      replace_card()
      rig.host:close()
      assert.matches("listener 'bill' waits for projection 'cards'", rig.app:moontide("run", "--until-idle").err)
    end)

    it("is current under several workers #wide", function()
      start(READERS.listener)
      rig.host:close()
      local host = await.running(rig.app, "run", "--workers", database.name == "sqlite" and "1" or "3")
      for round = 1, 5 do
        local events = {}
        for i = 1, 40 do
          local id = round .. "-" .. i
          table.insert(events, { aggregate_id = id, type = "Set", payload = '{"card":"old"}' })
          table.insert(events, { aggregate_id = id, type = "Set", payload = '{"card":"new"}' })
          table.insert(events, { aggregate_id = id, type = "Due" })
        end
        rig.app:append(events)
      end
      await.value(host, rig.app.db, "SELECT count(*) FROM EVENT_CAPTURE_RECORDS", 200)
      host:signal "TERM"
      host:wait(60)
      rig:open()
      assert.equal(("new "):rep(200), charged() .. " ")
    end)
  end)

  describe("ctx:state", function()
    it("returns what the next command would see, including the handler's own commands", function()
      rig = kit.start(database, [[return {
        moontide.aggregate "till" { apply = { Added = function(s) s.n = (s.n or 0) + 1 end },
          commands = { add = function() return moontide.event("Added", {}) end } },
        moontide.listener "count" { start = "beginning", on = { Due = function(_, ctx)
          local before = ctx:state("till", "T")
          ctx:dispatch("till", "T", "add", {})
          ctx:emit("Charged", { card = (before and before.n or "none") .. ">" .. ctx:state("till", "T").n })
        end } } }]])
      rig:append_all { { "A", "Due", {} }, { "A", "Due", {} } }
      assert.equal("none>1 1>2", charged())
    end)
  end)

  describe("a projection", function()
    local function reasons(declaration, prepare)
      rig = kit.start(database, ("return { %s, %s }"):format(CARDS, declaration),
        { retry = { attempts = 1 }, on_error = "dead_letter" })
      prepare()
      rig:run()
      return (rig:undelivered("p")[1] or {}).reason
    end
    local function append() rig:append("A", "Due", {}) end
    local function emit() rig.host:emit("Due", {}) end

    it("cannot read the table of a keyed projection", function()
      assert.matches("cannot read the table of projection 'cards'", reasons([[moontide.sql_projection "p" {
        on = { Due = function(_, ctx) ctx:query "SELECT * FROM cards" end } }]], append))
    end)

    it("may use that table's name for something else", function()
      assert.is_nil(reasons([[moontide.projection "p" {
        on = { Due = function(_, _, ctx) ctx:query "SELECT 1 AS cards FROM (SELECT 1 AS n) cards" end } }]], append))
    end)

    it("fails for a keyless event that it names", function()
      assert.matches("this Due has no key",
        reasons('moontide.projection "p" { source = "event-capture", on = { Due = function() end } }', emit))
    end)

    for name, options in pairs {
      ["a handler of all types"] = 'on = { ["*"] = function(s) s.n = 1 end }',
      ["a key function"] = "key = function(e) return e.key end, on = { Due = function(s) s.n = 1 end }",
    } do
      it("passes over a keyless event with " .. name, function()
        assert.is_nil(reasons(('moontide.projection "p" { source = "event-capture", %s }'):format(options), emit))
        assert.same({}, rig.host:read "p")
      end)
    end
  end)
end)
