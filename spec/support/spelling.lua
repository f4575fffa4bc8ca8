-- Writes one value as JSON in different spellings.
--
--   spelling.plain { n = 1 }            -- {"n":1}
--   spelling.varied()({ n = 1 })        -- { "\u006E" : 10E-1 }
--   spelling.varied()({ n = 1 }, true)  -- the same, with line breaks
local json = require("moontide").json
local seeded = require "spec.support.seeded"

local spelling = {}

local Raw = {}

--- raw(text): JSON text that is copied as it is.
function spelling.raw(text)
  return setmetatable({ text = text }, Raw)
end

--- characters(text): iterates over the UTF-8 sequences.
function spelling.characters(text)
  return text:gmatch "[^\128-\191][\128-\191]*"
end

local function code_point(character)
  if #character == 1 then return character:byte() end
  local code = character:byte() % 2 ^ (7 - #character)
  for i = 2, #character do code = code * 64 + character:byte(i) % 64 end
  return code
end

local function escape(character, format)
  local code = code_point(character)
  if code < 0x10000 then return format:format(code) end
  code = code - 0x10000
  return format:format(0xD800 + math.floor(code / 0x400)) .. format:format(0xDC00 + code % 0x400)
end

-- A style has the functions string(text), number(n), space() and order(names).
local function write(value, style)
  if getmetatable(value) == Raw then return value.text end
  if type(value) == "string" then return style.string(value) end
  if type(value) == "number" then return style.number(value) end
  if type(value) ~= "table" then return json.encode(value) end
  local function spaced(text) return style.space() .. text .. style.space() end
  local parts, names = {}, {}
  if value[1] ~= nil or next(value) == nil and json.encode(value) == "[]" then
    for i, item in ipairs(value) do parts[i] = spaced(write(item, style)) end
    return "[" .. table.concat(parts, ",") .. style.space() .. "]"
  end
  for name in pairs(value) do names[#names + 1] = name end
  table.sort(names)
  style.order(names)
  for i, name in ipairs(names) do parts[i] = spaced(style.string(name)) .. ":" .. spaced(write(value[name], style)) end
  return "{" .. table.concat(parts, ",") .. style.space() .. "}"
end

local PLAIN = { string = json.encode, number = json.encode, space = function() return "" end, order = function() end }

--- plain(value): the shortest spelling, with sorted members.
function spelling.plain(value)
  return write(value, PLAIN)
end

--- varied(): returns a function(value[, line_breaks]) that spells each value differently. The sequence is repeatable.
function spelling.varied()
  local draw, style, spaces = seeded.new(), {}, nil

  -- A string is left alone, escaped as Python does it, escaped in part, or escaped completely.
  function style.string(text)
    local manner, parts = draw(4), {}
    for character in spelling.characters(text) do
      if manner == 2 and #character > 1 or manner == 3 and draw(3) == 1 or manner == 4 then
        parts[#parts + 1] = escape(character, draw(2) == 1 and "\\u%04x" or "\\u%04X")
      else
        parts[#parts + 1] = character == "/" and manner > 1 and "\\/" or json.encode(character):sub(2, -2)
      end
    end
    return '"' .. table.concat(parts) .. '"'
  end

  function style.number(n)
    local text = json.encode(n)
    if text:find "[eE]" then return text end
    if n == 0 or n % 1 ~= 0 then return text .. ({ "", "e0", "E+00", n == 0 and ".0" or "0" })[draw(4)] end
    return text .. ({ "", ".0", "e0", "0E-1", ".000e+0" })[draw(5)]
  end

  function style.space() return spaces[draw(#spaces)] end

  function style.order(names)
    for i = #names, 2, -1 do
      local other = draw(i)
      names[i], names[other] = names[other], names[i]
    end
  end

  return function(value, line_breaks)
    spaces = line_breaks and { "", " ", "\t", "\n", "\r\n  " } or { "", "", " ", "\t" }
    return write(value, style)
  end
end

return spelling
