--- Exact arithmetic on decimal strings. Unlike objects, strings are the same
-- before and after a state is stored.
local decimal = {}

local DIGITS_MAX = 200
local ZERO = ("0"):byte()

--- Digits, least significant first, without leading zeros. Zero has none.
---@alias moontide.Digits integer[]

--- Whether an inexact result moves away from zero. `half` compares the remainder with one half.
---@type table<string, fun(half: integer, sign: integer, odd: boolean): boolean>
local MODES = {
  half_up = function(half) return half >= 0 end,
  half_down = function(half) return half > 0 end,
  half_even = function(half, _, odd) return half > 0 or half == 0 and odd end,
  up = function() return true end,
  down = function() return false end,
  ceiling = function(_, sign) return sign > 0 end,
  floor = function(_, sign) return sign < 0 end,
}

--- Propagates carries and borrows in place. The total must not be negative.
---@param digits integer[]
---@return moontide.Digits
local function carry(digits)
  local over, i = 0, 1
  while digits[i] or over > 0 do
    local sum = (digits[i] or 0) + over
    digits[i], over, i = sum % 10, math.floor(sum / 10), i + 1
  end
  while digits[#digits] == 0 do digits[#digits] = nil end
  return digits
end

--- Multiplies by a power of ten, in place.
---@type fun(a: moontide.Digits, places: integer): moontide.Digits
local function shift(a, places)
  for _ = 1, #a > 0 and places or 0 do table.insert(a, 1, 0) end
  return a
end

---@type fun(a: moontide.Digits, b: moontide.Digits): integer
local function compare(a, b)
  if #a ~= #b then return #a < #b and -1 or 1 end
  for i = #a, 1, -1 do
    if a[i] ~= b[i] then return a[i] < b[i] and -1 or 1 end
  end
  return 0
end

--- Adds b * factor to a, in place.
---@type fun(a: moontide.Digits, b: moontide.Digits, factor: integer): moontide.Digits
local function add(a, b, factor)
  for i = 1, #b do a[i] = (a[i] or 0) + b[i] * factor end
  return carry(a)
end

---@param value any
---@return moontide.Digits, integer scale, integer sign
local function parse(value)
  local text = type(value) == "string" and value or ""
  if type(value) == "number" and math.abs(value) <= 2 ^ 53 then
    -- A literal such as 19.99 reads back from 15 digits; 0.1 + 0.2 does not.
    local digits, exponent = ("%.14e"):format(value):match "%.(%d-)0*e(.*)"
    text = ("%." .. math.min(math.max(#digits - exponent, 0), 99) .. "f"):format(value)
    if tonumber(text) ~= value then text = "" end
  elseif type(value) == "cdata" or getmetatable(value) == "moontide.big_number" then
    text = tostring(value):gsub("U?LL$", "")
  end
  if #text > DIGITS_MAX then error(("moontide.decimal: a value has more than %d characters"):format(DIGITS_MAX), 3) end
  local sign, whole, point, fraction = text:match "^([+-]?)(%d+)(%.?)(%d*)$"
  if not sign or point == "." and fraction == "" then
    error(('moontide.decimal: expected a decimal like "12.50", got %s %s'):format(type(value),
      type(value) == "number" and ("%.17g"):format(value) or tostring(value)), 3)
  end
  local digits = { (whole .. fraction):reverse():byte(1, -1) }
  for i = 1, #digits do digits[i] = digits[i] - ZERO end
  return carry(digits), #fraction, sign == "-" and -1 or 1
end

---@type fun(digits: moontide.Digits, scale: integer, sign: integer): string
local function format(digits, scale, sign)
  local text = ("0"):rep(scale + 1 - #digits) .. table.concat(digits):reverse()
  if scale > 0 then text = text:sub(1, -scale - 1) .. "." .. text:sub(-scale) end
  return sign < 0 and #digits > 0 and "-" .. text or text
end

---@type fun(x: moontide.Decimal, y: moontide.Decimal, factor: integer, extra: any): string
local function sum(x, y, factor, extra)
  if extra ~= nil then error("moontide.decimal: add and sub take two values", 2) end
  local a, a_scale, a_sign = parse(x)
  local b, b_scale, b_sign = parse(y)
  local scale = math.max(a_scale, b_scale)
  b_sign = b_sign * factor
  if compare(shift(a, scale - a_scale), shift(b, scale - b_scale)) < 0 then
    a, a_sign, b, b_sign = b, b_sign, a, a_sign
  end
  return format(add(a, b, a_sign * b_sign), scale, a_sign)
end

---@type fun(x: moontide.Decimal, y: moontide.Decimal, extra: nil): string
function decimal.add(x, y, extra) return sum(x, y, 1, extra) end

---@type fun(x: moontide.Decimal, y: moontide.Decimal, extra: nil): string
function decimal.sub(x, y, extra) return sum(x, y, -1, extra) end

---@type fun(x: moontide.Decimal, y: moontide.Decimal): integer
function decimal.compare(x, y)
  local a, a_scale, a_sign = parse(x)
  local b, b_scale, b_sign = parse(y)
  if a_sign ~= b_sign then return #a + #b > 0 and a_sign or 0 end
  local order = compare(shift(a, b_scale - a_scale), shift(b, a_scale - b_scale))
  return order == 0 and 0 or order * a_sign
end

---@type fun(x: moontide.Decimal, y: moontide.Decimal, places: integer?, mode: string?): string
function decimal.div(x, y, places, mode)
  local a, a_scale, a_sign = parse(x)
  local b, b_scale, b_sign = parse(y)
  local away = MODES[mode or "half_up"]
  if type(places) ~= "number" or places % 1 ~= 0 or places < 0 or places > 100 then
    error("moontide.decimal: the number of decimal places must be a whole number from 0 to 100", 2)
  elseif not away then
    error(("moontide.decimal: unknown rounding %s; use half_up, half_even, half_down, up, down, ceiling or floor")
      :format(tostring(mode)), 2)
  elseif #b == 0 then
    error("moontide.decimal: division by zero", 2)
  end
  shift(a, places + b_scale - a_scale)
  shift(b, a_scale - places - b_scale)
  local rest, sign = {}, a_sign * b_sign
  for i = #a, 1, -1 do
    table.insert(rest, 1, a[i])
    rest, a[i] = carry(rest), 0
    while compare(rest, b) >= 0 do rest, a[i] = add(rest, b, -1), a[i] + 1 end
  end
  if #rest > 0 and away(compare(add({}, rest, 2), b), sign, a[1] % 2 == 1) then a[1] = a[1] + 1 end
  return format(carry(a), places, sign)
end

---@type fun(x: moontide.Decimal, places: integer?, mode: string?): string
function decimal.round(x, places, mode) return decimal.div(x, "1", places, mode) end

---@type fun(x: moontide.Decimal, y: moontide.Decimal, places: integer?, mode: string?): string
function decimal.mul(x, y, places, mode)
  local a, a_scale, a_sign = parse(x)
  local b, b_scale, b_sign = parse(y)
  local product = {}
  for i = 1, #a do
    for j = 1, #b do product[i + j - 1] = (product[i + j - 1] or 0) + a[i] * b[j] end
  end
  local exact = format(carry(product), a_scale + b_scale, a_sign * b_sign)
  if places == nil and mode == nil then return exact end
  return decimal.round(exact, places, mode)
end

---@type fun(x: moontide.Decimal): string
function decimal.neg(x) return sum("0", x, -1) end

---@type fun(x: moontide.Decimal): string
function decimal.abs(x)
  local digits, scale = parse(x)
  return format(digits, scale, 1)
end

return decimal
