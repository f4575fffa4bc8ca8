--- The report of `moontide test --coverage`.
local code_lines = require "moontide.code_lines"
local core = require "moontide.core"

local coverage = {}

---@param path string
---@return boolean
local function is_script(path)
  local name = path:match "[^/]*$"
  return name:find "^[^.].*%.lua$" ~= nil and not path:find "^spec/" and not name:find "_spec%.lua$"
    and not name:find "%.conf%.lua$"
end

--- Lists the application's scripts and modules, whether or not they were loaded.
---@param root string the absolute path of the working folder
---@param scripts string the scripts folder, which may be elsewhere
---@return string[]
local function find_scripts(root, scripts)
  local paths, seen = {}, {}
  for found in (core.files "." .. core.files(scripts)):gmatch "%Z+" do
    local path = found:sub(1, #root + 1) == root .. "/" and found:sub(#root + 2) or found:match "^%./(.*)" or found
    if is_script(path) and not seen[path] then paths[#paths + 1], seen[path] = path, true end
  end
  table.sort(paths)
  return paths
end

--- Joins lines without hits into ranges, such as "3, 7-12".
---@param lines table[]
---@return string
local function missing(lines)
  local ranges, first = {}, nil
  for index, entry in ipairs(lines) do
    first = entry.hits == 0 and (first or entry.line) or nil
    if first and (index == #lines or lines[index + 1].hits > 0) then
      ranges[#ranges + 1] = first == entry.line and first or first .. "-" .. entry.line
    end
  end
  return table.concat(ranges, ", ")
end

---@param probe table
---@param scripts string
---@return table[] files
local function measure(probe, scripts)
  local files = {}
  for _, path in ipairs(find_scripts(probe.folder, scripts)) do
    local lines, problem = code_lines(path)
    if problem then io.stderr:write("moontide test: coverage: ", problem, "\n") end
    local file = { path = path, lines = lines or {}, run = 0 }
    for _, entry in ipairs(file.lines) do
      entry.hits = probe.hits(path, entry.defined, entry.line)
      if entry.hits > 0 then file.run = file.run + 1 end
    end
    files[#files + 1] = file
  end
  return files
end

---@param files table[]
---@return string
local function lcov(files)
  local out = {}
  for _, file in ipairs(files) do
    out[#out + 1] = ("TN:\nSF:%s\n"):format(file.path)
    for _, entry in ipairs(file.lines) do out[#out + 1] = ("DA:%d,%d\n"):format(entry.line, entry.hits) end
    out[#out + 1] = ("LF:%d\nLH:%d\nend_of_record\n"):format(#file.lines, file.run)
  end
  return table.concat(out)
end

---@param files table[]
---@return string
local function summary(files)
  local width, total, run = #"total", 0, 0
  for _, file in ipairs(files) do width = math.max(width, #file.path) end
  local function row(name, count, hit, rest)
    -- The percentage is rounded down, so that 100% means every line.
    local percent = count > 0 and math.floor(hit * 1000 / count) / 10 or 100
    return (("%s%s  %5d  %5d  %5.1f%%  %s"):format(name, (" "):rep(width - #name), count, hit, percent, rest)
      :gsub(" +$", ""))
  end
  local out = { "", "file" .. (" "):rep(width - 4) .. "  lines    run   cover  missing" }
  for _, file in ipairs(files) do
    out[#out + 1] = row(file.path, #file.lines, file.run, missing(file.lines))
    total, run = total + #file.lines, run + file.run
  end
  out[#out + 1] = row("total", total, run, "")
  return table.concat(out, "\n") .. "\n"
end

--- Prints the summary and writes the lcov file.
---@param probe table
---@param scripts string
---@param path string
---@param out file*
---@return string? problem why the file could not be written
function coverage.report(probe, scripts, path, out)
  local files = measure(probe, scripts)
  out:write(summary(files))
  local file, problem = io.open(path:find "^/" and path or probe.folder .. "/" .. path, "wb")
  if not file then return problem end
  local written, unwritten = file:write(lcov(files))
  local closed, unclosed = file:close()
  if not (written and closed) then return ("%s: %s"):format(path, unwritten or unclosed) end
  out:write("coverage was written to ", path, "\n")
end

return coverage
