-- Lists the program's subcommands, options and default settings, one per string.
local folder = require "spec.support.folder"
local json = require("moontide").json

return function()
  local app, lines = folder.new(), {}
  for verb in app:moontide("--help").out:gmatch "\n  (%l[%l-]*)" do
    for option in app:moontide("help", verb).out:gmatch "\n  (%-%-[%l-]+)" do
      lines[#lines + 1] = verb .. " " .. option
    end
  end
  app:write("moontide.conf.lua", "return {}")
  app:write("handlers/one.lua", 'return require("moontide").publisher "one" { to = "stdout:" }')
  local checked = app:moontide("check", "--json")
  app:close()
  for name, setting in pairs(json.decode(checked.out).configuration) do
    lines[#lines + 1] = name .. " = " .. json.encode(setting.value)
  end
  table.sort(lines)
  return lines
end
