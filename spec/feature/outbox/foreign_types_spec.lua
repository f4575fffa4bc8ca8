-- Column types, names and status values that frameworks give their outbox tables.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local SENT_AT = 'layout = "sent_at", columns = { event_id = "id", aggregate_id = false },'
local STATUS = 'layout = "status", columns = { event_id = "id", outbox_route = false, created_at = false },'

dialect.each(function(database)
  local rig
  local postgres = database.name == "postgres"

  local function declare(options, name)
    rig:script(([[return { moontide.publisher "out" { to = "kafka:out", retry = { attempts = 1 } },
      moontide.outbox "legacy" { table = %q, to = "out", %s } }]]):format(name or "Sent", options))
    rig:reopen()
  end

  local function create(columns, rows, name)
    name = name or ((postgres or database.jdbc) and '"Sent"' or "Sent")
    rig.app.db:command(("CREATE TABLE %s (%s)"):format(name, columns))
    if database.name == "hsqldb" and columns:find "payload %u*BLOB" then -- it does not convert text to bytes
      rows = rows:gsub("(%(%d+, '%w+', )'(.-)'", function(start, text)
        return ("%sx'%s'"):format(start, text:gsub(".", function(byte) return ("%02x"):format(byte:byte()) end))
      end)
    end
    rig.app.db:command(("INSERT INTO %s VALUES %s"):format(name, rows))
  end

  local function relay(field)
    local list = {}
    for index, message in ipairs(rig:relay()) do list[index] = message[field or "type"] end
    return table.concat(list, " ")
  end

  local function count(where) return rig:query('SELECT count(*) AS n FROM "Sent" WHERE ' .. where)[1].n end

  before_each(function() rig = kit.start(database, 'return moontide.publisher "out" { to = "kafka:out" }') end)
  after_each(function() rig:close() end)

  it("skips a missing table in the testing kit only", function()
    declare(SENT_AT, "absent.messages")
    assert.equal("", relay())
    assert.matches("table messages was not found", rig.app:moontide("status").out)
  end)

  it("reads binary payloads and sets a boolean marker", function()
    declare(SENT_AT)
    create(("id INT, type TEXT, payload %s, sent_at BOOLEAN"):format(postgres and "BYTEA" or "BLOB"),
      ("(1, 'A', '[1]', FALSE), (2, 'B', '[2]', TRUE), (3, 'C', %s, FALSE), (4, 'D', '[4]', NULL)")
        :format(postgres and "'\\x22ff22'" or "x'22ff22'"))
    assert.equal("[1] [4]", relay "body")
    assert.equal(3, count "sent_at")
  end)

  describe("with payloads of bytes", function()
    local function sent()
      local found = {}
      for _, m in ipairs(rig:relay()) do found[m.type] = { m.body, m.content_type, m.payload } end
      return found
    end

    before_each(function()
      create(("id INT, type TEXT, payload %s, content_type TEXT, sent_at BOOLEAN")
        :format(postgres and "BYTEA" or "BLOB"), (([[(1, 'Bytes', @00ff0a00', NULL, FALSE),
        (2, 'Json', @37', 'application/a+JSON; v=2', FALSE), (3, 'Empty', NULL, 'application/protobuf', FALSE),
        (4, 'Broken', @ff', 'text/json', FALSE), (5, 'Header', @ff', 'a/b
        c: d', FALSE)]]):gsub("@", postgres and "'\\x" or "x'")))
    end)

    it("sends each row with its own content type, or else the declared one", function()
      declare [[layout = "sent_at", content_type = "application/avro",
        columns = { event_id = "id", aggregate_id = false, content_type = "content_type" }]]
      assert.same({ Bytes = { "\0\255\n\0", "application/avro" }, Json = { "7", "application/a+JSON; v=2", 7 },
        Empty = { "", "application/protobuf" } }, sent())
      local errors = rig:query "SELECT last_error FROM MOONTIDE_OUTBOX_CLAIMS WHERE status = 'parked' ORDER BY row_id"
      assert.matches("not valid JSON", errors[1].last_error)
      assert.matches("printable ASCII", errors[2].last_error)
    end)

    it("parks them until the content type is declared", function()
      declare(SENT_AT)
      local first = sent()
      assert.same({ "7", nil, 7 }, first.Json)
      assert.is_nil(first.Bytes)
      declare(SENT_AT .. 'content_type = "application/avro"')
      rig.host:call("outbox.retry", { from = "legacy", all = true })
      assert.same({ "\0\255\n\0", "application/avro" }, sent().Bytes)
    end)
  end)

  it("writes a numeric marker in the declared unit", function()
    declare(SENT_AT)
    create("id INT, type TEXT, payload TEXT, sent_at BIGINT NOT NULL", "(1, 'A', '1', 0)")
    assert.error_matches(relay, "set sent_as")
    for unit, range in pairs { flag = "1 AND 1", seconds = "1e9 AND 1e10", milliseconds = "1e12 AND 1e13" } do
      declare(SENT_AT .. ("sent_as = %q"):format(unit))
      assert.equal("A", relay())
      assert.equal(1, count("sent_at BETWEEN " .. range))
      rig.host:query 'UPDATE "Sent" SET sent_at = 0'
    end
  end)

  it("orders rows with random ids by their time", function()
    declare(SENT_AT)
    create("id CHAR(1), type TEXT, payload TEXT, created_at TIMESTAMP NULL, sent_at TIMESTAMP NULL",
      "('a', 'B', '1', '2020-01-02 00:00:00', NULL), ('b', 'A', '1', '2020-01-01 00:00:00', NULL)")
    assert.equal("A B", relay())
  end)

  for parked, option in pairs { NEW = "", DEAD = 'parked = "DEAD"' } do
    it("uses the values of an enum, and parks as " .. parked, function()
      local enum = "ENUM ('NEW', 'SENT', 'DEAD')"
      if postgres then rig.app.db:command("CREATE TYPE state AS " .. enum) end
      create(("id INT, event_type TEXT, payload TEXT, status %s, attempts INT, last_error VARCHAR(4) NOT NULL")
        :format(({ postgres = "state", sqlite = "TEXT", hsqldb = "TEXT" })[database.name] or enum),
        "(1, 'A', '1', 'NEW', NULL, ''), (2, 'B', '1', 'NEW', NULL, ''), (3, 'C', '1', 'SENT', NULL, '')")
      declare(STATUS)
      assert.error_matches(relay, "does not use the default status values")
      declare(STATUS .. ('statuses = { pending = "NEW", published = "SENT", %s }'):format(option))
      rig.host:fail_publisher("out", { type = "A" })
      assert.equal("B", relay())
      assert.equal("", relay())
      assert.equal(1, count(("status = '%s' AND attempts = 1 AND last_error LIKE 'fail%%'"):format(parked)))
      rig.host:call("outbox.retry", { from = "legacy", all = true })
      assert.equal("A", relay())
      assert.equal(3, count "status = 'SENT'")
    end)
  end

  it("refuses status values that are ambiguous or contain quotes", function()
    for value, problem in pairs { NEW = "must differ", ["it's"] = "must be an integer, or" } do
      rig:script(([[return moontide.outbox "o" { table = "t", to = "out", %s
        statuses = { pending = "NEW", published = %q } }]]):format(STATUS, value))
      local result = rig.app:moontide "check"
      assert.matches(problem, result.out .. result.err)
    end
  end)

  if postgres then
    it("reads infinite times from a table in another schema", function()
      rig.app.db:command 'DROP SCHEMA IF EXISTS "Lab" CASCADE; CREATE SCHEMA "Lab"'
      create("id INT, event_type TEXT, payload JSON, status TEXT, occurred_at TIMESTAMP, available_at TIMESTAMPTZ",
        "(1, 'A', '1', 'pending', '-infinity', '-infinity'), (2, 'B', '1', 'pending', now(), 'infinity')",
        '"Lab"."Sent"')
      declare(STATUS, "Lab.Sent")
      assert.equal("A", relay())
    end)
  elseif database.name == "mysql" then
    it("reads a binary UUID and a bit", function()
      declare 'layout = "sent_at"'
      create("id INT, event_id BINARY(16), aggregate_id INT, type TEXT, payload JSON, sent_at BIT",
        "(1, x'0190f6a00000700080000000000000ff', 1, 'A', '1', 0)")
      assert.equal("0190f6a0-0000-7000-8000-0000000000ff", relay "id")
      assert.equal("", relay())
    end)

    it("does not read a payload of 16 bytes as a UUID", function()
      declare(SENT_AT .. 'content_type = "application/avro"')
      create("id INT, type TEXT, payload BINARY(16), sent_at BIT", ("(1, 'A', x'%s', 0)"):format(("ff00"):rep(8)))
      assert.equal(("\255\0"):rep(8), relay "body")
    end)
  end
end)
