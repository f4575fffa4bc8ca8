-- The tables of `schema.aggregates` belong to the host, like the shared ones.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

dialect.each(function(database)
  it("lets handlers read an aggregate's own tables but not write them", function()
    local app = application.new { database = database,
      config = 'schema = { aggregates = { thing = { events = "things", snapshots = "states" } } },',
      handlers = { ["writer.lua"] = [[return require("moontide").listener "writer" {
        start = "beginning", on_error = "dead_letter", retry = { attempts = 1 },
        on = { Sql = function(event, ctx) ctx:query(event.payload.sql) end } }]] } }
    finally(function() app:close() end)
    local events = {}
    for i, sql in ipairs { "SELECT 1 FROM things", "DELETE FROM things", "DELETE FROM states" } do
      events[i] = { aggregate_type = "thing", aggregate_id = "T" .. i, type = "Sql",
        payload = ('{"sql":"%s"}'):format(sql) }
    end
    app:append(events)
    app:moontide("run", "--until-idle")
    assert.same({ 2, 3 }, { #app:json("dead-letters").messages, app:count "things" })
  end)
end)
