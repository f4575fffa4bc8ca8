-- Tags: #wide
-- An operator's repairs, and the notes of `status`, keep no personal value after an erasure.
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local moontide = require "moontide"

local ORDER = [[add(moontide.publisher "mail" { to = "stdout:" })
local function letter(_, event) return { to = event.payload.name } end
add(moontide.saga "order" { id = function(event) return event.key end, starts = { "Named" },
  on = { Paid = function(saga, event) saga.state.payer = event.payload.name end },
  steps = { { name = "pay", to = "mail", command = "Pay", message = letter, succeeds = "Paid", timeout = "1h",
      pivot = true },
    { name = "thank", to = "mail", command = "Thank", message = letter, retriable = true } } })]]

local BUSY = [[add(moontide.aggregate "list" { apply = {},
  commands = { Join = function(_, args) return moontide.reject("no place for " .. args.name) end } })
add(moontide.listener "lists" { start = "beginning", key = function(event) return event.payload.name end,
  on = { Named = function(event, ctx) ctx:dispatch("list", event.key, "Join", event.payload) end } })]]

local NAME = "Ann Marker"

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  it("erases a replaced command and a confirmation's payload, and keeps the operator's history", function()
    rig = erasure.start(database, ORDER)
    erasure.name(rig, "C-1", NAME)
    rig:run()
    rig.host:call("sagas.retry", { type = "order", id = "C-1", fresh = true })
    rig:run()
    assert.equal(1, rig.app:count "OUTBOX WHERE status = 'cancelled'")
    rig.host:call("sagas.confirm",
      { type = "order", id = "C-1", step = "pay", payload = moontide.json.encode { name = NAME } })
    assert.matches(NAME, erasure.dump(rig).saga_deadlines)
    assert.is_true(rig.host:forget("C-1").partial)
    rig:run()
    rig:relay()
    assert.matches(NAME, erasure.dump(rig).saga_instances)
    assert.same({ false, {} }, { rig.app:json("forget", "--resume").partial, erasure.holders(rig, "Marker") })
    local steps = rig.app:json("sagas", "show", "order", "C-1").steps
    assert.same({ "fresh", "confirm" }, { steps[1].operator[1].action, steps[2].operator[1].action })
  end)

  it("leaves no value in the notes", function()
    rig = erasure.start(database, BUSY)
    for _ = 1, 20 do erasure.name(rig, "C-1", NAME) end
    rig:run_program()
    assert.equal(20, rig.app:json("status").note_counts[1].count)
    assert.same({ false, {} }, { rig.host:forget("C-1").partial, erasure.holders(rig, "Marker") })
  end)

  for kind, correction in pairs { corrected = "{ amount = 5 }", ignored = '"ignore"' } do
    it(("changes only the personal members of an event that is %s"):format(kind), function()
      rig = erasure.start(database)
      rig:append("C-1", "Billed", { customer = "C-1", to = NAME, amount = "five" })
      local id = rig:value "SELECT id AS value FROM EVENT_STORE"
      erasure.deploy(rig, ([[add(moontide.event_type "Billed" { corrections = { ["%s"] = %s },
        personal = { subject = "customer", erase = { to = "" } } })]]):format(id, correction))
      assert.is_true(rig.host:forget("C-1").complete)
      assert.same({ customer = "C-1", to = "", amount = "five" },
        moontide.json.decode(rig:value "SELECT payload AS value FROM EVENT_STORE WHERE event_type = 'Billed'"))
    end)
  end
end)
