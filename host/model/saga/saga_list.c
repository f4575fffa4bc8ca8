#include "model/saga/saga_list.h"

#include "base/map.h"
#include "sql_statements.h"

#include <stdlib.h>

struct reading {
    struct arena *arena;
    struct saga_list *list;
};

#define FILTER_PARAMS 9

static struct text copy_column(struct arena *arena, struct db_rows *row,
                               size_t column)
{
    return db_is_null(row, column)
               ? TEXT_NONE
               : arena_copy(arena, db_get_text(row, column));
}

static struct db_value optional(const char *text)
{
    return text != NULL ? db_string(text) : db_null();
}

/* The lowest row id of a saga that began at `time`. NULL if `time` is 0. */
static const char *first_id(int64_t time, struct arena *arena)
{
    struct uuid id = {{0}};
    char text[UUID_TEXT_LEN + 1];
    int64_t ms = (time + 999) / 1000;

    if (time == 0)
        return NULL;
    for (int i = 5; i >= 0; i--, ms >>= 8)
        id.bytes[i] = (unsigned char)(ms & 0xff);
    uuid_format(&id, text);
    return arena_string(arena, text_of(text));
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct reading *reading = arg;
    struct saga_list *list = reading->list;
    struct saga_listed *item;

    (void)diag;
    list->items = arena_grow(reading->arena, list->items, list->count,
                             sizeof(*list->items));
    item = &list->items[list->count++];
    *item = (struct saga_listed){
        .instance = {.stored = true,
                     .id = db_get_uuid(row, 0),
                     .version = db_get_int64(row, 3),
                     .completed = !db_is_null(row, 4)},
        .type = arena_copy(reading->arena, db_get_text(row, 1)),
        .outcome = copy_column(reading->arena, row, 5),
        .step = copy_column(reading->arena, row, 6),
        .step_state = copy_column(reading->arena, row, 7),
        .has_steps = db_get_int64(row, 8) > 0,
    };
    item->instance.saga_id = arena_copy(reading->arena, db_get_text(row, 2));
    if (item->instance.completed)
        item->instance.completed_at = db_get_timestamp(row, 4);
    return STATUS_OK;
}

static int by_type_and_id(const void *a, const void *b)
{
    const struct saga_listed *one = a, *other = b;
    int order = strcmp(one->type.data, other->type.data);

    return order != 0 ? order
                      : strcmp(one->instance.saga_id.data,
                               other->instance.saga_id.data);
}

static enum status add_problems(struct db *db, struct arena *arena,
                                struct saga_list *list, struct diag *diag)
{
    struct uuid *ids = arena_alloc(arena, (list->count + 1) * sizeof(*ids));
    struct saga_problems all = {.count = 0};
    struct map by_id = {0};
    size_t count = 0;
    bool added;
    enum status status = STATUS_OK;

    for (size_t i = 0; i < list->count; i++) {
        if (!list->items[i].has_steps)
            continue;
        ids[count] = list->items[i].instance.id;
        (void)map_put(&by_id, uuid_bytes(&ids[count++]), (int64_t)i, &added);
    }
    if (count > 0)
        status = saga_problems_read(db, ids, count, arena, &all, diag);
    for (size_t i = 0; i < all.count; i++) {
        const int64_t at = map_get(&by_id, uuid_bytes(&all.items[i].instance));
        struct saga_problems *own = &list->items[at].problems;

        own->items = arena_grow(arena, own->items, own->count,
                                sizeof(*own->items));
        own->items[own->count++] = all.items[i];
    }
    map_free(&by_id);
    return status;
}

enum status saga_list_read(struct db *db, const struct saga_filter *filter,
                           size_t limit, struct arena *arena,
                           struct saga_list *list, struct diag *diag)
{
    const char *overdue = filter->overdue ? "OVERDUE" : NULL;
    const struct db_value params[] = {
        optional(filter->type),
        optional(filter->saga_id),
        filter->active != filter->completed ? db_boolean(filter->active)
                                            : db_null(),
        optional(filter->stuck ? "STUCK" : overdue),
        optional(overdue),
        optional(filter->outcome),
        optional(filter->search.text),
        optional(first_id(filter->search.since, arena)),
        optional(first_id(filter->search.until, arena)),
        db_integer((int64_t)limit + 1),
        optional(filter->after_type),
        optional(filter->after_id),
    };
    struct reading reading = {arena, list};
    const enum sql_statement counts = filter->unresolved
                                          ? SQL_SAGAS_UNRESOLVED_COUNT
                                          : SQL_SAGAS_COUNT;
    const enum sql_statement lists = filter->unresolved
                                         ? SQL_SAGAS_UNRESOLVED_LIST
                                         : SQL_SAGAS_LIST;
    bool found;
    enum status status = STATUS_OK;

    *list = (struct saga_list){.count = 0};
    for (const struct catalog *catalog = db_catalog(db);
         status == STATUS_OK && catalog != NULL;
         catalog = catalog_next(catalog)) {
        int64_t total = 0;

        if (!filter->uncounted)
            status = db_query_int64(
                db,
                DB_BIND_N(catalog_sql(catalog, counts), params, FILTER_PARAMS),
                &total, &found, diag);
        list->total += total;
        if (status == STATUS_OK)
            status = db_rows_each(
                db, DB_BIND_ALL(catalog_sql(catalog, lists), params), take_row,
                &reading, diag);
    }
    if (list->count > 1)
        qsort(list->items, list->count, sizeof(*list->items), by_type_and_id);
    list->more = list->count > limit;
    if (list->more)
        list->count = limit;
    return status == STATUS_OK && filter->with_problems
               ? add_problems(db, arena, list, diag)
               : status;
}

int64_t saga_begun_at(const struct uuid *id)
{
    int64_t ms = 0;

    for (int i = 0; i < 6; i++)
        ms = ms << 8 | id->bytes[i];
    return ms * 1000;
}
