/*
 * JSON place -- the codec's position inside a value, for error messages.
 */
#ifndef HOST_SCRIPT_VALUE_JSON_PLACE_H
#define HOST_SCRIPT_VALUE_JSON_PLACE_H

#include "base/status.h"
#include "base/text.h"

#include <stdint.h>

/** One step from a container to its content, linked on the C stack. */
struct json_place {
    const struct json_place *up; /* NULL: the root */
    const void *table; /* the container, to detect cycles when encoding */
    struct text key;   /* set for an object's member */
    int64_t index;     /* array index from 1; otherwise 0 */
    int depth;
};

#define JSON_PLACE_SHALLOW  16 /* levels that need no check of the C stack */
#define JSON_PLACE_NO_STACK "nested too deeply for the stack; raise `ulimit -s`"

#define JSON_PLACE_SIZE 512 /* buffer size for a formatted path */

/**
 * Formats a path such as "state.items[3].price", eliding the middle if long.
 */
void json_place_path(const struct json_place *place, const char *root,
                     char out[JSON_PLACE_SIZE]);

/** Sets `diag` to "<path>: <message>" and returns INVALID. */
enum status json_place_fail(const struct json_place *place, const char *root,
                            struct diag *diag, const char *format, ...)
    PRINTF_LIKE(4, 5);

#endif
