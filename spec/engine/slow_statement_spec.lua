-- A queued statement that exceeds limits.time ends as a timeout, whichever call takes it to the database.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

local SCRIPT = [[local m = require "moontide"
local ID = "00000000-0000-4000-8000-000000000001"
local function work(event, ctx)
  ctx:execute(%q)
  %s
end
local once = { attempts = 1 }
return { m.aggregate "stock" { apply = { Taken = function() end },
    commands = { take = function() return m.event "Taken" end } },
  m.projection "items" { on = { Put = function() end } }, m.publisher "out" { to = "stdout:" },
  m.event_type "Job" { store = "typed", fields = {} },
  m.event_type "Inner" { store = "typed", recorded = true, fields = {} },
  m.listener "inner" { delivery = "sync", on = { Inner = function() end } }, %s }]]

local READER = 'start = "beginning", retry = once, on_error = "dead_letter"'
local CONSUMERS = {
  listener = 'm.listener "work" { ' .. READER .. ', on = { Asked = work } }',
  job = 'm.listener "work" { delivery = "deferred", retry = once, on = { Job = work } }',
  sql_projection = 'm.sql_projection "work" { retry = once, on_error = "dead_letter", on = { Asked = work } }',
  saga = 'm.saga "work" { ' .. READER .. [[, id = function(event) return event.key end, starts = { "Asked" },
    on = { Asked = function(_, event, ctx) work(event, ctx) end },
    steps = { { name = "take", aggregate = "stock", command = "take", id = function(saga) return saga.id end,
      compensate = false } } }]],
}

local CASES = {
  { "job", "a dispatch", 'ctx:dispatch("stock", "a", "take")' },
  { "job", "an emit", 'ctx:emit("Seen", {})' },
  { "listener", "a dispatch", 'ctx:dispatch("stock", "a", "take")' },
  { "listener", "a read", 'ctx:read("items", "a")' },
  { "listener", "a published message", 'ctx:publish("out", "Seen", {})' },
  { "listener", "a typed event with an id", 'ctx:emit("Inner", {}, { id = ID })' },
  { "listener", "the end of a ctx:try", "", "ctx:try(function() ctx:execute(%q) end)" },
  { "sql_projection", "an upsert", 'ctx:upsert("slow", { m = 1 }, {})' },
  { "saga", "a local step", "" },
}

dialect.each(function(database)
  if database.name ~= "sqlite" and database.name ~= "postgres" and database.name ~= "mysql" then return end

  for _, case in ipairs(CASES) do
    it(("the statement of a %s times out if it travels with %s"):format(case[1], case[2]), function()
      -- MariaDB ends a statement an eighth after the limit, which must outlast the supervisor's patience.
      local limit = database.name == "mysql" and "1500ms" or "500ms"
      local app = application.new { database = database, config = ("limits = { time = %q }"):format(limit) }
      finally(function() app:close() end)
      local script = case[4] and SCRIPT:gsub("ctx:execute%(%%q%)", function() return case[4] end) or SCRIPT
      local slow = ("INSERT INTO slow SELECT m FROM (%s) AS e"):format(app.db:endless())
      app:write("handlers/work.lua", script:format(slow, case[3], CONSUMERS[case[1]]))
      app.db:execute "CREATE TABLE slow (m BIGINT PRIMARY KEY)"
      if case[1] == "job" then
        app:ok("emit", app:write("job.ndjson", '{"type":"Job","payload":{}}\n'))
      else
        app:append { { type = "Asked" } }
      end
      local host = app:start("run", "--workers", "1")
      local reason = await.state(host, "the failure", function()
        return host:err():match "level=error[^\n]*"
      end)
      assert.matches("timeout: handlers/work.lua:4:", reason, 1, true)
      assert.not_matches("killed", host:err())
    end)
  end
end)
