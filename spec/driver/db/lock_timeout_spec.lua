-- On MariaDB and MySQL, a lock timeout amid the statements of one round trip does not cost the connection.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local running = require("spec.support.await").running

-- The lock timeout is half of the lease.
local CONFIG = 'lease = { duration = "4s", heartbeat = "200ms" }'

local SCRIPT = [[
local m = require "moontide"
return {
  m.event_type "Due" { store = "typed", fields = {} },
  m.listener "worker" { delivery = "deferred", ordered = true, on = { Due = function() end } },
}]]

local WAITERS = [[SELECT id AS id FROM information_schema.processlist
  WHERE db = DATABASE() AND id <> connection_id() AND info LIKE '%JOB_LISTENERS%FOR UPDATE%']]

dialect.servers(function(database)
  if database.name ~= "mysql" then return end

  it("keeps the connection of a claim that times out on its listener's lock", function()
    local app = application.new { database = database, config = CONFIG, handlers = { ["all.lua"] = SCRIPT } }
    finally(function() app:close() end)
    local host = running(app, "run", "--workers", "0")
    local function wait(condition) process.wait_until(condition, 60, function() return host:err() end) end
    local function emit() app:ok("emit", { stdin = '{"type":"Due","key":"k","payload":{}}' }) end
    local function done() return app:count "MOONTIDE_JOBS WHERE status <> 'done'" == 0 end
    emit() -- only prepared statements share a round trip
    wait(done)
    local held = app.db:hold "BEGIN; SELECT 1 FROM MOONTIDE_JOB_LISTENERS FOR UPDATE;"
    emit()
    local waiter
    wait(function()
      waiter = app.db:query(WAITERS)[1]
      return waiter
    end)
    wait(function() return host:err():find "Lock wait timeout" end)
    held.release()
    wait(done)
    assert.equal(1, app:count("information_schema.processlist WHERE id = " .. waiter.id))
  end)
end)
