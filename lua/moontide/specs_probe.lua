--- Starts the probe of `moontide test` and `moontide dead-letters debug`, and
-- formats what it has recorded.
local code_lines = require "moontide.code_lines"
local core = require "moontide.core"

local specs_probe = {}

---@class moontide.specs.Options
---@field scripts string
---@field config? string the value of --config
---@field scratch? string the value of --scratch, which is also in DATABASE_URL
---@field coverage? string the path of the lcov file
---@field warned string the warnings of `check` that were printed, one per line
---@field may_stop boolean
---@field breaks string[] each FILE:LINE or "error"

--- A line without code stands for the next line that has some.
---@param probe table
---@param target string
local function add_break(probe, target)
  local path, line = target:match "^(.+):(%d+)$"
  local lines, problem = code_lines(path)
  if problem then error(("--break %s: %s"):format(target, problem), 0) end
  for _, entry in ipairs(lines or {}) do
    if entry.line >= tonumber(line) then return probe.add_break(path, entry.defined, entry.line) end
  end
  error(("--break %s: there is no code at or after this line"):format(target), 0)
end

---@param options moontide.specs.Options
---@param errors? boolean whether to stop at errors even without `--break error`
---@return table probe
function specs_probe.start(options, errors)
  for _, target in ipairs(options.breaks) do errors = errors or target == "error" end
  local probe = core.probe { coverage = options.coverage, may_stop = options.may_stop, errors = errors }
  for _, target in ipairs(options.breaks) do
    if target ~= "error" then add_break(probe, target) end
  end
  return probe
end

--- The stack trace and the prints that belong to a failure, as text to append
-- to its message.
---@param probe table
---@param message string
---@return string
function specs_probe.explain(probe, message)
  local prints, failures = probe.recent()
  local out, quoted = {}, nil
  for _, failure in ipairs(failures) do
    if message:find(failure[1], 1, true) then quoted = failure end
  end
  local failure = quoted or failures[#failures]
  if failure then
    out[1] = quoted and "\nstack trace of the script:" or "\nlast error in a script: " .. failure[1]
    out[2] = failure[2]:gsub("[^\n]+", "  %0")
  end
  if #prints > 0 then out[#out + 1] = (failure and "" or "\n") .. "printed by scripts:" end
  if prints.omitted > 0 then out[#out + 1] = ("  (%d earlier lines are omitted)"):format(prints.omitted) end
  for _, line in ipairs(prints) do out[#out + 1] = ("  %s: %s"):format(line[1], line[2]) end
  return table.concat(out, "\n")
end

return specs_probe
