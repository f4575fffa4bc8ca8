-- Edits of listeners, sagas and aggregates between two runs: each effect happens once, or a remedy is printed.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local PRELUDE = [[
local m = require "moontide"
local function note(ctx, what) ctx:execute("INSERT INTO seen VALUES (?)", what) end
local function noted(e, ctx) note(ctx, e.key) end
]]

local COMMON = 'm.aggregate "common" { commands = { go = function() end }, apply = { Other = function() end } }, '

local function listener(name, fields)
  return ('m.listener %q { start = "beginning", on = { Paid = noted }, %s }'):format(name, fields or "")
end

local function billing(name, fields)
  return ([[m.saga %q { id = m.by "id", starts = { "Paid" }, %s
    associations = { label = { value = m.by "id", events = { "Sent" } } },
    on = { Paid = function(s, _, ctx) note(ctx, "paid") s:associate("label", s.id) s:deadline("late", "1h") end,
      Sent = function(_, _, ctx) note(ctx, "sent") end },
    deadlines = { late = function() end } }]]):format(name, fields or "")
end

local function helped(body, parameter)
  return ("(function() local function help(%s) return %s end\nreturn %s end)()")
    :format(parameter or "e", body, listener("c", "key = function(e) return help(e) end"))
end

dialect.each(function(database)
  describe("an edit", function()
    local app

    -- The aggregate makes all versions one application.
    local function write(declarations)
      app:write("handlers/c.lua", PRELUDE .. "return { " .. COMMON .. declarations .. " }")
    end

    local function run(declarations, code)
      write(declarations)
      return app:expect(code or 0, "run", "--until-idle").err
    end

    local function refused(declarations)
      write(declarations)
      return app:fails(3, "deploy")
    end

    local function append(event_type, payload)
      local events = {}
      for i = 1, 8 do
        events[i] = { aggregate_id = "k" .. i, type = event_type, payload = (payload or '{"id":"L%d"}'):format(i) }
      end
      app:append(events)
    end

    -- As if the workers of three partitions had not run.
    local function fall_behind()
      app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 16 WHERE partition_no = 0"
    end

    before_each(function()
      app = application.new { database = database, config = "partitions = 4" }
      app.db:execute "CREATE TABLE seen (what VARCHAR(60))"
      append "Paid"
    end)

    after_each(function() app:close() end)

    it("moves a saga's instances, deadlines and associations to its new name, and back", function()
      run(billing "a")
      run(billing("b", 'renamed_from = "a",'))
      append "Sent"
      run(billing("b", 'renamed_from = "a",'))
      assert.same({ 16, 8 }, { app:count "seen", app:count "SAGA_DEADLINES WHERE saga_type = 'b'" })
      assert.matches("saga 'a' was renamed to 'b'", run(billing "a", 3))
      assert.matches("saga 'b' is declared", app:fails(3, "unsubscribe", "b"))
      append "Sent"
      run(billing("a", 'renamed_from = "b",'))
      assert.same({ 24, 1 }, { app:count "seen", app:count "CONSUMERS" })
    end)

    it("sends no message again through a renamed route", function()
      local ROUTE = 'm.publisher "out" { to = "stdout:" }, m.route %q { to = "out", start = "beginning", %s }'
      write(ROUTE:format("a", ""))
      assert.matches("k8", app:ok("run", "--until-idle"))
      write(ROUTE:format("b", ""))
      assert.matches("likely%-rename", app:expect(3, "plan").out)
      write(ROUTE:format("b", 'renamed_from = "a"'))
      assert.not_matches("k8", app:ok("run", "--until-idle"))
      append "Paid"
      assert.matches('"/moontide/routes/a"', app:ok("run", "--until-idle"), 1, true)
    end)

    it("keeps the ids of mapped messages when a route is renamed", function()
      local ROUTE = [[m.publisher "out" { to = "stdout:" }, m.route %q { to = "out", start = "beginning", %s
        map = function(e) return { type = "Mapped", payload = e.payload } end }]]
      local function ids(declarations)
        local list = {}
        write(declarations)
        for id in app:ok("run", "--until-idle"):gmatch '"id":"([%x-]+)"' do list[#list + 1] = id end
        table.sort(list)
        return list
      end
      local first = ids(ROUTE:format("a", ""))
      assert.equal(8, #first)
      app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 0"
      assert.same(first, ids(ROUTE:format("b", 'renamed_from = "a",')))
    end)

    it("checks the key of a listener that is renamed at the same time", function()
      run(helped "e.key")
      append "Paid"
      fall_behind()
      assert.matches("has a new key function", refused(listener("d", 'renamed_from = "c", key = m.by "id"')))
      assert.matches("has a new key", refused(helped "e.type":gsub('"c" {', '"d" { renamed_from = "c",'):sub(1)))
      assert.equal("c", app.db:value "SELECT consumer_name FROM CONSUMERS")
    end)

    for remedy, case in pairs {
      renamed_from = { listener("d", 'renamed_from = "c"'), 16 },
      ["a later start"] = { (listener "d":gsub("beginning", "now")), 16 },
      ["deploy --accept"] = { listener "d", 24 },
    } do
      it("refuses a likely rename until " .. remedy, function()
        run(listener "c")
        append "Paid"
        assert.matches("set renamed_from", run(listener "d", 3))
        assert.equal(8, app:count "seen")
        if remedy == "deploy --accept" then app:ok("deploy", "--accept") end
        run(case[1])
        assert.equal(case[2], app:count "seen")
      end)
    end

    it("names the new saga in the warning about its ids", function()
      run(billing "a")
      local renamed = billing("b", 'renamed_from = "a",'):gsub('m.by "id"', "function(e) return e.payload.id end", 1)
      assert.matches("sagas list b`", run(renamed))
    end)

    it("suggests renamed_from only for a consumer of the same kind", function()
      run(listener "c")
      write(billing "a")
      local out = app:expect(3, "plan").out
      assert.matches("likely%-rename", out)
      assert.not_matches('renamed_from = "', out)
    end)

    it("warns of a listener's other source", function()
      run(listener "c")
      assert.matches("reads other sources", run(listener("c", 'source = "event-capture"')))
    end)

    it("levels the partitions with the current release before a start changes a key's helper", function()
      run(helped "e.key")
      append "Paid"
      fall_behind()
      assert.matches("run %-%-until%-idle` catches up", refused(helped "e.payload.id"))
      run(helped "e.payload.id")
      assert.equal(16 - app:count "EVENT_STORE WHERE partition_key = 0" / 2, app:count "seen")
      assert.equal("", app:ok "plan")
    end)

    it("takes a renamed parameter for no change of the key", function()
      run(helped "e.key")
      append "Paid"
      fall_behind()
      write((helped("event.key", "event"):gsub("function%(e%) return help%(e%)", "function(it) return help(it)")))
      assert.equal("code", app:json "plan".changes[1].change)
      write(helped("event.type", "event"))
      app:expect(3, "plan")
    end)

    it("gives a halted saga its corrected id, although its partitions differ", function()
      local function saga(id)
        return ([[m.saga "c" { id = function(e) return %s end, starts = { "Paid" }, retry = { attempts = 1 },
          on = { Paid = function(s, _, ctx) note(ctx, s.id) end } }]]):format(id)
      end
      local wrong, right = saga "e.payload.id:lower()", saga '(e.payload.id or "guest"):lower()'
      app:append { { type = "Paid" } }
      run(wrong, 1)
      app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 0 WHERE partition_no > 0"
      app.db:execute "DELETE FROM CONSUMER_UNDELIVERED_MESSAGES WHERE partition_no > 0"
      run(right)
      assert.equal(1, app:count "seen WHERE what = 'guest'")
    end)

    for name, types in pairs { plain = "", split = [[m.event_type "Paid" { revision = 1, into = { "Settled" },
      upcast = { [0] = function(p) return m.split { m.event("Settled", p) } end } },]] } do
      it("gives the dead letter of a " .. name .. " event its new key, and keeps its delivery id", function()
        local function failing(key, ending)
          return types .. ([[m.listener "c" { start = "beginning", on_error = "dead_letter", key = %s,
            on = { %s = function(_, ctx) note(ctx, ctx.delivery_id) %s end } }]])
            :format(key, name == "plain" and "Paid" or "Settled", ending)
        end
        write(failing("nil", "error(m.permanent(ctx.delivery_id))"))
        app:moontide("run", "--until-idle")
        write(failing('m.by "id"', ""))
        app:moontide("run", "--until-idle")
        assert.equal(8, app:count "CONSUMER_UNDELIVERED_MESSAGES WHERE resolved_key LIKE 'L_'")
        local reasons = app:moontide("dead-letters", "--json").out
        app:ok("dead-letters", "retry", "--consumer", "c")
        app:ok("run", "--until-idle")
        assert.equal(8, app:count "seen")
        assert.matches(": " .. app.db:value "SELECT min(what) FROM seen", reasons, 1, true)
      end)
    end

    it("lets no read pass an awaited event that only the next version of a projection applies", function()
      local function orders(on)
        return ('m.projection "p" { on_change = "side-by-side", on = { Paid = function(s) s.n = 1 end, %s } }')
          :format(on)
      end
      run(orders "")
      append "Sent"
      run(orders "")
      write(orders "Sent = function(s) s.n = 2 end")
      app:ok("rebuild", "p", "--side-by-side")
      assert.matches('"n":1', app:ok("read", "p", "k1", "--wait", "1", "--json"))
      local result = app:moontide("read", "p", "k1", "--wait", "9", "--timeout", "10ms")
      assert.matches("has not applied position 9", result.err)
      app:ok("run", "--until-idle")
      assert.matches('"n":2', app:ok("read", "p", "k1", "--wait", "9", "--json"))
    end)
  end)
end)
