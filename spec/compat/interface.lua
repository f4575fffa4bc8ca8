-- Lists the program's subcommands, options, default settings and HTTP routes, one per string.
local folder = require "spec.support.folder"
local json = require("moontide").json

local function add_routes(lines, document)
  for path, methods in pairs(document.paths) do
    for method, operation in pairs(methods) do
      local name = operation.operationId
      lines[#lines + 1] = ("route %s: %s %s"):format(name, method:upper(), path)
      for _, parameter in ipairs(operation.parameters or {}) do
        if parameter["in"] ~= "path" then
          lines[#lines + 1] = ("route %s: %s %s"):format(name, parameter["in"], parameter.name)
        end
      end
      local body = operation.requestBody and operation.requestBody.content["application/json"]
      for member in pairs(body and body.schema.properties or {}) do
        lines[#lines + 1] = ("route %s: body %s"):format(name, member)
      end
    end
  end
end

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
  local described = app:moontide "openapi"
  app:close()
  add_routes(lines, json.decode(described.out))
  for name, setting in pairs(json.decode(checked.out).configuration) do
    lines[#lines + 1] = name .. " = " .. json.encode(setting.value)
  end
  table.sort(lines)
  return lines
end
