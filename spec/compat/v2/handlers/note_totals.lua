-- Replaced ../previous/note_totals.lua in a side-by-side rebuild.
local moontide = require "moontide"
local t = moontide.types

return moontide.projection "note-totals" {
  fields = { total = t.integer(), notes = t.integer() },
  on = { ["note.Written"] = function(state, event)
    state.total, state.notes = (state.total or 0) + event.payload.n, (state.notes or 0) + 1
  end },
}
