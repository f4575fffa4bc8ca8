-- An erasure cannot reach another system, so that system receives a request of its own.
local moontide = require "moontide"

return {
  moontide.publisher "newsletter" { to = "stdout:" },

  moontide.listener "subscriptions" {
    start = "beginning",
    on = {
      ["student.Registered"] = function(event, ctx)
        ctx:publish("newsletter", "Subscribe", { student = event.payload.student, email = event.payload.email })
      end,
      ["subject.Forgotten"] = function(event, ctx)
        ctx:publish("newsletter", "Unsubscribe", { student = event.payload.subject })
      end,
    },
  },
}
