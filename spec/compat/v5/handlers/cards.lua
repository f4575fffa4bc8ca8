-- The digests of this snapshot and of these keys cover a constant, a helper and a module.
local m = require "moontide"
local rates = require "lib.rates"
local t = m.types

local PREFIX = "band-"

local function band(cents) return PREFIX .. math.floor(cents / rates.band) end
local function day(library, card) return library.date.of(card.at) end
local function count(step) return function(state) state.n = (state.n or 0) + step end end

return {
  m.aggregate "card" {
    snapshot = { every = 2 },
    commands = {
      use = function(card, args) return m.event("card.Used", { cents = args.cents, before = card.points }) end,
    },
    apply = { ["card.Used"] = function(card) card.points = (card.points or 0) + rates.points end },
  },
  m.projection "cards" { fields = { cents = t.integer() }, on = {
    ["card.Used"] = function(_, event) return { cents = event.payload.cents, at = event.occurred_at } end,
  } },
  m.projection "bands" { key = function(event) return band(event.payload.cents) end,
    on = { ["card.Used"] = count(1) } },
  m.projection "days" { source = "read-model:cards", key = function(event) return day(m, event.payload) end,
    on = { ["read-model.Changed"] = count(1), ["read-model.Retracted"] = count(-1) } },
  m.query "spent" { sql = "SELECT cents FROM cards ORDER BY cents", fields = { cents = t.integer() } },
}
