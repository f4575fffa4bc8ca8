local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local json = require("moontide").json
local kit = require "spec.support.kit"

describe("the option personal", function()
  local FIELDS = "fields = { id = t.text(), name = t.text { max = 9 }, home = t.record { city = t.text() } }, "
  local cases = {
    { 'personal = { erase = { name = "" } }', "must name the tag or member" },
    { 'personal = { subject = "id" }', "personal erases nothing" },
    { 'personal = { subject = "id", erase = { "name" } }', "needs a replacement for each member" },
    { 'personal = { subject = "id", erase = { id = "" } }', '"id" identifies the subject' },
    { 'personal = { subject = "id", erase = { a = "", ["a.b"] = "" } }', '"a.b" is already a part of "a"' },
    { 'personal = { subject = "id", erase = { a = "" }, revisions = { [3] = {} } }',
      "a revision that has an upcast step" },
    { FIELDS .. 'personal = { subject = "id", erase = { nam = "" } }', '"nam" is not in `fields`' },
    { FIELDS .. 'personal = { subject = "id", erase = { name = "x-{token}" } }', "personal.erase.name: expected" },
    { FIELDS .. 'personal = { subject = "id", erase = { ["home.city"] = moontide.null } }',
      "home.city: expected text" },
    { 'personal = { subject = "id", erase = { name = "" } }', 'its key is the member "name"',
      'moontide.by "name"', "Named" },
    { 'personal = { subject = "id", erase = { name = "" } }', 'its key is the member "name"',
      'moontide.by_first "name"', "Other" },
  }

  it("is refused with its location if an erasure could not work #slow", function()
    local app = application.new { config = 'database = "sqlite:unused.db"' }
    finally(function() app:close() end)
    for _, case in ipairs(cases) do
      app:write("handlers/a.lua", ([[local moontide = require "moontide"; local t = moontide.types
        return { moontide.event_type "Named" { %s },
          moontide.projection "p" { key = %s, on = { %s = function() end } } }]]):format(
            case[1], case[3], case[4] or "Named"))
      local problem = app:fails(78, "check")
      assert.matches(case[2], problem, 1, true)
      assert.matches("handlers/a.lua:%d", problem)
    end
  end)
end)

describe("erasing an older revision", function()
  local rig
  after_each(function() rig:close() end)

  local function start(types)
    rig = kit.start(dialect.sqlite(), ([[
      local PERSONAL = { subject = "customer", erase = { name = "(erased)", phone = moontide.null } }
      return { %s }]]):format(types))
  end

  local function stored(position)
    return json.decode(rig:value("SELECT payload AS value FROM EVENT_STORE WHERE global_position = " .. position))
  end

  it("finds the stored members behind renames, functions and splits", function()
    start [[
      moontide.event_type "Named" { revision = 3, personal = PERSONAL, upcast = {
        [0] = function(p)
          return { client = p.client, label = p.who.first .. " " .. p.who.last, cents = p.euros * 100 } end,
        [1] = { rename = { client = "customer", label = "name" }, remove = { "fax" } },
        [2] = { default = { phone = "unknown" } } } },
      moontide.event_type "Paired" { revision = 1, into = { "Named" }, upcast = { [0] = function(p)
        return moontide.split { moontide.event("Named", { customer = p.a, name = p.a_name }),
          moontide.event("Named", { customer = p.b, name = p.b_name }) } end } },
    ]]
    rig:append("S", "Named", { client = 1, who = { first = "Ann", last = "Ann-Lee" }, euros = 3 }, { revision = 0 })
    rig:append("S", "Named", { client = "1", label = "Ann", fax = "Ann-fax", cents = 5 }, { revision = 1 })
    rig:append("S", "Paired", { a = "2", a_name = "Bob", b = "1", b_name = "Ann" }, { revision = 0 })
    rig:append("S", "Paired", { a = "1", a_name = "Ann", b = "2", b_name = "Bob" })
    rig.host:emit("Named", { client = "1", label = "Ann" }, { revision = 1 })
    assert.equal(5, rig.host:forget("1").events)
    assert.same({}, erasure.holders(rig, "Ann"))
    assert.same({ client = 1, who = { first = "(erased)", last = "(erased)" }, euros = 3 }, stored(1))
    assert.same({ client = "1", label = "(erased)", fax = json.decode "null", cents = 5 }, stored(2))
    assert.same({ a = "2", a_name = "Bob", b = "1", b_name = "(erased)" }, stored(3))
    assert.same({}, rig.host:forget("1").erased)
  end)

  it("is refused if a stored member also feeds kept members, until personal.revisions lists it", function()
    local TYPE = [[moontide.event_type "Named" { revision = 1,
      personal = { subject = "customer", erase = { name = "(erased)" }, revisions = %s },
      upcast = { [0] = function(p)
        return { customer = p.customer, name = p.line, shop = p.line:match ",(.*)" } end } }]]
    start(TYPE:format "{}")
    rig:append("S", "Named", { customer = "1", line = "Ann,Oslo" }, { revision = 0 })
    assert.error_matches(function() rig.host:forget "1" end, "revision 0 cannot be erased: .*personal.revisions")
    rig:script("return " .. TYPE:format '{ [0] = { other = "" } }')
    rig:reopen()
    assert.error_matches(function() rig.host:forget "1" end, "would keep its value")
    rig:script("return " .. TYPE:format '{ [0] = { line = "?,?" } }')
    rig:reopen():forget "1"
    assert.equal("?,?", stored(1).line)
  end)
end)

describe("testing.prove", function()
  it("fails if a projection does not accept the replacements #slow", function()
    local app = application.new { config = 'database = "sqlite:unused.db"', handlers = { ["all.lua"] = [[
      local moontide = require "moontide"
      local function check(event) assert(event.payload.name:match "^%a", "not a name") end
      return {
        moontide.projection "tolerant" { on = { Named = function() end } },
        moontide.projection "keyed" { on = { Named = function(_, event) check(event) end } },
        moontide.sql_projection "plain" { reset = function() end, on = { Named = check } },
        moontide.event_type "Named" { personal = { subject = "customer", erase = { name = "(erased)" } } },
      }]] } }
    finally(function() app:close() end)
    app:write("spec/all_spec.lua", [[
      local moontide, testing, all = require "moontide", require "moontide.testing", require "handlers.all"
      local events = { moontide.event("Named", { customer = 1, name = "Ann" },
        { aggregate_type = "customer", aggregate_id = "1" }) }
      local options = { shuffles = 0, read = function() return {} end }
      it("proves", function()
        testing.prove(all[1], events, options)
        assert.error_matches(function() testing.prove(all[2], events, options) end, "cannot be forgotten.*not a name")
        assert.error_matches(function() testing.prove(all[3], events, options) end, "were forgotten.*not a name")
      end)]])
    app:ok "test"
  end)
end)
