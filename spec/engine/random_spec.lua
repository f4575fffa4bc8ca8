-- Random histories of appends, failing messages, restarts, lost answers and
-- batch sizes, judged against a plain model after every step.
--
-- The seed is printed; MOONTIDE_SPEC_SEED repeats a run, MOONTIDE_SPEC_ROUNDS
-- makes it longer.
-- Tags: #asan
local bit = require "bit"
local dialect = require "spec.support.dialect"
local kit = require("spec.support.kit").continuing

local ROUNDS = tonumber(os.getenv "MOONTIDE_SPEC_ROUNDS") or 5
local STEPS = 14
local KEYS = { "a", "b", "c", "d", "é", "F", "f" }

-- Three equivalent projections: a state per key, rows per key, and rows for a key function with several keys. The
-- script's text lists the poisoned messages.
local HANDLERS = kit.LEDGER .. [[
local bad, unknown = %s, %s
local function check(event)
  if bad[event.position] then error("poisoned " .. event.position) end
end
return {
  moontide.projection "states" { fields = { n = t.integer() },
    initial = function() return { n = 0, seen = moontide.array() } end,
    on = {
      ["spec.Put"] = function(state, event)
        state.n, state.seen[#state.seen + 1] = state.n + 1, event.position
        check(event)
      end,
      ["spec.Removed"] = function(state, event)
        check(event)
        return moontide.delete
      end } },
  moontide.sql_projection "rows" { tables = "sql/ledger.sql", on = {
    ["spec.Put"] = function(event, ctx) ledger("rows", event, ctx) check(event) end,
    ["spec.Removed"] = function(event, ctx) check(event) ledger("rows", event, ctx) end } },
  moontide.sql_projection "routed" { tables = "sql/ledger.sql",
    key = function(event)
      if unknown[event.position] then error("whose of " .. event.position) end
      return unpack(event.payload.to)
    end,
    on = { ["spec.Put"] = function(event, ctx)
      ctx:update('INSERT INTO ledger (consumer, "key", position, attempt) VALUES (?, ?, ?, ?)',
        "routed", ctx.key, event.position, ctx.attempt)
      check(event)
    end } },
}
]]

-- A private generator, so that a seed gives the same numbers everywhere.
local function generator(seed)
  local value = seed % 2147483647
  if value == 0 then value = 1 end
  return function(n)
    value = value * 16807 % 2147483647
    return value % n + 1
  end
end

local function set_text(set)
  local parts = {}
  for position in pairs(set) do parts[#parts + 1] = ("[%d] = true"):format(position) end
  table.sort(parts)
  return "{ " .. table.concat(parts, ", ") .. " }"
end

-- The positions of each key, in order, that a consumer has to apply.
local KEYS_OF = {
  states = function(event) return { event.key } end,
  rows = function(event) return { event.key } end,
  routed = function(event) return event.type == "spec.Put" and event.to or {} end,
}

local function positions_by_key(events, name, upto)
  local keys = {}
  for position = 1, upto do
    for _, key in ipairs(KEYS_OF[name](events[position])) do
      keys[key] = keys[key] or {}
      table.insert(keys[key], position)
    end
  end
  return keys
end

-- The partition of a key: FNV-1a over its bytes.
local function partition_of(key)
  local hash = 2166136261
  for i = 1, #key do
    hash = bit.bxor(hash, key:byte(i)) % 2^32
    hash = (hash * 0x193 + hash % 256 * 2^24) % 2^32
  end
  return hash % kit.partitions
end

local function contains(list, value)
  for _, item in ipairs(list) do
    if item == value then return true end
  end
  return false
end

dialect.each(function(database)
  describe("any history", function()
    local rig

    after_each(function() rig:close() end)

    -- Summarizes a consumer's undelivered rows: positions per key, the position with unknown keys, and its
    -- partitions. A consumer may halt after trying it in only some of them.
    local function held_by_key(name)
      local keys, unresolved = {}, nil
      local partitions = {}
      for _, row in ipairs(rig:undelivered(name)) do
        if row.unresolved == 1 then
          assert.is_true(unresolved == nil or unresolved == row.position, "two messages without keys")
          unresolved = row.position
          partitions[row.partition] = true
        else
          keys[row.key] = keys[row.key] or {}
          assert.is_false(contains(keys[row.key], row.position), "a row twice")
          table.insert(keys[row.key], row.position)
        end
      end
      return keys, unresolved, partitions
    end

    -- Every message up to the checkpoint is either applied or undelivered. An undelivered one blocks all later ones
    -- of its key.
    local function done_by_key(world, name)
      local low, high = rig:checkpoints(name)
      assert.equal(low, high)
      local upto = low or 0
      local held, unresolved, partitions = held_by_key(name)
      if unresolved then
        assert.equal("routed", name)
        assert.equal(unresolved, upto)
      end
      local all = positions_by_key(world.events, name, upto)
      for key, positions in pairs(all) do
        if unresolved and positions[#positions] == unresolved and partitions[partition_of(key)] then
          table.remove(positions)
        end
        local late = held[key] or {}
        for i = #late, 1, -1 do
          assert.equal(late[i], table.remove(positions), "what is held is not the end of its key " .. key)
        end
        held[key] = nil
      end
      assert.is_nil(next(held))
      return all, upto
    end

    local function check_states(world)
      local wanted = {}
      for key, positions in pairs((done_by_key(world, "states"))) do
        local state
        for _, position in ipairs(positions) do
          if world.events[position].type == "spec.Removed" then
            state = nil
          else
            state = state or { n = 0, seen = {} }
            state.n = state.n + 1
            table.insert(state.seen, position)
          end
        end
        wanted[key] = state
      end
      local got = {}
      for key, state in pairs(rig.host:read "states") do
        local seen = {}
        for i, position in ipairs(state.seen) do seen[i] = position end
        got[key] = { n = state.n, seen = seen }
        assert.equal(state.n, rig:value("SELECT n AS value FROM states WHERE read_model_id = ?", key))
      end
      assert.same(wanted, got)
      local epochs = 0
      for _ in pairs(wanted) do epochs = epochs + 1 end
      assert.equal(epochs, rig:value "SELECT count(*) AS value FROM READ_MODEL_EPOCHS")
    end

    local function check_ledger(world, name)
      local got = {}
      for _, entry in ipairs(rig:ledger(name)) do
        local key, position = entry:match "^(.*):(%d+)$"
        got[key] = got[key] or {}
        table.insert(got[key], tonumber(position))
      end
      local wanted = done_by_key(world, name)
      for key, positions in pairs(wanted) do
        if #positions == 0 then wanted[key] = nil end
      end
      assert.same(wanted, got)
    end

    local function check_state_of_consumer(world, name)
      local rows = rig:undelivered(name)
      if #rows == 0 then
        assert.equal("RUNNING", rig:state(name))
        -- unhandled events may lie between the checkpoint and the end
        local low = rig:checkpoints(name)
        for position = (low or 0) + 1, #world.events do
          assert.same({ "routed", "spec.Removed" }, { name, world.events[position].type })
        end
        return
      end
      assert.equal("HALTED APPLY_ERROR", rig:state(name))
      local halted = 0
      for _, row in ipairs(rows) do
        if row.status == "HALTED" then
          halted = halted + 1
          local poisoned = row.unresolved == 1 and world.unknown or world.bad
          assert.is_true(poisoned[row.position], "a good message halted its consumer")
          assert.equal(1, row.failures)
          assert.matches((row.unresolved == 1 and "whose of " or "poisoned ") .. row.position .. "$", row.reason)
        else
          assert.equal(0, row.failures)
        end
      end
      assert.is_true(halted > 0)
      world.halts = world.halts + halted
    end

    local function check(world)
      check_states(world)
      check_ledger(world, "rows")
      check_ledger(world, "routed")
      for name in pairs(KEYS_OF) do check_state_of_consumer(world, name) end
    end

    local function append(world, random)
      local list = {}
      for i = 1, random(12) do
        local key, to = KEYS[random(#KEYS)], {}
        for _ = 1, random(4) - 1 do
          local other = KEYS[random(#KEYS)]
          if not contains(to, other) then to[#to + 1] = other end
        end
        local event = { key = key, to = to, type = random(6) == 1 and "spec.Removed" or "spec.Put" }
        world.events[#world.events + 1] = event
        list[i] = { key, event.type, { to = require "moontide".array(to) } }
      end
      rig:append_all(list)
    end

    -- A new script that poisons other messages, including future ones.
    local function rescript(world, random)
      world.bad, world.unknown = {}, {}
      local function choose(set, chance)
        for position = 1, #world.events + 10 do
          if random(chance) == 1 then set[position] = true end
        end
      end
      if random(4) > 1 then choose(world.bad, 12) end
      if random(4) == 1 then choose(world.unknown, 40) end
      rig:script(HANDLERS:format(set_text(world.bad), set_text(world.unknown)))
      rig:reopen { batch = random(7) }
    end

    local ACTIONS = {
      append, append, append,
      function() rig:run() end,
      function() rig:redeliver() end,
      function() rig:restart() end,
      function(_, random) rig:reopen { batch = random(7) } end,
      rescript, rescript,
    }

    local base = require("spec.support.seeded").seed
    for round = 1, ROUNDS do
      local seed = base + round - 1
      it(("applies each message once per key and in order (seed %d)"):format(seed), function()
        local random = generator(seed)
        for _ = 1, 5 do random(2) end
        local world = { events = {}, bad = {}, unknown = {}, halts = 0 }
        rig = kit.new { database = database, files = { ["sql/ledger.sql"] = kit.LEDGER_SQL }, batch = random(7),
          handlers = HANDLERS:format("{}", "{}") }
        for _ = 1, STEPS do
          ACTIONS[random(#ACTIONS)](world, random)
          rig:run()
          check(world)
        end
        -- finally, fix all handlers
        append(world, random)
        rescript(world, random)
        rig:run()
        check(world)
        world.bad, world.unknown = {}, {}
        rig:script(HANDLERS:format("{}", "{}"))
        rig:reopen()
        rig:run()
        check(world)
        assert.same({}, rig:undelivered())
      end)
    end

    it("of many rounds includes failures (seed is fixed)", function()
      -- the rounds above prove nothing if no message ever failed
      local random = generator(7)
      local world = { events = {}, bad = {}, unknown = {}, halts = 0 }
      rig = kit.new { database = database, files = { ["sql/ledger.sql"] = kit.LEDGER_SQL }, batch = 3,
        handlers = HANDLERS:format("{}", "{}") }
      for _ = 1, 6 do
        append(world, random)
        rescript(world, random)
        rig:run()
        check(world)
      end
      assert.is_true(world.halts > 3)
    end)
  end)
end)
