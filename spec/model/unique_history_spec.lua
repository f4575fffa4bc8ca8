-- A history that never holds a duplicate gives the same rows live, rebuilt and with several workers.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local process = require "spec.support.process"
local seeded = require "spec.support.seeded"

-- A payload maps each key to its new value, or to false to delete the read model.
local DESKS = [[
return moontide.projection "desks" { topic = true, fields = { desk = t.%s { unique = true }) },
  key = function(event)
    local first = next(event.payload)
    local second = next(event.payload, first)
    if second then return first, second end
    return first
  end,
  on = { Moved = function(state, event, ctx)
    if not event.payload[ctx.key] then return moontide.delete end
    state.desk, state.moves = event.payload[ctx.key], (state.moves or 0) + 1
  end } }]]

local TYPES = {
  { "integer(" }, { "double(" }, { "text(", "desk %d" }, { "decimal(9, 2,", "%d.50" }, { "date(", "2025-03-%02d" },
  { "timestamp(", "2025-03-01T09:00:%02d.000000Z" }, { "uuid(", "0192f0c0-0000-7000-8000-0000000000%02d" },
  { "bytes(", "AA%02d" }, { "date( ", "0000-03-%02d" },
}

local function history(format)
  local random, events, states = seeded.new(), {}, {}
  local function free_desk()
    local desk = format and format:format(random(9)) or random(9)
    for _, state in pairs(states) do
      if state.desk == desk then return free_desk() end
    end
    return desk
  end
  for i = 1, 60 do
    local a, b = "P" .. random(7), "P" .. random(7)
    local moves = { [a] = random(8) > 1 and free_desk() }
    if states[a] and states[b] and random(5) == 1 then moves = { [a] = states[b].desk, [b] = states[a].desk } end
    for key, desk in pairs(moves) do
      states[key] = desk and { desk = desk, moves = (states[key] and states[key].moves or 0) + 1 } or nil
    end
    events[i] = { a, "Moved", moves }
  end
  return events, states
end

dialect.each(function(database)
  describe(("a unique field whose values change owner (seed %d)"):format(seeded.seed), function()
    local rig

    after_each(function()
      if rig then rig:close() end
      rig = nil
    end)

    local function check(states)
      assert.same({}, rig:undelivered())
      assert.same(states, rig.host:read "desks")
    end

    for i, field in ipairs(TYPES) do
      local batch = ({ 1, 7, 25 })[i % 3 + 1]
      it(("is rebuilt as %s in batches of %d"):format(field[1]:match "%a+", batch), function()
        if database.name == "hsqldb" and (field[2] or ""):find "^0000" then database.skip "needs the year 0" end
        local events, states = history(field[2])
        rig = kit.start(database, DESKS:format(field[1]), { batch = batch })
        rig:append_all(events)
        rig:run()
        check(states)
        rig.host:rebuild "desks"
        rig:run()
        check(states)
      end)
    end

    it("is rebuilt key by key", function()
      local events, states = history()
      rig = kit.start(database, DESKS:format "integer(")
      rig:append_all(events)
      rig:run()
      rig.app:configure(("batch = 3, partitions = %d"):format(kit.partitions))
      for key in pairs(states) do rig.app:ok("rebuild", "desks", "--key", key) end
      check(states)
    end)

    if database.one_writer then return end

    it("is applied in order by three workers", function()
      local events, states = history()
      rig = kit.start(database, DESKS:format "integer(")
      rig.host:close()
      rig.host = nil
      local app = rig.app
      local host = app:start("run", "--workers", "3")
      process.wait_until(function()
        return app.db:value "SELECT count(DISTINCT instance_id) FROM PARTITION_MEMBERS" == "3"
      end, 60, "three workers")
      for i, event in ipairs(events) do
        events[i] = { aggregate_id = event[1], type = "Moved", payload = require("moontide").json.encode(event[3]) }
      end
      app:append(events)
      process.wait_until(function()
        local consumer = app:json("status").consumers[1]
        return consumer.lag.messages == 0 and #consumer.owners == 1
      end, 60, function() return host:err() end)
      host:signal "TERM"
      host:wait(30)
      rig:open()
      check(states)
    end)
  end)
end)
