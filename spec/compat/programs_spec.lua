-- Applications and command lines written for version 1 keep working.
local application = require "spec.support.application"
local interface = require "spec.compat.interface"
local scenario = require "spec.compat.scenario"

describe("a program of version 1", function()
  for example, count in pairs { bank = 22, orders = 12 } do
    it("passes its specs unchanged: " .. example, function()
      local app = application.new()
      finally(function() app:close() end)
      assert.equal(0, app:exec("cp", "-R", scenario.FIXTURES .. example .. "/.", ".").code)
      assert.equal(0, app:shell('for file in spec/*.lua; do mv "$file" "${file%.lua}_spec.lua"; done').code)
      assert.matches("%f[%d]" .. count .. " successes / 0 failures / 0 errors / 0 pending", app:ok "test")
    end)
  end

  it("finds every subcommand, option and default", function()
    local current, missing = {}, {}
    for _, line in ipairs(interface()) do current[line] = true end
    for line in io.lines(scenario.FIXTURES .. "interface.txt") do
      if not current[line] then missing[#missing + 1] = line end
    end
    assert.same({}, missing)
  end)
end)
