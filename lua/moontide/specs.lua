-- Runs busted in this process, for `moontide test`: returns a function that
-- takes its options, reads busted's from the global `arg` and gives the exit code.
local coverage = require "moontide.coverage"
local databases = require "moontide.testing_databases"
local explain = require "moontide.specs_explain"
local specs_probe = require "moontide.specs_probe"
local warnings = require "moontide.testing_warnings"

-- Adds the causes to the message of a failure, so that each of busted's output
-- formats shows them. The error that a spec can catch stays as it is. Only on a
-- terminal, the message keeps its control characters, which are luassert's colors.
local function explain_failures(core, probe, colored)
  local publish = core.publish
  function core.publish(channel, ...)
    local element, parent, message, trace = ...
    if (channel[1] == "failure" or channel[1] == "error") and type(message) == "string" then
      if not colored and type(trace) == "table" then explain.clean_trace(probe, trace) end
      message = (colored and message or explain.printable(probe, message)) .. explain.causes(probe, message)
      return publish(channel, element, parent, message, select(4, ...))
    end
    if channel[2] == "end" and (channel[1] == "test" or channel[1] == "file") then
      probe.reset()
      explain.reset()
    end
    return publish(channel, ...)
  end
end

-- busted runs a test file without a test, or a folder without a file, and is
-- content. Here that is a failure: nothing was checked.
local function count_tests(probe, colored)
  local new_core = require "busted.core"
  local count = { tests = 0 }

  package.loaded["busted.core"] = function(...)
    local core = new_core(...)
    explain_failures(core, probe, colored)
    core.subscribe({ "test", "end" }, function()
      count.tests = count.tests + 1
      return nil, true
    end)
    return core
  end
  return count
end

local function asks_for_a_list(arguments)
  for _, argument in ipairs(arguments) do
    if argument == "--list" or argument == "-l" then return true end
  end
  return false
end

-- Output such as TAP or JSON must not be followed by the coverage summary.
local function chooses_a_format(arguments)
  for _, argument in ipairs(arguments) do
    if argument:find "^%-o" or argument:find "^%-%-output" then return true end
  end
  return false
end

return function(options)
  local found, runner = pcall(require, "busted.runner")
  if not found then
    if not tostring(runner):find("module 'busted.runner' not found", 1, true) then
      error(runner, 0)
    end
    error("busted is not installed; install the package lua-busted (Debian, Ubuntu), "
      .. "or run: luarocks --lua-version 5.1 install busted; if this LuaJIT does not search its folder, "
      .. "set LUA_PATH and LUA_CPATH", 0)
  end

  -- A .busted file may name an interpreter; this process is the one to use.
  local given = arg
  rawset(_G, "arg", { [0] = given[0], "--ignore-lua", unpack(given) })

  databases.begin(true)
  local probe = specs_probe.start(options)
  local has_term, term = pcall(require, "term")
  local count = count_tests(probe, has_term and term.isatty(io.stdout) and not chooses_a_format(given))
  -- busted takes its name from the file of the caller, and this must be no
  -- tail call, for it looks one level up.
  local call = assert(loadstring("local run = ...; run({ standalone = false })", "@moontide test"))
  local good, problem = pcall(call, runner)
  io.stdout:flush()
  for mistake in probe.warnings():gmatch "warning: ([^\n]*)" do
    local known = false
    for warning in options.warned:gmatch "[^\n]+" do known = known or probe.repeats(mistake, warning) end
    if not known then io.stderr:write("warning: ", mistake, "\n") end
  end
  for _, warning in ipairs(warnings.all()) do io.stderr:write("warning: ", probe.printable(warning), "\n") end
  databases.drop_all()
  local unwritten = options.coverage and count.tests > 0
    and coverage.report(probe, options.scripts, options.coverage, chooses_a_format(given) and io.stderr or io.stdout)
  if unwritten then
    io.stderr:write("moontide test: cannot write the coverage: ", unwritten, "\n")
    return 1
  end
  if not good then
    if problem ~= nil then io.stderr:write("moontide test: ", tostring(problem), "\n") end
    return 1
  end
  if count.tests == 0 and not asks_for_a_list(given) then
    io.stderr:write("moontide test: no test was run; specs are files spec/*_spec.lua\n")
    return 1
  end
  return 0
end
