-- The first deployment of handlers/changes.lua.
local m = require "moontide"

local function count(state) state.n = (state.n or 0) + 1 end
local function projection(name) return m.projection(name) { on = { ["note.Written"] = count } } end

local function saga(name)
  return m.saga(name) { id = m.by "note", starts = { "note.Written" }, on = {
    ["note.Written"] = function(instance, event) instance.state.euros = event.payload.euros end,
  } }
end

return {
  projection "recoded",
  projection "rebuilt",
  projection "rebuilt-recoded",
  projection "old-name",
  projection "dropped",
  saga "fine",
  saga "toll",
  m.listener "scribe" { start = "beginning", on = {
    ["note.Written"] = function(_, ctx) ctx:emit("note.Copied", { value = ctx.delivery_id }) end,
  } },
  m.listener "retired" { start = "beginning", on = { ["note.Written"] = function() end } },
  m.event_type "task.Orphaned" { store = "typed", fields = { n = m.types.text() } },
  m.listener "orphans" { delivery = "deferred", on = { ["task.Orphaned"] = function() end } },
}
