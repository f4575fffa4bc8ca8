-- Earlier events in saga tests, and a walk whose run without failures does not complete.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local SHOP = [[
local moontide = require "moontide"
return {
  moontide.saga "order" { id = moontide.by "order_id", starts = { "Placed" }, source = "event-capture", steps = {
    { name = "stock", aggregate = "stock", command = "reserve", id = function() return "tea" end, compensate = false },
    { name = "payment", to = "pay", command = "Charge", timeout = "1m", pivot = true, succeeds = "Charged" } } },
  moontide.publisher "pay" { to = "stdout:" },
  moontide.aggregate "stock" {
    commands = { reserve = function(s) return s.any and moontide.event "Reserved" or moontide.reject "sold out" end },
    apply = { Delivered = function(s) s.any = true end, Reserved = function(s) s.any = false end } } }]]

local SPEC = [[
local moontide, testing, order = require "moontide", require "moontide.testing", require("handlers.shop")[1]
local start = moontide.event "Placed"
local one = moontide.event("Delivered", {}, { aggregate_type = "stock", aggregate_id = "tea" })
it("walks", function() testing.walk_failures(order, { start = start, %s }) end)]]

dialect.only("sqlite", function()
  describe("walk_failures with a step that needs earlier events", function()
    local function walk(code, options)
      local app = application.new { handlers = { ["shop.lua"] = SHOP } }
      finally(function() app:close() end)
      app:write("spec/shop_spec.lua", SPEC:format(options))
      local result = app:expect(code, "test")
      return result.out .. result.err
    end

    it("warns once with the rejection", function()
      assert.equal(1, select(2, walk(0, ""):gsub('warning: walk_failures[^\n]*"stock" was rejected %(sold out', "")))
    end)

    it("fails if the given events are not enough, whichever scenarios are selected", function()
      assert.matches('when nothing fails: step "stock" was rejected %(sold out', walk(1, "given = {}, only = 'late'"))
    end)

    it("gives each run the events, although an earlier run has used them up", function()
      assert.not_matches("warning", walk(0, [[given = { one }, only = "twice",
        check = function(_, outcome) assert.equal("completed", outcome) end]]))
    end)

    it("refuses an event in place of a list", function()
      assert.matches("given takes a list of events", walk(1, "given = one"))
    end)
  end)
end)
