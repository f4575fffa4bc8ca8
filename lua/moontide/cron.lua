--- Cron expressions: parsing, and the next due time in a time zone.
local calendar = require "moontide.date_days"

local cron = {}

local DAY = 86400
local LAST_TIME = 253402300799 -- the end of the year 9999
-- The rarest expressions, such as a fifth Monday in February, match every 40 years.
local SEARCH_DAYS = 41 * 366

---@class moontide.CronField
---@field name string
---@field least integer
---@field most integer
---@field words? string[] names of the values, starting at `least`

---@type moontide.CronField[]
local FIELDS = {
  { name = "minute", least = 0, most = 59 },
  { name = "hour", least = 0, most = 23 },
  { name = "day", least = 1, most = 31 },
  { name = "month", least = 1, most = 12,
    words = { "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec" } },
  { name = "weekday", least = 0, most = 7, words = { "sun", "mon", "tue", "wed", "thu", "fri", "sat" } },
}

local MACROS = {
  ["@hourly"] = "0 * * * *", ["@daily"] = "0 0 * * *", ["@midnight"] = "0 0 * * *", ["@weekly"] = "0 0 * * 0",
  ["@monthly"] = "0 0 1 * *", ["@yearly"] = "0 0 1 1 *", ["@annually"] = "0 0 1 1 *",
}

--- The sets have numbers as keys. `day` may have "l" (the last day), and `weekday` keys like "5#2" and "5#l".
---@class moontide.Cron
---@field minute table<integer, true>
---@field hour table<integer, true>
---@field day table<integer|string, true>
---@field month table<integer, true>
---@field weekday table<integer|string, true>
---@field either boolean a date matches by its day or by its weekday
---@field surprising boolean Vixie cron would require both
---@field fixed boolean the expression names times of day, rather than an interval

---@param field moontide.CronField
---@param text string
---@return integer?
local function value_of(field, text)
  for index, word in ipairs(field.words or {}) do
    if word == text then return field.least + index - 1 end
  end
  local number = text:find "^%d%d?$" and tonumber(text)
  return number and number >= field.least and number <= field.most and number or nil
end

--- Returns the key of an item that selects one day of a month.
---@param field moontide.CronField
---@param item string
---@return string?
local function ordinal_of(field, item)
  if field.name == "day" and item == "l" then return item end
  if field.name ~= "weekday" then return nil end
  local word, nth = item:match "^(%w+)#([1-5])$"
  local weekday = value_of(field, word or item:match "^(%w+)l$" or item:match "^l(%w+)$" or "")
  return weekday and ("%d#%s"):format(weekday % 7, nth or "l")
end

--- Adds the values of one item of a list to `set`.
---@param field moontide.CronField
---@param item string
---@param set table<integer|string, true>
---@return string? problem
local function add_item(field, item, set)
  local ordinal = ordinal_of(field, item)
  if ordinal then
    set[ordinal] = true
    return nil
  end
  local weekly = field.name == "weekday"
  local range, step = item:match "^(.*)/(%d+)$"
  range = range or item
  local from, to = range:match "^(%w+)%-(%w+)$"
  local first, last = value_of(field, from or range), value_of(field, to or range)
  if range == "*" then
    first, last = field.least, field.most
  elseif step and not to then
    last = weekly and first ~= 7 and 6 or field.most
  elseif weekly and last == 0 and first ~= 0 then
    last = 7 -- "sat-sun"
  end
  if not first or not last then
    return ("use values from %d to %d%s"):format(field.least, field.most,
      field.words and (" or names like %s"):format(field.words[2]) or "")
  elseif first > last then
    return "a range must ascend; split it in two"
  end
  local stride = tonumber(step) or 1
  if stride < 1 or stride > field.most + 1 then
    return ("a step must be from 1 to %d; use `every` for longer intervals"):format(field.most + 1)
  end
  for value = first, last, stride do set[weekly and value % 7 or value] = true end
  return nil
end

---@param parsed moontide.Cron
---@param days integer since 1970
---@return boolean?
local function matches_date(parsed, days)
  local year, month, day = calendar.from_days(days)
  if not parsed.month[month] then return false end
  local left, weekday = calendar.to_days(year, month + 1, 0) - days, (days + 4) % 7
  local by_day = parsed.day[day] or left == 0 and parsed.day.l
  local by_weekday = parsed.weekday[weekday] or parsed.weekday[weekday .. "#" .. math.ceil(day / 7)]
    or left < 7 and parsed.weekday[weekday .. "#l"]
  if parsed.either then return by_day or by_weekday end
  return by_day and by_weekday
end

--- Returns the first matching local time at or after `from`. Local times count seconds as if they were UTC.
---@param parsed moontide.Cron
---@param from integer
---@return integer?
local function next_local(parsed, from)
  local today = math.floor(from / DAY)
  for days = today, today + SEARCH_DAYS do
    if matches_date(parsed, days) then
      for minutes = math.max(0, math.ceil((from - days * DAY) / 60)), 1439 do
        if parsed.minute[minutes % 60] and parsed.hour[math.floor(minutes / 60)] then
          return days * DAY + minutes * 60
        end
      end
    end
  end
  return nil
end

---@param text string
---@return moontide.Cron?, string? problem
function cron.parse(text)
  local words = {}
  for word in text:lower():gmatch "%S+" do words[#words + 1] = word end
  if #words == 1 and MACROS[words[1]] then return cron.parse(MACROS[words[1]]) end
  if #words ~= #FIELDS then
    return nil, "it must have five fields (minute, hour, day, month, weekday), or be a word like @daily; "
      .. "use `every` for seconds"
  end
  for _, index in ipairs { 3, 5 } do
    if words[index] == "?" then words[index] = "*" end
  end
  local sets = {}
  for index, field in ipairs(FIELDS) do
    local set = {}
    for item in (words[index] .. ","):gmatch "([^,]*)," do
      local problem = add_item(field, item, set)
      if problem then return nil, ('the %s "%s" is invalid: %s'):format(field.name, item, problem) end
    end
    sets[field.name] = set
  end
  local every_hour = true
  for hour = 0, 23 do every_hour = every_hour and sets.hour[hour] end
  ---@type moontide.Cron
  local parsed = {
    minute = sets.minute, hour = sets.hour, day = sets.day, month = sets.month, weekday = sets.weekday,
    either = words[3] ~= "*" and words[5] ~= "*",
    surprising = words[3] ~= "*" and words[5] ~= "*" and (words[3]:find "^%*" or words[5]:find "^%*") ~= nil,
    fixed = not (every_hour or words[1]:find "^%*" or words[2]:find "^%*"),
  }
  if not next_local(parsed, 0) then return nil, "none of its months has that day" end
  return parsed
end

--- Returns the first time after `from`, up to `to`, at which the zone's offset changes.
---@param offset moontide.Offsets
---@param from integer
---@param to integer
---@return integer?
local function next_change(offset, from, to)
  local before = offset(from)
  for day = from, to, DAY do
    local low, high = day, math.min(day + DAY, to)
    if offset(high) ~= before then
      while high - low > 1 do
        local middle = math.floor((low + high) / 2)
        if offset(middle) == before then low = middle else high = middle end
      end
      return high
    end
  end
  return nil
end

--- Returns the first due time after `after`, in Unix seconds, or nil beyond the year 9999. A fixed time is due
-- at its first occurrence in a repeated hour, and at the end of a skipped hour.
---@param parsed moontide.Cron
---@param after integer
---@param offset moontide.Offsets
---@return integer?
function cron.next(parsed, after, offset)
  local time, from = after, after + 1
  while true do
    local current = offset(time)
    local wall = next_local(parsed, from + current)
    if not wall or wall - current > LAST_TIME then return nil end
    local due = wall - current
    local change = next_change(offset, time, due)
    if change then
      if parsed.fixed and wall < change + offset(change) then return change end
      time, from = change, change
    else
      local earlier = offset(due - DAY)
      if not (parsed.fixed and earlier > current and offset(wall - earlier) == earlier) then return due end
      time, from = due, due + 1
    end
  end
end

return cron
