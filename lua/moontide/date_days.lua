--- Conversion between calendar dates and day numbers.

--- Days since 1970-01-01 of a proleptic Gregorian date; the year starts in
-- March, so that the leap day comes last.
---@param year integer
---@param month integer up to 14
---@param day integer
---@return integer
local function to_days(year, month, day)
  if month <= 2 then
    year, month = year - 1, month + 12
  end
  local era = math.floor(year / 400)
  local of_era = year - era * 400
  local of_year = math.floor((153 * (month - 3) + 2) / 5) + day - 1
  return era * 146097 + of_era * 365 + math.floor(of_era / 4) - math.floor(of_era / 100) + of_year - 719468
end

---@param days integer
---@return integer year, integer month, integer day
local function from_days(days)
  days = days + 719468
  local era = math.floor(days / 146097)
  local of_era = days - era * 146097
  local leap = math.floor(of_era / 1460) - math.floor(of_era / 36524) + math.floor(of_era / 146096)
  local year = math.floor((of_era - leap) / 365)
  local of_year = of_era - (365 * year + math.floor(year / 4) - math.floor(year / 100))
  local month = math.floor((5 * of_year + 2) / 153)
  local day = of_year - math.floor((153 * month + 2) / 5) + 1
  year, month = year + era * 400, month + 3
  if month > 12 then
    year, month = year + 1, month - 12
  end
  return year, month, day
end

return { to_days = to_days, from_days = from_days }
