-- The round trips of each ctx call as the driver counts them, and the connections that a proxy sees.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local proxy = require "spec.support.proxy"

local BATCH, EVENTS = 50, 200
local PER_RUN, PER_BATCH = 50, 25 -- the round trips that the host itself may take

local SCRIPT = [[local m = require "moontide"
local function stock(name, snapshot)
  return m.aggregate(name) { snapshot = snapshot, apply = { Put = function() end, Taken = function() end },
    commands = { take = function() return m.event "Taken" end, refuse = function() return m.reject "no" end } }
end
return { stock "stock", stock("cached", { every = 1 }), m.publisher "out" { to = "stdout:" },
  m.event_type "Job" { store = "typed", fields = {} },
  m.listener "jobs" { delivery = "deferred", on = { Job = function() end } },
  m.projection "items" { on = { Put = function(state) state.n = 1 end } }, %s }]]

-- It runs on the fixed clock. Otherwise a slow machine would add heartbeats, and make the batches smaller.
local MEASURE = [[it("measures", function()
  local host = require("moontide.testing").host { app = ".", database = %q }
  host:run()
  for i = 1, %d do host:append("order", "o" .. i, require("moontide").event("Asked", { item = "i" .. i, n = i })) end
  local before = host.core:round_trips()
  host:run()
  io.stdout:write("trips: ", host.core:round_trips() - before, "\n")
  host:close()
end)]]

local LISTENER = 'm.listener "work" { start = "beginning", on = { Asked = function(e, ctx)\n%s\nend } }'
local SAGA = 'm.saga "work" { id = m.by "item", starts = { "Asked" }, %s }'
local UPSERT = 'ctx:upsert("done", { id = e.key }, { n = 1 })\n'
local INSERT = 'ctx:execute("INSERT INTO done VALUES (?, 1)", e.key)\n'
local TAKE = 'ctx:dispatch("stock", e.payload.item, "take")\n'
local ONCE = [[, m.event_type "Booked" { tags = { "item" } }, m.decision "once" {
  query = function(args) return { { tags = args } } end, apply = { Booked = function(state) state.taken = true end },
  run = function(state, args) return state.taken and m.reject "taken" or m.event("Booked", args) end }]]
local PERSONAL = ', m.event_type "Joined" { personal = { subject = "id", erase = { name = "" } } }'
local TICKET = [[, m.aggregate "ticket" { closes = true, apply = { Sent = function() end }, commands = {
  close = function() return m.close() end,
  pass = function(_, args) return { m.event "Sent", m.event("Sent", {}, { aggregate_id = args.item }) } end } }]]

-- The declaration, and its round trips per event on PostgreSQL and on MariaDB. A batch may add a few.
local CASES = {
  emit = { LISTENER:format 'ctx:emit("Seen", {})', 0, 0 },
  publish = { LISTENER:format 'ctx:publish("out", "Seen", {})', 0, 0 },
  cancel_jobs = { LISTENER:format "ctx:cancel_jobs(e.key)", 0, 0 },
  upsert = { LISTENER:format(UPSERT), 0, 0 },
  execute = { LISTENER:format(INSERT), 0, 0 },
  query = { LISTENER:format('ctx:query("SELECT n FROM done WHERE id = ?", e.key)' .. UPSERT), 1, 1 },
  update = { LISTENER:format(UPSERT .. 'ctx:update("UPDATE done SET n = 2 WHERE id = ?", e.key)'), 1, 1 },
  try = { LISTENER:format('ctx:try(function() ' .. UPSERT .. ' end)'), 1, 1 },
  read = { LISTENER:format('assert(ctx:read("items", e.payload.item))' .. UPSERT), 0, 0 },
  ["read with a prefix"] = { LISTENER:format 'assert(ctx:read("items", "i" .. e.payload.n))', 0, 0 },
  ["read of an unknown place"] = { LISTENER:format 'ctx:read("items", tostring(e.position * 1.5))', 1, 1 },
  dispatch = { LISTENER:format(TAKE .. UPSERT), 0, 0 },
  ["dispatch after an upsert"] = { LISTENER:format(UPSERT .. TAKE), 0, 0 },
  ["dispatches around an upsert"] = { LISTENER:format(TAKE .. UPSERT .. TAKE), 0, 1 },
  ["dispatch to one stream"] = { LISTENER:format 'ctx:dispatch("cached", "all", "take")', 0, 0 },
  ["dispatch beside personal data"] = { LISTENER:format(TAKE) .. PERSONAL, 0, 0 },
  ["dispatch beside tags"] = { LISTENER:format(TAKE) .. ', m.event_type "Booked" { tags = { "show" } }', 0, 0 },
  ["dispatch and read"] = { LISTENER:format(TAKE .. 'ctx:read("items", e.payload.item)'), 0, 0 },
  ["dispatch with a snapshot"] = { LISTENER:format 'ctx:dispatch("cached", e.payload.item, "take")', 0, 0 },
  ["dispatch that is rejected"] = {
    LISTENER:format 'if ctx:dispatch("stock", e.payload.item, "refuse") then error "accepted" end', 0, 0 },
  ["dispatch with a command id"] = {
    LISTENER:format 'ctx:dispatch("stock", e.payload.item, "take", {}, { command_id = ctx.delivery_id })', 0, 0 },
  ["dispatch with the event's id"] = {
    LISTENER:format 'ctx:dispatch("stock", e.payload.item, "take", {}, { command_id = e.id })', 0, 0 },
  ["dispatch whose events are read"] = {
    LISTENER:format 'assert(ctx:dispatch("stock", e.payload.item, "take")[1].position > 0)', 2, 3 },
  ["dispatch from a helper, after two reads"] = { LISTENER:format([[
    local function take() return ]] .. TAKE .. [[ end
    for _ = 1, 2 do ctx:read("items", e.payload.item) end
    local events = take()
    ctx:emit(events and "Seen" or "Refused", { #events, events[1].id, events[1].sequence, events[1].payload })]]),
    0, 0 },
  ["dispatch in a try"] = { LISTENER:format("ctx:try(function() " .. TAKE .. " end)" .. UPSERT), 2, 4 },
  ["dispatch beside a statement"] = { LISTENER:format(TAKE .. INSERT), 1, 2 },
  ["a rejection beside a statement"] = { LISTENER:format(TAKE:gsub("take", "refuse") .. INSERT), 1, 1 },
  ["read beside a statement"] = { LISTENER:format('ctx:read("items", e.payload.item)' .. INSERT), 1, 1 },
  ["dispatch that closes its stream"] = { LISTENER:format 'ctx:dispatch("ticket", e.key, "close")' .. TICKET, 0, 0 },
  ["dispatch to a second stream"] = {
    LISTENER:format 'ctx:dispatch("ticket", e.key, "pass", e.payload)' .. TICKET, 0, 0 },
  ["dispatch to long streams"] = {
    LISTENER:format 'ctx:dispatch("stock", "long" .. e.payload.n % 2, "take")', 0, 0, history = 1020 },
  ["a decision"] = { LISTENER:format 'assert(ctx:dispatch("once", { item = e.payload.item }))' .. ONCE, 2, 4 },
  ["a local step"] = { SAGA:format [[steps = { { name = "take", aggregate = "stock", command = "take",
    id = function(saga) return saga.id end, compensate = false } }]], 0, 0 },
  deadline = { SAGA:format [[deadlines = { due = type }, on = { Asked = function(s) s:deadline("due", "1d") end }]],
    0, 0 },
}

dialect.each(function(database)
  if database.name ~= "postgres" and database.name ~= "mysql" then return end

  -- Returns the round trips and connections of a run in which the consumer handles all events.
  local function measure(declaration, history)
    local app = application.new { database = database, config = ("partitions = 1, batch = %d"):format(BATCH) }
    local ok, trips, connections = pcall(function()
      local function append(aggregate, event_type)
        local events = {}
        for i = 1, EVENTS do
          events[i] = { aggregate_type = aggregate, aggregate_id = "i" .. i,
            type = event_type, payload = ('{"item":"i%d","n":%d}'):format(i, i) }
        end
        app:append(events)
      end
      app:write("handlers/work.lua", SCRIPT:format(declaration))
      append("stock", "Put")
      append("cached", "Put")
      if history then
        local long = {}
        for i = 1, history do long[i] = { aggregate_type = "stock", aggregate_id = "long" .. i % 2, type = "Taken" } end
        app:append(long)
      end
      app.db:execute "CREATE TABLE done (id VARCHAR(40) PRIMARY KEY, n INTEGER)"
      app:ok("run", "--until-idle")
      local proxied, last = proxy.start(app, {}), 0
      local spec = app:write("spec/measure_spec.lua", MEASURE:format(proxied.url, EVENTS))
      local said = app:ok("test", spec, { env = app:fixed_clock() })
      for _, event in ipairs(proxied:trace()) do last = math.max(last, event.connection or 0) end
      assert.is_true(3 * EVENTS + (history or 0) <=
        tonumber(app.db:value "SELECT min(position) FROM CONSUMER_CHECKPOINTS \z
        JOIN CONSUMERS ON id = consumer_id WHERE consumer_name = 'work'"))
      return tonumber(said:match "trips: (%d+)"), last
    end)
    app:close()
    return assert(ok, trips) and trips, connections
  end

  describe("a handler", function()
    local connections

    lazy_setup(function() connections = select(2, measure(LISTENER:format "")) end)

    for name, case in pairs(CASES) do
      it("takes its round trips, and no connection, for " .. name, function()
        local trips, opened = measure(case[1], case.history)
        local own = trips - EVENTS * case[database.name == "mysql" and 3 or 2]
        assert.is_true(own > 0 and own <= PER_RUN + PER_BATCH * EVENTS / BATCH, trips .. " round trips")
        assert.is_true(opened <= connections)
      end)
    end
  end)
end)
