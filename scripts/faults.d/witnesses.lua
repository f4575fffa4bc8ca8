-- Ten projections that a live host applies in shared transactions. A state records the number
-- and the order of its messages. witnesses.py fills in the options and judges the tables.
local moontide = require "moontide"

local SOURCE, TYPES = "${source}", { "${types}" }
local GROUPED_FROM, SELECTIVE = tonumber "${grouped_from}", tonumber "${selective}"

local function note(state, event)
  state.seen = state.seen + 1
  state.chain = (state.chain * 31 + event.position) % 1000003
end

local function last_character(event) return event.key:sub(-1) end

local projections = {}
for n = 0, 9 do
  local on = {}
  for at, name in ipairs(TYPES) do
    if n >= SELECTIVE or at - 1 == n % #TYPES then on[name] = note end
  end
  projections[#projections + 1] = moontide.projection("witness" .. n) {
    source = SOURCE,
    key = n >= GROUPED_FROM and last_character or nil,
    initial = function() return { seen = 0, chain = 0 } end,
    on = on,
  }
end
return projections
