-- Checks the manual's links and loads its complete Lua examples.
--
-- A `lua` block is a configuration if its first line is "-- moontide.conf.lua",
-- a file for --map if that line is "-- map.lua",
-- and a script if it has an unindented `return` and uses the moontide module.
-- Other blocks are fragments, which only have to compile here. spec/manual runs the examples.
local folder = require "spec.support.folder"
local process = require "spec.support.process"

local PRELUDE = 'local moontide = require "moontide"; local t = moontide.types; '

local function read(path)
  return process.read_file(folder.source(path))
end

local function list_pages()
  local pipe = assert(io.popen "ls *.md docs/*.md docs/*/*.md docs/*/*/*.md examples/*/README.md")
  local paths = {}
  for path in pipe:lines() do paths[#paths + 1] = path end
  pipe:close()
  return paths
end

local function prose(text)
  return (text:gsub("\n```.-\n```", "\n"))
end

local function blocks(text, language)
  return text:gmatch("\n```" .. language .. "\n(.-\n)```")
end

local function has_anchor(text, anchor)
  for heading in ("\n" .. prose(text)):gmatch "\n#+ ([^\n]+)" do
    if heading:lower():gsub("[^%w _-]", ""):gsub(" ", "-") == anchor then return true end
  end
  return false
end

local function broken_links(path, text)
  local broken = {}
  for link in prose(text):gsub("`[^`]*`", ""):gmatch "%]%(([^)%s]+)%)" do
    if not link:find "^%a+:" then
      local name, anchor = link:match "^([^#]*)#?(.*)$"
      local target = name == "" and path or (path:match "^.*/" or "") .. name
      local file = io.open(folder.source(target))
      if not file or anchor ~= "" and not has_anchor(file:read "*a" or "", anchor) then
        broken[#broken + 1] = link
      end
      if file then file:close() end
    end
  end
  return broken
end

-- Returns nil for a fragment.
local function example_files(code, page)
  if code:find "^%-%- moontide%.conf%.lua" then
    return {
      ["moontide.conf.lua"] = code,
      ["handlers/example.lua"] = PRELUDE .. 'return moontide.event_type "example.Happened" {}',
      ["secrets/database-url"] = "sqlite:example.db",
    }
  end
  if code:find "^%-%- map%.lua" then return { ["map.lua"] = code } end
  if not (("\n" .. code):find "\nreturn " and code:find "moontide%.") then return nil end
  local files = { ["handlers/example.lua"] = PRELUDE .. code }
  for name in code:gmatch 'tables = "([^"]+)"' do files[name] = blocks(page, "sql")() end
  for _, name in ipairs { "tickets", "customers", "loans", "catalog" } do
    if code:find(('"read-model:%s"'):format(name), 1, true) then
      files["handlers/" .. name .. ".lua"] = PRELUDE
        .. ("return moontide.projection %q { on = { A = print } }"):format(name)
    end
  end
  if code:find('"table:store"', 1, true) then
    files["handlers/source.lua"] = PRELUDE .. 'return moontide.source "store" { layout = "eventsourcing" }'
  end
  if code:find "collection =" then files["moontide.conf.lua"] = blocks(page, "lua")() end
  if code:find "moontide.inbox" then -- `check` requires these settings, but does not connect
    files["moontide.conf.lua"] = [[return { brokers = { kafka = { url = "kafka://127.0.0.1:1" } },
      secrets = { box = "whsec_" .. ("A"):rep(32) } }]]
  end
  return files
end

local function example_error(code, page)
  local files = example_files(code, page)
  if not files then
    local compiled, reason = loadstring(code)
    if compiled or loadstring("return {" .. code .. "}") then return nil end
    return reason
  end
  local app = folder.new()
  for name, text in pairs(files) do app:write(name, text) end
  local required = {}
  for name in code:gmatch '%.%. env "([%w_]+)"' do required[name] = ("x"):rep(32) end
  local result = files["map.lua"] and app:moontide("append", "--map=map.lua", "--database=sqlite:m.db", { stdin = "" })
    or app:moontide("check", "--quiet", { env = required })
  app:close()
  return result.code ~= 0 and result.err or nil
end

describe("the manual", function()
  local pages = list_pages()

  it("lists every page in docs/README.md", function()
    assert.is_true(#pages > 30)
    local index, unlisted = read "docs/README.md", {}
    for _, path in ipairs(pages) do
      local name = path:match "^docs/(.*)"
      if name and name ~= "README.md" and not index:find("](" .. name, 1, true) then unlisted[#unlisted + 1] = path end
    end
    assert.same({}, unlisted)
  end)

  for _, path in ipairs(pages) do
    it("has working links and Lua examples in " .. path, function()
      local text = read(path)
      assert.same({}, broken_links(path, text))
      for code in blocks(text, "lua") do assert.is_nil(example_error(code, text), code) end
    end)
  end
end)

describe("the manual check", function()
  it("detects missing files and headings", function()
    assert.same({ "absent.md", "sagas.md#absent" },
      broken_links("docs/guide/sql.md", "[a](absent.md) [b](sagas.md#absent) [c](sagas.md#deadlines)"))
  end)

  it("detects invalid scripts, configurations and fragments", function()
    assert.matches("feilds", example_error('return moontide.projection "p" { feilds = {} }', ""))
    assert.matches("wrokers", example_error("-- moontide.conf.lua\nreturn { wrokers = 1 }", ""))
    assert.matches("expected", example_error("key = function(", ""))
  end)
end)
