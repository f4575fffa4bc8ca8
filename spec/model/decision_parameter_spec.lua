-- Without `strict`, the functions of a decision get the values of the release that they were written for.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local SCRIPT = [[local m = require "moontide"
local function helper(s, _, flag) s.got, s.set = type(flag), not flag end
local lib = { helper = helper }
return { m.event_type "Seen" { tags = { "name" } }, m.decision "look" {
  query = function(x) return x and { tags = { name = x.name } } end, initial = %s,
  apply = { Other = function(s, _, other) s.name = other.name end, Seen = %s },
  run = function(state) return m.event("Got", state) end },
  m.event_type "Other" { tags = { "name" } } }]]

local function apply(code) return ("function(s, e, x) s.got = type(x) %s end"):format(code) end
local function initial(code) return ("function(x) local s = { got = type(x) } %s return s end"):format(code) end

describe("the parameter for a decision's arguments", function()
  local app

  setup(function()
    app = application.new { database = dialect.sqlite() }
    app:append { { type = "Seen", payload = '{"name":"a"}' } }
  end)
  teardown(function() app:close() end)

  for _, case in ipairs {
    { "nil", apply = "helper" },
    { "table", apply = "helper", strict = true },
    { "nil", apply = apply "s.n = x or 1" },
    { "nil", apply = apply "local x = x or 1" },
    { "nil", apply = apply "if (x) then s.n = 1 end" },
    { "nil", apply = apply "s.n = nil ~= x" },
    { "nil", apply = apply "s.n = x and x.step" },
    { "nil", apply = apply "pcall(function() s.n = not x end)" },
    { "nil", apply = apply "lib.helper(s, { 1, 2 }, x)" },
    { "nil", apply = "function(s, ...) return helper(s, ...) end" },
    { "table", apply = "function(s, e, args) s.got = args and type(args) end" },
    { "table", apply = apply "" },
    { "table", apply = apply "if not x.name or s.x then s.n = 1 end" },
    { "table", apply = apply "helper(s, x.name, x)" },
    { "table", apply = apply "for _, x in pairs(s) do assert(x or true) end" },
    { "table", apply = apply "local x = x.name s.n = not x" },
    { "table", apply = apply "pcall(function(x) return not x end)" },
    { "string", initial = initial "s.n = x and x.step" },
    { "string", initial = initial "", quiet = true },
    { "table", initial = initial "s.n = x.name" },
    { "table", initial = initial "local x = x.name" },
    { "table", initial = "function(args) return { got = args and type(args) } end" },
    { "table", initial = initial "s.n = x and x.step", strict = true },
  } do
    it(("is %s%s in %s"):format(case[1], case.strict and " under strict" or "", case.apply or case.initial), function()
      app:configure(case.strict and "strict = true" or "")
      app:write("handlers/look.lua", SCRIPT:format(case.initial, case.apply or "function() end"))
      assert.equal(case[1], app:json("decide", "look", '{"name":"a"}').events[1].payload.got)
      assert.matches((case[1] == "table" or case.quiet) and "^$" or 'look.lua:4: decision "look": .* as optional',
        table.concat(app:json("check").warnings))
    end)
  end
end)
