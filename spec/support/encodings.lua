-- The ways in which editors and exports save the same text.
local BOM = "\239\187\191"

local function crlf(text) return (text:gsub("\n", "\r\n")) end

local function utf16(text, big)
  local function unit(code)
    local bytes = string.char(code % 256, math.floor(code / 256))
    return big and bytes:reverse() or bytes
  end
  return (text:gsub("[^\128-\191][\128-\191]*", function(char)
    local code = #char == 1 and char:byte() or char:byte() % 2 ^ (7 - #char)
    for i = 2, #char do code = code * 64 + char:byte(i) % 64 end
    if code < 0x10000 then return unit(code) end
    return unit(0xD800 + math.floor((code - 0x10000) / 1024)) .. unit(0xDC00 + code % 1024)
  end))
end

return {
  ["UTF-8"] = function(text) return text end,
  ["UTF-8 with a BOM and CRLF"] = function(text) return BOM .. crlf(text) end,
  ["UTF-16LE with CRLF"] = function(text) return utf16(BOM .. crlf(text)) end,
  ["UTF-16BE"] = function(text) return utf16(BOM .. text, true) end,
  ["UTF-16LE without a BOM"] = function(text) return utf16(text) end,
}
