-- ctx:query reads rows one by one, so limits.memory stops a large result.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local SCRIPT = [[
local ROWS = {
  sqlite = "WITH RECURSIVE s (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s LIMIT ?) SELECT i || hex(zeroblob(5000))"
    .. " FROM s",
  postgres = "SELECT generate_series(1, ?) || repeat('x', 10000)",
  mysql = "SELECT seq || repeat('x', 10000) FROM %s AS s LIMIT ?",
}
return require("moontide").%s "reader" { %s on_error = "dead_letter", retry = { attempts = 1 },
  on = { Read = function(%s event, ctx) assert(#ctx:query(ROWS, event.payload) == event.payload) end } }]]

dialect.each(function(database)
  local tag = database.name == "mysql" and " #slow" or "" -- the driver reads and discards the remaining rows
  for _, kind in ipairs { { "projection", "", "_," }, { "listener", 'start = "beginning",', "" } } do
    it(("a result of 500 MB fails only its message in a %s, and is never held"):format(kind[1]) .. tag, function()
      local app = application.new { database = database, config = 'limits = { memory = "16MiB", time = "60s" }',
        handlers = { ["reader.lua"] = SCRIPT:format(database.series and database:series(1, 100000), unpack(kind)) } }
      finally(function() app:close() end)
      app:append { { type = "Read", payload = "0" }, { type = "Read", payload = "50000" },
        { type = "Read", payload = "3" } }
      local host = app:start("run", "--workers", "1")
      await.position(host, app.db, 3)
      local peak = process.read_file(("/proc/%d/status"):format(host:worker())):match "VmHWM:%s*(%d+)"
      assert.is_true(tonumber(peak) < 450 * 1024, peak .. " KiB")
      local dead = app:json("dead-letters").messages
      assert.equal(1, #dead)
      assert.matches("^memory: ", dead[1].reason)
    end)
  end
end)
