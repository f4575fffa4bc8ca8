-- Applications and command lines written for the last release keep working.
local application = require "spec.support.application"
local interface = require "spec.compat.interface"
local scenario = require "spec.compat.scenario"

local VERSION = scenario.VERSIONS[#scenario.VERSIONS]
local SPECS = { bank = 22, orders = 16, delivery = 4, courses = 4, checkout = 5 } -- by example

describe("a program of the last release", function()
  for name, count in pairs(SPECS) do
    it("passes its specs unchanged: " .. name, function()
      local app = application.new()
      finally(function() app:close() end)
      assert.equal(0, app:exec("cp", "-R", scenario.fixture(VERSION, name .. "/."), ".").code)
      assert.equal(0, app:shell('for file in spec/*.lua; do mv "$file" "${file%.lua}_spec.lua"; done').code)
      assert.matches("%f[%d]" .. count .. " successes / 0 failures / 0 errors / 0 pending", app:ok "test")
    end)
  end

  it("finds every subcommand, option, default and route", function()
    local current, missing = {}, {}
    for _, line in ipairs(interface()) do current[line] = true end
    for line in io.lines(scenario.fixture(VERSION, "interface.txt")) do
      if not current[line] then missing[#missing + 1] = line end
    end
    -- CHANGELOG.md has each of these.
    assert.same({ 'deploy.abandon_after = "none"', "reload.watch = true", "schema.require_safeguards = false" },
      missing)
  end)
end)
