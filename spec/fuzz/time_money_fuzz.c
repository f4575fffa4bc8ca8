/*
 * The parsers of zone files, dates and decimals, which are written in Lua: they
 * finish on any bytes, and an accepted value survives arithmetic unchanged.
 */
#include "lua_properties.h"

static const char source[] =
    "local date, decimal = require 'moontide.date', require "
    "'moontide.decimal'\n"
    "local zone = require 'moontide.date_zone'\n"
    "local empty = 'TZif' .. ('\\0'):rep(40)\n"
    "local one_type = empty:sub(1, 39) .. '\\1' .. ('\\0'):rep(10)\n"
    "return function(bytes)\n"
    "  for _, file in ipairs { bytes, empty .. empty:sub(1, 35) .. bytes,\n"
    "      empty .. one_type .. '\\n' .. bytes .. '\\n' } do\n"
    "    local good, offset = pcall(zone.parse, file)\n"
    "    assert(not good or type(offset(1e9)) == 'number')\n"
    "  end\n"
    "  local good, sum = pcall(decimal.add, bytes, '9.9')\n"
    "  if good and #sum < 100 then\n"
    "    assert(decimal.compare(decimal.sub(sum, '9.9'), bytes) == 0)\n"
    "  end\n"
    "  local valid, later = pcall(date.add, bytes, 1)\n"
    "  assert(not valid or date.add(later, -1) == date.add(bytes, 0))\n"
    "end";

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    return check_properties(source, data, size);
}
