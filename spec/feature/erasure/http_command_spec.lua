-- A command over HTTP has read a name when its subject is forgotten, and then copies the name into a new event.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"

-- Each run of the command waits for its own file.
local SCRIPT = [[local m = require "moontide"
local function copy(state)
  local run = io.open "loaded-1" and 2 or 1
  io.open("loaded-" .. run, "w"):close()
  while not io.open("continue-" .. run) do os.execute "sleep 0.05" end
  return m.event("Named", { who = "C-1", name = state.name })
end
return { m.event_type "Named" { personal = { subject = "who", erase = { name = "-" } } },
  m.aggregate "spec.thing" { commands = { copy = copy },
    apply = { Named = function(state, event) state.name = event.payload.name end, Touched = function() end } } }]]

local WAITING = {
  postgres = "pg_locks WHERE NOT granted AND classid = 'partition_metadata'::regclass",
  mysql = "information_schema.processlist WHERE db = DATABASE() AND id <> CONNECTION_ID() \z
    AND info LIKE '%PARTITION_METADATA%FOR UPDATE%'",
}

dialect.servers(function(database)
  for run, name in ipairs { "a command over HTTP", "the retry of a command over HTTP" } do
    it("an erasure waits for " .. name .. " #wide", function()
      local app = application.new { database = database, handlers = { ["all.lua"] = SCRIPT },
        config = 'grants = { "os", "io" }, limits = { time = "2m" }, lease = {}' }
      finally(function() app:close() end)
      local function loaded(n) process.wait_until(function() return app:read("loaded-" .. n) end, 60, "the command") end
      app:append { { type = "Named", payload = '{"who":"C-1","name":"Ada Lovelace"}' } }
      app:ok("schema", "upgrade")
      local api = http.serve(app, "--workers", "1")
      local command = api:send("POST", "/v1/commands/spec.thing/A-1/copy", "{}")
      loaded(1)
      if run == 2 then
        app:append { { type = "Touched" } }
        app:write("continue-1", "")
        loaded(2)
      end

      local forget = app:start("forget", "C-1")
      process.wait_until(function()
        return app:count(WAITING[database.name]) > 0 or forget:out() ~= ""
      end, 60, "the erasure")
      for n = 1, 2 do app:write("continue-" .. n, "") end
      assert.equal(200, command:response().code)
      assert.equal(0, forget:wait(60).code, forget:err())
      api:stop()
      assert.equal(2, app:count "EVENT_STORE WHERE event_type = 'Named'")
      assert.not_matches("Lovelace", app:ok("events", "--json"))
    end)
  end
end)
