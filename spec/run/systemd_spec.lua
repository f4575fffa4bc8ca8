-- The host's notifications to its service manager, and the systemd unit that enables them.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local process = require "spec.support.process"

-- A service manager that records each datagram with its time.
local MANAGER = [[
import socket, sys, time
s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
s.bind(sys.argv[1])
print("bound", flush=True)
while True:
    text = s.recv(4096).decode()
    for line in text.splitlines():
        print(f"{time.monotonic():.3f} {line}", flush=True)
]]

describe("a service manager", function()
  local app, manager, socket

  before_each(function()
    app = application.new { database = dialect.sqlite(), config = "partitions = 12", handlers = {} }
    app:write("manager.py", MANAGER)
    socket = app.root .. "/notify"
    manager = app:launch("python3", "manager.py", socket)
    process.wait_until(function() return manager:out():find "bound" end, 20, "the manager")
  end)

  after_each(function()
    app:close()
  end)

  local function heard(text)
    return manager:out():find(text, 1, true) ~= nil
  end

  it("is notified of readiness once a worker is ready, of liveness, and of the stop", function()
    local host = app:start("run", { env = { NOTIFY_SOCKET = socket, WATCHDOG_USEC = "400000" } })
    process.wait_until(function() return heard "READY=1" end, 20, function() return host:err() end)
    assert.matches("STATUS=running 0 consumers", manager:out(), 1, true)
    assert.equal(1, #host:workers())
    assert.is_false(heard "STOPPING")
    local function lives()
      local times = {}
      for time in manager:out():gmatch "([%d.]+) WATCHDOG=1" do times[#times + 1] = tonumber(time) end
      return times
    end
    process.wait_until(function() return #lives() >= 10 end, 20, function() return manager:out() end)
    local times, pauses = lives(), {}
    for i = 2, #times do pauses[i - 1] = times[i] - times[i - 1] end
    table.sort(pauses)
    -- twice per interval, as systemd recommends; a busy machine may delay some
    assert.is_true(pauses[math.ceil(#pauses / 2)] < 0.4, manager:out())
    host:signal "TERM"
    assert.equal(0, host:wait(20).code)
    process.wait_until(function() return heard "STOPPING=1" end, 5, function() return manager:out() end)
  end)

  it("is notified of a reload and of its end", function()
    local host = app:start("run", { env = { NOTIFY_SOCKET = socket } })
    await.state(host, "readiness", function() return heard "READY=1" end)
    host:signal "HUP"
    await.state(host, "the end of the reload", function() return manager:out():find "RELOADING=1.*READY=1" end)
    assert.matches("MONOTONIC_USEC=%d+", manager:out())
  end)

  it("hears from a host without workers, except while a handler hangs", function()
    app:configure 'grants = { "os" }, limits = { time = "50ms" }'
    app:write("handlers/p.lua", [[return require("moontide").projection "p" { on = { E = function()
      os.execute "touch hung; until [ -e released ] || [ ! -e hung ]; do sleep 0.05; done" end } }]])
    local host = app:start("run", "--workers=0", { env = { NOTIFY_SOCKET = socket, WATCHDOG_USEC = "200000" } })
    local function pings() return select(2, manager:out():gsub("WATCHDOG=1", "")) end
    process.wait_until(function() return heard "READY=1" and pings() > 1 end, 20, function() return host:err() end)
    app:append { { type = "E" } }
    process.wait_until(function() return app:read "hung" end, 20, "the handler")
    local count, since = pings(), process.now()
    process.wait_until(function()
      if pings() > count then count, since = pings(), process.now() end
      return process.now() - since > 0.6
    end, 20, "the pings to stop")
    app:write("released", "")
    process.wait_until(function() return pings() > count end, 20, "the pings to resume")
    host:signal "TERM"
    process.wait_until(function() return heard "STOPPING=1" end, 20, function() return manager:out() end)
  end)

  it("is not notified of readiness when the host cannot start", function()
    app:write("handlers/broken.lua", "return {")
    local result = app:moontide("run", { env = { NOTIFY_SOCKET = socket } })
    assert.equal(78, result.code)
    assert.is_false(heard "READY")
  end)

  it("that watches another process gets no keep-alive messages", function()
    local host = app:start("run", { env = { NOTIFY_SOCKET = socket, WATCHDOG_USEC = "100000", WATCHDOG_PID = "1" } })
    process.wait_until(function() return heard "READY=1" end, 20, function() return host:err() end)
    host:signal "TERM"
    assert.equal(0, host:wait(20).code)
    assert.is_false(heard "WATCHDOG")
  end)

  it("that is missing does not prevent a run", function()
    for _, name in ipairs { "@nobody-listens-here", app.root .. "/none", "nonsense", "/" .. ("x"):rep(200) } do
      local host = app:start("run", { env = { NOTIFY_SOCKET = name } })
      await.state(host, "the host to join", function() -- the first host creates the table
        return select(2, pcall(app.db.value, app.db, "SELECT count(*) FROM PARTITION_INSTANCES")) == "1"
      end)
      assert.matches("cannot notify the service manager", host:err(), 1, true)
      host:signal "TERM"
      assert.equal(0, host:wait(20).code)
    end
  end)
end)

describe("the unit for systemd", function()
  local unit = process.read_file(folder.source "scripts/systemd/moontide@.service.in")

  it("hands the signal to the supervisor alone, restarts the host, and lets it replace its workers", function()
    for _, line in ipairs { "Type=notify", "KillMode=mixed", "Restart=on-failure", "OOMPolicy=continue",
      "MemoryDenyWriteExecute=yes", "NoNewPrivileges=yes", "ProtectSystem=strict",
      "SystemCallFilter=@system-service" } do
      assert.matches("\n" .. line .. "\n", unit, 1, true)
    end
    assert.matches("\nWatchdogSec=%d+\n", unit)
    -- longer than the default of stop_timeout
    assert.is_true(tonumber(unit:match "\nTimeoutStopSec=(%d+)\n") > 10)
  end)

  it("keeps restarting a host whose database is down", function()
    assert.matches("\nStartLimitIntervalSec=0\n.*%[Service%]", unit)
    assert.not_matches("69", unit:match "\nRestartPreventExitStatus=[^\n]*")
  end)

  it("is accepted by systemd", function()
    local at = folder.new()
    local text = unit:gsub("@CMAKE_INSTALL_FULL_BINDIR@/moontide", folder.program)
      :gsub("@CMAKE_INSTALL_FULL_DOCDIR@", "/usr/share/doc/moontide")
    assert.is_nil(text:find("@CMAKE", 1, true))
    at:write("moontide@.service", text)
    local result = at:exec("systemd-analyze", "verify", "./moontide@.service")
    at:close()
    assert.same({ 0, "" }, { result.code, result.out .. result.err })
  end)
end)

describe("a process that may not make memory executable", function()
  -- PR_SET_MDWE, as with MemoryDenyWriteExecute of a unit
  local LAUNCH = [[
import ctypes, os, sys
libc = ctypes.CDLL(None, use_errno=True)
if libc.prctl(65, 1, 0, 0, 0) != 0:
    sys.exit("prctl: " + os.strerror(ctypes.get_errno()))
os.execv(sys.argv[1], sys.argv[1:])
]]

  local app

  before_each(function()
    app = application.new { database = dialect.sqlite(), config = "", handlers = {} }
    app:write("launch.py", LAUNCH)
  end)

  after_each(function()
    app:close()
  end)

  it("is refused jit with advice, and runs without it", function()
    app:configure "jit = true"
    for _, words in ipairs { { "run" }, { "run", "--until-idle" }, { "check" } } do
      local result = app:exec("python3", "launch.py", folder.program, unpack(words))
      assert.equal(78, result.code, result.err)
      assert.matches("jit = true cannot work here", result.err, 1, true)
      assert.matches("MemoryDenyWriteExecute=no", result.err, 1, true)
    end
    app:ok("run", "--until-idle") -- elsewhere it works
    app:configure "jit = false"
    local result = app:exec("python3", "launch.py", folder.program, "run", "--until-idle")
    assert.equal(0, result.code, result.err)
  end)
end)
