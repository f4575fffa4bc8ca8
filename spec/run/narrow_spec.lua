-- While messages keep arriving, a consumer that commits alone writes only the checkpoints of their partitions.
-- Tags: #wide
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

local KEYED = [[
local m = require "moontide"
local function helper(event) return event.key .. "!" end
local function note(name, event, ctx) ctx:execute("INSERT INTO seen VALUES (?, ?)", name, event.position) end
local function saga(name, id)
  return m.saga(name) { id = id, starts = { "Added" }, start = "beginning",
    on = { Added = function(_, event, ctx) note(name, event, ctx) end } }
end
return {
  saga("alone", function(event) return event.key .. "!" end),
  saga("helped", function(event) return helper(event) end),
  m.projection "shared" { key = function(event) return { event.key .. "!", event.key .. "?" } end,
    fields = { n = m.types.integer() }, on = { Added = function(state) state.n = (state.n or 0) + 1 end } },
}
]]

dialect.servers(function(database)
  it("several workers write only the checkpoints of a key function's partitions, and report no false lag", function()
    local app = application.new { database = database, handlers = { ["all.lua"] = KEYED },
      config = 'partitions = 8, poll = { max_interval = "20ms" }, '
        .. 'lease = { duration = "20s", heartbeat = "200ms", rebalance = "200ms" }' }
    finally(function() app:close() end)
    app.db:execute "CREATE TABLE seen (name VARCHAR(9), id BIGINT);"
    local host, appended = running(app, "run", "--workers", "2"), 0
    local function wait(condition) return process.wait_until(condition, 60, function() return host:err() end) end
    local function of(name)
      return ("consumer_id = (SELECT id FROM CONSUMERS WHERE consumer_name = '%s')"):format(name)
    end
    local function current(name)
      return app:count(("CONSUMER_CHECKPOINTS WHERE position = %d AND %s"):format(appended, of(name)))
    end
    wait(function()
      return app:count "(SELECT consumer_name FROM PARTITION_OWNERSHIP WHERE instance_id IS NOT NULL \z
        GROUP BY consumer_name, instance_id HAVING count(*) = 4) AS shares" == 6
    end)

    local narrowed = {}
    local function round()
      for _ = 1, 3 do
        appended = appended + 1
        app:append { { aggregate_id = "k" .. appended, type = "Added" } }
      end
      -- A wide page moves the four checkpoints of a worker together.
      for _, row in ipairs(app.db:query "SELECT consumer_name FROM CONSUMER_CHECKPOINTS JOIN CONSUMERS \z
        ON id = consumer_id GROUP BY consumer_name, position HAVING count(*) % 4 > 0") do
        narrowed[row.consumer_name] = true
      end
      app:ok("read", "shared", "k1!", "--wait", tostring(appended), "--timeout", "30s")
      wait(function()
        if current "alone" == 8 then assert.equal(appended, app:count "seen WHERE name = 'alone'") end
        return app:count "seen" >= 2 * appended and tonumber(app.db:value "SELECT sum(n) FROM shared") >= 2 * appended
      end)
      for _, consumer in ipairs(app:json("status").consumers) do
        if consumer.name ~= "helped" then assert.equal(0, consumer.lag.messages, consumer.name) end
      end
      return narrowed.alone and narrowed.shared and appended >= 12
    end
    wait(round)
    -- One round can miss a narrow page, so the consumer that must have none is watched for longer.
    for _ = 1, 10 do round() end
    assert.is_nil(narrowed.helped)
    wait(function() return current "alone" == 8 and current "shared" == 8 end)
    assert.equal(2 * appended, app:count "seen")
    assert.equal(2 * appended, app:count "shared WHERE n = 1")
  end)
end)

dialect.each(function(database)
  it("a reader waits for a lagging checkpoint only if the key function sends a message there", function()
    local app = application.new { database = database, handlers = { ["all.lua"] = KEYED }, config = "partitions = 8" }
    finally(function() app:close() end)
    app.db:execute "CREATE TABLE seen (name VARCHAR(9), id BIGINT);"
    app:append { { aggregate_id = "a", type = "Added" }, { aggregate_id = "b", type = "Added" } }
    app:ok("run", "--until-idle")
    local function is_applied(key)
      return app:moontide("read", "shared", key, "--wait", "2", "--timeout", "1ms").code == 0
    end
    app.db:command "UPDATE CONSUMER_CHECKPOINTS SET position = 1 WHERE partition_no <> 6" -- that of "b?"
    assert.is_true(is_applied "a!")
    assert.is_false(is_applied "b!")
    assert.equal(1, app:json("status", "shared").consumers[1].lag.messages)
    app.db:command "UPDATE CONSUMER_CHECKPOINTS SET position = 2 WHERE partition_no = 4" -- that of "b!"
    assert.equal(0, app:json("status", "shared").consumers[1].lag.messages)
  end)
end)
