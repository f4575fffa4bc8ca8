-- The application of decisions.py. Each decision says how many events it saw.
local moontide = require "moontide"

local STUDENTS, COURSES = 3, 2 -- per course and per student, as in decisions.py

---@param joined boolean
---@return fun(state: table, event: table)
local function setter(joined)
  return function(state, event)
    local payload = event.payload
    state.seen, state.last = state.seen + 1, event.position
    state.pairs[payload.course .. " " .. payload.student] = joined and payload or nil
  end
end

local function nothing() end

return {
  moontide.event_type "Joined" { tags = { "course", "student" }, revision = 2,
    upcast = { [0] = nothing, [1] = { rename = { pupil = "student" } } } },
  moontide.event_type "Left" { tags = { "course", "student" } },

  moontide.aggregate "office" {
    commands = { record = function(_, args) return moontide.event(args.type, args.payload) end },
    apply = { ["*"] = nothing },
  },

  moontide.decision "toggle" {
    query = function(args) return { { tags = { course = args.course } }, { tags = { student = args.student } } } end,
    initial = function() return { seen = 0, last = 0, pairs = {} } end,
    apply = { Joined = setter(true), Left = setter(false) },
    run = function(state, args, ctx)
      local students, courses = 0, 0
      for _, pair in pairs(state.pairs) do
        if pair.course == args.course then students = students + 1 end
        if pair.student == args.student then courses = courses + 1 end
      end
      local leaves = state.pairs[args.course .. " " .. args.student] ~= nil
      if not leaves and (students >= STUDENTS or courses >= COURSES) then
        return moontide.reject("full", { seen = state.seen, last = state.last })
      end
      return moontide.event(leaves and "Left" or "Joined",
        { course = args.course, student = args.student, by = "decision", id = ctx.command_id, seen = state.seen })
    end,
  },
}
