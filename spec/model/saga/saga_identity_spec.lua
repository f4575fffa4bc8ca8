-- The command ids and correlation ids of a saga's messages.
local dialect = require "spec.support.dialect"
local json = require("moontide").json
local kit = require "spec.support.kit"

local STEPS = [[
return { moontide.publisher "out" { to = "stdout:" },
  moontide.saga "refill" { id = function(event) return event.key end, starts = { "RanLow" }, restart = true, steps = {
    { name = "pay", to = "out", command = "Pay", timeout = "1m", succeeds = "Paid",
      compensate = { command = "Void", succeeds = "Voided" } },
    { name = "pump", to = "out", command = "Pump", pivot = true } } } }]]

local REQUEST = [[
return { moontide.publisher "out" { to = "stdout:" },
  moontide.saga "refill" { id = function(event) return event.key end, starts = { "RanLow" },
    deadlines = { late = function() end }, on = {
      RanLow = function(saga) saga:request("out", "Pay", {}, { timeout = "1m", deadline = "late" }) end,
      Paid = function(_, _, ctx) ctx:publish("out", "Pump", {}) end } } }]]

local FIRST, OTHER = "0195f3a0-7c1e-7000-8000-00000000000a", "0195f3a0-7c1e-7000-8000-00000000000b"

dialect.each(function(database)
  describe("the correlation id after a reply", function()
    local rig
    after_each(function() rig:close() end)

    local function give(type, metadata) rig:append("T-1", type, {}, { metadata = metadata }) end
    local function start(script)
      rig = kit.start(database, script)
      give("RanLow", { correlation_id = FIRST })
    end
    local function chains()
      local list = {}
      rig:run()
      for i, message in ipairs(rig.host:published()) do list[i] = message.correlation_id end
      return list
    end

    for _, case in ipairs { { "step", STEPS }, { "request", REQUEST } } do
      for _, own in ipairs { false, OTHER } do
        it(("to a %s is that of the %s"):format(case[1], own and "reply, if it has one" or "command"), function()
          start(case[2])
          rig:run()
          give("Paid", { command_id = rig.host:published()[1].id, correlation_id = own or nil })
          assert.same({ FIRST, own or FIRST }, chains())
        end)
      end
    end

    it("is that of the command if the reply's metadata starts with an escaped name", function()
      start(STEPS)
      give("Paid", { ['app "version"'] = "4.2" })
      assert.same({ FIRST, FIRST }, chains())
    end)

    it("is that of a command in the same batch", function()
      start(STEPS)
      give "Paid"
      assert.same({ FIRST, FIRST }, chains())
    end)

    it("is that of the command after the saga has ended", function()
      start(STEPS)
      rig:run()
      rig.host:advance "1m"
      rig:run()
      give "Voided"
      rig:run()
      give "Paid"
      assert.same({ FIRST, FIRST, FIRST }, chains())
    end)

    it("is recovered from the outbox with all its characters, even a NUL", function()
      local id, found = 'a\0b "c"\n\\', {}
      rig = kit.start(database, STEPS)
      give("RanLow", { correlation_id = id })
      rig:run()
      rig.host:advance "1m"
      rig:run()
      give "Voided"
      rig:run()
      give "Paid"
      rig:run()
      for i, row in ipairs(rig:query "SELECT metadata FROM OUTBOX") do
        found[i] = json.decode(row.metadata).correlation_id
      end
      assert.same({ id, id, id }, found)
    end)
  end)
end)

describe("an instance that replaces another", function()
  -- With this installation, both start events give a mark the same 32 bits.
  local function run()
    local rig, ids = kit.start(dialect.sqlite(), STEPS), {}
    rig:query "UPDATE MOONTIDE_SCHEMA SET installed_at = '2026-01-01T00:00:00.000000Z'"
    rig:reopen()
    for _, id in ipairs { "9928eccf-01b6-4ecf-a99b-b450f96b2181", "1f02eb3b-7e71-4e4f-8809-eaf9242863d4" } do
      rig:append("T-1", "RanLow", {}, { id = id })
      rig:run()
      rig:append("T-1", "Paid", {})
      rig:run()
    end
    for i, message in ipairs(rig.host:published()) do ids[i] = message.id end
    rig:close()
    return ids
  end

  it("has its own command ids, which stay when the work is repeated", function()
    local ids = run()
    assert.equal("3f0e4786-8d8b-5aa5-b53f-0e47863bbee9", ids[1]) -- as in 0.5.0
    assert.equal(4, #ids)
    assert.not_equal(ids[1], ids[3])
    assert.same(ids, run())
  end)
end)
