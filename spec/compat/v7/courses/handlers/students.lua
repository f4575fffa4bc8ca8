local moontide = require "moontide"
local t = moontide.types

local PERSON = { student = t.text { max = 64 }, name = t.text { max = 200 }, email = t.text { max = 200 } }

return {
  moontide.event_type "student.Registered" {
    fields = PERSON,
    tags = { "student", "email" },
    personal = { subject = "student", erase = { name = "(erased)", email = "{token}@erased.invalid" } },
  },

  moontide.decision "register" {
    args = PERSON,
    query = function(args)
      return { { tags = { email = args.email:lower() } }, { tags = { student = args.student } } }
    end,
    apply = { ["student.Registered"] = function(state, event) state[event.payload.student] = true end },
    run = function(state, args)
      if state[args.student] then return moontide.reject "the student is already registered" end
      if next(state) then return moontide.reject "the address is taken" end
      local person = { student = args.student, name = args.name, email = args.email:lower() }
      return moontide.event("student.Registered", person, { aggregate_type = "student", aggregate_id = args.student })
    end,
  },

  moontide.projection "students" {
    fields = { name = t.text(), email = t.text { unique = true } },
    on = { ["student.Registered"] = function(_, event)
      return { name = event.payload.name, email = event.payload.email }
    end },
  },
}
