--- Finds the lines of a Lua file that have code, from its bytecode.
local core = require "moontide.core"
local util = require "jit.util"

--- A line with only `end`, `else` or closing brackets has the instructions that
-- the compiler adds, some of which can never run.
---@param text string
---@return boolean
local function only_closes(text)
  local rest = text:gsub("%-%-.*", ""):gsub("[%w_]+", { ["end"] = "", ["else"] = "" })
  return rest:find "^[%s)}%],;]*$" ~= nil
end

--- Inner functions come last, so a handler that is written on one line owns
-- that line, and loading its file does not count as running it.
---@param prototype any
---@param owners table<integer, integer>
local function collect(prototype, owners)
  local info = util.funcinfo(prototype)
  for pc = 1, info.bytecodes - 1 do owners[util.funcinfo(prototype, pc).currentline] = info.linedefined end
  for index = -1, -info.gcconsts, -1 do
    local constant = util.funck(prototype, index)
    if type(constant) == "proto" then collect(constant, owners) end
  end
end

--- Lists the lines in order. `defined` is the first line of the function that
-- the line belongs to. If the file does not compile, each line with text counts.
---@param path string
---@return { line: integer, defined: integer, hits?: integer }[]? lines nil if the file cannot be read
---@return string? problem
return function(path)
  local file, unreadable = io.open(path, "rb")
  if not file then return nil, unreadable end
  local good, source = pcall(core.normalize, file:read "*a", path)
  file:close()
  if not good then return nil, path .. " is not a text file" end
  local chunk, problem = loadstring(source, "@" .. path)
  local owners, lines, number = {}, {}, 0
  if chunk then collect(chunk, owners) end
  for text in (source .. "\n"):gmatch "(.-)\n" do
    number = number + 1
    if (owners[number] or not chunk) and not only_closes(text) then
      lines[#lines + 1] = { line = number, defined = owners[number] or 0 }
    end
  end
  return lines, problem
end
