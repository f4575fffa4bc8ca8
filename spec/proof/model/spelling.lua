--- Lets a test host append and emit JSON in other spellings, and checks that the stored bytes stay the same.
-- It has its own random numbers, so that a spelling does not change the history of a model.
local moontide = require "moontide"

local json, spelling = moontide.json, {}

local SPACES = { "", "", " ", "  ", "\t", "\n", "\r\n" }
local NUMBERS = { "%d", "%d.0", "%de0", "%d.00E+0", "%d0E-1" }
local CHARACTER = "[^\128-\191][\128-\191]*"

local random, allowed, styles = 1, {}, {}
local written = {} -- the payload and metadata of each appended event, by its stream and sequence number
local sent = {} -- the events with an id, by their content, because a repeat must have the same bytes

---@param count integer
---@return integer
local function draw(count)
  random = random * 48271 % 2147483647
  return random % count + 1
end

--- Selects the spellings of the next documents.
---@param choice string a seed, and any of the styles `space`, `order`, `escapes` and `numbers`
function spelling.choose(choice)
  random, allowed = choice:match "^%d+" % 2147483646 + 1, {}
  for style in choice:gmatch "%a+" do allowed[style] = true end
end
spelling.choose(os.getenv "MODEL_SPELLING" or "0")

---@param character string
---@return string
local function escaped(character)
  local code = #character == 1 and character:byte() or character:byte() % 2 ^ (7 - #character)
  for i = 2, #character do code = code * 64 + character:byte(i) % 64 end
  if character == "/" and draw(2) == 1 then return "\\/" end
  local unit = draw(2) == 1 and "\\u%04x" or "\\u%04X"
  if code < 0x10000 then return unit:format(code) end
  return (unit .. unit):format(0xD7C0 + math.floor(code / 1024), 0xDC00 + code % 1024)
end

--- Escapes no more characters than necessary, all of them, or a random third.
---@param text string
---@return string
local function quoted(text)
  local every = styles.escapes and ({ false, 1, 3 })[draw(3)]
  if not every then return json.encode(text) end
  return '"' .. text:gsub(CHARACTER, function(character)
    return draw(every) == 1 and escaped(character) or json.encode(character):sub(2, -2)
  end) .. '"'
end

---@param text string
---@return string
local function spaced(text) return styles.space and SPACES[draw(#SPACES)] .. text .. SPACES[draw(#SPACES)] or text end

---@param value any as json.decode returns it
---@return string
local function write(value)
  if type(value) == "string" then return quoted(value) end
  if styles.numbers and type(value) == "number" and value % 1 == 0 and math.abs(value) < 1e14 then
    return (NUMBERS[draw(#NUMBERS)]:format(value):gsub("^00", "0"))
  end
  if type(value) ~= "table" or value == moontide.null then return json.encode(value) end
  local parts, names = {}, {}
  if getmetatable(value) == "moontide.array" or value[1] ~= nil then
    for i, item in ipairs(value) do parts[i] = spaced(write(item)) end
    return "[" .. table.concat(parts, ",") .. spaced "" .. "]"
  end
  for name in pairs(value) do names[#names + 1] = name end
  table.sort(names)
  for i, name in ipairs(names) do
    table.insert(parts, styles.order and draw(i) or i, spaced(quoted(name)) .. ":" .. spaced(write(value[name])))
  end
  return "{" .. table.concat(parts, ",") .. spaced "" .. "}"
end

--- Encodes a value with a random half of the chosen styles.
---@param value any
---@return string
function spelling.write(value)
  for _, style in ipairs { "space", "order", "escapes", "numbers" } do
    styles[style] = draw(2) == 1 and allowed[style]
  end
  return spaced(write(json.decode(json.encode(value))))
end

--- The methods of the kit encode tables themselves, but its core takes JSON text.
---@param event table
---@param members table
---@return table
local function raw(event, members)
  for name, value in pairs(event) do members[name] = value end
  members.payload = spelling.write(members.payload or {})
  members.metadata = members.metadata and spelling.write(members.metadata)
  return members
end

---@param aggregate string
---@param id string
---@param sequence integer
---@return string
local function place(aggregate, id, sequence) return json.encode { aggregate, id, sequence } end

--- Replaces the methods `append` and `emit` of a test host.
---@param host table
---@return table host
function spelling.install(host)
  function host.append(_, aggregate, id, events)
    local list = {}
    for i, event in ipairs(events) do
      local content = json.encode(event)
      list[i] = sent[content] or raw(event, {})
      sent[content] = event.id and list[i]
      list[i].aggregate_type, list[i].aggregate_id = aggregate, id
    end
    local results = host.core:append(list)
    for i, result in ipairs(results) do
      if not result.repeated then written[place(aggregate, id, result.sequence)] = list[i] end
    end
    return results
  end
  function host.emit(_, event_type, payload, options)
    return host.core:emit({ raw(options or {}, { type = event_type, payload = payload }) })[1]
  end
  return host
end

--- Returns the stored events that no longer have the bytes with which they were appended.
---@param host table
---@param tables string[]? default EVENT_STORE
---@return { aggregate: string, id: string, text: string }[]
function spelling.changes(host, tables)
  local changes, read = moontide.array(), "SELECT aggregate_type, aggregate_id, sequence_no, payload, metadata FROM "
  for _, row in ipairs(host:query(read .. table.concat(tables or { "EVENT_STORE" }, " UNION ALL " .. read))) do
    local event = written[place(row.aggregate_type, row.aggregate_id, row.sequence_no)]
    if event and (event.payload ~= row.payload or event.metadata ~= row.metadata) then
      changes[#changes + 1] = { aggregate = row.aggregate_type, id = row.aggregate_id, text = ("appended %s, stored %s")
        :format(json.encode { event.payload, event.metadata }, json.encode { row.payload, row.metadata }) }
    end
  end
  return changes
end

return spelling
