-- Commands whose events are appended with their batch: closings, second streams, long streams and races.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local json = require("moontide").json
local kit = require "spec.support.kit"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"

local SCRIPT = [[local m = require "moontide"
return {
  m.aggregate "spec.thing" { closes = true, apply = { Added = function(state) state.n = (state.n or 0) + 1 end },
    commands = {
      add = function(state, args) return m.event("Added", { n = state.n or 0 }, { occurred_at = args.at }) end,
      pass = function(state, args)
        return { m.event("Added", {}, { aggregate_id = args.to }), m.event("Added", { n = state.n or 0 }) }
      end,
      refuse = function() return m.reject "no" end,
      close = function() return m.close() end,
    } },
  m.listener "work" { start = "beginning", on_error = "dead_letter", retry = { attempts = 1 },
    on = { Asked = function(event, ctx)
      local asked = event.payload
      local ok, reason = ctx:dispatch("spec.thing", asked.id, asked.command, asked)
      assert(not asked.fails, "on purpose")
      ctx:emit("Noted", { ok and "accepted" or reason })
    end } } }]]

local RESULTS = {
  "SELECT aggregate_id, sequence_no, event_type, payload FROM EVENT_STORE ORDER BY global_position",
  "SELECT payload FROM EVENT_CAPTURE_RECORDS ORDER BY global_position",
  "SELECT failure_reason FROM CONSUMER_UNDELIVERED_MESSAGES ORDER BY message_position",
  "SELECT aggregate_id FROM MOONTIDE_CLOSED_STREAMS ORDER BY global_position",
  "SELECT occurred_at FROM EVENT_STORE WHERE aggregate_id = 'dated' ORDER BY sequence_no",
}

dialect.each(function(database)
  -- A command is "NAME ID [SECOND_ID] [!]", where ! makes its handler fail afterwards.
  local function outcome(commands, batch, history)
    local rig = kit.start(database, SCRIPT, { batch = batch, partitions = 1 })
    local ok, result = pcall(function()
      local events, tables = {}, {}
      if history then rig:append_all(history) end
      for i, text in ipairs(commands) do
        local command, id, to, mark = text:match "^(%w+) (%w+) ?([^ !]*) ?(!?)$"
        events[i] = { "ask" .. i, "Asked",
          { command = command, id = id, to = to, at = id == "dated" and to or nil, fails = mark == "!" } }
      end
      rig:append_all(events)
      rig:run()
      for i, sql in ipairs(RESULTS) do
        tables[i] = rig:query(sql)
        for _, row in ipairs(tables[i]) do row.payload = row.payload and json.decode(row.payload) end
      end
      return tables
    end)
    rig:close()
    return assert(ok, result) and result
  end

  local function compare(commands, history)
    local single = outcome(commands, 1, history)
    assert.same(single, outcome(commands, 50, history))
    return single
  end

  describe("a batch equals single events", function()
    it("if commands close streams and write to second ones", function()
      local tables = compare { "refuse b", "pass a b", "add a", "add b", "pass a c !", "add c", "close c !", "add c",
        "close c", "pass a c !", "add a", "pass a c !", "pass a c", "add c", "pass a d", "close d", "close e", "add e" }
      assert.equal(3, #tables[4])
    end)

    it("if a stream has several pages", function()
      local history = {}
      for i = 1, 1001 do history[i] = { "a", "Added", {} } end
      local events = compare({ "add b", "refuse a", "add a", "add a !", "add a" }, history)[1]
      assert.equal(1002, events[#events].payload.n)
    end)

    it("if commands give the times of their events", function()
      assert.equal(2, #compare { "add dated 1969-12-31T23:59:58.000001Z", "add dated 9999-12-31T23:59:59.999999Z" }[5])
    end)
  end)

  if database.name == "postgres" then
    for column, is_batched in pairs {
      ["DEFAULT added()"] = false,
      ["CHECK (added() <= n)"] = false,
      ["; ALTER TABLE seen ADD again outer_count"] = false,
      ["DEFAULT fixed() CHECK (now() > '2000-01-01')"] = true,
    } do
      it("appends before an upsert only if a function could notice: " .. column, function()
        local rig = kit.start(database, (SCRIPT:gsub('ctx:emit%b()', 'ctx:upsert("seen", { n = asked.n }, {})')),
          { partitions = 1 })
        finally(function() rig:close() end)
        local statements = [[
          CREATE FUNCTION added() RETURNS bigint STABLE
            RETURN (SELECT count(*) FROM event_store WHERE event_type = 'Added');
          CREATE FUNCTION fixed() RETURNS bigint IMMUTABLE RETURN NULL::bigint;
          CREATE DOMAIN inner_count AS bigint CHECK (added() <= 12);
          CREATE DOMAIN outer_count AS inner_count;
          CREATE TABLE seen (n bigint PRIMARY KEY);
          ALTER TABLE seen ADD events bigint ]] .. column
        for sql in statements:gmatch "[^;]+" do rig:query(sql) end
        local events = {}
        for n = 1, 12 do events[n] = { "ask" .. n, "Asked", { command = "add", id = "a", n = n } } end
        rig:append_all(events)
        rig:run()
        assert.equal(12, rig:value "SELECT count(*) AS value FROM seen WHERE coalesce(events, n) = n")
        assert.equal(is_batched, 12 > rig:value [[SELECT count(DISTINCT (xmin::text, cmin::text)) AS value
          FROM event_store WHERE event_type = 'Added']])
      end)
    end
  end

  if database.name ~= "postgres" and database.name ~= "mysql" then return end

  -- Runs a host, and calls `meanwhile` while the answer that contains "LastSeen" is stalled.
  local function run_around(app, meanwhile)
    local stalling = proxy.start(app, { stall = "LastSeen" })
    local host = app:start("run", "--until-idle", "--database", stalling.url)
    process.wait_until(function()
      return process.read_file(("/proc/%d/stat"):format(stalling.process.pid)):find "%) T"
    end, 60, "the stalled answer")
    meanwhile()
    stalling.process:signal "CONT"
    return host:wait(60)
  end

  for case, otherwise in pairs {
    ["writes only to another stream"] = 'return m.event("Added", {}, { aggregate_id = "stale" })',
    ["is rejected, which fails its handler"] = 'return m.reject "stale"',
    ["raises an error"] = 'error "stale"',
  } do
    it("a stream that was read ahead is checked if its command " .. case .. " #wide", function()
      local app = application.new { database = database, config = "partitions = 1" }
      finally(function() app:close() end)
      app:write("handlers/work.lua", (SCRIPT:gsub("not asked.fails", "ok"):gsub('return m.reject "no"',
        'if state.n == 2 then return m.event("Added", {}, { aggregate_id = "fresh" }) end ' .. otherwise)
        :gsub("refuse = function%(%)", "give = function(state)")))
      local added = { aggregate_id = "b", type = "Added", payload = '{"note":"LastSeen"}' }
      -- A consumer's first command reads only its own stream, so "b" is read with "a".
      app:append { added, { aggregate_id = "ask", type = "Asked", payload = '{"command":"add","id":"first"}' },
        { aggregate_id = "ask", type = "Asked", payload = '{"command":"add","id":"a"}' },
        { aggregate_id = "ask", type = "Asked", payload = '{"command":"give","id":"b"}' } }
      run_around(app, function() app:append { added } end)
      assert.same({ { aggregate_id = "fresh" } },
        app.db:query "SELECT aggregate_id FROM EVENT_STORE WHERE aggregate_id IN ('fresh', 'stale')")
    end)
  end

  for _, batch in ipairs { 1, 100 } do
    it(("a handler with a savepoint fails only on current streams, in batches of %d #wide"):format(batch), function()
      local app = application.new { database = database, config = "partitions = 1, batch = " .. batch }
      finally(function() app:close() end)
      app:write("handlers/work.lua", [[local m = require "moontide"
        return {
          m.aggregate "spec.thing" { apply = { Added = function(s) s.n = (s.n or 0) + 1 end, Taken = function() end },
            commands = { take = function(s) return s.n and m.event("Taken", {}) or m.reject "empty" end } },
          m.listener "work" { start = "beginning", on_error = "dead_letter", retry = { attempts = 1 },
            on = { Asked = function(event, ctx)
              for _, ids in ipairs(event.payload.groups) do
                ctx:query "SELECT 1 AS one"
                for _, id in ipairs(ids) do assert(ctx:dispatch("spec.thing", id, "take", {}) or id == "unused") end
              end
            end } } }]])
      -- "b" is read with "a". The second call must fail, and its own event in "a" is no conflict.
      app:append { { aggregate_id = "a", type = "Added", payload = '{"note":"LastSeen"}' },
        { aggregate_id = "first", type = "Asked", payload = '{"groups":[["unused","a","b"]]}' },
        { aggregate_id = "second", type = "Asked", payload = '{"groups":[["a"],["a","a","c"]]}' } }
      run_around(app, function() app:append { { aggregate_id = "b", type = "Added" } } end)
      assert.equal("3", app.db:value "SELECT message_position FROM CONSUMER_UNDELIVERED_MESSAGES")
      assert.equal(2, app:count "EVENT_STORE WHERE event_type = 'Taken'")
    end)
  end

  it("a queued append takes no sequence number that a deletion has freed #wide", function()
    local app = application.new { database = database, config = "partitions = 1" }
    finally(function() app:close() end)
    app:write("handlers/work.lua", (SCRIPT:gsub("closes = true,", "")))
    local added = { aggregate_id = "a", type = "Added", payload = '{"note":"LastSeen"}' }
    local asked = { aggregate_id = "ask", type = "Asked", payload = '{"command":"add","id":"a"}' }
    app:append { added, asked, asked }
    assert.matches("applied 2 messages", run_around(app, function()
      app:append { added, added, added }
      app.db:execute "DELETE FROM EVENT_STORE WHERE aggregate_id = 'a' AND sequence_no IN (1, 2)"
    end).err)
    assert.equal(2, app:count "EVENT_STORE WHERE aggregate_id = 'a' AND sequence_no > 3")
  end)
end)
