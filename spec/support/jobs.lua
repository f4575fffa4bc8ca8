-- Scripts for the specs of typed events. note() records a handler's database effect in the ledger.
local kit = require "spec.support.kit"

local jobs = {}

jobs.HEAD = [[
local function note(name, event, ctx)
  ctx:execute('INSERT INTO ledger (consumer, "key", position, attempt) VALUES (?, ?, 0, ?)',
    name, event.payload.n, ctx.attempt)
end
local function typed(name, recorded)
  return moontide.event_type(name) { store = "typed", recorded = recorded, fields = { n = t.text() } }
end
local function listen(name, options, handler)
  local event_type = options.type or "Said"
  options.type, options.tables = nil, "ledger.sql"
  options.delivery = options.delivery or not options.start and "deferred" or nil
  options.on = { [event_type] = function(event, ctx)
    note(name, event, ctx)
    if handler then handler(event, ctx, event.payload.n) end
  end }
  return moontide.listener(name)(options)
end
]]

--- A rig of spec.support.kit for these declarations.
function jobs.rig(database, declarations, settings)
  settings = settings or {}
  settings.files = { ["ledger.sql"] = kit.LEDGER_SQL }
  settings.retry = { attempts = 3, delay = "1h", max_delay = "90m", jitter = 0 }
  settings.lease = { duration = "1m" }
  local rig = kit.start(database, jobs.HEAD .. "return {" .. declarations .. "}", settings)

  function rig.declare(text, options)
    rig:script(jobs.HEAD .. "return {" .. text .. "}")
    rig.host:reload(options)
  end

  -- "a1" has the key "a".
  function rig.say(names, event_type)
    for name in names:gmatch "%S+" do rig.host:emit(event_type or "Said", { n = name }, { key = name:match "%a+" }) end
  end

  function rig.noted(listener)
    return (table.concat(rig:ledger(listener), " "):gsub(":0", ""))
  end

  function rig.jobs(filter)
    local list = {}
    for i, job in ipairs(rig.host:jobs(filter)) do
      list[i] = ("%s %s %d"):format(job.payload and job.payload.n, job.status, job.attempts)
    end
    return table.concat(list, ", ")
  end

  function rig.count(name) return rig:value("SELECT count(*) AS value FROM " .. name) end

  return rig
end

return jobs
