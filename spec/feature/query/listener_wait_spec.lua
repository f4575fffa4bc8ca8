-- A query's `wait` covers the listeners whose tables it reads.
-- Tags: #wide #full-postgres #full-mysql
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local SCRIPT = [[
local moontide = require "moontide"
local function writer(file, source)
  return { start = "beginning", source = source, tables = file .. ".sql",
    on = { Set = function(_, ctx) ctx:upsert(file, { n = 1 }) end } }
end
local function query(name, from, reads)
  return moontide.query(name) { sql = "SELECT count(*) AS n FROM " .. from, reads = reads,
    fields = { n = moontide.types.integer() } }
end
return {
  moontide.listener "captures" (writer("captured", "event-capture")),
  moontide.listener "labeller" (writer "labels"),
  moontide.listener "sharer" (writer "items"),
  moontide.sql_projection "stock" { tables = "items.sql", on = writer("items").on },
  query("joined", "items, labels"), query("other_topic", "items, captured"),
  query("shared", "items"), query("listed", "items", { "sharer" }),
}]]

dialect.each(function(database)
  it("a query waits for a listener of the topic, unless a projection also declares the table", function()
    local app = application.new { database = database, handlers = { ["a.lua"] = SCRIPT } }
    finally(function() app:close() end)
    for name in ("captured labels items"):gmatch "%a+" do
      app:write(name .. ".sql", ("CREATE TABLE IF NOT EXISTS %s (n INTEGER PRIMARY KEY);"):format(name))
    end
    local function ask(code, name) return app:expect(code, "query", name, "--wait", "1", "--timeout", "1ms") end
    app:ok("run", "--until-idle")
    app:ok("pause", "labeller")
    app:ok("pause", "sharer")
    app:append { { type = "Set" } }
    app:moontide("run", "--until-idle")
    assert.matches("listener 'labeller' has not applied position 1", ask(75, "joined").err)
    assert.matches("listener 'sharer' has not applied position 1", ask(75, "listed").err)
    ask(0, "shared")
    ask(0, "other_topic")
    app:ok("resume", "labeller")
    app:moontide("run", "--until-idle")
    assert.equal("n\n1\n", ask(0, "joined").out)
  end)
end)
