--- A file of the application as tokens, with the queries that lint.lua and annotations_names.lua need.

---@class moontide.LintSource
---@field name string
---@field tokens string[] a string is the token '"'
---@field values table<integer, string> the values of strings
---@field lines integer[]
---@field ends table<integer, integer> the closing token of each bracket and block
---@field parents table<integer, integer> the bracket or block around each token
---@field functions table<integer, integer[]> the `function` tokens of each line
---@field own table<string, string> the locals that hold `moontide` ("") or one of its members
local Source = {}
Source.__index = Source

---@param words string
---@return table<string, true>
local function set_of(words)
  local set = {}
  for word in words:gmatch "%S+" do set[word] = true end
  return set
end

local OPENS, CLOSES = set_of "function if do repeat ( { [", set_of "end until ) } ]"
local NEEDS_VALUE = set_of "return in and or not if elseif while until local function = , ( { [ . : .. # + - * / % ^ \z
  == ~= < > <= >="

--- The value of a string that is the first argument of a call, and its index.
---@param at integer the token after the function's name
---@return string?, integer
function Source:argument(at)
  if self.tokens[at] == "(" and (self.tokens[at + 2] == "," or self.tokens[at + 2] == ")") then at = at + 1 end
  return self.values[at], at
end

--- The member of `moontide` that is named at a token, and the index after that name.
---@param at integer
---@return string?, integer
function Source:member(at)
  local tokens = self.tokens
  local own = tokens[at - 1] ~= "." and tokens[at - 1] ~= ":" and self.own[tokens[at]] or nil
  if own ~= "" then return own, at + 1 end
  return tokens[at + 1] == "." and tokens[at + 2] or nil, at + 3
end

--- The event type that `moontide.event` or `ctx:emit` gets at a token, and the index of its name.
---@param at integer
---@return string?, integer?
function Source:made_at(at)
  local member, after = self:member(at)
  if member == "event" then return self:argument(after) end
  if self.tokens[at] == ":" and self.tokens[at + 1] == "emit" then return self:argument(at + 2) end
end

--- Whether a name at this token begins a statement.
---@param at integer
---@return boolean
function Source:begins_statement(at)
  local around = self.tokens[self.parents[at]]
  return not NEEDS_VALUE[self.tokens[at - 1]] and around ~= "{" and around ~= "(" and around ~= "["
end

--- The named keys of a table constructor, each with its token and the first token of its value.
---@param open integer
---@return { name: string, at: integer, value: integer }[]
function Source:keys(open)
  local tokens, keys, at = self.tokens, {}, open + 1
  while at < self.ends[open] do
    local first = at == open + 1 or tokens[at - 1] == "," or tokens[at - 1] == ";"
    if first and tokens[at + 1] == "=" then
      keys[#keys + 1] = { name = tokens[at], at = at, value = at + 2 }
    elseif first and tokens[at] == "[" and self.values[at + 1] and tokens[at + 2] == "]" then
      keys[#keys + 1] = { name = self.values[at + 1], at = at, value = at + 4 }
    end
    at = (self.ends[at] or at) + 1
  end
  return keys
end

--- The `function` token of a function that begins on `line`. Its key tells it from others on that line.
---@param line integer
---@param key string
---@return integer?
function Source:function_at(line, key)
  local all, named = self.functions[line] or {}, {}
  for _, at in ipairs(all) do
    if self.tokens[at - 2] == key or self.values[at - 3] == key then named[#named + 1] = at end
  end
  return #all == 1 and all[1] or #named == 1 and named[1] or nil
end

---@param at integer a `function` token
---@return string[] names
---@return integer body
function Source:parameters(at)
  while self.tokens[at] ~= "(" do at = at + 1 end
  local names = { self.tokens[at - 2] == ":" and "self" or nil }
  for i = at + 1, self.ends[at] - 1, 2 do names[#names + 1] = self.tokens[i] end
  return names, self.ends[at] + 1
end

--- The tokens that name a function's parameter, up to the first local of that name.
---@param fn integer a `function` token
---@param index integer
---@return integer[]
function Source:uses(fn, index)
  local names, at = self:parameters(fn)
  local tokens, uses, name = self.tokens, {}, names[index]
  while name and at < self.ends[fn] do
    if tokens[at] == "function" and set_of(table.concat((self:parameters(at)), " "))[name] then
      at = self.ends[at]
    elseif tokens[at] == name and tokens[at - 1] ~= "." and tokens[at - 1] ~= ":" then
      local first = at
      while tokens[first - 1] == "," do first = first - 2 end
      if tokens[first - 1] == "local" or tokens[first - 1] == "for" then break end
      uses[#uses + 1] = at
    end
    at = at + 1
  end
  return uses
end

---@param self moontide.LintSource
---@param at integer a `local` token
local function note_own(self, at)
  local tokens = self.tokens
  if tokens[at + 2] ~= "=" then return end
  local own, after = self:member(at + 3)
  if tokens[at + 3] == "require" and self:argument(at + 4) == "moontide" then
    own, after = "", at + (tokens[at + 4] == "(" and 7 or 5)
    if tokens[after] == "." then own, after = tokens[after + 1], after + 2 end
  end
  local is_call = tokens[after] == "(" or tokens[after] == "{" or tokens[after] == '"' or tokens[after] == "."
  if own and not is_call then self.own[tokens[at + 1]] = own end
end

--- The file must compile.
---@param name string
---@param tokens string[]
---@param values table<integer, string>
---@param lines integer[]
---@return moontide.LintSource
return function(name, tokens, values, lines)
  local self = setmetatable({ name = name, tokens = tokens, values = values, lines = lines, ends = {}, parents = {},
    functions = {}, own = {} }, Source)
  local open
  for at, token in ipairs(tokens) do
    if CLOSES[token] and open then self.ends[open], open = at, self.parents[open] end
    self.parents[at] = open
    if OPENS[token] then open = at end
    if token == "local" then note_own(self, at) end
    if token == "function" then
      self.functions[lines[at]] = self.functions[lines[at]] or {}
      table.insert(self.functions[lines[at]], at)
    end
  end
  return self
end
