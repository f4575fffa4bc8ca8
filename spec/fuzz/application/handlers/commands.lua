local moontide = require "moontide"
local common = require "common"
local t = moontide.types

---Each sender has its own aggregate, so that the order of consumers does not affect a stream.
---@param name string
---@return table
local function account(name)
  return moontide.aggregate(name) {
    initial = function(id) return { id = id, count = 0 } end,
    commands = { book = function(state, args)
      if args.later == 2 then return moontide.reject(args.ref, { text = args.text }) end
      return moontide.event("app.Booked", { n = args.n, before = state.count, args = args, previous = state.text })
    end },
    apply = { ["app.Booked"] = function(state, event)
      state.count, state.text, state.args = state.count + 1, event.payload.args.text, event.payload.args
    end },
    snapshot = { every = 2 },
  }
end

---Commands refuse big numbers, so the values of such an event stay behind.
---@param payload table
---@return table
local function arguments(payload)
  if not payload.big then return payload end
  return { n = payload.n, ref = payload.ref, text = payload.text, later = payload.later }
end

return {
  account "app.account",
  account "app.wallet",
  account "app.stock",

  moontide.decision "app.claim" {
    args = { n = t.integer(), ref = t.text() },
    query = function(args) return { { tags = { ref = args.ref } } } end,
    apply = { ["app.Claimed"] = function(state, event) state.owner = state.owner or event.payload.n end },
    run = function(state, args)
      if state.owner then return moontide.reject(args.ref, { owner = state.owner }) end
      return moontide.event("app.Claimed", args, { aggregate_type = "app.seat", aggregate_id = args.ref })
    end,
  },

  -- It has one key, so the host must find the ids to read ahead in the payloads.
  moontide.listener "teller" { start = "beginning", key = function() return 0 end, on = {
    ["app.Noted"] = function(event, ctx)
      local payload = event.payload
      local thing = ctx:read("things", event.key)
      assert(thing == nil or thing.count > 0)
      local events, reason, details = ctx:dispatch("app.account", payload.ref, "book", arguments(payload),
        { command_id = event.id, metadata = not payload.big and event.metadata or nil })
      common.note(ctx, "teller", 0, payload, events and events[1].payload or { reason, details })
      common.stumble(payload.fate, payload, ctx)
    end,
    ["app.Asked"] = function(event, ctx)
      local payload = event.payload
      local events, _, details = ctx:dispatch("app.claim", { n = payload.n, ref = payload.ref })
      common.note(ctx, "claim", 0, payload, events and payload.n or details.owner)
    end,
  } },
}
