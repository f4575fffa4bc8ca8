local application = require "spec.support.application"
local moontide = require "moontide"
local source = require "spec.support.source"
local testing = require "moontide.testing"

describe("a source", function()
  local app, host

  local function open(fields, others, options)
    app = application.new { config = 'databases = { shop = "sqlite:never-opened.db" }', handlers = { ["shop.lua"] =
      ('local moontide = require "moontide"\nreturn { moontide.source "shop" { %s }, %s }'):format(fields,
        others or source.SEEN:format "") } }
    options = options or {}
    options.app = app:file "."
    host = testing.host(options)
  end

  after_each(function()
    if host then host:close() end
    if app then app:close() end
    app, host = nil, nil
  end)

  it("is replaced in the testing kit, where retries and rebuilds work", function()
    open('database = "shop", layout = "message-db"', source.SEEN:format "retry = { attempts = 2 },")
    assert.same({ { position = 1 }, { position = 2 } },
      host:insert("shop", "A", { moontide.event("Added", { n = 1 }), moontide.event("Added", { n = 2 }) }))
    host:fail("seen", "Added", 1)
    host:run { failures = true }
    assert.is_nil(host:read("seen", "A"))
    host:advance_to_retry "seen"
    host:run()
    assert.same({ 1, 2 }, host:read("seen", "A").n)
    host:rebuild "seen"
    host:run()
    assert.same({ 1, 2 }, host:read("seen", "A").n)
    assert.equal(1, host:call("events.list", { topic = "table:shop" }).events[2].sequence)
    assert.error_matches(function() host:insert("shpo", "A", {}) end, 'the source "shpo" is not declared')
  end)

  it("reads the table that a test creates", function()
    open('table = "log", ordered = true, columns = { position = "seq", key = "stream", occurred_at = "at_ms" }')
    host:query "CREATE TABLE log (seq BIGINT PRIMARY KEY, stream TEXT, type TEXT, payload TEXT, at_ms BIGINT)"
    host:query [[INSERT INTO log VALUES (4, 'A', 'Added', '{"n":1}', 1700000000123)]]
    host:run()
    assert.same({ 1 }, host:read("seen", "A").n)
    assert.equal("2023-11-14T22:13:20.123000Z",
      host:call("events.list", { topic = "table:shop" }).events[1].occurred_at)
  end)

  for fields, message in pairs {
    [""] = "needs a layout, or a table and its columns",
    ['layout = "emmet"'] = 'did you mean "emmett"',
    ['layout = "axon", database = "postgresql://u:secret@h/d"'] = "database must be a name from `databases`",
    ['table = "a b"'] = 'it must be a name like "events"',
    ['table = "e", columns = { position = false }'] = "columns.position is",
    ['table = "e", settle = "1s", ordered = true'] = "settle and ordered are different rules",
    ['layout = "moontide", settle = "1s"'] = "settle is not needed",
    ['layout = "axon", topic = "event-capture"'] = 'topic requires layout = "moontide"',
  } do
    it("is refused with { " .. fields .. " }", function()
      assert.error_matches(function() open(fields) end, message, 1, true)
    end)
  end

  it("must be declared for its topic", function()
    assert.error_matches(function() open('table = "e"', (source.SEEN:format "":gsub("table:shop", "table:shpo"))) end,
      'did you mean "table:shop"', 1, true)
  end)
end)
