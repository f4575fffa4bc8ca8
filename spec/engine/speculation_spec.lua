-- Listeners and sagas run only after their checkpoints are locked and verified.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local CALL = [[ctx.log.error("called " .. ("x"):rep(event.payload.n) .. ".")
  if event.payload.slow then os.execute "sleep 1.05" end]]

local KINDS = {
  listener = [[return moontide.listener "calls" { start = "beginning",
    on = { Put = function(event, ctx) %s end } }]],
  saga = [[return moontide.saga "calls" { starts = { "Put" }, id = function(event) return event.key end,
    on = { Put = function(_, event, ctx) %s end } }]],
}

dialect.each(function(database)
  for kind, script in pairs(KINDS) do
    describe("a " .. kind, function()
      local rig

      local function calls() return select(2, rig:log():gsub("called x+%.", "")) end

      before_each(function()
        rig = kit.start(database, script:format(CALL), { grants = { "os" } })
        rig:append("A", "Put", { n = 1 })
        rig:run()
      end)

      after_each(function() rig:close() end)

      it("is called once per event when a slow call ends the batch early #wide", function()
        rig:append_all { { "B", "Put", { n = 2, slow = true } }, { "C", "Put", { n = 3 } } }
        rig:run()
        assert.equal(3, calls())
      end)

      it("is not called after pause has returned", function()
        rig.app:ok("pause", "calls")
        rig:append("B", "Put", { n = 2 })
        rig:run()
        assert.equal(1, calls())
      end)
    end)
  end
end)
