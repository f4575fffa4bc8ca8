#include "engine/core/alias_index.h"

#include "base/hash.h"
#include "base/memory.h"
#include "engine/core/consumer.h"
#include "sql_statements.h"

#include <stdlib.h>

/* A lookup by id costs about as much as scanning this many rows. */
#define LOOKUP_COST 4

struct alias_index_item {
    struct uuid id;
    int64_t position;
    uint64_t hash; /* of the alias; 0 for any other key */
};

struct search {
    struct text alias;
    struct text *ids;
    struct arena *arena;
    struct alias_rows *rows;
};

void alias_index_clear(struct alias_index *index)
{
    mem_free(index->items);
    *index = (struct alias_index){.items = NULL};
}

void alias_index_changed(struct alias_index *index, int64_t position)
{
    if (position < index->unread)
        index->unread = position;
}

void alias_index_added(struct alias_index *index,
                       const struct undelivered_entry *entries, size_t count)
{
    for (size_t i = 0; i < count; i++)
        alias_index_changed(index, entries[i].message->position);
}

static uint64_t hash_of(struct text key)
{
    return applier_is_alias(key) ? hash_fnv1a64(key) | 1 : 0;
}

static enum status take_item(void *arg, struct db_rows *row, struct diag *diag)
{
    struct alias_index *index = arg;
    const struct text id = db_get_text(row, 0);
    struct alias_index_item item = {.hash = hash_of(db_get_text(row, 1)),
                                    .position = db_get_int64(row, 2)};

    if (!uuid_parse(id, &item.id))
        return diag_set(diag, STATUS_PERMANENT,
                        "an undelivered message's id '%.*s' is not a UUID",
                        TEXT_ARGS(id));
    if (index->count == index->capacity) {
        index->capacity = 2 * index->capacity + 16;
        index->items = mem_grow(index->items, index->capacity, sizeof(item));
    }
    index->items[index->count++] = item;
    return STATUS_OK;
}

static enum status complete(struct consumer *c, struct diag *diag)
{
    struct alias_index *index = &c->aliases;
    const struct db_value params[] = {
        db_string(c->row.id), db_string(c->source), db_integer(index->unread)};
    enum status status;

    if (index->unread == INT64_MAX)
        return STATUS_OK;
    while (index->count > 0 &&
           index->items[index->count - 1].position >= index->unread)
        index->count--;
    status = db_rows_each(c->env->db, DB_BIND_ALL(SQL_ALIAS_INDEX, params),
                          take_item, index, diag);
    if (status == STATUS_OK)
        index->unread = INT64_MAX;
    return status;
}

static bool has_status(struct db_rows *row, enum undelivered_status status)
{
    return text_equal(db_get_text(row, 2),
                      text_of(undelivered_status_word(status)));
}

static void add_row(const struct search *s, struct text id, struct db_rows *row)
{
    const struct text key = db_get_text(row, 0);
    struct alias_rows *rows = s->rows;

    if (s->alias.data != NULL ? !text_equal(key, s->alias)
                              : applier_is_alias(key))
        return;
    rows->items = arena_grow(s->arena, rows->items, rows->count,
                             sizeof(*rows->items));
    rows->items[rows->count++] = (struct alias_row){
        .id = id,
        .key = arena_copy(s->arena, key),
        .position = db_get_int64(row, 1),
        .retried = has_status(row, UNDELIVERED_FAILED) ||
                   has_status(row, UNDELIVERED_WAITING),
        .halted = has_status(row, UNDELIVERED_HALTED)};
}

static enum status take_found(void *arg, size_t index, struct db_rows *row,
                              struct diag *diag)
{
    const struct search *s = arg;

    (void)diag;
    add_row(s, s->ids[index], row);
    return STATUS_OK;
}

static enum status look_up(const struct consumer *c, struct search *s,
                           size_t count, struct diag *diag)
{
    static const struct db_column columns[] = {
        {"id", DB_UUID, DB_KEY},
        {"resolved_key", DB_TEXT, DB_SET},
        {"message_position", DB_INT64, DB_SET},
        {"status", DB_TEXT, DB_SET}};
    const struct db_table table = {c->env->names->table[TABLE_UNDELIVERED],
                                   columns, 4, DB_HOST};
    const uint64_t hash = hash_of(s->alias);
    char id[UUID_TEXT_LEN + 1];

    s->ids = arena_alloc(s->arena, count * sizeof(*s->ids));
    for (size_t i = 0, found = 0; found < count; i++) {
        if (c->aliases.items[i].hash != hash)
            continue;
        uuid_format(&c->aliases.items[i].id, id);
        s->ids[found++] = arena_copy(s->arena, text_of(id));
    }
    return db_lookup(c->env->db, &table, s->ids, count, take_found, s, diag);
}

static enum status take_scanned(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    const struct search *s = arg;

    (void)diag;
    add_row(s, arena_copy(s->arena, db_get_text(row, 3)), row);
    return STATUS_OK;
}

static int by_position(const void *left, const void *right)
{
    const struct alias_row *a = left, *b = right;

    return (a->position > b->position) - (a->position < b->position);
}

enum status alias_index_find(struct consumer *c, struct text alias,
                             struct arena *arena, struct alias_rows *rows,
                             struct diag *diag)
{
    const struct db_value params[] = {db_string(c->row.id),
                                      db_string(c->source),
                                      db_string(APPLIER_ALIAS_PREFIX)};
    const uint64_t hash = hash_of(alias);
    struct search search = {.alias = alias, .arena = arena, .rows = rows};
    enum status status = complete(c, diag);
    size_t count = 0;

    *rows = (struct alias_rows){NULL, 0};
    for (size_t i = 0; i < c->aliases.count; i++)
        count += c->aliases.items[i].hash == hash;
    if (status != STATUS_OK || count == 0)
        return status;
    if (alias.data != NULL || count * LOOKUP_COST <= c->aliases.count)
        status = look_up(c, &search, count, diag);
    else
        status = db_rows_each(c->env->db,
                              DB_BIND_ALL(SQL_ALIAS_CONTENDERS, params),
                              take_scanned, &search, diag);
    if (rows->count > 1)
        qsort(rows->items, rows->count, sizeof(*rows->items), by_position);
    return status;
}
