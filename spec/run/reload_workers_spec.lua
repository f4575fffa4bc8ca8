-- A deployment does not wait long for a silent worker, so new scripts can emit events while it has the old ones.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local CONFIG = 'partitions = 4, poll = { max_interval = "20ms" }, '
  .. 'lease = { duration = "10m", rebalance = "100ms" }'
-- Each event emits to every partition, so both workers get new events, whichever partitions they own.
local SCRIPT = [[local m = require "moontide"
return {
  m.listener "emitter" { start = "beginning",
    on = { Added = function(_, ctx) for i = 1, 10 do ctx:emit("TYPE", {}, { key = "n" .. i }) end end } },
  m.listener "reader" { source = "event-capture", start = "beginning",
    on = { KEPT TYPE = function(e, ctx) ctx:execute("INSERT INTO seen VALUES (?)", e.position) end } },
}]]
local CHANGES = { { name = "replaces a type", kept = "" }, { name = "adds a type", kept = "Old = function() end," } }

dialect.only("postgres", function(database)
  for _, change in ipairs(CHANGES) do
    it("a worker passes no event of the new scripts when it is late for a reload that " .. change.name, function()
      local app = application.new { database = database, config = CONFIG }
      finally(function() app:close() end)
      local function write(type, kept) app:write("handlers/a.lua", (SCRIPT:gsub("TYPE", type):gsub("KEPT", kept))) end
      write("Old", "")
      app.db:execute "CREATE TABLE seen (id BIGINT);"
      local host = await.running(app, "run", "--workers", "2")
      local function value(sql, wanted) await.value(host, app.db, sql, wanted) end
      value("SELECT count(DISTINCT (consumer_name, instance_id)), count(instance_id) FROM PARTITION_OWNERSHIP", "4|8")
      local events = {}
      for i = 1, 40 do events[i] = { type = "Added", aggregate_id = "k" .. i } end
      app:append(events)
      value("SELECT count(*) FROM seen", 400)

      -- A worker polls its leases after it has read its orders, and before it reads the marks.
      local lock = app.db:hold "BEGIN; LOCK TABLE PARTITION_MEMBERS;"
      value("SELECT least(count(*), 2) FROM pg_locks WHERE NOT granted AND relation = 'partition_members'::regclass", 2)
      local late = host:workers()[2]
      assert(process.signal(late, "STOP"))
      lock.release()

      write("New", change.kept)
      local reload = app:start "reload"
      value("SELECT count(*) FROM MOONTIDE_RELEASES WHERE state = 'DEPLOYED'", 2)
      app:append(events)
      await.state(host, "events of the new type", function() return app:count "seen" > 400 end)
      assert.is_true(reload:alive(), "the reload must wait for the late worker")
      assert(process.signal(late, "CONT"))
      assert.equal(0, reload:wait(60).code, host:err())
      host:signal "TERM"
      assert.equal(0, host:wait(60).code, host:err())
      app:ok("run", "--until-idle")
      assert.equal(800, app:count "seen")
    end)
  end
end)
