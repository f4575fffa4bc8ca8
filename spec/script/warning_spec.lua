-- Mistakes that raise no error get a warning, and common errors name their remedy.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local kit = require "spec.support.kit"

local CART = [[
local moontide = require "moontide"
local t, own = moontide.types, {}
local function count(state) state.n = 1 end
return {
  moontide.aggregate "cart" {
    commands = { add = { args = { cents = t.integer(), owner = t.text() }, run = function(_, args)
      if args.cents < 0 or args.owner == "" then return moontide.reject "invalid" end
      return moontide.event("cart.Added", { cents = args.cents, owner = args.owner })
    end } },
    apply = { ["cart.Added"] = function(cart, event) cart.cents = event.payload.cents end },
  },
  moontide.projection "owners" { aggregates = { "cart" }, key = moontide.by "owner",
    on = { ["cart.Added"] = count, ["cart.Unadded"] = count } },
  moontide.listener "again" { start = "now",
    on = { Tick = function(_, ctx) ctx:dispatch("cart", "c", "add", {}) end } },
  moontide.aggregate "shop.till" { commands = { open = function() end }, apply = { Opened = type } },
  moontide.saga "pay" { id = type, starts = { "cart.Added" }, steps = { { name = "open", aggregate = "shop.till",
    command = "open", id = type, compensate = false, when = function(_, e) return e.payload.cents end } } },
}]]

local function edited(from, to)
  local first, last = CART:find(from, 1, true)
  return CART:sub(1, first - 1) .. to .. CART:sub(last + 1)
end

describe("a silent mistake", function()
  local app
  setup(function() app = application.new { database = dialect.sqlite(), config = "strict = true" } end)
  teardown(function() app:close() end)

  it("is found in a step that follows a call, unless the step expects no event", function()
    local function warnings(pay, message)
      app:write("handlers/cart.lua", ([[return require("moontide").saga "order" { id = type, starts = { "Placed" },
        steps = { { name = "payment", timeout = "1m", call = type, compensate = false, %s },
          { name = "ship", timeout = "1m", call = type, pivot = true,
            message = function(saga, event) return { %s } end } } }]]):format(pay, message))
      return table.concat(app:json("check").warnings)
    end
    assert.matches('cart.lua:4: "event" is nil after the call of step "payment"', warnings("", "event.payload"))
    assert.matches('has no "paymnet"; did you mean "payment"', warnings("", "saga.results.paymnet"))
    assert.equal("", warnings("", "event and event.payload, saga.results.payment"))
    assert.equal("", warnings("when = type", "saga.results.payment or event.payload"))
  end)

  it("is not found in a correct script", function()
    app:write("handlers/cart.lua", CART)
    assert.same({}, app:json("check", "--fail-on-warning").warnings)
  end)

  for _, case in ipairs {
    { "return moontide.reject", "moontide.reject", "7: the result of moontide.reject is not used" },
    { "return moontide.event", "moontide.event", "8: the result of moontide.event is not used" },
    { "args.cents < 0", "args.cnets < 0", '7: the args of add has no "cnets"; did you mean "cents"?' },
    { "payload.cents", "payload.cent", '10: the payload of cart.Added has no "cent"; did you mean "cents"?' },
    { '["cart.Added"] = count', '["cart.Adedd"] = count', "did you mean cart.Added?" },
    { '["cart.Added"] = count', '["cart.*"] = count', '"cart.*" is not a pattern' },
    { '["cart.Unadded"]', '["cart.Added"]', '13: "cart.Added" is given twice' },
    { '["cart.Added"] = count', '["cart.Added"] = own.count', "has no function for cart.Added" },
    { '{ "cart" }', '{ "crat" }', '12: aggregates: there is no aggregate "crat"; did you mean "cart"?' },
    { 'dispatch("cart"', 'dispatch("carts"', '15: there is no aggregate "carts"' },
    { 'dispatch("cart"', 'dispatch("cart", ("%s"):format(1, 2), "gone") ctx:dispatch("cart"',
      '15: the aggregate "cart" has no command "gone"' },
    { '{ "cart" }', '{ "till" }', 'did you mean "shop.till"?' },
    { " e.payload.cents", " e.payload.cent", 'the events of "pay" has no "cent"; did you mean "cents"?' },
    { 'by "owner"', 'by "onwer"', 'has a member "onwer"; did you mean "owner"?' },
    { "state.n = 1", "state = { n = 1 }", '3: assigning to the parameter "state" does not change the state' },
    { ' or args.owner == "" then return moontide.reject "invalid"', " then return",
      'the argument "owner" can be empty' },
  } do
    it("is reported: " .. case[3], function()
      app:write("handlers/cart.lua", edited(case[1], case[2]))
      local warnings = app:json("check").warnings
      assert.equal(1, #warnings, table.concat(warnings, "\n"))
      assert.matches(case[3], warnings[1], 1, true)
    end)
  end

  for _, case in ipairs {
    { "state.n = 1", "state = state or {} state.n = 1" },
    { "state.n = 1", "if not state then state = {} end state.n = 1" },
    { "state.n = 1", "state = state.totals state.n = 1" },
    { "Tick =", 'Reserved = type, Placed = function(_, ctx) ctx:emit "Reserve" end, Tick =' },
    { "Tick =", 'Reserve = function(_, ctx) ctx:emit "Reserved" end, Tick =' },
    { "return {", 'return { moontide.event_type "Book" {}, moontide.projection "p" { on = { Booked = count } },' },
    { "return {", 'return { moontide.event_type "Due" {}, moontide.projection "p" { on = { Use = count } },' },
  } do
    it("is not found in: " .. case[2], function()
      app:write("handlers/cart.lua", edited(case[1], case[2]))
      assert.same({}, app:json("check").warnings)
    end)
  end

  it("is the last line of `check`, and is reported by `run --until-idle`", function()
    app:write("handlers/cart.lua", edited("return moontide.reject", "moontide.reject"))
    assert.matches("are valid.\n\nWarnings\n  handlers/cart.lua:7: [^\n]*\n$", app:ok "check")
    assert.matches("handlers/cart.lua:7: the result", app:expect(0, "run", "--until-idle").err)
  end)

  it("is reported if an event can overtake the start of its saga, unless the script sets `unknown`", function()
    local function warnings(fields)
      app:write("handlers/cart.lua", ([[return require("moontide").saga "pay" { id = type, starts = { "Placed" },
        source = { "event-store", "event-capture" }, on = { Placed = type, Paid = type }, %s }]]):format(fields))
      return app:json("check").warnings
    end
    assert.matches("Paid can arrive before its saga starts", warnings("")[1], 1, true)
    assert.same({}, warnings 'unknown = "ignore"')
    assert.same({}, warnings 'associations = { card = { value = type, events = { "Paid" } } }')
  end)

  it("is reported by a start and by the tests, and fails only `check --fail-on-warning` #wide", function()
    app:write("handlers/cart.lua", edited("return moontide.reject", "moontide.reject"))
    app:write("spec/a_spec.lua", 'it("passes", function() assert.is_true(true) end)')
    local api = http.serve(app)
    finally(function() api:stop() end)
    assert.matches("handlers/cart.lua:7: the result", api.host:err())
    assert.matches("warning: handlers/cart.lua:7: the result", app:expect(0, "test").err)
    app:fails(78, "check", "--fail-on-warning")
  end)
end)

describe("a common error", function()
  local function rig_of(body)
    local rig = kit.new { database = dialect.sqlite(), log = { level = "info" },
      files = { ["handlers/lib/silent.lua"] = "" },
      handlers = ('return moontide.projection "p" { on = { Go = function(state, event, ctx) %s end } }'):format(body) }
    finally(function() rig:close() end)
    rig:append("a", "Go", { cents = 1 })
    rig:run()
    return rig
  end

  for body, remedy in pairs {
    ['require("lib.silent").run()'] = "end that module with a return statement",
    ['ctx.log:info "a"'] = "with a dot",
    ["return moontide.delete()"] = "without parentheses",
    ["table.unpack {}"] = "write unpack",
    ["state.n = event.cents"] = "write event.payload.cents",
    ["state[7] = true"] = "t[tostring(number)]",
  } do
    it("names its remedy: " .. body, function()
      assert.matches(remedy, rig_of(body):undelivered()[1].reason, 1, true)
    end)
  end

  it("names Lua's operator for !=", function()
    local app = application.new { handlers = { ["a.lua"] = "if 1 != 2 then end" } }
    finally(function() app:close() end)
    assert.matches("handlers/a.lua:1: .*Lua has ~= for !=", app:fails(78, "check"))
  end)

  it("is easier to find because print shows a table's content", function()
    assert.matches("cents = 1", rig_of("print(event.payload)"):log(), 1, true)
  end)
end)
