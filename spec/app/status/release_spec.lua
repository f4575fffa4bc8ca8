-- The current release and the hosts, in the report of `status`.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

local TOTALS = [[local m = require "moontide"
return m.projection "totals" { fields = { n = m.types.integer() }, on = { A = function(state) state.n = %d end } }]]

dialect.each(function(database)
  describe("status", function()
    local app

    before_each(function() app = application.new { database = database } end)
    after_each(function() app:close() end)

    local function on(folder, ...) return "--config", folder .. "/moontide.conf.lua", ... end
    local function write(folder, n)
      app:write(folder .. "/handlers/p.lua", TOTALS:format(n))
      app:write(folder .. "/moontide.conf.lua", app:read "moontide.conf.lua")
    end
    local function deploy(folder, n)
      write(folder, n)
      return app:json(on(folder, "deploy")).release
    end
    local function report(folder) return app:json(on(folder, "status")) end

    it("first says that the local files are not the current release", function()
      write("old", 1)
      app:ok(on("old", "schema", "upgrade"))
      assert.same({ {}, nil }, { report "old".note_codes, report "old".release })
      local old, new = deploy("old", 1), deploy("new", 2)
      assert.same({ "status/files_differ" }, report "old".note_codes)
      assert.same({}, report "new".note_codes)
      local text = app:ok(on("old", "status"))
      assert.same({ old:sub(1, 8), new:sub(1, 8) },
        { text:match "^note: these files %((.-)%) differ from the current release %((.-)%)" })
      assert.equal(new:sub(1, 8), text:match "\nrelease (%S+) is current %(deployment 2, by deploy%)\n$")
      app:write("new/handlers/p.lua", "return {")
      assert.matches("^note: these files do not load", app:ok(on("new", "status")))
    end)

    it("lists a host once, with its release and its files", function()
      local old, new = deploy("old", 1), deploy("new", 2)
      local workers = database.name == "sqlite" and 1 or 2
      local host = await.running(app, on("old", "run", "--workers", workers))
      await.value(host, app.db, "SELECT count(*) FROM MOONTIDE_WORKERS", workers)
      local found = report "new"
      assert.same({ 2, new, "deploy" }, { found.release.deployment, found.release.digest, found.release.origin })
      assert.same({ 1, new, old, {} },
        { #found.scripts, found.scripts[1].version, found.scripts[1].files, found.problems })
      assert.same({ new:sub(1, 8), old:sub(1, 8) },
        { app:ok(on("new", "status")):match "\nhost %S+ runs (%S+) since %S+; it has the files of (%S+)\n$" })
      host:signal "TERM"
      host:wait()
      assert.same({}, report "new".scripts)
    end)

    it("shows the former release of a host that has not switched", function()
      local old = deploy("old", 1)
      local host = await.running(app, on("old", "run", "--workers", "1"))
      await.value(host, app.db, "SELECT count(*) FROM PARTITION_INSTANCES", 1)
      await.frozen(host, app.db)
      local new = deploy("new", 2)
      local found = report "new"
      host:signal_all "CONT"
      assert.same({ new, old }, { found.release.digest, found.scripts[1].version })
    end)

    it("notes edited files, and has a problem while files are refused", function()
      deploy("current", 1)
      write("host", 1)
      local host = await.running(app, on("host", "run", "--workers", "1"))
      local function await_codes(notes, problems)
        await.state(host, notes .. problems, function()
          local found = report "current"
          return table.concat(found.note_codes):find(notes) and table.concat(found.problem_codes) == problems
        end)
      end
      write("host", 2)
      await_codes("^status/reload_pending$", "")
      assert.is_true(report "current".scripts[1].edited)
      app:write("host/handlers/p.lua", "return {")
      app:fails(78, on("host", "reload"))
      await_codes("^$", "status/reload_refused")
      assert.matches("handlers/p.lua:1", report "current".scripts[1].error)
      write("host", 1)
      app:ok(on("host", "reload"))
      await_codes("^$", "")
    end)

    it("stops reporting an edit that waits or was refused once a subcommand has deployed it", function()
      deploy("host", 1)
      local host = await.running(app, on("host", "run", "--workers", "1"))
      local function deploy_edit(code, ...)
        await.state(host, code, function() return app:moontide(on("host", "status")).out:find(code, 1, true) end)
        local release = app:json(on("host", "deploy", ...)).release
        await.state(host, "the host's files", function() return report "host".scripts[1].files == release end)
        await.state(host, "no note", function() return not app:moontide(on("host", "status")).out:find "reload" end)
      end
      app:write("host/handlers/l.lua", 'return require("moontide").listener "l" { start = "now", on = { A = type } }')
      deploy_edit "status/reload_pending"
      for _, name in ipairs { "l", "p" } do assert(os.remove(app:file("host/handlers/" .. name .. ".lua"))) end
      app:write("host/handlers/o.lua", 'return require("moontide").listener "o" { start = "now", on = { Z = type } }')
      app:fails(3, on("host", "reload"))
      deploy_edit("status/reload_refused", "--accept")
    end)

    it("has a problem while a deployment that has begun is not continued", function()
      deploy("old", 1)
      local new = deploy("new", 2)
      local function offer(state, year)
        app.db:execute(("UPDATE MOONTIDE_RELEASES SET state = '%s', expires_at = '%s' WHERE deployment_no = 2"):format(
          state, year .. (database.name == "mysql" and "-01-01 00:00:00" or "-01-01T00:00:00.000000Z")))
        return report "old"
      end
      assert.same({ {}, {} }, { offer("OFFERED", 2020).problems, offer("BEGUN", 2099).problems })
      local found = offer("BEGUN", 2020)
      assert.same({ "status/deployment_interrupted" }, found.problem_codes)
      assert.matches(new:sub(1, 8), found.problems[1], 1, true)
    end)
  end)
end)
