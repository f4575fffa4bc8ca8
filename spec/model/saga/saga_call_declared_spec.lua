local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local function saga(steps, more)
  return ([[local function f() end
    return { %s moontide.saga "order" { id = moontide.by "order", starts = { "Placed" }, steps = { %s } } }]])
    :format(more or "", steps)
end

describe("the declaration of a call", function()
  local app
  before_each(function() app = application.new() end)
  after_each(function() app:close() end)

  for problem, parts in pairs {
    ["it must be a function(message, ctx)"] = { [[{ name = "a", call = "f", timeout = "1m", pivot = true }]] },
    ["has a call but no timeout"] = { [[{ name = "a", call = f, pivot = true }]] },
    ["succeeds does not apply to a call"] = { [[{ name = "a", call = f, timeout = 1, succeeds = "A" }]] },
    ["retry.attempts does not apply"] = { [[{ name = "a", call = f, timeout = 1, retry = { attempts = 1 } }]] },
    ["rate requires call"] = { [[{ name = "a", to = "out", command = "A", rate = 1, pivot = true }]] },
    ["needs call, to or aggregate"] = { [[{ name = "a", call = f, timeout = 1, compensate = { command = "B" } }]] },
    ["rename the step"] = { [[{ name = ("x"):rep(250), call = f, timeout = 1, pivot = true }]] },
    ['"order:a", which listener'] = { [[{ name = "a", call = f, timeout = 1, pivot = true }]],
      [[moontide.listener "order:a" { start = "now", on = { A = f } },]] },
  } do
    it("is refused with: " .. problem, function()
      app:write("handlers/order.lua", 'local moontide = require "moontide"\n' .. saga(unpack(parts)))
      assert.matches(problem, app:fails(78, "check"), 1, true)
    end)
  end
end)

dialect.each(function(database)
  describe("steps of different kinds", function()
    local rig
    after_each(function() rig:close() end)

    it("compensate each other, under names with awkward text", function()
      rig = kit.start(database, saga([[
        { name = "lö'cal/%", aggregate = "room", command = "take",
          compensate = { timeout = "1m", call = function(_, ctx) ctx:emit("Freed", { id = ctx.call_id }) end } },
        { name = 'b "c"', call = function() return "ü\"" end, timeout = "1m", concurrency = 2,
          compensate = { to = "out", command = "Void", succeeds = "Voided",
            message = function(saga) return saga.results end } },
        { name = "d", call = function() return moontide.reject "[operator: no" end, timeout = "1m", pivot = true }]],
        [[moontide.publisher "out" { to = "stdout:" },
          moontide.aggregate "room" { apply = {}, commands = { take = function() end } },]]))
      rig:append("O", "Placed", { order = "O" })
      rig:run()
      assert.same({ ['b "c"'] = 'ü"' }, rig:relay()[1].payload)
      rig:append("O", "Voided", { order = "O" })
      rig:run()
      local shown = rig.host:call("sagas.show", { type = "order", id = "O" })
      assert.same({ "compensated", "[operator: no" }, { shown.outcome, shown.steps[3].failure_reason })
      assert.emitted(rig.host, "Freed", { payload = { id = shown.steps[1].command_id } })
    end)
  end)
end)
