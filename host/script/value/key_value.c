#include "script/value/key_value.h"

#include "script/value/big_number.h"
#include "script/value/int64.h"
#include "script/value/value.h"
#include "store/topic/message.h"

#include <stdio.h>

const char *key_value_make(lua_State *L, int index)
{
    char digits[32];
    struct text key;
    int64_t integer;

    switch (lua_type(L, index)) {
    case LUA_TNUMBER:
    case INT64_CDATA:
        if (int64_read(L, index, &integer) != INT64_VALUE)
            return "a number that is not an exact integer";
        snprintf(digits, sizeof(digits), "%lld", (long long)integer);
        lua_pushstring(L, digits);
        lua_replace(L, index);
        return NULL;
    case LUA_TSTRING:
        break;
    default:
        if (big_number_text(L, index).data != NULL)
            return "a number beyond 64 bits";
        return value_type_name(L, index);
    }
    key.data = lua_tolstring(L, index, &key.len);
    if (key.len == 0)
        return "an empty string";
    if (memchr(key.data, '\0', key.len) != NULL)
        return "a string with a NUL";
    if (!text_utf8_valid(key))
        return "a string that is not valid UTF-8";
    if (text_utf8_length(key) > MESSAGE_KEY_MAX)
        return "a string of more than 255 characters";
    return NULL;
}
