local m = require "moontide"
local t = m.types

return {
  m.event_type "slot.Booked" { fields = { at = t.timestamp(), guest = t.text() }, tags = { "at" } },
  m.event_type "invoice.Issued" {},
  m.decision "book" {
    args = { at = t.timestamp(), guest = t.text() },
    query = function(args) return { tags = { at = args.at } } end,
    apply = { ["slot.Booked"] = function(state, event, args)
      state.refusal = event.payload.guest == args.guest and "yours already" or "taken"
    end },
    run = function(state, args) return state.refusal and m.reject(state.refusal) or m.event("slot.Booked", args) end,
  },
  m.decision "issue" {
    query_types = { "invoice.Issued" },
    query = function() return { types = { "invoice.Issued" } } end,
    initial = function(args) return { number = args.first } end,
    apply = { ["invoice.Issued"] = function(state) state.number = state.number + 1 end },
    run = function(state) return m.event("invoice.Issued", state) end,
  },
}
