-- Returns a statement of sql/ as expanded for a dialect, without comments.
local cache = {}

return function(dialect, name)
  local command = ("python3 sql/embed.py --show %s %s"):format(dialect, name)
  if not cache[command] then
    local pipe = assert(io.popen(command))
    cache[command] = pipe:read "*a":gsub("%-%-[^\n]*\n", "")
    pipe:close()
  end
  assert(cache[command] ~= "", command .. " printed nothing")
  return cache[command]
end
