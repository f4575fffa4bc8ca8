-- Repeating a write needs no privilege that the first write did not need.
-- Tags: #wide
local application = require "spec.support.application"
local cluster = require "spec.support.cluster"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"

local SCRIPT = [[local m = require "moontide"
return m.event_type "Due" { store = "typed", recorded = true, fields = { n = m.types.integer() } }]]
local WARNING = "cannot wait for the synchronous replicas"

local place, app, server

local function start(name, options)
  place = folder.new()
  server = cluster[name == "mysql" and "mariadb" or name](place, options)
  app = application.new { handlers = { ["a.lua"] = SCRIPT } }
  app:ok("run", "--until-idle", "--database", server.url)
  app:configure "schema = { create = false }"
end

-- Returns the log.
local function emit(event_type)
  return app:expect(0, "emit", "--database", server.url:gsub("://[^/@]*@", "://writer@"),
    { stdin = application.json.encode { type = event_type, id = "one", payload = { n = 1 } } }).err
end

after_each(function()
  app:close()
  place:close()
end)

dialect.only("mysql", function(database)
  it("replicates a repeated emit without a privilege on the event store's counter", function()
    start("mysql", { "--log-bin=binlog", "--binlog-format=ROW" })
    local function allow(tables)
      server:execute(("USE moontide; DROP USER IF EXISTS $u; CREATE USER $u; GRANT SELECT ON moontide.* TO $u; "
        .. tables:gsub("%S+", "GRANT ALL ON %0 TO $u;")):gsub("%$u", "writer@'127.0.0.1'"))
    end
    local function wait_for_replica(on)
      server:execute("SET GLOBAL rpl_semi_sync_master_timeout = 1, GLOBAL rpl_semi_sync_master_enabled = " .. on)
    end
    local function logged() return tonumber(app:shell(("cat %s/data/binlog.0* | wc -c"):format(server.path)).out) end

    for event_type, tables in pairs {
      Seen = "EVENT_CAPTURE_RECORDS EVENT_CAPTURE_GLOBAL_POSITION",
      Due = "typed_due MOONTIDE_JOBS MOONTIDE_JOB_LISTENERS MOONTIDE_TYPED_TYPES",
    } do
      allow(tables)
      for _ = 1, 2 do emit(event_type) end
      if not database.oracle then -- where a repeat never waits
        wait_for_replica(1)
        local before = logged()
        assert.not_matches(WARNING, emit(event_type))
        assert.is_true(logged() > before)
        wait_for_replica(0)
      end
    end
    server:execute "ALTER TABLE moontide.MOONTIDE_TYPED_TYPES ADD CONSTRAINT none_left CHECK (event_type = 'Due')"
    allow ""
    assert.not_matches(WARNING, emit "Seen")
    if database.oracle then return end
    wait_for_replica(1)
    assert.matches(WARNING, emit "Seen")
  end)
end)

dialect.only("postgres", function()
  it("repeats an emit without the privilege to use PL/pgSQL", function()
    start "postgres"
    server:value "CREATE ROLE writer LOGIN IN ROLE pg_read_all_data, pg_write_all_data; \z
      REVOKE USAGE ON LANGUAGE plpgsql FROM PUBLIC"
    for _ = 1, 2 do assert.not_matches(WARNING, emit "Due") end
  end)
end)
