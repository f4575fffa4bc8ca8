-- Mistakes that raise no error get a warning when they happen, and no result changes.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local function app_of(script, config)
  local app = application.new { database = dialect.sqlite(), config = config,
    handlers = { ["a.lua"] = 'local moontide = require "moontide"; local t = moontide.types; ' .. script } }
  finally(function() app:close() end)
  return app
end

-- The warnings of a spec with this body, without those that `check` has too.
local function tested(app, body)
  app:write("spec/a_spec.lua", ([[
    local moontide, testing = require "moontide", require "moontide.testing"
    it("runs", function() local host = testing.host { scripts = "handlers" }; %s; host:close() end)]]):format(body))
  local known, found = table.concat(app:json("check").warnings, "\n"), {}
  for text in app:expect(0, "test").err:gmatch "warning: handlers/a.lua:([^\n]*)" do
    if not known:find(text, 1, true) then found[#found + 1] = text end
  end
  return table.concat(found, "\n")
end

local function count(text, pattern) return select(2, text:gsub(pattern, "")) end

describe("a rejection", function()
  local function account(body)
    return app_of(([[local CLOSED = moontide.reject "closed"
      local function guard() return moontide.reject "too much" end
      local function passes() local no = guard(); if no then return no end end
      local rules = { guard, cover = guard }
      return { moontide.aggregate "account" { apply = { Done = function() end }, commands = { pay = function(_, args)
        %s
        return moontide.event "Done"
      end } }, moontide.listener "payer" { start = "beginning", on = { Go = function(_, ctx)
        ctx:dispatch("account", "B", "pay", {})
      end } } }]]):format(body))
  end
  local LOST = "a.lua:6: a rejection was created but not returned"

  for _, body in ipairs { "guard(args)", "passes()", "local no = guard()", "rules.cover { 1 }", "rules[1]()",
    "for _, rule in ipairs(rules) do rule() end", "pcall(guard)", 'if args then moontide.reject "no" end' } do
    it("is reported if it is lost: " .. body, function()
      local app = account(body)
      assert.equal(1, count(app:expect(0, "command", "account", "A", "pay").err, LOST))
      assert.equal(1, #app:events())
    end)
  end

  for _, body in ipairs { "local no = passes(); if no then return no end", "guard(); do return CLOSED end",
    'if guard() then type(1) return moontide.event("Done", { declined = true }) end',
    'local no = moontide.reject "no"; if args.bad then return no end' } do
    it("is not reported if the command uses it or rejects: " .. body, function()
      assert.equal("", tested(account(body),
        'host:command("account", "A", "pay"); host:append("x", "1", { moontide.event "Go" }); host:run()'))
    end)
  end

  it("gets one warning if `check` finds it too", function()
    local app = account 'moontide.reject "no"'
    app:append { { type = "Go" } }
    assert.equal(1, count(app:expect(0, "run", "--until-idle").err, "a.lua:6:"))
    assert.equal("", tested(app, 'host:command("account", "A", "pay")'))
  end)

  it("is reported once by a run and once by the specs", function()
    local app = account "guard()"
    app:append { { type = "Go" }, { type = "Go" } }
    assert.equal(1, count(app:expect(0, "run", "--until-idle").err, LOST))
    assert.equal('6: a rejection was created but not returned, so the command "pay" was accepted; return the '
      .. "rejection from this call",
      tested(app, 'testing.given(require("handlers.a")[1]):when("pay"):accepts():when("pay"):accepts()'))
  end)
end)

describe("a member", function()
  local function shop(code, config)
    return app_of((([[local getmetatable = getmetatable
      local FIELDS = { cents = t.integer(), note = t.text { optional = true },
        items = t.list(t.record { sku = t.text() }), more = t.record({ a = t.integer() }, { extra_fields = true }) }
      local function shared(record) return record.$shared end
      return { moontide.event_type "Added" { fields = FIELDS, tags = { "cents" } },
        moontide.event_type "Removed" { fields = { why = t.text() } },
        moontide.aggregate "cart" { apply = { Added = function(_, event) return event.payload end },
          commands = { add = { args = FIELDS, run = function(cart, args) $run
            return moontide.event("Added", args) end } } },
        moontide.projection "carts" { key = function(event) return getmetatable(event.payload) or event.key end,
          on = { Added = function(state, event) local p = event.payload; state.shared = shared(p); $on end } },
        moontide.decision "audit" { args = { cents = t.integer() }, run = function() end,
          query = function(args) return { tags = args } end,
          apply = { Added = function(state, _, args) $apply end } } }
    ]]):gsub("%$(%a+)", function(name) return code[name] or name == "shared" and "cents" or "" end)), config)
  end
  local ARGS = '{"cents":5,"items":[{"sku":"a"}],"more":{"a":1}}'
  local SPEC = ([[for _ = 1, 2 do host:command("cart", "C", "add", moontide.json.decode '%s') end
    host:decide("audit", { cents = 5 }); host:run()]]):format(ARGS)

  for _, case in ipairs {
    { '8: "price" is not declared in the args of add, so it is nil; declare it', run = "local _ = args.price" },
    { '8: "price" is not declared', run = "local _ = args.cnets or args.price" }, -- `check` finds the first
    { '11: "why" is not declared in the fields of Added', on = "state.why = p.why" },
    { '11: "items.skus" is not declared in the fields of Added, so it is nil; did you mean "sku"?',
      on = "state.sku = p.items[1].skus" },
    { '4: "price" is not declared', shared = "price" },
    { '14: "price" is not declared in the args of audit', apply = "state.price = args.price" },
  } do
    it("is reported if it is undeclared: " .. case[1], function()
      local warnings = tested(shop(case, "strict = true"), SPEC)
      assert.equal(case[1], warnings:sub(1, #case[1]))
      assert.equal(0, count(warnings, "\n"))
    end)
  end

  it("is not reported if it is optional, extra, assigned, in a state, or in another input of shared code", function()
    assert.equal("", tested(shop { run = "local _ = args.note or args.more.b or args[1] or cart.paid", shared = "why",
      on = "p.own = p.note; state.own = p.own" }, SPEC))
  end)

  for _, config in ipairs { "strict = true", 'jit = true, grants = { "debug" }' } do
    it("looks the same in a spec and in a run, with " .. config, function()
      local app = shop({ on = [[
        state.keys, state.copy, state.json = 0, p, moontide.json.encode(p)
        for _ in pairs(p) do state.keys = state.keys + 1 end
        state.first, state.list = next(p.items[1]), getmetatable(p.items)
        state.meta = type((rawget(_G, "debug") or _G).getmetatable(p))
        state.errors = { select(2, pcall(function() p[nil] = 1 end)), (select(2, pcall(function() p[0/0] = 1 end))) }
        state.default = setmetatable(p.items[1], { __index = { size = 3 } }).size
        setmetatable(p.items[1], nil)]] }, config)
      app:ok("command", "cart", "C", "add", ARGS)
      app:ok("run", "--until-idle")
      app:write("run.json", app:ok("--json", "read", "carts", "C"))
      assert.equal("", tested(app, SPEC .. [[
        assert.same(moontide.json.decode(io.open("run.json"):read "*a")[1].state, host:read("carts", "C"))]]))
    end)
  end
end)

describe("an emitted event", function()
  local function log_of(emitted, others)
    local app = app_of(([[return { moontide.listener "clock" { start = "beginning", on = { Go = function(_, ctx)
      ctx:emit("%s", {}, { key = "k" })
    end } }, %s }]]):format(emitted, others))
    app:append { { type = "Go" }, { type = "Go" } }
    return app:expect(0, "run", "--until-idle").err
  end
  local function projection(name, source, handled)
    return ("moontide.projection %q { source = %s, on = { [%q] = function() end } },"):format(name, source, handled)
  end
  local LOANS = projection("loans", "nil", "Due")

  it("is reported once if its only handlers read another topic", function()
    assert.equal(1, count(log_of("Due", LOANS), "a.lua:2: no handler receives Due[^\n]*loans[^\n]*reads event%-store"))
  end)

  it("is reported if only an aggregate applies it", function()
    assert.matches("ctx:dispatch", log_of("Due", 'moontide.aggregate "book" { apply = { Due = function() end } }'))
  end)

  for name, case in pairs {
    ["has no handler"] = { "Other", LOANS }, ["is forwarded"] = { "Go", "" },
    ["reaches a second source"] = { "Due", projection("loans", '{ "event-store", "event-capture" }', "Due") },
    ["reaches a handler of every type"] = { "Due", LOANS .. projection("audit", '"event-capture"', "*") },
  } do
    it("is not reported if it " .. name, function() assert.equal(0, count(log_of(unpack(case)), "a.lua:")) end)
  end
end)

describe("an upsert", function()
  local function days(type, key, value)
    local app = app_of(([[return moontide.sql_projection "days" { tables = "days.sql", on = { Sold = function(e, ctx)
      ctx:upsert("days", { day = %s }, { last = %s })
    end } }]]):format(key, value))
    app:write("days.sql", ("CREATE TABLE IF NOT EXISTS days (day %s PRIMARY KEY, last %s);"):format(type, type))
    return app
  end
  local TIME, DATE = "e.occurred_at", "e.occurred_at:sub(1, 10)"

  local function log_of(app)
    app:append { { type = "Sold" }, { type = "Sold" } }
    return app:expect(0, "run", "--until-idle").err
  end

  it("is reported once if it cuts the time of a DATE on SQLite", function()
    assert.equal(1, count(log_of(days("DATE", TIME, DATE)), "a.lua:2: ctx:upsert cuts[^\n]* days.day,[^\n]*sub%(1, 10"))
  end)

  it("is reported in a spec, and for a column that is no key", function()
    assert.matches("^2: ctx:upsert cuts[^\n]* days.last,[^\n]*$",
      tested(days("DATE", DATE, TIME), 'host:append("a", "A", { moontide.event "Sold" }); host:run()'))
  end)

  for type, value in pairs { DATE = DATE, TIMESTAMP = TIME, TEXT = TIME } do
    it("is not reported if a column of type " .. type .. " keeps its value", function()
      assert.equal(0, count(log_of(days(type, value, value)), "ctx:upsert"))
    end)
  end
end)

describe("the condition of a step", function()
  for result, warnings in pairs { ["0"] = 1, ["0LL"] = 1, ["true"] = 0, ['"gift"'] = 0 } do
    it("runs the step, and is reported only if it is a number: " .. result, function()
      local app = app_of(([[return { moontide.aggregate "till" { apply = { Opened = function() end },
          commands = { open = function() return moontide.event "Opened" end } },
        moontide.saga "pay" { id = function(event) return event.id end, start = "beginning", starts = { "Go" },
          steps = { { name = "open", aggregate = "till", command = "open", id = type, compensate = false,
            when = function() return %s end } } } }]]):format(result))
      app:append { { type = "Go" }, { type = "Go" } }
      assert.equal(warnings, count(app:expect(0, "run", "--until-idle").err, "a.lua:5: [^\n]*returned a number"))
      assert.equal(4, #app:events())
    end)
  end
end)
