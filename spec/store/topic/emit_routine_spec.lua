-- moontide_emit, and its equivalent for SQLite.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local process = require "spec.support.process"

local SCRIPT = [[return {
  moontide.event_type "Job" { store = "typed", recorded = true, fields = {} },
  moontide.projection "seen" { source = "event-capture", key = moontide.by "email",
    on = { ["user.Created"] = function(state) state.total = (state.total or 0) + 1 end } },
}]]
local SECTIONS = { postgres = "PostgreSQL", mysql = "MariaDB and MySQL", sqlite = "SQLite" }
local ID = "0190f1d2-0000-7000-8000-00000000000a"

dialect.each(function(database)
  it("the manual's trigger emits in the writer's transaction, to the partition that a host chooses", function()
    local rig = kit.start(database, SCRIPT)
    finally(function() rig:close() end)
    local manual = process.read_file "docs/reference/rules/sources.md"
    local db = rig.app.db
    db:execute "CREATE TABLE users (email VARCHAR(100));"
    db:execute(manual:match("\n## Triggers on " .. SECTIONS[database.sql_dialect:match "%a+"] .. "\n.-```sql\n(.-)```"))
    db:execute "BEGIN; INSERT INTO users VALUES ('undone'); ROLLBACK;"
    local expected = {}
    db:execute "INSERT INTO users VALUES ('a'), ('Åse'), ('bb@example.com'), ('0');"
    for _, key in ipairs { "a", "Åse", "bb@example.com", "0" } do
      rig.host:emit("user.Created", { email = key }, { key = key })
      expected[key] = 2
    end
    rig:run()
    assert.same(expected, rig:totals "seen")
    assert.equal(4, #rig:query "SELECT DISTINCT message_key, partition_key FROM EVENT_CAPTURE_RECORDS")
    assert.is_false(pcall(db.execute, db, "INSERT INTO users VALUES ('');"))
    assert.equal(4, rig:value "SELECT count(*) AS value FROM users")
    rig:reopen()
  end)
end)

dialect.servers(function(database)
  local rig
  before_each(function() rig = kit.start(database, SCRIPT) end)
  after_each(function() rig:close() end)

  local function statement(given, suffix)
    local words = {}
    for index = 1, 7 do words[index] = given[index] and "'" .. given[index] .. "'" or "NULL" end
    return (database.name == "mysql" and "CALL moontide_emit%s(%s);" or "SELECT * FROM moontide_emit%s(%s);")
      :format(suffix or "", table.concat(words, ", "))
  end
  local function refusal(...)
    local good, problem = pcall(rig.app.db.execute, rig.app.db, statement(...))
    return not good and problem or "accepted"
  end

  it("stores every argument, and recognizes a repeated id", function()
    local event = { "e", '{"b": 1.50,  "a": 1}', "k", '{"m": 1}', ID, "2", "2026-01-31 08:15:00.25+00:00" }
    if database.name == "mysql" then event[7] = event[7]:sub(1, -7) end
    assert.same({ "accepted", "accepted" }, { refusal(event), refusal(event) })
    local stored = rig.app:events("--topic", "event-capture")
    assert.same({ 1, ID, "k", { m = 1 }, 2, "2026-01-31T08:15:00.250000Z" },
      { #stored, stored[1].id, stored[1].key, stored[1].metadata, stored[1].revision, stored[1].occurred_at })
    assert.equal(event[2], rig:value "SELECT payload AS value FROM EVENT_CAPTURE_RECORDS")
    event[3] = "K"
    assert.matches("use a new id", refusal(event))

    assert.equal("accepted", refusal { "keyless", "1" })
    local id = rig.host:emitted("keyless")[1].id
    assert.matches("^%x+%-%x+%-7%x+%-[89ab]", id)
    rig.host:emit("keyed", {}, { key = id })
    assert.equal(1, #rig:query "SELECT DISTINCT partition_key FROM EVENT_CAPTURE_RECORDS WHERE event_type <> 'e'")
  end)

  it("refuses events that no consumer could read", function()
    for pattern, event in pairs {
      ["type must"] = { "", "{}" },
      ["payload is missing"] = { "e" },
      ["[Jj][Ss][Oo][Nn]"] = { "e", "[1.]" },
      ["not valid JSON"] = { "e", [["\udc00"]] },
      ["deeper"] = { "e", ("["):rep(513) .. ("]"):rep(513) },
      ["key must"] = { "e", "{}", ("k"):rep(256) },
      ["not a JSON object"] = { "e", "{}", "k", "[]" },
      ["revision must"] = { "e", "{}", [6] = "-1" },
      ["Job is a typed event; use moontide_enqueue"] = { "Job", "{}" },
    } do
      assert.matches(pattern, refusal(event))
    end
    if database.name == "mysql" then
      assert.matches("needs a trigger or a transaction", refusal({ "e", "1" }, "_quiet"))
    end
    assert.equal(0, rig:value "SELECT count(*) AS value FROM EVENT_CAPTURE_RECORDS")
    assert.equal("accepted", refusal { "e", [["\ud83d\ude00"]] })
  end)

  it("installs the routines in an existing database, under names that follow the prefix #slow", function()
    rig.app:configure 'schema = { prefix = "p_" }'
    rig.app:ok("schema", "upgrade")
    local kind = database.name == "mysql" and "PROCEDURE" or "FUNCTION"
    local names = rig.app:json("schema", "names")
    rig.app.db:execute(("DROP %s %s; DROP %s %s;"):format(kind, names.emit_routine, kind, names.enqueue_routine))
    assert.matches("installed the emit routines.*installed the enqueue routines", rig.app:ok("schema", "upgrade"))
    assert.not_matches("installed", rig.app:ok("schema", "upgrade"))
    rig.app.db:execute((statement { "e", "1" }:gsub("moontide_emit", names.emit_routine)))
    assert.equal(1, rig:value "SELECT count(*) AS value FROM p_EVENT_CAPTURE_RECORDS")
  end)
end)
