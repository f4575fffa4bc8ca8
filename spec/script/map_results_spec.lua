-- The results of the `map` functions of routes, inboxes and sources.
local dialect = require "spec.support.dialect"
local one_event = require "spec.support.one_event"
local source = require "spec.support.source"

local SMALL = { limits = { payload = 2000 } }

describe("a route's map", function()
  for _, case in ipairs {
    { 'nil, "why"', "or nothing, not several values" },
    { '"X"', "or nothing, not a string" },
    { '{ type = "X", body = 1 }', "unknown field" },
    { "{ payload = {} }", "the message type is empty" },
    { '{ type = "X", revision = 1.5 }', "revision must be a whole number from 0" },
    { '{ type = "X", payload = { f = print } }', "map: payload.f" },
    { '{ type = "X", payload = { ("x"):rep(2000) } }', "the payload is larger than limits.payload" },
    { '{ type = "X", metadata = { 1 } }', "metadata must be a table with text keys" },
    { '{ type = "X", headers = { ["a b"] = "1" } }', 'the header "a b"' },
  } do
    it("fails the message if it returns " .. case[1], function()
      local rig = one_event.run(finally, ([[moontide.publisher "out" { to = "stdout:" }, moontide.route "spec" {
        to = "out", start = "beginning", map = function() return %s end }]]):format(case[1]), SMALL)
      one_event.failed(rig, case[2])
      assert.same({}, rig.host:sent())
    end)
  end
end)

describe("an inbox's map", function()
  for _, case in ipairs {
    { 'nil, "why"', "or nothing, not several values" },
    { '"X"', "or nothing, not a string" },
    { "{ body = 1 }", "unknown field" },
    { "moontide.array()", "or nothing, not a list" },
    { "{ payload = { f = print } }", "result.payload.f" },
    { "{ key = message.payload[1] }", "message.payload is nil: the payload has 2004 bytes", { ("x"):rep(2000) } },
  } do
    it("refuses the message if it returns " .. case[1], function()
      local rig = one_event.open(finally,
        ('moontide.inbox "spec" { from = "kafka:in", map = function(message) return %s end }'):format(case[1]), SMALL)
      local outcome, reason = rig.host:deliver("spec", { id = "m", type = "X", payload = case[3] or {} })
      assert.equal("refused", outcome)
      assert.matches(case[2], reason, 1, true)
      assert.same({}, rig.host:emitted())
    end)
  end
end)

describe("a source's map", function()
  -- Row n gets the n-th result.
  local function start(cases)
    local app, functions, rows = source.new(dialect.sqlite()), {}, {}
    finally(function() app:close() end)
    for i, case in ipairs(cases) do
      functions[i], rows[i] = ("function() return %s end"):format(case[1]), { "A", i }
    end
    app:declare(app.fields .. ("map = function(row) return ({ %s })[row.position]() end"):format(
      table.concat(functions, ", ")))
    app:add(rows)
    return app
  end

  it("makes a dead letter of a row with an invalid result", function()
    local cases = {
      { 'nil, "why"', "not several values" },
      { '"X"', "not string" },
      { "{ body = 1 }", "it returned the unknown field" },
      { "{ key = {} }", "it returned a table as key; return text or an integer" },
      { "{ payload = { f = print } }", "payload.f" },
      { 'error "broken"', "broken" },
    }
    local app = start(cases)
    app:moontide("run", "--until-idle")
    local letters = app:letters()
    for i, case in ipairs(cases) do
      assert.matches(i .. " row: ", letters[i], 1, true)
      assert.matches(case[2], letters[i], 1, true)
    end
    assert.same({}, app:seen())
  end)

  it("may return an integer for text, and false for no value", function()
    local app = start { { "{ key = 7, metadata = false }" } }
    app:drain()
    assert.same({ ["7"] = "1" }, app:seen())
  end)
end)
