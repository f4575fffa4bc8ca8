-- A host that does not run its own files: it has none, they were refused, or it cannot run the current release.
-- Tags: #wide
local application = require("spec.support.application").continuing
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local lfs = require "lfs"

local TOTALS = [[return require("moontide").projection "totals" { %s
  on = { Added = function(state) state.version = %d end } }]]
local NEW_KEY = "key = function(event) return event.key:lower() end,"
local ROWS = "SELECT count(*) FROM MOONTIDE_WORKERS"

dialect.each(function(database)
  local workers = database.one_writer and 1 or 2

  describe("a host", function()
    local app

    local function write(version, fields) app:write("handlers/totals.lua", TOTALS:format(fields or "", version)) end

    before_each(function()
      app = application.new { database = database }
      app:write("bare/moontide.conf.lua", app:read "moontide.conf.lua")
      write(1)
    end)

    after_each(function() app:close() end)

    local function bare() return { cwd = app:file "bare" } end

    local function stop(host)
      host:signal "TERM"
      local result = host:wait(30)
      assert.equal(0, result.code, result.err)
    end

    local function runs(host, version)
      local key = "k" .. app:count()
      app:append { { type = "Added", aggregate_id = key } }
      local state = await.state(host, "the event", function()
        local found = app.db:value(("SELECT state FROM totals WHERE read_model_id = '%s'"):format(key))
        return found ~= "" and found
      end)
      assert.equal(version, application.json.decode(state).version)
    end

    -- No host can load the current release afterwards.
    local function lose_text() app.db:execute "UPDATE MOONTIDE_RELEASES SET bundle = NULL" end

    for _, count in ipairs { workers, 0 } do
      it(("without scripts runs each current release, with --workers %d"):format(count), function()
        app:ok "deploy"
        local host = await.running(app, "run", "--workers", tostring(count), bare())
        runs(host, 1)
        write(2)
        app:ok "deploy"
        runs(host, 2)
        stop(host)
        assert.equal(1, await.lines(host, "switched to release"))
        assert.not_matches("level=error", host:err())
      end)
    end

    it("without scripts runs the current release until idle", function()
      app:ok "deploy"
      app:append { { type = "Added" } }
      app:ok("run", "--until-idle", bare())
      assert.equal(1, app:count "totals")
    end)

    it("without scripts refuses a reload, and reports no problem for that", function()
      app:ok "deploy"
      local host = await.running(app, "run", "--workers", "1", bare())
      assert.matches("the scripts folder", app:fails(78, "reload", bare()), 1, true)
      runs(host, 1)
      assert.equal("0", app.db:value(ROWS .. " WHERE refusal IS NOT NULL OR edited"))
    end)

    it("without scripts exits if the database has no release, or none that it can run", function()
      app:append { { type = "Added" } }
      for _, mode in ipairs { "--workers=1", "--workers=0", "--until-idle" } do
        assert.matches("the database has no release", app:fails(78, "run", mode, bare()), 1, true)
      end
      app:ok "deploy"
      lose_text()
      for _, mode in ipairs { "--workers=1", "--workers=0", "--until-idle" } do
        assert.matches("this host cannot run release", app:fails(3, "run", mode, bare()), 1, true)
      end
    end)

    it("without scripts stands by in replaced workers, logs that once, and resumes with the next release", function()
      app:ok "deploy"
      local host = await.running(app, "run", "--workers", tostring(workers), bare())
      await.value(host, app.db, ROWS, workers)
      lose_text()
      for _ = 1, workers do await.replace_worker(host, app.db, "TERM") end
      await.value(host, app.db, ROWS .. " WHERE standby IS NOT NULL", workers)
      assert.equal(1, await.lines(host, "this host stands by"))
      write(2)
      app:ok("deploy", "--accept")
      runs(host, 2)
      stop(host)
      assert.not_matches("has exited", host:err())
    end)

    it("with refused files is not ready while another host has the current ones, and logs that once", function()
      app:write("old/moontide.conf.lua", app:read "moontide.conf.lua")
      app:write("old/handlers/totals.lua", app:read "handlers/totals.lua")
      local old = await.running(app, "run", "--workers", "1", { cwd = app:file "old" })
      runs(old, 1)
      write(2, NEW_KEY)
      local host = await.start(app, "run", "--workers", tostring(workers))
      await.value(host, app.db, ROWS .. " WHERE refusal IS NOT NULL", workers)
      assert.is_false(host.is_ready())
      stop(old)
      await.ready(host)
      runs(host, 1)
      assert.equal(1, await.lines(host, "files were refused"))
    end)

    it("with refused files exits with status 3 under --until-idle, or if it cannot run the release", function()
      app:append { { type = "Added" } }
      app:ok("run", "--until-idle")
      write(2, NEW_KEY)
      assert.matches("projection 'totals'", app:fails(3, "run", "--until-idle"), 1, true)
      lose_text()
      app:fails(3, "run", "--workers", "1")
    end)

    for _, signal in ipairs { "TERM", "KILL" } do
      it(("keeps the row of a worker that got SIG%s, and leaves no row after its stop"):format(signal), function()
        local host = await.running(app, "run", "--workers", "1")
        local first = app.db:value "SELECT instance_id FROM MOONTIDE_WORKERS"
        local row = ("SELECT counts_until FROM MOONTIDE_WORKERS WHERE instance_id = '%s'"):format(first)
        local before = app.db:value(row)
        await.replace_worker(host, app.db, signal)
        await.value(host, app.db, ROWS, 2)
        assert.is_true(app.db:value(row) > before)
        stop(host)
        assert.equal("0", app.db:value(ROWS))
      end)
    end
  end)
end)

it("a host without scripts creates no SQLite file", function()
  local app = application.new {}
  finally(function() app:close() end)
  assert(lfs.rmdir(app:file "handlers"))
  for _, mode in ipairs { "--workers=1", "--until-idle" } do
    assert.matches("there is no folder 'handlers'", app:fails(78, "run", mode), 1, true)
  end
  assert.is_nil(app:read "moontide.db")
end)
