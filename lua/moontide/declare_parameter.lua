--- Finds how a function of the application uses one of its parameters, from the function's tokens.

---@class moontide.ParameterUse
---@field name? string nil if the function has no such parameter
---@field table? boolean it is named `args`, or a member of it is used
---@field tested? boolean it has another name, and is tested for truth or compared

---@param words string
---@return table<string, true>
local function set_of(words)
  local set = {}
  for word in words:gmatch "%S+" do set[word] = true end
  return set
end

local OPENS, CLOSES = set_of "function if do repeat ( { [", set_of "end until ) } ]"
local BEFORE_TEST, AFTER_TEST = set_of "not if elseif while until and == ~=", set_of "and or then == ~="
local MEMBER, INDEX, DECLARES = set_of ". :", set_of ". [", set_of "local for"
local OTHER_OPTIONS = set_of "query run" -- they may share a line and the parameters with the function
local CALL_DEPTH = 4 -- helpers are followed this far

--- The index of the token that closes the block or bracket around the token `at`.
---@param tokens string[]
---@param at integer
---@return integer
local function closer(tokens, at)
  local depth = 0
  for i = at, #tokens do
    depth = depth + (OPENS[tokens[i]] and 1 or CLOSES[tokens[i]] and -1 or 0)
    if depth < 0 then return i end
  end
  return #tokens
end

---@param tokens string[]
---@param wanted string
---@param at integer
---@return integer
local function find(tokens, wanted, at)
  while at < #tokens and tokens[at] ~= wanted do at = at + 1 end
  return at
end

--- The parameters of the function that starts at `at`, and the index of the first token of its body.
---@param tokens string[]
---@param at integer
---@return string[], integer
local function header(tokens, at)
  local open, close = find(tokens, "(", at), find(tokens, ")", at)
  local names = { tokens[open - 2] == ":" and "self" or nil }
  for i = open + 1, close - 1, 2 do names[#names + 1] = tokens[i] end
  return names, close + 1
end

--- If the token `at` declares another variable `name`, returns the index at which that variable's scope ends.
---@param tokens string[]
---@param at integer
---@param name string
---@return integer?
local function shadow_end(tokens, at, name)
  if tokens[at] == "function" then
    return set_of(table.concat((header(tokens, at)), " "))[name] and closer(tokens, at + 1) or nil
  end
  -- `local x = x or 1` continues the parameter.
  if tokens[at] ~= name or tokens[at + 2] == name and not INDEX[tokens[at + 3]] then return nil end
  while tokens[at - 1] == "," do at = at - 2 end
  if not DECLARES[tokens[at - 1]] then return nil end
  return closer(tokens, tokens[at - 1] == "for" and find(tokens, "do", at) + 1 or at)
end

--- If the token `at` is an argument of `helper(...)` or `module.helper(...)`, returns the helper and the position.
---@param inspect moontide.Inspect
---@param tokens string[]
---@param at integer
---@param upvalues table<string, any>
---@return any, integer
local function callee(inspect, tokens, at, upvalues)
  local depth, position = 0, 1
  while depth >= 0 and at > 1 do
    at = at - 1
    depth = depth + (CLOSES[tokens[at]] and 1 or OPENS[tokens[at]] and -1 or 0)
    if depth == 0 and tokens[at] == "," then position = position + 1 end
  end
  if tokens[at] ~= "(" then return nil, 0 end
  if not MEMBER[tokens[at - 2]] then return upvalues[tokens[at - 1]], position end
  local module = upvalues[tokens[at - 3]]
  return type(module) == "table" and rawget(inspect(module), tokens[at - 1]),
    position + (tokens[at - 2] == ":" and 1 or 0)
end

--- The bodies of the functions with these named parameters. The tokens are whole lines if those hold several functions.
---@param tokens string[]
---@param names string[]
---@return { first: integer, last: integer, varargs: boolean }[]
local function bodies(tokens, names)
  local found = {}
  for at, token in ipairs(tokens) do
    if token == "function" and not (tokens[at - 1] == "=" and OTHER_OPTIONS[tokens[at - 2]]) then
      local own, first = header(tokens, at)
      local varargs = own[#own] == "..."
      if table.concat(own, ",", 1, #own - (varargs and 1 or 0)) == table.concat(names, ",") then
        found[#found + 1] = { first = first, last = closer(tokens, first), varargs = varargs }
      end
    end
  end
  return found
end

---@param inspect moontide.Inspect
---@param fn function
---@param index integer
---@param depth? integer
---@return moontide.ParameterUse
local function use_of(inspect, fn, index, depth)
  local _, tokens, upvalues, _, names = inspect(fn)
  if not tokens then return { name = "..." } end
  local use, name, helper_tests = { name = names[index] }, names[index] or "...", false
  if name == "args" then return { name = name, table = true } end

  local function note(at)
    local before, after = tokens[at - 1], tokens[at + 1]
    if MEMBER[before] or after == "=" then return end
    if INDEX[after] then
      use.table = true
    elseif BEFORE_TEST[before] or AFTER_TEST[after] or before == "(" and BEFORE_TEST[tokens[at - 2]] then
      use.tested = true
    elseif (depth or 0) < CALL_DEPTH then
      local helper, position = callee(inspect, tokens, at, upvalues)
      local its = type(helper) == "function"
        and use_of(inspect, helper, position + math.max(0, index - #names - 1), (depth or 0) + 1) or {}
      helper_tests = helper_tests or its.tested == true
    end
  end

  for _, body in ipairs(bodies(tokens, names)) do
    if body.varargs then use.name = name end
    local at = body.first
    while at < body.last do
      local skip = shadow_end(tokens, at, name)
      if tokens[at] == name then
        if not skip then note(at) elseif tokens[at + 2] == name then note(at + 2) end -- `local x = x.member`
      end
      at = (skip or at) + 1
    end
  end
  -- A function that uses a member without a test needs the table, whatever its helpers accept.
  use.tested = use.tested or helper_tests and not use.table
  return use
end

return use_of
