-- Another person may have a value that is erased.
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local json = require("moontide").json

local summary = erasure.summary

local VISIT = "state.visits = state.visits or {}; table.insert(state.visits, { who = p.customer, %s })"

local function saga(body)
  return ([[add(moontide.publisher "mail" { to = "stdout:" })
    add(moontide.saga "round" { id = moontide.by "shop", starts = { "Named" }, on = {
      Named = function(saga, event, ctx) local state, p = saga.state, event.payload; %s end,
      Closed = function(saga) saga:complete() end } })]]):format(body)
end

local function shops(body)
  return ([[add(moontide.projection "shops" { key = moontide.by "shop", topic = true,
    on = { Named = function(state, event) local p = event.payload; %s end } })]]):format(body)
end

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  local function state() return rig:value "SELECT state AS value FROM MOONTIDE_ERASURES" end
  local function stored(column, from)
    return json.decode(rig:value(("SELECT %s AS value FROM %s"):format(column, from)))
  end
  local function visit(customer, name, options)
    rig:append(customer, "Named", { customer = customer, name = name, shop = "S" }, options)
    rig.host:run { failures = true }
  end
  local function start(script)
    rig = erasure.start(database, script)
    for i, name in ipairs { "Ann", "Ann", "Annabel", "Bob" } do visit("C-" .. i, name) end
    rig:append("S", "Closed", { shop = "S" })
    rig.host:run { failures = true }
  end
  local function record(number)
    return stored("payload", "READ_MODEL_CAPTURE_RECORDS ORDER BY topic_position LIMIT 1 OFFSET " .. number - 1)
  end
  local function names(row)
    local list = {}
    for i, item in ipairs(row.visits) do list[i] = item.name or "-" end
    return table.concat(list, " ")
  end

  it("redacts only the subject's part of a shared saga and of its messages", function()
    start(saga(VISIT:format "name = p.name" .. 'if p.customer == "C-2" then ctx:publish("mail", "List", state) end'))
    rig:relay()
    rig.host:forget "C-2"
    assert.equal("Ann *** Annabel Bob", names(stored("state_json", "SAGA_INSTANCES")))
    assert.equal("Ann ***", names(stored("payload", "OUTBOX")))
    assert.equal("done", state())
  end)

  it("reports a value of a shared saga that may be either person's, until its row is deleted", function()
    start(saga "state.first = state.first or p.name")
    assert.matches("may be another person's", rig.host:forget("C-2").remaining[1].reason)
    assert.same({ "partial", { first = "Ann" } }, { state(), stored("state_json", "SAGA_INSTANCES") })
    rig.app.db:execute "DELETE FROM SAGA_INSTANCES"
    assert.is_true(rig.app:json("forget", "--resume").complete)
  end)

  it("finishes with --accept if only unclear entries remain", function()
    start(saga [[state.first = state.first or p.name; ctx:publish("mail", "Hello", p)]])
    rig.host:forget("C-2", { accept = true })
    assert.equal("partial", state())
    rig:relay()
    assert.matches("%(unclear%).* repeat with %-%-accept", rig.app:ok("forget", "--resume"))
    local report = rig.app:json("forget", "--resume", "--accept")
    assert.same({ "done", false, true }, { state(), report.complete, report.remaining[1].unclear })
    assert.same({ first = "Ann" }, stored("state_json", "SAGA_INSTANCES"))
  end)

  it("keeps the parts of people who have no stored event", function()
    start(saga [[if p.customer ~= "C-4" then return end
      state.map = { ["C-4"] = { name = p.name }, G = { name = "Bob" } }
      state.visits = { { who = "C-4", name = p.name }, { who = "G", name = "Bob" } }
      state.guest, state.own = { customer = "G", name = "Bob" }, p.name
      ctx:publish("mail", "Hello", state.guest)]])
    rig:relay()
    assert.same({ "outbox mail 1", "sagas round 1" }, summary(rig.host:forget("C-4").remaining))
    local row = stored("state_json", "SAGA_INSTANCES")
    assert.same({ "***", "Bob", "*** Bob", "Bob", "Bob" },
      { row.map["C-4"].name, row.map.G.name, names(row), row.guest.name, row.own })
    assert.same({ "partial", "Bob" }, { state(), stored("payload", "OUTBOX").name })
  end)

  it("keeps a value that an event without a subject has brought to a saga", function()
    rig = erasure.start(database, (saga(""):gsub("function%(saga%)",
      "function(saga, event) saga.state.clerk = event.payload.clerk;")))
    visit("C-1", "Ann")
    rig:append("S", "Closed", { shop = "S", clerk = "Ann" })
    rig:run()
    assert.is_true(rig.host:forget("C-1").remaining[1].unclear)
    assert.same({ clerk = "Ann" }, stored("state_json", "SAGA_INSTANCES"))
  end)

  for recorded, expected in pairs { [true] = "done", [false] = "partial" } do
    it(("keeps the message of a namesake's %s typed event"):format(recorded and "recorded" or "deleted"), function()
      rig = erasure.start(database, ([[add(moontide.publisher "mail" { to = "stdout:" })
        for name, recorded in pairs { Called = true, Faxed = %s } do
          add(moontide.event_type(name) { store = "typed", recorded = recorded,
            fields = { customer = t.text(), name = t.text() },
            personal = { subject = "customer", erase = { name = "" } } })
          add(moontide.listener(name:lower()) { delivery = "deferred", on = { [name] = function(event, ctx)
            ctx:publish("mail", name, { [name] = event.payload.name }, { ordering_key = event.key })
          end } })
        end]]):format(recorded))
      rig.host:emit("Called", { customer = "C-1", name = "Ann" }, { key = "S" })
      rig.host:emit("Faxed", { customer = "C-2", name = "Ann" }, { key = "S" })
      rig:run()
      rig:relay()
      if not recorded then rig.app.db:execute "DELETE FROM typed_faxed" end -- as the cleanup of finished jobs does
      rig.host:forget "C-1"
      assert.same({ expected, {}, "Ann" }, { state(), stored("payload", "OUTBOX WHERE event_type = 'Called'"),
        stored("payload", "OUTBOX WHERE event_type = 'Faxed'").Faxed })
    end)
  end

  it("reports an earlier state that may be either person's, until it is compacted", function()
    start(shops "state.name = p.name")
    visit("C-5", "Annabel")
    visit("C-6", "Cem")
    rig.app.db:execute [[DELETE FROM READ_MODEL_CAPTURE_RECORDS WHERE topic_position < 4]]
    rig.host:forget "C-3"
    assert.same({ "topics read-model:shops 1" }, summary(rig.app:json("forget", "--resume").remaining))
    assert.equal(1, rig.app:count "READ_MODEL_CAPTURE_RECORDS WHERE payload LIKE '%Annabel%'")
    erasure.compact(rig)
    assert.is_true(rig.app:json("forget", "--resume").complete)
  end)

  it("keeps a namesake's value from a type that the projection no longer reads", function()
    local RATED = [[add(moontide.event_type "Rated" { personal = { subject = "customer", erase = { name = "" } } })]]
    local script = RATED .. shops "state.name = p.name"
    start((script:gsub("on = {", "%0 Rated = function(state, event) state.critic = event.payload.name end,")))
    rig:append("C-5", "Rated", { customer = "C-5", name = "Bob", shop = "S" })
    rig:run()
    rig:script(erasure.PEOPLE .. script .. " return all")
    rig.app:ok("rebuild", "shops")
    rig:run_program()
    rig.app:ok("forget", "C-4")
    assert.equal("Bob", stored("payload", "READ_MODEL_CAPTURE_RECORDS WHERE payload LIKE '%critic%'").critic)
    assert.equal("partial", state())
  end)

  it("does not wait for the unfinished work of a namesake", function()
    start [[add(moontide.listener "crm" { start = "beginning", key = moontide.by "shop", on_error = "dead_letter",
      retry = { attempts = 1 }, on = { Named = function(event) error("no " .. event.payload.name) end } })]]
    assert.is_true(rig.host:forget("C-1").complete)
    assert.equal(1, rig.app:count "CONSUMER_UNDELIVERED_MESSAGES WHERE failure_reason LIKE '%no Ann'")
  end)

  it("stays open for a shared saga's message to another person with a value that only the subject had", function()
    start(saga [[state.last, p.after = p.name, state.last
      if p.customer == "C-4" then ctx:publish("mail", "Hello", p) end]])
    assert.same({ { "outbox mail 1", "sagas round 1" }, "partial" },
      { summary(rig.host:forget("C-3").remaining), state() })
  end)

  it("warns of another person's message with a value that only the subject had", function()
    start [[add(moontide.publisher "mail" { to = "stdout:" })
      add(moontide.listener "offers" { start = "beginning", on = { Named = function(event, ctx)
        if event.key == "C-4" then ctx:publish("mail", "Offer", { item = "Annabel sandals" }) end
      end } })]]
    local report = rig.host:forget "C-3"
    assert.same({ "members Named -", "outbox mail 1" }, summary(report.warnings))
    assert.same({ {}, "done" }, { summary(report.remaining), state() })
  end)

  it("redacts only the subject's part of a retired row and of its earlier states", function()
    start(shops(VISIT:format "name = p.name"))
    erasure.restart(rig, "")
    rig.app:ok("unsubscribe", "shops")
    rig.app:ok("forget", "C-2")
    assert.same({ "Ann *** Annabel Bob", "Ann ***" }, { names(stored("state", "shops")), names(record(2)) })
    assert.equal("done", state())
  end)

  it("reaches the earlier states of a key that the projection no longer has", function()
    start(shops(VISIT:format "name = p.name" .. "; state.last = p.name"))
    rig:script(erasure.PEOPLE .. [[add(moontide.projection "shops" { topic = true, on = { Paid = function() end } })
      return all]])
    rig.app:ok("rebuild", "shops")
    rig:run_program()
    local entry = rig.app:json("forget", "C-3").remaining[1]
    assert.same({ "topics", { "S" }, true }, { entry.place, entry.ids, entry.unclear })
    assert.same({ "partial", "Ann Ann *** Bob" }, { state(), names(record(4)) })
  end)

  it("needs no rebuild for the parts that older code wrote for other people", function()
    start(shops(VISIT:format "name = p.name"))
    erasure.deploy(rig, shops(VISIT:format ""))
    assert.is_true(rig.host:forget("C-2").complete)
    assert.same({ "Ann *** Annabel Bob", "Ann *** Annabel" }, { names(stored("state", "shops")), names(record(3)) })
  end)

  it("keeps a namesake's value in the earlier states of older code", function()
    local BODY = "state.who, state.name = p.customer, p.name; " .. VISIT
    start(shops(BODY:format "name = p.name, fee = 1"))
    erasure.deploy(rig, shops(BODY:format "name = p.name, fee = 2"))
    rig.host:forget "C-2"
    assert.same({ "Ann", "(erased)", "Ann (erased)" }, { record(1).name, record(2).name, names(record(2)) })
  end)

  it("erases the metadata of a state that equals a namesake's compacted state", function()
    rig = erasure.start(database, shops "state.name = p.name")
    for i, name in ipairs { "Ann", "Bob", "Ann" } do visit("C-" .. i, name, { metadata = { ip = "10.0.0." .. i } }) end
    rig.app.db:execute "DELETE FROM READ_MODEL_CAPTURE_RECORDS WHERE topic_position < 3"
    rig.host:forget "C-3"
    assert.same({}, erasure.holders(rig, "10.0.0.3"))
  end)
end)
