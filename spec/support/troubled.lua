-- An application with five rows in each operator list: dead letters, deadlines, outbox messages, inbox letters and
-- failed jobs. Their keys are Key-1 to Key-5.
local application = require "spec.support.application"
local http = require "spec.support.http"
local process = require "spec.support.process"

local troubled = {}

-- The takeover of a delayed worker's leases would add recovery markers to the dead letters.
local LEASE = 'lease = { duration = "1m", heartbeat = "200ms", rebalance = "200ms" }'

local HANDLERS = [[
local moontide = require "moontide"
local t = moontide.types
local function fail(event) error("cannot handle " .. event.key) end
return {
  moontide.aggregate "order" { apply = { Placed = function() end }, commands = {
    place = function() return moontide.event("Placed", {}) end } },
  moontide.projection "broken" { on_error = "dead_letter", retry = { attempts = 1 },
    on = { Placed = function(_, event) fail(event) end } },
  moontide.projection "orders" { topic = true, on = { Placed = function(state) state.placed = true end } },
  moontide.publisher "mail" { to = function() end },
  moontide.saga "payment" { starts = { "Placed" }, id = function(event) return event.key end,
    deadlines = { overdue = function() end },
    on = { Placed = function(saga, event, ctx)
      saga:deadline("overdue", "1d")
      ctx:publish("mail", "Thanks", {}, { ordering_key = event.key })
    end } },
  moontide.listener "reminders" { source = "event-capture", start = "beginning", on = { Later = function(event, ctx)
    ctx:publish("mail", "Reminder", { days = 0 })
    ctx:publish("mail", "Reminder", { days = event.payload }, { after = event.payload .. "d" })
  end } },
  moontide.event_type "Noted" { store = "typed", recorded = true, fields = { n = t.integer() } },
  moontide.listener "notes" { delivery = "deferred", retry = { attempts = 1 }, on = { Noted = fail } },
  moontide.inbox "hooks" { from = "http:", signature = "github", secret = "hooks" },
}]]

--- Returns the application and its API. The host has recorded the dead letters and failed the jobs.
function troubled.serve(database)
  local app = application.new { database = database, handlers = { ["spec.lua"] = HANDLERS },
    config = 'secrets = { hooks = "a-secret-for-hooks" }, ' .. LEASE }
  local api = http.serve(app)
  for i = 1, 5 do
    local key = "Key-" .. i
    assert(api:post("/v1/commands/order/" .. key .. "/place").code == 200)
    assert(api:post("/v1/emit", { type = "Noted", key = key, payload = { n = i } }).code == 200)
    -- Only a broker's messages become letters of an inbox, so the rows are written here.
    local id = "00000000-0000-7000-8000-00000000000" .. i
    app.db:execute(("INSERT INTO MOONTIDE_INBOX_LETTERS (id, arrival, inbox_name, reason, body_size, received_at) \z
      VALUES ('%s', '%s', 'hooks', 'cannot map %s', 0, '%s')"):format(
      id, id, key, os.date(database.name == "mysql" and "!%Y-%m-%d %H:%M:%S" or "!%Y-%m-%dT%H:%M:%S.000000Z")))
  end
  process.wait_until(function()
    return #api:get("/v1/jobs?status=failed").json.jobs == 5 and api:get("/v1/dead-letters").json.total == 5
      and api:get("/v1/deadlines").json.total == 5
  end, 30, function() return api.host:err() end)
  return app, api
end

return troubled
