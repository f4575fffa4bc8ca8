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

  it("reports a value of a shared saga that may be either person's, until both are forgotten", function()
    start(saga "state.first = state.first or p.name")
    assert.matches("may be another person's", rig.host:forget("C-2").remaining[1].reason)
    assert.same({ "done", { first = "Ann" } }, { state(), stored("state_json", "SAGA_INSTANCES") })
    rig.host:forget "C-1"
    assert.same({}, erasure.holders(rig, '"Ann"'))
  end)

  it("does not wait for the unfinished work of a namesake", function()
    start [[add(moontide.listener "crm" { start = "beginning", key = moontide.by "shop", on_error = "dead_letter",
      retry = { attempts = 1 }, on = { Named = function(event) error("no " .. event.payload.name) end } })]]
    assert.is_true(rig.host:forget("C-1").complete)
    assert.equal(1, rig.app:count "CONSUMER_UNDELIVERED_MESSAGES WHERE failure_reason LIKE '%no Ann'")
  end)

  it("waits for another person's message that has the subject's value", function()
    start(saga [[state.last, p.after = p.name, state.last
      if p.customer == "C-4" then ctx:publish("mail", "Hello", p) end]])
    assert.same({ "outbox mail 1", "sagas round 1" }, summary(rig.host:forget("C-3").remaining))
    assert.equal("partial", state())
  end)

  it("redacts only the subject's part of a retired row and of its earlier states", function()
    start(shops(VISIT:format "name = p.name"))
    rig:script(erasure.PEOPLE .. "return all")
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
    rig.app:ok("run", "--until-idle")
    assert.same({ "topics read-model:shops 1" }, summary(rig.app:json("forget", "C-3").remaining))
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
