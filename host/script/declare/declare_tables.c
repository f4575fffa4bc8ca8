#include "script/declare/declare_tables.h"

#include "base/buffer.h"
#include "base/encoding.h"
#include "script/value/sql_names.h"
#include "script/vm/source_set.h"

#define TABLES_LIMIT ((size_t)1 << 20) /* bytes of a DDL file */

static enum status read_file(const struct script_state *state, const char *name,
                             struct buffer *content, struct diag *diag)
{
    struct buffer path = BUFFER_EMPTY;
    enum status status;

    buffer_printf(&path, "%s/%s", state->app_dir != NULL ? state->app_dir : ".",
                  name);
    status = buffer_read_file(content, path.data, TABLES_LIMIT, diag);
    if (status == STATUS_OK && state->sources != NULL)
        source_set_add_other(state->sources, name, buffer_text(content));
    buffer_free(&path);
    return status;
}

/* A release holds the files of all dialects, so that its digest does not depend
 * on the database, and it still loads after `moontide copy`. */
static void add_all_dialects(lua_State *L)
{
    const struct script_state *state = script_state_of(L);

    if (state->sources == NULL || source_set_is_sealed(state->sources))
        return;
    for (lua_pushnil(L); lua_next(L, -2) != 0; lua_pop(L, 1)) {
        struct buffer content = BUFFER_EMPTY;
        struct diag ignored; /* only this dialect's file must exist */

        if (lua_type(L, -1) == LUA_TSTRING)
            (void)read_file(state, lua_tostring(L, -1), &content, &ignored);
        buffer_free(&content);
    }
}

/* The path of the DDL file for this dialect, NULL when there is none. */
static const char *take_tables_path(const struct declare_build *b)
{
    lua_getfield(b->L, b->at, "tables");
    if (lua_istable(b->L, -1)) {
        add_all_dialects(b->L);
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
    struct diag diag;
    enum status status;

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
    status = read_file(state, d->tables_file, &content, &diag);
    if (status == STATUS_OK)
        d->tables_sql = arena_copy(b->set->arena, buffer_text(&content));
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
