-- Relaying in the testing kit, and the rules that need its clock.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local STAGE = [[return { moontide.publisher "out" { to = "kafka:out", retry = { attempts = 2, delay = "1h",
    max_delay = "1h" } },
  moontide.listener "stage" { start = "beginning", on = { Said = function(event, ctx)
    for _ = 1, event.payload.times or 1 do
      ctx:publish("out", event.payload.type, { pad = ("x"):rep(event.payload.size or 0) })
    end
  end } } }]]

local SAGA = [[return { moontide.publisher "out" { to = "kafka:out", retry = { attempts = 1 } },
  moontide.saga "trip" { id = function(event) return event.key end, starts = { "Said" }, steps = {
    { name = "car", to = "out", command = "Book", succeeds = "Booked", timeout = "1h",
      compensate = { command = "Cancel", succeeds = "Cancelled" } } } } }]]

local function types(messages)
  local list = {}
  for index, message in ipairs(messages) do list[index] = message.type end
  return table.concat(list, " ")
end

dialect.each(function(database)
  describe("publishing in the kit", function()
    local rig, host

    local function open(handlers, outbox)
      rig = kit.new { database = database, handlers = handlers, outbox = outbox }
      host = rig.host
    end

    after_each(function() rig:close() end)

    it("relays on request, retries after the delay and expires published rows", function()
      open(STAGE, { relay = true, keep = "1d" })
      rig:append("a", "Said", { type = "A1" })
      rig:append("a", "Said", { type = "A2" })
      rig:append("b", "Said", { type = "B1" })
      host:run()
      assert.same({}, host:sent())
      host:fail_publisher("out", { type = "A1" })
      assert.equal("B1", types(rig:relay()))
      assert.equal("", types(rig:relay()))
      host:advance "2d"
      assert.equal("A1 A2", types(rig:relay()))
      assert.equal("B1 A1 A2", types(host:sent "out"))
      assert.equal("A1 A2", types(host:published()))
      assert.error_matches(function() host:fail_publisher "uot" end, 'no publisher is called "uot"')
    end)

    it("stamps above a received stamp, past a full counter, unless it is far ahead", function()
      open(STAGE, { relay = true })
      local near = (os.time() + 200) * 1000LL * 65536 + 65535
      for _, hlc in ipairs { near, near * 2, -1 } do
        rig:append("a", "Said", { type = "A" }, { metadata = { hlc = hlc } })
      end
      rig:run()
      assert.equal(3, rig:value(("SELECT count(DISTINCT hlc) AS value FROM OUTBOX WHERE hlc - %d BETWEEN 1 AND 9")
        :format(near)))
    end)

    it("stamps above the forze_hlc header that an inbox received, also after a restart", function()
      open(STAGE:gsub("^return {", '%0 moontide.inbox "in" { from = "kafka:in", aggregate = "a" },'), { relay = true })
      local ms = (os.time() + 200) * 1000LL
      assert.equal("stored", host:deliver("in", { body = '{"type":"A"}',
        headers = { id = "m", type = "Said", ce_partitionkey = "k", forze_hlc = ("%015d.00020"):format(ms) } }))
      rig:reopen()
      rig:run()
      assert.equal(1, rig:value(("SELECT count(*) AS value FROM OUTBOX WHERE hlc - %d BETWEEN 21 AND 29")
        :format(ms * 65536)))
    end)

    it("finds messages after a held backlog, and splits large batches #slow", function()
      open(STAGE)
      rig:append("a", "Said", { type = "Held", times = 11000 })
      for index = 1, 3 do rig:append("b", "Said", { type = "B" .. index, size = 900000, times = 4 }) end
      host:fail_publisher("out", { type = "Held" })
      assert.equal("B1 B1 B1 B1 B2 B2 B2 B2 B3 B3 B3 B3", types(rig:relay()))
    end)

    it("cancels a parked command for its compensation, and counts resends", function()
      open(SAGA, { keep = "1d" })
      rig:append("a", "Said", {})
      host:fail_publisher "out"
      assert.equal("", types(rig:relay()))
      host:advance "2h"
      local first = rig:relay()[1]
      assert.same({ "Cancel", 0, "cancelled" }, { first.type, first.resend, host:published()[1].status })
      for resend, pause in ipairs { "2h", "2d" } do
        host:call("consumers.pause", { consumer = "trip" })
        host:advance(pause)
        rig:relay()
        host:call("consumers.resume", { consumer = "trip" })
        local again = rig:relay()[1]
        assert.same({ first.id, resend, "a" }, { again.id, again.resend, again.metadata.saga_id })
      end
      assert.equal("Cancel", types(host:published()))
    end)

    it("maps, filters and keys the events of a route", function()
      open [[return { moontide.publisher "out" { to = "kafka:out" },
        moontide.route "feed" { to = "out", start = "beginning", types = { "Said" }, key = moontide.by "who",
          retry = { attempts = 1 }, on_error = "dead_letter",
          map = function(event) return event.payload.message end } }]]
      rig:append("a", "Other", {})
      rig:append("a", "Said", { who = "x" })
      rig:append("a", "Said", { who = "x", message = { typ = "Typo" } })
      rig:append("a", "Said", { who = "x", message = { type = "Refused" } })
      rig:append("a", "Said", { who = "x", message = { type = "Public", payload = { n = 1 }, revision = 3 } })
      host:fail_publisher("out", { type = "Refused" })
      rig:run()
      assert.equal("Public", types(host:sent()))
      local sent = host:sent()[1]
      assert.same({ "x", { n = 1 }, 3, "/moontide/routes/feed" },
        { sent.key, sent.payload, sent.revision, sent.source })
      assert.matches("unknown field.*typ", host:undelivered()[1].reason)
      assert.matches("^publish: ", host:undelivered()[2].reason)
    end)

    it("commits a route's retry as soon as it is sent, and sends it once", function()
      open [[return { moontide.publisher "out" { to = "kafka:out", retry = { attempts = 2, delay = "200ms" } },
        moontide.route "feed" { to = "out", start = "beginning" } }]]
      rig:append("a", "A1", {})
      rig:append("a", "A2", {})
      host:fail_publisher("out", { type = "A1" })
      rig:run()
      host:advance "500ms"
      rig:run()
      assert.same({}, host:undelivered())
      host:advance "1m"
      rig:run()
      assert.equal("A1 A2", types(host:sent()))
    end)
  end)
end)
