#include "feature/erasure/models/erasure_records.h"

#include "feature/erasure/copies/erasure_owners.h"
#include "feature/erasure/events/json_splice.h"
#include "feature/erasure/models/erasure_states.h"
#include "sql_statements.h"

#include <stdlib.h>

struct search {
    struct erasure_work *work;
    const char *projection;
    const struct erasure_fold *fold; /* NULL if the projection is retired */
    struct text *keys;
    struct map known; /* the same keys */
    struct erasure_topic records;
};

static void add_key(struct search *s, struct text key)
{
    struct arena *arena = &s->work->arena;
    bool added;

    if (map_get(&s->known, key) != MAP_ABSENT ||
        (s->fold != NULL && s->fold->rewritten &&
         map_get(&s->fold->keys, key) != MAP_ABSENT &&
         !s->fold->models[map_get(&s->fold->keys, key)].foreign))
        return;
    s->keys = arena_grow(arena, s->keys, s->known.count, sizeof(*s->keys));
    s->keys[s->known.count] = arena_copy(arena, key);
    (void)map_put(&s->known, s->keys[s->known.count], 0, &added);
}

static enum status take_holder(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct search *s = arg;

    if (erasure_owners_named(s->work, db_get_text(row, 1)).subject)
        add_key(s, db_get_text(row, 0));
    return erasure_work_check_stop(s->work, diag);
}

/* Other code may have had other keys. */
static enum status find_keys(struct search *s, struct diag *diag)
{
    struct erasure_work *work = s->work;
    const struct db_value params[] = {
        db_string(s->projection),
        db_texts(work->subject->parts, work->subject->nparts)};
    struct db_sql sql = *db_sql_of(work->app->db, SQL_ERASURE_TOPIC_HOLDERS);

    for (size_t i = 0; i < work->nkeys; i++)
        add_key(s, work->keys[i]);
    for (size_t i = 0; s->fold != NULL && i < s->fold->count; i++)
        add_key(s, s->fold->models[i].key);
    if (s->fold != NULL && !s->fold->was_changed &&
        !s->fold->declaration->own_key)
        return STATUS_OK;
    sql.large = true;
    return db_rows_each(work->app->db, DB_BIND_ALL(&sql, params), take_holder,
                        s, diag);
}

/* A record has the metadata of the message that caused it. */
static bool has_erased_metadata(const struct erasure_work *work,
                                const struct message *record)
{
    for (const struct erasure_topic *t = work->topics; t != NULL; t = t->next)
        for (size_t i = 0; i < t->count; i++)
            if (text_equal(t->changes[i].before.metadata, record->metadata) &&
                !text_equal(t->changes[i].after.metadata, record->metadata))
                return true;
    return false;
}

static void find_text(void *arg, struct json_value leaf)
{
    *(bool *)arg |= leaf.kind == JSON_STRING &&
                    !text_equal(leaf.raw, TEXT_LITERAL("\"***\""));
}

/* Any other text may be a transformed value, which the search misses. */
static bool has_text(struct text state)
{
    bool found = false;

    json_splice_leaves(json_first(state), find_text, &found);
    return found;
}

static enum status take_record(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct search *s = arg;
    struct erasure_work *work = s->work;
    const struct message m = erasure_work_message(work, row);
    const bool own = erasure_work_owns(work, m.key);
    struct erasure_change record = {m, m, true};

    record.after.payload = erasure_owners_redact(work, m.payload, own);
    record.after.metadata = erasure_owners_redact(
        work, m.metadata, own || has_erased_metadata(work, &m));
    if (erasure_work_differs(&record))
        erasure_work_add(work, &s->records, &record);
    return erasure_work_check_stop(work, diag);
}

static int by_position(const void *a, const void *b)
{
    const int64_t left = ((const struct erasure_change *)a)->before.position;
    const int64_t right = ((const struct erasure_change *)b)->before.position;

    return left < right ? -1 : left > right;
}

static enum status redact_topic(struct search *s, struct diag *diag)
{
    struct erasure_work *work = s->work;
    struct application *app = work->app;
    struct erasure_topic *topic = erasure_work_models(work, s->projection);
    enum status status = work->values->count > 0 ? find_keys(s, diag)
                                                 : STATUS_OK;

    s->records.name = topic->name;
    if (status == STATUS_OK && s->known.count > 0)
        status = db_rows_each(app->db,
                              SQL(ERASURE_TOPIC, db_string(s->projection),
                                  db_texts(s->keys, s->known.count)),
                              take_record, s, diag);
    map_clear(&s->known);
    for (size_t i = s->records.count; i-- > 0;) {
        const struct erasure_change *record = &s->records.changes[i];
        bool latest = false;

        if (!text_equal(record->before.payload, record->after.payload) &&
            has_text(record->after.payload))
            (void)map_put(&s->known, record->after.key, 0, &latest);
        if (latest)
            erasure_states_keep(work, &record->after.id, true);
        erasure_work_add(work, topic, record);
    }
    map_free(&s->known);
    if (status != STATUS_OK || s->records.count == 0)
        return status;
    qsort(topic->changes, topic->count, sizeof(*topic->changes), by_position);
    return erasure_work_write(
        work, "topics", app->settings->names.table[TABLE_READ_MODEL_RECORDS],
        &s->records, NULL, diag);
}

enum status erasure_records_declared(const struct erasure_fold *fold,
                                     struct diag *diag)
{
    struct search s = {.work = fold->work,
                       .projection = fold->declaration->name,
                       .fold = fold};

    return redact_topic(&s, diag);
}

enum status erasure_records_retired(struct erasure_work *work,
                                    struct diag *diag)
{
    const char *topic = "";
    enum status status = STATUS_OK;

    while (status == STATUS_OK) {
        struct erasure_names next;
        const struct declaration *d;

        status = erasure_work_names(work, SQL_ERASURE_TOPICS, topic, &next,
                                    diag);
        if (status != STATUS_OK || next.count == 0)
            break;
        topic = next.items[0];
        if (erasure_work_has_name(&work->elsewhere, topic))
            continue;
        d = erasure_work_projection(work, topic);
        if (d == NULL || d->kind != DECLARATION_PROJECTION)
            status = redact_topic(
                &(struct search){.work = work, .projection = topic}, diag);
    }
    return status;
}
