-- Jobs whose rows another program has locked.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

dialect.each(function(database)
  if database.one_writer then return end -- it has no row locks
  local app

  local function credit(ids)
    app:ok("emit", { stdin = ids:gsub("(%d) ?", '{"type":"Credit","payload":{"id":%1}}\n') })
  end

  local function wait_for(count, rows)
    process.wait_until(function() return app:count(rows) == count end, 60, rows)
  end

  local function declare(balance)
    app:write("handlers/a.lua", ([[local moontide = require "moontide"
      return { moontide.event_type "Credit" { store = "typed", fields = { id = moontide.types.integer() } },
        moontide.listener "credit" { delivery = "deferred", on = { Credit = function(event, ctx)
          ctx:execute("UPDATE account SET n = %s WHERE id = ?", event.payload.id)
        end } } }]]):format(balance))
  end

  before_each(function()
    app = application.new { database = database, config = 'retry = { attempts = 2, delay = "1h" },' }
    app.db:command "CREATE TABLE account (id INT PRIMARY KEY, n INT)"
    app.db:command "INSERT INTO account VALUES (1, 0), (2, 0), (3, 0), (4, 0)"
    declare "n + 1"
  end)

  after_each(function() app:close() end)

  it("completes the other jobs, and the locked ones later at no attempt", function()
    credit "1 2 2 3 4"
    local held = app.db:hold "BEGIN; UPDATE account SET n = 10 WHERE id = 2;"
    local host = app:start("run", "--until-idle")
    wait_for(3, "account WHERE n = 1")
    held.commit()
    assert.equal(0, host:wait(60).code, host:err())
    assert.same({ 1, 5 },
      { app:count "account WHERE n = 12", app:count "MOONTIDE_JOBS WHERE attempts = 1 AND last_error IS NULL" })
  end)

  if database.oracle then
    it("gives each job that writes its own transaction, since MySQL always waits", function()
      declare("(SELECT event_id FROM performance_schema.events_transactions_current " ..
        "WHERE thread_id = ps_current_thread_id())")
      credit "1 2 3 4"
      app:ok("run", "--until-idle")
      assert.equal(4, app:count "(SELECT DISTINCT n FROM account WHERE n > 0) AS transactions")
    end)
  end

  it("holds no other job's lock while it waits for a row #slow", function()
    credit "2 1"
    local held = app.db:hold "BEGIN; UPDATE account SET n = 10 WHERE id = 1;"
    app:start("run", "--workers", "0")
    wait_for(1, "account WHERE id = 2 AND n = 1")
    held.release()
    wait_for(2, "account WHERE n = 1")
  end)

  it("fails the attempt of a job whose row stays locked #slow", function()
    credit "1"
    app.db:execute "UPDATE MOONTIDE_JOBS SET last_error = 'conflict: locked', lock_waits = 17"
    app.db:hold "BEGIN; UPDATE account SET n = 10 WHERE id = 1;"
    assert.matches("waits for another transaction.*attempt 1 of 2", app:expect(75, "run", "--until-idle").err)
  end)
end)
