-- Since previous/changes.lua, consumers were renamed, removed, rebuilt or given other code, and sagas have a revision.
local m = require "moontide"

local function count(state) state.n = (state.n or 0) + 1 end
local function double(state) state.n = (state.n or 0) + 2 end

local function saga(name)
  return m.saga(name) { id = m.by "note", starts = { "note.Written" },
    revision = 1,
    upcast = { [0] = function(state) return { cents = state.euros * 100 } end },
    on = {
      ["note.Written"] = function(instance, event) instance.state.cents = event.payload.euros * 100 end,
      ["note.Settled"] = function(instance, _, ctx)
        ctx:emit("note.Billed", { value = ("%s %s %d"):format(name, instance.id, instance.state.cents) })
        instance:complete()
      end,
    } }
end

return {
  m.projection "recoded" { on = { ["note.Written"] = double } },
  m.projection "rebuilt" { key = m.by "euros", on = { ["note.Written"] = count } },
  m.projection "rebuilt-recoded" { key = m.by "euros", on = { ["note.Written"] = double } },
  m.projection "new-name" { renamed_from = "old-name", on = { ["note.Written"] = count } },
  saga "fine",
  saga "toll", -- has its own table
  m.listener "copyist" { renamed_from = "scribe", start = "beginning", on = {
    ["note.Written"] = function(_, ctx) ctx:emit("note.Copied", { value = ctx.delivery_id }) end,
  } },
  m.event_type "task.Orphaned" { store = "typed", fields = { n = m.types.text() } },
}
