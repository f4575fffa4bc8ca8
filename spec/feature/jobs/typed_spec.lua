-- Typed events: declarations, validation, and the round trip through their tables.
-- Tags: #asan
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"
local moontide = require "moontide"
local seeded = require "spec.support.seeded"

local SCALARS = {
  { "t.text(", "", "a'b\"\\ ü😀 ", ("long"):rep(200) },
  { "t.integer(", 0, -1, 2 ^ 53, 9223372036854775807LL, -9223372036854775807LL },
  { "t.double(", 0.1, -1.7976931348623157e308, 2.2250738585072014e-308, 1 / 3, 12345678901234568, 3 },
  { "t.decimal(18, 4, ", "0.0000", "-0.0007", "99999999999999.9999", "12.5000" },
  { "t.boolean(", true, false },
  { "t.date(", "0001-01-01", "2024-02-29", "9999-12-31" },
  { "t.time(", "00:00:00", "23:59:59.999999999", "12:00:00.5", "12:00:00.000000001" },
  { "t.timestamp(", "1969-12-31T23:59:59.999999999Z", "2025-03-01T08:00:00.000000Z", "9999-12-31T00:00:00.000000010Z" },
  { "t.uuid(", "00000000-0000-0000-0000-000000000000", "0190c9d2-7b7e-7cc3-98c4-dc0c0c07398f" },
  { "t.enum({ 'a', 'A ' }, ", "a", "A " },
  { "t.bytes(", "", "AP8A", "/w==" },
}

-- Returns a random type as source, and a generator of its values.
local function random_type(draw, depth, kind)
  local source, generate
  kind = kind or depth > 0 and draw(4) > 1 and #SCALARS + draw(3) or draw(#SCALARS)
  if SCALARS[kind] then
    source, generate = SCALARS[kind][1], function() return SCALARS[kind][1 + draw(#SCALARS[kind] - 1)] end
  elseif kind == #SCALARS + 1 then
    local a, make_a = random_type(draw, depth - 1)
    local b, make_b = random_type(draw, depth - 1)
    source = ("t.record({ a = %s, b = %s }, "):format(a, b)
    generate = function() return { a = make_a(), b = make_b() } end
  else
    local is_set, item, make = kind == #SCALARS + 2, random_type(draw, depth - 1)
    source = ("t.%s(%s, "):format(is_set and "set" or "list", item)
    generate = function()
      local list, seen = moontide.array(), {}
      for _ = 2, draw(5) do
        local value = make()
        if value == nil then value = moontide.null end
        if not (is_set and seen[moontide.json.encode(value)]) then list[#list + 1] = value end
        seen[moontide.json.encode(value)] = true
      end
      return list
    end
  end
  local optional = draw(2) == 1
  return ("%s{ optional = %s })"):format(source, optional), function()
    if optional and draw(4) == 1 then return nil end
    return generate()
  end
end

local ID = "0190c9d2-7b7e-7cc3-98c4-dc0c0c07398f"
local ORDER = [[moontide.event_type "shop.OrderPlaced" { store = "typed", recorded = true, fields = {
  shipTo = t.record({ city = t.text() }, { optional = true }), codes = t.set(t.decimal(4, 2), { optional = true }),
  items = t.list(t.record { count = t.integer() }) } }]]

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  it("delivers random payloads unchanged (seed " .. seeded.seed .. ")", function()
    local draw, fields, makers, sent = seeded.new(), {}, {}, {}
    for i = 1, #SCALARS + 9 do
      fields[i], makers["f" .. i] = random_type(draw, 3, SCALARS[i] and i)
      fields[i] = ("f%d = %s"):format(i, fields[i])
    end
    rig = jobs.rig(database, ([[moontide.event_type "E" { store = "typed", fields = { %s } },
      moontide.listener "echo" { delivery = "deferred", on = { E = function(event, ctx)
        ctx:emit("Echo", { event.payload, event.occurred_at, event.metadata, event.key })
      end } }]]):format(table.concat(fields, ",\n")))
    for n = 1, 60 do
      local payload, at = {}, ("2025-03-01T08:00:00.123456%03dZ"):format(n)
      for i = 1, #fields do payload["f" .. i] = makers["f" .. i]() end
      rig.host:emit("E", payload, { occurred_at = at, metadata = { tenant = n }, key = "k" .. n })
      sent[n] = moontide.json.encode { payload, at, { tenant = n }, "k" .. n }
    end
    rig.host:run()
    local echoes = rig.host:emitted "Echo"
    for n, text in ipairs(sent) do assert.equal(text, moontide.json.encode(echoes[n].payload)) end
  end)

  it("stores a recorded event in columns, without a job", function()
    rig = jobs.rig(database, ORDER .. ', typed "Unheard"', { schema = { prefix = "p_" } })
    rig.host:emit("shop.OrderPlaced", { shipTo = { city = "Oslo" }, items = { { count = 7 }, { count = 2 } } })
    rig.host:emit("shop.OrderPlaced", { items = {} })
    rig.say("a", "Unheard")
    assert.equal(1, rig.count "p_typed_shop_order_placed WHERE ship_to_present AND ship_to_city = 'Oslo'")
    assert.same({ { item_count = 7 }, { item_count = 2 } },
      rig:query "SELECT item_count FROM p_typed_shop_order_placed_items ORDER BY event_item")
    assert.same({ 0, {} }, { rig.count "p_MOONTIDE_JOBS", rig.host:emitted() })
    assert.error_matches(function() rig.count "p_typed_unheard" end, "p_typed_unheard")
  end)

  it("refuses an invalid payload with its path, and stores nothing of the batch", function()
    rig = jobs.rig(database, ORDER)
    for payload, message in pairs {
      ['{"items":[{"count":1},{"count":1.5}]}'] = "payload.items[2].count: expected integer, got 1.5",
      ['{"items":[{"count":-9223372036854775809}]}'] = "payload.items[1].count: expected integer",
      ['{"items":[],"shipTo":{}}'] = "payload.shipTo.city: missing",
      ['{"items":[],"shipTo":{"city":"\\u0000"}}'] = "payload.shipTo.city: expected UTF-8 text without NUL",
      ['{"items":[],"codes":["1.5","1.50"]}'] = "payload.codes[2] duplicates item 1",
      ['{"itmes":[]}'] = 'payload has no field itmes; did you mean "items"',
      ["[]"] = "payload: expected an object",
    } do
      local line = '{"type":"shop.OrderPlaced","payload":%s}\n'
      local result = rig.app:moontide("emit",
        { stdin = '{"type":"Plain","payload":1}\n' .. line:format '{"items":[]}' .. line:format(payload) })
      assert.matches(message, result.err, 1, true)
      assert.matches("input:3:", result.err)
    end
    assert.same({ 0, {} }, { rig.count "typed_shop_order_placed", rig.host:emitted() })
    assert.error_matches(function() rig:append("A", "shop.OrderPlaced", { items = {} }) end, "is a typed event")
  end)

  it("accepts an id again only with the same data, and delivers it once", function()
    rig = jobs.rig(database, ([[typed "Said", typed "Twice", listen("now", { delivery = "sync" }), listen("later", {}),
      listen("twice", { type = "Twice" }, function(_, ctx)
        for _ = 1, 2 do ctx:emit("Said", { n = "a" }, { id = %q }) end
      end)]]):format(ID))
    rig.say("x y", "Twice")
    rig.host:run()
    assert.is_true(rig.host:emit("Said", { n = "a" }, { id = ID }).repeated)
    assert.error_matches(function() rig.host:emit("Said", { n = "b" }, { id = ID }) end, "different data")
    rig.host:run()
    assert.same({ "a", "a" }, { rig.noted "now", rig.noted "later" })
  end)

  it("stores fields with reserved, long and non-ASCII names", function()
    local long = ("long"):rep(16)
    rig = jobs.rig(database, ([[typed("Один", true), typed("Пять", true),
      moontide.event_type "Said" { store = "typed", fields = { eventId = t.text(), occurred_at = t.timestamp(),
        xmin = t.double(), db_row_id = t.integer(), ["2fa"] = t.boolean(), ["имя"] = t.text(), ["код"] = t.text(),
        pupil = t.record { present = t.boolean() }, LONG1 = t.list(t.list(t.date())), LONG2 = t.set(t.text()) } },
      listen("l", {})]]):gsub("LONG", long), { schema = { prefix = "p_" } })
    local payload = { eventId = "concert", occurred_at = "0000-01-01T00:00:00.000000001Z", xmin = 0.5, db_row_id = 1,
      ["2fa"] = true, ["имя"] = "a", ["код"] = "b", pupil = { present = false },
      [long .. 1] = { { "2025-03-01" } }, [long .. 2] = { "x" } }
    if database.name == "hsqldb" then
      assert.error_matches(function() rig.host:emit("Said", payload) end, "its calendar lacks that day")
      payload.occurred_at = "0001-01-01T00:00:00.000000001Z"
    end
    rig.host:emit("Said", payload)
    assert.same(payload, rig.host:jobs()[1].payload)
    assert.equal(1, rig.count [[p_typed_said WHERE field_event_id = 'concert' AND "_9155d183" = 'a']])
    payload[long .. 1][1][1] = "0000-01-01"
    assert.error_matches(function() rig.host:emit("Said", payload) end, "long1[1][1]: expected a date", 1, true)
  end)

  it("lists stored events on the command line and in specs", function()
    rig = jobs.rig(database, 'typed("Said", true), typed "Unheard"')
    assert.same({}, rig.host:emitted "Said")
    rig.say "a1"
    assert.emitted(rig.host, "Said", { key = "a", payload = { n = "a1" }, count = 1 })
    assert.error_matches(function() rig.host:emitted "Unheard" end, "not stored")
    rig.app:moontide("emit", { stdin = ('{"type":"Said","payload":{"n":"b"}}\n'):rep(1000) })
    assert.equal(1001, #rig.host:emitted "Said")
    assert.is_true(rig.host:call("jobs.events", { type = "Said", limit = 1000 }).more)
    assert.same({}, rig.host:call("jobs.events", { type = "Said", since = "2999-01-01T00:00:00Z" }).events)
    assert.matches('{"n":"a1"}\n$', rig.app:ok("jobs", "events", "--type", "Said", "--limit", "1"))
  end)

  it("offers a migration that keeps the values of a renamed field", function()
    local script = 'moontide.event_type "E" { store = "typed", recorded = true, fields = { %s = t.integer() } }'
    rig = jobs.rig(database, script:format "cents")
    rig.host:emit("E", { cents = 7 })
    assert.error_matches(function() rig.declare(script:format "amount") end, "jobs migration")
    rig.app.db:execute((assert(rig.app:ok("jobs", "migration"):match "%-%- (ALTER [^\n]* RENAME [^\n]*)")))
    rig.declare(script:format "amount")
    assert.equal(1, rig.count "typed_e WHERE amount = 7")
  end)

  it("migrates the type of one field twice", function()
    local script = 'moontide.event_type "E" { store = "typed", recorded = true, fields = { n = t.%s() } }'
    rig = jobs.rig(database, script:format "integer")
    rig.host:emit("E", { n = 1 })
    for _, change in ipairs { { "text", "a" }, { "double", 0.5 } } do
      assert.error_matches(function() rig.declare(script:format(change[1])) end, "jobs migration")
      rig.app.db:execute(rig.app:ok("jobs", "migration"))
      rig.declare(script:format(change[1]))
      rig.host:emit("E", { n = change[2] })
    end
    assert.equal(3, rig.count "typed_e WHERE old_n = 1 OR old_old_n = 'a' OR n = 0.5")
  end)

  it("migrates a field to another type and adds a list", function()
    local script = 'moontide.event_type "Said" { store = "typed", fields = { n = t.text(), %s } }, listen("l", {})'
    local changed = script:format "size = t.text(), tags = t.list(t.uuid(), { optional = true })"
    rig = jobs.rig(database, script:format "size = t.integer()")
    rig.host:emit("Said", { n = "a", size = 1 })
    assert.error_matches(function() rig.declare(changed) end, "jobs migration")
    rig.app.db:execute(rig.app:ok("jobs", "migration"))
    assert.error_matches(function() rig.declare(changed) end, "payload.size: missing")
    rig:query "UPDATE typed_said SET size = 'S' WHERE old_size = 1"
    rig.declare(changed)
    rig.host:emit("Said", { n = "b", size = "M", tags = { ID } })
    assert.same({ n = "a", size = "S" }, rig.host:jobs()[1].payload)
    assert.error_matches(function() rig.declare((changed:gsub("size = t.text%(%)", "size = t.enum { 'S' }"))) end,
      "payload.size: expected one of S, got M")
    rig.host:run()
    assert.equal("a b", rig.noted())
  end)
end)

describe("declarations", function()
  local function check(declarations)
    local app = application.new { handlers = {
      ["a.lua"] = 'local moontide = require "moontide" local t = moontide.types '
      .. jobs.HEAD .. "return { typed 'Said', " .. declarations .. " }" } }
    app:write("ledger.sql", "")
    local result = app:moontide "check"
    app:close()
    return result
  end

  for declarations, message in pairs {
    ['listen("a", { type = "Sayd" })'] = 'not declared with store = "typed"; did you mean "Said"',
    ['listen("a", { start = "now" })'] = "only a listener with delivery",
    ['listen("a", { delivery = "sync", retry = {} })'] = "retry does not apply",
    ['listen("a", { start = "now", type = "Log", ordered = true })'] = "ordered requires delivery",
    ['listen("a", { rate = "10s" })'] = 'rate is "10s"',
    ['listen("a", {}), listen("b", { renamed_from = "a" })'] = "already belong to",
    ['typed "said"'] = "typed_said is already in use",
    ['typed(("x"):rep(50), true)'] = "set a shorter one",
    ['moontide.event_type "E" { store = "typed", fields = { aB = t.text(), a_b = t.text() } }'] = "column a_b twice",
  } do
    it("refuses " .. declarations, function() assert.matches(message, check(declarations).err, 1, true) end)
  end

  it("warns of a cycle only if all its listeners are synchronous", function()
    local cycle = [[typed "Echo",
      moontide.listener "a" { delivery = "sync", on = { Said = function(_, ctx) ctx:emit("Echo") end } },
      moontide.listener "b" { delivery = "%s", on = { Echo = function(_, ctx) ctx:emit 'Said' end } }]]
    assert.matches('"a" is part of a cycle', check(cycle:format "sync").out)
    assert.not_matches("cycle", assert(check(cycle:format "deferred").out:match ".*are valid"))
  end)
end)
