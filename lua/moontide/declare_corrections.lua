--- Checks the `corrections` of an event type; see model/event_correction.h.
local _, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
local take = require "moontide.declare_take"

local fail, describe = take.fail, take.describe

local UUID = "^" .. ("%x"):rep(8) .. ("%-%x%x%x%x"):rep(4) .. ("%x"):rep(8) .. "$"

---@class moontide.Correction
---@field id string in lower case
---@field patch? string JSON; nil if the event is ignored
---@field paths string[] the members that it changes, with dots

local corrections = {}

---@param value any
---@return boolean
local function has_members(value)
  return type(value) == "table" and native.json_encode(value):sub(1, 2) == '{"'
end

---@param patch table
---@param prefix string
---@param paths string[]
---@return string[] paths
local function add_paths(patch, prefix, paths)
  for _, name in ipairs(take.sorted_keys(patch)) do
    if has_members(patch[name]) then
      add_paths(patch[name], prefix .. name .. ".", paths)
    else
      paths[#paths + 1] = prefix .. name
    end
  end
  return paths
end

--- Fails if a correction changes a member, something in it or something around it.
---@param d table
---@param member string
---@param reason string
function corrections.forbid(d, member, reason)
  for _, correction in ipairs(d.corrections) do
    for _, path in ipairs(correction.paths) do
      if (path .. "."):sub(1, #member + 1) == member .. "." or member:sub(1, #path + 1) == path .. "." then
        fail(d, 'corrections["%s"] changes "%s", which %s; use "ignore", and append a correct event', correction.id,
          member, reason)
      end
    end
  end
end

--- The part of a digest that covers corrections. It is empty without any, as in earlier releases.
---@param list moontide.Correction[]
---@param members? table<string, true> limits it to the patches of these top-level members
---@return string
function corrections.text(list, members)
  local texts = {}
  for _, correction in ipairs(list) do
    local counts = not members
    for _, path in ipairs(correction.paths) do
      counts = counts or members ~= nil and (members[path] or members[path:match "^[^.]*"])
    end
    if counts then texts[#texts + 1] = correction.id .. (correction.patch or "") end
  end
  return #texts > 0 and native.sha256(table.concat(texts)) or ""
end

---@param d table
---@param id any
---@param change any
---@return moontide.Correction
local function take_one(d, id, change)
  if type(id) ~= "string" or not id:match(UUID) then
    fail(d, "corrections: the key %s is not an event's id; `moontide events --json` shows the ids", take.show(id))
  end
  if change == "ignore" then return { id = id:lower(), paths = {} } end
  local good, json = pcall(native.json_encode, change)
  if type(change) == "table" and not good then fail(d, 'corrections["%s"] is not JSON: %s', id, json) end
  if not has_members(change) then
    fail(d, 'corrections["%s"] is %s; it must be "ignore" or the members to change, as in { amount = 20 }', id,
      describe(change))
  end
  return { id = id:lower(), patch = json, paths = add_paths(change, "", {}) }
end

--- Sets d.corrections, sorted by id. `personal` must have been taken.
---@param d table
---@param spec any
function corrections.take(d, spec)
  d.corrections = {}
  if spec == nil then return end
  if type(spec) ~= "table" then fail(d, "corrections is %s; it must be a table by event id", describe(spec)) end
  if d.typed then fail(d, "a typed event cannot have corrections, because it is not kept in the event store") end
  local seen = {}
  for id, change in pairs(spec) do
    local correction = take_one(d, id, change)
    if seen[correction.id] then fail(d, "corrections has the id %s twice", correction.id) end
    seen[correction.id], d.corrections[#d.corrections + 1] = true, correction
  end
  table.sort(d.corrections, function(a, b) return a.id < b.id end)
  for _, revision in ipairs(d.personal and { d.personal, unpack(d.personal.revisions) } or {}) do
    for _, member in ipairs(revision.erase) do
      corrections.forbid(d, member.path, "is personal, and an erasure cannot edit a script")
    end
  end
end

return corrections
