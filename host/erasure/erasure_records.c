#include "erasure/erasure_records.h"

#include "erasure/erasure_owners.h"
#include "erasure/erasure_recall.h"
#include "sql_statements.h"

#include <stdlib.h>

struct search {
    struct erasure_work *work;
    const char *projection;
    bool retired;
    const struct map *folded;
    struct erasure_topic *topic;
    struct text *keys;
    size_t nkeys;
    struct map known; /* key -> whether a message of it names the subject */
    struct erasure_topic records;
};

static void add_key(struct search *s, struct text key, bool names)
{
    struct arena *arena = &s->work->arena;
    bool added;

    if (s->folded != NULL && map_get(s->folded, key) != MAP_ABSENT)
        return;
    if (map_get(&s->known, key) == MAP_ABSENT) {
        s->keys = arena_grow(arena, s->keys, s->nkeys, sizeof(*s->keys));
        s->keys[s->nkeys] = arena_copy(arena, key);
        (void)map_put(&s->known, s->keys[s->nkeys++], false, &added);
    }
    if (names)
        map_set(&s->known, key, true);
}

static bool holds(const struct search *s, const struct message *m)
{
    return erased_values_in_json(s->work->values, m->payload) ||
           erased_values_in_json(s->work->values, m->metadata);
}

void erasure_records_recall(struct erasure_work *work, const char *topic,
                            const struct message *message)
{
    const char *words;

    if (!erasure_recall_has_rows(work, topic))
        return;
    words = erasure_recall_words(work, topic, message->key);
    erasure_recall_find(work, words, message->payload);
    erasure_recall_find(work, words, message->metadata);
}

static enum status take_holder(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct search *s = arg;
    const struct message m = {.key = db_get_text(row, 0),
                              .payload = db_get_text(row, 1),
                              .metadata = db_get_text(row, 2)};
    const bool names = erasure_owners_named(s->work, m.payload);

    erasure_records_recall(s->work, s->topic->name, &m);
    if ((s->retired || names) &&
        (erased_values_any(s->work->values, m.payload) ||
         erased_values_any(s->work->values, m.metadata)))
        add_key(s, m.key, names);
    return erasure_work_check_stop(s->work, diag);
}

static enum status scan(struct search *s, struct diag *diag)
{
    struct application *app = s->work->app;
    const struct text all = TEXT_LITERAL("");
    const struct db_value params[] = {
        db_string(s->projection),
        erasure_recall_has_rows(s->work, s->topic->name)
            ? db_texts(&all, 1)
            : erased_values_param(s->work->values)};
    struct db_sql sql = *catalog_sql(app->catalog, SQL_ERASURE_TOPIC_HOLDERS);

    sql.large = true;
    return db_rows_each(app->db, &sql, params, 2, take_holder, s, diag);
}

static enum status take_record(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct search *s = arg;
    const struct message m = erasure_work_message(s->work, row);

    (void)diag;
    erasure_records_recall(s->work, s->topic->name, &m);
    if (holds(s, &m))
        erasure_work_add(s->work, &s->records,
                         &(struct erasure_change){m, m, true});
    return STATUS_OK;
}

static void report(struct search *s, const struct message *m, size_t index)
{
    struct erasure_work *work = s->work;
    const char *words = erasure_recall_words(work, s->topic->name, m->key);
    const struct erasure_entry entry = {
        .place = "topics",
        .table = work->app->settings->names.table[TABLE_READ_MODEL_RECORDS],
        .name = s->topic->name,
        .reason = "an earlier state holds an erased value, but may be another "
                  "person's; if it is not, delete the messages of these keys",
        .count = 1};

    erasure_report_add(work->report, &work->report->remaining, &entry,
                       erased_values_redact(work->values, m->key));
    work->partial = true;
    if (index >= ERASURE_RECALL_ROWS)
        return;
    erasure_recall_keep(work, words, m->payload);
    erasure_recall_keep(work, words, m->metadata);
}

static enum status redact_record(struct search *s, size_t index,
                                 struct diag *diag)
{
    const struct erased_values *values = s->work->values;
    struct erasure_change *record = &s->records.changes[index];
    struct message *after = &record->after;
    enum erasure_owner owner = OWNER_SUBJECT;
    const enum status status = map_get(&s->known, after->key) == true
                                   ? STATUS_OK
                                   : erasure_owners_of(s->work, NULL,
                                                       after->key, &owner,
                                                       diag);

    if (owner != OWNER_SUBJECT) {
        report(s, after, index);
        return status;
    }
    after->payload = erased_values_redact_json(values, after->payload);
    after->metadata = erased_values_redact_json(values, after->metadata);
    erasure_work_add(s->work, s->topic, record);
    return status;
}

static int by_position(const void *a, const void *b)
{
    const int64_t left = ((const struct erasure_change *)a)->before.position;
    const int64_t right = ((const struct erasure_change *)b)->before.position;

    return left < right ? -1 : left > right;
}

static enum status redact_topic(struct search *s, bool scans, struct diag *diag)
{
    struct erasure_work *work = s->work;
    struct application *app = work->app;
    enum status status = STATUS_OK;

    s->topic = erasure_work_models(work, s->projection);
    s->records.name = s->topic->name;
    if (work->values->count == 0 &&
        !erasure_recall_has_rows(work, s->topic->name)) {
        map_free(&s->known);
        return STATUS_OK;
    }
    for (size_t i = 0; i < work->nkeys; i++)
        add_key(s, work->keys[i], false);
    if (scans)
        status = scan(s, diag);
    if (status == STATUS_OK && s->nkeys > 0)
        status = db_rows_each(app->db,
                              catalog_sql(app->catalog, SQL_ERASURE_TOPIC),
                              (struct db_value[]){db_string(s->projection),
                                                  db_texts(s->keys, s->nkeys)},
                              2, take_record, s, diag);
    for (size_t i = 0; status == STATUS_OK && i < s->records.count; i++)
        status = redact_record(s, i, diag);
    map_free(&s->known);
    if (status != STATUS_OK || s->records.count == 0)
        return status;
    if (s->topic->count > 0)
        qsort(s->topic->changes, s->topic->count, sizeof(*s->topic->changes),
              by_position);
    return erasure_work_write(
        work, "topics", app->settings->names.table[TABLE_READ_MODEL_RECORDS],
        &s->records, NULL, diag);
}

enum status erasure_records_declared(const struct erasure_fold *fold,
                                     struct diag *diag)
{
    struct search s = {.work = fold->work,
                       .projection = fold->declaration->name,
                       .folded = fold->rewritten ? &fold->keys : NULL};

    for (size_t i = 0; i < fold->count; i++)
        if (!fold->models[i].foreign)
            add_key(&s, fold->models[i].key, false);
    return redact_topic(&s, fold->declaration->own_key, diag);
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
            status = redact_topic(&(struct search){.work = work,
                                                   .projection = topic,
                                                   .retired = true},
                                  true, diag);
    }
    return status;
}
