--- Dates (YYYY-MM-DD) and RFC 3339 times as text. Nothing here reads a clock.
local name, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
assert(name)

local date = {}

local calendar = require "moontide.date_days"
local to_days, from_days = calendar.to_days, calendar.from_days

local DAY = 86400
local SECONDS = { second = 1, minute = 60, hour = 3600 }
local DAYS = { day = 1, week = 7 }
local MONTHS = { month = 1, year = 12 }

local function parse(day, what)
  local instant = type(day) == "string" and #day == 10 and native.timestamp(day .. "T00:00:00Z")
  if not instant then
    error(("%s: a day must be text like 2024-05-31, not %s"):format(what, tostring(day)), 3)
  end
  return to_days(tonumber(day:sub(1, 4)), tonumber(day:sub(6, 7)), tonumber(day:sub(9, 10)))
end

--- The fraction stays text, because a double cannot hold every microsecond.
---@param timestamp any
---@param what string
---@return integer seconds, string micros
local function parse_time(timestamp, what)
  if type(timestamp) ~= "string" then
    error(("%s: an RFC 3339 time expected, got a %s"):format(what, type(timestamp)), 3)
  end
  local instant, why = native.timestamp(timestamp)
  if not instant then error(what .. ": " .. why, 3) end
  local year, month, day, hour, minute, second, micros = instant:match "(%d+)-(%d+)-(%d+)T(%d+):(%d+):(%d+).(%d+)"
  return to_days(year + 0, month + 0, day + 0) * DAY + hour * 3600 + minute * 60 + second, micros
end

---@return integer
local function utc() return 0 end

---@param zone any
---@param what string
---@return moontide.Offsets
local function offsets(zone, what)
  if zone == nil or zone == "UTC" then return utc end
  local found, why = require("moontide.date_zone").find(zone)
  return found or error(what .. ": " .. why, 3)
end

--- A repeated or skipped local time uses the offset from before the change.
---@param wall integer
---@param offset moontide.Offsets
---@return integer
local function from_wall(wall, offset)
  local before, after = offset(wall - DAY), offset(wall + DAY)
  if offset(wall - before) ~= before and offset(wall - after) == after then return wall - after end
  return wall - before
end

---@param seconds integer
---@param micros string? nil for a date
---@param what string
---@return string
local function format(seconds, micros, what)
  local valid = seconds >= -62167219200 and seconds < 253402300800
  if not valid then error(what .. ": years must be from 0000 to 9999", 3) end
  local day = ("%04d-%02d-%02d"):format(from_days(math.floor(seconds / DAY)))
  if not micros then return day end
  return ("%sT%02d:%02d:%02d.%sZ"):format(day, math.floor(seconds / 3600) % 24, math.floor(seconds / 60) % 60,
    seconds % 60, micros)
end

---@param timestamp string
---@param zone? string
---@return string
function date.of(timestamp, zone)
  -- date.of(text:gsub(...)) also passes a count.
  if type(zone) == "number" then zone = nil end
  local instant = zone == nil and type(timestamp) == "string" and native.timestamp(timestamp)
  if instant then return instant:sub(1, 10) end
  local what = "moontide.date.of"
  local seconds = parse_time(timestamp, what)
  return (format(seconds + offsets(zone, what)(seconds), nil, what))
end

---@param day string
---@param time string
---@param zone? string
---@return string
function date.at(day, time, zone)
  local what = "moontide.date.at"
  parse(day, what)
  local text = type(time) == "string" and native.timestamp(day .. "T" .. time .. (#time == 5 and ":00Z" or "Z"))
  if not text then error(("%s: expected a time like 15:00 or 15:00:30, got %s"):format(what, tostring(time)), 2) end
  local wall, micros = parse_time(text, what)
  return (format(from_wall(wall, offsets(zone, what)), micros, what))
end

---@param timestamp string
---@param zone? string
---@return table
function date.parts(timestamp, zone)
  local seconds, micros = parse_time(timestamp, "moontide.date.parts")
  local offset = offsets(zone, "moontide.date.parts")(seconds)
  local days, time = math.floor((seconds + offset) / DAY), (seconds + offset) % DAY
  local year, month, day = from_days(days)
  return {
    year = year, month = month, day = day, weekday = (days + 3) % 7 + 1, offset = offset,
    hour = math.floor(time / 3600), minute = math.floor(time / 60) % 60, second = time % 60,
    microsecond = tonumber(micros),
  }
end

---@param from string
---@param to string
---@return number
function date.seconds(from, to)
  local first, first_micros = parse_time(from, "moontide.date.seconds")
  local last, last_micros = parse_time(to, "moontide.date.seconds")
  return last - first + (tonumber(last_micros) - tonumber(first_micros)) / 1e6
end

---@param timestamp string
---@return number
function date.to_unix(timestamp)
  local seconds, micros = parse_time(timestamp, "moontide.date.to_unix")
  return seconds + tonumber(micros) / 1e6
end

--- Converts Unix time to an RFC 3339 time in UTC, rounded to microseconds.
---@param seconds number
---@return string
function date.from_unix(seconds)
  local valid = type(seconds) == "number" and seconds >= -62167219200 and seconds < 253402300800
  if not valid then
    error(("moontide.date.from_unix: expected seconds since 1970 within the years 0000 to 9999, got %s %s")
      :format(type(seconds), tostring(seconds)), 2)
  end
  local micros = math.floor(seconds % 1 * 1e6 + 0.5)
  local whole = math.floor(seconds) + math.floor(micros / 1e6)
  return (format(whole, ("%06d"):format(micros % 1e6), "moontide.date.from_unix"))
end

---@param wall integer
---@param count integer
---@param unit string
---@return integer
local function add_calendar(wall, count, unit)
  if DAYS[unit] then return wall + count * DAYS[unit] * DAY end
  local year, month, day = from_days(math.floor(wall / DAY))
  local months = year * 12 + month - 1 + count * MONTHS[unit]
  year, month = math.floor(months / 12), months % 12 + 1
  return math.min(to_days(year, month, day), to_days(year, month + 1, 0)) * DAY + wall % DAY
end

---@param value string a date or a time
---@param count integer
---@param unit? string
---@param zone? string
---@return string
function date.add(value, count, unit, zone)
  local what = "moontide.date.add"
  -- date.add(day, math.modf(n)) also passes a fraction.
  local word = (unit == nil or type(unit) == "number") and "day" or tostring(unit):gsub("s$", "")
  if not (SECONDS[word] or DAYS[word] or MONTHS[word]) then
    error(("%s: unknown unit %s; use second, minute, hour, day, week, month or year"):format(what, tostring(unit)), 2)
  elseif type(count) ~= "number" or count % 1 ~= 0 then
    error(("%s: a whole number of %ss expected"):format(what, word), 2)
  end
  local offset = offsets(zone, what)
  if type(value) ~= "string" or #value <= 10 then
    local days = parse(value, what)
    if SECONDS[word] then error(("%s: cannot add %ss to a date; use date.at to make a time"):format(what, word), 2) end
    return (format(add_calendar(days * DAY, count, word), nil, what))
  end
  local seconds, micros = parse_time(value, what)
  if SECONDS[word] then
    seconds = seconds + count * SECONDS[word]
  elseif count ~= 0 then
    seconds = from_wall(add_calendar(seconds + offset(seconds), count, word), offset)
  end
  return (format(seconds, micros, what))
end

--- days(from, to): how many days lie between two days.
function date.days(from, to)
  return parse(to, "moontide.date.days") - parse(from, "moontide.date.days")
end

--- weekday(day): 1 for Monday to 7 for Sunday.
function date.weekday(day)
  return (parse(day, "moontide.date.weekday") + 3) % 7 + 1
end

return date
