local moontide = require "moontide"
local common = require "common"
-- Each release counts in another unit, so a snapshot of another release gives a wrong number.
local UNIT = require "release"

---Returns a command whose event tells how many events the aggregate had, and repeats the last arguments.
---@param event_type string
---@return function
local function counted(event_type)
  return function(state, args)
    assert(state.count / UNIT >= (args.confirmed or 0), "the state lacks confirmed events")
    local payload = { n = args.n, before = state.count / UNIT, args = args, previous = state.last }
    return common.with_typed(moontide.event(event_type, payload), args.n)
  end
end

---@param state { count: integer, last: table? }
---@param event { payload: table }
local function count(state, event) state.count, state.last = state.count + UNIT, event.payload.args end

return {
  moontide.aggregate "account" {
    initial = function() return { count = 0 } end,
    commands = {
      deposit = counted "Deposited",
      credit = counted "Credited",
      reserve = function(state, args)
        if args.n % 2 == 0 then return moontide.reject(args.reason) end
        return counted "Reserved" (state, args)
      end,
    },
    apply = { Deposited = count, Credited = count, Reserved = count },
    snapshot = { every = 2 },
  },

  moontide.event_type "Claimed" { tags = { "seat" } },
  moontide.decision "claim" {
    query = function(args) return { { tags = { seat = args.seat } } } end,
    apply = { Claimed = function(state) state.taken = true end },
    run = function(state, args)
      if state.taken then return moontide.reject(args.reason, args) end
      local stream = { aggregate_type = "claim", aggregate_id = tostring(args.n) }
      return common.with_typed(moontide.event("Claimed", args, stream), args.n)
    end,
  },
}
