-- Deployments that change a listener's keys under traffic, while busy workers leave checkpoints unwritten.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local CONFIG = 'partitions = 8, reload = { watch = false }, poll = { max_interval = "20ms" }, app = { field = %q }, '
  .. 'lease = { duration = "20s", heartbeat = "1s", rebalance = "200ms" }'
local SCRIPT = [[local m = require "moontide"
return { m.listener "audit" { start = "beginning", key = function(e) return %s end,
  on = { Added = function(e, ctx) ctx:execute("INSERT INTO seen VALUES (?)", e.position) end } }, %s }]]
local UPCAST = 'm.event_type "Added" { revision = 1, upcast = { [0] = function(p) return { old = p.new } end } }'
-- A worker is busy for half a second after an event, and `moontide append` can take longer than that.
local APPEND = {
  postgres = [[SELECT moontide_append(NULL::event_store, 'thing', 'A', 'any', ARRAY['Added'],
    ARRAY['{"old":"a","new":"b"}']::json[]);]],
  mysql = [[CALL moontide_append('thing', 'A', 'any', '[{"type": "Added", "payload": {"old":"a","new":"b"}}]');]],
}

dialect.servers(function(database)
  describe("a deployment that changes keys", function()
    local app, old, appended

    local function write(name, key, more, field)
      app:configure(CONFIG:format(field or "old"))
      app:write(name .. "/moontide.conf.lua", app:read "moontide.conf.lua")
      app:write(name .. "/handlers/a.lua", SCRIPT:format(key, more or ""))
    end
    local function on(name, ...) return "--config", name .. "/moontide.conf.lua", ... end
    local function append()
      app.db:execute(APPEND[database.name])
      appended = appended + 1
    end
    local function append_until(condition)
      process.wait_until(function()
        for _ = 1, 4 do
          append()
          process.pause(50)
        end
        return condition()
      end, 60, function() return old:err() end)
    end
    local function applies_each_once()
      append()
      await.position(old, app.db, appended)
      assert.same({ appended, appended },
        { app:count "seen", tonumber(app.db:value "SELECT count(DISTINCT id) FROM seen") })
    end
    local function start_old(key)
      write("old", key)
      old = await.running(app, on("old", "run", "--workers", "2"))
    end
    local function start_new()
      local new = app:start(on("new", "run", "--workers", "1"))
      append_until(function()
        assert.not_matches("could be skipped", new:err())
        return app:count "MOONTIDE_RELEASES WHERE state = 'DEPLOYED'" == 2 and new:err():find "running"
      end)
    end
    local function leave_checkpoints_behind()
      append_until(function()
        return app:count "(SELECT 1 AS n FROM CONSUMER_CHECKPOINTS GROUP BY position HAVING count(*) = 1) AS g" > 0
      end)
    end

    before_each(function()
      app, appended = application.new { database = database }, 0
      app.db:execute "CREATE TABLE seen (id BIGINT);"
    end)
    after_each(function() app:close() end)

    it("starts with a new key function once the partitions are at one position", function()
      start_old "e.payload.old"
      write("new", "e.payload.new")
      leave_checkpoints_behind()
      start_new()
      applies_each_once()
    end)

    it("starts with a first key function, although idle partitions lag", function()
      write("old", "")
      app:write("old/handlers/a.lua", (app:read "old/handlers/a.lua":gsub("key = [^\n]*", "")))
      old = await.running(app, on("old", "run", "--workers", "1"))
      write("new", "e.payload.new")
      leave_checkpoints_behind()
      start_new()
      applies_each_once()
    end)

    it("notices an upcast step, and repeats no message", function()
      start_old "e.payload.old"
      applies_each_once()
      write("new", "e.payload.old", UPCAST)
      assert.matches("key%-code", app:ok(on("new", "plan")))
      leave_checkpoints_behind()
      start_new()
      applies_each_once()
    end)

    it("notices a setting that the key reads", function()
      start_old "e.payload[m.config.field]"
      write("new", "e.payload[m.config.field]", "", "new")
      start_new()
      applies_each_once()
    end)

    it("is not judged again when a second host reloads the same scripts", function()
      start_old "e.payload.old"
      applies_each_once()
      write("new", "e.payload.old", UPCAST)
      start_new()
      app:ok(on("new", "pause", "audit"))
      app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 0 WHERE mod(partition_no, 2) = 0"
      write("old", "e.payload.old", UPCAST)
      app:ok(on("old", "reload"))
    end)
  end)
end)
