-- Edits and rollbacks that leave stored data without the code that reads it.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require("spec.support.kit").continuing

local function step(name, rest)
  return ([[{ name = "$", to = "out", command = "$", timeout = "1h", succeeds = "$.Done", fails = "$.Failed",
    compensate = false, %s },]]):gsub("%$", name):format(rest or "")
end

local function saga(steps, rest)
  return ([[moontide.publisher "out" { to = "stdout:" },
    moontide.saga "order" { id = moontide.by "order", starts = { "Placed" }, steps = { %s }, %s },]])
    :format(steps, rest or "")
end

local function aggregate(apply)
  return ("moontide.aggregate %q { commands = { go = function() end }, apply = { Placed = function() end, %s } },")
    :format(kit.aggregate, apply or "")
end

local function revised(name, upcast, rest)
  return ("moontide.event_type %q { revision = 1, upcast = { [0] = %s }, %s },")
    :format(name, upcast or "function(p) return p end", rest or "")
end

local function renamed(from, to)
  return revised(from, ("function(p) return moontide.split { moontide.event(%q, p) } end"):format(to),
    ("into = { %q }"):format(to))
end

local VIEW = 'moontide.projection "orders" { on = { Placed = function() end } },'
local PAY, GREET, SHIPPED = step "pay", step "greet", "Shipped = function() end"
local UNDO = 'compensate = { command = "undo", succeeds = "Undone" }'

dialect.each(function(database)
  describe("stored data", function()
    local rig

    after_each(function()
      rig:close()
      rig = nil
    end)

    local function write(declarations) rig:script("return { " .. declarations .. " }") end

    local function start(declarations)
      if rig then
        write(declarations)
        rig:reopen()
      else
        rig = kit.start(database, "return { " .. declarations .. " }", { partitions = 2 })
      end
      rig:run()
    end

    local function tell(id, ...)
      for _, event_type in ipairs { ... } do rig:append(id, event_type, { order = id }) end
      rig:run()
    end

    -- Checks the exit status of `plan`, and returns the messages of one change.
    local function plan(code, change, declarations)
      write(declarations)
      local messages = {}
      for _, finding in ipairs(application.json.decode(rig.app:expect(code, "plan", "--json").out).changes) do
        if finding.change == change then messages[#messages + 1] = finding.message end
      end
      return table.concat(messages, "\n")
    end

    local function reload(declarations)
      write(declarations)
      rig:reload()
    end

    local function accept(declarations)
      write(declarations)
      rig.host:reload { accept = true }
      rig:run()
    end

    local function refused(pattern, declarations) assert.error_matches(function() reload(declarations) end, pattern) end

    local function problems() return table.concat(rig.app:json "status".problems, "\n") end

    local function awaits(id)
      return rig:value("SELECT step_name AS value FROM SAGA_STEPS WHERE saga_id = ? AND state = 'SENT'", id)
    end

    describe("of a step", function()
      it("is not needed once it is finished and has nothing to undo", function()
        start(saga(GREET .. PAY))
        tell("O-1", "Placed")
        assert.matches("awaits the step 'greet'", plan(3, "stranded", saga(PAY)))
        tell("O-1", "greet.Done")
        reload(saga(PAY))
        tell("O-1", "pay.Done")
        tell("O-2", "Placed")
        assert.same({ nil, "pay", "" }, { awaits "O-1", awaits "O-2", problems() })
      end)

      it("holds only the sagas that await it after a rollback, and lets none with a reply time out", function()
        start(saga(PAY))
        assert.matches("gains the step 'greet'", plan(0, "one-way", saga(GREET .. PAY)))
        start(saga(GREET .. PAY))
        assert.equal("", plan(0, "stranded", saga(PAY)))
        for _, id in ipairs { "O-1", "O-2", "O-3" } do tell(id, "Placed") end
        assert.matches("3 sagas await the step 'greet'", plan(0, "unhandled", saga(PAY)))
        start(saga(PAY))
        tell("O-1", "greet.Done")
        rig.host:advance "2h"
        rig.host:call("sagas.confirm", { type = "order", id = "O-3", step = "greet" })
        tell("O-4", "Placed")
        assert.same({ "greet", "pay", "pay" }, { awaits "O-1", awaits "O-3", awaits "O-4" })
        assert.matches("2 sagas await the step 'greet'", problems())

        start(saga(GREET .. PAY))
        rig.host:advance "3h"
        rig:run()
        assert.same({ "greet", nil }, { awaits "O-1", awaits "O-2" })
        rig.host:retry { consumer = "order" }
        rig:run()
        assert.same({ "pay", nil, "" }, { awaits "O-1", awaits "O-2", problems() })
      end)

      for name, steps in pairs { compensation = step("greet", UNDO) .. PAY,
        pivot = step("greet", "pivot = true") .. step("pay", "retriable = true") } do
        it("prevents the rollback of a " .. name, function()
          start(saga(PAY))
          assert.matches("all its sagas stall", plan(0, "one-way", saga(steps)))
          start(saga(steps))
          tell("O-1", "Placed", "greet.Done")
          assert.matches("'greet' of saga 'O%-1' is SUCCEEDED", plan(3, "step", saga(PAY)))
        end)
      end

      it("keeps a reply type only while a saga awaits it", function()
        local script = saga(step("pay", UNDO) .. GREET)
        local function without(reply) return (script:gsub(reply, "Other")) end
        start(script)
        tell("O-1", "Placed")
        refused("reply 'pay.Done', which 1 saga awaits", without "pay.Done")
        refused("reply 'pay.Failed'", (without "pay.Failed":gsub("steps =", 'on = { ["pay.Failed"] = type }, %0')))
        for _, innocent in ipairs { without "greet.Done", without "Undone",
          without "pay.Done" .. renamed("pay.Done", "Other") } do
          assert.equal("", plan(0, "stranded", innocent))
        end
        tell("O-1", "pay.Done", "greet.Failed")
        refused("reply 'Undone'", without "Undone")
        reload(without "pay.Done")
      end)
    end)

    describe("of an aggregate", function()
      it("needs its apply function, and is a problem only while commands fail", function()
        start(aggregate())
        assert.matches("gains the type 'Shipped'", plan(0, "one-way", aggregate(SHIPPED)))
        rig:reload()
        local others = {}
        for i = 1, 1100 do others[i] = { aggregate_type = "other", type = "Shipped" } end
        rig.app:append(others)
        reload(aggregate())
        assert.same({ "", "" }, { problems(), rig.app:ok "plan" })

        reload(aggregate(SHIPPED))
        tell("O-1", "Shipped")
        assert.matches("'Shipped'.* position 1101", plan(3, "stranded", aggregate()))
        refused("lost its apply function", aggregate())
        assert.equal("", problems())
        rig.host:reload { accept = true }
        local view = VIEW:gsub("Placed", "Other")
        reload(aggregate() .. view)
        assert.matches("lost its apply function for 'Shipped'", problems())
        assert.matches("'Shipped'", plan(0, "failing-commands", aggregate() .. view))
        reload(aggregate() .. view .. renamed("Shipped", "Placed"))
        rig.host:run() -- otherwise a slow machine reports the new projection as not advancing
        assert.equal("", problems())
        refused("lost its apply function", aggregate() .. view)
      end)

      it("needs no apply function for closed streams, which still refuse commands as closed", function()
        local function closing(apply) return (aggregate(apply):gsub("commands =", "closes = true, %0")) end
        local function close(id) rig.app:ok("close", kit.aggregate, id) end
        start(closing(SHIPPED))
        tell("O-1", "Shipped")
        local others = {}
        for i = 1, 1100 do others[i] = { aggregate_type = "other", type = "Placed" } end
        rig.app:append(others)
        tell("O-2", "Shipped", "Shipped")
        assert.matches("position 1$", plan(3, "stranded", closing()))
        accept(closing())
        close "O-1"
        assert.matches("lost its apply function for 'Shipped'.* position 1102", problems())
        assert.matches("no apply", rig.app:moontide("command", kit.aggregate, "O-2", "go").err)
        close "O-2"
        assert.same({ "", "" }, { problems(), rig.app:ok "plan" })
        assert.matches("is closed", rig.app:fails(3, "command", kit.aggregate, "O-1", "go"))
        start(closing(SHIPPED))
        assert.equal("", plan(0, "stranded", closing()))
      end)

      it("is only a warning for scripts that were deployed before, and never declared the aggregate", function()
        start(VIEW)
        start(aggregate() .. VIEW)
        tell("O-1", "Placed")
        assert.matches("declared only by other releases", plan(0, "aggregate", VIEW))
        assert.matches("no longer declared", plan(3, "stranded", VIEW .. VIEW:gsub("orders", "new")))
        reload(VIEW)
      end)

      it("needs the aggregate, unless that has no events", function()
        start(aggregate() .. VIEW)
        assert.matches("no longer declared", plan(0, "aggregate", VIEW))
        tell("O-1", "Placed")
        assert.matches("no longer declared", plan(3, "stranded", VIEW))
        refused("no longer declared", VIEW)
        rig.host:reload { accept = true }
        assert.same({ "", "" }, { problems(), rig.app:ok "plan" })
      end)
    end)

    describe("of a saga", function()
      local function by(id, steps) return saga(steps or PAY, "id = function(e) return " .. id .. " end") end

      it("keeps its id while the saga is active", function()
        start(saga(PAY))
        tell("O-1", "Placed")
        tell("o-2", "Placed")
        reload(by "e.payload.order or e.payload.orderId")
        refused("another id to an event of an active saga, at position 1 ", by "e.payload.order:lower()")
        tell("O-1", "pay.Done")
        reload(by "e.payload.order:lower()")
        reload(by "e.payload.only_in_new_events")
      end)

      it("keeps its id although thousands of other events have followed", function()
        start(saga(PAY))
        tell("O-1", "Placed")
        local others = {}
        for i = 1, 4100 do others[i] = { type = "pay.Done", payload = '{"order":"X"}' } end
        rig.app:append(others)
        assert.matches("at position 1 ", plan(3, "stranded", by "e.payload.order:lower()"))
      end)

      it("is stranded by an upcast step only if that changes its id", function()
        start(saga(PAY))
        tell("O-1", "Placed")
        assert.equal("", plan(0, "saga-ids", saga(PAY) .. revised "Placed"))
        assert.matches("another id", plan(3, "stranded", saga(PAY) .. revised("Placed",
          'function() return { order = "other" } end')))
        assert.matches("a new id function", plan(0, "saga-ids", by "e.key"))
      end)

      it("is sent under another member after a new id function", function()
        start(saga(PAY))
        assert.matches("'order' to 'saga_id' in the payload of 'pay'", plan(0, "step-payload", by "e.key"))
        assert.equal("", plan(0, "step-payload", by("e.key", step("pay", "message = function() return {} end"))))
        start(by "e.key")
        assert.equal("", plan(0, "step-payload", by "e.aggregate_id"))
      end)

      it("would come from past events if the saga is new and has no start", function()
        start(VIEW)
        tell("O-1", "pay.Done")
        assert.equal("", plan(0, "past-events", VIEW .. saga(PAY)))
        tell("O-1", "Placed")
        assert.matches("from position 2 of event%-store", plan(0, "past-events", VIEW .. saga(PAY)))
        for _, stated in ipairs { 'start = "now"', 'start = "beginning"' } do
          assert.equal("", plan(0, "past-events", VIEW .. saga(PAY, stated)))
        end
        start(VIEW .. saga(PAY))
        assert.equal("", rig.app:ok "plan")
      end)
    end)

    describe("that older scripts cannot read", function()
      for kind, old in pairs { projection = VIEW, saga = saga(PAY) } do
        it("includes the new name of a " .. kind, function()
          local new = old:gsub('("orders?") {', '"sales" { renamed_from = %1,')
          start(old)
          assert.matches('only with renamed_from = "sales"', plan(0, "one-way", new))
          start(new)
          assert.equal("", plan(0, "one-way", new))
          write(old)
          assert.matches("was renamed to 'sales'", rig.app:expect(3, "plan").out)
        end)
      end

      for kind, reader in pairs { projection = VIEW, aggregate = aggregate() } do
        it("includes a revision of an event type, for its " .. kind, function()
          start(reader)
          tell("O-1", "Placed")
          assert.matches("'Placed' gets revision 1", plan(0, "one-way", reader .. revised "Placed"))
          start(reader .. revised "Placed")
          assert.equal("", plan(0, "stranded", reader))
          tell("O-2", "Placed")
          for _, old in ipairs { reader, reader .. 'moontide.event_type "Placed" {}' } do
            assert.matches("only up to revision 0.* position 2", plan(3, "stranded", old))
          end
        end)
      end

      it("includes a revision of a saga's state", function()
        local new = saga(PAY, "revision = 1, upcast = { [0] = function() end }")
        start(saga(PAY))
        assert.matches("saga 'order' gets revision 1", plan(0, "one-way", new))
        start(new)
        assert.equal("", plan(0, "state", saga(PAY)))
        tell("O-1", "Placed")
        assert.matches("1 saga with a newer state", plan(3, "state", saga(PAY)))
      end)

      it("includes a projection's new handler, unless it has on_change", function()
        local function view(rest, handler)
          return (VIEW:gsub("on = {", rest .. " on = { " .. (handler and handler .. "," or "")))
        end
        start(VIEW)
        tell("O-1", "Placed")
        assert.matches("projection 'orders' gains the type 'Shipped'", plan(0, "one-way", view("", SHIPPED)))
        assert.equal("", plan(0, "one-way", (VIEW:gsub("function%(%)", "function(s) s.n = 1"))))
        start(view("", SHIPPED))
        assert.equal("", plan(0, "one-way", VIEW))
        tell("O-1", "Shipped")
        assert.matches("cannot continue", plan(3, "declaration", VIEW))
        start(view('on_change = "rebuild",'))
        assert.equal("", plan(0, "one-way", view('on_change = "rebuild",', SHIPPED)))
      end)

      it("excludes new declarations, reordered steps and a step without a reply", function()
        start(saga(PAY .. GREET))
        local notify = '{ name = "notify", to = "out", command = "notify", compensate = false }'
        assert.equal("", plan(0, "one-way", saga(GREET .. PAY .. notify) .. aggregate(SHIPPED) .. revised "Shipped"))
      end)
    end)
  end)
end)
