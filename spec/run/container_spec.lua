-- Signals, pipes and limits, as a container runtime or a service manager applies them.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local process = require "spec.support.process"

local PROJECTION = 'return require("moontide").projection "p" { on = { E = function(state) %s end } }'
local NONBLOCKING = "import os, sys; os.set_blocking(0, False); os.set_blocking(1, False); "
  .. "os.execv(sys.argv[1], sys.argv[1:])"

describe("a process", function()
  local app, host

  before_each(function() app = application.new { database = dialect.sqlite() } end)
  after_each(function() app:close() end)

  local function wait(condition)
    return process.wait_until(condition, 30, function() return host:err() end)
  end

  local function handler(body, count)
    local events = {}
    for i = 1, count do events[i] = { type = "E", aggregate_id = i } end
    app:write("handlers/p.lua", PROJECTION:format(body))
    app:append(events)
  end

  -- The reader copies the log to its output once the file `resume` exists.
  local function start_with_stalled_log(arguments)
    app:exec("mkfifo", "log")
    local reader = app:launch("sh", "-c", "exec <log; until [ -e resume ]; do sleep 0.05; done; exec cat")
    host = app:launch("sh", "-c", 'exec "$0" run ' .. arguments .. " 2>log", folder.program)
    return reader
  end

  local function wait_for_rows(count)
    wait(function() return select(2, pcall(app.count, app, "p")) == count end)
  end

  for _, mode in ipairs { "--workers=1", "--workers=0", "--until-idle" } do
    it("survives SIGHUP while it runs and while it stops, with " .. mode, function()
      app:configure 'grants = { "io" }, limits = { time = "2m" }, reload = { watch = false }'
      handler('print "busy"; repeat until io.open "released"; state.n = 1', 1)
      host = app:start("run", mode)
      wait(function() return host:err():find "busy" end)
      -- A reload waits for the busy worker, but reports a changed configuration at once.
      app:configure(app.configured .. ", batch = 7")
      host:signal "HUP"
      wait(function() return host:err():find(mode == "--workers=1" and "has changed" or "SIGHUP is ignored") end)
      host:signal "TERM"
      for _ = 1, 20 do host:signal "HUP" process.pause(2) end
      app:write("released", "")
      wait(function() return not host:signal "HUP" end)
      assert.same({ 0, 1, 0 }, { host:wait().code, app:count "p", app:count "PARTITION_INSTANCES" })
    end)

    it("handles events and stops while its log is not read, with " .. mode, function()
      handler('print(("x"):rep(400)); state.n = 1', 600)
      start_with_stalled_log(mode)
      wait_for_rows(600)
      host:signal "TERM"
      assert.equal(0, host:wait().code)
    end)
  end

  it("delivers its log to a late reader, and counts what exceeded the queue", function()
    app:configure 'log = { format = "json" }, limits = { time = "2m" }'
    handler('for _ = 1, 300 do print(("x"):rep(400)) end; state.n = 1', 100)
    local reader = start_with_stalled_log "--until-idle"
    wait_for_rows(100)
    app:write("resume", "")
    local written, dropped = 0, 0
    for line in reader:wait().out:gmatch "{[^\n]+" do
      local message = application.json.decode(line).msg
      written = written + (message:find "xxx$" and 1 or 0)
      dropped = dropped + (message:match "^(%d+) log entries were dropped" or 0)
    end
    assert.is_true(written > 10000 and dropped > 0)
    assert.is_true(written + dropped == 30000 or written + dropped == 30001) -- the summary may be dropped too
  end)

  it("waits for slow pipes that are non-blocking", function()
    handler("", 1500)
    local result = app:shell([[
      run() { python3 -S -c "$NONBLOCKING" "$MOONTIDE" "$@"; }
      run events --export | { sleep 0.5; cat; } | run append --database sqlite:copy.db
      { sleep 0.5; echo 'io.write(("x"):rep(99999)) and nil'; } | run console | { sleep 0.8; wc -c; }]],
      nil, { NONBLOCKING = NONBLOCKING })
    assert.matches("^appended 1,500 events.*\n100003\n$", result.out .. result.err)
  end)

  it("starts one worker per processor that it may use", function()
    local cpu = process.read_file("/proc/self/status"):match "Cpus_allowed_list:%s*(%d+)"
    local result = app:exec("taskset", "-c", cpu, folder.program, "check", "--database=postgresql://127.0.0.1:1/x")
    assert.matches("\n%s*workers%s[^%d\n]*1%s", result.out)
  end)

  for _, mode in ipairs { "--workers=1", "--workers=0" } do
    it("reaps orphans as process 1, with " .. mode .. " #slow", function()
      app:configure 'grants = { "os" }, limits = { time = "2m" }'
      handler('for _ = 1, 5 do assert(os.execute "true &" == 0) end; state.n = 1', 10)
      host = app:launch("unshare", "-Urpf", "--mount-proc", "--kill-child", folder.program, "run", mode)
      wait_for_rows(10)
      local init = app:exec("ps", "-o", "pid=", "--ppid", host.pid).out:match "%d+"
      wait(function() return not app:exec("ps", "-o", "stat=", "--ppid", init).out:find "Z" end)
      process.signal(tonumber(init), "TERM")
      assert.equal(0, host:wait().code)
    end)
  end
end)
