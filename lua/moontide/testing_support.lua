--- Helpers that the parts of the testing kit share.
local moontide = require "moontide"
local strict = require "moontide.testing_strict"
local core = require "moontide.core"
local copy = require("moontide.testing_config").copy

--- The options of host:run.
---@type string[]
local RUN_OPTIONS = { "failures" }

-- The same with the tags of moontide.array and moontide.object, without which
-- an empty one would be told by nothing.
local function copy_tagged(value)
  if type(value) ~= "table" then return value end
  local result = {}
  for key, item in pairs(value) do result[key] = copy_tagged(item) end
  local tag = getmetatable(value)
  if tag == "moontide.array" then return moontide.array(result) end
  if tag == "moontide.object" then return moontide.object(result) end
  return result
end

--- Raises at the line of the spec: the first that is none of the kit's.
local function raise(message)
  for level = 2, 30 do
    local file, line = core.where(level)
    if file and not file:find "^moontide/" then error(("%s:%d: %s"):format(file, line, message), 0) end
  end
  error(message, 0)
end

--- What fn gives; what it raises is raised at the line of the spec.
local function at_spec(fn, ...)
  local good, result = pcall(fn, ...)
  if not good then raise((tostring(result):gsub("^moontide/[%w_/]+%.lua:%d+: ", ""))) end
  return result
end

-- Options are taken by their names; another one is a slip of the pen.
local function check_words(options, known, what)
  for key in pairs(options) do
    local found = false
    for _, word in ipairs(known) do found = found or key == word end
    if not found then
      raise(("%s: unknown option %s; expected one of: %s"):format(what, tostring(key), table.concat(known, ", ")))
    end
  end
  return options
end

local function encode(value, what)
  local good, text = pcall(moontide.json.encode, value)
  if not good then raise(("%s: %s"):format(what, tostring(text))) end
  return text
end

--- An event of the kit as the core takes it: payload and metadata as text.
local function flatten(event, aggregate_type, aggregate_id)
  if type(event) ~= "table" or type(event.type) ~= "string" then
    error("create events with moontide.event(type, payload)", 3)
  elseif getmetatable(event) == "moontide.job" then
    error("the options of jobs apply only to the typed events of a command; to emit one in a spec, use host:emit", 3)
  end
  local flat = {}
  for key, value in pairs(event) do
    if key ~= "payload" and key ~= "metadata" and key ~= "key" then flat[key] = value end
  end
  flat.aggregate_type = event.aggregate_type or aggregate_type
  flat.aggregate_id = event.aggregate_id or event.key or aggregate_id
  flat.payload = encode(event.payload == nil and moontide.object() or event.payload, "payload of " .. event.type)
  if event.metadata ~= nil then
    flat.metadata = encode(event.metadata, "metadata of " .. event.type)
  end
  return flat
end

local function answer(text)
  return copy(moontide.json.decode(text))
end

-- The folder of the application and of the scripts, from a declaration's file.
local function folders(file)
  local scripts, app = file:match "^(.*)/[^/]*$", "."
  if scripts == nil then return nil end
  local parent, last = scripts:match "^(.*)/([^/]+)$"
  if parent then app, scripts = parent, last end
  return app, scripts
end

-- `first` is the first event of the stream, which only moontide.by_first reads.
local function keys_of(declaration, event, first)
  if declaration.key == nil then return { event.key } end
  local results, keys, seen = { declaration.key(declaration.first_field and first or event) }, {}, {}
  if declaration.first_field and results[1] == nil then
    raise(('the stream begins with %s, whose payload has no "%s" to take the key from'):format((first or event).type,
      declaration.first_field))
  end
  for i = 1, table.maxn(results) do
    local list = type(results[i]) == "table" and results[i] or { results[i] }
    if next(list) ~= nil and table.maxn(list) == 0 then raise "the key function returned a table that is not a list" end
    for j = 1, table.maxn(list) do
      local key = list[j]
      if type(key) == "number" or type(key) == "cdata" then key = ("%d"):format(key) end
      if key ~= nil and key ~= moontide.null and not seen[key] then keys[#keys + 1], seen[key] = key, true end
    end
  end
  return keys
end

--- Returns a fresh payload, as the declaration's functions receive it.
---@param declaration table
---@param flat table
---@return any
local function payload_of(declaration, flat)
  local app, scripts = folders(declaration.file)
  return strict.payload(app or ".", not declaration.file:match "_spec%.lua$" and scripts or nil, flat)
end

-- What a handler or a key function sees of event number `i`.
local function event_of(declaration, flat, i)
  return {
    id = flat.id, type = flat.type, revision = flat.revision or 0, position = i, topic = declaration.source,
    key = flat.aggregate_id, aggregate_type = flat.aggregate_type, aggregate_id = flat.aggregate_id,
    sequence = i - 1, part = 1, occurred_at = flat.occurred_at, payload = payload_of(declaration, flat),
    metadata = flat.metadata and moontide.json.decode(flat.metadata),
  }
end

--- Returns, for each event, the first of the given events of its stream. The list is empty without by_first.
---@param declaration table
---@param flats table[]
---@return table[]
local function firsts_of(declaration, flats)
  local firsts, streams = {}, {}
  for i, flat in ipairs(declaration.first_field and flats or {}) do
    local stream = flat.aggregate_type .. "\0" .. flat.aggregate_id
    streams[stream] = streams[stream] or event_of(declaration, flat, i)
    firsts[i] = streams[stream]
  end
  return firsts
end

return {
  answer = answer, at_spec = at_spec, check_words = check_words, copy_tagged = copy_tagged, encode = encode,
  event_of = event_of, flatten = flatten, folders = folders, firsts_of = firsts_of, keys_of = keys_of, raise = raise,
  payload_of = payload_of, RUN_OPTIONS = RUN_OPTIONS,
}
