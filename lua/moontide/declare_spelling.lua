--- Finds the tags of decisions whose text `strict` changes. See model/tags/tag_spelling.h.
local digest = require "moontide.declare_digest"
local each_field = require("moontide.declare_strict").each_field
local take = require "moontide.declare_take"

local spelling = {}

local PLAIN = { text = "1", integer = 1, double = 1, boolean = true, date = "2030-01-01", bytes = "AA==" }

--- Two spellings of one value. A number makes the value differ from those of other fields.
local SPELLED = {
  timestamp = { "2031-01-01T00:30:00.%d+01:00", "2030-12-31T23:30:00.%d0Z" },
  time = { "09:00:00.%d0", "09:00:00.%d" },
  uuid = { "AAAAAAAA-AAAA-4AAA-AAAA-%012d", "aaaaaaaa-aaaa-4aaa-aaaa-%012d" },
  decimal = { "0%d", "%d.0" },
}

---@alias moontide.Words table<string, table<string, boolean>> sets by name

---@param field? table
---@return string?
local function word_of(field)
  return field and SPELLED[field.type] and field.type .. (field.type == "decimal" and field.scale or "") or nil
end

---@param sets moontide.Words
---@param name string
---@param word? string
local function add(sets, name, word)
  sets[name] = sets[name] or {}
  if word then sets[name][word] = true end
end

---@param field table
---@param variant integer 1 or 2
---@param words table<string, string> receives the word of each spelled value
---@return any
local function sample(field, variant, words)
  if SPELLED[field.type] then
    local text = SPELLED[field.type][variant]:format(100 + #take.sorted_keys(words))
    words[text] = word_of(field)
    return text
  elseif not field.inner then
    return field.values and field.values[1] or PLAIN[field.type]
  end
  local value = {}
  for _, inner in ipairs(field.inner) do value[inner.name ~= "" and inner.name or 1] = sample(inner, variant, words) end
  return value
end

---@param d table a decision
---@param args table
---@return moontide.Words? values by tag; nil if the query fails
local function queried(d, args)
  local ran, items = pcall(d.query, args)
  local values = {}
  for _, item in ipairs(ran and items or {}) do
    for tag, value in pairs(item.tags) do add(values, tag, type(value) == "string" and value or nil) end
  end
  return ran and values or nil
end

--- Only running the query shows which arguments reach a tag. Any argument may reach a tag that the run leaves out.
---@param d table a decision
---@param tags table<string, any> those of its event types
---@param found moontide.Words by tag
---@param kinds moontide.Words by tag, the types that are compared by value
---@param inspect moontide.Inspect
local function add_queried(d, tags, found, kinds, inspect)
  local record, words = { inner = d.command_args.decide or {} }, {}
  local args = sample(record, 1, words)
  if next(words) == nil then return end
  local first, second = queried(d, args), queried(d, sample(record, 2, {}))
  local named = digest.words(inspect, d.own_query)
  for tag in pairs(tags) do
    add(found, tag, "other")
    if first and second and first[tag] and second[tag] then
      for value in pairs(first[tag]) do
        if not second[tag][value] then add(found, tag, words[value] or "derived") end
        if words[value] then add(kinds, tag, words[value]:match "%a+") end
      end
    elseif named[tag] or not (first and second) then
      for _, word in pairs(words) do add(found, tag, word) end
    end
  end
end

--- A handler may copy a declared value into an undeclared member, which then usually has its name.
---@param d table an event type
---@param tag string
---@param found moontide.Words by tag
---@param by_name moontide.Words
local function add_members(d, tag, found, by_name)
  for _, member in ipairs(d.tags[tag]) do
    add(found, tag, word_of(d.tag_fields[member]))
    for _, name in ipairs(d.tag_fields[member] and {} or { tag, member:match "[^.]*$" }) do
      for word in pairs(by_name[name] or {}) do add(found, tag, word) end
    end
  end
end

---@param d table an event type
---@param tag string
---@return boolean
function spelling.is_as_written(d, tag)
  for _, member in ipairs(d.tags[tag] or {}) do
    if not word_of(d.tag_fields[member]) then return true end
  end
  return false
end

---@param declarations table[] of all kinds
---@param event_types table<string, table>
---@param kinds moontide.Words receives the type of each argument that a query uses as a tag
---@param inspect moontide.Inspect
---@return table<string, string> spellings by tag
function spelling.find(declarations, event_types, kinds, inspect)
  local found, by_name, spellings = {}, {}, {}
  local function visit(field, name) add(by_name, name, word_of(field)) end
  for _, d in ipairs(declarations) do
    if d.kind == "event_type" then each_field(d.fields, visit) end
    for _, fields in pairs(d.command_args or {}) do each_field(fields, visit) end
    if d.kind == "decision" then
      local tags = {}
      for _, applied in pairs(event_types) do
        for tag in pairs((d.handlers[applied.name] or d.handlers["*"]) and applied.tags or {}) do
          add(tags, tag)
          add(found, tag)
        end
      end
      add_queried(d, tags, found, kinds, inspect)
    end
  end
  for tag, words in pairs(found) do
    local other, has_text = words.other, nil
    words.other = nil
    for _, d in pairs(event_types) do
      if d.tags[tag] then add_members(d, tag, found, by_name) end
      has_text = spelling.is_as_written(d, tag) or has_text
    end
    if next(words) then
      words.text, words.derived = has_text, has_text and words.derived
      spellings[tag] = ('" %s "'):format(table.concat(take.sorted_keys(words), " "))
    elseif other then
      spellings[tag] = '" other "' -- `apply` may compare a converted argument
    end
  end
  return spellings
end

return spelling
