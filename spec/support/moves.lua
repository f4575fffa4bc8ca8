-- An application whose listeners note each effect, for specs about handlers that move between consumers.
local application = require "spec.support.application"
local assert = require "luassert"

-- The projection makes all scripts releases of one application.
local SCRIPT = [[
local m = require "moontide"
local function by_place(e) return "p" .. e.position end
local function by_type(e) return e.type .. e.position end
local function by_three(e) return { "a" .. e.position, "b" .. e.position, "c" .. e.position } end
local function note(name, e, ctx)
  ctx:execute("INSERT INTO seen SELECT ?, ?, ?, count(*) FROM seen", name, ctx.key, e.position)
end
local function saga(name, types, spec)
  spec = spec or {}
  spec.id, spec.start, spec.starts, spec.on = spec.id or by_place, spec.start or "now", {}, {}
  for event_type in types:gmatch "%%S+" do
    if not (spec.associations and event_type == spec.associations.stream.events[1]) then
      table.insert(spec.starts, event_type)
    end
    spec.on[event_type] = function(s, e, ctx)
      note(name, e, ctx)
      if spec.associations then s:associate("stream", e.key) else s:complete() end
    end
  end
  return m.saga(name)(spec)
end
local function on(name, types, spec)
  spec = spec or {}
  local fails = spec.fails
  spec.start, spec.on, spec.fails = spec.start or "now", {}, nil
  for event_type in types:gmatch "%%S+" do
    spec.on[event_type] = function(e, ctx)
      if e.type == fails or ctx.key:sub(1, 1) == fails then error(m.permanent "down") end
      note(name, e, ctx)
    end
  end
  return m.listener(name)(spec)
end
return { m.projection "view" { topic = true, changes = "every",
  on = { V = function(s, e) s.at = e.position end } }, %s }
]]

---@class spec.Moves
---@field app table
local moves = {}
moves.__index = moves

---@param database table
---@return spec.Moves
function moves.new(database)
  local app = application.new { database = database, config = "partitions = 4, reload = { watch = false }" }
  app.db:execute "CREATE TABLE seen (who VARCHAR(20), stream VARCHAR(40), place BIGINT, turn BIGINT)"
  return setmetatable({ app = app }, moves)
end

---@param declarations string
function moves:write(declarations) self.app:write("handlers/c.lua", SCRIPT:format(declarations)) end

---Deploys the declarations, and returns the log.
---@param declarations string
---@param code? integer
---@return string
function moves:run(declarations, code)
  self:write(declarations)
  return self.app:expect(code or 0, "run", "--until-idle").err
end

---Deploys the declarations with --accept, and runs them.
---@param declarations string
function moves:accept(declarations)
  self:write(declarations)
  self.app:ok("deploy", "--accept")
  self:run(declarations)
end

---Appends eight events for each word, which is TYPE or TYPE:AGGREGATE.
---@param words string
function moves:append(words)
  local events = {}
  for event_type, aggregate in words:gmatch "(%u):?(%l*)" do
    for i = 1, 8 do
      events[#events + 1] = { type = event_type, aggregate_type = aggregate ~= "" and aggregate or "order",
        aggregate_id = aggregate .. i }
    end
  end
  self.app:append(events)
end

---@param declarations string
---@param words string
function moves:apply(declarations, words)
  self:run(declarations)
  self:append(words)
  self:run(declarations)
end

---Makes every removal of a handler decades old.
function moves:age()
  self.app.db:execute [[UPDATE MOONTIDE_STATE SET value = replace(value, '"removed_at":1', '"removed_at":')
    WHERE kind = 'missed-range']]
end

---@param name string
---@return integer
function moves:seen_by(name) return self.app:count(("seen WHERE who = '%s'"):format(name)) end

function moves:assert_once()
  assert.equal(self.app.db:value "SELECT global_position FROM EVENT_STORE ORDER BY 1",
    self.app.db:value "SELECT place FROM seen ORDER BY 1")
end

return moves
