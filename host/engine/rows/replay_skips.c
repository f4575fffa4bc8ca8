#include "engine/rows/replay_skips.h"

#include "base/hash.h"
#include "base/sizes.h"
#include "engine/rows/dead_letter.h"
#include "engine/rows/shadow.h"
#include "sql_statements.h"
#include "store/source/source.h"
#include "store/topic/read_model_topic.h"

static const struct db_column columns[] = {
    {"projection", DB_TEXT, DB_KEY},        {"source_name", DB_TEXT, DB_KEY},
    {"message_position", DB_INT64, DB_KEY}, {"key_hash", DB_INT64, DB_KEY},
    {"resolved_key", DB_TEXT, DB_SET},      {"every_key", DB_BOOL, DB_SET},
    {"message_id", DB_UUID, DB_SET},        {"message_type", DB_TEXT, DB_SET},
    {"correction", DB_INT64, DB_SET},
};

#define COLUMNS (sizeof(columns) / sizeof(*columns))

static struct db_value projection_of(const struct replay_skips *r)
{
    const size_t stem = shadow_name_stem(r->consumer);

    return db_text_value(stem > 0 ? (struct text){r->consumer, stem}
                                  : text_of(r->consumer));
}

static int64_t correction_of(const struct replay_skips *r, struct text type,
                             const struct uuid *id)
{
    const struct corrections *c = &r->corrections;

    return c->digest != NULL ? c->digest(c->types, type, id) : 0;
}

enum status replay_skips_record(const struct replay_skips *r,
                                const struct letters *letters, bool every_key,
                                struct diag *diag)
{
    const struct db_table table = {r->names->table[TABLE_REPLAY_SKIPS], columns,
                                   COLUMNS, DB_HOST};
    struct arena arena = ARENA_EMPTY;
    struct db_value *values = arena_alloc(&arena, letters->count * COLUMNS *
                                                      sizeof(*values));
    enum status status;

    for (size_t i = 0; i < letters->count; i++) {
        const struct letter *l = &letters->items[i];
        const struct text key = l->unresolved ? TEXT_LITERAL("") : l->key;
        const struct db_value row[COLUMNS] = {
            projection_of(r),
            db_string(l->source),
            db_integer(l->position),
            db_integer((int64_t)hash_fnv1a64(key)),
            db_text_value(key),
            db_boolean(every_key || l->unresolved),
            db_uuid(l->message_id),
            db_string(l->type),
            db_integer(correction_of(r, text_of(l->type), &l->message_id)),
        };

        memcpy(values + i * COLUMNS, row, sizeof(row));
    }
    status = db_queue_bulk(r->db, DB_UPSERT, &table, values, letters->count, -1,
                           diag);
    if (status == STATUS_OK)
        status = db_flush(r->db, NULL, diag);
    arena_free(&arena);
    return status;
}

/* The skips of one source that still apply. */
struct listing {
    const struct replay_skips *record;
    struct arena arena;
    struct skip *items;
    struct uuid *ids; /* of their messages */
    size_t count;
};

static enum status take_skip(void *arg, struct db_rows *row, struct diag *diag)
{
    struct listing *list = arg;
    struct uuid id = {{0}};
    int64_t correction;

    (void)diag;
    (void)uuid_parse(db_get_text(row, 3), &id);
    correction = correction_of(list->record, db_get_text(row, 4), &id);
    /* The operator has skipped the wrong event, and not the corrected one. */
    if (correction != 0 && correction != db_get_int64(row, 5))
        return STATUS_OK;
    list->items = arena_grow(&list->arena, list->items, list->count,
                             sizeof(*list->items));
    list->ids = arena_grow(&list->arena, list->ids, list->count, sizeof(id));
    list->ids[list->count] = id;
    list->items[list->count++] = (struct skip){
        .position = db_get_int64(row, 0),
        .key = arena_copy(&list->arena, db_get_text(row, 1)),
        .every_key = db_get_bool(row, 2),
    };
    return STATUS_OK;
}

/* A source that is restored from a backup gives positions to other events. */
static enum status drop_replaced(struct listing *list, struct source *source,
                                 struct diag *diag)
{
    const struct event_filter all = {.ntypes = 0};
    struct arena scratch = ARENA_EMPTY;
    enum status status = STATUS_OK;
    size_t kept = 0;

    for (size_t i = 0; status == STATUS_OK && i < list->count; i++) {
        struct message m;
        bool found = false;

        arena_reset(&scratch);
        status = source_read_one(source, &all, list->items[i].position,
                                 &scratch, &m, &found, diag);
        if (status == STATUS_OK && found &&
            memcmp(&m.id, &list->ids[i], sizeof(m.id)) == 0)
            list->items[kept++] = list->items[i];
    }
    list->count = kept;
    arena_free(&scratch);
    return status;
}

static enum status list_skips(struct listing *list, const char *source,
                              struct diag *diag)
{
    const struct replay_skips *r = list->record;
    enum status status;

    if (r->retracts && read_model_topic_projection(source) != NULL)
        return STATUS_OK;
    status = db_rows_each(
        r->db, SQL(REPLAY_SKIPS_READ, projection_of(r), db_string(source)),
        take_skip, list, diag);
    if (status != STATUS_OK || topic_table_source(source) == NULL)
        return status;
    return drop_replaced(list, source_of(topics_find(r->topics, source)), diag);
}

enum status replay_skips_read(const struct replay_skips *r, const char *source,
                              struct skips *skips, struct diag *diag)
{
    struct listing list = {.record = r};
    const enum status status = list_skips(&list, source, diag);

    skips_clear(skips);
    for (size_t i = 0; i < list.count; i++)
        skips_add(skips, list.items[i].position,
                  list.items[i].every_key ? TEXT_NONE : list.items[i].key);
    arena_free(&list.arena);
    return status;
}

static enum status copy_skips(const struct replay_skips *r,
                              const char *consumer_id, const char *source,
                              struct diag *diag)
{
    const size_t most = SIZE(OPERATION_ROWS);
    struct listing list = {.record = r};
    struct arena page = ARENA_EMPTY;
    enum status status = list_skips(&list, source, diag);

    for (size_t at = 0; status == STATUS_OK && at < list.count; at += most) {
        arena_reset(&page);
        status = skips_record_all(
            r->db, r->names, consumer_id, source, list.items + at,
            list.count - at < most ? list.count - at : most, &page, diag);
        if (status == STATUS_OK)
            status = db_flush(r->db, NULL, diag);
    }
    arena_free(&page);
    arena_free(&list.arena);
    return status;
}

enum status replay_skips_start(const struct replay_skips *r,
                               const char *consumer_id,
                               const char *const *sources, size_t nsources,
                               bool forget, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (forget)
        return replay_skips_forget(r->db, r->consumer, NULL, diag);
    for (size_t i = 0; status == STATUS_OK && i < nsources; i++)
        status = copy_skips(r, consumer_id, sources[i], diag);
    return status;
}

enum status replay_skips_forget(struct db *db, const char *projection,
                                const char *source, struct diag *diag)
{
    return db_execute(
        db, SQL(REPLAY_SKIPS_FORGET, db_string(projection), db_string(source)),
        NULL, diag);
}
