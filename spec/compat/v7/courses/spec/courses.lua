local moontide = require "moontide"
local testing = require "moontide.testing"

describe("a school", function()
  local host

  local function register(student, email)
    return host:decide("register", { student = student, name = "Name of " .. student, email = email })
  end

  before_each(function() host = testing.host() end)
  after_each(function() host:close() end)

  it("has one student per address", function()
    register("S-1", "ada@example.com")
    assert.equal("the address is taken", register("S-2", "Ada@example.com").reason)
  end)

  it("limits the seats of a course and the courses of a student", function()
    for n = 1, 31 do register("S-" .. n, n .. "@example.com") end
    for n = 1, 30 do host:decide("join", { course = "C-1", student = "S-" .. n }) end
    assert.equal("the course is full", host:decide("join", { course = "C-1", student = "S-31" }).reason)
    for n = 2, 5 do host:decide("join", { course = "C-" .. n, student = "S-1" }) end
    assert.equal("the student has too many courses", host:decide("join", { course = "C-6", student = "S-1" }).reason)
  end)

  it("forgets a student, keeps the seat and frees the address", function()
    register("S-1", "ada@example.com")
    host:decide("join", { course = "C-1", student = "S-1" })
    host:run()
    host:relay()
    local remaining = host:forget("student=S-1").remaining
    -- The sent message is emptied, but its receiver may have a copy.
    assert.same({ 1, "outbox" }, { #remaining, remaining[1].place })
    host:run()
    host:relay()
    assert.same({ ["S-1"] = "(erased)" }, host:read("rosters", "C-1"))
    assert.equal("Unsubscribe", host:sent("newsletter")[2].type)
    assert.equal("accepted", register("S-2", "ada@example.com").outcome)
  end)
end)

describe("the list of students", function()
  it("accepts the replacements of several students in its unique column", function()
    local events = {}
    for n = 1, 2 do
      events[n] = moontide.event("student.Registered",
        { student = "S-" .. n, name = "Name", email = n .. "@example.com" },
        { aggregate_type = "student", aggregate_id = "S-" .. n })
    end
    testing.prove(require("handlers.students")[3], events)
  end)
end)
