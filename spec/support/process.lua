-- Starts programs for specs. Every argument is quoted, each run has a time limit, and the environment contains only
-- the requested variables.
local ffi = require "ffi"
local spawn = require "spec.support.spawn" -- also declares poll and kill

ffi.cdef [[
  struct moontide_spec_timespec { long tv_sec; long tv_nsec; };
  int clock_gettime(int clock, struct moontide_spec_timespec *time);
]]

local process = {}

local SIGNALS = { HUP = 1, INT = 2, QUIT = 3, KILL = 9, USR1 = 10, USR2 = 12, TERM = 15, CONT = 18, STOP = 19 }
local CLOCK_MONOTONIC = 1
local PAUSE_MS = 5         -- initial interval between checks of a condition
local LONGEST_PAUSE_MS = 100
local RUN_LIMIT = 300 -- seconds
local BACKGROUND_LIMIT = 900 -- seconds; a spec should stop its background programs sooner
local AFTER_EXIT = 5 -- seconds for the last output of a host to arrive
local LEAST_WAIT = 120 -- seconds; a busy machine may delay a process for long

-- The variables that every program inherits. All others must be passed explicitly.
local KEPT = { "PATH", "HOME", "TMPDIR", "ASAN_OPTIONS", "UBSAN_OPTIONS", "LSAN_OPTIONS", "SPEC_STATEMENTS",
  "MOONTIDE_JDBC_OWNER", "MOONTIDE_H2_JAR", "MOONTIDE_HSQLDB_JAR", "LD_PRELOAD", "SPEC_CLOCK" }

-- The first tier of scripts/test must not depend on the machine's speed.
local function refuse_in_first_tier(action)
  if os.getenv "SPEC_CLOCK" then error(("a spec that %s needs the tag #wide"):format(action), 3) end
end

-- The background hosts whose exit the spec has neither caused nor seen.
local hosts = {}

-- One of those hosts, if all of them have exited.
local function lost_host()
  for host in pairs(hosts) do
    if host:code() == nil then return nil end
  end
  return (next(hosts))
end

--- quote(word): the word as the shell reads it back, unchanged.
function process.quote(word)
  word = tostring(word)
  assert(not word:find("\0", 1, true), "a NUL byte cannot be part of a command")
  return "'" .. word:gsub("'", "'\\''") .. "'"
end

function process.read_file(path)
  local file = io.open(path, "rb")
  if file == nil then return nil end
  local text = file:read "*a"
  file:close()
  return text
end

function process.write_file(path, text)
  local file = assert(io.open(path, "wb"))
  assert(file:write(text))
  assert(file:close())
end

--- now(): seconds on a clock that only goes forward.
function process.now()
  refuse_in_first_tier "measures time"
  local time = ffi.new "struct moontide_spec_timespec"
  ffi.C.clock_gettime(CLOCK_MONOTONIC, time)
  return tonumber(time.tv_sec) + tonumber(time.tv_nsec) / 1e9
end

--- wait_until(condition, seconds, what): polls until the condition holds and returns its value. After the deadline it
--- raises with `what`: a text, or a function that returns the evidence. The deadline only ends specs that hang, so it
--- is at least LEAST_WAIT. Most conditions start a program, so the interval grows over time to leave the CPU to the
--- awaited work. It also raises soon after `worker` has exited, or else the last of the spec's hosts.
function process.wait_until(condition, seconds, what, worker)
  refuse_in_first_tier "waits"
  local start, last_alive = process.now(), 0
  seconds = math.max(seconds, LEAST_WAIT)
  while true do
    local waited, watched = process.now() - start, worker or lost_host()
    local exited = watched and watched:code() and watched
    local value = condition()
    if value then return value end
    if not exited then last_alive = waited end
    if waited > math.min(seconds, last_alive + AFTER_EXIT) then
      if type(what) == "function" then what = what() end
      local cause = exited and ("\n%s exited with status %d\n%s"):format(exited.words, exited:code(), exited:err())
      error(("waited %d seconds in vain for %s%s"):format(waited, what or "a condition", cause or ""), 2)
    end
    ffi.C.poll(nil, 0, math.max(PAUSE_MS, math.min(LONGEST_PAUSE_MS, waited * 1000 / 8)))
  end
end

--- pause(ms): sleeps, for example for a random time before a kill. To wait for an event, use wait_until.
function process.pause(ms)
  refuse_in_first_tier "sleeps"
  ffi.C.poll(nil, 0, math.floor(ms))
end

local function environment(env)
  local words, seen = {}, {}
  for name, value in pairs(env or {}) do
    seen[name] = true
    if value ~= false then words[#words + 1] = name .. "=" .. tostring(value) end
  end
  for _, name in ipairs(KEPT) do
    local value = os.getenv(name)
    if value and not seen[name] then words[#words + 1] = name .. "=" .. value end
  end
  return words
end

local function words_of(command)
  local words = {}
  for i, word in ipairs(command) do words[i] = process.quote(word) end
  assert(#words > 0, "a command has at least one word")
  return table.concat(words, " ")
end

-- stdin: text, or { file = PATH }; the default is empty input.
local function input_path(command, scratch)
  local stdin = command.stdin
  if stdin == nil then return "/dev/null" end
  if type(stdin) == "table" then return stdin.file end
  process.write_file(scratch .. "in", stdin)
  return scratch .. "in"
end

-- A shell is needed for `before` and `pipe`, and to search another PATH than ours.
local function arguments(command)
  local words = {}
  if command.before or command.pipe or (command.env or {}).PATH then
    words = { "sh", "-c", ('%s\n%s "$@"'):format(command.before or ":", command.pipe and "cat |" or "exec"), "sh" }
  end
  for _, word in ipairs(command) do
    words[#words + 1] = tostring(word)
    assert(not words[#words]:find("\0", 1, true), "a NUL byte cannot be part of a command")
  end
  return words
end

--- run(command): runs to the end; gives { code, out, err }. Fields beside the
-- words: `scratch` (prefix of files for the streams), `cwd`, `env` (false
-- removes a variable), `stdin`, `pipe` (standard input is a pipe), `stdout`
-- (a path instead of out), `before` (shell code run first, such as a
-- ulimit), `timeout` (seconds; passing it is an error).
function process.run(command)
  if words_of(command):find "%f[%w]sleep %d" then refuse_in_first_tier "sleeps" end
  local scratch = assert(command.scratch, "scratch is missing")
  local out, err = command.stdout or scratch .. "out", scratch .. "err"
  local code, problem = spawn { words = arguments(command), env = environment(command.env), cwd = command.cwd or ".",
    stdin = input_path(command, scratch), stdout = out, stderr = err, seconds = command.timeout or RUN_LIMIT }
  local result = {
    code = code,
    out = command.stdout and "" or process.read_file(out) or "",
    err = problem or process.read_file(err) or "",
  }
  if result.err:find "starts a supervisor needs the tag" then refuse_in_first_tier "starts a supervisor" end
  if code == nil then
    error(("did not end within %d seconds: %s\n%s%s"):format(command.timeout or RUN_LIMIT, words_of(command),
      result.out, result.err), 2)
  end
  return result
end

--- signal(pid, name): false when there is no such process.
function process.signal(pid, name)
  return ffi.C.kill(pid, (assert(SIGNALS[name], "no such signal"))) == 0
end

--- cpu(pid[, with_dead]): the process's CPU time in seconds, optionally with that of its reaped children. 0 if it is
--- gone.
function process.cpu(pid, with_dead)
  local fields, ticks = {}, 0
  local stat = process.read_file(("/proc/%d/stat"):format(pid)) or ""
  for field in (stat:match "%) (.*)" or ""):gmatch "%S+" do fields[#fields + 1] = field end
  for i = 12, with_dead and 15 or 13 do ticks = ticks + (tonumber(fields[i]) or 0) end
  return ticks / 100
end

-- The number in a file, once its line is complete.
local function number_in(path)
  return tonumber((process.read_file(path) or ""):match "^(%d+)\n")
end

local Started = {}
Started.__index = Started

--- start(command): starts in the background; the fields are those of run, and `is_host`.
-- Gives an object with the pid.
function process.start(command)
  refuse_in_first_tier "starts a background process"
  local scratch = assert(command.scratch, "scratch is missing")
  local self = setmetatable({ scratch = scratch, words = words_of(command) }, Started)
  -- The inner shell writes its own pid and becomes the program.
  local inner = 'echo $$ >"$0.pid" && exec "$@"'
  local line = ("cd %s && { %s\n ( env -i %s timeout --foreground -k 5 %d sh -c %s %s %s; echo $? >%s )"
    .. " <%s >%s 2>%s & }"):format(
    process.quote(command.cwd or "."), command.before or ":",
    words_of(environment(command.env)), command.timeout or BACKGROUND_LIMIT,
    process.quote(inner), process.quote(scratch), self.words, process.quote(scratch .. "code"),
    process.quote(input_path(command, scratch)), process.quote(scratch .. "out"), process.quote(scratch .. "err"))
  assert(os.execute(line) == 0, "cannot start " .. self.words)
  hosts[self] = command.is_host
  self.pid = process.wait_until(function() return number_in(scratch .. ".pid") end, 10, "the start of " .. self.words)
  return self
end

--- code(): its exit status, or nil while it runs.
function Started:code()
  return number_in(self.scratch .. "code")
end

function Started:alive()
  if self:code() == nil then return true end
  hosts[self] = nil
  return false
end

function Started:out() return process.read_file(self.scratch .. "out") or "" end
function Started:err() return process.read_file(self.scratch .. "err") or "" end

--- signal(name): by pid, and only while it runs.
function Started:signal(name)
  if not self:alive() then return false end
  if name == "KILL" or name == "TERM" or name == "INT" then hosts[self] = nil end
  return process.signal(self.pid, name)
end

-- The pids of its live child processes, oldest first.
local function children(self)
  local pids = {}
  local list = process.read_file(("/proc/%d/task/%d/children"):format(self.pid, self.pid)) or ""
  for pid in list:gmatch "%d+" do pids[#pids + 1] = tonumber(pid) end
  return pids
end

--- workers(): its workers' pids, oldest first, without the script check processes.
function Started:workers()
  local pids = {}
  for _, pid in ipairs(children(self)) do
    local words = process.read_file(("/proc/%d/cmdline"):format(pid)) or ""
    if words:find("\0worker\0", 1, true) then pids[#pids + 1] = pid end
  end
  return pids
end

--- worker(): waits until it has exactly one worker, and returns that pid.
function Started:worker()
  local pids
  process.wait_until(function()
    pids = self:workers()
    return #pids == 1
  end, 20, function() return "one worker\n" .. self:err() end)
  return pids[1]
end

--- signal_all(name): signals it and its children.
function Started:signal_all(name)
  for _, pid in ipairs(children(self)) do process.signal(pid, name) end
  return self:signal(name)
end

--- wait(seconds): waits until it exits, and returns { code, out, err }.
function Started:wait(seconds)
  local code = process.wait_until(function() return not self:alive() and self:code() end, seconds or 30,
    function() return ("the end of %s\n%s%s"):format(self.words, self:out(), self:err()) end, self)
  return { code = code, out = self:out(), err = self:err() }
end

--- stop(): kills it if it is still running.
function Started:stop()
  if self:signal "KILL" then self:wait(10) end
end

return process
