-- A number beyond 64 bits fails only the code that calculates with it.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local BIG = "18446744073709551615"

local HANDLERS = [[
local moontide = require "moontide"
local t = moontide.types
return {
  moontide.event_type "Paid" { tags = { "order", "trace" } },
  moontide.event_type "Weighed" { fields = { grams = t.double() } },
  moontide.aggregate "order" { snapshot = { every = 1 },
    apply = { Paid = function(state, event) state.paid = event.payload end, Weighed = function() end },
    commands = {
      show = function(state)
        local trace = state.paid.trace
        return moontide.reject("shown", { trace, tostring(trace), moontide.decimal.add(trace, 1),
          trace == moontide.json.decode(tostring(trace)) })
      end,
      add = function(state) return state.paid.trace + 1 end,
      convert = function(state) return moontide.reject("n", { tonumber(state.paid.trace) or 0 }) end,
      count = { args = { n = t.integer() }, run = function() end },
      weigh = { args = { grams = t.double() },
        run = function(_, args) return moontide.event("Weighed", { grams = args.grams * 0.5 }) end } } },
  moontide.decision "find" { query = function(args) return { tags = args } end,
    apply = { Paid = function(state) state.found = true end },
    run = function(state) return moontide.reject(state.found and "found" or "absent") end },
  moontide.projection "halves" { fields = { grams = t.double() },
    on = { Weighed = function(_, event) return { grams = event.payload.grams * 0.5 } end } },
}]]

dialect.each(function(database)
  describe("a number beyond 64 bits", function()
    local app

    local function append(id, type, payload)
      app:append { ('{"aggregate_type":"order","aggregate_id":"%s","type":"%s","payload":%s}')
        :format(id, type, payload) }
    end

    before_each(function() app = application.new { database = database, handlers = { ["spec.lua"] = HANDLERS } } end)
    after_each(function() app:close() end)

    it("keeps its text in states and tags, and blocks no stream or decision", function()
      append("A", "Paid", '{"order":"A","trace":' .. BIG .. "}")
      assert.matches(('[%s,"%s","18446744073709551616",true]'):format(BIG, BIG),
        app:moontide("--json", "command", "order", "A", "show").out, 1, true)
      for _, command in ipairs { "add", "convert" } do
        assert.matches("spec.lua:%d+: the number " .. BIG .. " does not fit",
          app:moontide("command", "order", "A", command).err)
      end
      assert.matches("expected an integer, got " .. BIG,
        app:moontide("command", "order", "A", "count", '{"n":' .. BIG .. "}").err)
      for query, reason in pairs { ['{"order":"B"}'] = "absent", ['{"trace":"' .. BIG .. '"}'] = "found" } do
        assert.matches(reason, app:moontide("--json", "decide", "find", query).out)
      end
    end)

    it("is a number in a field that is declared as a double", function()
      app:ok("command", "order", "A", "weigh", '{"grams":100000000000000000}')
      append("B", "Weighed", '{"grams":100000000000000000}')
      append("C", "Weighed", '{"grams":100000000000000000000}')
      app:ok("run", "--until-idle")
      for key, grams in pairs { A = "2.5e+16", B = "5e+16", C = "5e+19" } do
        assert.matches(grams, app:ok("--json", "read", "halves", key), 1, true)
      end
    end)
  end)
end)
