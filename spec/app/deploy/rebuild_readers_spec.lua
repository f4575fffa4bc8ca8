-- The consumers that act again when a projection is rebuilt.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local function reader(kind, name, source, rest)
  return ('moontide.%s %q { source = "read-model:%s", %s },'):format(kind, name, source, rest)
end

local CHANGED = 'on = { ["read-model.Changed"] = function(s) end }'
local DERIVED = 'on = { ["read-model.Changed"] = function(s, e) s.n = e.payload.n end }'

local function scripts(options)
  return ([[return { moontide.publisher "out" { to = "stdout:" },
    moontide.projection "balances" { %s, on = { Paid = function(s) s.n = 1 end } },
    moontide.projection "other" { on = { Paid = function(s) s.n = 1 end } }, %s }]]):format(options, table.concat {
      reader("listener", "alerts", "balances", 'start = "now", ' .. CHANGED),
      reader("saga", "dunning", "balances",
        'id = function(e) return e.key end, starts = { "read-model.Changed" }, ' .. CHANGED),
      reader("projection", "a_third", "second", DERIVED),
      reader("projection", "second", "balances", DERIVED),
      reader("route", "feed", "a_third", 'to = "out", start = "now"'),
      reader("listener", "unrelated", "other", 'start = "now", ' .. CHANGED),
      reader("listener", "deletions", "balances", 'start = "now", on = { ["read-model.Deleted"] = function() end }'),
      reader("listener", "undoing", "balances",
        'start = "now", on = { ["*"] = type, ["read-model.Retracted"] = type }'),
    })
end

dialect.each(function(database)
  describe("the readers of a rebuilt projection", function()
    local rig

    after_each(function() rig:close() end)

    local function start(options)
      rig = kit.start(database, scripts(options))
      rig:append("A-1", "Paid", {})
      rig:run()
    end

    local function names(text, pattern)
      local found = {}
      for name in text:gmatch(pattern) do found[#found + 1] = name end
      table.sort(found)
      return found
    end

    for _, kind in ipairs { "rebuild", "side-by-side" } do
      it("are named by the plan for on_change = " .. kind, function()
        local option = ("on_change = %q"):format(kind)
        start(option)
        rig:script((scripts(option):gsub("s.n = 1", "s.n = 2", 1)))
        assert.not_matches("act again", rig.app:ok "plan")
        rig:script(scripts(option .. ", revision = 2"))
        local plan = rig.app:ok "plan"
        assert.same({ "alerts", "dunning", "feed" }, names(plan, "'([%w_]+)' will act again"))
        assert.matches("route 'feed' will act again [^\n]* 'balances' %a+, through projection 'a_third'", plan)
      end)
    end
  end)
end)
