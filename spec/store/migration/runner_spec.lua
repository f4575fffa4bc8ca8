-- The refusals of the migration, its backup and its fence. spec/compat compares the migrated data.
local lfs = require "lfs"
local process = require "spec.support.process"
local restricted = require "spec.support.restricted"
local scenario = require "spec.compat.scenario"

local WITHOUT_CREATE = { env = { MOONTIDE_SCHEMA_CREATE = "false" } }
-- The statement with which a worker of 0.7.0 registers, without its upsert.
local REGISTER = "INSERT INTO PARTITION_INSTANCES (instance_id, host_name, started_at, last_heartbeat, expires_at) \z
  VALUES ('%s', 'old-machine', '%s', '%s', '%s')"

scenario.each(function(database)
  local app

  before_each(function() app = scenario.load(database, 7) end)
  after_each(function() app:close() end)

  local function version() return tonumber(app.db:value "SELECT version FROM MOONTIDE_SCHEMA") end
  local function moment(seconds) return app.db:moment(os.date("!%Y-%m-%dT%H:%M:%S.000000Z", seconds)) end

  local function register(id, beat, expiry)
    app.db:execute(REGISTER:format(id, moment(beat), moment(beat), moment(expiry)))
  end

  local function awaiting_hosts()
    local upgrade = app:start("schema", "upgrade")
    process.wait_until(function() return upgrade:err():find "'old%-machine' is running or was killed" end, 20,
      "the wait for the host")
    return upgrade
  end

  it("is refused while a host renews its record #wide", function()
    register("live", os.time() - 1, os.time() + 3600)
    local shape = app.db:shape()
    local upgrade = awaiting_hosts()
    app.db:execute("UPDATE PARTITION_INSTANCES SET last_heartbeat = '" .. moment(os.time() + 1) .. "'")
    local result = upgrade:wait()
    assert.equal(3, result.code)
    assert.matches("is running on 'old%-machine'.*scale to zero", result.err)
    assert.same(shape, app.db:shape())
    assert.equal(2, version())
  end)

  it("waits for the record of a killed host to expire #wide", function()
    register("killed", os.time() - 1, os.time() + 3600)
    local upgrade = awaiting_hosts()
    assert.equal(2, version())
    app.db:execute("UPDATE PARTITION_INSTANCES SET expires_at = '" .. moment(1) .. "'")
    assert.equal(0, upgrade:wait().code)
    assert.equal(3, version())
  end)

  -- On MariaDB, a frozen reader could hold a lock that the other program's DDL needs.
  if database.name ~= "mysql" then
    it("does not mistake the hosts of a program that has overtaken it for old ones #wide", function()
      register("killed", os.time() - 1, os.time() + 3600)
      local upgrade = awaiting_hosts()
      upgrade:signal "STOP"
      app.db:execute "DELETE FROM PARTITION_INSTANCES"
      app:ok("schema", "upgrade")
      app.db:execute(("INSERT INTO PARTITION_INSTANCES VALUES ('new', 'new-machine', '%s', '%s', '%s', 3)")
        :format(moment(os.time()), moment(os.time() + 1), moment(os.time() + 3600)))
      upgrade:signal "CONT"
      local result = upgrade:wait()
      assert.equal(0, result.code, result.err)
    end)
  end

  it("takes the leases of a worker that it has missed, and keeps it from registering again", function()
    register("frozen", 1, 2)
    app.db:execute [[INSERT INTO PARTITION_OWNERSHIP VALUES ('listener', 'held', 0, 'frozen', 7)]]
    app:ok("schema", "upgrade")
    assert.equal(0, app:count "PARTITION_INSTANCES")
    assert.equal(1, app:count "PARTITION_OWNERSHIP WHERE consumer_name = 'held' AND generation = 8")
    assert.error_matches(function() register("frozen", 1, 2) end, "schema_version")
  end)

  it("changes nothing if the configuration does not fit the database", function()
    local shape = app.db:shape()
    assert.matches("created with 2 partitions",
      app:fails(3, "schema", "upgrade", { env = { MOONTIDE_PARTITIONS = "3" } }))
    assert.same(shape, app.db:shape())
  end)

  it("adds no column to a table that is not Moontide's", function()
    app.db:execute "DROP TABLE MOONTIDE_SCHEDULES"
    app.db:execute "CREATE TABLE MOONTIDE_SCHEDULES (own INTEGER)"
    local shape = app.db:shape()
    assert.matches("MOONTIDE_SCHEDULES has no column schedule_name", app:fails(3, "schema", "upgrade"))
    assert.same(shape, app.db:shape())
  end)

  it("converts the own table of a saga that the configuration no longer names", function()
    local revised = app:count "toll_sagas WHERE id IN (SELECT instance_id FROM MOONTIDE_SAGA_REVISIONS)"
    assert.is_true(revised > 0)
    app:configure((app.configured:gsub('sagas = { toll = "toll_sagas" },', "")))
    app:ok("schema", "upgrade")
    assert.equal(revised, app:count "toll_sagas WHERE revision = 1")
  end)

  it("can run in two programs at once #wide", function()
    app.db:execute "INSERT INTO MOONTIDE_STATE VALUES ('ignored-starts', 'planted', '', '2 7')"
    local first, second = app:start("schema", "upgrade"), app:start("schema", "upgrade")
    for _, upgrade in ipairs { first, second } do
      local result = upgrade:wait()
      assert.equal(0, result.code, result.err)
    end
    assert.equal(0, app:count "MOONTIDE_SCHEMA WHERE migration_step IS NOT NULL")
    -- A second conversion of a value would nest it.
    assert.equal('{"count":2,"position":7}', app.db:value "SELECT value FROM MOONTIDE_STATE WHERE name = 'planted'")
  end)

  it("keeps every subcommand out until it has finished", function()
    app:ok("schema", "upgrade")
    app.db:execute "UPDATE MOONTIDE_SCHEMA SET migration_step = 998"
    for _, subcommand in ipairs { "status", "plan", "sagas" } do
      assert.matches("has not finished", app:fails(3, subcommand))
    end
    app:ok("schema", "upgrade")
    app:ok "sagas"
  end)

  it("is left to schema upgrade without schema.create, and schema print gives its DDL", function()
    assert.matches("schema print.*schema upgrade", app:fails(3, "run", "--until-idle", WITHOUT_CREATE))
    register("frozen", 1, 2)
    local ddl = app:ok("schema", "print", WITHOUT_CREATE)
    assert.matches("ALTER TABLE toll_sagas ADD COLUMN revision", ddl, 1, true)
    assert.not_matches("CREATE TABLE IF NOT EXISTS EVENT_STORE", ddl, 1, true)
    app.db:client(ddl)
    assert.not_matches("ADD COLUMN", app:ok("schema", "print", WITHOUT_CREATE), 1, true)
    assert.matches("version 2", app:fails(3, "status", WITHOUT_CREATE))
    app:ok("schema", "upgrade", WITHOUT_CREATE)
    assert.equal(3, version())
    assert.matches("CREATE TABLE IF NOT EXISTS EVENT_STORE", app:ok("schema", "print", WITHOUT_CREATE), 1, true)
  end)

  if database.name == "sqlite" then
    it("first copies the file, with its permissions", function()
      local path = app.db.url:match "^sqlite:(.*)"
      path = path:find "^/" and path or app:file(path)
      app:exec("chmod", "600", path)
      local shape, jobs = app.db:shape(), app:count "MOONTIDE_JOB_DETAILS"
      assert.matches("before-schema-3", app:ok("schema", "upgrade"), 1, true)
      assert.equal("rw-------", lfs.attributes(path .. ".before-schema-3", "permissions"))
      assert(os.rename(path .. ".before-schema-3", path))
      assert.same({ shape, jobs, 2 }, { app.db:shape(), app:count "MOONTIDE_JOB_DETAILS", version() })
    end)

    it("changes nothing if the copy cannot be written", function()
      local path = app.db.url:match "^sqlite:(.*)"
      assert(lfs.mkdir((path:find "^/" and path or app:file(path)) .. ".before-schema-3"))
      local shape = app.db:shape()
      assert.matches("cannot write the backup", app:fails(69, "schema", "upgrade"))
      assert.same(shape, app.db:shape())
    end)
    return
  end

  local function user_of_rows()
    local user = restricted.new(app, database)
    if database.name == "postgres" then
      user:grant("USAGE", "SCHEMA " .. app.db.schema)
      user:grant("SELECT, INSERT, UPDATE, DELETE", "ALL TABLES IN SCHEMA " .. app.db.schema)
      user:grant("ALL", "ALL SEQUENCES IN SCHEMA " .. app.db.schema)
    else
      user:grant("SELECT, INSERT, UPDATE, DELETE, EXECUTE", "*")
    end
    return user
  end

  it("keeps the version if its user may not alter the tables", function()
    local result = app:moontide("schema", "upgrade", "--database", user_of_rows().url)
    assert.not_equal(0, result.code)
    assert.matches("let the tables' owner run", result.err)
    assert.equal(2, version())
  end)

  it("converts as a user without DDL after the printed DDL, and empties the tables that it may not drop", function()
    app.db:client(app:ok("schema", "print", WITHOUT_CREATE))
    local report = app:ok("schema", "upgrade", "--database", user_of_rows().url, WITHOUT_CREATE)
    assert.equal(0, app:count "MOONTIDE_JOB_DETAILS")
    assert.is_true(app:count "MOONTIDE_JOBS WHERE priority <> 0" > 0)
    app.db:client(assert(report:match "let their owner run:([^\n]*DROP TABLE MOONTIDE_JOB_DETAILS;[^\n]*)"))
    app:ok "sagas"
  end)
end)
