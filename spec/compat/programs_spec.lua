-- Applications and command lines written for a released version keep working.
local application = require "spec.support.application"
local interface = require "spec.compat.interface"
local scenario = require "spec.compat.scenario"

-- The version, the example and its number of specs. Version 2 has the same bank and orders specs as version 1.
local EXAMPLES = { { 1, "bank", 22 }, { 1, "orders", 12 }, { 2, "delivery", 4 } }

describe("a released program", function()
  for _, case in ipairs(EXAMPLES) do
    local version, example, count = unpack(case)
    it(("passes its specs unchanged: %s of version %d"):format(example, version), function()
      local app = application.new()
      finally(function() app:close() end)
      assert.equal(0, app:exec("cp", "-R", scenario.fixture(version, example .. "/."), ".").code)
      assert.equal(0, app:shell('for file in spec/*.lua; do mv "$file" "${file%.lua}_spec.lua"; done').code)
      assert.matches("%f[%d]" .. count .. " successes / 0 failures / 0 errors / 0 pending", app:ok "test")
    end)
  end

  it("finds every subcommand, option and default", function()
    local current, missing = {}, {}
    for _, line in ipairs(interface()) do current[line] = true end
    for _, version in ipairs(scenario.VERSIONS) do
      for line in io.lines(scenario.fixture(version, "interface.txt")) do
        if not current[line] then missing[#missing + 1] = line end
      end
    end
    assert.same({}, missing)
  end)
end)
