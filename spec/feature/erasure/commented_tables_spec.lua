-- An erasure finds the tables of a file by the comment rules of its database.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local COMMENTS = { mysql = "# a guest's badge", postgres = "/* /* nested */ a guest's badge */" }
local SCRIPT = [[
local moontide = require "moontide"
return {
  moontide.event_type "Arrived" { personal = { subject = "guest", erase = { name = "-" } } },
  moontide.listener "printer" { start = "beginning", tables = "badges.sql",
    on = { Arrived = function(event, ctx) ctx:upsert("badges", event.payload) end } },
}]]

dialect.each(function(database)
  it("an apostrophe in a comment does not hide a table from an erasure", function()
    local app = application.new { database = database, handlers = { ["a.lua"] = SCRIPT } }
    finally(function() app:close() end)
    app:write("badges.sql", (COMMENTS[database.name] or "-- a guest's badge")
      .. "\nCREATE TABLE IF NOT EXISTS badges (guest VARCHAR(20), name VARCHAR(40), PRIMARY KEY (guest, name));")
    app:append { { type = "Arrived", payload = '{"guest":"G-1","name":"the printed name"}' } }
    app:ok("run", "--until-idle")
    assert.is_false(app:json("forget", "guest=G-1").complete)
  end)
end)
