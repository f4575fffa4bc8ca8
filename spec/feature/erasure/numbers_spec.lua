-- Sequences give the same number to unrelated things, so a number alone does not make a row the subject's.
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local moontide = require "moontide"

local MAIL = [[add(moontide.publisher "mail" { to = "stdout:" })
add(moontide.listener "mailer" { start = "beginning", on = { Added = function(event, ctx)
  ctx:publish("mail", "Line", { event.payload.item }, { ordering_key = event.key })
end } })]]

local PACKING = [[add(moontide.saga "packing" { id = function(event) return event.key end, starts = { "Added" },
  on = { Added = function(saga, event)
    saga.state.order, saga.state.item = event.key, event.payload.item
    saga:complete()
  end } })]]

local CHASE = [[local function send(saga, _, ctx) ctx:publish("mail", "Line", { saga.state.name }) end
add(moontide.saga %s id = function(event) return event.key end, starts = { "Named" }, deadlines = { late = send },
  on = { Paid = send, Named = function(saga, event)
    saga.state.name = event.payload.name
    saga:deadline("late", "1m")
  end } })]]

local ID = "00000000-0000-7000-8000-00000000000"

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  local function stream(kind, id, customer, name, item)
    rig.host:append(kind, id, { moontide.event("Named", { customer = customer, name = name }),
      item and moontide.event("Added", { item = item }) })
    rig:run()
    rig:relay()
  end
  local function unclear(report)
    local entries = {}
    for _, entry in ipairs(report.remaining) do entries[#entries + 1] = entry.unclear and entry or nil end
    return erasure.summary(entries)
  end

  for owner, id in pairs { ["the subject"] = "7", ["the subject's order"] = "12" } do
    it("keeps another customer's message whose key is the number of " .. owner, function()
      rig = erasure.start(database, MAIL)
      stream("order", "12", 7, "Brown")
      stream("parcel", id, 8, "Other", "Brown boots")
      local before = erasure.dump(rig).outbox
      assert.same({}, unclear(rig.host:forget "7"))
      assert.equal(before, erasure.dump(rig).outbox)
    end)
  end

  for part, name in pairs { value = "Brown", word = "Ann Brown" } do
    it("keeps a stranger's saga that has only the subject's number and an erased " .. part, function()
      rig = erasure.start(database, PACKING)
      stream("customer", "7", 7, name)
      stream("order", "7", 8, "Other", "Brown boots")
      local before = erasure.dump(rig).saga_instances
      local report = rig.host:forget "7"
      assert.same({ part == "word" and { "sagas packing 1" } or {}, false },
        { erasure.summary(report.remaining), report.partial })
      assert.is_false(rig.host:forget("7", { accept = true }).partial)
      assert.equal(before, erasure.dump(rig).saga_instances)
    end)
  end

  it("empties the rows that stem from the subject's stream, although another stream has its number", function()
    rig = erasure.start(database, MAIL .. PACKING)
    stream("order", "12", 7, "Ann Brown", "a mug for Brown")
    stream("customer", "12", 12, "Other")
    rig.host:forget "7"
    assert.same({ "event_store" }, erasure.holders(rig, "Brown"))
  end)

  for case, renamed in pairs { ["its saga"] = '"chase" {', ["a renamed saga"] = '"dun" { renamed_from = "chase",' } do
    it("empties the messages that " .. case .. " sent for a deadline or for another stream's event", function()
      rig = erasure.start(database, MAIL .. CHASE:format '"chase" {')
      for order, customer in pairs { ["1"] = 2, ["2"] = 1 } do
        stream("order", order, customer, "Ann")
        rig.host:advance(61)
        rig:run()
        rig:relay()
        rig.host:append("payment", order, { moontide.event "Paid" })
      end
      erasure.deploy(rig, MAIL .. CHASE:format(renamed))
      rig:relay()
      rig.host:forget "2"
      local payloads = {}
      for i, row in ipairs(rig.host:query "SELECT payload FROM OUTBOX ORDER BY ordering_key") do
        payloads[i] = row.payload
      end
      assert.same({ "{}", "{}", '["Ann"]', '["Ann"]' }, payloads)
    end)
  end

  it("keeps the digest of another customer's command to an aggregate with the subject's number", function()
    rig = erasure.start(database, [[add(moontide.aggregate "order" { apply = { Named = function() end },
      commands = { Place = function(_, args) return moontide.event("Named", args) end } })]], { strict = true })
    local function place(id, customer, name)
      rig.host:command("order", id, "Place", { customer = customer, name = name }, { id = ID .. id })
    end
    place("1", 2, "Ann")
    place("2", 1, "Bob")
    rig.host:forget "2"
    assert.equal(1, rig.app:count "COMMAND_RESULTS WHERE digest IS NOT NULL")
    assert.error_matches(function() place("2", 1, "Eve") end, "arguments")
  end)

  for place, entry in pairs { key = "saga.state[id] = { name = p.name }",
    member = "saga.state.all = saga.state.all or {}; table.insert(saga.state.all, { buyer = id, name = p.name })" } do
    it("stays open for a shared saga that has the subject's ambiguous number only as a " .. place, function()
      rig = erasure.start(database, ([[add(moontide.saga "round" { id = function() return "all" end,
        starts = { "Named" }, on = { Named = function(saga, event)
          local p, id = event.payload, tostring(event.payload.customer)
          %s
          if id == "8" then saga:complete() end
        end } })]]):format(entry))
      stream("customer", "7", 7, "Ann")
      stream("order", "7", 8, "Ann")
      assert.same({ "sagas round 1" }, unclear(rig.host:forget "7"))
    end)
  end

  describe("a shared read model, in the members of older code,", function()
    local SALES = [[add(moontide.projection "sales" { key = function() return "all" end, topic = true,
      on = { Named = function(state, event)
        local p = event.payload
        state.all = state.all or {}
        table.insert(state.all, { order = event.key, %s })
      end } })]]

    -- Customers 7 and 8 each name an order, and 7 is forgotten.
    local function forget(members, own, other)
      rig = erasure.start(database, SALES:format(members .. "name = p.name"))
      stream("order", own, 7, "Ann")
      stream("order", other, 8, "Ann")
      erasure.deploy(rig, SALES:format(members))
      local partial = rig.host:forget("7").partial
      local all = moontide.json.decode(rig:value "SELECT state AS value FROM sales").all
      return { all[1].name, all[2].name, partial }
    end

    it("keeps the name in a namesake's order that has the subject's number", function()
      assert.same({ "Ann", "Ann", true }, forget("", "12", "7"))
    end)

    it("stays open for the subject's name in a joint order that has the namesake's number", function()
      assert.same({ "Ann", "Ann", true }, forget("", "8", "8"))
    end)

    it("tells the two apart by the customer's member", function()
      assert.same({ "***", "Ann", false }, forget("customer = p.customer, ", "12", "13"))
    end)
  end)

  it("empties a retired saga by its number, if only the subject's stream has that number", function()
    rig = erasure.start(database, PACKING)
    stream("order", "12", 7, "Ann Brown", "a mug for Brown")
    erasure.deploy(rig, "")
    rig.host:forget "7"
    assert.equal("{}", rig:value "SELECT state_json AS value FROM SAGA_INSTANCES")
  end)

  it("redacts the rejection of the subject's stream, but not that of another stream with its number", function()
    rig = erasure.start(database, [[for _, kind in ipairs { "order", "parcel" } do
      add(moontide.aggregate(kind) { apply = { Named = function() end },
        commands = { Ship = function() return moontide.reject(kind .. " for Brown") end } })
    end]])
    for kind, customer in pairs { order = 7, parcel = 8 } do
      stream(kind, "12", customer, "Brown")
      rig.host:command(kind, "12", "Ship", {}, { id = ID .. customer })
    end
    assert.same({}, unclear(rig.host:forget "7"))
    assert.same({ {}, { "command_results" } },
      { erasure.holders(rig, "order for Brown"), erasure.holders(rig, "parcel for Brown") })
  end)
end)
