-- A script that pastes values into SQL overflows the cache of statement texts. In a shared transaction, the cache is
-- emptied and filled again while the statements of the first projection are still queued.
-- Tags: #wide #asan
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local running = require("spec.support.await").running

local CACHED = 512

local SCRIPT = [[
local function pasting(name)
  return require("moontide").sql_projection(name) { tables = name .. ".sql", on = {
    Added = function(event, ctx)
      print("running " .. name .. " for " .. event.payload.rows .. " rows")
      for n = 1, event.payload.rows do
        ctx:execute(("INSERT INTO %s VALUES (%d)"):format(name, 1000000 + 1000 * event.position + n))
      end
    end } }
end
return { pasting "a", pasting "b" }
]]

dialect.each(function(database)
  it("projections that paste values into SQL each run their own statements, once", function()
    local app = application.new { database = database, config = 'log = { level = "debug" }' }
    finally(function() app:close() end)
    app:write("handlers/all.lua", SCRIPT)
    app:write("a.sql", "CREATE TABLE IF NOT EXISTS a (n INTEGER);")
    app:write("b.sql", "CREATE TABLE IF NOT EXISTS b (n INTEGER);")
    local host, expected = running(app, "run", "--workers", "1"), 0

    local function wait(condition) process.wait_until(condition, 30, function() return host:err() end) end

    local function add(rows)
      app:append { { aggregate_id = "k", type = "Added", payload = ('{"rows":%d}'):format(rows) } }
      expected = expected + rows
      wait(function()
        return tonumber(app.db:value "SELECT (SELECT count(*) FROM a) + (SELECT count(*) FROM b)") == 2 * expected
      end)
    end

    wait(function()
      add(1)
      return host:err():find(("reached position %d in one transaction"):format(expected))
    end)
    add(CACHED + 1)
    for _, name in ipairs { "a", "b" } do
      assert.equal(expected, tonumber(app.db:value("SELECT count(DISTINCT n) FROM " .. name)), name)
      assert.equal(1, select(2, host:err():gsub(("running %s for %d rows"):format(name, CACHED + 1), "")), name)
    end
  end)
end)
