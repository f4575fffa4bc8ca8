--- Time zones from the system's TZif files (RFC 8536). The C library would need
-- a change of TZ, which is unsafe while other threads run.
local _, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
local calendar = require "moontide.date_days"

---@alias moontide.Offsets fun(unix: integer): integer seconds east of UTC

local zone = {}
local HEADER = 44
---@type table<string, moontide.Offsets>
local loaded = {}

---@param text string [+-]hh[:mm[:ss]]
---@return integer
local function duration(text)
  local sign, hours, minutes, seconds = text:match "^([+-]?)(%d+):?(%d*):?(%d*)$"
  return (sign == "-" and -1 or 1) * (hours * 3600 + (tonumber(minutes) or 0) * 60 + (tonumber(seconds) or 0))
end

--- Returns a function that gives the local time of a yearly change.
---@param text string Mm.w.d, Jn or n, with an optional /time
---@return fun(year: integer): integer
local function parse_change(text)
  local time = duration(text:match "/(.*)" or "2")
  local month, week, weekday = text:match "^M(%d+)%.(%d)%.(%d)"
  local julian, number = text:match "^(J?)(%d+)"
  assert(month or number)
  return function(year)
    local day
    if month then
      local first = calendar.to_days(year, month + 0, 1)
      day = first + (weekday - first - 4) % 7 + (week - 1) * 7
      if day >= calendar.to_days(year, month + 1, 1) then day = day - 7 end
    elseif julian == "J" and number + 0 >= 60 then
      day = calendar.to_days(year, 3, number - 59)
    else
      day = calendar.to_days(year, 1, number + (julian == "J" and 0 or 1))
    end
    return day * 86400 + time
  end
end

---@param text string a POSIX rule, such as CET-1CEST,M3.5.0,M10.5.0/3
---@return moontide.Offsets
local function parse_rule(text)
  local west, rest = text:gsub("<.->", "X"):match "^%a+([%d:+-]+)(.*)$"
  local standard = 0 - duration(west)
  if rest == "" then return function() return standard end end
  local summer_west, first, last = rest:match "^%a+([^,]*),([^,]+),([^,]+)$"
  local summer = summer_west == "" and standard + 3600 or 0 - duration(summer_west)
  local starts, ends = parse_change(first), parse_change(last)
  return function(unix)
    local year = calendar.from_days(math.floor((unix + standard) / 86400))
    local from, to = starts(year) - standard, ends(year) - summer
    if from < to then return unix >= from and unix < to and summer or standard end
    return unix >= to and unix < from and standard or summer
  end
end

--- Raises an error if the file is damaged or counts leap seconds.
---@param bytes string
---@return moontide.Offsets
function zone.parse(bytes)
  ---@type fun(at: integer, size: integer): integer
  local function signed(at, size)
    local value = (bytes:byte(at + 1) + 128) % 256 - 128
    for i = 2, size do value = value * 256 + bytes:byte(at + i) end
    return value
  end
  ---@type fun(at: integer, width: integer): integer
  local function block_end(at, width)
    assert(bytes:sub(at + 1, at + 4) == "TZif" and signed(at + 28, 4) == 0)
    return at + HEADER + signed(at + 20, 4) + signed(at + 24, 4) + signed(at + 32, 4) * (width + 1)
      + signed(at + 36, 4) * 6 + signed(at + 40, 4)
  end
  local start = block_end(0, 4) -- the first block has only 32-bit times
  local footer = bytes:sub(block_end(start, 8) + 1):match "^\n([^\n]*)\n"
  local rule = footer ~= "" and parse_rule(footer)
  local count, data = signed(start + 32, 4), start + HEADER
  local times, offsets = {}, { [0] = signed(data + count * 9, 4) }
  for i = 1, count do
    times[i] = signed(data + (i - 1) * 8, 8)
    offsets[i] = signed(data + count * 9 + bytes:byte(data + count * 8 + i) * 6, 4)
  end
  return function(unix)
    local low, high = 0, count
    while low < high do
      local middle = math.ceil((low + high) / 2)
      if times[middle] <= unix then low = middle else high = middle - 1 end
    end
    return low == count and rule and rule(unix) or offsets[low]
  end
end

---@param name any
---@return moontide.Offsets?, string? problem
function zone.find(name)
  if loaded[name] then return loaded[name] end
  -- "localtime" would make results depend on the machine.
  local bytes = type(name) == "string" and name:find "^%u[%w_/+-]*$" and native.zone_file(name)
  if not bytes then
    return nil, ("unknown time zone %s; use a name like Europe/Berlin, and install tzdata"):format(tostring(name))
  end
  local good, found = pcall(zone.parse, bytes)
  if not good then return nil, ("cannot read the time zone %s; reinstall tzdata"):format(name) end
  loaded[name] = found
  return found
end

return zone
