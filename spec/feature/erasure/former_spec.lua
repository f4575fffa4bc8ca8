local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local process = require "spec.support.process"

local name, holders, summary = erasure.name, erasure.holders, erasure.summary

local CARDS = [[add(moontide.projection "cards" { topic = true, %s on = { Paid = function(state) state.paid = true end,
  %s } })]]
local NAMED = [[Named = function(state, event)
  local p = event.payload
  state.name, state.fees, state.phone, state.born = p.name, 12500, p.contact and p.contact.phone, p.born
end]]

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  local function state() return rig:value "SELECT state AS value FROM MOONTIDE_ERASURES" end
  local function cell(column, from, key)
    return rig:value(("SELECT %s AS value FROM %s WHERE read_model_id = '%s'"):format(column, from, key))
  end
  local function write(more) rig:script(erasure.PEOPLE .. more .. "\nreturn all") end
  local function switch()
    process.wait_until(function()
      rig:run_program()
      return rig.app.db:value "SELECT phase FROM MOONTIDE_REBUILDS" == "KEPT"
    end, 60, "the tables are switched")
  end

  it("redacts the table and the topic of a retired projection", function()
    rig = erasure.start(database, CARDS:format("fields = { name = t.text { unique = true } },", NAMED))
    name(rig, "C-1", "Ann")
    name(rig, "C-2", "Bob")
    rig:run()
    erasure.draft(rig, "")
    rig.app:ok("unsubscribe", "cards")
    rig.app.db:execute "CREATE VIEW shown AS SELECT * FROM cards"
    local report = rig.app:json("forget", "C-1")
    rig.app.db:execute "DROP VIEW shown"
    rig:open()
    assert.same({}, holders(rig, "Ann"))
    assert.equal('{"fees":12500,"name":"***"}', cell("state", "cards", "C-1"))
    assert.equal("Bob", cell("name", "cards", "C-2"))
    assert.same({ { "read-models - 1" }, true }, { summary(report.remaining), report.remaining[1].advisory })
    assert.equal("done", state())
  end)

  it("reports a row of a retired table that may be another person's, until the table is dropped", function()
    rig = erasure.start(database, (CARDS:format("", (NAMED:gsub("Named", "Opened"))):gsub("topic = true,", "")))
    name(rig, "C-1", "Ann")
    rig:append("C-2", "Opened", { name = "Ann" })
    rig:run()
    erasure.restart(rig, "")
    rig.app:ok("unsubscribe", "cards")
    rig.app:ok("forget", "C-1")
    assert.matches("in cards %(C%-2%): .* another person's; drop the table", rig.app:ok("forget", "--resume"))
    assert.same({ "partial", '{"fees":12500,"name":"Ann"}' }, { state(), cell("state", "cards", "C-2") })
    rig.app.db:execute "DROP TABLE cards"
    assert.same({ "events Opened 1" }, summary(rig.app:json("forget", "--resume").remaining))
  end)

  it("clears removed columns, and the states that the former code published", function()
    rig = erasure.start(database, CARDS:format("fields = { name = t.text(), phone = t.integer { optional = true } },",
      NAMED))
    for _, customer in ipairs { "C-1", "C-2" } do
      rig:append(customer, "Named", { customer = customer, name = "Ann", contact = { phone = 5550123 } })
      rig:append(customer, "Paid", {})
    end
    rig:run()
    write(CARDS:format("", ""))
    rig.app:ok("rebuild", "cards", "--in-place")
    rig:run_program()
    assert.is_true(rig.app:json("forget", "C-1").complete)
    assert.same({ "***", "Ann" }, { cell("name", "cards", "C-1"), cell("name", "cards", "C-2") })
    rig.app:ok("forget", "C-2")
    assert.same({ {}, {} }, { holders(rig, "Ann"), holders(rig, "5550123") })
  end)

  it("is not complete while a redacted state has other text", function()
    rig = erasure.start(database, CARDS:format("", (NAMED:gsub("12500", "p.name:reverse()"))))
    name(rig, "C-1", "Ann")
    rig:run()
    write(CARDS:format("", ""))
    rig.app:ok("rebuild", "cards", "--in-place")
    rig:run_program()
    for _ = 1, 2 do assert.same({ "topics read-model:cards 1" }, summary(rig.app:json("forget", "C-1").remaining)) end
    assert.equal("done", state())
  end)

  it("redacts the removed fields of a typed event, and a retired type", function()
    local TYPE = [[add(moontide.event_type "%s" { store = "typed", recorded = true,
      fields = { customer = t.text(), %s }, personal = { subject = "customer", erase = { name = "" } } })]]
    rig = erasure.start(database, TYPE:format("Called", "name = t.text(), aliases = t.list(t.text())")
      .. TYPE:format("Faxed", "name = t.text()"))
    rig.host:emit("Called", { customer = "C-1", name = "Ann", aliases = { "Dr Ann" } })
    rig.host:emit("Faxed", { customer = "C-1", name = "Ann" })
    erasure.restart(rig, TYPE:format("Called", "name = t.text()"))
    rig.app:ok("forget", "C-1")
    assert.same({}, holders(rig, "Ann"))
  end)

  it("is done once it has run with the scripts of each subscribed projection", function()
    local OTHER = CARDS:format("", NAMED):gsub("cards", "other")
    rig = erasure.start(database, CARDS:format("", NAMED) .. OTHER)
    name(rig, "C-1", "Ann")
    name(rig, "C-2", "Ann")
    rig:run()
    erasure.draft(rig, OTHER)
    assert.matches("'cards': these scripts do not declare", rig.app:ok("forget", "C-1"))
    erasure.draft(rig, CARDS:format("", NAMED))
    rig.app:ok("forget", "--resume")
    rig:open()
    assert.equal('{"fees":12500,"name":"(erased)"}', cell("state", "cards", "C-1"))
    assert.equal('{"fees":12500,"name":"Ann"}', cell("state", "cards", "C-2"))
    assert.equal("done", state())
  end)

  it("only reports an undeclared table if another application shares the schema", function()
    rig = erasure.start(database, (CARDS:format("", NAMED):gsub("topic = true,", "")))
    name(rig, "C-1", "Ann")
    rig:run()
    erasure.restart(rig, "")
    rig.app:ok("unsubscribe", "cards")
    rig.app.db:execute "CREATE TABLE other_consumers (halt_reason VARCHAR(255))"
    assert.matches("in cards %(C%-1%): the table may be another application's", rig.app:ok("forget", "C-1"))
    assert.same({ "cards" }, holders(rig, "Ann"))
  end)

  it("redacts the version that a side-by-side rebuild replaces, and refuses a rollback to it #wide", function()
    rig = erasure.start(database, CARDS:format("", NAMED))
    name(rig, "C-1", "Ann")
    rig:append("C-1", "Paid", {})
    rig:run()
    write(CARDS:format("", ""))
    rig.app:ok("rebuild", "cards", "--side-by-side")
    assert.matches("kept%-tables 'cards'", rig.app:ok("forget", "C-1"))
    assert.same({}, holders(rig, "Ann"))
    switch()
    write(CARDS:format("", NAMED))
    assert.matches("a subject was forgotten", rig.app:expect(3, "rebuild", "cards", "--rollback").err)
    write(CARDS:format("", ""))
    rig.app:ok("rebuild", "cards", "--finish")
    assert.is_true(rig.app:json("forget", "--resume").complete)
  end)
end)
