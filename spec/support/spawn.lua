-- Runs one program with posix_spawn. A shell, env and timeout around it would cost more than many programs do.
local ffi = require "ffi"

ffi.cdef [[
  int posix_spawnp(int *pid, const char *file, const void *actions, const void *attributes, const char **argv,
    const char **envp);
  int posix_spawn_file_actions_init(void *actions);
  int posix_spawn_file_actions_destroy(void *actions);
  int posix_spawn_file_actions_addopen(void *actions, int fd, const char *path, int flags, unsigned mode);
  int posix_spawn_file_actions_addchdir_np(void *actions, const char *path);
  int posix_spawnattr_init(void *attributes);
  int posix_spawnattr_setflags(void *attributes, short flags);
  int posix_spawnattr_setsigdefault(void *attributes, const void *signals);
  int waitpid(int pid, int *status, int options);
  int waitid(int kind, int pid, void *info, int options);
  long syscall(long number, ...);
  int close(int fd);
  int kill(int pid, int signal);
  char *strerror(int number);
  struct moontide_spec_pollfd { int fd; short events; short revents; };
  int poll(struct moontide_spec_pollfd *fds, unsigned long nfds, int timeout);
]]

local C = ffi.C
local READ, WRITE_CREATE_TRUNCATE, MODE = 0, 0x241, tonumber("666", 8)
local OWN_GROUP_AND_DEFAULT_SIGNALS = 0x06
local HUP_INT_QUIT_TERM = 0x4007
local PIDFD_OPEN, POLLIN, EINTR, KILL = 434, 1, 4, 9
local BY_PID, PEEK_AT_EXIT, POLL_MS = 1, 0x01000005, 5 -- WEXITED, WNOHANG and WNOWAIT
local NOT_STARTED = 127 -- as in a shell

local function terminated(list)
  local array = ffi.new("const char *[?]", #list + 1)
  for i, text in ipairs(list) do array[i - 1] = text end
  return array
end

-- Valgrind has no pidfd_open.
local function polls_until_end(pid, seconds)
  local info = ffi.new "int[32]"
  for _ = 1, seconds * 1000 / POLL_MS do
    assert(C.waitid(BY_PID, pid, info, PEEK_AT_EXIT) == 0, "waitid failed")
    if info[0] ~= 0 then return true end
    C.poll(nil, 0, POLL_MS)
  end
  return false
end

local function ends_within(pid, seconds)
  local fd = tonumber(C.syscall(PIDFD_OPEN, ffi.new("long", pid), ffi.new("long", 0)))
  if fd < 0 then return polls_until_end(pid, seconds) end
  local watched = ffi.new("struct moontide_spec_pollfd[1]", { { fd, POLLIN, 0 } })
  local ready
  repeat ready = C.poll(watched, 1, seconds * 1000) until ready >= 0 or ffi.errno() ~= EINTR
  C.close(fd)
  return ready > 0
end

local function exit_code(pid)
  local status = ffi.new "int[1]"
  while C.waitpid(pid, status, 0) < 0 do assert(ffi.errno() == EINTR, "waitpid failed") end
  if status[0] % 128 == 0 then return status[0] / 256 end
  return 128 + status[0] % 128
end

--- spawn { words, env (a list of NAME=VALUE), cwd, stdin, stdout, stderr (paths), seconds }: the exit code that a shell
--- would show, and the reason if the program did not start. Returns nil after killing a program that took too long.
return function(command)
  local actions, attributes, pid = ffi.new "int64_t[32]", ffi.new "int64_t[64]", ffi.new "int[1]"
  C.posix_spawn_file_actions_init(actions)
  C.posix_spawn_file_actions_addchdir_np(actions, command.cwd)
  C.posix_spawn_file_actions_addopen(actions, 1, command.stdout, WRITE_CREATE_TRUNCATE, MODE)
  C.posix_spawn_file_actions_addopen(actions, 2, command.stderr, WRITE_CREATE_TRUNCATE, MODE)
  C.posix_spawn_file_actions_addopen(actions, 0, command.stdin, READ, 0)
  C.posix_spawnattr_init(attributes)
  C.posix_spawnattr_setflags(attributes, OWN_GROUP_AND_DEFAULT_SIGNALS)
  C.posix_spawnattr_setsigdefault(attributes, ffi.new("uint64_t[16]", { HUP_INT_QUIT_TERM, 0 }))
  local failure = C.posix_spawnp(pid, command.words[1], actions, attributes, terminated(command.words),
    terminated(command.env))
  C.posix_spawn_file_actions_destroy(actions)
  if failure ~= 0 then return NOT_STARTED, ("%s: %s\n"):format(command.words[1], ffi.string(C.strerror(failure))) end
  if ends_within(pid[0], command.seconds) then return exit_code(pid[0]) end
  C.kill(-pid[0], KILL)
  exit_code(pid[0])
  return nil
end
