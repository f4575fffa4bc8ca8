-- Declaring tags and decisions, and testing.given for a decision.
local application = require "spec.support.application"
local tagged = require "spec.support.tagged"

describe("tags and decisions", function()
  local app

  before_each(function() app = application.new { database = require("spec.support.dialect").list()[1] } end)
  after_each(function() app:close() end)

  it("are refused if they could never match", function()
    for problem, text in pairs {
      ['no "emial"; did you mean "email"'] = tagged.users 'tags = { "emial" }, fields = { email = t.text() }',
      ["must be a single value"] = tagged.users 'tags = { "email" }, fields = { email = t.record { a = t.text() } }',
      ["a typed event cannot have tags"] = tagged.users 'tags = { "email" }, store = "typed", fields = {}',
      ["is not a tag name"] = tagged.users 'tags = { "a=b" }',
      ['apply["Registered"] would never run'] = tagged.users "",
      ['so write tags = { email = "to" }'] =
        tagged.users [[tags = { "email" }, revision = 2,
          upcast = { [0] = { rename = { email = "to" } }, [1] = { remove = { "x" } } }]],
      ['removes the member "email"'] =
        tagged.users 'tags = { "email" }, revision = 1, upcast = { [0] = { remove = { "email" } } }',
      ['optional_tags: no event type in apply declares the tag "fone"'] =
        tagged.users():gsub("apply =", 'optional_tags = { "fone" }, %0'),
      ['no "to.emial"; did you mean "to.email"'] =
        tagged.users 'tags = { email = "to.emial" }, fields = { to = t.record { email = t.text() } }',
      ['so write tags = { email = "who.email" }'] =
        tagged.users 'tags = { email = "to.email" }, revision = 1, upcast = { [0] = { rename = { to = "who" } } }',
      ['query_types: "Invoiced" is not a declared type'] =
        tagged.INVOICES:gsub('moontide.event_type "Invoiced" {},', ""),
      ['query_types: event type "Invoiced" has no apply'] = tagged.INVOICES:gsub("{ Invoiced =", "{ Other ="),
      ["is already declared"] = tagged.users(nil, 'moontide.aggregate "register" { apply = {} }'),
    } do
      app:write("handlers/spec.lua", tagged.HEAD .. text)
      assert.matches(problem, app:fails(78, "check"), 1, true)
    end
  end)

  it("fail in testing.given if the query matches no event of an applied type", function()
    app:write("handlers/users.lua", tagged.HEAD .. tagged.users 'tags = { mail = "email" }')
    app:write("spec/users_spec.lua", [[
      it("registers", function()
        require("moontide.testing").given(dofile("handlers/users.lua")[3]):when { email = "a" }
      end)]])
    assert.matches('apply["Registered"] would never run, because no query', app:expect(1, "test").out, 1, true)
  end)

  it("select the same events in testing.given as in a host", function()
    app:write("handlers/invoices.lua", tagged.HEAD .. tagged.INVOICES)
    app:write("handlers/met.lua", tagged.HEAD
      .. tagged.NESTED:gsub('"guests.mail" }',
        "%0, extra_fields = true, fields = { guests = t.record { mail = t.time() } }"))
    app:write("spec/given_spec.lua", [[
      local event, given = require "moontide".event, require "moontide.testing".given
      local function invoiced(series, number) return event("Invoiced", { series = series, number = number }) end
      it("selects", function()
        given(dofile("handlers/invoices.lua")[2], { invoiced("A", 5), invoiced("B", 9) })
          :when { series = "A", first = 1 }:emits(invoiced("A", 6))
          :when { series = "C", first = 3 }:emits(invoiced("C", 3))
        given(dofile("handlers/met.lua")[3], { event("Met", { n = 1, guests = { mail = "09:00:00.0" } }),
          event("Met", { n = 2, guests = { mail = "09:00:01" } }), event("Closed", { n = 3 }) })
          :when { query = { { tags = { guest = "09:00:00.000" } }, { types = { "Closed" } } } }:rejects "1 3"
      end)]])
    assert.matches("1 success / 0 failures / 0 errors", app:ok "test")
  end)

  it("are tested without a database, on the given events that match", function()
    app:write("handlers/courses.lua", tagged.HEAD .. tagged.COURSES)
    app:write("spec/courses_spec.lua", [[
      local moontide, testing = require "moontide", require "moontide.testing"
      local join = dofile("handlers/courses.lua")[3]
      local function joined(course, student)
        return moontide.event("Joined", { course = course, student_id = student })
      end
      it("counts", function()
        testing.given(join, { joined("a", 1), joined("b", 3), joined("c", 4), moontide.event "Other" })
          :when { course = "a", student_id = 2 }:emits(joined("a", 2))
          :leaves { joined = { { course = "a", student_id = 1 }, { course = "a", student_id = 2 } } }
          :when { course = "a", student_id = 3 }:rejects("full", { students = 2 })
      end)]])
    assert.matches("1 success / 0 failures / 0 errors", app:ok "test")
  end)
end)
