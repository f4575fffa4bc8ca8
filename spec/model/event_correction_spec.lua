-- `corrections` of an event type: every reader sees the corrected event, and no other event changes.
-- Tags: #wide #asan
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local WRONG, STRAY = "0192f0c1-7b5a-7c3e-8a41-5d2f6e9b1c07", "0092f0c1-7b5a-7c3e-8a41-5d2f6e9b1c08"

local function script(declarations)
  return ('local m, WRONG, STRAY = require "moontide", %q, %q\nreturn { %s }'):format(WRONG:upper(), STRAY,
    declarations)
end

local SUM = "Paid = function(s, e) s.sum = (s.sum or 0) + e.payload.amount end"
local FIX = 'm.event_type "Paid" { corrections = { [WRONG] = { amount = 20 }, [STRAY] = "ignore" } },'

local function paid(id, payload)
  return { id = id, aggregate_type = "order", aggregate_id = "A", type = "Paid", payload = payload, revision = 0 }
end

dialect.each(function(database)
  describe("a corrected event", function()
    local app

    local function deploy(declarations) app:write("handlers/a.lua", script(declarations)) end
    local function start(declarations, wrong)
      app = application.new { database = database }
      app:append { paid(WRONG, wrong or '{"amount":"twenty","shop":"x"}'), paid(STRAY, '{"amount":300,"shop":"x"}'),
        paid(nil, '{"amount":1,"shop":"x"}') }
      deploy(declarations)
    end
    local function state(projection, key)
      return application.json.decode(
        app.db:value(("SELECT state FROM %s WHERE read_model_id = '%s'"):format(projection, key)))
    end

    after_each(function() app:close() end)

    it("ends a halt without changing a key, and survives a rebuild", function()
      local sums = ('m.projection "sums" { key = m.by "shop", retry = { attempts = 1 }, on = { %s } }'):format(SUM)
      start(sums)
      app:moontide("run", "--until-idle")
      assert.equal(0, app:count "sums")
      deploy(FIX .. sums)
      app:ok("resume", "sums")
      app:ok("run", "--until-idle")
      assert.equal(21, state("sums", "x").sum)
      app:ok("rebuild", "sums")
      app:ok("run", "--until-idle")
      assert.same({ 21, "twenty" }, { state("sums", "x").sum, app:events()[1].payload.amount })
    end)

    it("reaches a listener and a saga from their dead letters", function()
      local consumers = [[m.listener "copy" { start = "beginning", retry = { attempts = 1 }, on = {
          Paid = function(e, ctx) ctx:emit("Seen", { n = e.payload.amount + 0 }) end } },
        m.saga "flow" { start = "beginning", id = m.by "shop", starts = { "Paid" }, retry = { attempts = 1 }, on = {
          Paid = function(_, e, ctx) ctx:emit("Seen", { n = -e.payload.amount }) end } }]]
      start(consumers)
      app:moontide("run", "--until-idle")
      deploy(FIX .. consumers)
      for _, name in ipairs { "copy", "flow" } do app:ok("dead-letters", "retry", "--consumer", name, "--all") end
      app:ok("run", "--until-idle")
      local seen = {}
      for i, event in ipairs(app:events("--topic", "event-capture")) do seen[i] = event.payload.n end
      table.sort(seen)
      assert.same({ -20, -1, 1, 20 }, seen)
    end)

    it("replaces an aggregate's snapshot, and needs no apply function if ignored", function()
      local order = ([[m.aggregate "order" { snapshot = { every = 1 }, apply = { %s }, commands = {
        pay = function() return m.event("Paid", { amount = 0 }) end,
        tell = function(s) return m.reject("sum " .. s.sum) end } }]]):format(SUM)
      start(order, '{"amount":2000}')
      app:ok("command", "order", "A", "pay", "{}")
      deploy(FIX .. order)
      assert.matches("sum 21%f[%D]", app:fails(3, "command", "order", "A", "tell", "{}"))
      local id = WRONG:gsub("7$", "9")
      app:append { { id = id, aggregate_type = "order", aggregate_id = "A", type = "Foreign" } }
      deploy(('m.event_type "Foreign" { corrections = { [%q] = "ignore" } },'):format(id) .. order)
      assert.matches("sum 2301", app:fails(3, "command", "order", "A", "tell", "{}"))
    end)

    it("is upcast afterwards, also for its tags", function()
      start(([[m.event_type "Paid" { revision = 1, tags = { "store" }, fields = { store = m.types.text() },
          extra_fields = true, upcast = { [0] = function(p) p.amount, p.store = p.amount * 100, p.shop end },
          corrections = { [WRONG] = { amount = 20, shop = "x" }, [STRAY] = "ignore" } },
        m.decision "tell" { query = function() return { { types = { "Paid" }, tags = { store = "x" } } } end,
          apply = { %s }, run = function(s) return m.reject("sum " .. s.sum) end }]]):format(SUM), '{"amount":"?"}')
      app:ok("run", "--until-idle")
      assert.matches("sum 2100", app:fails(3, "decide", "tell", "{}"))
    end)

    it("gives its key to itself and to its stream", function()
      start(([[m.event_type "Paid" { corrections = { [WRONG] = { amount = 20, shop = "y" } } },
        m.projection "own" { key = m.by "shop", on = { %s } },
        m.projection "streams" { key = m.by_first "shop", on = { %s } }]]):format(SUM, SUM))
      app:ok("run", "--until-idle")
      app:append { paid(nil, '{"amount":4000,"shop":"x"}') }
      app:ok("run", "--until-idle")
      assert.same({ 20, 4301, 4321 }, { state("own", "y").sum, state("own", "x").sum, state("streams", "y").sum })
    end)

    it("leaves the other events of an undeclared type readable, whatever their revisions", function()
      local readers = ([[m.projection "sums" { key = m.by "shop", on = { %s } }, m.aggregate "order" { apply = { %s },
        commands = { tell = function(s) return m.reject("sum " .. s.sum) end,
          pay = function() return m.event("Paid", { amount = 4000, shop = "x" }) end } }]]):format(SUM, SUM)
      local function revised(revision, id)
        local event = paid(id, '{"amount":50000,"shop":"x"}')
        event.revision = revision
        return event
      end
      local other = WRONG:gsub("7$", "9")
      start(FIX:gsub("} },$", (", [%q] = { amount = 0 } } },"):format(other)) .. readers)
      app:append { revised(1), revised(7), revised(3, other) }
      app:ok("command", "order", "A", "pay", "{}")
      app:ok("run", "--until-idle")
      assert.equal(104021, state("sums", "x").sum)
      assert.matches("sum 104021", app:fails(3, "command", "order", "A", "tell", "{}"))
      deploy(FIX:gsub("{ corrections", "{ revision = 0, corrections") .. readers)
      assert.matches("newer revision", app:moontide("command", "order", "A", "tell", "{}").err)
    end)

    for name, key in pairs { ["its handler"] = 'm.by "shop"',
      ["its key"] = "function(e) return e.payload.amount + 0 and e.payload.shop end" } do
      it(("is applied by rebuild --key after a failure of %s was skipped"):format(name), function()
        local sums = ('m.projection "sums" { key = %s, on = { %s } }'):format(key, SUM)
        start(sums)
        app:append { paid(nil, '{"amount":"uncorrected","shop":"x"}') }
        for _, position in ipairs { "1", "4" } do
          app:moontide("run", "--until-idle")
          app:ok("dead-letters", "delete", position, "--consumer", "sums")
          app:moontide("resume", "sums")
        end
        app:ok("run", "--until-idle")
        deploy('m.event_type "Paid" { corrections = { [WRONG] = { amount = 20 } } },' .. sums)
        assert.equal(301, state("sums", "x").sum)
        app:ok("rebuild", "sums", "--key", "x")
        assert.equal(321, state("sums", "x").sum)
      end)
    end

    it("is reported by the plan if it does not exist or has another type", function()
      local emitted, absent = WRONG:gsub("7$", "8"), WRONG:gsub("7$", "9")
      start(([[m.event_type "Paid" { corrections = { [WRONG] = "ignore", [%q] = "ignore", [%q] = "ignore" } },
        m.event_type "Payed" { corrections = { [STRAY] = "ignore" } }]]):format(emitted, absent))
      app:ok("emit", { stdin = ('{"id":"%s","type":"Paid","payload":{}}\n'):format(emitted) })
      local found = app:json("plan").changes
      assert.same({ 2, "correction", "correction" }, { #found, found[1].change, found[2].change })
      assert.matches(absent:gsub("%-", "%%-") .. ".*no stored event has that id", found[1].message)
      assert.matches(STRAY:gsub("%-", "%%-") .. ".*stored as 'Paid'", found[2].message)
    end)

    it("has an empty list for {} where a list is stored or declared", function()
      start([[m.event_type "Paid" { extra_fields = true, fields = { added = m.types.list(m.types.text()) },
          corrections = { [WRONG] = { added = {}, items = {}, map = {}, to = { lines = {} }, word = {} } } },
        m.publisher "out" { to = "stdout:" }, m.route "all" { to = "out", start = "beginning" }]],
        '{"items":[1],"map":{"a":1},"to":{"lines":[2]},"word":"x"}')
      assert.matches('{"added":[],"items":[],"map":{"a":1},"to":{"lines":[]},"word":{}}',
        app:expect(0, "run", "--until-idle").out, 1, true)
    end)

    it("is merged for a route, and keeps the digits of other members", function()
      start([[m.event_type "Paid" { corrections = { [STRAY] = "ignore",
          [WRONG] = { to = { zip = "2" }, list = { 3 }, note = m.null } } },
        m.publisher "out" { to = "stdout:" }, m.route "all" { to = "out", start = "beginning" }]],
        '{"n":1.10000000000000000001,"to":{"town":"{","zip":"1"},"list":[1,2],"note":"x"}')
      local out = app:expect(0, "run", "--until-idle").out
      assert.matches('{"n":1.10000000000000000001,"list":[3],"to":{"town":"{","zip":"2"}}', out, 1, true)
      assert.matches('"amount":1,', out)
      assert.no.matches(STRAY, out, 1, true)
    end)
  end)
end)

describe("a correction", function()
  local function load(members)
    kit.new { database = dialect.sqlite(), handlers = script(('m.event_type "Paid" { %s }'):format(members)) }:close()
  end
  local PERSONAL = 'personal = { subject = "who", erase = { ["to.name"] = "" } }, '

  for members, problem in pairs {
    ['corrections = { [17] = "ignore" }'] = "not an event's id",
    ["corrections = { [WRONG] = print }"] = 'must be "ignore" or the members',
    ["corrections = { [WRONG] = {} }"] = 'must be "ignore" or the members',
    ['corrections = { [WRONG] = "ignore", [WRONG:lower()] = "ignore" }'] = "twice",
    ['tags = { "a" }, corrections = { [WRONG] = { a = 1 } }'] = 'the tag "a"',
    ['tags = { "a" }, revision = 1, upcast = { [0] = { rename = { b = "a" } } }, \z
      corrections = { [WRONG] = { b = 1 } }'] = 'the tag "a"',
    [PERSONAL .. 'corrections = { [WRONG] = { to = { name = "Ann" } } }'] = "is personal",
  } do
    it("is refused with " .. members, function() assert.error_matches(function() load(members) end, problem) end)
  end

  it("may change the neighbours of a tag and of a personal member", function()
    assert.no.error(function() load(PERSONAL .. "corrections = { [WRONG] = { whole = 1, to = { names = 2 } } }") end)
  end)
end)
