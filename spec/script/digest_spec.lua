-- The digest of what a function reads. spec/compat/digests_spec.lua has the released values.
local digest = require "moontide.declare_digest"
local moontide = require "moontide"

local function inspect(value)
  if type(value) == "table" then return value, debug.getmetatable(value) end
end

describe("a digest", function()
  it("ignores the members that Moontide's modules gain", function()
    local function current() return digest.new(inspect):of { moontide, moontide.date, moontide.sha256 } end
    local before = current()
    finally(function() moontide.version, moontide.a, moontide.money, moontide.date.week = nil, nil, nil, nil end)
    moontide.version, moontide.a, moontide.money, moontide.date.week = "9.0.0", moontide.sha256, {}, print
    assert.equal(before, current())

    before = digest.new(inspect):of { moontide.money }
    moontide.money.round = print
    assert.equal(before, digest.new(inspect):of { moontide.money })
  end)

  it("reads a table once, however many functions of aggregates share it", function()
    local rates, reads, aggregates = { north = { tax = 7 } }, 0, {}
    for i = 1, 2 do
      aggregates[i] = { snapshot_every = 1, types = { "A", "B" },
        handlers = { A = function() end, B = function() end } }
    end
    require("moontide.declare_reach").digest_states(aggregates, {}, function(value)
      if value == rates.north then reads = reads + 1 end
      if type(value) == "function" then return "code", { "rates" }, { rates = rates } end
      return inspect(value)
    end, function() end)
    assert.equal(1, reads)
  end)
end)
