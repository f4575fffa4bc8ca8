-- A consumer keeps its open gaps, whatever an operator does to it.
-- Tags: #wide
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local source = require "spec.support.source"

dialect.each(function(database)
  describe("the open gaps of a projection", function()
    local app

    local function retry()
      app:moontide("run", "--until-idle")
      assert.matches("^2 late", app:letters()[1])
      app:ok("dead-letters", "retry", "--all")
      app:drain()
    end

    before_each(function()
      app = source.new(database, { host = database, rule = 'settle = "50ms"' })
      app:add { { "A", 1 }, { "A", 3, at = 3 } }
      app:drain()
    end)

    after_each(function() app:close() end)

    it("follow it to a new name", function()
      app:declare(app.fields .. app.rule, (source.SEEN:gsub('"seen"', '"renamed"'):format 'renamed_from = "seen",'))
      app:drain()
      app:add { { "A", 2, at = 2 } }
      retry()
      assert.same({ A = "1 3 2" }, app:seen "renamed")
    end)

    it("keep a late row out of a key's rebuild, until it is a dead letter", function()
      app:add { { "A", 2, at = 2 } }
      app:ok("rebuild", "seen", "--key", "A")
      assert.same({ A = "1 3" }, app:seen())
      app:moontide("run", "--until-idle")
      assert.matches("^2 late", app:letters()[1])
      app:ok("rebuild", "seen", "--key", "A")
      app:drain()
      assert.same({ { A = "1 2 3" }, {} }, { app:seen(), app:letters() })
    end)

    it("stay with each version through a switch and a rollback #slow", function()
      app:ok("rebuild", "seen", "--side-by-side")
      app:drain()
      app:add { { "A", 2, at = 2 } }
      retry()
      app:ok("rebuild", "seen", "--rollback")
      retry()
      app:drain()
      assert.same({ A = "1 3 2" }, app:seen())
    end)

    it("are deleted with the previous version", function()
      app:ok("rebuild", "seen", "--side-by-side")
      app:drain()
      assert.equal(2, app:count "MOONTIDE_SOURCE_GAPS")
      app:ok("rebuild", "seen", "--finish")
      assert.equal(1, app:count "MOONTIDE_SOURCE_GAPS")
    end)
  end)

  -- The rate keeps the old host from its next batch, which would notice the deployment.
  it("an old host leaves a late row of a new event type to the deployed scripts", function()
    local LISTENER = [[moontide.listener "mails" { source = "table:shop", start = "beginning", rate = "1/h",
      on = { Added = function() end, %s } }]]
    local app = source.new(database, { host = database, rule = 'settle = "50ms"', others = LISTENER:format "",
      config = 'lease = { rebalance = "100ms" }' })
    finally(function() app:close() end)
    local function start() return await.running(app, "run", "--workers", "0") end
    local function stop(host)
      host:signal "TERM"
      assert.equal(0, host:wait(60).code, host:err())
    end
    app:add { { "A", 1, type = "'Other'" }, { "A", 3, at = 3 } }
    local old = start()
    await.position(old, app.db, 3)
    app:declare(app.fields .. app.rule, LISTENER:format "Removed = function() end")
    stop(start())
    app:add { { "A", 2, at = 2, type = "'Removed'" } }
    await.state(old, "the search for late rows", function()
      return await.lines(old, "from a later deployment") > 0 or app:count "MOONTIDE_SOURCE_GAPS" == 0
    end)
    stop(old)
    app:moontide("run", "--until-idle")
    assert.matches("^2 late", app:letters()[1] or "no dead letter")
  end)
end)
