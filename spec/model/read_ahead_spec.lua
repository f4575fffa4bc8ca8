-- Reading ahead and appending late must give the results of one event at a time.
local dialect = require "spec.support.dialect"
local json = require("moontide").json
local kit = require "spec.support.kit"
local seeded = require "spec.support.seeded"

-- Each event lists the operations that its handler runs. Notes go through ctx:emit, which keeps no order.
local SCRIPT = [[
local function stock(name, snapshot, peek)
  return moontide.aggregate(name) { snapshot = snapshot, closes = true,
    initial = function() return { left = 0 } end,
    apply = { Moved = function(state, event)
      state.left, state.at = state.left + event.payload.by, event.sequence
      if peek then state.known = event.position > 0 and event.id ~= "00000000-0000-0000-0000-000000000000" end
    end },
    commands = {
      move = function(state, args)
        assert(args.by ~= 13, "unlucky")
        if state.left + args.by < 0 then return moontide.reject("only " .. state.left) end
        return moontide.event("Moved", { by = args.by, from = state.left, at = state.at, known = state.known })
      end,
      spill = function(_, args) return moontide.event("Moved", { by = 1 }, { aggregate_id = args.to }) end,
      close = function() return moontide.close() end,
    } }
end

local OPERATIONS = {
  tests = function(ctx, op)
    local ok, reason = ctx:dispatch(op.to, op.id, "move", { by = op.by })
    return not ok and reason or "accepted"
  end,
  once = function(ctx, op)
    local ok, reason = ctx:dispatch(op.to, op.id, "move", { by = op.by }, { command_id = op.command })
    return not ok and reason or "accepted"
  end,
  reads = function(ctx, op)
    local events, reason = ctx:dispatch(op.to, op.id, "move", { by = op.by })
    return events and { events[1].sequence, rawget(events[1], "position") > 0 } or reason
  end,
  spills = function(ctx, op) ctx:dispatch(op.to, "source", "spill", { to = op.id }) end,
  closes = function(ctx, op) ctx:dispatch(op.to, op.id, "close") end,
  tries = function(ctx, op)
    return (ctx:try(function()
      ctx:dispatch(op.to, op.id, "move", { by = op.by })
      assert(op.by > 0)
    end))
  end,
  counts = function(ctx) return ctx:query("SELECT count(*) AS n FROM EVENT_STORE WHERE event_type = 'Moved'")[1].n end,
  copies = function(ctx, op)
    ctx:execute("INSERT INTO copies SELECT ?, count(*) FROM EVENT_STORE WHERE event_type = 'Moved'", op.number)
  end,
  upserts = function(ctx, op) ctx:upsert("sums", { id = op.id }, { total = moontide.add(op.by) }) end,
  looks = function(ctx, op) return (ctx:read("items", op.id) or { n = "none" }).n end,
  edits = function(ctx, op)
    ctx:execute("UPDATE items SET state = ? WHERE read_model_id = ?", ('{"n":%d}'):format(op.by), op.id)
  end,
  breaks = function(ctx) ctx:execute "INSERT INTO sums VALUES ('twice', 0), ('twice', 0)" end,
  retreats = function(ctx) return (ctx:try(function() error "on purpose" end)) end,
  lags = function(ctx) ctx:execute "SELECT 1 FROM pg_sleep(0.4)" end,
  waits = function(ctx) ctx:query "SELECT 1 FROM pg_sleep(0.5)" end,
  offends = function(ctx, op) ctx:dispatch(op.to, "banned", "move", { by = 1 }) end,
  fails = function() error "on purpose" end,
}

local function run(event, ctx)
  local notes = { event.payload.number }
  for i, op in ipairs(event.payload.ops) do notes[i + 1] = OPERATIONS[op.name](ctx, op) or false end
  ctx:emit("Noted", notes)
end

local options = { start = "beginning", on_error = "dead_letter", retry = { attempts = 1 } }
if KIND == "saga" then
  options.id, options.starts = function(event) return event.key end, { "Asked" }
  options.on = { Asked = function(_, event, ctx) run(event, ctx) end }
else
  options.on = { Asked = run }
end

return { stock "plain", stock("cached", { every = 3 }), stock("peeks", nil, true), moontide[KIND] "work"(options),
  moontide.projection "items" { on = { Stocked = function(state) state.n = 1 end } } }]]

local COMMON = { "tests", "tests", "tests", "tests", "once", "looks", "upserts" }
local RARE = { "reads", "spills", "closes", "tries", "counts", "copies", "edits", "fails", "fails" }

local function history(draw, rarity)
  local events = {}
  for number = 1, 60 do
    local ops = {}
    for i = 1, draw(3) do
      local rare = draw(rarity) == 1
      ops[i] = { name = rare and RARE[draw(#RARE)] or COMMON[draw(#COMMON)], number = number, id = "i" .. draw(6),
        to = draw(rarity) == 1 and "peeks" or draw(2) == 1 and "plain" or "cached",
        by = draw(40) == 1 and 13 or draw(7) - 3,
        command = ("00000000-0000-4000-8000-%012d"):format(draw(rarity * 20)) }
    end
    events[number] = { "s" .. draw(9), "Asked", { number = number, ops = ops } }
  end
  return events
end

-- Each item names the operations of one event.
local function calls(list)
  local events = {}
  for number, names in ipairs(list) do
    local ops = {}
    for name in names:gmatch "%a+" do
      ops[#ops + 1] = { name = name, number = number, id = "i1", to = "plain", by = 1 }
    end
    events[number] = { "s" .. number, "Asked", { number = number, ops = ops } }
  end
  return events
end

local RESULTS = {
  "SELECT aggregate_type, aggregate_id, sequence_no, event_type, payload FROM EVENT_STORE ORDER BY global_position",
  "SELECT payload FROM EVENT_CAPTURE_RECORDS ORDER BY global_position",
  "SELECT aggregate_id, sequence_no FROM AGGREGATE_SNAPSHOTS ORDER BY aggregate_id",
  "SELECT failure_reason FROM CONSUMER_UNDELIVERED_MESSAGES ORDER BY message_position",
  "SELECT id FROM COMMAND_RESULTS ORDER BY id",
  "SELECT id, total FROM sums ORDER BY id",
  "SELECT n, moved FROM copies ORDER BY n, moved",
}

dialect.each(function(database)
  local function outcome(kind, events, batch, trigger)
    local rig = kit.start(database, (SCRIPT:gsub("KIND", ("%q"):format(kind))), { batch = batch, partitions = 1 })
    local ok, result = pcall(function()
      rig.app.db:execute "CREATE TABLE sums (id VARCHAR(9) PRIMARY KEY, total BIGINT)"
      rig.app.db:execute "CREATE TABLE copies (n BIGINT, moved BIGINT)"
      if database.name == "postgres" or database.name == "mysql" then
        rig.app.db:execute "ALTER TABLE EVENT_STORE ADD CONSTRAINT allowed CHECK (aggregate_id <> 'banned')"
      end
      if trigger then
        rig:trigger { name = "moved", at = "AFTER INSERT", on = "EVENT_STORE", only = "NEW.event_type = 'Moved'",
          body = trigger }
      end
      for i = 1, 4 do rig:append("i" .. i, "Stocked", {}) end
      rig:run()
      rig:append_all(events)
      rig:run()
      local tables = {}
      for i, sql in ipairs(RESULTS) do
        tables[i] = rig:query(sql)
        for _, row in ipairs(tables[i]) do row.payload = row.payload and json.decode(row.payload) end
      end
      for _, row in ipairs(tables[4]) do -- generated names and the ids of a row vary
        row.failure_reason = row.failure_reason:gsub("`[^`]*`%.", ""):gsub("; Failing row.*", "")
          :gsub('violation: ".*', ""):gsub("sys_pk_%d+", "")
      end
      return tables
    end)
    rig:close()
    if not ok then error(result, 0) end
    return result
  end

  for target, trigger in pairs {
    ["a row that the handler upserts"] = "UPDATE sums SET total = 100 - total WHERE id = NEW.aggregate_id",
    ["a read model that the handler reads"] = "DELETE FROM items WHERE read_model_id = NEW.aggregate_id",
  } do
    it("a batch equals single events if a trigger on the events changes " .. target, function()
      local events = history(seeded.new(), 60)
      assert.same(outcome("listener", events, 1, trigger), outcome("listener", events, 25, trigger))
    end)
  end

  it("a batch equals single events if the names of members have escapes", function()
    local events = history(seeded.new(), 60)
    for _, event in ipairs(events) do event[3]['12" \\'] = { ["\n"] = { "i1", { ["\t"] = "i2" }, "i3" } } end
    assert.same(outcome("listener", events, 1), outcome("listener", events, 25))
  end)

  it("a read sees the statements of its own call and of earlier ones", function()
    local events = calls { "looks", "edits looks", "edits", "looks" }
    events[2][3].ops[1].by, events[3][3].ops[1].by = 20, 30
    local notes = outcome("listener", events, 4)[2]
    assert.same({ 1, 20, 30 }, { notes[1].payload[2], notes[2].payload[3], notes[4].payload[2] })
  end)

  it("a batch equals single events if a statement fails before a read, a dispatch or a ctx:try", function()
    local events = calls { "tests", "breaks tests", "copies tests", "breaks looks", "breaks tries",
      "tests breaks reads", "tests breaks", "tries", "tests" }
    local single = outcome("listener", events, 1)
    assert.equal(5, #single[4])
    assert.same(single, outcome("listener", events, 3))
  end)

  it("a batch equals single events if an append fails after waiting in the queue #wide", function()
    local events = calls { "offends counts", "tests", "tests", "offends", "retreats", "counts" }
    assert.same(outcome("listener", events, 1), outcome("listener", events, 3))
  end)

  if database.name == "postgres" then
    it("a call does not time out through statements that an earlier rollback left in the queue #slow", function()
      local rig = kit.start(database, (SCRIPT:gsub("KIND", '"listener"')), { partitions = 1, limits = { time = "2s" } })
      finally(function() rig:close() end)
      rig:append_all(calls { "lags", "lags", "lags", "lags", "retreats", "waits" })
      rig:run()
      assert.same({}, rig:query "SELECT failure_reason FROM CONSUMER_UNDELIVERED_MESSAGES")
      assert.equal(6, #rig:query "SELECT id FROM EVENT_CAPTURE_RECORDS")
    end)
  end

  for _, kind in ipairs { "listener", "saga" } do
    for _, rarity in ipairs { 4, 15, 60 } do
      it(("a batch of a %s equals single events, with 1 barrier in %d operations"):format(kind, rarity), function()
        local draw = seeded.new()
        local events = history(draw, rarity + (kind == "saga" and 1 or 0))
        local single = outcome(kind, events, 1)
        assert.is_true(#single[1] > 90 and #single[2] > 25 and #single[3] > 0)
        assert.same(single, outcome(kind, events, 25))
      end)
    end
  end
end)
