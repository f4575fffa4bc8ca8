-- A chain of projections that read each other's read models, with random operator actions, failures and compaction.
-- Each must end equal to its source, and each key's newest message must match.
-- Tags: #asan
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local KEYS = { "A", "a", "B", "B ", "C", "D", "E" }
local NAMES = { "first", "second", "third" }
local ROUNDS, STEPS = tonumber(os.getenv "MOONTIDE_SPEC_ROUNDS") or 2, 14

local CHAIN = [[
  -- the first attempt at every third position, unless it is a replay
  local function stumble(event, ctx)
    if ctx.attempt == 1 and not ctx.replaying and event.position %% 3 == 0 then error "stumbled" end
  end
  local retry = { attempts = 3, delay = "1m", factor = 1, jitter = 0 }
  local function link(name, source)
    return moontide.projection(name) { source = source, changes = %q, retry = retry, on = {
      ["read-model.Changed"] = function(state, event, ctx)
        stumble(event, ctx)
        state.n = event.payload.n
      end,
      ["read-model.Deleted"] = function(state, event, ctx)
        stumble(event, ctx)
        return moontide.delete
      end } }
  end
  return {
    moontide.projection "first" { changes = %q, retry = retry, on_error = "dead_letter",
      initial = function() return { n = 0 } end, on = {
        ["spec.Add"] = function(state, event, ctx)
          if event.payload.never then error "never" end
          stumble(event, ctx)
          state.n = state.n + event.payload.by
        end,
        ["spec.Drop"] = function(state, event, ctx)
          stumble(event, ctx)
          state.n = -1
          return moontide.delete
        end } },
    link("second", "read-model:first"),
    link("third", "read-model:second") }]]

-- A private generator, so that its numbers are the same on every machine.
local function generator(seed)
  local state = seed % 2147483647
  return function(n)
    state = (state * 16807) % 2147483647
    return state % n + 1
  end
end

dialect.each(function(database)
  describe("a chain of read models", function()
    local rig

    after_each(function()
      if rig then rig:close() end
      rig = nil
    end)

    local function script(random)
      local words = { "last", "every" }
      return CHAIN:format(words[random(2)], words[random(2)])
    end

    local function append(world, random)
      local list = {}
      for i = 1, random(15) do
        local key, kind = KEYS[random(#KEYS)], random(6)
        if kind == 1 then
          list[i] = { key, "spec.Drop", {} }
          world.state[key] = nil
        elseif kind == 2 then
          list[i] = { key, "spec.Add", { by = 1000, never = true } }
        else
          local by = random(9)
          list[i] = { key, "spec.Add", { by = by } }
          world.state[key] = (world.state[key] or 0) + by
        end
      end
      rig:append_all(list)
    end

    -- The program's work at the end of a run, including compaction.
    local function run_outside()
      rig.host:close()
      rig.host = nil
      local done = rig.app:moontide("run", "--until-idle") -- 75: some messages await a retry
      assert.is_true(done.code == 0 or done.code == 75, done.err)
      rig:open()
    end

    local ACTIONS = {
      append, append, append, append,
      function(_, random) rig.host:pause(NAMES[random(3)]) end,
      function(_, random) rig.host:resume(NAMES[random(3)]) end,
      function(_, random) rig.host:rebuild(NAMES[random(3)]) end,
      function(_, random) -- refused if a message of the key fails, or during a full rebuild
        pcall(rig.host.rebuild, rig.host, NAMES[random(3)], { key = KEYS[random(#KEYS)] })
      end,
      function() rig:redeliver() end,
      function() rig:restart() end,
      function() rig.host:advance "1m" end,
      run_outside, run_outside,
      function(_, random)
        rig:script(script(random))
        rig:reopen { batch = random(7) }
      end,
    }

    local function drain()
      for _, name in ipairs(NAMES) do rig.host:resume(name) end
      for _ = 1, 100 do -- each message of a key waits in turn for its second attempt
        rig:run()
        if rig:value [[SELECT count(*) AS value FROM CONSUMER_UNDELIVERED_MESSAGES
            WHERE status <> 'DEAD_LETTER']] == 0 then return end
        rig.host:advance "1m"
      end
      error "messages wait without an end"
    end

    local function states(name)
      local found = {}
      for _, key in ipairs(KEYS) do
        local state = rig.host:read(name, key)
        found[key] = state and state.n
      end
      return found
    end

    -- The newest message of each key has the state of its row, or is a tombstone.
    local function check_topic(name)
      local newest = {}
      for _, row in ipairs(rig:query([[SELECT read_model_key AS k, payload, deleted FROM READ_MODEL_CAPTURE_RECORDS
          WHERE topic = ? ORDER BY topic_position]], name)) do
        local gone = row.deleted == true or row.deleted == 1
        newest[row.k] = not gone and row.payload or nil
      end
      local rows = {}
      for _, row in ipairs(rig:query(("SELECT read_model_id AS k, state FROM %s"):format(name))) do
        rows[row.k] = row.state
      end
      assert.same(rows, newest, name)
    end

    local base = require("spec.support.seeded").seed
    for round = 1, ROUNDS do
      local seed = base + round - 1
      it(("ends equal to the first projection (seed %d)"):format(seed), function()
        local random = generator(seed)
        for _ = 1, 5 do random(2) end
        local world = { state = {} }
        rig = kit.start(database, script(random), { batch = random(7) })
        rig.app:configure 'partitions = 12, compaction = { schedule = "10ms" }, log = { level = "error" }'
        for _ = 1, STEPS do
          ACTIONS[random(#ACTIONS)](world, random)
          if random(3) > 1 then rig:run() end
        end
        drain()
        for _, name in ipairs(NAMES) do
          assert.equal("RUNNING", rig:state(name))
          assert.same(world.state, states(name), name)
          if name ~= "third" then check_topic(name) end
        end
      end)
    end
  end)
end)
