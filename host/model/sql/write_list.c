#include "model/sql/write_list.h"

#include "base/memory.h"
#include "model/sql/upsert_plan.h"

#define WHERE_SIZE 256

struct write_entry {
    const struct db_table *upsert; /* NULL for a plain statement */
    size_t statement;              /* index in `statements` */
    struct db_value *params;
    size_t nparams;
    const char *where;
};

void write_list_free(struct write_list *list)
{
    write_list_trim(list);
    mem_free(list->entries);
}

void write_list_reset(struct write_list *list)
{
    list->shapes = NULL;
    list->statements = NULL;
    list->count = list->sent = 0;
    map_clear(&list->by_text);
    arena_reset(&list->arena);
}

void write_list_trim(struct write_list *list)
{
    map_free(&list->by_text);
    arena_free(&list->arena);
    write_list_reset(list);
}

void write_list_cut(struct write_list *list, size_t count)
{
    list->count = count;
    if (list->sent > count)
        list->sent = count;
}

/* --- adding --------------------------------------------------------------- */

static struct write_entry *add(struct write_list *list, const char *where,
                               size_t nparams)
{
    struct write_entry *entry;

    if (list->count == list->capacity) {
        list->capacity = list->capacity == 0 ? 64 : 2 * list->capacity;
        list->entries = mem_grow(list->entries, list->capacity,
                                 sizeof(*list->entries));
    }
    entry = &list->entries[list->count++];
    *entry = (struct write_entry){
        .params = arena_alloc(&list->arena,
                              nparams * sizeof(*entry->params) + 1),
        .nparams = nparams,
        .where = where};
    return entry;
}

static struct db_value keep_value(struct arena *arena,
                                  const struct db_value *value)
{
    struct db_value kept = *value;

    if (value->type == DB_TEXT || value->type == DB_BYTES ||
        value->type == DB_DECIMAL)
        kept.as.text = arena_copy(arena, value->as.text);
    return kept;
}

/* The script may free its text when the batch ends, which in a shared or
 * pipelined transaction is before the queue is sent. */
static size_t keep_statement(struct write_list *list, struct db_sql statement)
{
    const size_t count = list->by_text.count;
    const int64_t at = map_get(&list->by_text, statement.text);
    bool added;

    if (at != MAP_ABSENT)
        return (size_t)at;
    statement.text = arena_copy(&list->arena, statement.text);
    list->statements = arena_grow(&list->arena, list->statements, count,
                                  sizeof(statement));
    list->statements[count] = statement;
    map_put(&list->by_text, statement.text, (int64_t)count, &added);
    return count;
}

void write_list_add_statement(struct write_list *list,
                              const struct db_sql *statement,
                              const struct db_value *params, size_t nparams,
                              const char *where)
{
    struct write_entry *entry = add(
        list, arena_string(&list->arena, text_of(where)), nparams);

    entry->statement = keep_statement(list, *statement);
    for (size_t i = 0; i < nparams; i++)
        entry->params[i] = keep_value(&list->arena, &params[i]);
    list->shapes = NULL;
}

enum status write_list_shape(struct write_list *list,
                             const struct write_upsert *u, bool by_line,
                             struct upsert_shape **shape, struct diag *diag)
{
    char line[WHERE_SIZE];
    enum status status;

    if (by_line)
        u->where(u->arg, line, sizeof(line));
    status = upsert_shape_of(&list->shapes, &list->arena, u->table, u->keys,
                             u->nkeys, u->values, u->nvalues,
                             by_line ? line : NULL, shape, diag);
    for (size_t i = 0; status == STATUS_OK && i < u->nkeys; i++)
        if (u->keys[i].value.type == DB_NULL)
            return diag_set(diag, STATUS_INVALID,
                            "key column '%s' of an upsert may not be nil",
                            u->keys[i].column);
    return status;
}

void write_list_add_upsert(struct write_list *list,
                           const struct write_upsert *u,
                           struct upsert_shape *shape)
{
    char line[WHERE_SIZE];
    struct write_entry *entry;

    if (shape->where == NULL) {
        u->where(u->arg, line, sizeof(line));
        shape->where = arena_string(&list->arena, text_of(line));
    }
    entry = add(list, shape->where, u->nkeys + u->nvalues);
    entry->upsert = &shape->table;
    for (size_t i = 0; i < u->nkeys; i++)
        entry->params[i] = keep_value(&list->arena, &u->keys[i].value);
    for (size_t i = 0; i < u->nvalues; i++)
        entry->params[u->nkeys + i] = keep_value(&list->arena,
                                                 &u->values[i].value);
}

/* --- sending -------------------------------------------------------------- */

/* Queues the upserts up to the next statement. */
static enum status send_upserts(struct write_list *list, struct db *db,
                                size_t end, struct diag *diag)
{
    struct upsert_plan *plan = upsert_plan_new(db, &list->arena);
    enum status status = STATUS_OK;

    while (status == STATUS_OK && list->sent < end &&
           list->entries[list->sent].upsert != NULL) {
        const struct write_entry *e = &list->entries[list->sent];

        status = upsert_plan_add(plan, e->upsert, e->params,
                                 (int64_t)list->sent++, diag);
    }
    if (status == STATUS_OK)
        status = upsert_plan_queue(plan, diag);
    upsert_plan_free(plan);
    return status;
}

enum status write_list_send(struct write_list *list, struct db *db, size_t end,
                            struct diag *diag)
{
    enum status status = STATUS_OK;

    list->shapes = NULL;
    while (status == STATUS_OK && list->sent < end) {
        const struct write_entry *e = &list->entries[list->sent];

        if (e->upsert != NULL)
            status = send_upserts(list, db, end, diag);
        else
            status = db_queue(db,
                              DB_BIND_N(&list->statements[e->statement],
                                        e->params, e->nparams),
                              DB_ANY_ROWS, (int64_t)list->sent++, diag);
    }
    return status;
}

const char *write_list_where(const struct write_list *list, int64_t tag)
{
    if (tag < 0 || (size_t)tag >= list->count)
        return "";
    return list->entries[tag].where;
}
