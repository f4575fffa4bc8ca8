-- A temporary folder for one spec. Closing it removes its files and stops the programs started in it.
local ffi = require "ffi"
local lfs = require "lfs"
local process = require "spec.support.process"

ffi.cdef [[
  char *mkdtemp(char *pattern);
  int chmod(const char *path, unsigned mode);
]]

local Folder = {}
Folder.__index = Folder

local folder = { class = Folder }

local working_folder = assert(lfs.currentdir())

--- program: the absolute path of the moontide under test.
folder.program = (function()
  local path = os.getenv "MOONTIDE"
  if path == nil or path == "" then path = "build/release/moontide" end
  return path:sub(1, 1) == "/" and path or working_folder .. "/" .. path
end)()

--- source(name): the path of a file of the project.
function folder.source(name)
  return working_folder .. "/" .. name
end

--- new(): a new folder. The harness keeps its own files next to it.
function folder.new()
  local pattern = (os.getenv "TMPDIR" or "/tmp") .. "/tmp.XXXXXX"
  local made = ffi.new("char[?]", #pattern + 1, pattern)
  assert(ffi.C.mkdtemp(made) ~= nil, "cannot make a temporary folder")
  local root = ffi.string(made)
  local self = setmetatable({ root = root, path = root .. "/app", runs = 0, started = {} }, Folder)
  assert(lfs.mkdir(self.path))
  return self
end

--- file(name): the absolute path of a name in the folder.
function Folder:file(name)
  return name:sub(1, 1) == "/" and name or self.path .. "/" .. name
end

local function make_parents(path)
  local parent = path:match "^(.+)/"
  if parent == nil or lfs.attributes(parent) then return end
  make_parents(parent)
  assert(lfs.mkdir(parent))
end

--- write(name, text): creates missing parent folders.
function Folder:write(name, text)
  local path = self:file(name)
  make_parents(path)
  process.write_file(path, text)
  return path
end

--- read(name): the file's text, nil when there is none.
function Folder:read(name)
  return process.read_file(self:file(name))
end

local function complete(self, command)
  self.runs = self.runs + 1
  command.scratch = ("%s/%d-"):format(self.root, self.runs)
  command.cwd = command.cwd or self.path
  return command
end

-- The arguments are the command's words, optionally followed by a table of fields for process.run.
local function command_of(first, ...)
  local words = { ... }
  local command = type(words[#words]) == "table" and words[#words] or nil
  local result = {}
  for key, value in pairs(command or {}) do result[key] = value end
  if command then words[#words] = nil end
  result[1] = first
  for i, word in ipairs(words) do result[i + 1] = word end
  return result
end

--- exec(program, ...): any program, in the folder. See process.run.
function Folder:exec(program, ...)
  return process.run(complete(self, command_of(program, ...)))
end

--- moontide(...): the program under test, in the folder.
function Folder:moontide(...)
  return self:exec(folder.program, ...)
end

--- launch(program, ...): starts any program in the background. It is stopped when the folder closes.
function Folder:launch(program, ...)
  local command = complete(self, command_of(program, ...))
  command.is_host = program == folder.program or nil
  local started = process.start(command)
  self.started[#self.started + 1] = started
  return started
end

--- start(...): the program under test in the background.
function Folder:start(...)
  return self:launch(folder.program, ...)
end

--- shell(text[, cwd]): a line of shell for what only a shell can do. MOONTIDE
-- is the program under test.
function Folder:shell(text, cwd, variables)
  local env = { MOONTIDE = folder.program }
  for name, value in pairs(variables or {}) do env[name] = value end
  return process.run(complete(self, { "sh", "-c", text, cwd = cwd, env = env }))
end

--- on_close(fn): fn runs before the folder is removed, in reverse order of registration.
function Folder:on_close(fn)
  self.closers = self.closers or {}
  table.insert(self.closers, 1, fn)
end

-- Kills the processes that still run in the folder, such as the workers of a killed supervisor.
local function kill_orphans(root)
  for pid in lfs.dir "/proc" do
    local cwd = pid:find "^%d+$" and lfs.symlinkattributes(("/proc/%s/cwd"):format(pid), "target")
    if cwd and (cwd .. "/"):sub(1, #root + 1) == root .. "/" then process.signal(tonumber(pid), "KILL") end
  end
end

local function remove(path)
  if lfs.symlinkattributes(path, "mode") == "directory" then
    ffi.C.chmod(path, tonumber("700", 8))
    for name in lfs.dir(path) do
      if name ~= "." and name ~= ".." then remove(path .. "/" .. name) end
    end
  end
  os.remove(path)
end

function Folder:close()
  for _, started in ipairs(self.started) do started:stop() end
  for _, fn in ipairs(self.closers or {}) do fn() end
  if #self.started > 0 then kill_orphans(self.root) end
  remove(self.root)
end

return folder
