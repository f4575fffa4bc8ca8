-- The declarations that the measured handlers and requests use.
local m = require "moontide"
local t = m.types

local function count(state) state.n = (state.n or 0) + 1 end

return {
  m.aggregate "item" { apply = { Stocked = count, Reserved = count }, commands = {
    reserve = function() return m.event("Reserved", {}) end,
    sign = function(_, _, command)
      command.log.debug "logged on purpose"
      return m.event("Reserved", { at = command:now(), id = command.command_id, by = command.metadata.by })
    end,
    refuse = function() return m.reject "sold out" end,
  } },
  m.projection "items" { fields = { n = t.integer() }, on = { Stocked = count } },

  m.publisher "partner" { to = "stdout:" },
  m.event_type "Due" { store = "typed", fields = { n = t.integer() } },
  m.listener "due" { delivery = "deferred", tables = "tables.sql", on = { Due = function() end } },

  -- 0.4.0 has no queries.
  rawget(m, "query") and m.query "stocked" { sql = "SELECT count(*) AS n FROM items", fields = { n = t.integer() } },
}
