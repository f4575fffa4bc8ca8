-- A decision that does the work of the bank's commands, for http_api.py.
local moontide = require "moontide"

return {
  moontide.event_type "account.Deposited" { tags = { "account" } },
  moontide.decision "deposit" {
    query = function(args) return { tags = { account = args.account } } end,
    initial = function() return { balance = 0 } end,
    apply = { ["account.Deposited"] = function(state, event) state.balance = state.balance + event.payload.amount end },
    run = function(_, args)
      return moontide.event("account.Deposited", args, { aggregate_type = "bank.account", aggregate_id = args.account })
    end,
  },
}
