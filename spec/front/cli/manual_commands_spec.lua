-- Passes every `moontide` command of the manual to the program's own parser.
--
-- The program checks its arguments before it reads the configuration. Each command is given a configuration file that
-- does not exist, so a valid one stops there, before it opens a database.
local folder = require "spec.support.folder"
local process = require "spec.support.process"

local SHELLS = { sh = true, bash = true, console = true }
local PLACEHOLDERS = { ID = "0190f1d2-0000-7000-8000-00000000000a", JSON = "{}", N = "1", POSITION = "1", AGE = "1d",
  DURATION = "1d", SUBCOMMAND = "run" }
-- A sentence may name a subcommand without its arguments.
local OMISSIONS = { "needs more arguments", "missing argument", "specify which", "needs %-%-", "needs a value",
  "needs the position", "give one of" }

-- Splits shell text into simple commands, which are lists of words without quotes and redirections.
local function split(text)
  local commands, words, word, at = {}, {}, nil, 1
  local function take(pattern)
    local _, last, found = text:find("^" .. pattern, at)
    if last then at = last + 1 end
    return last and (found or true)
  end
  while at <= #text do
    local part = take "'([^']*)'" or take '"([^"]*)"' or take "\\([^\n])"
    if part then
      word = (word or "") .. part
    elseif take "\\\n" or take "[ \t]" or take "%d?[<>]+&? *[^%s(]+" or not word and take "#[^\n]*" then
      words[#words + 1], word = word, nil
    elseif take "[\n|&;()]" then
      words[#words + 1], word = word, nil
      commands[#commands + 1], words = words, {}
    else
      word = (word or "") .. take "(.)"
    end
  end
  words[#words + 1] = word
  commands[#commands + 1] = words
  return commands
end

-- The arguments, if the command runs the program.
local function arguments_of(words)
  for i, word in ipairs(words) do
    if word == "moontide" or word:find "^build/%w+/moontide$" then return { unpack(words, i + 1) } end
    if not (word:find "^[%u_]+=" or word == "sudo" or word == "exec" or word == "time") then return nil end
  end
end

local function commands_of(page)
  local found = {}
  local function add(text, inline)
    for _, words in ipairs(split(text)) do
      local arguments = arguments_of(words)
      if arguments and #arguments > 0 then found[#found + 1] = { arguments = arguments, inline = inline } end
    end
  end
  local prose = ("\n" .. page):gsub("\n *```(%w*)(\n.-)\n *```", function(language, code)
    if language == "console" then
      for line in code:gsub("\\\n", ""):gmatch "\n *%$ ([^\n]*)" do add(line, false) end
    elseif SHELLS[language] then
      add(code, false)
    end
    return "\n"
  end)
  for code in prose:gmatch "`([^`]+)`" do
    add(code:gsub("\n", " "):gsub("%[(%u+)%]", "%1"):gsub("%f[%S]%u+%f[%s%z]", PLACEHOLDERS), true)
  end
  return found
end

local function parse(app, arguments)
  local words, skip = { "--config=absent.lua" }, false
  for _, word in ipairs(arguments) do
    if not skip and not word:find "^%-%-config" then words[#words + 1] = word end
    skip = word == "--config"
  end
  words[#words + 1] = { stdin = "" }
  return app:moontide(unpack(words))
end

local function subcommand_of(arguments)
  local at = 1
  while (arguments[at] or ""):find "^%-" do
    at = at + ((arguments[at] == "--config" or arguments[at] == "--database") and 2 or 1)
  end
  return arguments[at]
end

-- `new` reads no configuration, so two more arguments stop it. The error names the one that follows DIR.
local function refusal_of_new(app, arguments)
  local words = { unpack(arguments) }
  words[#words + 1], words[#words + 2] = "FIRST", "SECOND"
  local message = parse(app, words).err
  if message:find "argument 'SECOND'" then return "new needs more arguments" end
  return not message:find "argument 'FIRST'" and message or nil
end

-- `test` passes unknown options on to busted, which prints its own after a usage error.
local function unknown_test_option(app, arguments)
  local known = app:moontide("help", "test").out .. app:moontide("test", "--", "--help").err
  for _, word in ipairs(arguments) do
    local option = word:match "^%-[%w-]+"
    if option and not known:find("%s" .. option:gsub("%-", "%%-") .. "[%s,=]") then
      return "unknown option " .. option
    end
  end
end

-- Returns nil if the program accepts the command.
local function refusal(app, arguments)
  local subcommand = subcommand_of(arguments)
  if subcommand == "lua" then return nil end -- it would run its file, and takes any arguments
  if subcommand == "new" then return refusal_of_new(app, arguments) end
  local result = parse(app, arguments)
  if result.code == 0 or result.err:find "^moontide: cannot open" then return nil end
  if not result.err:find("cannot read the configuration absent.lua", 1, true) then return result.err end
  return subcommand == "test" and #arguments > 1 and unknown_test_option(app, arguments) or nil
end

local function is_omission(message)
  for _, omission in ipairs(OMISSIONS) do
    if message:find(omission) then return true end
  end
  return false
end

local function refusals(page)
  local app, found = folder.new(), {}
  for _, command in ipairs(commands_of(page)) do
    local message = refusal(app, command.arguments)
    if message and not (command.inline and is_omission(message)) then
      found[#found + 1] = table.concat(command.arguments, " ") .. "\n" .. message
    end
  end
  local written = app:exec("ls", "-A").out
  app:close()
  assert(written == "", "a command has run, and has written " .. written)
  return found
end

describe("the program", function()
  local pipe = assert(io.popen "ls *.md docs/*.md docs/*/*.md docs/*/*/*.md examples/*/README.md")
  local total = 0
  for path in pipe:lines() do
    local page = process.read_file(folder.source(path))
    total = total + #commands_of(page)
    it("accepts the commands in " .. path, function() assert.same({}, refusals(page)) end)
  end
  pipe:close()

  it("is given the manual's several hundred commands", function() assert.is_true(total > 300) end)
end)

describe("the check of the manual's commands", function()
  local function block(text) return "```sh\n" .. text .. "\n```\n" end

  it("finds commands in pipelines, sessions and sentences", function()
    local page = block [[
A=1 moontide run &   # moontide comment
echo 'moontide quoted' | moontide emit \
  --at "a b" > out && (cd x; moontide test 2>&1)]]
      .. "1. Step\n   ```console\n   $ moontide jobs\n   moontide output\n   ```\n"
      .. "Run `moontide\nappend [FILE]`, or `moontide` with `moontide.uuid`.\n"
    local found = {}
    for i, command in ipairs(commands_of(page)) do found[i] = table.concat(command.arguments, ",") end
    assert.same({ "run", "emit,--at,a b", "test", "jobs", "append,FILE" }, found)
  end)

  for _, case in ipairs {
    { "stauts", "unknown subcommand" },
    { "status --wacth", "unknown option" },
    { "sagas order --state stuck", "does not accept 'order'" },
    { "sagas list --state broken", "takes one of" },
    { "jobs list --all", "is for jobs retry" },
    { "pause a b", "does not take the argument 'b'" },
    { "new a b", "does not take the argument 'b'" },
    { "new a --form url", "unknown option" },
    { "test --coverge", "unknown option" },
  } do
    local command, reason = unpack(case)
    it("refuses moontide " .. command, function()
      assert.matches(reason, refusals(block("moontide " .. command))[1], 1, true)
      assert.matches(reason, refusals("`moontide " .. command .. "`")[1], 1, true)
    end)
  end

  it("allows missing arguments only in a sentence", function()
    for _, command in ipairs { "moontide seek mails", "moontide sagas show", "moontide new --from URL" } do
      assert.equal(1, #refusals(block(command)), command)
      assert.same({}, refusals("`" .. command .. "`"))
    end
  end)
end)
