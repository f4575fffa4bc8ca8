-- The record that other code has written a projection's rows, when a deployment is interrupted or undone.
-- Tags: #wide
local application = require("spec.support.application").continuing
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

local CONFIG = 'partitions = 2, reload = { watch = false }, poll = { max_interval = "20ms" }, '
  .. 'lease = { duration = "3s", heartbeat = "200ms", rebalance = "200ms" }'

local SCRIPT = [[local m = require "moontide"
return { m.listener "gate" { start = "now", on = { Never = function() end } },
  m.projection "p" { on = { Paid = function(state) state.by = "%s" end } } }]]

-- A switch waits for this lock, before it locks the projection.
local GATE = [[BEGIN; SELECT FROM CONSUMER_CHECKPOINTS
  WHERE consumer_id = (SELECT id FROM CONSUMERS WHERE consumer_name = 'gate') FOR UPDATE;]]

dialect.only("postgres", function(database)
  describe("the note about older code", function()
    local app

    local function on(name, ...) return "--config", name .. "/moontide.conf.lua", ... end
    local function run(name) app:ok(on(name, "run", "--until-idle")) end
    local function launch(name) return await.start(app, on(name, "run", "--workers", "0")) end
    local function append(id) app:append { { aggregate_id = id, type = "Paid" } } end
    local function author(id) return app:json(on("original", "read", "p", id))[1].state.by end

    local function is_noted()
      return table.concat(app:json(on("original", "status")).notes):find "'p' has data derived by older code" ~= nil
    end

    local function is_recorded()
      return app:count "CONSUMERS WHERE consumer_name = 'p' AND other_code_at IS NOT NULL" == 1
    end

    local function await_rows(host, count)
      await.state(host, count .. " rows", function() return #app:json(on("original", "read", "p")) == count end)
    end

    local function stop(host, signal)
      host:signal(signal or "TERM")
      host:wait(30)
    end

    local function interrupt(name)
      local held, host = app.db:hold(GATE), launch(name)
      await.state(host, "the start to wait", held.blocks)
      stop(host, "KILL")
      held.release()
    end

    -- Lets the host apply an event with the edited code, and then deploys the original code.
    local function apply_and_revert(host)
      append "B"
      await_rows(host, 2)
      stop(host)
      run "original"
      assert.equal("edited", author "B")
    end

    before_each(function()
      app = application.new { database = database, config = CONFIG }
      for _, name in ipairs { "original", "edited" } do
        app:write(name .. "/handlers/p.lua", SCRIPT:format(name))
        app:write(name .. "/moontide.conf.lua", app:read "moontide.conf.lua")
      end
      run "original"
      append "A"
      run "original"
    end)

    after_each(function() app:close() end)

    it("appears if the edited code has applied an event", function()
      apply_and_revert(await.ready(launch "edited"))
      assert.is_true(is_noted())
    end)

    it("is not written before the switch, and a rollback without events removes it", function()
      interrupt "edited"
      assert.is_false(is_recorded())
      app:ok(on("edited", "deploy"))
      assert.is_true(is_recorded())
      app:ok(on("original", "deploy"))
      append "B"
      run "original"
      assert.equal("original", author "B")
      assert.is_false(is_noted())
    end)

    it("is removed by a reload only together with a fence for the host's other workers", function()
      local LEASES = "SELECT %s FROM PARTITION_OWNERSHIP WHERE consumer_name = 'p'"
      local host = await.running(app, on("edited", "run", "--workers", "2"))
      await.value(host, app.db, LEASES:format "count(DISTINCT instance_id)", 2)
      local generations = LEASES:format "generation" .. " ORDER BY partition_no"
      local before = app.db:query(generations)
      assert.equal(2, #before)
      app:write("edited/handlers/p.lua", SCRIPT:format "original")
      app:ok(on("edited", "reload"))
      for i, lease in ipairs(app.db:query(generations)) do assert.not_equal(before[i].generation, lease.generation) end
      append "B"
      await_rows(host, 2)
      assert.equal("original", author "B")
      assert.is_false(is_noted())
    end)
  end)
end)
