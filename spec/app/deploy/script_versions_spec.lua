-- The history of loaded scripts.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

dialect.each(function(database)
  it("a host keeps the latest 50 script versions of its machine", function()
    local app = application.new { database = database, config = "workers = 1, reload = { watch = false }" }
    finally(function() app:close() end)
    app:write("handlers/a.lua", 'return require("moontide").event_type "A" {}')
    local host = await.running(app, "run")
    await.value(host, app.db, "SELECT count(*) FROM SCRIPT_VERSIONS", "1")
    local name, rows = app.db:value "SELECT host_name FROM SCRIPT_VERSIONS", {}
    for i = 0, 59 do
      local id = ("00000000-0000-7000-8000-%012d"):format(i)
      local at = (database.name == "mysql" and "2020-01-01 00:00:%02d" or "2020-01-01T00:00:%02d.000000Z"):format(i)
      rows[i + 1] = ("('%s', '%s', '%s', '%02d', 'REFUSED', '%s', '')"):format(id, id, i > 0 and name or "-", i, at)
    end
    app.db:execute("INSERT INTO SCRIPT_VERSIONS (id, host_id, host_name, version, outcome, loaded_at, changes) VALUES "
      .. table.concat(rows, ", "))
    app:write("handlers/a.lua", 'return require("moontide").event_type "B" {}')
    app:ok "reload"
    await.value(host, app.db, "SELECT count(*) FROM SCRIPT_VERSIONS WHERE outcome = 'LIVE'", "2")
    assert.equal("48|12", app.db:value
      "SELECT count(*), min(version) FROM SCRIPT_VERSIONS WHERE outcome = 'REFUSED' AND host_name <> '-'")
    assert.equal("00", app.db:value "SELECT version FROM SCRIPT_VERSIONS WHERE host_name = '-'")
  end)

  describe("status", function()
    local app

    before_each(function() app = application.new { database = database, config = "reload = { watch = false }" } end)
    after_each(function() app:close() end)

    local function write(folder, fields, name)
      app:write(folder .. "/handlers/p.lua", ([[local m = require "moontide"
        return m.projection "%s" { fields = { %s }, on = { A = function() end } }]]):format(name or "totals", fields))
      app:write(folder .. "/moontide.conf.lua", app:read "moontide.conf.lua")
    end
    local function on(folder, ...) return "--config", folder .. "/moontide.conf.lua", ... end
    local function differs(folder, ...)
      local codes = table.concat(application.json.decode(app:ok(on(folder, "status", "--json", ...))).note_codes, " ")
      return codes:find("status/files_differ", 1, true) ~= nil
    end
    local N, WIDER = "n = m.types.integer()", "n = m.types.integer(), more = m.types.integer()"

    it("first says that the files are not the deployed ones, with and without a host", function()
      write("old", N)
      write("new", WIDER)
      app:ok(on("old", "run", "--until-idle"))
      assert.same({ false, true }, { differs "old", differs "new" })
      app:ok(on("new", "rebuild", "totals"))
      local host = await.running(app, on("new", "run", "--workers", "1"))
      await.state(host, "its version", function()
        return app:ok(on("new", "status")):find "\nscripts %S+ running on"
      end)
      local text = app:ok(on("old", "status"))
      local version = text:match "^note: these files [^\n]* deployed last %(version (.-)%)[^\n]*\nproblem: "
      assert.equal(assert(text:match "\nscripts (%S+) running on", text), version, text)
      assert.same({ true, true, false }, { differs "old", differs("old", "totals"), differs "new" })
    end)

    it("has no such note for a copy, another application, a first deployment or a finished rollback", function()
      write("old", N)
      write("copy", N)
      write("new", N .. " --[=[ edited ]=]")
      write("other", N, "others")
      app:ok(on("old", "schema", "upgrade"))
      assert.is_false(differs "old")
      app:ok(on("old", "run", "--until-idle"))
      assert.same({ false, false }, { differs "copy", differs "other" })
      app:ok(on("other", "run", "--until-idle"))
      assert.same({ false, false }, { differs "old", differs "other" })
      app:ok(on("new", "run", "--until-idle"))
      assert.is_true(differs "old")
      app:ok(on("old", "run", "--until-idle"))
      assert.same({ false, true }, { differs "old", differs "new" })
    end)
  end)
end)
