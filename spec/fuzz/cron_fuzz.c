/*
 * The cron parser, which is written in Lua: it accepts or refuses any bytes,
 * and an accepted expression has increasing due times that do not depend on
 * where the search starts.
 */
#include "lua_properties.h"

/* Random bytes are rarely valid, so each byte also selects a token. */
static const char source[] =
    "local cron = require 'moontide.cron'\n"
    "local oslo = assert(require('moontide.date_zone').find 'Europe/Oslo')\n"
    "local tokens = { ' ', ' ', ' * ', '*', ',', '-', '/', '#', 'l', '?',\n"
    "  '0', '1', '2', '3', '5', '7', '30', 'feb', 'sun' }\n"
    "local function token(byte) return tokens[byte:byte() % #tokens + 1] end\n"
    "local function check(text)\n"
    "  local parsed, problem = cron.parse(text)\n"
    "  if not parsed then return assert(type(problem) == 'string') end\n"
    "  for _, time in ipairs { 1774745000, 1792888000 } do\n"
    "    for _ = 1, 3 do\n"
    "      local due = cron.next(parsed, time, oslo)\n"
    "      assert(due > time and due % 60 == 0, text)\n"
    "      assert(cron.next(parsed, due - 1, oslo) == due, text)\n"
    "      time = due\n"
    "    end\n"
    "  end\n"
    "end\n"
    "return function(bytes)\n"
    "  local text = bytes:gsub('.', token)\n"
    "  check(bytes)\n"
    "  for before = 0, 4 do\n"
    "    check(('* '):rep(before) .. text .. (' *'):rep(4 - before))\n"
    "  end\n"
    "  check(text)\n"
    "end\n";

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    return check_properties(source, data, size);
}
