-- limits.time is the time of a handler call. Loading has its own allowance.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local BUSY = "for _ = 1, 5e6 do end " -- several milliseconds

describe("limits.time", function()
  local app

  before_each(function()
    app = application.new { database = dialect.sqlite(), config = 'limits = { time = "1ms" }' }
  end)
  after_each(function() app:close() end)

  local function declare(text) app:write("handlers/all.lua", 'local m = require "moontide"\n' .. text) end

  it("does not limit the loading of scripts and modules, or the search for a due time", function()
    app:write("lib/table.lua", BUSY)
    declare(BUSY .. [[require "lib.table"
      return m.schedule "leap" { cron = "0 0 29 2 *", zone = "Europe/Oslo", emit = "Leap" }]])
    app:ok "check"
    app:ok("run", "--until-idle")
  end)

  it("does not limit the loading of a map file", function()
    app:write("map.lua", BUSY .. "return function() end")
    app:ok("append", "--map", "map.lua", { stdin = "" })
  end)

  it("ends a handler that keeps requiring a built-in module that cannot load", function()
    declare [[return m.aggregate "a" { apply = { E = function() end },
      commands = { go = function() while true do pcall(require, "moontide.testing") end end } }]]
    assert.matches("handler ran longer than limits.time = 1ms\n", app:fails(1, "command", "a", "1", "go"), 1, true)
  end)
end)
