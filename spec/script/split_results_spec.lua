-- The parts that an upcast step may return, and their keys.
local one_event = require "spec.support.one_event"

describe("an upcast step", function()
  local function run(parts, options)
    options = options or {}
    return one_event.run(finally, ([[
      moontide.event_type "Put" { revision = 1, into = %s, upcast = { [0] = function() return moontide.split %s end } },
      moontide.projection "spec" { key = %s, on = { ["*"] = function(state, event)
        state.seen = (state.seen or "") .. event.type .. event.revision .. moontide.json.encode(event.payload)
      end } }, %s]]):format(options.into or '{ "Part", "Put" }', parts, options.key or "nil", options.others or ""))
  end

  for _, case in ipairs {
    { "{ 5 }", "something other than a list of moontide.event(type, payload)" },
    { "{ { payload = {} } }", "returned a part without a type" },
    { '{ { type = "Other" } }', 'returned a part of type "Other", which is not in its `into`' },
    { '{ { type = "Part", revision = -1 } }', "whose revision is not a whole number from 0" },
    { '{ { type = "Put", revision = 0 } }', "returned a part of its own type with an older revision" },
    { '{ { type = "Part" } }', "name the types of its parts", into = "nil" },
    { '{ { type = "Part", revision = 0 } }', "splits in a cycle", others = [[moontide.event_type "Part" {
        revision = 1, into = { "Put" },
        upcast = { [0] = function() return moontide.split { { type = "Put", revision = 0 } } end } }]] },
  } do
    it("fails the message with: " .. case[2], function()
      local rig = run(case[1], case)
      one_event.failed(rig, case[2])
      assert.same({}, rig.host:read "spec")
    end)
  end

  it("does not run on a payload that is not JSON", function()
    local rig = run "{}"
    rig:append("A", "Put", {}, { revision = 0 })
    rig:query "UPDATE EVENT_STORE SET payload = '{'"
    rig:run()
    assert.matches("^decode: .*an event that is split must be readable", rig:undelivered()[1].reason)
  end)

  it("gives a part of its own type the next revision, and an empty payload by default", function()
    assert.same({ A = { seen = "Put1{}Part0{}" } }, run('{ { type = "Put" }, { type = "Part" } }').host:read "spec")
  end)

  it("has its parts applied once per distinct key, and not for nil", function()
    local rig = run('{ { type = "Put" }, { type = "Part" } }',
      { key = "function(event) return nil, event.type, 1, 1, '1', 1, 1, 1, 1, 1, 1, event.type end" })
    assert.same({ Put = { seen = "Put1{}" }, Part = { seen = "Part0{}" }, ["1"] = { seen = "Put1{}Part0{}" } },
      rig.host:read "spec")
  end)
end)
