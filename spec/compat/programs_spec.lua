-- Applications and command lines written for a released version keep working.
local application = require "spec.support.application"
local interface = require "spec.compat.interface"
local scenario = require "spec.compat.scenario"

-- A version holds only the files of an example that differ from those of the earlier versions.
local EXAMPLES = {
  { name = "bank", versions = { 1 }, specs = 22 },
  { name = "orders", versions = { 1 }, specs = 12 },
  { name = "delivery", versions = { 2 }, specs = 4 },
  { name = "bank", versions = { 1, 3 }, specs = 22 },
  { name = "orders", versions = { 1, 3 }, specs = 13 },
  { name = "delivery", versions = { 2, 3 }, specs = 4 },
  { name = "courses", versions = { 3 }, specs = 4 },
  { name = "bank", versions = { 1, 3, 4 }, specs = 22 },
  { name = "orders", versions = { 1, 3, 4 }, specs = 13 },
  { name = "delivery", versions = { 2, 3, 4 }, specs = 4 },
  { name = "courses", versions = { 3, 4 }, specs = 4 },
  { name = "orders", versions = { 1, 3, 4, 6 }, specs = 16 },
}

describe("a released program", function()
  for _, example in ipairs(EXAMPLES) do
    local versions, count = example.versions, example.specs
    it(("passes its specs unchanged: %s of version %d"):format(example.name, versions[#versions]), function()
      local app = application.new()
      finally(function() app:close() end)
      for _, version in ipairs(versions) do
        assert.equal(0, app:exec("cp", "-R", scenario.fixture(version, example.name .. "/."), ".").code)
      end
      assert.equal(0, app:shell('for file in spec/*.lua; do mv "$file" "${file%.lua}_spec.lua"; done').code)
      assert.matches("%f[%d]" .. count .. " successes / 0 failures / 0 errors / 0 pending", app:ok "test")
    end)
  end

  it("finds every subcommand, option, default and route", function()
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
