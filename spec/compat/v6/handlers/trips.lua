-- Each trip of the recording stops with another text in its steps' failure_reason.
local m = require "moontide"

local function remote(name, timeout, step)
  step.name, step.timeout, step.to = name, timeout, "partner"
  step.command, step.succeeds, step.fails = name .. ".Do", name .. ".Done", name .. ".Refused"
  if not (step.pivot or step.retriable) then
    step.compensate = { command = name .. ".Undo", succeeds = name .. ".Undone" }
  end
  return step
end

return {
  m.publisher "partner" { to = "stdout:" },

  m.aggregate "seat" {
    commands = {
      hold = function(_, args)
        if args.trip == "rejected" then return m.reject [[[full] no seat for "Zoë", \ 茶; sorry]] end
        return m.event "seat.Held"
      end,
      release = function(_, args, ctx)
        if args.trip == "cut" and ctx:now() < "2020-01-01T12:30" then return m.reject(("é"):rep(495)) end
        return m.event "seat.Released"
      end,
    },
    apply = { ["seat.Held"] = function() end, ["seat.Released"] = function() end },
  },

  m.saga "trip" { id = m.by "trip", starts = { "trip.Booked" }, cancels = { "trip.Cancelled" }, restart = true,
    on = { ["pay.Done"] = function(saga, event) saga.state.receipt = event.payload.receipt end },
    steps = {
      { name = "seat", aggregate = "seat", command = "hold", compensate = { command = "release" } },
      remote("pay", "2h", { message = function(_, event) return { cause = event.type } end }),
      remote("pack", "7230s", { message = function(saga) return { receipt = saga.state.receipt } end }),
      remote("ship", "2h", { pivot = true }),
      remote("mail", "2h", { retriable = true }),
    },
    on_end = function(saga, outcome, ctx) ctx:emit("trip.Ended", { value = saga.id .. " " .. outcome }) end },
}
