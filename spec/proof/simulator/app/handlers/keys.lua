-- Each release has another key function. The rules only count the events, because their order is per key.
local moontide = require "moontide"
local common = require "common"
local RELEASE = require "release"

local KEYS = {
  function(event) return event.key end,
  function(event) return "n" .. event.payload.n % 5 end,
  function(event) return "m" .. event.payload.n % 3 end,
}

return {
  moontide.listener "rekeyed" { start = "beginning", key = KEYS[RELEASE], on = { Added = function(event, ctx)
    common.note(ctx, "rekeyed", event.payload.n, event.payload.n)
  end } },

  -- A start with the last release is refused, so the operator must accept it.
  moontide.sql_projection "accepted" { key = KEYS[RELEASE < 3 and 1 or 3], on_change = "continue",
    reset = function(ctx) ctx:execute("DELETE FROM notes WHERE consumer = 'accepted'") end,
    on = { Added = function(event, ctx) common.note(ctx, "accepted", event.payload.n, event.payload.n) end } },
}
