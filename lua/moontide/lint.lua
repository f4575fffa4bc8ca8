--- Finds mistakes that would raise no error, from the declarations and the tokens of the application's files.
local _, native = ...
local declare = require "moontide.declare"
local near = require "moontide.lint_near"
local source_of = require "moontide.lint_source"
local take = require "moontide.declare_take"

local UNUSED = {
  reject = "the command is accepted; write return before it", event = "nothing is stored; return it",
  close = "the stream stays open; return it", permanent = "the handler goes on; write error(...) around it",
}
local HANDLERS = { on = "handlers", apply = "handlers", commands = "command_functions",
  deadlines = "deadline_functions" }
local HAS_STATE = { projection = true, saga = true, aggregate = true, decision = true }

---@class moontide.Lint
---@field sources table<string, moontide.LintSource>
---@field declared table<string, table<string, table>> by kind and name
---@field types table<string, table<string, true>> the known event types, with the members of their payloads
---@field found { file: string, line: integer, text: string }[]

---@param lint moontide.Lint
---@param file string
---@param line integer
---@param text string
local function warn(lint, file, line, text, ...)
  lint.found[#lint.found + 1] = { file = file, line = line, text = text:format(...) }
end

---@param fields? table[]
---@param names? table<string, true>
---@return table<string, true>
local function names_of(fields, names)
  names = names or {}
  for _, field in ipairs(fields or {}) do names[field.name] = true end
  return names
end

---@param lint moontide.Lint
local function find_types(lint)
  local function add(name)
    lint.types[name] = lint.types[name] or {}
    return lint.types[name]
  end
  for _, d in ipairs(declare.all()) do
    if d.kind == "event_type" then names_of(d.fields, add(d.name)) end
    for _, name in ipairs(d.command_functions and d.types or d.into or { d.emit }) do add(name) end
  end
  for _, source in pairs(lint.sources) do
    for at in ipairs(source.tokens) do
      local name, index = source:made_at(at)
      local members = name and add(name)
      if members and source.tokens[index + 1] == "," and source.tokens[index + 2] == "{"
        and not (lint.declared.event_type[name] or {}).fields then
        for _, key in ipairs(source:keys(index + 2)) do members[key.name] = true end
      end
    end
  end
  lint.types["*"] = nil
end

--- Also finds the aggregate whose prefix was left out.
---@param lint moontide.Lint
---@param name string
---@return string?
local function near_aggregate(lint, name)
  local known = lint.declared.aggregate
  for _, other in ipairs(known[name] and {} or take.sorted_keys(known)) do
    if other:sub(-#name - 1) == "." .. name then return other end
  end
  return near(name, known)
end

-- --- the rules of a file ---------------------------------------------------

---@param lint moontide.Lint
---@param source moontide.LintSource
---@param open integer
local function check_twice(lint, source, open)
  local seen = {}
  for _, key in ipairs(source:keys(open)) do
    if seen[key.name] then
      warn(lint, source.name, source.lines[key.at], '"%s" is given twice, so the one at line %d is lost; keep one',
        key.name, seen[key.name])
    end
    seen[key.name] = source.lines[key.at]
  end
end

--- A computed handler may be nil on purpose, so only a plain name counts.
---@param lint moontide.Lint
---@param source moontide.LintSource
---@param d table
---@param open integer the declaration's table
local function check_nil(lint, source, d, open)
  local tokens = source.tokens
  for _, option in ipairs(source:keys(open)) do
    local functions = tokens[option.value] == "{" and d[HANDLERS[option.name]]
    for _, key in ipairs(functions and source:keys(option.value) or {}) do
      local last = key.value
      while tokens[last + 1] == "." do last = last + 2 end
      if functions and not functions[key.name] and (tokens[last + 1] == "," or tokens[last + 1] == "}") then
        warn(lint, source.name, source.lines[key.at], '"%s" has no function for %s, because %s is nil; check that '
          .. "name, and define it before this table", d.name, key.name, table.concat(tokens, "", key.value, last))
      end
    end
  end
end

--- The argument after the one that starts at `at`, if it is a string and nothing else.
---@param source moontide.LintSource
---@param at integer
---@param close integer the parenthesis that ends the call
---@return string?
local function literal_after(source, at, close)
  while at < close and source.tokens[at] ~= "," do at = (source.ends[at] or at) + 1 end
  local alone = source.tokens[at + 2] == "," or at + 2 == close
  return at < close and alone and source.tokens[at + 1] == '"' and source.values[at + 1] or nil
end

---@param lint moontide.Lint
---@param source moontide.LintSource
---@param at integer the token `dispatch`
local function check_dispatch(lint, source, at)
  local name = source:argument(at + 1)
  local meant = name and not lint.declared.decision[name] and near_aggregate(lint, name)
  if meant then
    warn(lint, source.name, source.lines[at], 'there is no aggregate "%s"; did you mean "%s"?', name, meant)
  end
  local aggregate = name and lint.declared.aggregate[name]
  local command = aggregate and source.tokens[at + 3] == "," and literal_after(source, at + 4, source.ends[at + 1])
  if aggregate and command and not aggregate.command_functions[command] then
    warn(lint, source.name, source.lines[at], 'the aggregate "%s" has no command "%s", so this dispatch will fail',
      name, command)
  end
end

---@param lint moontide.Lint
---@param source moontide.LintSource
local function check_source(lint, source)
  local tokens = source.tokens
  for at, token in ipairs(tokens) do
    local member, after = source:member(at)
    local called = member and (tokens[after] == "(" or tokens[after] == '"' or tokens[after] == "{")
    if called and UNUSED[member] and source:begins_statement(at) then
      warn(lint, source.name, source.lines[at], "the result of moontide.%s is not used, so %s", member, UNUSED[member])
    elseif called and lint.declared[member] then
      local name, index = source:argument(after)
      local open = index + (tokens[index + 1] == ")" and 2 or 1)
      local d = name and tokens[open] == "{" and lint.declared[member][name]
      if d then check_nil(lint, source, d, open) end
    elseif token == "{" then
      check_twice(lint, source, at)
    elseif token == "dispatch" and tokens[at - 1] == ":" then
      check_dispatch(lint, source, at)
    end
  end
end

-- --- the rules of a declaration --------------------------------------------

---@param lint moontide.Lint
---@param fn? function
---@param key string
---@return moontide.LintSource?, integer?
local function locate(lint, fn, key)
  local file, line
  if fn then file, line = native.where(fn) end
  local source = lint.sources[file]
  local at = source and source:function_at(line, key)
  return at and source, at
end

--- Checks the members that a function reads from a parameter, or from its member `via`.
---@param lint moontide.Lint
---@param place { [1]: moontide.LintSource?, [2]: integer? }
---@param index integer
---@param via? string
---@param known table<string, true>
---@param owner string
local function check_members(lint, place, index, via, known, owner)
  local source, fn = place[1], place[2]
  if not source or not fn then return end
  for _, at in ipairs(source:uses(fn, index)) do
    local tokens, dot = source.tokens, at + (via and 3 or 1)
    local member = (not via or tokens[at + 2] == via) and tokens[dot] == "."
      and tokens[dot + 2] ~= "=" and tokens[dot + 1]
    local meant = member and near(member, known)
    if meant then
      warn(lint, source.name, source.lines[at], '%s has no "%s"; did you mean "%s"?', owner, member, meant)
    end
  end
end

--- Whether the assignment to a parameter gives it a default, or one of its own members.
---@param tokens string[]
---@param at integer
---@return boolean
local function keeps_state(tokens, at)
  local name, before = tokens[at], table.concat(tokens, " ", at - 4, at - 1)
  return tokens[at + 2] == name and (tokens[at + 3] == "or" or tokens[at + 3] == "." or tokens[at + 3] == "[")
    or before == ("if not %s then"):format(name) or before == name .. " == nil then"
end

---@param lint moontide.Lint
---@param d table
---@param source moontide.LintSource
---@param fn integer
local function check_state(lint, d, source, fn)
  local tokens, assigned = source.tokens, nil
  for _, at in ipairs(source:uses(fn, 1)) do
    if tokens[at + 1] == "=" and source:begins_statement(at) and not keeps_state(tokens, at) then
      assigned = assigned or at
    end
  end
  for at = assigned or math.huge, source.ends[fn] do
    if tokens[at] == "return" and tokens[at + 1] ~= "end" and d.kind ~= "saga" then return end
  end
  if assigned then
    warn(lint, source.name, source.lines[assigned], 'assigning to the parameter "%s" does not change the state; %s',
      tokens[assigned], d.kind == "saga" and "set the members of its state"
        or "set its members, or return the new table")
  end
end

---@param lint moontide.Lint
---@param d table
---@param name string
local function check_type(lint, d, name)
  local file, line = d.file, d.line
  local source, fn = locate(lint, d.handlers[name], name)
  if source and fn and source.name == file then line = source.lines[fn] end
  local meant = near(name, lint.types)
  -- A request and its reply often have similar names, and a handler may receive either.
  if meant and name == meant:gsub("e$", "") .. "ed" then meant = nil end
  if source and fn then
    for at = fn, source.ends[fn] do
      if source:made_at(at) == meant then meant = nil end
    end
  end
  if name ~= "*" and name:find "%*" then
    warn(lint, file, line, '"%s" is not a pattern, so its handler never runs; list the types, or use "*"', name)
  elseif meant and not d.handlers[meant] and not lint.declared.event_type[meant] then
    warn(lint, file, line, '"%s" has a handler for %s, which no script creates; did you mean %s?', d.name, name, meant)
  end
  if source and fn and HAS_STATE[d.kind] then check_state(lint, d, source, fn) end
  check_members(lint, { source, fn }, HAS_STATE[d.kind] and 2 or 1, "payload", lint.types[name] or {},
    "the payload of " .. name)
end

---@param lint moontide.Lint
---@param d table
local function check_key(lint, d)
  local members = {}
  for _, name in ipairs(d.types) do
    for member in pairs(lint.types[name] or {}) do members[member] = true end
  end
  local meant = d.key_field and near(d.key_field, members)
  if meant then
    warn(lint, d.file, d.line, 'no event of "%s" has a member "%s"; did you mean "%s"?', d.name, d.key_field, meant)
  end
  local owner = ('the payload of the events of "%s"'):format(d.name)
  check_members(lint, { locate(lint, d.declared_key, d.kind == "saga" and "id" or "key") }, 1, "payload", members,
    owner)
  for _, step in ipairs(d.steps or {}) do
    check_members(lint, { locate(lint, step.when, "when") }, 2, "payload", members, owner)
    check_members(lint, { locate(lint, step.forward.message, "message") }, 2, "payload", members, owner)
  end
  for _, name in ipairs(d.aggregates or {}) do
    meant = near_aggregate(lint, name)
    if name:find "%*" then
      warn(lint, d.file, d.line, 'aggregates: "%s" is not a pattern, so it selects nothing; list the aggregates', name)
    elseif meant and not take.contains(d.aggregates, meant) then
      warn(lint, d.file, d.line, 'aggregates: there is no aggregate "%s"; did you mean "%s"?', name, meant)
    end
  end
end

--- An empty key fails its message, and a form sends an untouched field as "".
---@param lint moontide.Lint
---@param source moontide.LintSource
---@param fn integer
---@param field table
local function check_blank(lint, source, fn, field)
  local made = {}
  for at = fn, source.ends[fn] do
    if source.values[at] == "" or source.tokens[at] == "#" or source.tokens[at] == "reject" then return end
    made[#made + 1] = source:made_at(at)
  end
  for _, d in ipairs(declare.all()) do
    for _, name in ipairs(d.key_field == field.name and (d.on_error or "halt") == "halt" and made or {}) do
      if d.handlers[name] then
        return warn(lint, source.name, source.lines[fn], 'the argument "%s" can be empty, which would halt "%s", whose '
          .. 'key it is; reject ""', field.name, d.name)
      end
    end
  end
end

---@param lint moontide.Lint
---@param d table
---@param command string
local function check_command(lint, d, command)
  local fields = d.command_args[command]
  local has_run = fields or d.by_tags or take.contains(d.internal or {}, command)
  local source, fn = locate(lint, d.command_functions[command], has_run and "run" or command)
  if not source or not fn then return end
  check_members(lint, { source, fn }, 2, nil, names_of(fields),
    ("the args of %s"):format(d.by_tags and d.name or command))
  for _, field in ipairs(native.strict and fields or {}) do
    if field.type == "text" then check_blank(lint, source, fn, field) end
  end
  for at = fn, source.ends[fn] do
    local name = source:made_at(at)
    local meant = name and not lint.declared.event_type[name] and near(name, d.handlers)
    if meant then
      warn(lint, source.name, source.lines[at], '"%s" has no apply for %s; did you mean %s?', d.name, name, meant)
    end
  end
end

--- The functions that follow a call get no event, so they read `saga.results`.
---@param lint moontide.Lint
---@param d table
local function check_calls(lint, d)
  local results, call = {}, nil
  for _, step in ipairs(d.steps) do results[step.name] = step.forward.call and true end
  for _, step in ipairs(d.steps) do
    local places = { { locate(lint, step.when, "when") }, { locate(lint, step.forward.message, "message") },
      { locate(lint, step.back and step.back.message, "message") } }
    for i, place in ipairs(places) do
      check_members(lint, place, 1, "results", results, ('saga.results of "%s"'):format(d.name))
      local source, fn = place[1], place[2]
      local first = call and i < 3 and source and fn and source:uses(fn, 2)[1]
      if source and first and source.tokens[first + 1] == "." then
        warn(lint, source.name, source.lines[first], '"%s" is nil after the call of step "%s"; read saga.results, or '
          .. "keep the value in saga.state", source.tokens[first], call)
      end
    end
    if step.forward.call and not step.when then
      call = step.name
    elseif #step.forward.succeeds > 0 then
      call = nil
    end
  end
end

--- Sources have no common order, so an event can overtake the start of its saga.
---@param lint moontide.Lint
---@param d table
local function check_overtaking(lint, d)
  local safe = { ["read-model.Retracted"] = true, ["read-model.Deleted"] = d.starts["read-model.Changed"] }
  local function add(types)
    for _, name in ipairs(types or {}) do safe[name] = true end
  end
  for _, association in ipairs(d.associations) do add(association.events) end
  for _, step in ipairs(d.steps) do
    add(step.forward.succeeds)
    add(step.fails)
    add(step.back and step.back.succeeds)
  end
  for _, name in ipairs(d.types) do
    if not d.starts[name] and not safe[name] then
      return warn(lint, d.file, d.line, '"%s" has several sources, so %s can arrive before its saga starts, and is '
        .. 'then ignored; set unknown = "error" to retry it, or unknown = "ignore" to accept that', d.name, name)
    end
  end
end

---@param files string[]
---@param tokens_of fun(file: string): string[], table<integer, string>, integer[]
---@return string[] warnings by file and line
return function(files, tokens_of)
  local lint = { sources = {}, declared = { event_type = {}, aggregate = {}, decision = {} }, types = {}, found = {} }
  for _, file in ipairs(files) do lint.sources[file] = source_of(file, tokens_of(file)) end
  for _, d in ipairs(declare.all()) do
    lint.declared[d.kind] = lint.declared[d.kind] or {}
    lint.declared[d.kind][d.name] = d
  end
  find_types(lint)
  for _, source in pairs(lint.sources) do check_source(lint, source) end
  for _, d in ipairs(declare.all()) do
    for _, name in ipairs(d.handlers and d.types or {}) do check_type(lint, d, name) end
    for _, command in ipairs(d.commands or {}) do check_command(lint, d, command) end
    if d.handlers and not d.commands then check_key(lint, d) end
    if d.kind == "saga" then check_calls(lint, d) end
    if d.kind == "saga" and #d.sources > 1 and not d.states_unknown then check_overtaking(lint, d) end
  end
  table.sort(lint.found, function(a, b)
    if a.file ~= b.file then return a.file < b.file end
    return a.line < b.line or a.line == b.line and a.text < b.text
  end)
  local warnings = {}
  for _, found in ipairs(lint.found) do
    local text = ("%s:%d: %s"):format(found.file, found.line, found.text)
    if text ~= warnings[#warnings] then warnings[#warnings + 1] = text end
  end
  return warnings
end
