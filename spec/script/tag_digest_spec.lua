-- Tags follow every edit of the code and data that an upcast function reads.
local application = require "spec.support.application"
local process = require "spec.support.process"
local tagged = require "spec.support.tagged"

local OLD = '{"aggregate_type":"user","aggregate_id":"1","type":"Registered","revision":0,"payload":{"mail":"Ada"}}'

-- Each case is { module, start of the script, expression }. CASE becomes upper or lower.
local CASES = {
  ["a module"] = { "return { f = function(s) return s:CASE() end }", 'local m = require "m"', "m.f(p.mail)" },
  ["a module that it requires late"] = { "return function(s) return s:CASE() end", "", 'require("m")(p.mail)' },
  ["a constant"] = { "", 'local how = "CASE"', "string[how](p.mail)" },
  ["a lookup table"] = { 'return { Ada = { ("Ada"):CASE() } }', 'local m = require "m"', "m[p.mail][1]" },
  ["a library function's alias"] = { "", "local f = string.CASE", "f(p.mail)" },
  ["an inherited method"] = {
    "local C = {} C.__index = C function C:f(s) return s:CASE() end return setmetatable({}, C)",
    'local m = require "m"', "m:f(p.mail)" },
  ["a setting"] = { "", "", "string[moontide.config.how](p.mail)" },
}

describe("the tags of an upcast event #slow", function()
  local app

  before_each(function()
    app = application.new { database = require("spec.support.dialect").sqlite() }
    app:write("old.json", OLD)
    app:ok("append", "old.json")
  end)
  after_each(function() app:close() end)

  local function deploy(case, how)
    local step = ('tags = { "email" }, revision = 1, upcast = { [0] = function(p) p.email = %s end }'):format(case[3])
    app:write("m.lua", (case[1]:gsub("CASE", how)))
    app:write("handlers/users.lua", tagged.HEAD .. case[2]:gsub("CASE", how) .. "\n" .. tagged.users(step))
    app:write("settings.lua", ('return { scripts = "handlers", app = { how = %q, other = %q } }')
      :format(case[3]:find "config.how" and how or "", case[4] or ""))
    return tonumber(app:ok("tags", "index", "--json", "--config", "settings.lua"):match '"changed":%s*(%d+)')
  end

  for name, case in pairs(CASES) do
    it("follow an edit of " .. name, function()
      deploy(case, "upper")
      assert.equal(0, deploy(case, "upper"))
      assert.matches("taken", app:fails(3, "decide", "register", '{"email":"ADA"}', "--config", "settings.lua"))
      assert.equal(1, deploy(case, "lower"))
      assert.matches("taken", app:fails(3, "decide", "register", '{"email":"ada"}', "--config", "settings.lua"))
    end)
  end

  it("are kept after an edit of other members and settings", function()
    local module = "local M = {} function M.f(s) return M.g(s) end\nfunction M.g(s) return s end\n%s return M"
    local script, expression = 'local m = require "m"', 'm.f(p.mail) .. (moontide.config.suffix or "")'
    assert.equal(2, deploy({ module:format "", script, expression }, "upper"))
    assert.equal(0, deploy({ "-- Text\n" .. module:format "function M.h() end", script, expression, "x" }, "upper"))
  end)
end)

describe("the tags that an installed library computes #slow", function()
  local app, installed

  before_each(function()
    app = application.new { database = require("spec.support.dialect").sqlite() }
    app:configure 'modules = { "text", "other", "lpeg" }'
    app:write("old.json", OLD)
    app:ok("append", "old.json")
    installed = "installed"
  end)
  after_each(function() app:close() end)

  local function options()
    local folder = app:file(installed)
    return { env = { LUA_PATH = ("%s/?.lua;%s/?/init.lua;;"):format(folder, folder), LUA_CPATH = folder .. "/?.so;;" } }
  end

  local function script(head, expression)
    app:write("handlers/users.lua", tagged.HEAD .. head .. "\n" .. tagged.users(
      ('tags = { "email" }, revision = 1, upcast = { [0] = function(p) p.email = %s end }'):format(expression),
      ([[moontide.projection "users" { on = { Registered = function(state) state.mail = "Ada" end } },
        moontide.projection "seen" { source = "read-model:users",
          key = function(event) local p = event.payload return %s end,
          on = { ["read-model.Changed"] = function() end, ["read-model.Retracted"] = function() end } }]])
        :format(expression)))
  end

  local function index() return app:json("tags", "index", options()).changed end
  local function refusal(email) return app:fails(3, "decide", "register", '{"email":"' .. email .. '"}', options()) end

  local function fingerprint()
    app:ok("rebuild", "seen", options())
    app:ok("run", "--until-idle", options())
    return assert(app.db:value "SELECT sources_digest, key_digest, shape_digest, code_digest FROM CONSUMERS \z
      WHERE consumer_name = 'seen'")
  end

  -- Each case is { start of the script, expression }.
  for name, case in pairs {
    ["that the script requires"] = { 'local text = require "text"', "text.f(p.mail)" },
    ["that the function requires"] = { "", 'require("text").f(p.mail)' },
    ["that a late module requires"] = { "", 'require("m")(p.mail)' },
  } do
    it("follow an upgrade of a library " .. name, function()
      app:write("m.lua", 'return require("text").f')
      app:write("installed/other.lua", "return {}")
      app:write("installed/text/init.lua",
        'local f = require(... .. ".fold") return { f = function(s) return f(s) end }')
      app:write("installed/text/fold.lua", 'return function(s) return require("cases")(s) end')
      app:write("installed/cases.lua", "return string.upper")
      script('require "other" ' .. case[1], case[2])
      app:ok("run", "--until-idle", options())
      local before = fingerprint()
      assert.matches("taken", refusal "ADA")
      installed = "moved"
      assert(os.rename(app:file "installed", app:file "moved"))
      app:write("moved/other.lua", "return { 2 }")
      assert.equal(0, index())
      app:write("moved/cases.lua", "return string.lower")
      assert.matches("another definition of the tag", refusal "ada")
      assert.equal(1, index())
      assert.matches("taken", refusal "ada")
      app:write("moved/text/fold.lua", "return string.upper")
      assert.equal(1, index())
      assert.equal(before, fingerprint())
    end)
  end

  it("follow an edited pattern and an upgrade of a C library", function()
    local function install(suffix)
      local bytes = assert(process.read_file(assert(package.searchpath("lpeg", package.cpath))))
      app:write("installed/new", bytes .. suffix)
      assert(os.rename(app:file "installed/new", app:file "installed/lpeg.so"))
    end
    local head = 'local lpeg = require "lpeg" local patterns = { lpeg.C(%d) }'
    install ""
    script(head:format(1), "patterns[1]:match(p.mail)")
    assert.matches("taken", refusal "A")
    script(head:format(2), "patterns[1]:match(p.mail)")
    assert.equal(1, index())
    assert.matches("taken", refusal "Ad")
    install "2"
    assert.equal(1, index())
    script(head:format(2), "lpeg.match(lpeg.C(1), p.mail)")
    assert.equal(1, index())
    script(head:format(3), "lpeg.match(lpeg.C(1), p.mail)")
    assert.equal(0, index())
    install "3"
    assert.equal(1, index())

    -- A reload keeps the loaded code, so the index must be built again after the restart.
    local host = app:start("run", options())
    host:worker()
    app:ok("reload", options())
    install "4"
    app:write("handlers/other.lua", tagged.HEAD .. 'return moontide.event_type "Other" {}')
    app:ok("reload", options())
    host:stop()
    assert.equal(1, index())
  end)
end)
