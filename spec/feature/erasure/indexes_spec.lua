local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local SCRIPT = [[
local moontide = require "moontide"
local t = moontide.types
local personal = %s and { subject = "customer", erase = { name = "" } } or nil
return {
  moontide.event_type "Named" { personal = personal },
  moontide.event_type "Called" { store = "typed", recorded = true, personal = personal,
    fields = { customer = t.text(), name = t.text() } },
}
]]
local BOTH = "index on event_type in event_capture_records.*index on customer in typed_called"

local app

local function start(database, personal)
  app = application.new { database = database, handlers = { ["spec.lua"] = SCRIPT:format(personal) } }
  app:write("events.ndjson", '{"type":"Called","payload":{"customer":"C-1","name":"Ann"}}\n')
  app:ok("emit", "events.ndjson")
end

dialect.each(function(database)
  after_each(function() app:close() end)

  it("an erasure creates its indexes, and a dry run does not #slow", function()
    start(database, true)
    app:ok("forget", "C-1", "--dry-run")
    assert.matches("CREATE INDEX .*idx_typed_called_customer", app:ok("jobs", "migration"))
    app:ok("forget", "C-1")
    assert.not_matches("INDEX", app:ok("jobs", "migration"))
    assert.not_matches("index", app:ok("schema", "upgrade"))
  end)

  it("with schema.create = false, an erasure works without its indexes, and an upgrade adds them #slow", function()
    start(database, true)
    app:write("moontide.conf.lua",
      (app:read("moontide.conf.lua"):gsub("return {", "%0 schema = { create = false },", 1)))
    assert.matches("has no index on event_type; .*schema upgrade", app:expect(0, "forget", "C-1").err)
    assert.equal("", app.db:value "SELECT name FROM typed_called")
    assert.matches(BOTH, app:ok("schema", "upgrade"):lower())
    assert.not_matches("no index", app:expect(0, "forget", "C-1").err)
  end)

  it("the printed statements create the indexes of an erasure #slow", function()
    start(database, true)
    app.db:execute(app:ok("schema", "print"):match "moontide:erasure%-index\n(.*);")
    app.db:execute(app:ok("jobs", "migration"):match "(CREATE INDEX.*);")
    assert.not_matches("index", app:ok("schema", "upgrade"))
  end)

  it("an application without personal members gets no index for erasures #slow", function()
    start(database, false)
    assert.not_matches("erasure%-index", app:ok("schema", "print"))
    assert.not_matches("INDEX", app:ok("jobs", "migration"))
    assert.not_matches("index", app:ok("schema", "upgrade"))
  end)
end)

dialect.only("postgres", function(database)
  after_each(function() app:close() end)

  it("creates the indexes with the setting that a pooler requires", function()
    start(database, true)
    app:configure "prepare = false"
    assert.matches(BOTH, app:ok("schema", "upgrade"):lower())
  end)

  it("replaces the invalid index that an interrupted erasure has left #slow", function()
    start(database, true)
    app:ok("forget", "C-1")
    app.db:execute [[UPDATE pg_index SET indisvalid = false
      WHERE indexrelid IN ('idx_typed_called_customer'::regclass, 'idx_event_capture_records_type'::regclass)]]
    assert.matches(BOTH, app:ok("schema", "upgrade"):lower())
    assert.not_matches("index", app:ok("schema", "upgrade"))
  end)
end)
