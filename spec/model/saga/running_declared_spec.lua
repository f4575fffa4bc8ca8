-- A running host must know the current steps of its sagas after each deployment.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

local STEP = [[
  { name = "%s", to = "out", command = "%s.Do", timeout = "1h", succeeds = "%s.Done",
    compensate = { command = "%s.Undo", succeeds = "%s.Undone" } },]]

local function trip(...)
  local steps = {}
  for i, name in ipairs { ... } do steps[i] = (STEP:gsub("%%s", name)) end
  return ([[
local moontide = require "moontide"
return { moontide.publisher "out" { to = "stdout:" },
  moontide.saga "trip" { id = moontide.by "trip", starts = { "trip.Booked" }, steps = { %s } } }]])
    :format(table.concat(steps, "\n"))
end

dialect.each(function(database)
  describe("a host whose release lacks a step that sagas await", function()
    local app

    after_each(function() app:close() end)

    local function append(event_type)
      local events = {}
      for i = 1, 20 do
        local id = "T-" .. i
        events[i] = { aggregate_id = id, type = event_type, payload = ('{"trip":"%s"}'):format(id) }
      end
      app:append(events)
    end

    it("stalls, and keeps their replies for a release that has the step", function()
      app = application.new { database = database, config = "partitions = 12",
        handlers = { ["trip.lua"] = trip("one", "two") } }
      local host = await.running(app, "run", "--workers", "1")
      local function await_steps(state)
        await.value(host, app.db, "SELECT count(*) FROM SAGA_STEPS WHERE step_name = 'one' AND state = " .. state, 20)
      end
      append "trip.Booked"
      await_steps "'SENT'"
      app:write("handlers/trip.lua", trip "two")
      assert.matches("step 'one' of saga", app:fails(3, "deploy"))
      app:ok("deploy", "--accept")
      append "one.Done"
      await.state(host, "the stall", function() return host:err():find "is stalled: [^\n]*step 'one' of saga 'T%-" end)
      app:ok "rollback"
      await_steps "'SUCCEEDED'"
    end)
  end)
end)
