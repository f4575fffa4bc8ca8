-- The rules of H2 and HSQLDB that the other databases do not have. Some specs change or kill the server.
local application = require "spec.support.application"
local cluster = require "spec.support.cluster"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local jdbc_session = require "spec.support.jdbc_session"
local lfs = require "lfs"
local process = require "spec.support.process"
local testing = require "moontide.testing"

local HANDLER = [[
local moontide = require "moontide"
return moontide.sql_projection "notes" {
  tables = "sql/notes.sql",
  reset = function(ctx) ctx:execute "DELETE FROM notes" end,
  on = {
    ["spec.Put"] = function(event, ctx) ctx:execute("INSERT INTO notes VALUES (?)", event.aggregate_id) end,
    ["spec.Run"] = function(event, ctx) ctx:query(event.payload.sql) end,
  },
}]]

-- Each setting: the statement that makes it unsafe, and its correction.
local UNSAFE = {
  h2 = {
    { "SET WRITE_DELAY 500", "SET WRITE_DELAY 0" },
    { "SET MODE MySQL", "SET MODE REGULAR" },
    { "SET IGNORECASE TRUE", "SET IGNORECASE FALSE" },
  },
  hsqldb = {
    { "SET FILES WRITE DELAY TRUE", "SET FILES WRITE DELAY FALSE" },
    { "SET FILES LOG FALSE", "SET FILES LOG TRUE" },
    { "SET DATABASE TRANSACTION CONTROL LOCKS", "SET DATABASE TRANSACTION CONTROL MVCC" },
    { "SET DATABASE SQL CHARACTER LITERAL TRUE", "SET DATABASE SQL CHARACTER LITERAL FALSE" },
    { "SET DATABASE COLLATION SQL_TEXT PAD SPACE", "SET DATABASE COLLATION SQL_TEXT NO PAD" },
    { "SET DATABASE SQL IGNORECASE TRUE", "SET DATABASE SQL IGNORECASE FALSE" },
  },
}

-- The program then starts a bridge of its own.
local ALONE = { env = { MOONTIDE_JDBC_OWNER = "0" } }

local function bridge_of(owner)
  for pid in lfs.dir "/proc" do
    local words = pid:find "^%d+$" and process.read_file(("/proc/%s/cmdline"):format(pid))
    if words and words:find("jdbc%.Bridge%z[^%z]*%z" .. owner .. "%z$") then return tonumber(pid) end
  end
end

dialect.jdbc(function(database)
  local app
  local jar_variable = ("MOONTIDE_%s_JAR"):format(database.name:upper())
  local jar = os.getenv(jar_variable) or ("/usr/share/java/%s.jar"):format(database.name)

  local function append(id, sql)
    app:append { { aggregate_id = id, type = sql and "spec.Run" or "spec.Put",
      payload = sql and application.json.encode { sql = sql } } }
  end

  local function await_notes(wanted)
    process.wait_until(function()
      return select(2, pcall(app.db.value, app.db, "SELECT id FROM notes ORDER BY id")) == wanted
    end, 60, "the notes " .. wanted)
  end

  local function servers(action)
    local done = app:exec(folder.source "scripts/servers", action, database.name,
      { env = { MOONTIDE_SERVERS = os.getenv "MOONTIDE_SERVERS" } })
    assert(done.code == 0, done.err)
    return done.out
  end

  before_each(function()
    app = application.new { database = database, handlers = { ["notes.lua"] = HANDLER } }
    app:write("sql/notes.sql", "CREATE TABLE IF NOT EXISTS notes (id VARCHAR(20) NOT NULL)")
  end)

  after_each(function() app:close() end)

  for _, setting in ipairs(UNSAFE[database.name]) do
    it("refuses an unsafe setting, and says to run " .. setting[2], function()
      local url = app.db.url:gsub(";WRITE_DELAY=0", "")
      local session = jdbc_session.open(url)
      session:run(setting[1])
      local refused = app:moontide("schema", "upgrade", "--database", url)
      session:run(setting[2])
      session:close()
      assert.equal(78, refused.code)
      assert.matches(setting[2], refused.err, 1, true)
      app:ok("schema", "upgrade", "--database", url)
    end)
  end

  it("keeps its connection while the table of a rarely used statement is missing", function()
    local COUNT = "SELECT count(*) FROM rare"
    app.db:execute "CREATE TABLE rare (id INTEGER)"
    local session = jdbc_session.open(app.db.url)
    finally(function() session:close() end)
    session:run(COUNT)
    for n = 1, 100 do session:run("VALUES " .. n) end -- H2's server remembers only 64 statements
    app.db:execute "ALTER TABLE rare RENAME TO away"
    for _ = 1, 2 do assert.error_matches(function() session:run(COUNT) end, "not found") end
    app.db:execute "ALTER TABLE away RENAME TO rare"
    assert.equal("0", session:run(COUNT)[1][1])
  end)

  it("applies each run's own order and limit to a branch of a union", function()
    app.db:execute "CREATE TABLE numbers (n INTEGER PRIMARY KEY); INSERT INTO numbers VALUES (1), (2), (3)"
    local host = testing.host { app = app.path, database = app.db.url }
    finally(function() host:close() end)
    for tail, wanted in pairs { ["n LIMIT ?"] = { "1", "12" }, ["n LIMIT 1 OFFSET ?"] = { "2", "3" },
      ["abs(n - ?) LIMIT 1"] = { "1", "2" } } do
      local sql = ("(SELECT n FROM numbers ORDER BY %s) UNION ALL SELECT n FROM numbers WHERE n < 0"):format(tail)
      local found = { "", "" }
      for value = 1, 2 do
        for _, row in ipairs(host:query(sql, value)) do found[value] = found[value] .. row.n end
      end
      assert.same(wanted, found, tail)
    end
  end)

  local function refusal(url)
    local refused = app:moontide("schema", "upgrade", "--database", url)
    assert.equal(78, refused.code, refused.err)
    return refused.err
  end

  if database.name == "h2" then
    local function in_memory(name) return app.db.url:match "^.-//.-/" .. "mem:" .. name .. ";user=sa" end

    it("refuses a database that is deleted with its last connection", function()
      assert.matches("add ;DB_CLOSE_DELAY=-1", refusal(in_memory "brief"), 1, true)
    end)

    it("refuses names that are not in upper case, and gives no other advice", function()
      for _, name in ipairs { "lower;DATABASE_TO_LOWER=TRUE", "mixed;DATABASE_TO_UPPER=FALSE" } do
        assert.matches("settings; names must be stored in upper case[^;]*$", refusal(in_memory(name)))
      end
    end)
  else
    it("refuses a day that its calendar lacks", function()
      assert.error_matches(function()
        app:append { { aggregate_id = "a", occurred_at = "1582-10-10T00:00:00Z" } }
      end, "its calendar lacks that day")
    end)

    it("refuses a server that does not write its files", function()
      app:write("kept.properties", "version=2.7.1\nmodified=no\nfiles_readonly=true\n")
      app:write("kept.script", "CREATE USER SA PASSWORD ''\nCREATE SCHEMA PUBLIC AUTHORIZATION DBA\nGRANT DBA TO SA\n")
      local port = cluster.free_port()
      local server = app:launch("java", "-XX:TieredStopAtLevel=1", "-cp", jar, "org.hsqldb.server.Server",
        "--address", "127.0.0.1", "--port", port, "--database.0", "file:kept", "--dbname.0", "kept")
      process.wait_until(function() return server:out():find "is online" end, 60, function() return server:err() end)
      assert.matches("without files_readonly", refusal(("jdbc:hsqldb:hsql://127.0.0.1:%d/kept;user=SA"):format(port)))
    end)
  end

  it("refuses an account that is no administrator", function()
    app.db:execute "CREATE USER plain PASSWORD 'secret'"
    local refused = app:moontide("status", "--database", app.db.url:match "^[^;]*" .. ";user=PLAIN;password=secret")
    app.db:execute "DROP USER plain"
    assert.matches('only an administrator.*: run .*"PLAIN"', refused.err)
    assert.not_matches("run SET", refused.err)
  end)

  it("interrupts a statement at the time limit, and fails only its message", function()
    app:configure 'limits = { time = "2s" }, on_error = "dead_letter"'
    append("a", database:endless())
    append "b"
    app:moontide("run", "--until-idle")
    assert.matches("^timeout", app.db:value "SELECT failure_reason FROM CONSUMER_UNDELIVERED_MESSAGES")
    assert.equal("b", app.db:value "SELECT id FROM notes")
  end)

  it("runs a statement with other types of values after another session has created a table", function()
    app.db:execute "CREATE TABLE earlier (id VARCHAR(36))"
    local session, insert = jdbc_session.open(app.db.url), "INSERT INTO earlier VALUES (?1)"
    finally(function() session:close() end)
    session:run(insert, { "text" })
    app.db:execute "CREATE TABLE later (id INT)"
    session:run(insert, { "text" })
    session:run(insert, { "null" })
    assert.equal(3, app:count "earlier")
  end)

  it("adds a decimal that a script gives as text", function()
    app:write("handlers/notes.lua", (HANDLER:gsub("%(%?%)", "(5 + ?)")))
    append "1.25"
    app:ok("run", "--until-idle")
    assert.equal("6.25", app.db:value "SELECT id FROM notes")
  end)

  it("says in one line what to install", function()
    for package, env in pairs {
      ["default-jre-headless"] = { PATH = "/nowhere", JAVA_HOME = "", MOONTIDE_JDBC_OWNER = "0" },
      [("lib%s-java"):format(database.name)] = { [jar_variable] = "/nowhere.jar" },
    } do
      local refused = app:moontide("status", { env = env })
      assert.equal(78, refused.code)
      assert.matches("^[^\n]*install the package " .. package:gsub("%-", "%%-") .. "[^\n]*\n$", refused.err)
    end
  end)

  it("refuses an embedded database, except in the testing kit", function()
    local url = ("jdbc:%s:mem:spec"):format(database.name)
    assert.matches("an embedded database works only in specs", app:moontide("status", "--database", url).err)
    app:write("spec/notes_spec.lua", [[
      it("projects", function()
        local host = require("moontide.testing").host { app = "." }
        host:append("Spec", "a", { { type = "spec.Put", payload = {} } })
        host:run()
        assert.same({ { id = "a" } }, host:query "SELECT id FROM notes")
      end)]])
    app:ok("test", { env = { DATABASE_URL = url } })
  end)

  local function append_from_java()
    return app:exec("java", "-XX:TieredStopAtLevel=1", "-cp", jar,
      folder.source "examples/writers/Append.java", "spec.thing", "a", "spec.Put", "{}",
      { env = { DATABASE_URL = app.db.url } })
  end

  it("refuses the Java writer's event for a closed stream #slow", function()
    app:write("handlers/thing.lua", 'return require("moontide").aggregate "spec.thing" { closes = true, apply = {} }')
    append "a"
    app:append { { aggregate_id = "a", type = "stream.Closed" } }
    assert.matches("stream a is closed", append_from_java().err)
  end)

  it("delivers the events of the Java writer, which shares the streams and positions", function()
    append "a"
    local written = append_from_java()
    assert(written.code == 0, written.err)
    append "a"
    app:ok("run", "--until-idle")
    assert.equal("3", app.db:value "SELECT count(*) FROM notes")
    assert.equal("1|2|3", app.db:value
      "SELECT count(DISTINCT partition_key), max(sequence_no), max(global_position) FROM EVENT_STORE")
  end)

  it("names the server that refuses it, but never prints the password", function()
    local refused = app:moontide("status", "--database", app.db.url .. ";password=hun&ter=two")
    assert.not_equal(0, refused.code)
    assert.matches(app.db.url:match "^[^;]*", refused.err, 1, true)
    assert.is_nil((refused.out .. refused.err):match "hun" or refused.err:match "two")
  end)

  it("refuses a side-by-side rebuild by name", function()
    append "a"
    app:ok("run", "--until-idle")
    assert.matches("cannot exchange two tables atomically", app:moontide("rebuild", "notes", "--side-by-side").err)
  end)

  it("refuses a script's SQL that commits, or changes the session or a host table", function()
    local statements = { "COMMIT", "SET SCHEMA PUBLIC", "DROP TABLE notes", "CREATE TABLE more (n INT)",
      "DELETE FROM EVENT_STORE", 'UPDATE "moontide_write_lock" SET id = 2', "SELECT 1 FROM notes; COMMIT",
      "SELECT * FROM OLD TABLE (DELETE FROM CONSUMERS)" }
    app:write("handlers/notes.lua", (HANDLER:gsub("ctx:query%(event.payload.sql%)", [[
      local _, problem = ctx:try(function() ctx:query(event.payload.sql) end)
      if problem:find "a script may not" or problem:find "more than one" then
        ctx:execute "INSERT INTO notes VALUES ('refused')"
      end]])))
    for _, sql in ipairs(statements) do append("a", sql) end
    app:ok("run", "--until-idle")
    assert.equal(tostring(#statements), app.db:value "SELECT count(*) FROM notes")
  end)

  it("lets one transaction write at a time, also through another bridge", function()
    append "a"
    app:ok("run", "--until-idle")
    local held = app.db:lock_for_writers()
    local refused = app:moontide("pause", "notes", ALONE)
    app:ok "events" -- a reader does not wait
    held.release()
    assert.matches("locked by another writer", refused.err)
  end)

  it("keeps writers out between the statements of a schema change, until its lease expires", function()
    append "a"
    app.db:execute "UPDATE MOONTIDE_WRITE_LOCK SET holder = 'other', expires_at = LOCALTIMESTAMP + INTERVAL '1' SECOND"
    app.db:execute "UPDATE EVENT_STORE SET event_revision = 0"
    assert.equal("1", app.db:value
      "SELECT count(*) FROM MOONTIDE_WRITE_LOCK WHERE expires_at < LOCALTIMESTAMP AND holder IS NULL")
  end)

  it("ends the transaction of a suspended host", function()
    append "a"
    local session = jdbc_session.open(app.db.url, 2)
    finally(function() session:close() end)
    session:begin(true)
    session:run "DELETE FROM EVENT_STORE"
    append "b"
    assert.error_matches(function() session:commit() end, "idle in a transaction")
    assert.equal("2", app.db:value "SELECT count(*) FROM EVENT_STORE")
  end)

  it("shares one bridge among a host's processes, starts it again after a kill, and ends it with the host", function()
    append "a"
    local host = app:start("run", { env = { MOONTIDE_JDBC_OWNER = false } })
    await_notes "a"
    process.signal(assert(bridge_of(host.pid)), "KILL")
    append "b"
    await_notes "a\nb"
    assert.is_number(bridge_of(host.pid))
    host:stop()
    process.wait_until(function() return not bridge_of(host.pid) end, 15, "the end of the bridge")
  end)

  it("keeps every acknowledged event when the server is killed, and continues", function()
    append "a"
    app:start "run"
    await_notes "a"
    append "b"
    servers "crash"
    append "c"
    await_notes "a\nb\nc"
  end)

  it("reports a server that hangs as an outage #slow", function()
    app:shorten_leases()
    append "a"
    local host = app:start "run"
    await_notes "a"
    local server = tonumber(servers "env":match "GROUP_PID=(%d+)")
    process.signal(server, "STOP")
    local noticed = pcall(process.wait_until, function() return host:err():find "does not answer" end, 60, "")
    process.signal(server, "CONT")
    assert.is_true(noticed)
    append "b"
    await_notes "a\nb"
  end)
end)


