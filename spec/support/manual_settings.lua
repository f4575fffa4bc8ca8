-- A case for a configuration file of the manual. `moontide check` loads it without connecting to anything.
local assert = require "luassert"
local json = require("moontide").json
local manual = require "spec.support.manual"

local SCRIPT = 'return moontide.event_type "Unused" {}'

-- The file must set exactly the expected keys. `script` names the example that uses them.
return function(expected, env, script)
  return function(case, code)
    local app = case:folder { ["moontide.conf.lua"] = code, ["partner-ca.pem"] = "",
      ["handlers/example.lua"] = manual.script(script and manual.code(script) or SCRIPT) }
    local report, found = json.decode(manual.succeeds(app:moontide("check", "--json", { env = env }))), {}
    for key, setting in pairs(report.configuration) do
      if setting.origin == "moontide.conf.lua" then found[key] = setting.value end
    end
    assert.same(expected, found)
  end
end
