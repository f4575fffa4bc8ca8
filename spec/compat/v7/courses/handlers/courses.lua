local moontide = require "moontide"
local t = moontide.types

local SEATS, COURSES_PER_STUDENT = 30, 5

return {
  moontide.event_type "course.Joined" {
    fields = { course = t.text { max = 64 }, student = t.text { max = 64 }, name = t.text { max = 200 } },
    tags = { "course", "student" },
    personal = { subject = "student", erase = { name = "(erased)" } },
  },

  moontide.decision "join" {
    args = { course = t.text { max = 64 }, student = t.text { max = 64 } },
    query = function(args) return { { tags = { course = args.course } }, { tags = { student = args.student } } } end,
    initial = function() return { joined = {} } end,
    apply = {
      ["student.Registered"] = function(state, event) state.name = event.payload.name end,
      ["course.Joined"] = function(state, event) table.insert(state.joined, event.payload) end,
    },
    run = function(state, args)
      if not state.name then return moontide.reject "the student is not registered" end
      local students, courses = 0, 0
      for _, joined in ipairs(state.joined) do
        if joined.course == args.course and joined.student == args.student then return end
        if joined.course == args.course then students = students + 1 else courses = courses + 1 end
      end
      if students >= SEATS then return moontide.reject "the course is full" end
      if courses >= COURSES_PER_STUDENT then return moontide.reject "the student has too many courses" end
      return moontide.event("course.Joined", { course = args.course, student = args.student, name = state.name },
        { aggregate_type = "course", aggregate_id = args.course })
    end,
  },

  moontide.projection "rosters" {
    on = { ["course.Joined"] = function(roster, event) roster[event.payload.student] = event.payload.name end },
  },
}
