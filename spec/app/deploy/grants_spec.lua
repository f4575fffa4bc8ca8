-- The plan names all privileges that a host's user lacks. They are those of the manual, and they are enough.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local process = require "spec.support.process"
local restricted = require "spec.support.restricted"

local PRELUDE = 'local m = require "moontide"\nlocal t = m.types\nreturn { '

local JOBS = restricted.JOBS

-- The manual's write privileges of a role, by the name of a table or by the words of the first cell.
local function documented(role)
  local rows = {}
  local text = assert(process.read_file(folder.source "docs/reference/schema.md"))
  for tables, host, eraser in text:match "| tables | `host` |(.-)\n\n":gmatch "\n| ([^|]+) | ([^|]+) | ([^|]+) |" do
    for name in (tables .. ", "):gmatch "(.-), " do
      rows[name:lower()] = ({ host = host, eraser = eraser, reader = "none" })[role]
    end
  end
  rows.typed_due = rows["the tables of job payloads"]
  return rows
end

dialect.servers(function(database)
  local postgres = database.name == "postgres"

  describe("a restricted user", function()
    local app, user, role, url

    local function create(declarations, settings, ...)
      app = application.new { database = database, config = settings,
        handlers = { ["all.lua"] = PRELUDE .. declarations .. " }" } }
      for _, sql in ipairs { ... } do app.db:execute(sql) end
      app:ok("run", "--until-idle")
      app:configure(settings .. " schema = { create = false }")
      user = restricted.new(app, database)
      role, url = user.name, user.url
    end

    local function findings(code, ...)
      return application.json.decode(app:expect(code, "plan", "--json", ...).out).changes
    end

    local function grant_missing() return user:grant_role() end

    local function revoke(rights, name) user:revoke(rights, name) end

    after_each(function() app:close() end)

    for _, word in ipairs { "reader", "host", "eraser" } do
      it(("gets the manual's privileges of the role %s from one plan"):format(word), function()
        create(restricted.EVERYTHING, restricted.SETTINGS, unpack(restricted.TABLES))
        assert.equal("grants", findings(3, "--user", role, "--role", word)[1].change)
        local rows, wanted, granted = documented(word), {}, {}
        for rights, name in user:grant_role(word):gmatch "GRANT ([%u, ]+) ON [^.;]*%.`?([%w_]+)" do
          granted[name:lower()] = rights
        end
        for _, name in ipairs(app.db:tables()) do
          local writes = rows[name:lower()] or rows["all other host tables"]
          if postgres and name:find "_POSITIONS?$" and writes ~= "none" then writes = "USAGE" end
          wanted[name:lower()] = writes == "none" and "SELECT" or "SELECT, " .. writes
        end
        wanted.shop, wanted.legacy, wanted.moontide_job_requests_arrival_seq = nil, nil, nil
        assert.same(wanted, granted)
        assert.same({}, findings(0, "--user", role, "--role", word))
      end)
    end

    it("reads as a reader, and erases only as an eraser", function()
      create([[m.event_type "thing.Happened" { personal = { subject = "who", erase = { name = "-" } } },
        m.projection "names" { on = { ["thing.Happened"] = function(s, e) s.name = e.payload.name end } }]], "")
      app:append { { payload = '{"who":"C-1","name":"Ada Lovelace"}' } }
      app:ok("run", "--until-idle")
      user:grant_role "reader"
      for _, word in ipairs { "status", "events", "topics", "dead-letters", "sagas", "jobs", "outbox" } do
        app:ok(word, "--database", url)
      end
      assert.equal("Ada Lovelace", app:json("read", "names", "A-1", "--database", url)[1].state.name)
      user:grant_role "host"
      assert.matches("grant update on %S*event_store", app:fails(3, "forget", "C-1", "--database", url):lower())
      user:grant_role "eraser"
      assert.is_true(app:json("forget", "C-1", "--database", url).complete)
      assert.equal("-", app:events()[1].payload.name)
      assert.matches("host, reader or eraser", app:fails(64, "plan", "--role", "owner"))
    end)

    it("runs every feature as a host", function()
      create(restricted.EVERYTHING, restricted.SETTINGS, unpack(restricted.TABLES))
      grant_missing()
      user:grant("SELECT", "shop")
      user:grant("SELECT, UPDATE, DELETE", "legacy")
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

    it("copies nothing with --mark-source if it may only read the table of the mark", function()
      create(JOBS, "")
      grant_missing()
      revoke("INSERT, UPDATE, DELETE", "MOONTIDE_STATE")
      assert.matches("cannot write to the source.*MOONTIDE_STATE",
        app:fails(78, "copy", "--database", url, "--to", "sqlite:copy.db", "--mark-source"))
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
      app.db:execute(app:fails(3, "run", "--until-idle", "--database", url):match "run: (GRANT [^\n]*;)")
      app:ok("run", "--until-idle", "--database", url)
    end)

    it("renames a projection as a host", function()
      local projection = 'm.projection %s table = "sums", on = { Paid = function() end } }'
      create(projection:format '"a" {', "partitions = 4,")
      grant_missing()
      app:write("handlers/all.lua", PRELUDE .. projection:format '"b" { renamed_from = "a",' .. " }")
      app:ok("run", "--until-idle", "--database", url)
    end)

    it("gets the same finding from a plan, a reload and a start, which write nothing", function()
      create(JOBS, "partitions = 4, reload = { watch = false },")
      grant_missing()
      await.running(app, "run", "--workers", "1", "--database", url)
      revoke("INSERT", "AGGREGATE_SNAPSHOTS")
      app:write("handlers/more.lua", PRELUDE .. 'm.listener "more" { start = "now", on = { Made = function() end } } }')
      local grant = findings(3, "--user", role)[1].message:match "GRANT INSERT .*"
      assert.matches(grant, app:expect(3, "reload", "--database", url).out, 1, true)
      assert.matches(grant, app:fails(3, "run", "--until-idle", "--database", url), 1, true)
      assert.equal(0, app:count "CONSUMERS WHERE consumer_name = 'more'")
    end)

    it("is only warned by a plan without schema.require_safeguards", function()
      create(JOBS, "partitions = 4,")
      grant_missing()
      revoke("INSERT", "AGGREGATE_SNAPSHOTS")
      app:configure "partitions = 4, schema = { create = false, require_safeguards = false }"
      assert.equal("optional-grants", findings(0, "--user", role)[1].change)
      assert.not_matches("GRANT", app:expect(0, "run", "--until-idle", "--database", url).err)
    end)

    it("who only reads can plan, and is told to name the hosts' user", function()
      create(JOBS, "partitions = 4,")
      user:grant_role "reader"
      local found = findings(0, "--database", url)
      assert.same({ 1, "not-checked" }, { #found, found[1].change })
      assert.matches("--user", found[1].message, 1, true)
      found = findings(postgres and 3 or 0, "--database", url, "--user", role)
      assert.equal(postgres and "grants" or "not-checked", found[1].change)
      assert.matches("has no user 'nobody'", findings(3, "--user", "nobody")[1].message)
    end)
  end)
end)
