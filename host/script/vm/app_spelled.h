/*
 * App spelled -- the part of the table `app` that a configuration spells out,
 * and that therefore belongs to a release. It is an expression as in
 * script/vm/app_table.h, with APP_TABLE_OWN for each secret, and for each value
 * that depends on `env` or `file`.
 *
 * The result depends only on the configuration's text. It is the same on every
 * machine, and cannot contain the value of a variable or a file.
 */
#ifndef HOST_SCRIPT_VM_APP_SPELLED_H
#define HOST_SCRIPT_VM_APP_SPELLED_H

#include "script/vm/app_table.h"

/** Starts zeroed; the result is in `app.source`. */
struct app_spelled {
    struct app_table app, whole;
    struct buffer inverted;
};

/** Runs the configuration `source` in a script state. May raise. */
void app_spelled_find(struct app_spelled *spelled, lua_State *L,
                      struct text source);

void app_spelled_free(struct app_spelled *spelled);

#endif
