#include "script/declare/declare_tables.h"

#include "base/buffer.h"
#include "base/encoding.h"
#include "script/value/sql_names.h"
#include "script/vm/source_set.h"

#include <limits.h>
#include <stdio.h>

#define TABLES_LIMIT ((size_t)1 << 20) /* bytes of a DDL file */

/* The path of the DDL file for this dialect, NULL when there is none. */
static const char *take_tables_path(const struct declare_build *b)
{
    lua_getfield(b->L, b->at, "tables");
    if (lua_istable(b->L, -1)) {
        lua_getfield(b->L, -1, b->set->dialect);
        lua_remove(b->L, -2);
        if (lua_isnil(b->L, -1)) {
            lua_pushfstring(b->L, "tables has no file for %s", b->set->dialect);
            declare_fail(b, lua_tostring(b->L, -1));
        }
    }
    return declare_pop_text(b).data;
}

void declare_tables(const struct declare_build *b)
{
    const struct script_state *state = script_state_of(b->L);
    struct declaration *d = b->declaration;
    struct buffer content = BUFFER_EMPTY;
    char path[PATH_MAX];
    struct diag diag;
    enum status status;
    int len;

    d->tables_file = take_tables_path(b);
    if (d->tables_file == NULL)
        return;
    if (state->sources != NULL && source_set_is_sealed(state->sources)) {
        d->tables_sql = source_set_text(state->sources, d->tables_file);
        if (d->tables_sql.data == NULL)
            declare_fail(b,
                         "tables: the file is not part of the loaded version");
        return;
    }
    len = snprintf(path, sizeof(path), "%s/%s",
                   state->app_dir != NULL ? state->app_dir : ".",
                   d->tables_file);
    if (len < 0 || (size_t)len >= sizeof(path))
        declare_fail(b, "tables: the path is too long");
    status = buffer_read_file(&content, path, TABLES_LIMIT, &diag);
    if (status == STATUS_OK)
        d->tables_sql = arena_copy(b->set->arena, buffer_text(&content));
    if (status == STATUS_OK && state->sources != NULL)
        source_set_add_other(state->sources, d->tables_file,
                             buffer_text(&content));
    buffer_free(&content);
    if (status != STATUS_OK) {
        lua_pushfstring(b->L, "tables = \"%s\": %s", d->tables_file,
                        diag.message);
        declare_fail(b, lua_tostring(b->L, -1));
    }
}

struct text declare_tables_normalize(const struct declare_build *b)
{
    struct declaration *d = b->declaration;
    struct text raw = d->tables_sql;
    struct buffer text = BUFFER_EMPTY;
    struct diag diag;
    enum status status;

    if (d->tables_file == NULL)
        return TEXT_NONE;
    buffer_append_text(&text, raw);
    status = encoding_normalize(&text, d->tables_file, &diag);
    /* Convert CR line endings, or the first SQL comment would extend to the end
     * of the file. */
    if (text.len > 0 && memchr(text.data, '\n', text.len) == NULL)
        for (char *cr = text.data; (cr = strchr(cr, '\r')) != NULL;)
            *cr = '\n';
    d->tables_sql = arena_copy(b->set->arena, buffer_text(&text));
    buffer_free(&text);
    if (status != STATUS_OK)
        declare_fail(b, diag.message);
    d->tables = sql_names_created(d->tables_sql, b->set->dialect, false,
                                  b->set->arena, &d->ntables);
    d->qualified_tables = sql_names_created(d->tables_sql, b->set->dialect,
                                            true, b->set->arena,
                                            &d->nqualified_tables);
    return text_equal(raw, d->tables_sql) ? TEXT_NONE : raw;
}
