-- Waits for the states of a host.
--
--   local host = await.running(app, "run", "--watch")
--   app:write("handlers/totals.lua", changed)
--   await.reloads(host, app.db, 1)
--
-- Use `logged` only if the wording is the spec's subject, or if nothing else shows the state.
local ffi = require "ffi"
local folder = require "spec.support.folder"
local lfs = require "lfs"
local process = require "spec.support.process"

ffi.cdef [[
  struct moontide_spec_address { unsigned short family; char path[108]; };
  int moontide_spec_socket(int family, int type, int protocol) __asm__("socket");
  int moontide_spec_bind(int fd, const struct moontide_spec_address *address, unsigned size) __asm__("bind");
  int moontide_spec_name(int fd, struct moontide_spec_address *address, unsigned *size) __asm__("getsockname");
  long moontide_spec_read(int fd, void *bytes, unsigned long size) __asm__("read");
  int moontide_spec_close(int fd) __asm__("close");
]]

local AF_UNIX, SOCK_DGRAM, SOCK_NONBLOCK, SOCK_CLOEXEC = 1, 2, 0x800, 0x80000
local LIMIT = 120 -- seconds
local JOINED = "SELECT count(*) FROM PARTITION_INSTANCES WHERE instance_id = '%s'"
local BEHIND = "SELECT count(*) FROM MOONTIDE_WORKERS w JOIN PARTITION_INSTANCES i ON i.instance_id = w.instance_id \z
  WHERE w.deployment_no < %d"

local await = {}

--- state(host, what, condition): returns the condition's value. A timeout or the host's exit raises with its log.
function await.state(host, what, condition)
  return process.wait_until(condition, LIMIT, function() return what .. "\n" .. host:err() end, host)
end

--- value(host, db, sql, wanted): until the query returns this value.
function await.value(host, db, sql, wanted)
  await.state(host, ("%s to be %s"):format(sql, wanted), function() return db:value(sql) == tostring(wanted) end)
end

--- position(host, db, position): until the slowest checkpoint is at this position. A checkpoint is NULL before its
--- first batch, and min() alone would ignore it.
function await.position(host, db, position)
  await.value(host, db, "SELECT min(coalesce(position, 0)) FROM CONSUMER_CHECKPOINTS", position)
end

-- A socket for a host's messages to its service manager. The kernel chooses an unused abstract name.
local function notify_socket()
  local address = ffi.new("struct moontide_spec_address", AF_UNIX)
  local size = ffi.new("unsigned[1]", ffi.sizeof(address))
  local fd = ffi.C.moontide_spec_socket(AF_UNIX, SOCK_DGRAM + SOCK_NONBLOCK + SOCK_CLOEXEC, 0)
  assert(ffi.C.moontide_spec_bind(fd, address, ffi.sizeof "unsigned short") == 0, "cannot bind a socket")
  assert(ffi.C.moontide_spec_name(fd, address, size) == 0)
  return fd, "@" .. ffi.string(address.path + 1)
end

--- launch(app, program, ...): as app:launch, for a program that becomes a host. `host.is_ready()` tells whether the
--- host has reported READY=1.
function await.launch(app, ...)
  local words, options, env = { ... }, {}, {}
  for key, value in pairs(type(words[#words]) == "table" and table.remove(words) or {}) do options[key] = value end
  for name, value in pairs(options.env or {}) do env[name] = value end
  local fd, name = notify_socket()
  app:on_close(function() ffi.C.moontide_spec_close(fd) end)
  env.NOTIFY_SOCKET = name
  options.env = env
  words[#words + 1] = options
  local host, message, ready = app:launch(unpack(words)), ffi.new "char[256]", false
  function host.is_ready()
    while not ready do
      local size = ffi.C.moontide_spec_read(fd, message, ffi.sizeof(message))
      if size < 0 then break end
      ready = ffi.string(message, size):find "^READY=1" ~= nil
    end
    return ready
  end
  return host
end

--- start(app, ...): the same for app:start.
function await.start(app, ...)
  return await.launch(app, folder.program, ...)
end

--- ready(host): until a host from `start` or `launch` is ready. Returns the host.
function await.ready(host)
  await.state(host, "the host to be ready", host.is_ready)
  return host
end

--- running(app, ...): starts a host and returns it when it is ready.
function await.running(app, ...)
  return await.ready(await.start(app, ...))
end

--- reloads(host, db, count): until `count` deployments have followed the first, and every worker runs the last one.
function await.reloads(host, db, count)
  await.state(host, count .. " reloads", function()
    local current = tonumber(db:value "SELECT max(deployment_no) FROM MOONTIDE_RELEASES WHERE state = 'DEPLOYED'")
    return current and current > count and db:value(BEHIND:format(current)) == "0"
  end)
end

--- replace_worker(host, db, signal): signals the oldest worker, and waits until its replacement has joined.
function await.replace_worker(host, db, signal)
  local function instance(pid)
    return (process.read_file(("/proc/%d/cmdline"):format(pid)) or ""):match "%x+%-%x+%-%x+%-%x+%-%x+"
  end
  local workers, former = host:workers(), {}
  for _, pid in ipairs(workers) do former[pid] = true end
  assert(process.signal(workers[1], signal), "the worker is gone")
  await.state(host, "another worker", function()
    for _, pid in ipairs(host:workers()) do
      local id = not former[pid] and instance(pid)
      if id then return db:value(JOINED:format(id)) == "1" end
    end
  end)
end

-- Fails if another connection has a lock on the tables that every host writes.
local function probe_locks(db)
  if db.name == "sqlite" then return db:value ".timeout 0\nBEGIN IMMEDIATE; ROLLBACK;" end
  if db.name == "h2" or db.name == "hsqldb" then return db:lock_for_writers().release() end
  local names = "CONSUMERS CONSUMER_CHECKPOINTS HIGH_WATER_MARK_STORE PARTITION_INSTANCES PARTITION_MEMBERS \z
    PARTITION_OWNERSHIP" .. (db.name == "mysql" and " EVENT_STORE_GLOBAL_POSITION" or "")
  return db:value((names:gsub("%S+", "SELECT 1 FROM %0 FOR UPDATE NOWAIT;")))
end

--- frozen(host, db): stops the host and its workers between transactions. After a plain SIGSTOP, they may hold locks
--- that the spec's next write needs.
function await.frozen(host, db)
  await.state(host, "a stop between transactions", function()
    host:signal_all "STOP"
    if pcall(probe_locks, db) then return true end
    host:signal_all "CONT"
  end)
end

-- The inodes of the sockets that the host and its workers have open.
local function sockets(host, other)
  local open = {}
  for _, pid in ipairs { host.pid, other or host.pid, unpack(host:workers()) } do
    local path = ("/proc/%d/fd/"):format(pid)
    for fd in lfs.dir(path) do
      local inode = (lfs.symlinkattributes(path .. fd, "target") or ""):match "^socket:%[(%d+)%]"
      if inode then open[inode] = true end
    end
  end
  return open
end

--- connections(host): the host's present TCP connections, for `dropped`.
function await.connections(host)
  local open, list = sockets(host), {}
  for inode in process.read_file "/proc/net/tcp":gmatch "\n *%d+: %S+ %S+ 01 %S+ %S+ %S+ +%d+ +%d+ (%d+)" do
    if open[inode] then list[#list + 1] = inode end
  end
  assert(#list > 0, "the host has no connection")
  return list
end

--- few_connections(host, url, most[, pid]): until the host, with a further process, has at most so many connections to
--- the URL's port.
function await.few_connections(host, url, most, pid)
  local pattern = "\n *%d+: %S+ %x+:" .. ("%04X"):format(url:match ":(%d+)/") .. " 01 %S+ %S+ %S+ +%d+ +%d+ (%d+)"
  await.state(host, "at most " .. most .. " connections", function()
    local open, count = sockets(host, pid), 0
    for inode in process.read_file "/proc/net/tcp":gmatch(pattern) do count = count + (open[inode] and 1 or 0) end
    return count > 0 and count <= most
  end)
end

--- dropped(host, connections): until the host has closed all of them.
function await.dropped(host, connections)
  await.state(host, "the host to close its connections", function()
    local open = sockets(host)
    for _, inode in ipairs(connections) do
      if open[inode] then return false end
    end
    return true
  end)
end

--- lines(host, text): how often the log has this text so far.
function await.lines(host, text)
  return select(2, host:err():gsub(text:gsub("%p", "%%%0"), ""))
end

--- logged(host, text[, times]): until the log has this text.
function await.logged(host, text, times)
  await.state(host, ("%q in the log"):format(text), function() return await.lines(host, text) >= (times or 1) end)
end

--- problem(host, name): until the host has logged a warning or an error about this consumer, source or relay, in any
--- wording. No table shows that one host cannot do its work.
function await.problem(host, name)
  await.state(host, "a problem with " .. name, function()
    for level, rest in host:err():gmatch "level=(%l+)([^\n]*)" do
      local at_start = rest:find "less than twice limits.time" -- every host with a shortened lease logs this
      if (level == "warn" or level == "error") and not at_start and rest:find(name, 1, true) then return true end
    end
  end)
end

--- outages(host): how many database errors the host has reported. Only the log can show them while the database is
--- away. The cause has many wordings, so this counts the ending that they share.
function await.outages(host)
  return await.lines(host, "; trying again")
end

--- outage(host): until the host has noticed that it cannot use its database.
function await.outage(host)
  await.state(host, "the host to notice the outage", function() return await.outages(host) > 0 end)
end

return await
