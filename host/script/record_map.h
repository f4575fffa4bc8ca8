/*
 * Record map -- a Lua file that returns a function from a record to events
 * (`append --map`). It runs in a sandbox of its own, with the limits and grants
 * of handlers.
 */
#ifndef HOST_SCRIPT_RECORD_MAP_H
#define HOST_SCRIPT_RECORD_MAP_H

#include "script/script.h"

struct record_map; /* script/record_map.c */

/** Loads the file. `options->scripts` may be NULL. CONFIG if the file does not
 * load, or does not return a function. */
enum status record_map_open(const char *path,
                            const struct script_options *options,
                            struct record_map **map,
                            struct diag *diag) MUST_CHECK;
void record_map_close(struct record_map *map); /* NULL is allowed */

/** An input_map_fn. INVALID: the function failed or returned a wrong value. */
enum status record_map_apply(void *map, struct text record, int64_t number,
                             struct buffer *events,
                             struct diag *diag) MUST_CHECK;

#endif
