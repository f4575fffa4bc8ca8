local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"

local holders, summary = erasure.holders, erasure.summary

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  local function shop(body, key)
    return ([[add(moontide.projection "shops" { key = %s, topic = true, initial = function() return { fees = 0 } end,
      on = { Named = function(state, event) local p = event.payload; %s end } })]]):format(
      key or 'moontide.by "shop"', body)
  end
  local function order(customer, name, options)
    rig:append(customer, "Named", { customer = customer, name = name, shop = "S", agent = "Kim" }, options)
    rig:run()
  end
  local function topic(column)
    local states = {}
    for i, row in ipairs(rig.host:query [[SELECT payload, metadata FROM READ_MODEL_CAPTURE_RECORDS
      WHERE topic = 'shops' ORDER BY topic_position]]) do states[i] = row[column or "payload"] end
    return states
  end

  it("writes only the members that depend on an erased value", function()
    rig = erasure.start(database, shop "state.fees = state.fees + 100; state[p.customer] = p.name:upper()")
    order("C-1", "Ann")
    erasure.deploy(rig, shop "state.fees = state.fees + 250; state[p.customer] = p.name:upper()")
    order("C-2", "Bob")
    assert.is_true(rig.host:forget("C-1").complete)
    assert.same({ fees = 350, ["C-1"] = "(ERASED)", ["C-2"] = "BOB" }, rig.host:read("shops", "S"))
    assert.equal('{"C-1":"(ERASED)","fees":100}', topic()[1])
    assert.same({}, holders(rig, "ANN"))
  end)

  it("keeps other people's members in the earlier states of a shared row", function()
    rig = erasure.start(database, shop "state[p.customer] = p.name:upper()")
    order("C-2", "Bob")
    order("C-1", "Ann")
    erasure.deploy(rig, shop "state.fees = 1")
    order("C-3", "Cem")
    rig.host:forget "C-1"
    assert.same({ '{"C-2":"BOB","fees":0}', '{"C-1":"***","C-2":"BOB","fees":0}' }, { topic()[1], topic()[2] })
  end)

  it("keeps and reports the text of an earlier state that the code does not explain", function()
    rig = erasure.start(database, shop 'state.name, state.tier = p.name, "gold"')
    order("C-1", "Ann")
    erasure.deploy(rig, shop 'state.name, state.tier = p.name, "silver"')
    order("C-1", "Ann Lee")
    assert.same({ "topics read-model:shops 1" }, summary(rig.host:forget("C-1").remaining))
    assert.equal('{"fees":0,"name":"(erased)","tier":"gold"}', topic()[1])
    assert.is_false(rig.app:json("forget", "--resume").complete)
    erasure.compact(rig)
    assert.is_true(rig.app:json("forget", "--resume").complete)
  end)

  it("keeps the totals of a reader that retracts states of older code", function()
    local READER = [[local function count(by) return function(total) total.n = total.n + by end end
      add(moontide.projection "agents" { source = "read-model:shops", key = function(e) return e.payload.agent end,
        initial = function() return { n = 0 } end,
        on = { ["read-model.Changed"] = count(1), ["read-model.Retracted"] = count(-1) } })]]
    rig = erasure.start(database, shop "state.name, state.agent = p.name, p.agent" .. READER)
    order("C-1", "Ann")
    erasure.deploy(rig, shop "state.name, state.agent = p.name, p.agent:lower()" .. READER)
    rig.host:forget "C-1"
    rig:run()
    assert.same({ n = 1 }, rig.host:read("agents", "Kim"))
    assert.is_nil(rig.host:read("agents", "kim"))
    assert.same({}, holders(rig, "Ann"))
  end)

  it("redacts a member that the code no longer writes, but no member name", function()
    rig = erasure.start(database, shop 'state.greeting, state.all = "Dear " .. p.name, { p.name, "Zed" }')
    order("C-1", "greeting")
    erasure.deploy(rig, shop "")
    rig.host:forget "C-1"
    assert.same({ fees = 0, greeting = "Dear ***", all = { "***", "Zed" } }, rig.host:read("shops", "S"))
  end)

  it("reports a member of older code that may be another person's, until its key is rebuilt #slow", function()
    rig = erasure.start(database, shop "state[p.customer:lower()] = p.name")
    order("C-1", "Ann")
    order("C-2", "Ann")
    erasure.deploy(rig, shop "")
    for _ = 1, 2 do
      assert.same({ "read-models shops 1", "topics read-model:shops 1" }, summary(rig.host:forget("C-1").remaining))
    end
    assert.equal("Ann", rig.host:read("shops", "S")["c-2"])
    rig.app:ok("rebuild", "shops", "--key", "S")
    assert.same({ "topics read-model:shops 1" }, summary(rig.app:json("forget", "--resume").remaining))
    erasure.compact(rig)
    assert.is_true(rig.app:json("forget", "--resume").complete)
  end)

  it("reports a transformed value that the code no longer writes, until its key is rebuilt #slow", function()
    rig = erasure.start(database, shop "state.label = p.name:reverse()")
    order("C-1", "Ann")
    erasure.deploy(rig, shop "")
    assert.same({ "read-models shops 1" }, summary(rig.host:forget("C-1").remaining))
    assert.is_false(rig.app:json("forget", "--resume").complete)
    rig.app:ok("rebuild", "shops", "--key", "S")
    assert.same({ "topics read-model:shops 1" }, summary(rig.app:json("forget", "--resume").remaining))
    erasure.compact(rig)
    assert.is_true(rig.app:json("forget", "--resume").complete)
    assert.same({}, holders(rig, "nnA"))
  end)

  it("does not suspect an erased row after a later change of the code", function()
    rig = erasure.start(database, shop "state.label, state.agent = p.name:upper(), p.agent")
    order("C-1", "Ann")
    rig.host:forget "C-1"
    erasure.deploy(rig, shop "")
    local report = rig.host:forget "C-1"
    assert.same({ {}, {} }, { report.erased, report.remaining })
  end)

  it("erases or reports the rows that a run with other scripts has missed", function()
    local LABELS = 'add(moontide.projection "labels" { on = { Named = function(s, e) s.name = e.payload.name end } })'
    local scripts = LABELS .. shop "state.fees = #p.name"
    rig = erasure.start(database, scripts)
    order("C-1", "Ann")
    erasure.deploy(rig, "")
    rig.host:forget "C-1"
    erasure.deploy(rig, scripts)
    assert.same({ "read-models shops 1" }, summary(rig.host:forget("C-1").remaining))
    assert.same({}, holders(rig, "Ann"))
  end)

  it("reports the rows of a forced request that does not list its projections #slow", function()
    rig = erasure.start(database, 'add(moontide.projection "labels" { on = {'
      .. 'Named = function(s, e) s.name = assert(e.payload.name:match "^%a.*") end } })')
    order("C-1", "Ann")
    rig.app:expect(1, "forget", "C-1", "--force")
    rig.app.db:execute "UPDATE MOONTIDE_ERASURES SET copies = ''" -- as 0.3.0 leaves it
    erasure.deploy(rig, 'add(moontide.projection "labels" { on = {'
      .. "Named = function(s, e) s.name = e.payload.name end } })")
    assert.same({ "read-models labels 1" }, summary(rig.app:json("forget", "--resume").remaining))
    rig.app:ok("rebuild", "labels", "--key", "C-1")
    assert.is_true(rig.app:json("forget", "--resume").complete)
    assert.same({}, holders(rig, "Ann"))
  end)

  it("keeps another person's equal state and metadata in the topic", function()
    rig = erasure.start(database, shop "state.last = p.name")
    local orders = { { "C-2", "Ann" }, { "C-3", "Cyd" }, { "C-1", "Ann" }, { "C-3", "Cyd" }, { "C-2", "Ann" } }
    for _, line in ipairs(orders) do
      order(line[1], line[2], { metadata = { ip = "10.0.0.1" } })
    end
    rig.host:forget "C-1"
    local states, metadata = topic(), topic "metadata"
    for i, last in ipairs { "Ann", "Cyd", "(erased)", "Cyd", "Ann" } do
      assert.equal(('{"fees":0,"last":"%s"}'):format(last), states[i])
      assert.equal(i ~= 3, metadata[i]:find "10.0.0.1" ~= nil)
    end
  end)

  it("refuses a member that mixes the value with data that the code computes differently #slow", function()
    rig = erasure.start(database, shop "state.fees = state.fees + #p.name")
    order("C-1", "Ann")
    erasure.deploy(rig, shop "state.fees = state.fees + 2 * #p.name")
    assert.matches("'shops': the member 'fees' of a row depends", rig.app:expect(3, "forget", "C-1").out)
    rig.app:expect(1, "forget", "C-1", "--force")
    assert.same({ "read-models shops 1" }, summary(rig.app:json("forget", "--resume").remaining))
    assert.same({ fees = 3 }, rig.host:read("shops", "S"))
    rig.app:ok("rebuild", "shops")
    rig.app:ok("run", "--until-idle")
    assert.is_true(rig.app:json("forget", "--resume").complete)
  end)

  it("finishes a forced erasure once the handler accepts the replacement #slow", function()
    rig = erasure.start(database, shop 'state.name = assert(p.name:match "^%a.*")')
    order("C-1", "Ann")
    rig.app:expect(1, "forget", "C-1", "--force")
    erasure.deploy(rig, shop "state.name = p.name")
    assert.is_true(rig.app:json("forget", "--resume").complete)
    assert.same({ fees = 0, name = "(erased)" }, rig.host:read("shops", "S"))
    assert.same({}, holders(rig, "Ann"))
  end)
end)
