-- moontide.by reads its key from the JSON text. A wrapped copy decodes the payload, and both must agree.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local SCRIPT = [[
  local by = moontide.by "k"
  local function note(state, event) state.total = (state.total or "") .. event.position .. " " end
  local function list(name, key)
    return moontide.projection(name) { key = key, retry = { attempts = 1 }, on_error = "dead_letter",
      on = { Put = note, Old = note } }
  end
  return { list("scanned", by), list("decoded", function(event) return by(event) end),
    moontide.event_type "Old" { revision = 1, upcast = { [0] = function(payload) payload.k = "upcast" end } } }]]

local PAYLOADS = {
  '{"k":"a"}', '{ "x" : { } , "k" : "a" }', '{"k":"a","k":"b"}', '{"k":"a","k":["b","c"]}', '{"k":"a","\\u006b":"d"}',
  '{"x":{"k":"inner"},"k":"a","y":[{"k":"inner"}]}', '{"x":{"k":"inner"}}', '{"x":"k","kk":"e","":1}', '["k","a"]',
  '{"k":"a\\nb"}', '{"k":"\\u0061"}', '{"k":"ä"}', '{"k":""}', '{"x":"\\"k\\":","k":"a"}', '{"k":null}', '{"k":true}',
  '{"k":{}}', '{"k":0}', '{"k":-0}', '{"k":-7}', '{"k":7}', '{"k":7.0}', '{"k":7.5}', '{"k":7e1}',
  '{"k":9007199254740993}', '{"k":9223372036854775808}', '{"k":"a","x":[9223372036854775808]}', '{"k":"a","x":1e999}',
  '{"k":"' .. ("x"):rep(255) .. '"}', '{"k":"' .. ("x"):rep(256) .. '"}', '{"k":"' .. ("ä"):rep(255) .. '"}',
  '{"k":"a","x":' .. ("["):rep(20) .. ("]"):rep(20) .. "}", "{}", '{"k":9007199254740992}',
}

dialect.each(function(database)
  it("moontide.by gives the keys and failures of a decoded payload", function()
    local rig = kit.start(database, SCRIPT, { partitions = 1 })
    finally(function() rig:close() end)
    local events = { { type = "Old", revision = 0, payload = '{"k":"stored"}' } }
    for i, payload in ipairs(PAYLOADS) do events[i + 1] = { type = "Put", payload = payload } end
    rig.app:append(events)
    rig:run()
    assert.same(rig:totals "decoded", rig:totals "scanned")
    local function failures(name)
      local list = {}
      for i, row in ipairs(rig:undelivered(name)) do list[i] = row.position .. row.reason:gsub("%S+%.lua:%d+", "") end
      return list
    end
    assert.same(failures "decoded", failures "scanned")
    assert.equal("1 ", rig:totals "scanned".upcast)
    assert.equal("4 5 ", rig:totals "scanned".b)
  end)
end)
