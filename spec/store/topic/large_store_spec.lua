-- Reads whose cost must not follow the size of the store. plan_spec.lua checks the rows that each statement reads.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local proxy = require "spec.support.proxy"

local function counters(list)
  local lines = { [[local moontide = require "moontide"
    local function count(state) state.n = (state.n or 0) + 1 end
    return {]] }
  for name, options in pairs(list) do lines[#lines + 1] = ("moontide.projection %q { %s },"):format(name, options) end
  return { ["counters.lua"] = table.concat(lines, "\n") .. "}" }
end

local function of_aggregate(name) return ("aggregates = { %q }, on = { Added = count }"):format(name) end

local function event(aggregate, key) return { aggregate_type = aggregate, aggregate_id = key, type = "Added" } end

local function lags(app, ...)
  local found = {}
  for _, consumer in ipairs(app:json("status", ...).consumers) do found[consumer.name] = consumer.lag end
  return found
end

dialect.each(function(database)
  describe("a large store", function()
    local app

    after_each(function() app:close() end)

    -- A reader that scans these gaps window by window needs 50 million statements for each.
    it("is not scanned for one key or a rare aggregate type", function()
      local GAP = 1e12
      app = application.new { database = database, handlers = counters { rare = of_aggregate "rare" } }
      for round = 0, 2 do
        local events = { event("common", "K"), event("rare", "K"), event("common", "L"), event("zebra", "K") }
        for i = 1, 600 do events[#events + 1] = event("rare", "R-" .. i % 3) end
        if round > 0 then app.db:set_counter(("%.0f"):format(round * GAP)) end
        app:append(events)
      end
      local wanted = { 1, 2, 4, GAP + 1, GAP + 2, GAP + 4, 2 * GAP + 1, 2 * GAP + 2, 2 * GAP + 4 }
      assert.same(wanted, app:positions("--key", "K"))
      assert.same({ GAP + 1, GAP + 2 }, app:positions("--key", "K", "--after", "4", "--limit", "2"))
      assert.same({}, app:positions("--key", "absent"))
      assert.same({}, app:positions("--key", "K", "--type", "Other"))

      local lag = lags(app).rare
      assert.same({ 1803, 2 }, { lag.messages, lag.position, lag.estimated })

      local states = "SELECT state FROM rare ORDER BY read_model_id"
      local applied = '{"n":3}\n{"n":600}\n{"n":600}\n{"n":600}'
      app:ok("run", "--until-idle")
      assert.equal(applied, app.db:value(states))
      app.db:execute "DELETE FROM rare WHERE read_model_id = 'K'"
      app:ok("rebuild", "rare", "--key", "K")
      assert.equal(applied, app.db:value(states))
      assert.matches('"n":600', app:ok("--json", "read", "rare", "R-1", "--materialize"), 1, true)
    end)

    local slow = database.name == "postgres" and "" or " #slow"
    it("gives the lag of fifty projections with scattered checkpoints in a few statements" .. slow, function()
      local projections, events = {}, {}
      for i = 0, 49 do projections["p" .. i] = of_aggregate("a" .. i % 10) end
      for i = 1, 600 do events[i] = event("a" .. i % 10, "K-" .. i % 97) end
      app = application.new { database = database, handlers = counters(projections) }
      app:append(events)
      app:ok("run", "--until-idle")
      -- Under steady traffic, each checkpoint stays at the last message that it had.
      app.db:execute(([[UPDATE CONSUMER_CHECKPOINTS SET position = (SELECT coalesce(max(e.global_position), 0)
        FROM EVENT_STORE AS e, CONSUMERS AS c WHERE c.id = consumer_id AND e.partition_key = partition_no
          AND substr(e.aggregate_type, 2) = substr(c.consumer_name, length(c.consumer_name)))]]))
      app:append { event("a3", "K-1"), event("a3", "K-2") }

      local proxied = database.name ~= "sqlite" and proxy.start(app, {})
      local found = lags(app, "--database", proxied and proxied.url or app.db.url)
      for i = 0, 49 do
        local lag = found["p" .. i]
        assert.same(i % 10 == 3 and { 2, 601 } or { 0 }, { lag.messages, lag.position })
      end
      if not proxied then return end
      local reads = 0
      for _, step in ipairs(proxied:trace()) do
        if step.statement and step.statement:lower():find "event_type.*event_store" then reads = reads + 1 end
      end
      assert(reads >= 1 and reads <= 2, reads .. " statements read events")
    end)
  end)
end)

dialect.only("sqlite", function(database)
  it("estimates a lag of over a million positions, and never as zero #slow", function()
    local app = application.new { database = database, handlers = counters {
      every = "on = { Added = count }", tenth = of_aggregate "a1", rare = of_aggregate "rare",
      late = "on = { Removed = count }", near = of_aggregate "a2" } }
    finally(function() app:close() end)
    app:ok("run", "--until-idle")
    app.db:execute [[WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 1300000)
      INSERT INTO EVENT_STORE (id, aggregate_type, aggregate_id, sequence_no, event_type, payload, partition_key,
        global_position)
      SELECT printf('00000000-0000-7000-8000-%012d', n), iif(n % 100000 = 7, 'rare', 'a' || (n % 10)), 'K', n,
        iif(n = 1199999, 'Removed', 'Added'), '{}', n % 7, n FROM numbers;
      UPDATE CONSUMER_CHECKPOINTS SET position = 1200000
       WHERE consumer_id = (SELECT id FROM CONSUMERS WHERE consumer_name = 'near')]]
    app.db:set_counter(1300000)
    local found = lags(app)
    local function summary(name) return { found[name].messages, found[name].estimated or false } end
    assert.same({ 1000000, true }, summary "every")
    assert.same({ 13, false }, summary "rare")
    assert.same({ 10000, false }, summary "near")
    assert.same({ 1, true }, summary "late") -- no sample has its event
    assert.near(130000, found.tenth.messages, 1300)
    assert.same({ 1, true }, { found.tenth.position, found.tenth.estimated })
    assert.matches("~1[23]%d,%d%d%d", app:ok "status")
  end)
end)
