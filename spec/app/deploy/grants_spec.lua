-- The plan names all privileges that a host's user lacks. They are those of the manual, and they are enough.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local process = require "spec.support.process"

local PRELUDE = 'local m = require "moontide"\nlocal t = m.types\nreturn { '

local JOBS = [[m.event_type "Due" { store = "typed", fields = { n = t.integer() } },
  m.listener "worker" { delivery = "deferred", on = { Due = function(_, ctx) ctx:emit("Done", {}) end } },
  m.listener "feeder" { start = "beginning", on = { ["thing.Happened"] = function(_, ctx)
    ctx:emit("Due", { n = 1 })
  end } },]]

local EVERYTHING = JOBS .. [[
  m.event_type "Opened" { fields = { who = t.text() }, tags = { "who" } },
  m.aggregate "account" { snapshot = { every = 1, version = 1 }, apply = { Opened = function(s) s.open = true end },
    closes = true, commands = { open = function() return { m.event("Opened", { who = "Ann" }) } end } },
  m.projection "sums" { on_change = "side-by-side", on = { ["thing.Happened"] = function(s) s.n = 1 end } },
  m.projection "copies" { source = "read-model:sums", on = { ["read-model.Changed"] = function(s) s.n = 1 end } },
  m.publisher "mail" { to = "stdout:" },
  m.outbox "legacy" { table = "legacy", layout = "debezium", to = "mail" },
  m.inbox "hooks" { from = "http:", secret = "hooks" },
  m.schedule "hourly" { every = "1h", emit = "Struck" },
  m.source "shop" { table = "shop", ordered = true,
    columns = { position = "seq", key = "stream", type = "kind", payload = "body" } },
  m.projection "sales" { source = "table:shop", on = { Sold = function(s) s.n = 1 end } },
  m.saga "calling" { id = function(e) return e.aggregate_id end, start = "beginning", starts = { "thing.Happened" },
    steps = { { name = "call", timeout = "1h", pivot = true, call = function() return 1 end } } },
  m.saga "watch" { id = function(e) return e.aggregate_id end, start = "beginning", starts = { "thing.Happened" },
    revision = 1, upcast = { [0] = function(state) return state end },
    associations = { parcel = { value = m.by "parcel", events = { "Scanned" } } },
    on = { Scanned = function() end, ["thing.Happened"] = function(saga, e, ctx)
      saga:associate("parcel", e.aggregate_id)
      saga:deadline("later", "1h")
      ctx:dispatch("account", "A", "open", {})
      ctx:publish("mail", "Send", {})
      ctx:publish("mail", "Remind", {}, { after = "1h" })
    end },
    deadlines = { later = function() end } },]]

local SETTINGS = [[partitions = 4, strict = true, outbox = { relay = true, keep = "1d" }, capture = { max_age = "1d" },
  http = { allow = { "127.0.0.1" } }, secrets = { hooks = "whsec_c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0" },]]

-- The manual's write privileges, as a set of "table RIGHT".
local function documented(postgres)
  local set = {}
  local text = assert(process.read_file(folder.source "docs/reference/schema.md")):match "| rights | on |(.-)\n\n"
  for rights, tables in text:gmatch "\n| ([^|]+) | ([^|]+) |" do
    for name in tables:gmatch "%f[%w_]%u[%u_]+%f[^%w_]" do
      for right in rights:gmatch "%u%u%u+" do
        local sequence = postgres and name:find "_POSITIONS?$" ~= nil
        if right ~= "SELECT" and (right == "USAGE") == sequence then set[name:lower() .. " " .. right] = true end
      end
    end
  end
  return set
end

dialect.servers(function(database)
  local postgres = database.name == "postgres"

  describe("a restricted user", function()
    local app, role, who, url

    local function create(declarations, settings, ...)
      app = application.new { database = database, config = settings,
        handlers = { ["all.lua"] = PRELUDE .. declarations .. " }" } }
      for _, sql in ipairs { ... } do app.db:execute(sql) end
      app:ok("run", "--until-idle")
      app:configure(settings .. " schema = { create = false }")
      role = ("spec_%s"):format(app.root:match "(%w+)$"):lower()
      who = postgres and role or role .. "@'%'"
      url = app.db.url:gsub("://[^/@]*@", "://" .. role .. ":secret@")
      app.db:execute((postgres and "CREATE ROLE %s LOGIN PASSWORD 'secret'" or "CREATE USER %s IDENTIFIED BY 'secret'")
        :format(who))
      app:on_close(function()
        app.db:execute(postgres and ("DROP OWNED BY %s; DROP ROLE %s"):format(who, who) or "DROP USER " .. who)
      end)
    end

    local function findings(code, ...)
      return application.json.decode(app:expect(code, "plan", "--json", ...).out).changes
    end

    local function grant_missing()
      local found = findings(3, "--user", role)
      assert.same({ 1, "grants" }, { #found, found[1].change })
      local statements = found[1].message:match "GRANT .*"
      app.db:execute(statements)
      return statements
    end

    local function revoke(rights, name) app.db:execute(("REVOKE %s ON %s FROM %s"):format(rights, name, who)) end

    after_each(function() app:close() end)

    it("gets the manual's privileges from one plan, and they are enough", function()
      create(EVERYTHING, SETTINGS, "CREATE TABLE shop (seq BIGINT PRIMARY KEY, stream TEXT, kind TEXT, body TEXT)",
        "CREATE TABLE legacy (id VARCHAR(36) PRIMARY KEY, aggregatetype TEXT, aggregateid TEXT, type TEXT, \z
          payload TEXT)")
      local named = {}
      for rights, name in grant_missing():gmatch "GRANT ([%u, ]+) ON [^.;]*%.`?([%w_]+)" do
        for right in rights:gmatch "%u+" do
          local declared = name == "sums" or name == "copies" or name == "sales" or name == "typed_due"
          if right ~= "SELECT" and not declared then named[name:lower() .. " " .. right] = true end
        end
      end
      assert.same(documented(postgres), named)
      assert.same({}, findings(0, "--user", role))
      app.db:execute(("GRANT SELECT ON shop TO %s; GRANT SELECT, UPDATE, DELETE ON legacy TO %s"):format(who, who))
      assert.same({}, findings(0, "--database", url))

      app:append { {}, { aggregate_id = "A-2" } }
      app.db:execute "INSERT INTO shop VALUES (1, 'a', 'Sold', '{}')"
      local result = app:expect(0, "run", "--until-idle", "--database", url)
      assert.not_matches("warn", result.err:lower())
      app:ok("command", "account", "A", "open", "--database", url)
      for name, count in pairs { copies = 2, sales = 1, MOONTIDE_SAGA_ASSOCIATIONS = 2, MOONTIDE_OUTBOX_DELAYS = 2,
        AGGREGATE_SNAPSHOTS = 1, ["EVENT_CAPTURE_RECORDS WHERE event_type = 'Done'"] = 2 } do
        assert.equal(count, app:count(name), name)
      end
    end)

    it("gets enough from the plan for calls, and for resolving and deleting their sagas", function()
      create([[m.saga "order" { id = function(e) return e.key end, start = "beginning", starts = { "thing.Happened" },
        steps = { { name = "pay", timeout = "1h", pivot = true, call = function() return 1 end } } }]], "")
      assert.matches("moontide_saga_rounds", grant_missing():lower())
      app:append { { aggregate_id = "A" } }
      assert.not_matches("warn", app:expect(0, "run", "--until-idle", "--database", url).err:lower())
      app:ok("sagas", "resolve", "order", "A", "--note=none", "--database", url)
      app:ok("sagas", "delete", "order", "A", "--database", url)
      assert.equal(0, app:count "MOONTIDE_SAGA_ROUNDS")
    end)

    it("needs the privileges of the safeguards in use under schema.require_safeguards", function()
      create(JOBS, "")
      grant_missing()
      app:configure "schema = { create = false, require_safeguards = true }"
      assert.matches("GRANT SELECT ON [^;]*moontide_call_keys", (grant_missing():gsub("MOONTIDE[%u_]+", string.lower)))
      local function emit(code) return app:expect(code, "emit", "--database", url,
        { stdin = '{"type":"Due","payload":{"n":1}}' }).err end
      app:ok("run", "--until-idle", "--database", url)
      emit(0)
      revoke("UPDATE", "MOONTIDE_STATE")
      assert.matches("moontide_state", app:fails(3, "run", "--until-idle", "--database", url):lower())
      assert.matches("schema.require_safeguards.*moontide_state", emit(3):lower())
      app:configure "schema = { create = false }"
      app:ok("run", "--until-idle", "--database", url)
      emit(0)
    end)

    it("copies nothing with --mark-source if it may only read the table of the mark", function()
      create(JOBS, "")
      grant_missing()
      app.db:execute("GRANT SELECT ON MOONTIDE_REBUILDS TO " .. who)
      revoke("INSERT, UPDATE, DELETE", "MOONTIDE_STATE")
      assert.matches("cannot write to the source.*MOONTIDE_STATE",
        app:fails(78, "copy", "--database", url, "--to", "sqlite:copy.db", "--mark-source"))
    end)

    it("needs no privilege on the rounds for steps without calls", function()
      create([[m.publisher "out" { to = "stdout:" }, m.event_type "thing.Happened" {
          personal = { subject = "who", erase = { name = "-" } } },
        m.saga "order" { id = function(e) return e.key end, start = "beginning", starts = { "thing.Happened" },
          steps = { { name = "mail", to = "out", command = "Mail", compensate = false } } }]], "")
      grant_missing()
      app.db:execute(("GRANT ALL ON %s TO %s"):format(postgres and "ALL TABLES IN SCHEMA " .. app.db:query(
        "SELECT current_schema() AS s")[1].s or "MOONTIDE_SAGA_ROUNDS", who))
      revoke("ALL", "MOONTIDE_SAGA_ROUNDS")
      app:append { { aggregate_id = "A", payload = '{"who":"C-1","name":"Ann"}' }, { aggregate_id = "B" } }
      app:ok("run", "--until-idle", "--database", url)
      for _, words in ipairs { { "status" }, { "sagas", "--state=unresolved" }, { "sagas", "show", "order", "A" },
        { "sagas", "delete", "order", "B" }, postgres and { "forget", "C-1" } or nil } do
        app:ok("--database", url, unpack(words))
      end
      assert.matches("MOONTIDE_SAGA_ROUNDS", app:fails(3, "sagas", "resolve", "--all", "--note=x", "--database", url))
      app:configure "schema = { create = false }, clock_offset = 3000000"
      app:ok("run", "--until-idle", "--database", url)
      assert.equal(0, app:count "SAGA_INSTANCES")
    end)

    it("is told all missing privileges by a start, and by its own plan", function()
      create(JOBS, "partitions = 4,")
      grant_missing()
      revoke("DELETE", "PARTITION_MEMBERS")
      revoke("INSERT, UPDATE", "MOONTIDE_JOBS")
      revoke("INSERT", "MOONTIDE_STATE")
      local statements = app:fails(3, "run", "--database", url):match "GRANT [^\n]*"
      assert.equal(3, select(2, statements:gsub("GRANT", "")))
      assert.equal(findings(3, "--database", url)[1].message:match "GRANT .*"
        .. " -- [plan/grants] (see `moontide explain plan/grants`)", statements)
      app.db:execute(statements)
      assert.same({}, findings(0, "--database", url))
    end)

    it("is told all missing privileges by a start that cannot check the schema", function()
      create(JOBS, "partitions = 4,")
      grant_missing()
      revoke("SELECT", "HIGH_WATER_MARK_STORE")
      revoke("DELETE", "PARTITION_MEMBERS")
      app.db:execute(app:fails(1, "run", "--until-idle", "--database", url):match "run: (GRANT [^\n]*)")
      app:ok("run", "--until-idle", "--database", url)
    end)

    it("is told the privileges for renaming a projection, and they are enough", function()
      local projection = 'm.projection %s table = "sums", on = { Paid = function() end } }'
      create(projection:format '"a" {', "partitions = 4,")
      grant_missing()
      app:write("handlers/all.lua", PRELUDE .. projection:format '"b" { renamed_from = "a",' .. " }")
      app.db:execute(findings(3, "--user", role)[1].message:match "GRANT .*")
      app:ok("run", "--until-idle", "--database", url)
    end)

    it("gets the same findings from a plan, a reload and a start, before a first `closes` writes", function()
      create(JOBS, "partitions = 4, reload = { watch = false },")
      grant_missing()
      app.db:execute("GRANT SELECT ON MOONTIDE_CLOSED_STREAMS TO " .. who) -- MariaDB would hide the table
      await.running(app, "run", "--workers", "1", "--database", url)
      for _, case in ipairs { { "grants", 3, "closes = true" },
        { "optional-grants", 0, "snapshot = { every = 1 }" } } do
        app:write("handlers/more.lua", PRELUDE .. ([[m.aggregate "a" { %s, apply = { Made = function() end },
          commands = { make = function() return m.event "Made" end } } }]]):format(case[3]))
        local found = findings(case[2], "--user", role)[1]
        local grants = found.message:match "GRANT [%u, ]+"
        assert.equal(case[1], found.change)
        assert.matches(grants, app:expect(case[2], "reload", "--database", url).out, 1, true)
        assert.matches(grants, app:expect(case[2], "run", "--until-idle", "--database", url).err, 1, true)
      end
    end)

    it("who only reads can plan, and is told to name the hosts' user", function()
      create(JOBS, "partitions = 4,")
      local statements = findings(3, "--user", role)[1].message:match "GRANT .*"
      app.db:execute((statements:gsub("GRANT SELECT[%u, ]- ON", "GRANT SELECT ON")))
      local found = findings(0, "--database", url)
      assert.same({ 1, "not-checked" }, { #found, found[1].change })
      assert.matches("--user", found[1].message, 1, true)
      found = findings(postgres and 3 or 0, "--database", url, "--user", role)
      assert.equal(postgres and "grants" or "not-checked", found[1].change)
      assert.matches("has no user 'nobody'", findings(3, "--user", "nobody")[1].message)
    end)

    it("emits typed events without privileges on MOONTIDE_STATE, and is warned", function()
      create(JOBS, "partitions = 4,")
      grant_missing()
      revoke("ALL", "MOONTIDE_STATE")
      assert.equal("optional-grants", findings(0, "--database", url)[1].change)
      app:append { {} }
      app:ok("emit", "--database", url, { stdin = '{"type":"Due","payload":{"n":1}}\n' })
      assert.matches("moontide_state", app:expect(0, "run", "--until-idle", "--database", url).err:lower())
      assert.equal(2, app:count "EVENT_CAPTURE_RECORDS")
    end)

    it("keeps emitting typed events when it loses MOONTIDE_STATE under a running host", function()
      create(JOBS, "partitions = 4,")
      grant_missing()
      local host = await.running(app, "run", "--workers", "1", "--database", url)
      revoke("ALL", "MOONTIDE_STATE")
      app:append { {} }
      await.value(host, app.db, "SELECT count(*) FROM EVENT_CAPTURE_RECORDS", "1")
      assert.equal(0, app:count "CONSUMER_UNDELIVERED_MESSAGES")
      await.logged(host, "only for the listeners of these scripts")
    end)
  end)
end)
