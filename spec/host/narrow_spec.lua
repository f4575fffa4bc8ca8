-- While messages keep arriving, a consumer that commits alone writes only the checkpoints of their partitions.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local running = require("spec.support.await").running

local SCRIPT = [[
local m = require "moontide"
local function listener(name, key)
  return m.listener(name) { start = "beginning", key = key, on = { Added = function(event, ctx)
    ctx:execute("INSERT INTO seen VALUES (?, ?)", name, event.position)
  end } }
end
return { listener "plain", listener("keyed", function(event) return event.key .. "!" end) }
]]

dialect.each(function(database)
  it("a busy listener applies each event once, and saves its other checkpoints when the topic is quiet", function()
    local app = application.new { database = database, handlers = { ["all.lua"] = SCRIPT },
      config = 'partitions = 8, workers = 0, lease = { duration = "20s" }' }
    finally(function() app:close() end)
    app.db:execute "CREATE TABLE seen (name VARCHAR(9), id BIGINT);"
    local host, appended = running(app, "run"), 0
    local function wait(condition) return process.wait_until(condition, 20, function() return host:err() end) end
    local function lagging(name)
      return app:count(("CONSUMER_CHECKPOINTS WHERE coalesce(position, 0) < %d AND consumer_id = "
        .. "(SELECT id FROM CONSUMERS WHERE consumer_name = '%s')"):format(appended, name))
    end

    wait(function()
      for _ = 1, 3 do
        appended = appended + 1
        app:append { { aggregate_id = "k" .. appended, type = "Added" } }
      end
      wait(function() return app:count "seen" >= 2 * appended end)
      assert.equal(0, lagging "keyed")
      return lagging "plain" > 0
    end)
    wait(function() return lagging "plain" == 0 end)
    assert.equal(2 * appended, app:count "seen")
    assert.equal(2 * appended, app:count "(SELECT DISTINCT name, id FROM seen) AS pairs")
  end)
end)
