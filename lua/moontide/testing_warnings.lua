--- Collects the warnings about specs that test nothing. `moontide test` loads this module first, so all spec files
-- share it, and prints the warnings at the end. A later spec can therefore disprove one.
local core = require "moontide.core"

local warnings = {}

---@type { text: string, holds?: fun(): boolean }[]
local list = {}
local known = {}

--- What any spec of the run has observed, by kind and name.
---@type table<string, table<string, true>>
warnings.seen = { appended = {}, dispatched = {}, emitted = {}, required = {}, streams = {} }

--- The stubs and spies that moontide.testing_stubs has not judged yet.
warnings.spies = {}

--- The line of the spec that has called the kit.
---@return string
function warnings.where()
  for level = 2, 30 do
    local file, line = core.where(level)
    if file and not file:find "^moontide/" and not file:find "luassert/" then return ("%s:%d"):format(file, line) end
  end
  return "?"
end

---@param where string
---@param text string
---@param holds? fun(): boolean is asked at the end of the run
function warnings.add(where, text, holds)
  text = where .. ": " .. text
  if not known[text] then known[text], list[#list + 1] = true, { text = text, holds = holds } end
end

---@return string[]
function warnings.all()
  local texts = {}
  for _, warning in ipairs(list) do
    if warning.holds == nil or warning.holds() then texts[#texts + 1] = warning.text end
  end
  return texts
end

return warnings
