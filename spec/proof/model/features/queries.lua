--- Conditions, orders and pages select the same read models as a search of the states (docs/reference/rules/http.md).
local fields = require "fields"
local kit = require "kit"

local SCRIPT = [[
return moontide.projection "things" { fields = $fields, on_error = "skip", retry = { attempts = 1 },
  on_change = "rebuild", on = { Set = function(_, event) return event.payload end } }]]
local TESTS = {
  ["="] = function(a, b) return a == b end, ["!="] = function(a, b) return a ~= b end,
  ["<"] = function(a, b) return a and a < b end, ["<="] = function(a, b) return a and a <= b end,
  [">"] = function(a, b) return a and a > b end, [">="] = function(a, b) return a and a >= b end,
}

-- A row has the index of each value, which sorts as the value does.
local kinds, members, rows, states, values = kit.keys(fields.SCALARS), {}, {}, {}, { key = {} }
for _, kind in ipairs(kinds) do
  values[kind], members[kind] = fields.SCALARS[kind].values, kit.maybe { kind = kind, optional = true }
end
for i = 1, 12 do values.key[i] = ("k%02d"):format(i) end
members.double = { kind = "double", optional = true }
kit.script(SCRIPT, { fields = fields.declare_all(members) })
local host = kit.start()

---@param changes number the share of the values that change
local function set_all(changes)
  for i, key in ipairs(values.key) do
    rows[i], states[key] = rows[i] or { key = i }, {}
    for _, kind in ipairs(kinds) do
      if kit.maybe(true, changes) then rows[i][kind] = kit.maybe(math.random(#values[kind]), 0.75) end
      states[key][kind] = values[kind][rows[i][kind]]
    end
    kit.append(key, "Set", states[key])
  end
  kit.run()
end

---@param name string
---@return string text, fun(index: integer?): boolean? test
local function condition(name)
  local list, operator = values[name], kit.pick(kit.keys(TESTS))
  local a, b, form = math.random(#list), math.random(#list), math.random(6)
  if form == 1 and name ~= "key" then
    operator = kit.pick { "=", "!=" }
    return name .. operator .. kit.pick { "", "null" }, TESTS[operator]
  elseif form == 2 then
    b = (name == "key" or kit.maybe(true)) and b or nil
    return ("%s in %s,%s"):format(name, tostring(list[a]), b and tostring(list[b]) or "null"),
      function(index) return index == a or index == b end
  elseif form <= 5 and name == "text" then
    local prefix = kit.maybe(list[a]) or list[a]:match "^.[\128-\191]*"
    return "text^=" .. prefix, function(index) return index and list[index]:sub(1, #prefix) == prefix end
  end
  return name .. operator .. tostring(list[a]), function(index) return TESTS[operator](index, a) end
end

local function query()
  local names, where, found = { "key", "text", "text", unpack(kinds) }, {}, { unpack(rows) }
  for i = 1, math.random(0, 2) do
    local name = kit.pick(names)
    local text, test = condition(name)
    where[i], found = text, kit.collect(found, function(row) return test(row[name]) and row end)
  end
  local order, sign = kit.pick(names), kit.pick { 1, -1 }
  local args = { projection = "things", where = where[1] and where, order = (sign < 0 and "-" or "") .. order }
  local expected, seen, last = {}, {}, -math.huge
  for _, row in ipairs(found) do expected[values.key[row.key]] = { states[values.key[row.key]] } end
  for _, model in ipairs(kit.list("read-models.list", "read_models", args)) do
    local index = rows[tonumber(model.key:sub(2))][order]
    local rank = index and sign * index or math.huge
    kit.same({ args, model.key, "is in order" }, true, rank >= last)
    last = rank
    kit.add(seen, model.key, model.state)
  end
  kit.same(args, expected, seen)
  args.count, args.limit = true, 1
  kit.same(args, #found, host:call("read-models.list", args).total)
end

set_all(1)
for _, kind in ipairs(kinds) do members[kind] = { kind = kind, optional = true } end
kit.script(SCRIPT, { fields = fields.declare_all(members) })
host:reload()
kit.run()
set_all(0.15)
for _, kind in ipairs(kinds) do
  for i, wrong in ipairs(fields.SCALARS[kind].wrong) do kit.append(kind .. i, "Set", { [kind] = wrong }) end
  if kind ~= "text" then
    kit.refused(kind, "call", "read-models.list", { projection = "things", where = { kind .. "=1x" } })
  end
end
kit.refused("colour", "call", "read-models.list", { projection = "things", order = "colour" })
kit.run()
for _ = 1, 120 do query() end
