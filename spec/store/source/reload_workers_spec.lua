-- During a reload, one worker's new scripts can write to a source while another worker's old scripts read it.
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local source = require "spec.support.source"

local CONFIG = 'partitions = 4, lease = { duration = "10m", rebalance = "100ms" }'
local DEPLOYED = "SELECT count(*) FROM MOONTIDE_RELEASES WHERE state = 'DEPLOYED'"

-- Only the owner of a reader's first partition searches for late rows, so it takes several to involve both workers.
local READERS = 8

local CHANGES = { { name = "replaces a type", types = { "New" } }, { name = "adds a type", types = { "Old", "New" } } }

local function readers(types)
  local list, handlers = {}, {}
  for i, type in ipairs(types) do
    handlers[i] = type .. ' = function(e, ctx) ctx:execute("INSERT INTO seen VALUES (?)", e.position) end'
  end
  for i = 1, READERS do
    list[i] = ('moontide.listener "reader%d" { source = "table:shop", start = "beginning", on = { %s } }')
      :format(i, table.concat(handlers, ", "))
  end
  return table.concat(list, ",\n")
end

dialect.only("postgres", function(database)
  for _, change in ipairs(CHANGES) do
    it("a worker passes no new or late row while it awaits a reload that " .. change.name, function()
      local app = source.new(database, { host = database, config = CONFIG, others = readers { "Old" } })
      finally(function() app:close() end)
      app.db:execute "CREATE TABLE seen (id BIGINT);"
      app:add { { "A", 1 }, { "A", 2 }, { "A", 3 } }
      app.shop:execute "DELETE FROM events WHERE seq = 2;"
      app:drain()
      local host = await.running(app, "run", "--workers", "2")
      await.value(host, app.db,
        "SELECT count(DISTINCT (consumer_name, instance_id)), count(instance_id) FROM PARTITION_OWNERSHIP",
        ("%d|%d"):format(2 * READERS, 4 * READERS))

      -- The second worker keeps the old scripts, because it is stopped between two transactions.
      local late = host:workers()[2]
      await.frozen(host, app.db)
      host:signal "CONT"
      assert(process.signal(host:workers()[1], "CONT"))
      app:declare(app.fields, readers(change.types))
      local reload = app:start "reload"
      await.value(host, app.db, DEPLOYED, 2)

      local rows = { { "A", 2, at = 2, type = "'New'" } }
      for i = 1, 20 do rows[i + 1] = { "K" .. i, i, type = "'New'" } end
      app:add(rows)
      await.state(host, "rows of the new type", function() return app:count "seen" > 0 end)
      assert(process.signal(late, "CONT"))
      assert.equal(0, reload:wait(60).code, host:err())
      await.value(host, app.db, "SELECT count(*) FROM MOONTIDE_SOURCE_GAPS", 0)
      host:signal "TERM"
      assert.equal(0, host:wait(60).code, host:err())
      app:moontide("run", "--until-idle")
      assert.same({ 20 * READERS, READERS }, { app:count "seen", app:count "CONSUMER_UNDELIVERED_MESSAGES" })
    end)
  end
end)
