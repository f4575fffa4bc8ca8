-- `moontide explain`, and the codes at the end of messages.
local application = require("spec.support.application").continuing
local json = require("moontide").json
local await = require "spec.support.await"
local folder = require "spec.support.folder"
local process = require "spec.support.process"

local function read(path) return process.read_file(folder.source(path)) end

local function host_sources()
  local pipe = assert(io.popen(("find '%s' -name '*.[ch]'"):format(folder.source "host")))
  local texts = {}
  for path in pipe:lines() do texts[#texts + 1] = process.read_file(path) end
  pipe:close()
  return table.concat(texts, "\n")
end

-- The arguments of a C call, without those of the calls inside it.
local function arguments(call)
  local list = {}
  for argument in (call:sub(2, -2):gsub("%b()", "()") .. ","):gmatch "([^,]*)," do list[#list + 1] = argument end
  return list
end

-- The classes have no table, so they are collected where the program names them.
local function failure_classes(source)
  local found = {}
  local function take(text)
    for class in (text or ""):gmatch '"(%l+)[":]' do found[class] = true end
  end
  for call in source:gmatch "failure_set(%b())" do take(arguments(call)[3]) end
  for call in source:gmatch "failure_of_statement(%b())" do take(arguments(call)[2]) end
  for _, pattern in ipairs { "#define [%u_]*CLASS +([^\n]*)", "#define FAILURE_%u+ ([^\n]*)", "[ *.]class = ([^;]*);",
    "sizeof%([%w>.-]*class%),([^;]*);", "\nconst char %*[%l_]+_class%b()%s*(%b{})" } do
    for text in source:gmatch(pattern) do take(text) end
  end
  return found
end

local function codes_of_program(source)
  local codes = {}
  for name in read "host/app/deploy/plan/verdicts.h":gmatch 'X%([%u_]+, "([^"]+)"' do codes["plan/" .. name] = true end
  for name in read "host/app/status/status_code.h":gmatch 'X%([%u_]+, "([^"]+)"' do codes["status/" .. name] = true end
  for name in source:gmatch '%[NOTE_[%u_]+%] = {"([^"]+)"' do codes["status/" .. name] = true end
  for class in pairs(failure_classes(source)) do codes["failure/" .. class] = true end
  return codes
end

local function only_in(a, b)
  local names = {}
  for name in pairs(a) do
    if not b[name] then names[#names + 1] = name end
  end
  table.sort(names)
  return names
end

describe("moontide explain", function()
  local empty -- has no configuration and no database

  before_each(function() empty = folder.new() end)
  after_each(function() empty:close() end)

  local function explain(...)
    local result = empty:moontide("explain", ...)
    assert.same({ 0, "" }, { result.code, result.err })
    return result.out
  end

  local function explained(...) return json.decode(explain("--json", ...)).codes end

  local function names(...)
    local list = {}
    for i, item in ipairs(explained(...)) do list[i] = item.code end
    return list
  end

  it("explains each code that the program can produce, and no other", function()
    local produced, known = codes_of_program(host_sources()), {}
    for _, name in ipairs(names()) do known[name] = true end
    assert.same({}, only_in(produced, known), "host/front/codes lacks these codes")
    assert.same({}, only_in(known, produced), "the program does not have these codes")
  end)

  it("has no code of status that nothing reports", function()
    local source, unused = host_sources(), {}
    for name in read "host/app/status/status_code.h":gmatch "X%(([%u_]+)," do
      if not source:find("CODE_" .. name .. "%f[^%u_]") and not source:find("[NOTE_" .. name .. "]", 1, true) then
        unused[#unused + 1] = name
      end
    end
    assert.same({}, unused)
  end)

  it("has the text of the manual, and refers only to codes that exist", function()
    local page = read "docs/reference/codes.md":gsub("%[(`[^`]+`)%]%b()", "%1"):gsub("%s+", " ")
    for _, item in ipairs(explained()) do
      local section = page:match("### " .. item.code:gsub("%p", "%%%0") .. " (.-) See %[")
      for _, field in ipairs { "summary", "cause", "risk", "remedy" } do
        assert.matches((item[field]:gsub("\n", " ")), section, 1, true)
        for other in item[field]:gmatch "`(%l+/[%l_-]+)`" do assert.same({ other }, names(other)) end
      end
    end
  end)

  it("prints the cause, the risk and the remedy, and the verdict of a finding", function()
    assert.matches("^plan/table\n  A projection's table [^\n]*\n"
      .. "  Verdict: `refuse`%.\n\nCause\n  %u.*\nRisk\n  %u.*"
      .. "\nRemedy\n  Run `moontide rebuild NAME`.*operate/rebuilding%.md%.\n$", explain "plan/table")
    assert.not_matches("Verdict", explain "status/halted")
    local step = explained("plan/step")[1]
    assert.same({ "accept", "accept" }, { step.start, step.reload })
  end)

  it("wraps each explanation within 80 columns", function()
    for line in explain(unpack(names())):gmatch "[^\n]+" do assert.is_true(#line <= 80, line) end
  end)

  it("lists all codes, or those of a family, with one line each", function()
    local list = explain()
    for _, item in ipairs(explained()) do
      assert.equal(item.summary, list:match("\n  " .. item.code:gsub("%p", "%%%0") .. "  +([^\n]+)"))
    end
    assert.matches("\n  failure/crash ", explain "failure")
    assert.not_matches("plan/", explain "failure")
  end)

  it("takes a name alone, several codes, brackets, and either separator", function()
    assert.same({ "plan/table", "status/table" }, names "table")
    assert.same({ "failure/late", "plan/key" }, names("late", "plan/key"))
    assert.same({ "plan/stranded" }, names "[plan/stranded]")
    assert.same({ "status/dead_letters", "plan/key-code" }, names("dead-letters", "plan/key_code"))
  end)

  it("refuses an unknown code, and suggests the near ones", function()
    for word, message in pairs {
      ["plan/strandd"] = "unknown code 'plan/strandd'; did you mean plan/stranded? `moontide explain` lists all codes",
      ["status/stranded"] = "did you mean plan/stranded?",
      inbox = "did you mean status/inbox_unavailable or status/inbox_gaps or status/inbox_dead_letters?",
      xyzzy = "unknown code 'xyzzy'; `moontide explain` lists all codes",
      ["/"] = "unknown code '/'; `moontide",
    } do
      local result = empty:moontide("explain", "plan/key", word)
      assert.same({ 64, "" }, { result.code, result.out })
      assert.matches(message, result.err, 1, true)
    end
  end)

  it("has its codes in the completions of each shell", function()
    for _, shell in ipairs { "bash", "zsh", "fish" } do
      assert.matches(" status/halted", empty:moontide("completion", shell).out, 1, true)
    end
  end)
end)

describe("the code of a message", function()
  local app

  local function write(field, listener)
    app:write("handlers/a.lua", ([[local moontide = require "moontide"
      return {
        moontide.projection "totals" { fields = { %s = moontide.types.integer() },
          on = { Sold = function() error(moontide.permanent "no price") end } },
        moontide.listener "%s" { start = "beginning", on = { Sold = function() end } },
      }]]):format(field, listener))
  end

  local function hint(code) return ("hint: `moontide explain %s` prints the cause, risk and remedy\n"):format(code) end

  before_each(function()
    app = application.new()
    write("cents", "mails")
    app:ok("append", { stdin = '{"aggregate_type":"shop","aggregate_id":"S-1","type":"Sold","payload":{}}' })
    app:moontide("run", "--until-idle")
  end)

  after_each(function() app:close() end)

  it("ends each problem of status, and one hint follows", function()
    app:ok("pause", "mails")
    local first, second, rest = app:ok "status":match "^(problem: [^\n]+)\n(problem: [^\n]+)\n(.-\n)\n"
    assert.matches("'totals' is halted .* %[status/halted%]$", first)
    assert.matches("'mails' is paused .* %[status/paused%]$", second)
    assert.equal(hint "status/halted", rest)
    assert.not_matches("hint:", app:ok("status", "--quiet"))
  end)

  it("is a separate member in the JSON of status, also for a note that repeats a finding", function()
    app:ok("resume", "totals", "--past")
    write("cents", "letters")
    local status = json.decode(app:ok("status", "--json"))
    assert.same({ "status/undeclared" }, status.problem_codes)
    assert.equal("undeclared", status.findings[1].kind)
    assert.equal(#status.notes, #status.note_codes)
    assert.matches("plan/likely-rename", table.concat(status.note_codes, " "), 1, true)
    assert.not_matches("%[%l+/", table.concat(status.problems) .. table.concat(status.notes))
  end)

  it("ends each finding of plan, and the hint names the gravest", function()
    write("euros", "mails")
    local result = app:moontide "plan"
    for line in result.out:gmatch "[^\n]+" do assert.equal(line:match "^[%l-]+", line:match " %[plan/([%l-]+)%]$") end
    assert.equal(hint "plan/table", result.err:match "[^\n]*\n$")
    assert.equal("", app:moontide("plan", "--quiet").err)
    assert.not_matches("plan/", app:moontide("plan", "--json").out)
  end)

  it("ends the last line of a refused start, but not its JSON", function()
    write("euros", "mails")
    assert.matches("\nmoontide: [^\n]+ %[plan/table%] %(see `moontide explain plan/table`%)\n$",
      "\n" .. app:moontide("run", "--until-idle").err)
    assert.not_matches("plan/table", app:moontide("run", "--until-idle", "--json").err)
  end)

  it("ends a refusal that a worker has reported #wide", function()
    write("euros", "mails")
    app:exec("sqlite3", "moontide.db", "DELETE FROM MOONTIDE_RELEASES") -- or the host would run that release
    assert.matches("\nmoontide: [^\n]+ %[plan/table%] %(see `moontide explain plan/table`%)\n$",
      "\n" .. app:fails(78, "run", "--workers", "1"))
    assert.not_matches("plan/table", app:fails(78, "run", "--workers", "1", "--json"))
  end)

  it("ends the findings and the refusal of a reload, and is a field in the host's log #wide", function()
    app:configure "reload = { watch = false },"
    app:ok("resume", "totals", "--past")
    local host = await.running(app, "run", "--workers", "1")
    write("euros", "mails")
    local result = app:moontide "reload"
    assert.matches("\ntable %(refuse%): [^\n]+ %[plan/table%]\n", "\n" .. result.out)
    assert.matches("^moontide: [^\n]+ %[plan/declaration%] %(see `moontide explain plan/declaration`%)\n$", result.err)
    assert.matches("code=plan/declaration", host:err(), 1, true)
  end)

  it("is a field of a deployment's warning in the log", function()
    write("cents", "letters")
    app:ok("deploy", "--accept")
    assert.matches("code=plan/removed", app:moontide("run", "--until-idle").err, 1, true)
  end)

  it("ends the reason of a failed message", function()
    for _, words in ipairs { { "dead-letters" }, { "dead-letters", "show", "1" } } do
      local result = app:moontide(unpack(words))
      assert.matches("no price [failure/error]\n", result.out, 1, true)
      assert.equal(hint "failure/error", result.err)
    end
    assert.equal(hint "failure/error", app:shell('"$MOONTIDE" dead-letters 2>&1').out:match "[^\n]*\n$")
    assert.matches("no price [failure/error]\n", app:ok("status", "totals"), 1, true)
    assert.not_matches("failure/", app:ok("dead-letters", "--json"))
  end)
end)
