-- Tags follow every edit of the code and data that an upcast function reads.
local application = require "spec.support.application"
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
