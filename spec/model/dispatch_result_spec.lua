-- The events that ctx:dispatch returns are the stored ones, although their append may still be waiting.
local dialect = require "spec.support.dialect"
local json = require("moontide").json
local kit = require "spec.support.kit"

local SCRIPT = [[
local json, kept = moontide.json, nil
local function take(ctx, options) return ctx:dispatch("stock", "a", "take", {}, options) end
local function copy(...)
  local members = {}
  for key, value in ... do members[key] = value end
  return members
end
return { moontide.event_type "Taken" { tags = { "n" } },
  moontide.aggregate "stock" { apply = { Taken = function() end }, commands = {
    take = function() return moontide.event("Taken", { n = 7 }) end,
    move = function()
      return { moontide.event("Taken", { n = 1 }), moontide.event("Taken", { n = 2 }, { aggregate_id = "b" }) }
    end,
    peek = function() return moontide.reject(json.encode(kept)) end } },
  moontide.saga "work" { id = function() return "all" end, starts = { "Asked" }, start = "beginning",
    on_error = "dead_letter", retry = { attempts = 1 }, on = { Asked = function(saga, event, ctx)
      local function see(value) ctx:emit("Seen", value) end
      local n = event.payload.n
      %s
    end } } }]]

-- Each passes every stored event to `see`.
local USES = {
  ["as a payload, under pairs and next, and in JSON"] = [[
    see(take(ctx)[1])
    see(copy(pairs(take(ctx)[1])))
    see(copy(next, take(ctx)[1]))
    see(json.decode(json.encode { "first", take(ctx) })[2][1])
    see(moontide.object(take(ctx)[1]))
    for _, e in ipairs(ctx:dispatch("stock", "a", "move")) do see(e) end]],
  ["under the functions for raw access and metatables"] = [[
    for _, holds in ipairs {
      function(e) return rawget(e, "position") > 0 end,
      function(e) -- every member but one follows another
        local count = 0
        for name in ("id aggregate_type aggregate_id type payload metadata revision sequence position"):gmatch "%S+" do
          count = count + (next(e, name) and 1 or 0)
        end
        return count == 8
      end,
      function(e) return getmetatable(e) == nil end,
      function(e) return setmetatable(e, nil).position > 0 end,
    } do
      local e = take(ctx)[1]
      see(assert(holds(e)) and e)
    end]],
  ["after a statement, and in a later call"] = [[
    if kept then see(kept) end
    local e = take(ctx)[1]
    ctx:execute "DELETE FROM places"
    see(e)
    kept = n < 4 and take(ctx)[1] ]],
  ["in a state"] = [[
    if saga.state.last then see(saga.state.last) end
    saga.state.last = n < 4 and take(ctx)[1] ]],
  ["in and after a ctx:try that is rolled back"] = [[
    local before, inside = take(ctx)[1], nil
    assert(not ctx:try(function() inside = before.position and take(ctx)[1] error "undo" end))
    see(assert(inside.position > before.position) and before)]],
  ["in a command, through an outer variable"] = [[
    kept = take(ctx)[1]
    see(json.decode((select(2, ctx:dispatch("stock", "a", "peek")))))]],
}

dialect.each(function(database)
  local rig

  after_each(function() rig:close() end)

  local function run(body, options)
    rig = kit.start(database, SCRIPT:format(body), options)
    rig.app.db:execute "CREATE TABLE places (id VARCHAR(40) PRIMARY KEY, n BIGINT)"
    rig:run()
    for n = 1, 4 do rig:append("s", "Asked", { n = n }) end
    rig:run()
    local seen, stored, failures = {}, {}, {}
    for i, row in ipairs(rig:query "SELECT payload FROM EVENT_CAPTURE_RECORDS ORDER BY global_position") do
      seen[i] = json.decode(row.payload)
    end
    for i, row in ipairs(rig:query "SELECT * FROM EVENT_STORE WHERE event_type = 'Taken' ORDER BY global_position") do
      stored[i] = { id = row.id, aggregate_type = "stock", aggregate_id = row.aggregate_id, type = "Taken",
        revision = 0, sequence = tonumber(row.sequence_no), position = tonumber(row.global_position),
        payload = json.decode(row.payload), metadata = json.decode(row.metadata) }
    end
    for i, row in ipairs(rig:query "SELECT failure_reason FROM CONSUMER_UNDELIVERED_MESSAGES") do
      failures[i] = row.failure_reason
    end
    return seen, stored, failures
  end

  local function sees_stored(body, options)
    local seen, stored, failures = run(body, options)
    assert.same({}, failures)
    assert.is_true(#stored >= 3)
    assert.same(stored, seen)
  end

  for name, body in pairs(USES) do
    it("a returned event equals the stored one " .. name, function() sees_stored(body) end)
  end

  if database.name ~= "sqlite" then return end

  it("a returned event is complete for a script that can bypass the sandbox", function()
    sees_stored("local e = take(ctx)[1] see(debug.getmetatable(e) == nil and e)", { grants = { "debug" } })
  end)

  for _, library in ipairs { 'require("cjson")', 'require("cjson.safe")', 'require("cjson").new()' } do
    it("a returned event is complete for " .. library, function()
      sees_stored(("see(json.decode(%s.encode { a = { take(ctx) } }).a[1][1])"):format(library))
    end)
  end

  it("cjson sees a handler's event, and still names the line of its own errors", function()
    local seen, _, failures = run [[local cjson, cycle = require "cjson", {}
      cycle[1], cycle[2] = cycle, cycle
      local text = cjson.encode(n < 4 and event or cycle)
      see { json.decode(text), event:copy() }]]
    assert.same(seen[3][2], seen[3][1])
    assert.matches("spec.lua:%d+: Cannot serialise, excessive nesting", failures[1])
  end)

  it("a returned event keeps the script's changes", function()
    local seen, stored = run [[
      local a, b, c = take(ctx)[1], take(ctx)[1], take(ctx)[1]
      a.id, a.note, a.position = nil, "mine", nil
      rawset(b, "position", "mine")
      table.clear(c)
      see { a, b, c }]]
    stored[1].id, stored[1].note, stored[1].position, stored[2].position = nil, "mine", nil, "mine"
    assert.same({ stored[1], stored[2], {} }, seen[1])
  end)

  it("a returned event is complete as metadata", function()
    local _, stored = run "take(ctx, { metadata = take(ctx)[1] })"
    assert.equal(stored[1].position, stored[2].metadata.position)
  end)

  it("an event that a failed call left in an outer variable has the position 0", function()
    local seen = run 'if n == 1 then kept = take(ctx)[1] error "undo" end take(ctx) see(kept)'
    assert.equal(0, seen[1].position)
  end)

  it("events = false returns true, and another type is refused", function()
    local seen, stored, failures = run 'see { take(ctx, { events = n == 4 and "no" }) }'
    assert.same({ { true }, { true }, { true } }, seen)
    assert.equal(3, #stored)
    assert.matches("events must be true or false, not a string", failures[1], 1, true)
  end)
end)
