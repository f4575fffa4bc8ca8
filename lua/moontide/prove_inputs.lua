--- Assigns the events of testing.prove to topics, and delivers them to a host.
local core = require "moontide.core"
local insert = require "moontide.testing_source"
local support = require "moontide.testing_support"

local inputs = {}

local STORE, CAPTURE = "event-store", "event-capture"

---@param topic string
---@return string? name
local function projection_of(topic)
  return topic:match "^read%-model:(.*)"
end

--- Finds a projection among the scripts beside the file of `reader`.
---@param reader table
---@param name string
---@return table
local function find_projection(reader, name)
  local folder = reader.file:match "^(.*)/[^/]*$"
  for path in core.files(folder):gmatch "%Z+" do
    local results = path:sub(#folder + 2):find "^[^./][^/]*%.lua$" and { dofile(path) } or {}
    for _, result in ipairs(results) do
      for _, d in ipairs(type(result) == "table" and (result.kind and { result } or result) or {}) do
        if d.kind == "projection" and d.name == name then return d end
      end
    end
  end
  error(("'%s' reads the projection '%s', which no script in %s declares"):format(reader.name, name, folder), 0)
end

--- Follows read model topics back to the topics that receive events. The list
-- holds their names, and maps each name to the projections that read it.
---@param declaration table
---@return table roots
local function find_roots(declaration)
  local roots, queue, seen = {}, { declaration }, {}
  for _, reader in ipairs(queue) do
    for _, topic in ipairs(reader.sources) do
      if not projection_of(topic) then
        if not roots[topic] then roots[#roots + 1], roots[topic] = topic, {} end
        table.insert(roots[topic], reader)
      elseif not seen[topic] then
        seen[topic] = true
        queue[#queue + 1] = find_projection(reader, projection_of(topic) --[[@as string]])
      end
    end
  end
  return roots
end

---@param declaration table
---@param flat table
---@param topics string[]
---@return string
local function choose_topic(declaration, flat, topics)
  local fitting = {}
  for _, topic in ipairs(topics) do
    if topic == flat.topic or not flat.topic and (#topics == 1 or (topic == STORE) == (flat.aggregate_type ~= "")) then
      fitting[#fitting + 1] = topic
    end
  end
  if #fitting == 1 then return fitting[1] end
  error(("the topic of %s is unclear; set the event's `topic` to one that reaches '%s': %s")
    :format(flat.type, declaration.name, table.concat(topics, ", ")), 0)
end

--- Sets the `topic` of each event. Returns the projections that read each
-- topic, and whether the events are messages of read model topics.
---@param declaration table
---@param flats table[]
---@return table<string, table[]> readers
---@return boolean messages
function inputs.assign(declaration, flats)
  local roots, messages = {}, 0
  for _, topic in ipairs(declaration.sources) do
    if projection_of(topic) then roots[#roots + 1], roots[topic] = topic, { declaration } end
  end
  for _, flat in ipairs(roots[1] and flats or {}) do
    if flat.type:find "^read%-model%." then messages = messages + 1 end
  end
  if messages > 0 and messages < #flats then
    error("prove takes either read model messages or the events that cause them, but not both", 0)
  elseif messages > 0 and declaration.retracts then
    error(("'%s' handles read-model.Retracted, so prove needs the events of its source"):format(declaration.name), 0)
  elseif messages == 0 then
    roots = find_roots(declaration)
  end
  for _, flat in ipairs(flats) do flat.topic = choose_topic(declaration, flat, roots) end
  return roots, messages > 0
end

--- Outside the event store, an event has a key instead of a stream.
---@param flat table
---@return table
local function keyed(flat)
  local event = {}
  for name, value in pairs(flat) do event[name] = value end
  event.key = flat.aggregate_id ~= "" and flat.aggregate_id or nil
  event.aggregate_type, event.aggregate_id = nil, nil
  return event
end

--- Writes events to their topics, in order.
---@param host table
---@param flats table[]
function inputs.write(host, flats)
  local run = {}
  for index, flat in ipairs(flats) do
    local event = flat.topic == STORE and flat or keyed(flat)
    if flat.topic ~= STORE and flat.topic ~= CAPTURE then
      event.aggregate_type, event.aggregate_id = flat.aggregate_type ~= "" and flat.aggregate_type or nil, event.key
    end
    run[#run + 1] = event
    if index == #flats or flats[index + 1].topic ~= flat.topic then
      if flat.topic == STORE then
        host.core:append(run)
      elseif flat.topic == CAPTURE then
        host.core:emit(run)
      else
        insert(host, flat.topic:match "^table:(.*)", run)
      end
      run = {}
    end
  end
end

--- Only a projection can write to its topic, so its messages go straight to
-- the reader.
---@param host table
---@param reader string
---@param flats table[]
function inputs.apply(host, reader, flats)
  for index, flat in ipairs(flats) do
    local message = keyed(flat)
    if not message.key then support.raise(("%s needs the key of its read model"):format(flat.type)) end
    message.position = index
    local failure = host.core:apply(reader, flat.topic, nil, 1, message)
    if failure then error(failure, 0) end
  end
end

return inputs
