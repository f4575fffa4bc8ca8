-- A collection cannot be interrupted, so a long series of them would make a call look hung.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local SCRIPT = [[
local moontide = require "moontide"
local counting = false
local function count()
  if not counting then return end
  io.stdout:write "collected\n"
  getmetatable(newproxy(true)).__gc = count
end
return moontide.listener "decoder" { start = "beginning", retry = { attempts = 1 }, on = { Go = function()
  local text = "[" .. ("{},"):rep(400000) .. "{}]"
  counting = true
  count()
  pcall(moontide.json.decode, text)
  counting = false
end } }]]

dialect.only("sqlite", function(database)
  it("live data reaches limits.memory after few collections", function()
    local app = application.new { database = database, handlers = { ["a.lua"] = SCRIPT },
      config = 'grants = { "io", "newproxy" }, limits = { memory = "16MiB" }' }
    finally(function() app:close() end)
    app:append { { type = "Go" } }
    local result = app:expect(1, "run", "--until-idle")
    local _, collections = result.out:gsub("collected", "")
    assert.matches("limits.memory", result.err, 1, true)
    assert.is_true(collections > 1 and collections < 16, collections .. " collections")
  end)
end)
