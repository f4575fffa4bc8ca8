-- When a host deploys its own files without being told to.
-- Tags: #wide
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local fleet = require "spec.support.fleet"
local process = require "spec.support.process"

local listener, writing = fleet.listener, fleet.writing
local PAID, BOTH = listener "Paid = note", listener "Paid = note, Refunded = note"
local LEASE_MS = 3000

dialect.each(function(database)
  describe("a host with the files of an earlier release", function()
    local f, app

    before_each(function()
      f = fleet.new(database)
      app = f.app
      f:configure "3s"
    end)
    after_each(function() f:close() end)

    local function roll_out(older, newer)
      f:write("old", older)
      f:ok("old", "run", "--until-idle")
      f:start("new", newer)
    end

    local function assert_runs(word)
      local before = f:seen(word)
      f:append "Paid"
      f:await_seen(word, before + 20)
    end

    it("runs the current release while a host has its files, and deploys its own afterwards", function()
      roll_out(writing "old", writing "new")
      f:start "old"
      f:await_holders(2)
      assert_runs "new"
      f:stop "new"
      f:await_deployments(3)
      assert_runs "old"
    end)

    it("deploys them before it takes a killed host's leases, although its worker was replaced", function()
      roll_out(writing "old", writing "new")
      f:await_holders(1)
      await.frozen(f.hosts.new, app.db)
      f:start "old"
      await.replace_worker(f.hosts.old, app.db, "KILL")
      f:stop("new", "KILL")
      assert_runs "old"
      assert.equal(0, f:seen "new")
    end)

    it("does not take a crash of the other host's only worker for its end #slow", function()
      roll_out(writing "old", writing "new")
      f:start "old"
      for _ = 1, 3 do await.replace_worker(f.hosts.new, app.db, "KILL") end
      assert_runs "new"
      assert.equal(2, f:deployments())
    end)

    it("keeps its rollback when a frozen host returns, even after its own stop", function()
      f:configure("3s", 'deploy = { abandon_after = "1s" }')
      roll_out(writing "old", writing "new")
      await.frozen(f.hosts.new, app.db)
      f:start "old"
      f:await_deployments(3)
      f.hosts.new:signal_all "CONT"
      f:stop "old"
      process.pause(2 * LEASE_MS)
      assert_runs "old"
      assert.equal(3, f:deployments())
    end)

    it("replaces no release that `deploy` has chosen, but new files do", function()
      f:write("old", writing "old")
      f:ok("old", "run", "--until-idle")
      f:write("new", writing "new")
      f:ok("new", "deploy")
      f:start "old"
      assert_runs "new"
      assert.matches("has chosen it.*reload %-%-accept", f:fails(3, "old", "reload"))
      f:start("newer", writing "newer")
      assert_runs "newer"
    end)

    it("is not ready with an empty folder, even if no host has the current files", function()
      f:start("old", writing "old")
      f:write("chosen", writing "chosen")
      f:ok("chosen", "deploy")
      f:write("empty", "")
      assert(os.remove(app:file "empty/handlers/c.lua"))
      local host = f:launch "empty"
      await.logged(host, "has no scripts")
      assert_runs "chosen"
      assert.is_false(host.is_ready())
    end)

    it("needs --accept for a reload while a host has the current files", function()
      f:start("old", writing "old")
      f:start("new", writing "new")
      assert.matches("another host has its files.*reload %-%-accept", f:fails(3, "old", "reload"))
      assert_runs "new"
      f:ok("old", "reload", "--accept")
      assert_runs "old"
      f:ok("new", "reload")
      f:stop "new"
      f:ok("old", "reload")
      assert_runs "old"
    end)

    it("retries a listener that the later release has halted #slow", function()
      local HALTS = 'on_error = "halt", retry = { attempts = 1 }'
      roll_out(listener("Paid = note", HALTS), listener("Paid = function() error 'bug' end", HALTS))
      f:append "Paid"
      f:wait(function() return app:count "CONSUMERS WHERE state = 'HALTED'" == 1 end)
      f:start "old"
      f:stop "new"
      f:await_seen("Paid", 20)
    end)

    it("reports a refusal, and tries again", function()
      roll_out(listener("Paid = note", 'key = function() return "b" end'),
        listener("Paid = note", 'key = function() return "a" end'))
      assert_runs "Paid"
      await.position(f.hosts.new, app.db, 20)
      f:start "old"
      f:ok("new", "pause", "c")
      app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 0 WHERE partition_no = 0"
      f:stop "new"
      f:wait(function() return app:moontide(fleet.on("old", "status")).out:find "refused.*new key function" end)
      app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 20"
      f:await_deployments(3)
      f:ok("old", "resume", "c")
      assert_runs "Paid"
    end)

    it("deploys them again if a failover has lost their deployment", function()
      roll_out(writing "old", writing "new")
      app.db:execute "UPDATE MOONTIDE_RELEASES SET state = 'OFFERED', expires_at = deployed_at WHERE deployment_no = 2"
      f:await_deployments(2)
      assert_runs "new"
    end)

    describe("with deploy.abandon_after", function()
      local function abandon_after(time) f:configure("3s", ("deploy = { abandon_after = %q }"):format(time)) end

      it("ends a withdrawn canary once, and keeps the events that it then misses", function()
        abandon_after "1s"
        f:start("old", PAID)
        f:start("second", PAID)
        f:start("new", BOTH)
        f:stop "new"
        f:await_deployments(3)
        f:append("Refunded", "Paid")
        f:await_seen("Paid", 20)
        f:ok("new", "deploy")
        f:wait(function() return app:count "CONSUMER_UNDELIVERED_MESSAGES" == 20 end)
        assert.same({ 4, 0 }, { f:deployments(), f:seen "Refunded" })
      end)

      it("goes back to a chosen release, and not to the files from before it", function()
        abandon_after "1s"
        f:start("old", writing "old")
        f:write("chosen", writing "chosen")
        f:ok("chosen", "deploy")
        f:start("canary", writing "canary")
        f:stop "canary"
        f:await_deployments(4)
        assert_runs "chosen"
      end)

      it("leaves a withdrawn canary out of the next rollback #slow", function()
        abandon_after "1s"
        f:write("first", writing "first")
        f:ok("first", "run", "--until-idle")
        f:start("old", writing "old")
        f:start("canary", writing "canary")
        f:stop "canary"
        f:await_deployments(4)
        f:ok("old", "rollback")
        assert_runs "first"
      end)

      it("waits while the canary runs, also with --workers 0 #slow", function()
        abandon_after "1s"
        f:start("old", writing "old")
        f:start("new", writing "new", "0")
        process.pause(LEASE_MS)
        assert_runs "new"
        f:stop("new", "KILL")
        f:await_deployments(3)
        assert_runs "old"
      end)

      it("keeps a release that a reload has deployed #slow", function()
        abandon_after "1s"
        f:start("old", writing "old")
        f:start("new", writing "old")
        f:write("new", writing "new")
        f:ok("new", "reload")
        f:stop "new"
        process.pause(LEASE_MS)
        assert_runs "new"
      end)

      it("goes back to the most recent files of the remaining hosts #slow", function()
        abandon_after "2s"
        f:start("first", writing "first")
        f:start("second", writing "second")
        f:start("third", writing "third")
        f:stop "third"
        f:await_deployments(4)
        assert_runs "second"
      end)
    end)

    describe("that runs until idle", function()
      it("deploys nothing beside a live host, not even new files", function()
        roll_out(writing "old", writing "new")
        f:write("newer", writing "newer")
        f:append "Paid"
        f:ok("old", "run", "--until-idle")
        assert.matches("not its own files", app:expect(0, fleet.on("newer", "run", "--until-idle")).err)
        assert.same({ 2, 20 }, { f:deployments(), f:seen "new" })
      end)

      it("deploys them beside a host that was killed #slow", function()
        f:configure "10s"
        roll_out(writing "old", writing "new")
        f:stop("new", "KILL")
        f:append "Paid"
        f:ok("old", "run", "--until-idle")
        assert.equal(20, f:seen "old")
      end)
    end)

    describe("whose saga lacks a step", function()
      local function saga(names, handlers)
        local steps = names:gsub("%a+",
          '{ name = "%0", to = "out", command = "Do", succeeds = "Done_%0", timeout = "1h", compensate = false },')
        return ([[return { m.publisher "out" { to = "stdout:" },
          m.saga "c" { start = "beginning", starts = { "Paid" }, id = function(e) return e.key end,
            steps = { %s }, %s } }]]):format(steps, handlers or "")
      end

      local function deploy_and_run(name, ...)
        f:ok(name, "deploy", "--accept")
        return app:moontide(fleet.on(name, "run", "--until-idle", ...))
      end

      it("keeps the replies to a step that it replaces", function()
        f:write("old", saga "wave charge")
        f:write("new", saga "greet charge")
        f:ok("old", "run", "--until-idle")
        f:append "Paid"
        f:ok("new", "run", "--until-idle")
        f:append "Done_greet"
        f:ok("old", "run", "--until-idle")
        f:ok("new", "run", "--until-idle")
        f:ok("new", "dead-letters", "retry", "--consumer", "c")
        f:ok("new", "run", "--until-idle")
        assert.equal(20, app:count "SAGA_STEPS WHERE step_name = 'charge'")
      end)

      for name, scripts in pairs {
        ["a renamed step"] = { (saga("greet charge"):gsub('"greet"', '"wave"')) },
        ["a step whose reply had a handler"] = { saga("charge", "on = { Done_greet = function() end }") },
        ["a step that returns with another name"] = { saga "charge", (saga("greet charge"):gsub('"greet"', '"wave"')) },
      } do
        it("loses no reply to " .. name, function()
          f:write("old", scripts[1])
          f:write("new", saga "greet charge")
          f:ok("old", "run", "--until-idle")
          f:append "Paid"
          f:ok("new", "run", "--until-idle")
          if scripts[2] then
            deploy_and_run "old"
            f:write("old", scripts[2])
          end
          f:append("Done_greet", "Done_charge")
          assert.matches("step 'greet'", f:fails(3, "old", "run", "--until-idle"))
          assert.matches("step 'greet' .* is no longer declared", deploy_and_run("old").err)
          assert.equal(0, deploy_and_run("new").code)
          assert.equal(0, app:count "CONSUMER_UNDELIVERED_MESSAGES")
          assert.equal(20, select(2, f:ok("new", "sagas", "list", "c", "--outcome", "completed"):gsub("k%d+", "")))
        end)
      end
    end)
  end)
end)
