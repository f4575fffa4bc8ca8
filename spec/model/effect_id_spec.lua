-- One cause, one id: work that a failover has lost gets the same ids when it is done again.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local SCRIPT = [[
local moontide = require "moontide"
return {
  moontide.publisher "out" { to = "stdout:" },
  moontide.event_type "Due" { store = "typed", fields = { n = moontide.types.integer() } },
  moontide.listener "mail" { start = "beginning", on = { Placed = function(_, ctx)
    if moontide.config.extra then ctx:publish("out", "Extra") end
    for n = 1, 2 do
      ctx:publish("out", "Mail", { n = n })
      ctx:emit("Due", { n = n })
    end
  end } },
  moontide.listener "charge" { delivery = "deferred", on = { Due = function(event, ctx)
    ctx:publish("out", "Charge", { n = event.payload.n, key = ctx.delivery_id })
  end } },
  moontide.saga "watch" { id = function() return { "a", "b" } end, starts = { "Placed" }, restart = false,
    on = { Placed = function(saga)
      saga:deadline("now", 0)
      saga:request("out", "Ask", { id = saga.id }, { timeout = "1h", deadline = "now" })
    end },
    deadlines = { now = function(saga, _, ctx) ctx:publish("out", "Late", { id = saga.id }) end } },
  moontide.saga "pay" { id = function(event) return event.key end, starts = { "Placed" }, restart = false,
    steps = { { name = "pay", to = "out", command = "Pay", succeeds = "Paid", timeout = "1h", pivot = true } } },
}]]
local EVENT = { type = "Placed", id = "0195f3a0-7c1e-7000-8000-00000000000a" }

describe("the ids that receivers see", function()
  local app

  local function open()
    local made = application.new { database = dialect.sqlite(), handlers = { ["a.lua"] = SCRIPT } }
    made:ok("run", "--until-idle")
    made:append { EVENT }
    return made
  end
  -- Returns the ids by message, and their number.
  local function sent(from)
    local ids, count = {}, 0
    from:ok("run", "--until-idle")
    local rows = from.db:query "SELECT event_type, payload, event_id FROM OUTBOX WHERE event_type <> 'Extra'"
    for _, row in ipairs(rows) do
      ids[row.event_id], count = row.event_type .. row.payload, count + 1
    end
    return ids, count
  end
  local function assert_new(before, after)
    for id, message in pairs(after) do assert.is_nil(before[id], message) end
  end

  before_each(function() app = open() end)
  after_each(function() app:close() end)

  it("are the same after a restore, even if a handler takes another branch", function()
    app.db:execute(("VACUUM INTO '%s'"):format(app:file "copy.db"))
    local first, count = sent(app)
    assert.equal(9, count)
    assert.equal(0, app:shell("rm -f moontide.db-wal moontide.db-shm && mv copy.db moontide.db").code)
    app:configure "batch = 1, app = { extra = true }"
    assert.same(first, (sent(app)))
  end)

  it("are the same for the events of handlers and of a repeated command", function()
    app:write("handlers/b.lua", [[local m = require "moontide"
      local function tell(event, ctx) ctx:publish("out", event.type, { key = event.key, id = ctx.delivery_id }) end
      return { m.aggregate "bill" { apply = { Billed = function() end },
          commands = { make = function() return { m.event "Billed", m.event "Billed" } end } },
        m.listener "chain" { start = "beginning", source = { "event-store", "event-capture" }, on = {
          Placed = function(_, ctx)
            for _ = 1, 2 do
              ctx:dispatch("bill", "own", "make")
              ctx:emit("Noted", {}, { key = "k" })
            end
          end, Billed = tell, Noted = tell } } }]])
    local function work()
      app:ok("command", "bill", "client", "make", "--id", "0195f3a0-7c1e-7000-8000-00000000000b")
      return sent(app)
    end
    app.db:execute(("VACUUM INTO '%s'"):format(app:file "copy.db"))
    local first, count = work()
    assert.equal(9 + 8, count)
    assert.equal(0, app:shell("rm -f moontide.db-wal moontide.db-shm && mv copy.db moontide.db").code)
    app:configure "batch = 1"
    assert.same(first, (work()))
  end)

  describe("as the delivery id of a caused event", function()
    -- The events' ids end in the tail of a cause. The expected ids are those of 0.5.0.
    local function delivery_id(event_id)
      app:write("handlers/b.lua", [[return require("moontide").listener "call" { start = "beginning",
        on = { Granted = function(_, ctx) ctx:publish("out", "Key", { ctx.delivery_id }) end } }]])
      app:append { { type = "Granted", id = event_id, metadata = '{"causation_id":"request"}' } }
      app:ok("run", "--until-idle")
      return app.db:query "SELECT payload FROM OUTBOX WHERE event_type = 'Key'"[1].payload:match "[%x-]+"
    end
    local function upgrade() app.db:execute "DELETE FROM MOONTIDE_STATE WHERE name = 'moontide:causes'" end

    it("stay if 0.5.0 wrote the event", function()
      assert.equal("59b1ba8d-cc94-8836-850c-3869098f0a38", delivery_id "0195f3a0-7c1e-7000-8012-3456789abca5")
    end)

    it("stay for an event from before an upgrade", function()
      upgrade()
      assert.equal("cf80c45b-5704-8c9d-bc7d-962fd1add3b2", delivery_id "0195f3a0-7c1e-7c00-8012-3456789abca5")
    end)

    it("derive from the cause long after an upgrade", function()
      upgrade()
      assert.not_equal("70ee6250-5978-854e-b285-28d46af50a0d", delivery_id "0f95f3a0-7c1e-7c00-8012-3456789abca5")
    end)
  end)

  it("differ between installations", function()
    local other = open()
    finally(function() other:close() end)
    assert_new(sent(app), (sent(other)))
  end)

  for name, replay in pairs {
    ["a backward seek"] = function()
      app:ok("pause", "mail")
      app:ok("seek", "mail", "0")
      app:ok("resume", "mail")
    end,
    ["unsubscribing"] = function() app:ok("unsubscribe", "mail", "--force") end,
  } do
    it("are new after " .. name, function()
      local first = sent(app)
      app.db:execute "DELETE FROM OUTBOX"
      replay()
      local second, count = sent(app)
      assert.equal(4, count)
      assert_new(first, second)
    end)
  end

  it("are new if a checkpoint was moved back by hand", function()
    sent(app)
    app.db:execute [[UPDATE CONSUMER_CHECKPOINTS SET position = 0
      WHERE consumer_id IN (SELECT id FROM CONSUMERS WHERE consumer_name = 'mail')]]
    assert.equal(13, select(2, sent(app)))
  end)
end)

it("a running host adopts a name of the installation that was stored while it was paused", function()
  local function delivery_id(name)
    local rig = kit.start(dialect.sqlite(), [[return moontide.listener "call" { start = "beginning", on = {
      Woken = function() end, Granted = function(_, ctx) ctx:emit("Key", { ctx.delivery_id }) end } }]])
    if name then rig:query("INSERT INTO MOONTIDE_STATE VALUES ('installation', '', '00000001', ?)", "0 " .. name) end
    rig.host:advance "3m"
    rig:append("A", "Woken", {})
    rig:run()
    rig:append("A", "Granted", {}, { id = EVENT.id })
    rig:run()
    local id = rig.host:emitted "Key"[1].payload[1]
    rig:close()
    return id
  end
  assert.equal(delivery_id(), delivery_id())
  assert.not_equal(delivery_id(), delivery_id "other")
end)
