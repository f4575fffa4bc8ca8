/*
 * App table -- writes the configuration's `app` table as a Lua expression, so
 * that other states can copy it, and collects its secrets.
 */
#ifndef HOST_SCRIPT_VM_APP_TABLE_H
#define HOST_SCRIPT_VM_APP_TABLE_H

#include "base/arena.h"
#include "base/buffer.h"

#include <lua.h>

#define APP_TABLE_DEPTH_MAX 16

/* Stands for a value that is each host's own. In Lua it is a light userdata. */
#define APP_TABLE_OWN "own"

/** Starts zeroed; release it with app_table_free. */
struct app_table {
    struct arena arena;
    struct buffer source;
    struct text *external, *secrets;
    size_t nexternal, nsecrets;
    /* If set, APP_TABLE_OWN replaces each secret, also those of that table. */
    const struct app_table *withholds;
};

/** Records a result of `env` or `file`. The value is treated as a secret if the
 * `app` table contains it. */
void app_table_note(struct app_table *app, struct text value);

/** Reads the `app` table at the positive stack `index`. Returns NULL on
 * success, or an error description. */
const char *app_table_read(struct app_table *app, lua_State *L, int index);

/** Pushes the value of such an expression. May raise. */
void app_table_push(lua_State *L, const char *expression);

void app_table_free(struct app_table *app);

#endif
