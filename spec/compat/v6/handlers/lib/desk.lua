-- The declarations that both deployments of desk.lua use.
local m = require "moontide"

local desk = {}

--- A listener that emits the stream of each event that it handles.
function desk.listener(name, types, options)
  options.start, options.on = "now", {}
  for _, event_type in ipairs(types) do
    options.on[event_type] = function(event, ctx) ctx:emit(name .. ".Handled", { value = event.aggregate_id }) end
  end
  return m.listener(name)(options)
end

--- A saga whose steps have nothing to undo.
function desk.saga(name, steps, options)
  options.id, options.starts, options.start, options.steps = m.by(name), { name .. ".Begun" }, "now", {}
  for i, step in ipairs(steps) do
    options.steps[i] = { name = step, to = "partner", command = step .. ".Do", succeeds = step .. ".Done",
      timeout = "30d", compensate = false }
  end
  return m.saga(name)(options)
end

function desk.by_position(event) return "p" .. event.position end

return desk
