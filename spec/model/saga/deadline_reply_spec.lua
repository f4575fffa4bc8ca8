-- A reply that was stored before its timeout was due precedes it, however late the saga can read it.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local source = require "spec.support.source"

local SAGA = [[moontide.saga "order" { %s starts = { "Placed" }, id = function(event) return event.key end,
  on = {
    Placed = function(saga) saga:deadline("payment", "1h") end,
    Paid = function(saga) saga:complete() end,
  },
  deadlines = { payment = function(saga, _, ctx) ctx:emit("Voided", { order = saga.id }) end } }]]
local NEVER = 'poll = { min_interval = "1h", max_interval = "1h" }'

local app
after_each(function() app:close() end)

local function voided()
  local orders = {}
  for i, row in ipairs(app.db:query "SELECT payload FROM EVENT_CAPTURE_RECORDS") do
    orders[i] = (type(row.payload) == "string" and application.json.decode(row.payload) or row.payload).order
  end
  return orders
end

local function await_deadlines(count)
  process.wait_until(function() return tonumber(app.db:value "SELECT count(*) FROM SAGA_DEADLINES") == count end, 60)
end

local function place(database, config)
  app = application.new { database = database, config = config,
    handlers = { ["order.lua"] = 'local moontide = require "moontide"\nreturn ' .. SAGA:format "" } }
  app:append { { aggregate_id = "paid", type = "Placed" }, { aggregate_id = "unpaid", type = "Placed" } }
end

local function pay() app:append { { aggregate_id = "paid", type = "Paid" } } end

dialect.only("postgres", function(database)
  describe("behind an open transaction, a due deadline", function()
    local function open_writer(id)
      return app.db:hold(([[BEGIN; SELECT * FROM moontide_append(NULL::event_store, 'import', '%s', 'any',
        ARRAY['Imported'], ARRAY['{}']::json[]);]]):format(id))
    end

    local function make_overdue()
      app.db:execute [[UPDATE SAGA_DEADLINES
        SET due_at = now() - interval '1 min', next_retry_at = now() - interval '1 min']]
    end

    before_each(function()
      place(database, "workers = 1")
      app:ok("run", "--until-idle")
    end)

    it("is left to the next run until idle", function()
      local writer = open_writer "1"
      pay()
      make_overdue()
      app:ok("run", "--until-idle")
      assert.same({}, voided())
      writer.release()
      app:ok("run", "--until-idle")
      assert.same({ "unpaid" }, voided())
    end)

    it("waits in a running host, and status names the session", function()
      local writer = open_writer "1"
      pay()
      make_overdue()
      app:start "run"
      local problem = "2 overdue deadlines[^\"]*the session with pid " .. writer.said():match "session (%d+)"
      process.wait_until(function() return app:moontide("--json", "status").out:find(problem) end, 60)
      writer.commit()
      await_deadlines(0)
      assert.same({ "unpaid" }, voided())
    end)

    it("fires if that transaction has not appended", function()
      app.db:hold "BEGIN; CREATE TABLE report AS SELECT * FROM EVENT_STORE;"
      pay()
      make_overdue()
      app:ok("run", "--until-idle")
      assert.same({ "unpaid" }, voided())
    end)

    it("fires although some writer is always open", function()
      local writer, count = open_writer "0", 0
      pay()
      make_overdue()
      app:start "run"
      process.wait_until(function()
        count = count + 1
        local following = open_writer(count)
        writer.commit()
        writer = following
        return #voided() > 0
      end, 60)
      assert.same({ "unpaid" }, voided())
    end)
  end)

  it("a due deadline waits behind a source's gap, and status names its rule", function()
    app = source.new(database, { rule = 'settle = "1h", ', others = SAGA:format 'source = "table:shop",' })
    app:add { { "paid", 1, type = "'Placed'" }, { "unpaid", 2, type = "'Placed'" } }
    app:drain()
    app:add { { "paid", 4, type = "'Paid'", at = 4 } }
    app:ok("deadlines", "fire", "--all")
    app:start "run"
    process.wait_until(function()
      return app:moontide("--json", "status").out:find '2 overdue deadlines[^"]*after position 2[^"]*`settle`'
    end, 60)
    app:add { { "other", 3, at = 3 } }
    await_deadlines(0)
    assert.same({ "unpaid" }, voided())
  end)
end)

dialect.each(function(database)
  describe("a due deadline follows a reply that no poll has seen", function()
    local function expect_one_timeout(reply)
      app:start "run"
      await_deadlines(2)
      reply()
      app:ok("deadlines", "fire", "--all")
      await_deadlines(0)
      assert.same({ "unpaid" }, voided())
    end

    for workers = 0, 1 do
      it(("in the event store, with %d workers"):format(workers), function()
        place(database, ("workers = %d, %s"):format(workers, NEVER))
        expect_one_timeout(pay)
      end)
    end

    it("in another program's table", function()
      app = source.new(database, { config = "workers = 1, " .. NEVER, others = SAGA:format 'source = "table:shop",' })
      app:add { { "paid", 1, type = "'Placed'" }, { "unpaid", 2, type = "'Placed'" } }
      app:drain()
      expect_one_timeout(function()
        process.wait_until(function() return #select(2, app:topic()).consumers[1].owners > 0 end, 60)
        app:add { { "paid", 3, type = "'Paid'" } }
      end)
    end)
  end)
end)
