--- Decides which event types and aggregates the editor accepts. Neither needs a declaration, so the names that the
-- scripts use count too. Accepting all of them would hide a misspelling as soon as it is saved.
local near = require "moontide.lint_near"

local BUILT_IN = { "read-model.Changed", "read-model.Deleted", "read-model.Retracted", "stream.Closed",
  "subject.Forgotten" }

--- For each name, the declarations and calls that use it.
---@alias moontide.NameUses table<string, table<any, true>>

---@param uses moontide.NameUses
---@param names? string[]
---@param user any
local function note(uses, names, user)
  for _, name in ipairs(names or {}) do
    uses[name] = uses[name] or {}
    uses[name][user] = true
  end
end

--- A reply is often named after its request, as Reserved is after Reserve.
---@param a string
---@param b string
---@return boolean
local function is_reply(a, b)
  return a == b:gsub("e$", "") .. "ed"
end

--- Returns the declared and the used names, except for those that are used once and resemble a certain name.
---@param declared table<string, true>
---@param uses moontide.NameUses
---@return table<string, true>
local function accept(declared, uses)
  local certain, accepted = {}, {}
  for name in pairs(declared) do certain[name], accepted[name] = true, true end
  for name, users in pairs(uses) do
    if next(users, (next(users))) ~= nil then certain[name] = true end
  end
  for name, users in pairs(uses) do
    local meant = near(name, certain)
    if not meant or (uses[meant] or {})[next(users)] or is_reply(name, meant) or is_reply(meant, name) then
      accepted[name] = true
    end
  end
  return accepted
end

--- Whether a consumer reads only streams whose aggregates list all of their event types.
---@param d table
---@param aggregates table<string, table>
---@return boolean
local function reads_listed_types(d, aggregates)
  if not d.aggregates or #d.sources > 1 or d.source ~= "event-store" then return false end
  for _, name in ipairs(d.aggregates) do
    if not aggregates[name] or aggregates[name].handlers["*"] then return false end
  end
  return true
end

---@class moontide.AcceptedNames
---@field types table<string, true>
---@field aggregates table<string, true>
---@field any_event boolean `moontide.event` may create other types
---@field any_emit boolean `emit` may create other types

---@param declarations table[]
---@param sources moontide.LintSource[]
---@return moontide.AcceptedNames
return function(declarations, sources)
  local aggregates, declared_aggregates, aggregate_uses = {}, {}, {}
  local declared_types, type_uses, possible = {}, {}, {}
  local declares_types, reads_all, computes = false, false, false
  for _, d in ipairs(declarations) do
    if d.kind == "aggregate" then aggregates[d.name], declared_aggregates[d.name] = d, true end
    if d.kind == "event_type" then declared_types[d.name], declares_types = true, true end
    for _, name in ipairs(d.into or {}) do declared_types[name] = true end
  end
  for _, name in ipairs(BUILT_IN) do declared_types[name] = true end

  for _, d in ipairs(declarations) do
    local types = d.types or { d.emit }
    note(type_uses, types, d)
    if not reads_listed_types(d, aggregates) then note(possible, types, d) end
    note(aggregate_uses, d.aggregates or { d.aggregate }, d)
    reads_all = reads_all or d.kind == "route" and #types == 0
  end
  for _, source in ipairs(sources) do
    for at, token in ipairs(source.tokens) do
      local name, index = source:made_at(at)
      note(type_uses, { name }, {})
      note(possible, { name }, source)
      -- The editor can know the value of a constant, which is not known here.
      computes = computes or token == ":" and index ~= nil and name == nil
    end
  end

  local types = accept(declared_types, type_uses)
  for name in pairs(types) do
    if name == "*" or not (declared_types[name] or possible[name]) then types[name] = nil end
  end
  local any_event = not declares_types or reads_all or type_uses["*"] ~= nil
  return { types = types, aggregates = accept(declared_aggregates, aggregate_uses), any_event = any_event,
    any_emit = any_event or computes }
end
