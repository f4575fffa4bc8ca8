--- The debugger's prompt. It runs in the stopped Lua state, which may be a
-- sandbox; host/front/kit/debugger_prompt.c provides `native`.
local _, native = ...

local HELP = [[
c, continue      run to the next breakpoint
n, next          run to the next line of this function
s, step          run to the next line, entering calls and handlers
f, finish        run until this function returns
l, locals        print the local variables and upvalues
p EXPRESSION     print a value; any other input runs as Lua and may assign variables
w, where         print the stack; `up` and `down` select a frame
list             print the source around the line
b [FILE:]LINE    set a breakpoint; `clear [FILE:]LINE` removes it
q, quit          run to the end without stopping again]]

local ALIASES = {
  c = "continue", n = "next", s = "step", f = "finish", q = "quit", l = "locals", w = "where", bt = "where",
  h = "help", ["?"] = "help",
}
local RESUMES = { continue = true, next = true, step = true, finish = true, quit = true }

---@class moontide.debugger.Frame
---@field depth integer
---@field file string
---@field line integer
---@field name? string

---@type moontide.debugger.Frame[]
local frames = native.frames()
local selected = 1

---@param text string
local function say(text)
  native.write(native.mask(text):gsub("[%z\1-\8\11-\31\127]", "?") .. "\n")
end

---@param value any
---@return string
local function shown(value)
  local good, text = pcall(native.show, value, native.mask)
  return good and text or ("<cannot be printed: %s>"):format(tostring(text))
end

---@param frame moontide.debugger.Frame
---@return string
local function place(frame)
  return ("%s:%d%s"):format(frame.file:gsub("^%./", ""), frame.line, frame.name and " in " .. frame.name or "")
end

---@param around integer the number of lines before and after the current one
local function list(around)
  local frame, number = frames[selected], 0
  for line in ((native.source(frame.file) or "") .. "\n"):gmatch "([^\n]-)\r?\n" do
    number = number + 1
    if math.abs(number - frame.line) <= around then
      say(("%s %4d  %s"):format(number == frame.line and ">" or " ", number, line))
    end
  end
end

--- The variables of the selected frame. A later local hides an earlier one,
-- and a local hides an upvalue.
---@return string[] names
---@return table<string, integer> slots
local function variables()
  local names, slots = {}, {}
  for _, direction in ipairs { 1, -1 } do
    local slot = direction
    local name = native.variable(frames[selected].depth, slot)
    while name do
      if name:find "^[%a_]" then
        if not slots[name] then names[#names + 1] = name end
        if slot > 0 or not slots[name] then slots[name] = slot end
      end
      slot = slot + direction
      name = native.variable(frames[selected].depth, slot)
    end
  end
  return names, slots
end

---@param good boolean
---@param ... any
local function say_results(good, ...)
  if not good then return say("error: " .. tostring((...))) end
  local parts = {}
  for i = 1, select("#", ...) do parts[i] = shown((select(i, ...))) end
  if #parts > 0 then say(table.concat(parts, "\t")) end
end

---@param text string
local function evaluate(text)
  local depth, slots = frames[selected].depth, select(2, variables())
  local environment = setmetatable({ print = not slots.print and function(...) say_results(true, ...) end or nil }, {
    __index = function(_, name)
      if slots[name] then return (select(2, native.variable(depth, slots[name]))) end
      return native.globals(depth)[name]
    end,
    __newindex = function(_, name, value)
      if not slots[name] then error(("there is no variable '%s' in this frame"):format(name), 0) end
      native.variable(depth, slots[name], value)
    end,
  })
  local chunk, problem = native.compile("return " .. text, environment)
  if not chunk then chunk, problem = native.compile(text, environment) end
  if not chunk then return say(("error: %s; `help` lists the commands"):format(problem)) end
  say_results(pcall(chunk))
end

---@param by integer
local function move(by)
  if not frames[selected + by] then return say "there is no further frame" end
  selected = selected + by
  say(place(frames[selected]))
  list(0)
end

---@param target string
---@param on boolean
local function set_break(target, on)
  local file, line = target:match "^(.-):?(%d+)$"
  file = file ~= "" and file or frames[selected].file
  if native.set_break(file, tonumber(line), on) then
    say(("breakpoint %s %s:%s"):format(on and "at" or "removed from", file, line))
  else
    say(on and "there is no file " .. file or ("there is no breakpoint at %s:%s"):format(file, line))
  end
end

local commands = {
  help = function() say(HELP) end,
  list = function() list(5) end,
  up = function() move(1) end,
  down = function() move(-1) end,
}

function commands.where()
  for index, frame in ipairs(frames) do say((index == selected and "> " or "  ") .. place(frame)) end
end

function commands.locals()
  local names, slots = variables()
  for _, name in ipairs(names) do
    local _, value = native.variable(frames[selected].depth, slots[name])
    -- Upvalues are often whole modules.
    local brief = slots[name] < 0 and type(value) == "table" and #shown(value) > 200
    say(("%s = %s"):format(name, brief and "{ ... }" or shown(value)))
  end
end

---@param line string
local function run(line)
  local word, target = line:match "^(%a+)%s+(%S*%d)$"
  if commands[line] then return commands[line]() end
  if word == "b" or word == "break" or word == "clear" then return set_break(target, word ~= "clear") end
  if line ~= "" then evaluate(line:match "^p%s+([^=].*)$" or line) end
end

--- Takes the error that is being raised, if any. Returns how to resume, and
-- the depth and line of the frame that `next` and `finish` refer to.
---@param ... any
---@return string? mode, integer? depth, integer? line
return function(...)
  if #frames == 0 then return end
  say("\nstopped at " .. place(frames[1]))
  if select("#", ...) > 0 then say("error: " .. (type((...)) == "string" and ... or shown(...))) end
  list(0)
  while true do
    native.write "(debug) "
    local line = native.read()
    if line == nil then say "quit" end
    line = (line or "quit"):match "^%s*(.-)%s*$"
    line = ALIASES[line] or line
    if RESUMES[line] then
      local frame = frames[(line == "next" or line == "finish") and selected or 1]
      return line, frame.depth, frame.line
    end
    run(line)
  end
end
