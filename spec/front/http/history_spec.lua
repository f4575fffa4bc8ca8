-- What a host records for the charts and the flow map of the console.
-- Tags: #wide
local application = require "spec.support.application"
local http = require "spec.support.http"
local process = require "spec.support.process"

local HANDLERS = [[
local moontide = require "moontide"
local function discard() end
return {
  moontide.publisher "notes" { to = discard }, moontide.publisher "mail" { to = discard },
  moontide.publisher "undone" { to = discard },
  moontide.aggregate "counter" { commands = { add = function() return { moontide.event("Counted", {}) } end },
    apply = { Counted = function() end } },
  moontide.event_type "Noted" { store = "typed", fields = { n = moontide.types.integer() } },
  moontide.listener "inner" { delivery = "sync", on = {
    Noted = function(_, ctx) ctx:publish("notes", "Note", {}) end,
  } },
  moontide.listener "sender" { start = "beginning", on_error = "dead_letter", retry = { attempts = 1 }, on = {
    Good = function(_, ctx)
      ctx:emit("Noted", { n = 1 })
      ctx:emit("Seen", {})
      ctx:publish("mail", "Mail", {})
    end,
    Bad = function(_, ctx)
      ctx:publish("undone", "Mail", {})
      error "no"
    end,
  } },
  moontide.listener "commander" { start = "beginning", on = {
    Good = function(_, ctx) ctx:dispatch("counter", "c", "add", {}) end,
  } },
}]]

describe("a host", function()
  local app, api

  setup(function()
    app = application.new { handlers = { ["spec.lua"] = HANDLERS } }
    api = http.serve(app)
    local events = {}
    for i, type in ipairs { "Good", "Bad", "Good" } do
      events[i] = { aggregate_type = "a", aggregate_id = "k" .. i, type = type, payload = { n = i } }
    end
    assert.equal(3, api:post("/v1/events", events).json.last_position)
  end)
  teardown(function()
    local stopped, problem = pcall(api.stop, api)
    app:close()
    assert(stopped, problem)
  end)

  it("counts the effects of each handler, except those of failed calls", function()
    local counts = process.wait_until(function()
      local found, total = {}, 0
      for _, c in ipairs(api:get("/v1/connections").json.connections) do
        found[("%s %s %s"):format(c.consumer, c.kind, c.target)] = c.count
        total = total + c.count
      end
      return total >= 10 and found -- the counters are raised and read one by one
    end, 30, "the effects")
    assert.same({ ["sender event Noted"] = 2, ["inner publisher notes"] = 2, ["sender topic event-capture"] = 2,
      ["sender publisher mail"] = 2, ["commander aggregate counter"] = 2 }, counts)
  end)

  it("samples its status, and returns only the samples after a given time", function()
    local sample = process.wait_until(function()
      local samples = api:get("/v1/history").json.samples
      return samples[1] and samples[#samples].topics["event-store"] == 5 and samples[#samples].failed_messages.sender
        and samples[#samples]
    end, 150, "a sample")
    assert.same({ sender = 1 }, sample.failed_messages)
    for _, later in ipairs(api:get("/v1/history?after=" .. sample.at).json.samples) do
      assert.is_true(later.at > sample.at)
    end
    assert.equal(400, api:get("/v1/history?after=yesterday").code)
  end)
end)
