/*
 * JSON id -- the text that a JSON string or number stands for as an id, which
 * does not depend on its spelling. Keys and tags get the same text from Lua.
 */
#ifndef HOST_STORE_INPUT_JSON_ID_H
#define HOST_STORE_INPUT_JSON_ID_H

#include "base/buffer.h"
#include "base/json.h"

/**
 * Replaces the content of `out` with the text of a checked value, and returns
 * it. A string is decoded. A number loses its exponent and needless zeros, so
 * 4.2e1 gives 42 and 1.50 gives 1.5; a very large, small or long one stays as
 * written. Other values give no text.
 */
struct text json_id(struct json_value value, struct buffer *out);

#endif
