--- The digest of a function and of everything that it can read: other
-- functions, constants, tables, modules, settings and installed libraries. Of a
-- table that is used only as `t.name`, only that member counts, so an unrelated
-- edit of a module keeps the digest.
local name, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
assert(name)
local builtins = require "moontide.declare_builtins"

local concat, type = table.concat, type
local next = pairs {} -- the sandbox's own `next` is a slower wrapper

--- See fingerprint_compute_push_inspect in script/declare/fingerprint_compute.h.
---@alias moontide.Inspect fun(value: function|table): any, any, any, any, any

--- The text of a table or function. In a list, its pieces alternate with the tables and functions that it refers to.
---@alias moontide.DigestNode string|any[]

---@class moontide.DigestOptions
---@field file? string the script that has made the values of libraries
---@field anonymous? boolean leave out the names of locals and parameters
---@field budget? integer leave out each table that would exceed this total number of members
---@field words? table<string, true> receives the names and strings that the code and its values contain

--- Describes each table once, however many functions share it.
---@class moontide.Digests
---@field inspect moontide.Inspect
---@field library fun(value: any, file: string?): string? see script/declare/library_digest.h
---@field views table<table, table> see declare_builtins.lua
---@field module table
---@field is_declaration fun(value: any): boolean
---@field nodes table<table, moontide.DigestNode>
---@field names table<any, table<function, string>> the built-in functions, by root
---@field saw_module? boolean a digest has covered all of `moontide`, so earlier releases computed another one
local Digests = {}
Digests.__index = Digests

---@param value any
---@return boolean
local function is_object(value)
  return type(value) == "table" or type(value) == "function"
end

--- A text that is equal in every process. It gives only the type of an object.
---@param value any
---@return string
local function text_of(value)
  local kind = type(value)
  if kind == "string" then return #value .. ":" .. value end
  if kind == "number" then return ("%.17g"):format(value) end
  return is_object(value) and kind or kind .. tostring(value):gsub("0x%x+", "")
end

--- Appends a value to a node. `text` collects the node's next piece, and the result replaces it.
---@param node any[]
---@param text string[]
---@param value any
---@param library? string of a userdata
---@return string[]
local function add(node, text, value, library)
  text[#text + 1] = is_object(value) and "#" or text_of(value)
  text[#text + 1] = library
  if not is_object(value) then return text end
  node[#node + 1] = concat(text, " ")
  node[#node + 1] = value
  return { "" }
end

---@param value table
---@return table members, table? metatable
function Digests:open(value)
  local real, meta = self.inspect(value)
  local view = self.views[real]
  if view then return view, getmetatable(view) end
  return real, meta
end

---@param value table
---@param options moontide.DigestOptions
---@return moontide.DigestNode
function Digests:table_node(value, options)
  local real, meta = self:open(value)
  local entries, count, words, followed = {}, 0, options.words, nil
  for key, member in next, real do
    local entry, kind = text_of(key) .. "=" .. text_of(member), type(member)
    count = count + 1
    entries[count] = entry
    -- Keys that are objects have no stable order, so their members are not followed.
    if (kind == "table" or kind == "function" or kind == "userdata") and not is_object(key) then
      followed = followed or {}
      followed[entry] = member
    end
    if words and type(key) == "string" then words[key] = true end
    if words and kind == "string" then words[member] = true end
  end
  table.sort(entries)
  if real == self.module then self.saw_module = true end
  if count > 0 and not followed and not meta then
    self.nodes[value] = " ; " .. concat(entries, " ") .. " nilnil"
    return self.nodes[value]
  end
  -- A declaration gains members between two digests, and the text of a library's value depends on the file.
  local node, text, varies = {}, { " ;" }, self.is_declaration(value)
  for _, entry in ipairs(entries) do
    local member = followed and followed[entry]
    local library = type(member) == "userdata" and self.library(member, options.file) or nil
    text[#text + 1] = entry
    if library or is_object(member) then text = add(node, text, member, library) end
    varies = varies or library ~= nil
  end
  text = add(node, text, meta)
  node[#node + 1] = concat(text, " ")
  if not varies then self.nodes[value] = node end
  return node
end

--- Follows the `.name` tokens after tokens[at], without running a metamethod.
---@param value any
---@param tokens string[]
---@param at integer
---@return any
function Digests:member_at(value, tokens, at)
  while type(value) == "table" and tokens[at + 1] == "." do
    local member = rawget(self.inspect(value), tokens[at + 2])
    if member == nil and select(2, self:open(value)) then break end
    value, at = member, at + 2
  end
  return value
end

--- A function's text in which its variables are numbered. Nil if it loads a module, which only `code` covers.
---@param tokens string[]
---@param upvalues table<string, any>
---@return string?
local function without_names(tokens, upvalues)
  local numbers, count, texts, brackets, declares = {}, 0, {}, {}, false
  for at, token in ipairs(tokens) do
    local before, is_name = tokens[at - 1], token:find "^[%a_][%w_]*$"
    if token == "require" then return nil end
    local is_member = before == "." or before == ":" or brackets[#brackets] == "{" and tokens[at + 1] == "="
    -- A declaration lists its names with commas, after `local`, `for` or the parenthesis of a function.
    declares = is_name and token ~= "function" and (before == "local" or before == "for" or before == "," and declares
      or before == "(" and (tokens[at - 2] == "function" or tokens[at - 3] == "function")) or token == "," and declares
    if is_name and not is_member and not numbers[token] and (declares or upvalues[token] ~= nil) then
      count = count + 1
      numbers[token] = (declares and "$" or "^") .. count
    end
    if token == "{" or token == "(" then brackets[#brackets + 1] = token end
    if token == "}" or token == ")" then brackets[#brackets] = nil end
    texts[at] = text_of(not is_member and numbers[token] or token)
  end
  return concat(texts)
end

---@param value function
---@param options moontide.DigestOptions
---@param root function|table
---@return moontide.DigestNode
function Digests:function_node(value, options, root)
  local code, tokens, upvalues = self.inspect(value)
  if not code then return " ; " .. (self.library(value, options.file) or self:name_of(value, root) or "library") end
  local node, words = {}, options.words
  local text = { " ;", options.anonymous and without_names(tokens, upvalues) or code,
    (self.library(concat(tokens, " "), options.file)) }
  for at, token in ipairs(tokens) do
    if words then words[token:match "^[\"'](.*).$" or token] = true end
    if upvalues[token] ~= nil and tokens[at - 1] ~= "." and tokens[at - 1] ~= ":" then
      local member = self:member_at(upvalues[token], tokens, at)
      if words and type(member) == "string" then words[member] = true end
      text = add(node, text, member, type(member) == "userdata" and self.library(member, options.file) or nil)
    end
  end
  node[#node + 1] = concat(text, " ")
  return node
end

---@param names table<function, string>
---@param open fun(library: table): table
---@param library table
---@param prefix string
---@param depth integer
local function add_names(names, open, library, prefix, depth)
  for key, value in next, (open(library)) do
    if type(value) == "function" then
      local path = prefix .. text_of(key)
      if not names[value] or path < names[value] then names[value] = path end
    elseif type(value) == "table" and depth > 0 and key ~= "_G" then
      add_names(names, open, value, prefix .. text_of(key), depth - 1)
    end
  end
end

--- Names a function of a built-in library, which has no source to digest.
---@param value function
---@param root function|table
---@return string?
function Digests:name_of(value, root)
  if not self.names[root] then
    local names, later = {}, {}
    add_names(names, self.inspect, select(4, self.inspect(root)) or {}, "", 1)
    add_names(names, function(library) return (self:open(library)) end, self.module, "moontide", 1)
    -- A new alias must not rename a function.
    add_names(later, self.inspect, require "moontide", "moontide", 1)
    self.names[root] = setmetatable(names, { __index = later })
  end
  return self.names[root][value]
end

--- The number of a table's members, or nil if it exceeds `limit`.
---@param members table
---@param limit integer
---@return integer?
local function size_within(members, limit)
  local size = 0
  for _ in next, members do
    if size == limit then return nil end
    size = size + 1
  end
  return size
end

--- Tables and functions are numbered in the order of their first use. Each digest is stored, so its text never changes.
---@param root function|table
---@param options? moontide.DigestOptions
---@return string
function Digests:of(root, options)
  options = options or {}
  local queue, texts = { root }, { "#1" } ---@type any[], any[]
  local places, count, length = { [root] = 1 }, 1, 1
  local nodes, budget = self.nodes, options.budget
  for _, value in ipairs(queue) do
    local node = nodes[value]
    if budget and type(value) == "table" then
      local size = size_within(self:open(value), budget)
      if size then budget = budget - size else node = " ;" end
    end
    node = node or type(value) == "table" and self:table_node(value, options)
      or self:function_node(value, options, root)
    if type(node) == "table" then
      for at = 2, #node, 2 do
        local member = node[at]
        if not places[member] then
          count = count + 1
          queue[count], places[member] = member, count
        end
        texts[length + 1], texts[length + 2], length = node[at - 1], places[member], length + 2
      end
      node = node[#node]
    end
    length = length + 1
    texts[length] = node
  end
  return native.sha256(concat(texts)):sub(1, 32)
end

local digest = {}

--- The scripts must not run while the result is in use.
---@param inspect moontide.Inspect
---@param library? fun(value: any, file: string): string? omit it for a fingerprint, in which libraries do not count
---@param lacks? table<string, true> see builtins.EARLIER
---@return moontide.Digests
function digest.new(inspect, library, lacks)
  local views, module = builtins.views(inspect, lacks)
  return setmetatable({ inspect = inspect, library = library or function() end, views = views, module = module,
    is_declaration = require("moontide.declare").is, nodes = {}, names = {} }, Digests)
end

--- One instance for each earlier release, or none if those releases agree with all digests so far.
---@return moontide.Digests[]
function Digests:earlier()
  local list = {}
  for i, lacks in ipairs(self.saw_module and builtins.EARLIER or {}) do
    list[i] = digest.new(self.inspect, self.library, lacks)
  end
  return list
end

--- The names and strings that a function and its values contain.
---@param inspect moontide.Inspect
---@param root function
---@return table<string, true>
function digest.words(inspect, root)
  local words = {}
  digest.new(inspect):of(root, { words = words })
  return words
end

return digest
