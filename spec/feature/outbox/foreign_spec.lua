-- Outbox tables that another program writes.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local PUBLISHERS = [[moontide.publisher "out" { to = "kafka:out", retry = { attempts = 2, delay = "1m" } },
  moontide.publisher "other" { to = "kafka:other" },]]

local function uuid(n) return ("0190f6a0-0000-7000-8000-%012d"):format(n) end

-- UUID row ids run against the order of the rows, so that they cannot provide it.
local STATUS = {
  layout = "status", id = function(n) return uuid(1000 - n) end,
  columns = [[id UUID PRIMARY KEY, outbox_route TEXT, event_id UUID, event_type TEXT, payload DOCUMENT, status TEXT,
    created_at MOMENT, occurred_at MOMENT, ordering_key TEXT]],
  insert = [[(id, outbox_route, event_id, event_type, payload, status, created_at, occurred_at, ordering_key)
    VALUES ('$id', '$route', '$event', '$type', '{}', 'pending', '$time', '$time', '$key')]],
  sent = "status = 'published'",
}
local TABLES = {
  ["status without optional columns"] = STATUS,
  status = setmetatable({
    columns = STATUS.columns .. [[, published_at MOMENT, processing_at MOMENT, last_error TEXT, tenant_id UUID,
      attempts INT NOT NULL DEFAULT 0, available_at MOMENT, hlc BIGINT, traceparent TEXT]],
    sent = "status = 'published' AND published_at IS NOT NULL AND attempts > 0",
  }, { __index = STATUS }),
  sent_at = {
    layout = "sent_at", id = tostring, renamed = 'payload = "body"',
    columns = [[id BIGINT PRIMARY KEY, event_id UUID, aggregate_type TEXT, aggregate_id INT, type TEXT, body TEXT,
      created_at MOMENT, sent_at MOMENT]],
    insert = "VALUES ($id, '$event', '$route', $key, '$type', '{}', '$time', NULL)",
    sent = "sent_at IS NOT NULL",
  },
  debezium = {
    layout = "debezium", id = STATUS.id,
    columns = [[id UUID PRIMARY KEY, aggregatetype TEXT, aggregateid TEXT, type TEXT, payload DOCUMENT,
      timestamp MOMENT]],
    insert = "VALUES ('$id', '$route', '$key', '$type', '{}', '$time')",
  },
}
local TYPES = {
  postgres = { DOCUMENT = "JSONB", MOMENT = "TIMESTAMP" },
  sqlite = { DOCUMENT = "TEXT", MOMENT = "TEXT", UUID = "TEXT" },
  mysql = { DOCUMENT = "JSON", MOMENT = "DATETIME(6)", UUID = "CHAR(36)" },
  h2 = { DOCUMENT = "CLOB", MOMENT = "TIMESTAMP" },
  hsqldb = { DOCUMENT = "CLOB", MOMENT = "TIMESTAMP" },
}

dialect.each(function(database)
  local rig, shape

  local function open(name, to)
    shape = TABLES[name]
    rig = kit.new { database = database, handlers = ([[return { %s moontide.outbox "legacy" { table = "legacy_out",
      layout = %q, columns = { %s }, to = %s } }]]):format(PUBLISHERS, shape.layout, shape.renamed or "", to) }
    rig.app.db:command("CREATE TABLE legacy_out (" .. shape.columns:gsub("%u+", TYPES[database.name]) .. ")")
  end

  local function insert(n, key, route)
    rig.host:query("INSERT INTO legacy_out " .. shape.insert:gsub("%$(%a+)", { id = shape.id(n), key = key,
      route = route or "order", event = uuid(1000 - n), type = "T" .. n,
      time = ("2020-01-01 10:%02d:%02d"):format(n / 60, n % 60) }))
  end

  local function relay()
    local list = {}
    for index, message in ipairs(rig:relay()) do list[index] = message.type end
    return table.concat(list, " ")
  end

  local function count(where) return rig:query("SELECT count(*) AS n FROM legacy_out WHERE " .. where)[1].n end

  local function park(event_type)
    rig.host:fail_publisher("out", { type = event_type, times = 2 })
    local sent = relay()
    assert.equal("", relay())
    rig.host:advance "1h"
    assert.equal("", relay())
    return sent
  end

  after_each(function() rig:close() end)

  for name in pairs(TABLES) do
    it("relays the layout " .. name, function()
      open(name, '{ order = "out", user = "other" }')
      insert(9, 1)
      insert(10, 1)
      insert(11, 2)
      insert(12, 1, "user")
      insert(13, 1, "unknown")
      assert.equal("T11 T12", park "T9")
      local message = rig.host:sent("other")[1]
      assert.same({ uuid(988), "1", "{}", "2020-01-01T10:00:12.000000Z" },
        { message.id, message.key, message.body, message.occurred_at })
      assert.matches(shape.id(9):gsub("%-", "%%-") .. " +out +parked +2 +failure",
        rig.app:ok("outbox", "--from", "legacy"))
      assert.matches("outbox 'legacy/order' has 1 parked message", rig.app:moontide("status", "--json").out)
      assert.equal(1, rig.host:call("outbox.retry", { from = "legacy", row = shape.id(9) }).changed)
      rig.host:fail_publisher("out", { outage = true })
      assert.equal("", relay())
      assert.equal("T9 T10", relay())

      -- These commit late, with lower ids and earlier times.
      insert(1, 3)
      insert(2, 3)
      park "T1"
      assert.equal(1, rig.host:call("outbox.delete", { from = "legacy", all = true }).changed)
      assert.equal("T2", relay())
      assert.equal("", relay())
      if shape.sent then assert.equal(5, count(shape.sent)) end
      rig.host:query "DELETE FROM legacy_out"
      relay()
      assert.equal(0, rig.app:count "MOONTIDE_OUTBOX_CLAIMS")
    end)
  end

  it("follows the stamps, due times and status that the other program writes", function()
    open("status", '"out"')
    for n = 1, 4 do insert(n, n < 4 and 1 or 2) end
    rig.host:query "UPDATE legacy_out SET hlc = CASE event_type WHEN 'T1' THEN 9 WHEN 'T2' THEN 8 END"
    rig.host:query "UPDATE legacy_out SET available_at = '2999-01-01 00:00:00' WHERE event_type = 'T4'"
    assert.equal("", park "T3")
    assert.equal(1, count "status = 'parked' AND attempts = 2 AND last_error LIKE 'failure%'")
    rig.host:query "UPDATE legacy_out SET status = 'pending'"
    assert.equal("T3 T2 T1", relay())
  end)

  local function parked()
    local list = {}
    local page = rig.host:call("outbox.list", { from = "legacy", status = "parked", count = true })
    for i, row in ipairs(page.messages) do list[i] = row.last_error end
    assert.equal(#list, page.total)
    return table.concat(list, "\n")
  end

  local function without_key(name)
    TABLES.keyless = setmetatable({ columns = TABLES[name].columns:gsub(" PRIMARY KEY", "") },
      { __index = TABLES[name] })
    open("keyless", '"out"')
    TABLES.keyless = nil
  end

  for _, name in ipairs { "status", "sent_at", "debezium" } do
    it("parks rows that share an id, in the layout " .. name, function()
      without_key(name)
      insert(1, 1)
      insert(1, 2)
      insert(2, 3)
      assert.equal("T2", relay())
      assert.matches("^several rows have this id[^\n]*$", parked())
      if shape.sent then assert.equal(1, count(shape.sent)) end
      -- The id of a sent row is used again.
      insert(2, 4)
      assert.equal(shape.sent and "T2" or "", relay())
      assert.equal(shape.sent and 1 or 2, select(2, parked():gsub("several rows", "")))
    end)
  end

  -- Triggers that refuse, or silently undo, an update of the row with the type T1.
  local function obstruct(column, changed, refuses)
    local condition = ("OLD.%s = 'T1' AND %s"):format(column, changed)
    if database.name == "sqlite" then
      rig.app.db:command(("CREATE TRIGGER obstacle BEFORE UPDATE ON legacy_out WHEN %s BEGIN SELECT RAISE(%s); END")
        :format(condition, refuses and "ABORT, 'frozen'" or "IGNORE"))
    elseif database.name == "postgres" then
      rig.app.db:command(([[CREATE FUNCTION obstacle() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN %s; END $$;
        CREATE TRIGGER obstacle BEFORE UPDATE ON legacy_out FOR EACH ROW WHEN (%s) EXECUTE FUNCTION obstacle()]])
        :format(refuses and "RAISE 'frozen'" or "RETURN OLD", condition))
    elseif refuses then
      rig.app.db:command(("ALTER TABLE legacy_out ADD CONSTRAINT frozen CHECK (NOT (%s))")
        :format(condition:gsub("%u%u%u%.", "")))
    elseif database.jdbc then
      database.skip "needs a trigger"
    else
      rig.app.db:command(("CREATE TRIGGER obstacle BEFORE UPDATE ON legacy_out FOR EACH ROW "
        .. "SET NEW.%s = IF(%s, OLD.%s, NEW.%s)")
        :format(changed:match "%.([%w_]+)", condition, changed:match "%.([%w_]+)", changed:match "%.([%w_]+)"))
    end
  end

  for _, case in ipairs {
    { "sent_at", "type", "NEW.sent_at IS NOT NULL", true, "T1 T2 T3", "was sent, but.*frozen" },
    { "sent_at", "type", "NEW.sent_at IS NOT NULL", false, "T1 T2 T3", "was sent, but.*did not change" },
    { "status", "event_type", "NEW.status <> 'pending'", true, "T2 T3", "^[^\n]*frozen" },
    { "status", "event_type", "NEW.status <> 'pending'", false, "T1 T2 T3", "was sent, but.*did not change" },
  } do
    local layout, column, changed, refuses, sent, reason = unpack(case)
    local fate = refuses and "refused" or "undone"
    it(("parks a row whose update is %s, in the layout %s"):format(fate, layout), function()
      open(layout, '"out"')
      for n = 1, 3 do insert(n, n) end
      obstruct(column, changed, refuses)
      assert.equal(sent, relay())
      assert.matches(reason, parked())
      rig.host:advance "1h"
      insert(4, 4)
      assert.same({ "T4", 3 }, { relay(), count(shape.sent) })
      assert.matches("has 1 parked message", rig.app:moontide("status", "--json").out)
    end)
  end

  if database.name == "mysql" then
    it("sends rows with unsigned ids from 2^63", function()
      open("sent_at", '"out"')
      rig.app.db:command "ALTER TABLE legacy_out MODIFY id BIGINT UNSIGNED"
      for n = 1, 3 do insert(n, 1) end
      rig.host:query "UPDATE legacy_out SET id = id + 18446744073709551000 WHERE id > 1"
      assert.same({ "T1 T2 T3", 3 }, { relay(), count(shape.sent) })
    end)
  end

  if not database.one_writer then
    it("continues past a row that another transaction has locked #slow", function()
      open("sent_at", '"out"')
      for n = 1, 4 do insert(n, n) end
      local held = rig.app.db:hold "BEGIN; SELECT id FROM legacy_out WHERE id = 2 FOR UPDATE;"
      relay()
      assert.same({ 3, "" }, { count(shape.sent), parked() })
      held.release()
      rig.host:advance "1h"
      assert.same({ "T2", 4 }, { relay(), count(shape.sent) })
    end)
  end

  if database.name == "postgres" then
    it("parks nothing, and reports a problem, while no row can be updated", function()
      open("sent_at", '"out"')
      rig.app.db:command [[CREATE FUNCTION obstacle() RETURNS trigger LANGUAGE plpgsql
        AS $$ BEGIN RAISE 'frozen'; END $$;
        CREATE TRIGGER obstacle BEFORE UPDATE ON legacy_out EXECUTE FUNCTION obstacle()]]
      insert(1, 1)
      pcall(relay)
      assert.matches("cannot relay 'legacy': .*frozen", rig.app:moontide("status", "--json").out)
      rig.app.db:command "DROP TRIGGER obstacle ON legacy_out"
      rig.host:advance "1h"
      relay()
      assert.same({ 1, "" }, { count(shape.sent), parked() })
      rig.app:ok "status"
    end)
  end

  it("parks a malformed row and sends its neighbours", function()
    open("sent_at", '"out"')
    for n = 1, 130 do insert(n, n) end
    rig.host:query "UPDATE legacy_out SET body = CASE id WHEN 1 THEN '{' END WHERE id < 3"
    rig.host:query "UPDATE legacy_out SET event_id = NULL WHERE id = 3"
    assert.equal("null", rig:relay()[1].body)
    assert.equal(128, count(shape.sent))
    assert.equal(2, #rig.host:call("outbox.list", { from = "legacy", status = "parked" }).messages)
    rig.app.db:command "ALTER TABLE legacy_out DROP COLUMN body"
    assert.error_matches(relay, 'outbox "legacy": the table legacy_out has no column body')
  end)
end)
