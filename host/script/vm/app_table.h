/*
 * App table -- writes the configuration's `app` table as Lua source, so that
 * other states can copy it, and collects its secrets.
 */
#ifndef HOST_SCRIPT_VM_APP_TABLE_H
#define HOST_SCRIPT_VM_APP_TABLE_H

#include "base/arena.h"
#include "base/buffer.h"

#include <lua.h>

/** Starts zeroed; release it with app_table_free. */
struct app_table {
    struct arena arena;
    struct buffer source;
    struct text *external, *secrets;
    size_t nexternal, nsecrets;
};

/** Records a result of `env` or `file`. The value is treated as a secret if the
 * `app` table contains it. */
void app_table_note(struct app_table *app, struct text value);

/** Reads the `app` table at the positive stack `index`. Returns NULL on
 * success, or an error description. */
const char *app_table_read(struct app_table *app, lua_State *L, int index);

void app_table_free(struct app_table *app);

#endif
