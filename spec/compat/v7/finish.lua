-- Finishes the waiting work of the dump. record.lua stores the result that 0.7.0 gives in DIALECT.keys.
local application = require "spec.support.application"
local scenario = require "spec.compat.scenario"

local HOUR = 3600

-- Fixed ids, because the keys of the resulting work derive from them.
local function append_replies(app)
  local events = {}
  local function add(event_type, id, payload)
    events[#events + 1] = { id = ("00000000-0000-4000-8000-0000000007%02d"):format(#events), type = event_type,
      aggregate_type = event_type:match "%a+", aggregate_id = id, payload = application.json.encode(payload) }
  end
  for trip, types in ("timed-out=pay.Undone; declined-late=pack.Undone pay.Undone; overdue=ship.Done mail.Done; \z
    bounced=mail.Done; cancelled=pay.Undone; replaced=pay.Done; replaced-undo=pay.Undone; to-cancel=pay.Done; \z
    doubled=pack.Refused pay.Undone pay.Undone; confirmed=pack.Done ship.Done mail.Done"):gmatch "([%l-]+)=([^;]+)" do
    for event_type in types:gmatch "%S+" do add(event_type, trip, { trip = trip }) end
  end
  add("box.Packed", "B-2", { shipping = "B-2", parcel = "P-2" })
  for n = 1, 3 do add("note.Settled", "N-" .. n, { note = "N-" .. n }) end
  add("note.Written", "N-4", { note = "N-4", euros = 4 })
  app:append(events)
end

local function repair(app)
  for name in ("archive audit books ledger mails visit charges faults callers alarm sales"):gmatch "%S+" do
    app:ok("dead-letters", "retry", "--consumer", name)
  end
  app:ok("deadlines", "retry", "--all")
  app:ok("jobs", "retry", "--all")
  app:ok("jobs", "resume", "resting")
  app:ok("outbox", "retry", "--publisher", "post")
  app:ok("outbox", "resume", "partner")
  app:ok("inbox", "retry", "--all")
end

--- Returns one sorted line for each request, sent message and emitted event, with its key or id.
---@param app table the application of version 7, with its dump
---@return string
return function(app)
  local service, lines = scenario.service(app), {}
  local emitted = app.db:value "SELECT max(global_position) FROM EVENT_CAPTURE_RECORDS"
  local function run(seconds)
    scenario.configure(app, seconds, "app = { fixed = true }")
    for line in scenario.run(app):gmatch '{[^\n]*"id":[^\n]*}' do
      local message = application.json.decode(line)
      lines[#lines + 1] = ("message %s %s"):format(message.type, message.id)
    end
  end

  service:answer { declined = 402 }
  app.db:execute [[UPDATE shop_events SET body = '{}' WHERE seq = 2]]
  for _, name in ipairs { "audit", "office" } do app:ok("resume", name) end
  run(HOUR / 2 + 100)
  scenario.deploy(app, "newer")
  run(HOUR / 2 + 300)
  repair(app)
  run(HOUR / 2 + 600)
  append_replies(app)
  run(HOUR / 2 + 900)
  run(4.5 * HOUR)

  for _, request in ipairs(service:requests()) do
    lines[#lines + 1] = ("request %s %s %s"):format(request.path, request.headers["idempotency-key"], request.body)
  end
  for _, event in ipairs(app:events("--topic", "event-capture", "--after", emitted)) do
    -- Only the events of a schedule have no value, and only their ids are independent of the time.
    lines[#lines + 1] = ("event %s %s"):format(event.type, event.payload.value or event.id)
  end
  table.sort(lines)
  return table.concat(lines, "\n") .. "\n"
end
