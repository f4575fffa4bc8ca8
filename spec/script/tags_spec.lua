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
