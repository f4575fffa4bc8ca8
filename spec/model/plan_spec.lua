-- The table of a new read model has no statistics yet. The rows that a batch
-- reads must depend on the batch, not on the size of the table.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local process = require "spec.support.process"

local KEYS, GONE, BATCH = 20000, 600, 20

local HANDLERS = [[
  local moontide = require "moontide"
  return moontide.projection "counts" { on = {
    ["spec.Put"] = function(state) state.n = (state.n or 0) + 1 end,
    ["spec.Gone"] = function() return moontide.delete end } }]]

dialect.each(function(database)
  if database.name ~= "postgres" then return end -- it caches plans

  it("a burst of keys replaces the lookup plan that was made for a small table", function()
    -- One event has all keys, because a busy machine makes batches of many events smaller.
    local rig = kit.start(database, [[return moontide.projection "counts" {
      key = function(event) return event.payload.keys end,
      on = { ["spec.Put"] = function(state) state.n = (state.n or 0) + 1 end } }]])
    finally(function() rig:close() end)
    local function prepared_at()
      return rig:value [[SELECT prepare_time::text AS value FROM pg_prepared_statements
        WHERE statement LIKE 'SELECT t."message_id"%']]
    end
    local function put(count, pattern)
      local keys = {}
      for i = 1, count do keys[i] = pattern:format(i) end
      rig:append("A", "spec.Put", { keys = keys })
      rig:run()
    end
    -- Fewer than ten keys would use another statement.
    for _ = 1, 20 do put(10, "few-%d") end
    local before = prepared_at()
    put(250, "%080d")
    assert.is_string(before)
    assert.are_not.equal(before, prepared_at())
  end)

  describe("a batch on tables without statistics", function()
    local app

    after_each(function() app:close() end)

    local function append(event_type, count)
      local events = {}
      for i = 1, count do events[i] = { aggregate_id = "key-" .. i, type = event_type, payload = "{}" } end
      app:append(events)
    end

    -- A session's statistics appear only after it has ended.
    local function rows_read(name)
      local row = app.db:query(([[SELECT seq_tup_read + idx_tup_fetch AS n, n_tup_del AS gone
        FROM pg_stat_user_tables WHERE relname = '%s' AND schemaname = current_schema()]]):format(name))[1]
      return tonumber(row[1] or row.n), tonumber(row[2] or row.gone)
    end

    it("reads only the epochs of the deleted read models", function()
      app = application.new { database = database, config = "partitions = 12",
        handlers = { ["spec.lua"] = HANDLERS } }
      app:ok("run", "--until-idle")
      app.db:command "ALTER TABLE read_model_epochs SET (autovacuum_enabled = off)"
      append("spec.Put", KEYS)
      app:ok("run", "--until-idle")
      app:configure("partitions = 12, batch = " .. BATCH)
      append("spec.Gone", GONE)
      app:ok("run", "--until-idle")
      local read
      process.wait_until(function()
        local gone
        read, gone = rows_read "read_model_epochs"
        return gone == GONE
      end, 20, function() return "the figures of a session that has ended" end)
      assert.is_true(read < 4 * GONE, ("%d rows were read to delete %d"):format(read, GONE))
    end)
  end)
end)
