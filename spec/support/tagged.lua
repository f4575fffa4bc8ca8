-- Scripts with tags and decisions, for their specs.
local tagged = {}

--- A unique address. `registered` holds the members of the event type.
function tagged.users(registered, others)
  return ([[return {
    moontide.event_type "Registered" { %s },
    moontide.event_type "Released" { tags = { "email" } },
    moontide.decision "register" {
      query = function(args) return { { tags = { email = args.email } } } end,
      apply = {
        Registered = function(state) state.taken = true end,
        Released = function(state) state.taken = false end,
      },
      run = function(state, args)
        if state.taken then return moontide.reject("taken") end
        return { moontide.event("Registered", args), args.welcome and moontide.event "Welcomed" or nil }
      end,
    }, %s }]]):format(registered or 'tags = { "email" }', others or "")
end

--- At most two students per course, and two courses per student. "seen" rejects with the events that a query selects.
tagged.COURSES = [[return {
  moontide.event_type "Joined" { tags = { "course", student = "student_id" } },
  moontide.event_type "Moved" { tags = { course = { "from", "to" } } },
  moontide.decision "join" {
    args = { course = t.text(), student_id = t.integer() },
    query = function(args) return { { tags = { course = args.course } }, { tags = { student = args.student_id } } } end,
    initial = function() return { joined = {} } end,
    apply = { Joined = function(state, event) table.insert(state.joined, event.payload) end },
    run = function(state, args)
      local students, courses = 0, 0
      for _, joined in ipairs(state.joined) do
        if joined.course == args.course then students = students + 1 end
        if joined.student_id == args.student_id then courses = courses + 1 end
      end
      if students >= 2 then return moontide.reject("full", { students = students }) end
      if courses >= 2 then return moontide.reject("busy") end
      return moontide.event("Joined", args, { aggregate_type = "course", aggregate_id = args.course })
    end,
  },
  moontide.decision "seen" {
    query = function(args) return args.query end,
    apply = { ["*"] = function(state, event) state[#state + 1] = event.payload.n end },
    run = function(state) return moontide.reject(table.concat(state, " ", 1, math.min(#state, 9)), state) end,
  },
}]]

--- "met" rejects with the events that a query selects.
tagged.NESTED = [[return {
  moontide.event_type "Met" { tags = { guest = "guests.mail" } },
  moontide.event_type "Closed" {},
  moontide.decision "met" {
    query_types = { "Closed" },
    query = function(args) return args.query end,
    apply = { ["*"] = function(state, event) state[#state + 1] = event.payload.n end },
    run = function(state) return moontide.reject(state[1] and table.concat(state, " ") or "none") end,
  },
}]]

--- Consecutive numbers per series, without a tag.
tagged.INVOICES = [[return {
  moontide.event_type "Invoiced" {},
  moontide.decision "invoice" {
    args = { series = t.text(), first = t.integer() },
    query_types = { "Invoiced" },
    query = function() return { types = { "Invoiced" } } end,
    initial = function(args) return { next = args.first } end,
    apply = { Invoiced = function(state, event, args)
      if event.payload.series == args.series then state.next = event.payload.number + 1 end
    end },
    run = function(state, args) return moontide.event("Invoiced", { series = args.series, number = state.next }) end,
  },
}]]

tagged.HEAD = 'local moontide = require "moontide"\nlocal t = moontide.types\n'

--- The SQL that appends one event through moontide_append, or without routines as a program without tags would.
function tagged.append_sql(database, stream, event_type, payload)
  if database.sql_dialect == "postgres" then
    return ("SELECT repeated FROM moontide_append(NULL::event_store, 'other', '%s', 'any', ARRAY['%s'], "
      .. "ARRAY['%s']::json[]);"):format(stream, event_type, payload)
  elseif database.sql_dialect ~= "sqlite" and not database.jdbc then
    return ([[CALL moontide_append('other', '%s', 'any', '[{"type": "%s", "payload": %s}]');]])
      :format(stream, event_type, payload)
  end
  return ([[UPDATE EVENT_STORE_GLOBAL_POSITION SET val = val + 1;
    INSERT INTO EVENT_STORE (id, aggregate_id, aggregate_type, sequence_no, event_type, payload, partition_key,
      global_position)
    SELECT '00000000-0000-7000-8000-' || (100000000000 + val), '%s', 'other', 0, '%s', '%s', 0, val
      FROM EVENT_STORE_GLOBAL_POSITION;]]):format(stream, event_type, payload)
end

return tagged
