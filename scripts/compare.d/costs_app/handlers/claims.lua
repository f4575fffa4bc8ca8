local m = require "moontide"

if m.config.tags == "false" then return m.event_type "Claimed" {} end

return {
  m.event_type "Claimed" { tags = { "name" } },
  m.decision "claim" {
    query = function(args) return { tags = { name = args.name } } end,
    apply = { Claimed = function(state) state.taken = true end },
    run = function(state, args) return state.taken and m.reject "taken" or m.event("Claimed", args) end,
  },
}
