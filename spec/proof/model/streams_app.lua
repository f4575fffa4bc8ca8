--- The application of streams.py.
local moontide = require "moontide"

---@param state table
---@param event table
local function add(state, event) state.total = (state.total or 0) + event.payload.amount end

---@param state table
---@param event table
local function note(state, event)
  state.amounts = state.amounts or {}
  table.insert(state.amounts, event.payload.amount or 0)
end

---@param event table
---@return string
local function by_type(event) return event.type end

---@param name string
---@return table
local function closable(name)
  return moontide.aggregate(name) {
    closes = true,
    snapshot = { every = 2 },
    commands = {
      add = function(_, args) return moontide.event("Added", { amount = args.amount }) end,
      add_and_close = function(_, args)
        return { moontide.event("Added", { amount = args.amount }), moontide.close() }
      end,
      give = function(_, args)
        local target = { aggregate_type = args.to[1], aggregate_id = args.to[2] }
        return moontide.event("Added", { amount = args.amount }, target)
      end,
    },
    apply = { Added = add, Claimed = add },
  }
end

return {
  closable "account",
  closable "cart",
  moontide.event_type "Claimed" { tags = { "seat" } },
  moontide.decision "claims" {
    query = function() return { { tags = { seat = "front" } } } end,
    apply = { Claimed = function(state) state.count = (state.count or 0) + 1 end },
    run = function(state) return moontide.reject(tostring(state.count or 0)) end,
  },
  moontide.aggregate "note" { apply = { Added = add, Claimed = add, ["stream.Closed"] = function() end } },
  moontide.projection "balances" {
    aggregates = { "account" }, on = { Added = note, Claimed = note, ["stream.Closed"] = note },
  },
  moontide.projection "totals" { aggregates = { "account", "cart" }, key = by_type, on = { Added = note } },
  moontide.projection "notes" { aggregates = { "note" }, on = { Added = note } },
  moontide.projection "anything" { key = by_type, on = { ["*"] = note } },
  moontide.source "store" { layout = "moontide", table = { "EVENT_STORE", "cart_events" } },
  moontide.projection "remote" { source = "table:store", aggregates = { "account", "cart" }, on = { Added = note } },
  moontide.projection "mirror" { source = "read-model:balances", on = {
    ["read-model.Changed"] = function(_, event) return { amounts = event.payload.amounts } end,
    ["read-model.Deleted"] = function() return moontide.delete end,
  } },
}
