#include "model/typed/job_cancelled.h"

#include "base/map.h"
#include "sql_statements.h"

#define KIND "job-cancelled"

static const struct db_column COLUMNS[] = {
    {"kind", DB_TEXT, DB_KEY},
    {"name", DB_TEXT, DB_KEY},
    {"state_key", DB_TEXT, DB_KEY},
    {"value", DB_TEXT, DB_SET},
};

/* Events of two types can have the same id. */
static struct text name_of(const struct typed_env *env, const char *type,
                           struct text event_id)
{
    static const struct uuid none;
    const struct uuid space = uuid_v5(&none, text_of(type));
    const struct uuid name = uuid_v5(&space, event_id);

    return typed_store_id(env->arena, &name);
}

enum status job_cancelled_record(const struct typed_env *env,
                                 const struct jobs *jobs, struct diag *diag)
{
    struct db_table *table;
    struct db_value *rows;
    size_t count = 0;

    if (jobs->count == 0)
        return STATUS_OK;
    table = arena_alloc(env->arena, sizeof(*table));
    *table = (struct db_table){env->names->table[TABLE_STATE], COLUMNS, 4,
                               DB_HOST};
    rows = arena_alloc(env->arena, 4 * jobs->count * sizeof(*rows));
    for (size_t i = 0; i < jobs->count; i++) {
        const struct job *job = &jobs->items[i];
        const struct event_type *type = typed_find(env->types,
                                                   text_of(job->type));
        struct db_value *row = rows + 4 * count;

        if (type != NULL && !type->recorded)
            continue;
        row[0] = db_string(KIND);
        row[1] = db_text_value(name_of(
            env, job->type, typed_store_id(env->arena, &job->event_id)));
        row[2] = db_string(job->listener);
        row[3] = db_string("");
        count++;
    }
    return count > 0
               ? db_queue_bulk(env->db, DB_UPSERT, table, rows, count, -1, diag)
               : STATUS_OK;
}

struct listing {
    struct arena *arena;
    struct text *names;
    struct map places;
    struct job_cancelled *list;
    size_t count;
};

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct listing *l = arg;
    const size_t event = (size_t)map_get(&l->places, db_get_text(row, 0));

    (void)diag;
    l->list = arena_grow(l->arena, l->list, l->count, sizeof(*l->list));
    l->list[l->count++] = (struct job_cancelled){
        event, l->names[event], arena_string(l->arena, db_get_text(row, 1))};
    return STATUS_OK;
}

enum status job_cancelled_list(const struct typed_env *env,
                               const struct event_type *type,
                               const struct typed_page *page,
                               struct job_cancelled **list, size_t *count,
                               struct diag *diag)
{
    struct listing l = {.arena = env->arena, .places = MAP_EMPTY};
    enum status status;
    bool added;

    *count = 0;
    if (page->count == 0 || !type->recorded)
        return STATUS_OK;
    l.names = arena_alloc(env->arena, page->count * sizeof(*l.names));
    for (size_t i = 0; i < page->count; i++) {
        l.names[i] = name_of(env, type->name, page->ids[i]);
        map_put(&l.places, l.names[i], (int64_t)i, &added);
    }
    status = db_rows_each(
        env->db,
        SQL(STATE_OF_NAMES, db_string(KIND), db_texts(l.names, page->count)),
        take_row, &l, diag);
    map_free(&l.places);
    *list = l.list;
    *count = l.count;
    return status;
}

enum status job_cancelled_forget(const struct typed_env *env,
                                 const struct job_cancelled *cancelled,
                                 struct diag *diag)
{
    return db_write(env->db,
                    SQL(STATE_DELETE, db_string(KIND),
                        db_text_value(cancelled->name),
                        db_string(cancelled->listener)),
                    diag);
}
