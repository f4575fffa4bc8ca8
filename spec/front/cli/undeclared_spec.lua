-- A renamed consumer starts from scratch under its new name. The data of a
-- renamed or removed consumer would wait forever, so the operator is warned.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local SAGA = [[
return require("moontide").saga "%s" { starts = { "spec.Placed" }, id = function(event) return event.key end,
  on = { ["spec.Placed"] = function() end, ["spec.Paid"] = function(saga) saga:complete() end } }
]]
local COUNTS = [[
return require("moontide").projection "%s" { on = {
  ["spec.Placed"] = function(state) state.n = (state.n or 0) + 1 end } }
]]

dialect.each(function(database)
  describe("a consumer that no script declares", function()
    local app

    before_each(function()
      app = application.new { database = database, config = "partitions = 4",
        handlers = { ["order.lua"] = SAGA:format "order", ["counts.lua"] = COUNTS:format "counts" } }
      app:append { { aggregate_id = "O-1", type = "spec.Placed" }, { aggregate_id = "O-2", type = "spec.Placed" },
        { aggregate_id = "O-3", type = "spec.Placed" }, { aggregate_id = "O-1", type = "spec.Paid" } }
      app:ok("run", "--until-idle")
    end)

    after_each(function() app:close() end)

    local function rename()
      app:write("handlers/order.lua", SAGA:format "orders")
      app:write("handlers/counts.lua", COUNTS:format "totals")
      app:ok("deploy", "--accept")
    end

    local RENAMED = "; if it was renamed, set renamed_from, because a new name starts a new consumer; to remove "
      .. "its checkpoints, run `moontide unsubscribe %s`"
    local SAGA_REST = ", and 2 sagas in progress wait forever (`moontide sagas list order` shows them)"
      .. RENAMED:format "order" .. ", and `moontide sagas delete order ID --force` deletes a saga"
    local COUNTS_REST = RENAMED:format "counts"

    it("is reported by status with its active sagas and a remedy that works", function()
      rename()
      local known = " is registered in the database, but no script declares it: it is not running"
      assert.same({ "projection 'counts'" .. known .. COUNTS_REST, "saga 'order'" .. known .. SAGA_REST },
        app:json "status".problems)
      app:ok("unsubscribe", "order")
      app:ok("unsubscribe", "counts")
      assert.same({}, app:json "status".problems)
      app:ok("sagas", "delete", "order", "O-2", "--force")
      app:write("handlers/order.lua", SAGA:format "order")
      assert.equal(2, app:json("sagas", "list", "order").total)
    end)

    it("cannot be rebuilt and is reported as undeclared, in every state", function()
      rename()
      for _, state in ipairs { "NULL", "'PAUSED'", "'REBUILDING'" } do
        app.db:execute("UPDATE CONSUMERS SET state = " .. state)
        for _, word in ipairs { "--restart", "--cancel" } do
          assert.matches("no script declares a consumer 'counts', so it cannot be rebuilt", app:fails(64, "rebuild",
            "counts", word), 1, true)
        end
      end
      app:ok("rollback", "--accept")
      app:ok("rebuild", "counts", "--cancel")
    end)

    it("is logged once by a run", function()
      assert.is_nil(app:moontide("run", "--until-idle").err:find("no script", 1, true))
      rename()
      local err = app:moontide("run", "--until-idle").err
      local known = "%s is registered in the database, but no script declares it: it does not run"
      assert.matches(known:format "saga 'order'" .. SAGA_REST, err, 1, true)
      assert.matches(known:format "projection 'counts'" .. COUNTS_REST, err, 1, true)
      assert.equal(2, select(2, err:gsub("no script declares", "")))
    end)

    it("is logged by a host with workers at startup, and when a reload removes the declaration #wide", function()
      app:configure("partitions = 4, workers = " .. (database.one_writer and 1 or 2))
      local host = await.running(app, "run")
      local function said(times)
        process.wait_until(function() return select(2, host:err():gsub("no script declares", "")) == times end, 60,
          function() return host:err() end)
      end
      assert.matches("running 2 consumers", host:err(), 1, true)
      app:write("handlers/counts.lua", COUNTS:format "totals")
      app:ok "reload"
      said(1)
      host:signal "TERM"
      assert.equal(0, host:wait(60).code, host:err())
      host = app:start "run"
      said(1)
      host:signal "TERM"
      assert.equal(0, host:wait(60).code, host:err())
    end)
  end)
end)
