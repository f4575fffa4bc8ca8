-- A busy keyed projection predicts its rows from its own earlier writes.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"

local SUMS = [[
  require "moontide".projection "sums" { retry = { attempts = 1 }, on_error = "dead_letter", on_change = "continue",
    fields = { name = require "moontide".types.text { optional = true } },
    initial = function() return { total = 0, mark = 1 } end,
    on = { ["spec.Put"] = function(state, event, ctx) state.total = state.total + 1; %s end } }]]

-- Takes turns with "sums", so triggers on its table fire between two batches.
local INTRUDER = [[
  moontide.sql_projection "turns" { tables = "sql/ledger.sql", on = {
    ["spec.Put"] = function(event, ctx) ledger("turns", event, ctx) end } }]]

local OTHER_ID = "(SELECT id FROM EVENT_STORE WHERE global_position = 1)"
local EDIT = [[UPDATE sums SET state = replace(state, '"mark":1', '"mark":2')]]
local REPLACE = EDIT .. ", message_id = " .. OTHER_ID

dialect.each(function(database)
  describe("the state cache", function()
    local rig

    -- One event per letter and batch. The statements run after the third event.
    local function start(keys, body, ...)
      rig = kit.new { database = database, batch = 1, files = { ["sql/ledger.sql"] = kit.LEDGER_SQL },
        handlers = kit.LEDGER .. ("return { %s, %s }"):format(SUMS:format(body), INTRUDER) }
      for i, statement in ipairs { ... } do
        rig:trigger { name = "intrude" .. i, on = "ledger", at = "AFTER INSERT", only = "NEW.position = 3",
          body = statement }
      end
      for key in keys:gmatch "." do rig:append(key, "spec.Put", {}) end
    end

    local function run(...)
      start(...)
      rig:run()
      return rig.host:read "sums"
    end

    after_each(function() rig:close() end)

    it("is in use: an edit that keeps message_id is overwritten", function()
      assert.same({ A = { total = 6, mark = 1 } }, run("AAAAAA", "", EDIT))
    end)

    it("yields to a row that another writer replaced", function()
      assert.same({ A = { total = 6, mark = 2 } }, run("AAAAAA", "", REPLACE))
    end)

    it("yields to a row that another writer deleted", function()
      assert.same({ A = { total = 3, mark = 1 } }, run("AAAAAA", "", "DELETE FROM sums"))
    end)

    it("records no failure that an outdated state caused", function()
      assert.same({ A = { total = 6, mark = 2 } },
        run("AAAAAA", "assert(event.position < 4 or state.mark == 2)", REPLACE))
      assert.same({}, rig:undelivered())
    end)

    local INSERT = ([[INSERT INTO sums (read_model_id, message_id, state)
      VALUES ('B', %s, '{"total":10}')]]):format(OTHER_ID)

    it("updates a row that it expected to be missing", function()
      assert.same({ total = 12 }, run("AAAABB", "", INSERT).B)
      assert.same({}, rig:undelivered())
    end)

    it("deletes a row that it expected to be missing", function()
      assert.same({ A = { total = 4, mark = 1 } },
        run("AAAAB", "if ctx.key == 'B' then return moontide.delete end", INSERT))
    end)

    -- The drivers send several rows as one statement, which reports only a total.
    for write, case in pairs {
      update = { body = "", others = { total = 3, mark = 1 } },
      delete = { body = "if event.position > 6 and state.mark == 1 then return moontide.delete end" },
    } do
      it("detects one replaced row in a bulk " .. write, function()
        rig = kit.new { database = database, batch = 3, files = { ["sql/ledger.sql"] = kit.LEDGER_SQL },
          handlers = kit.LEDGER .. ("return { %s, %s }"):format(SUMS:format(case.body), INTRUDER) }
        rig:trigger { name = "intrude", on = "ledger", at = "AFTER INSERT", only = "NEW.position = 6",
          body = REPLACE .. " WHERE read_model_id = 'B'" }
        for key in ("ABC"):rep(3):gmatch "." do rig:append(key, "spec.Put", {}) end
        rig:run()
        assert.same({ A = case.others, B = { total = 3, mark = 2 }, C = case.others }, rig.host:read "sums")
        assert.same({}, rig:undelivered())
      end)
    end

    it("forgets a deleted state and the changes of a failed handler", function()
      assert.same({ A = { total = 2, mark = 1 } },
        run("AAAAAA", "assert(event.position ~= 5) if event.position == 3 then return moontide.delete end"))
    end)

    it("writes a column that returns to an earlier value", function()
      run("AAAAA", "state.name = ({ 'x', '', false, 'y', 'x' })[event.position] or nil")
      assert.equal("x", rig:value "SELECT name AS value FROM sums")
    end)

    it("is dropped on a rollback", function()
      start("AAAAAA", "state.name = 'p' .. event.position", EDIT)
      rig:trigger { name = "refuse", on = "sums", at = "BEFORE UPDATE", only = "NEW.name = 'p4'", fails = "no" }
      rig:run()
      assert.same({ total = 5, mark = 2, name = "p6" }, rig.host:read("sums", "A"))
      assert.same({ "4 A DEAD_LETTER" }, rig:waiting())
    end)

    for what, statement in pairs {
      epoch = "UPDATE CONSUMERS SET epoch = 7 WHERE consumer_name = 'sums'",
      generation = "UPDATE PARTITION_OWNERSHIP SET generation = generation + 1 WHERE consumer_name = 'sums'",
    } do
      it("is dropped when the " .. what .. " changes", function()
        assert.same({ A = { total = 6, mark = 2 } }, run("AAAAAA", "", EDIT, statement))
      end)
    end

    it("is dropped when the projection is idle", function()
      run("AAA", "")
      rig:query(EDIT)
      rig:append("A", "spec.Put", {})
      rig:run()
      assert.same({ total = 4, mark = 2 }, rig.host:read("sums", "A"))
    end)

    it("gives the same rows when the states exceed its size #slow", function()
      local keys = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMN"
      start(keys:rep(2), "state.pad = ('x'):rep(1e6); state.name = 'n' .. state.total")
      rig:run()
      assert.equal(#keys, rig:value "SELECT count(*) AS value FROM sums WHERE name = 'n2'")
    end)
  end)

  describe("a host with cached states", function()
    local EVENTS = 1000
    local app, host

    local function start(body, count)
      app = application.new { database = database,
        config = "partitions = 2, batch = 4, workers = 1, reload = { watch = false }",
        handlers = { ["sums.lua"] = "return " .. SUMS:format(body) } }
      local events = {}
      for i = 1, count do events[i] = { aggregate_id = "A", type = "spec.Put", payload = "{}" } end
      app:ok("run", "--until-idle")
      app:append(events)
    end

    local function state()
      local row = app.db:query "SELECT state FROM sums"[1]
      return row and require "cjson".decode(row.state) or { total = 0 }
    end

    -- The first version is slow, so the host is still busy when the second one arrives.
    local function while_busy(change)
      start("state.name = state.name or 'old' for _ = 1, state.name == 'old' and 3e6 or 0 do end", EVENTS)
      host = app:start "run"
      process.wait_until(function() return state().total > 8 end, 60, "cached states")
      change()
      process.wait_until(function() return state().total >= EVENTS end, 60, "all events")
      assert.same({ total = EVENTS, mark = 1, name = "new" }, state())
    end

    after_each(function()
      if host then host:stop() end
      app:close()
    end)

    it("applies each event once across a reload #wide", function()
      while_busy(function()
        app:write("handlers/sums.lua", "return " .. SUMS:format "state.name = 'new'")
        host:signal "HUP"
      end)
    end)

    if database.one_writer then return end -- a busy host holds its only write lock

    it("continues from the result of rebuild --key", function()
      while_busy(function()
        app:write("handlers/sums.lua", "return " .. SUMS:format "state.name = 'new'")
        app:ok("rebuild", "sums", "--key", "A")
      end)
    end)

    for _, cut in ipairs { "before", "after" } do
      it("applies each event once when the connection is cut " .. cut .. " a write", function()
        start("", 40)
        local proxied = proxy.start(app, { cut = cut, at = '.*UPDATE "sums"', nth = 4 })
        app:ok("run", "--until-idle", "--database", proxied.url)
        assert.is_true(proxied:has_cut())
        assert.equal(40, state().total)
      end)
    end
  end)
end)
