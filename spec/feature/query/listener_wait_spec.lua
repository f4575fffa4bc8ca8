-- A query's `wait` covers the listeners whose tables it reads.
-- Tags: #wide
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

local TROUBLED = [[
local moontide = require "moontide"
local t = moontide.types
local function handle(event) assert(not event.payload.bad) end
local all = { moontide.projection "items" { on = { Set = function() end, Other = function() end } },
  moontide.event_type "Due" { store = "typed", fields = { n = t.integer() } } }
for name, options in pairs {
  buried = { start = "beginning", retry = { attempts = 1 }, on_error = "dead_letter" },
  retrying = { start = "beginning", retry = { attempts = 2, delay = "1h" } },
  halted = { start = "beginning", retry = { attempts = 1 }, on_error = "halt" },
  paused = { start = "beginning" },
  queued = { delivery = "deferred", on = { Due = handle } },
} do
  options.tables, options.on = name .. ".sql", options.on or { Set = handle }
  all[#all + 1] = moontide.listener(name)(options)
  all[#all + 1] = moontide.query("with_" .. name) { sql = "SELECT count(*) AS n FROM items, " .. name,
    fields = { n = t.integer() } }
  all[#all + 1] = name ~= "queued" and moontide.query("with_named_" .. name) { reads = { name },
    sql = "SELECT count(*) AS n FROM items, " .. name, fields = { n = t.integer() } } or nil
end
return all]]

dialect.each(function(database)
  it("a listener fails a query's wait only for the awaited message", function()
    local app = application.new { database = database, handlers = { ["a.lua"] = TROUBLED } }
    finally(function() app:close() end)
    local names = { "buried", "retrying", "halted", "paused", "queued" }
    for _, name in ipairs(names) do
      app:write(name .. ".sql", ("CREATE TABLE IF NOT EXISTS %s (n INTEGER PRIMARY KEY);"):format(name))
    end
    local function ask(name, position, timeout)
      return app:moontide("query", "with_" .. name, "--wait", position, "--timeout", timeout or "1ms")
    end
    app:ok("run", "--until-idle")
    app:ok("pause", "paused")
    app:append { { type = "Set", aggregate_id = "a", payload = '{"bad":true}' }, { type = "Set", aggregate_id = "b" },
      { type = "Other" } }
    app:moontide("run", "--until-idle")
    assert.matches("position 1 is a dead letter", ask("buried", "1").err)
    for _, name in ipairs { "retrying", "paused" } do
      assert.matches("has not applied position 1", ask("named_" .. name, "1").err)
      assert.same({ rows = { { n = 0 } }, truncated = false, behind = { { listener = name, state = name } } },
        app:json("query", "with_" .. name, "--wait", "1", "--timeout", name == "paused" and "1h" or "1ms"))
      assert.matches("may lack the work of listener", ask(name, "1").err)
    end
    assert.is_nil(app:json("query", "with_retrying", "--wait", "2").behind)
    assert.matches("is halted", ask("halted", "1").err)
    for _, name in ipairs { "buried", "retrying" } do assert.equal("n\n0\n", ask(name, "2").out, name) end
    for _, name in ipairs(names) do assert.equal("n\n0\n", ask(name, "3", "1h").out, name) end
    app:ok("resume", "paused")
    assert.matches("has not applied position 2", ask("paused", "2").err)
    assert.equal("n\n0\n", ask("paused", "3").out)
  end)

  it("a query waits for a retrying listener, and has its row if the retry succeeds in time", function()
    local app = application.new { database = database, handlers = { ["a.lua"] = TROUBLED } }
    finally(function() app:close() end)
    for name in ("buried retrying halted paused queued"):gmatch "%a+" do
      app:write(name .. ".sql", ("CREATE TABLE IF NOT EXISTS %s (n INTEGER PRIMARY KEY);"):format(name))
    end
    app:append { { type = "Set", payload = '{"bad":true}' } }
    app:moontide("run", "--until-idle")
    local query = app:start("query", "with_retrying", "--json", "--wait", "1", "--timeout", "1h")
    app:write("handlers/a.lua", (TROUBLED:gsub("%(event%) assert%(not event.payload.bad%)",
      '(_, ctx) ctx:upsert("retrying", { n = 1 })')))
    app:ok("dead-letters", "retry", "--consumer", "retrying", "--all", "--status", "FAILED")
    app:moontide("run", "--until-idle")
    query:wait(60)
    assert.same({ rows = { { n = 1 } }, truncated = false }, application.json.decode(query:out()))
  end)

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
    assert.matches('listener "labeller", whose state is "paused"', ask(0, "joined").err)
    assert.matches("listener 'sharer' has not applied position 1", ask(75, "listed").err)
    ask(0, "shared")
    ask(0, "other_topic")
    app:ok("resume", "labeller")
    assert.matches("listener 'labeller' has not applied position 1", ask(75, "joined").err)
    app:moontide("run", "--until-idle")
    assert.equal("n\n1\n", ask(0, "joined").out)
  end)
end)
