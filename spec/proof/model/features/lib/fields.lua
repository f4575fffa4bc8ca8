--- Random field types and their values, from docs/reference/rules/events.md.
local moontide = require "moontide"
local kit = require "kit"

local fields = {}

local UUID = "0192f0c1-7b5a-7c3e-8a41-5d2f6e9b1c0"

--- `values` are canonical and ascending. `spellings` has other forms of some, and `wrong` has invalid values.
fields.SCALARS = {
  text = { lua = "t.text { max = 4, %s }", values = { "A", "a", "a%", "ab", "b", "éééé", "ê", "€1", "😀" },
    wrong = { 1, "abcde", "a\0" } },
  integer = { values = { -2 ^ 40, -1, 0, 9, 10, 2 ^ 52 }, wrong = { 1.5, "x", true } },
  double = { values = { -1e300, -0.1, 0, 2, 10.25 }, wrong = { "x", false } },
  decimal = { lua = "t.decimal(5, 2, { %s })", values = { "-10.00", "-0.05", "0.00", "1.50", "999.99" },
    spellings = { "-10", [4] = "1.5" }, wrong = { "1000", "1.234", "x" } },
  boolean = { values = { false, true }, wrong = { 2, "yes" } },
  date = { values = { "0001-01-01", "1969-12-31", "2024-02-29" }, wrong = { "2023-02-29", "2024-2-1", 5 } },
  time = { values = { "00:00:00", "08:00:00.5", "23:59:59.000001002" }, spellings = { [2] = "08:00:00.500" },
    wrong = { "24:00:00", "8:00", 8 } },
  timestamp = { wrong = { "2025-03-01", "2025-03-01T08:00:00" }, spellings = { [2] = "2025-03-01T09:00:00+01:00" },
    values = { "1969-12-31T23:59:59.500000Z", "2025-03-01T08:00:00.000000Z", "2025-03-01T08:00:00.000001002Z" } },
  uuid = { values = { UUID .. "7", UUID .. "a" }, spellings = { UUID:upper() .. "7" }, wrong = { UUID, 7 } },
  enum = { lua = 't.enum({ "closed", "open" }, { %s })', values = { "closed", "open" }, wrong = { "Open", 1 } },
  bytes = { values = { "AA==", "AAE=", "Zm9v", "+/8A/w==" }, wrong = { "AA", "A*==", "A===" } },
}

---@alias Field { kind: string, optional: boolean?, item: Field?, members: table<string, Field>? }

--- Some of these need another name as a column.
local NAMES = { "a", "present", "event_id", "xmin", "9th", "größe", "camelCase", ("long"):rep(15) }

---@param depth integer
---@param kind string?
---@return Field
function fields.draw(depth, kind)
  kind = kind or kit.pick(depth > 0 and kit.maybe { "list", "set", "record" } or kit.keys(fields.SCALARS))
  local field = { kind = kind, optional = kit.maybe(true, 0.4) }
  if kind == "record" then
    field.members = {}
    for _ = 1, 3 do field.members[kit.pick(NAMES)] = fields.draw(depth - 1) end
  elseif not fields.SCALARS[kind] then
    field.item = fields.draw(kind == "set" and 0 or depth - 1)
  end
  return field
end

---@param members table<string, Field>
---@return string
function fields.declare_all(members)
  return "{ " .. table.concat(kit.collect(kit.keys(members), function(name)
    return ("[%q] = %s"):format(name, fields.declare(members[name]))
  end), ", ") .. " }"
end

---@param field Field
---@return string
function fields.declare(field)
  local options, scalar = field.optional and "optional = true" or "", fields.SCALARS[field.kind]
  if scalar then return (scalar.lua or "t." .. field.kind .. " { %s }"):format(options) end
  local inner = field.item and fields.declare(field.item) or fields.declare_all(field.members)
  return ("t.%s(%s, { %s })"):format(field.kind, inner, options)
end

--- Returns a value and its canonical form.
---@param field Field
---@param visit fun(holder: table, key: string|integer, field: Field, path: string)? sees each inner value
---@param path string?
---@return any, any
function fields.value(field, visit, path)
  local scalar = fields.SCALARS[field.kind]
  if scalar then
    local i = math.random(#scalar.values)
    return scalar.spellings and kit.maybe(scalar.spellings[i]) or scalar.values[i], scalar.values[i]
  end
  local given, canonical = {}, {}
  for _, key in ipairs(field.members and kit.keys(field.members) or { unpack({ 1, 2, 3 }, 1, math.random(0, 3)) }) do
    local inner = field.item or field.members[key]
    local at = (field.item and "%s[%d]" or "%s.%s"):format(path or "payload", key)
    if inner.optional and kit.maybe(true, 0.3) then
      given[key], canonical[key] = kit.maybe(moontide.null, field.item and 1), field.item and moontide.null
    else
      given[key], canonical[key] = fields.value(inner, visit, at)
    end
    if field.kind == "set" and (canonical[key] == canonical[key - 1] or canonical[key] == canonical[key - 2]) then
      given[key], canonical[key] = nil, nil
      break
    end
    if visit then visit(given, key, inner, at) end
  end
  return given, canonical
end

--- Returns a payload with one mistake, and the path of that mistake.
---@param record Field
---@return table, string
function fields.wrong_value(record)
  local places = {}
  local payload = fields.value(record, function(...) places[#places + 1] = { ... } end)
  local holder, key, field, path = unpack(kit.pick(places))
  if not field.optional and kit.maybe(true, 0.2) then
    holder[key] = kit.maybe(moontide.null, type(key) == "number" and 1)
  elseif fields.SCALARS[field.kind] then
    holder[key] = kit.pick(fields.SCALARS[field.kind].wrong)
  elseif field.kind == "list" or kit.maybe(true, 0.3) then
    holder[key] = "x"
  elseif field.kind == "set" then
    holder[key] = { fields.value(field.item) }
  else
    holder[key] = fields.value(field)
    holder[key].undeclared = 1
  end
  return payload, path
end

--- A record with a member of each type.
---@return Field
function fields.record()
  local members = {}
  for _, kind in ipairs { "list", "set", "record", unpack(kit.keys(fields.SCALARS)) } do
    members["my_" .. kind] = fields.draw(3, kind)
  end
  return { kind = "record", members = members }
end

return fields
