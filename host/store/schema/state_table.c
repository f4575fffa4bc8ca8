#include "store/schema/state_table.h"

#include "sql_statements.h"

struct listing {
    struct arena *arena;
    struct state_row *rows;
    size_t count;
};

/* PostgreSQL's own error names only the table. */
static enum status name_privilege(const struct state_table *state,
                                  const char *privilege, enum status status,
                                  struct diag *diag)
{
    if (status != STATUS_PERMANENT || diag == NULL || !diag->denied)
        return status;
    return diag_append(diag, "; grant %s on %s", privilege,
                       state->names->table[TABLE_STATE]);
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct listing *list = arg;

    (void)diag;
    list->rows = arena_grow(list->arena, list->rows, list->count,
                            sizeof(*list->rows));
    list->rows[list->count++] = (struct state_row){
        arena_string(list->arena, db_get_text(row, 0)),
        arena_string(list->arena, db_get_text(row, 1)),
        arena_string(list->arena, db_get_text(row, 2)),
    };
    return STATUS_OK;
}

/* `params` has the kind, then optionally the name, then optionally the key. */
static enum status read_rows(const struct state_table *state,
                             const struct db_value *params, size_t nparams,
                             struct listing *list, struct diag *diag)
{
    const int statement = nparams == 1   ? SQL_STATE_OF_KIND
                          : nparams == 2 ? SQL_STATE_OF_NAME
                                         : SQL_STATE_GET;
    const enum status status = db_rows_each(
        state->db, DB_BIND_N(statement, params, nparams), take_row, list, diag);

    return name_privilege(state, "SELECT", status, diag);
}

enum status state_table_get(const struct state_table *state, const char *kind,
                            const char *name, const char *key,
                            struct arena *arena, const char **value,
                            struct diag *diag)
{
    const struct db_value params[] = {db_string(kind), db_string(name),
                                      db_string(key)};
    struct listing list = {.arena = arena};
    enum status status = read_rows(state, params, 3, &list, diag);

    *value = list.count > 0 ? list.rows[0].value : NULL;
    return status;
}

enum status state_table_list(const struct state_table *state, const char *kind,
                             const char *name, struct arena *arena,
                             struct state_row **rows, size_t *count,
                             struct diag *diag)
{
    const struct db_value params[] = {db_string(kind), db_string(name)};
    struct listing list = {.arena = arena};
    enum status status = read_rows(state, params, name != NULL ? 2 : 1, &list,
                                   diag);

    *rows = list.rows;
    *count = list.count;
    return status;
}

enum status state_table_put(const struct state_table *state, const char *kind,
                            const char *name, const char *key,
                            const char *value, struct diag *diag)
{
    const enum status status = db_execute(state->db,
                                          SQL(STATE_PUT, db_string(kind),
                                              db_string(name), db_string(key),
                                              db_string(value)),
                                          NULL, diag);

    return name_privilege(state, "SELECT, INSERT and UPDATE", status, diag);
}

enum status state_table_delete(const struct state_table *state,
                               const char *kind, const char *name,
                               const char *key, struct diag *diag)
{
    const struct db_value params[] = {db_string(kind), db_string(name),
                                      db_string(key)};
    const int statement = key != NULL ? SQL_STATE_DELETE
                                      : SQL_STATE_DELETE_NAME;
    const enum status status = db_execute(
        state->db, DB_BIND_N(statement, params, key != NULL ? 3 : 2), NULL,
        diag);

    return name_privilege(state, "SELECT and DELETE", status, diag);
}
