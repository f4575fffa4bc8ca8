-- The examples of the pages on retention and erasure.
local assert = require "luassert"
local manual = require "spec.support.manual"
local moontide = require "moontide"
local sets = require "spec.support.manual_settings"

local cases = {}

local SEEN = [[return moontide.projection "seen" { on = {
  ["*"] = function(state, event) state[event.type] = event.payload end } }]]
local MOVED = { reader = "R-17", name = "Ada", address = "Storgata 1" }

cases["retention: Limiting captured events and tombstones"] = sets { ["capture.max_age"] = "30d",
  ["capture.max_rows"] = 1000000, ["tombstones.max_age"] = "7d" }

cases["retention: Closing a stream"] = function(case, code)
  local host = case:open(code)
  case:give("library.book", "B-1", "book.Lent", { reader = "Ada" })
  assert.rejected(host:command("library.book", "B-1", "withdraw"), "on loan")
  assert.equal("book.Withdrawn", host:command("library.book", "B-7", "withdraw").events[1].type)
  assert.error_matches(function() host:command("library.book", "B-7", "withdraw") end, "is closed")
end

cases["erasure: Declaring personal fields"] = function(case, code)
  local host = case:open { code, SEEN }
  case:give("library.reader", "R-17", "reader.Moved", MOVED)
  host:forget("reader=R-17", { dry_run = true })
  case:run()
  assert.equal("Ada", host:read("seen", "R-17")["reader.Moved"].name)
  host:forget "reader=R-17"
  case:run()
  assert.same({ reader = "R-17", name = "(erased)", address = moontide.null },
    host:call("events.list", { type = "reader.Moved" }).events[1].payload)
  assert.equal("(erased)", host:read("seen", "R-17")["reader.Moved"].name)
end

cases["erasure: Cleaning your own tables"] = manual.everywhere(function(case, code)
  local host = case:open({ manual.code "erasure: Declaring personal fields",
    ('return moontide.sql_projection "cleanup" { tables = "addresses.sql", on = { %s } }'):format(code) },
    { files = { ["addresses.sql"] = "CREATE TABLE IF NOT EXISTS addresses (reader VARCHAR(20));" } })
  host:query "INSERT INTO addresses VALUES ('R-17'), ('R-18')"
  case:give("library.reader", "R-17", "reader.Moved", MOVED)
  host:forget "reader=R-17"
  case:run()
  assert.same({ { reader = "R-18" } }, host:query "SELECT reader FROM addresses")
  assert.same(loadstring("return " .. code:match "%-%- ({.-})")(),
    host:call("events.list", { type = "subject.Forgotten" }).events[1].payload)
end)

cases["rules/erasure: Older revisions"] = function(case, code)
  local host = case:open(([[return moontide.event_type "customer.Moved" { revision = 1, %s,
    upcast = { [0] = function(payload)
      payload.street, payload.city = payload.address:match "^(.*), (.*)$"
      payload.address = nil
    end } }]]):format(code))
  case:give("customer", "C-17", "customer.Moved", { customer = "C-17", address = "Storgata 1, Oslo" }, { revision = 0 })
  host:forget "customer=C-17"
  assert.same({ customer = "C-17", address = ", " },
    host:call("events.list", { type = "customer.Moved" }).events[1].payload)
end

return cases
