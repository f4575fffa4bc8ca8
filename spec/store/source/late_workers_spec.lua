-- One worker records the late rows of all partitions.
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local source = require "spec.support.source"

local READER = 'moontide.listener "reader" { source = "table:shop", start = "beginning", on = { New = type } }'
local LETTERS = "SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES"

local function rows(first, last, are_late)
  local list = {}
  for i = first, last do list[#list + 1] = { "K" .. i, 1, at = are_late and i or nil, type = "'New'" } end
  return list
end

dialect.only("postgres", function(database)
  it("each worker retries the late rows of its partitions", function()
    local app = source.new(database, { host = database, others = READER })
    finally(function() app:close() end)
    app:add(rows(1, 22))
    app.shop:execute "DELETE FROM events WHERE seq BETWEEN 2 AND 21;"
    app:drain()
    local host = await.running(app, "run", "--workers", "2")
    await.value(host, app.db, "SELECT count(DISTINCT instance_id) FROM PARTITION_OWNERSHIP", 2)
    app:add(rows(23, 42))
    await.position(host, app.db, 42)
    app:add(rows(2, 21, true))
    await.value(host, app.db, LETTERS, 20)
    app:ok("dead-letters", "retry", "--consumer", "reader")
    await.value(host, app.db, LETTERS, 0)
  end)
end)
