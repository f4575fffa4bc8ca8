-- testing.prove on projections that do not read the event store.
local application = require "spec.support.application"
local moontide = require "moontide"
local testing = require "moontide.testing"

local HANDLERS = [[
local moontide = require "moontide"
local function add(state, event) state.n = (state.n or 0) + event.payload.n end
local function copy(state, event) state.n = event.payload.n end
local function count(state) state.n = (state.n or 0) + 1 end
local function place(state, event) state.at = event.position end
local CHANGED = "read-model.Changed"
return {
  moontide.projection "hits" { source = "event-capture", key = moontide.by "page", on = { Hit = add, Seen = add } },
  moontide.projection "places" { source = "event-capture", on = { Hit = place } },
  moontide.projection "copies" { source = "read-model:hits", on = { [CHANGED] = copy } },
  moontide.projection "copies-of-copies" { source = "read-model:copies", on = { [CHANGED] = copy } },
  moontide.projection "changes" { source = "read-model:hits", on = { [CHANGED] = count } },
  moontide.projection "sums" { source = { "event-store", "event-capture" }, on = { Hit = add } },
  moontide.projection "lasts" { source = { "event-store", "event-capture" }, on = { Hit = copy } },
}
]]

describe("testing.prove", function()
  local app
  local declared, hits, changes = {}, {}, {}

  for n = 1, 8 do
    local page = n % 2 == 0 and "a" or "b"
    hits[n] = moontide.event("Hit", { page = page, n = n }, { key = "k" .. n % 3 })
    changes[n] = moontide.event("read-model.Changed", { n = n }, { key = page })
  end

  setup(function()
    app = application.new { handlers = { ["all.lua"] = HANDLERS } }
    for _, d in ipairs(dofile(app:file "handlers/all.lua")) do declared[d.name] = d end
  end)

  teardown(function() app:close() end)

  local function prove(name, events) return testing.prove(declared[name], events, { seed = 1, shuffles = 2 }) end
  local function refutes(name, events, why) assert.error_matches(function() prove(name, events) end, why, 1, true) end

  it("captures the events of a projection that reads event-capture", function()
    assert.same({ a = { n = 20 }, b = { n = 16 } }, prove("hits", hits))
    assert.same({ a = { n = 1 } }, prove("hits", { moontide.event("Seen", { page = "a", n = 1 }) }))
    refutes("places", hits, "when keys interleave differently")
  end)

  it("runs the projections that feed a read model topic", function()
    assert.same({ a = { n = 20 }, b = { n = 16 } }, prove("copies-of-copies", hits))
    refutes("changes", hits, "projection 'changes'")
  end)

  it("takes the messages of a read model topic", function()
    assert.same({ a = { n = 8 }, b = { n = 7 } }, prove("copies", changes))
    refutes("changes", changes, "when only the latest message of each key arrives")
    refutes("copies", { hits[1], changes[1] }, "but not both")
  end)

  it("interleaves several sources", function()
    local events = testing.stream("page", "k1", hits)
    for index, hit in ipairs(hits) do table.insert(events, index, hit) end
    assert.same({ n = 36 + 1 + 4 + 7 }, prove("sums", events).k1)
    local late = { events[9], hits[4], events[10], hits[7], events[11] }
    assert.error_matches(function() testing.prove(declared.lasts, late, { seed = 1, shuffles = 8 }) end, "'lasts'")
    refutes("sums", { { type = "Hit", topic = "table:other" } }, "the topic of Hit is unclear")
  end)
end)
