-- The declaration whose table is kept after the side-by-side rebuild.
local moontide = require "moontide"
local t = moontide.types

return moontide.projection "note-totals" {
  fields = { total = t.integer() },
  on = { ["note.Written"] = function(state, event) state.total = (state.total or 0) + event.payload.n end },
}
