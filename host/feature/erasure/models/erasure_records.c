#include "feature/erasure/models/erasure_records.h"

#include "feature/erasure/copies/erasure_namesakes.h"
#include "feature/erasure/copies/erasure_owners.h"
#include "feature/erasure/events/erasure_recall.h"
#include "feature/erasure/events/json_splice.h"
#include "feature/erasure/models/erasure_states.h"
#include "sql_statements.h"

#include <assert.h>
#include <stdlib.h>

struct key {
    bool names;   /* a message names the subject under its tag */
    bool reached; /* by the subject's events */
    bool reported;
    struct text current; /* the state in a declared projection's table */
    const struct message *derived; /* its last redacted state with other text */
};

struct search {
    struct erasure_work *work;
    const char *projection;
    const struct erasure_fold *fold; /* NULL if the projection is retired */
    struct erasure_topic *topic;
    struct text *keys;
    struct key *facts; /* by key */
    size_t nkeys;
    struct map known; /* key -> index */
    struct erasure_topic records;
    size_t reported;
};

static void add_key(struct search *s, struct text key, bool names)
{
    struct arena *arena = &s->work->arena;
    const int64_t model = s->fold != NULL ? map_get(&s->fold->keys, key)
                                          : MAP_ABSENT;
    const bool reached = model != MAP_ABSENT && !s->fold->models[model].foreign;
    int64_t at = map_get(&s->known, key);
    bool added;

    if (reached && s->fold->rewritten)
        return;
    if (at == MAP_ABSENT) {
        s->keys = arena_grow(arena, s->keys, s->nkeys, sizeof(*s->keys));
        s->facts = arena_grow(arena, s->facts, s->nkeys, sizeof(*s->facts));
        at = (int64_t)s->nkeys++;
        s->keys[at] = arena_copy(arena, key);
        s->facts[at] = (struct key){.reached = reached};
        (void)map_put(&s->known, s->keys[at], at, &added);
    }
    assert(s->facts != NULL);
    s->facts[at].names |= names;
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

    erasure_records_recall(s->work, s->topic->name, &m);
    if (erased_values_any(s->work->values, m.payload) ||
        erased_values_any(s->work->values, m.metadata))
        add_key(s, m.key, erasure_owners_named(s->work, m.payload));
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
        .count = 1,
        .unclear = true};

    erasure_report_add(work->report, &work->report->remaining, &entry,
                       erased_values_redact(work->values, m->key));
    if (index >= ERASURE_RECALL_ROWS)
        return;
    erasure_recall_keep(work, words, m->payload);
    erasure_recall_keep(work, words, m->metadata);
}

static enum status take_current(void *arg, size_t index, struct db_rows *row,
                                struct diag *diag)
{
    struct search *s = arg;

    (void)diag;
    s->facts[index].current = erasure_work_text(s->work, row, 1);
    return STATUS_OK;
}

static enum status read_current(struct search *s, struct diag *diag)
{
    struct db_table states = s->fold->table.lookup;
    bool exists = false;
    const enum status status = erasure_work_has_table(
        s->work, s->fold->declaration->table, &exists, diag);

    if (status != STATUS_OK || !exists)
        return status;
    states.ncolumns = 3; /* new fields have no columns until a rebuild */
    return db_lookup(s->work->app->db, &states, s->keys, s->nkeys, take_current,
                     s, diag);
}

/* The fold has judged the values that the row still has. Returns whether the
 * state has further values. */
static bool exceeds_row(struct erasure_owners *owners, struct text state,
                        struct text current)
{
    const struct erased_values *values = owners->work->values;
    bool exceeds = false;

    for (size_t i = 0; i < values->count; i++)
        if (erased_values_holds(values, i, current))
            owners->others[i] = true;
        else
            exceeds |= erased_values_holds(values, i, state);
    return exceeds;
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

static enum status redact_record(struct search *s, size_t index,
                                 struct diag *diag)
{
    struct erasure_change *record = &s->records.changes[index];
    struct message *after = &record->after;
    struct erasure_owners owners = erasure_owners_new(s->work);
    const enum status status = erasure_owners_add_key(&owners, NULL, after->key,
                                                      diag);
    struct key *key = &s->facts[map_get(&s->known, after->key)];
    const bool caused = has_erased_metadata(s->work, after);
    struct erasure_matches payload = {.redacted = after->payload},
                           metadata = {.redacted = after->metadata};
    bool foreign;

    owners.presumed = key->names;
    owners.linked |= key->reached;
    erasure_owners_add_json(&owners, after->payload);
    foreign = s->fold != NULL && !owners.linked && !owners.mentions &&
              !key->names;
    if (!foreign || exceeds_row(&owners, after->payload, key->current))
        payload = erasure_owners_match(&owners, after->payload, true);
    owners.presumed |= caused;
    if (!owners.own)
        (void)erasure_namesakes_find(s->work->namesakes, NAMESAKE_ANY,
                                     TEXT_NONE, owners.others);
    if (!foreign || caused)
        metadata = erasure_owners_match(&owners, after->metadata, true);
    after->payload = payload.redacted;
    after->metadata = metadata.redacted;
    if (payload.unclear || metadata.unclear || payload.fixed ||
        metadata.fixed) {
        report(s, after, s->reported++);
        key->reported = true;
    } else if (payload.own && has_text(after->payload)) {
        key->derived = after;
    }
    if (erasure_work_differs(record))
        erasure_work_add(s->work, s->topic, record);
    return status;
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
    enum status status = STATUS_OK;

    s->topic = erasure_work_models(work, s->projection);
    s->records.name = s->topic->name;
    if (work->values->count == 0 &&
        !erasure_recall_has_rows(work, s->topic->name))
        return STATUS_OK;
    if (s->fold == NULL || s->fold->any_key ||
        erasure_recall_has_rows(work, s->topic->name)) {
        status = scan(s, diag);
    } else {
        for (size_t i = 0; i < work->nkeys; i++)
            add_key(s, work->keys[i], false);
        for (size_t i = 0; i < s->fold->count; i++)
            add_key(s, s->fold->models[i].key, false);
    }
    if (status == STATUS_OK && s->nkeys > 0)
        status = db_rows_each(app->db,
                              catalog_sql(app->catalog, SQL_ERASURE_TOPIC),
                              (struct db_value[]){db_string(s->projection),
                                                  db_texts(s->keys, s->nkeys)},
                              2, take_record, s, diag);
    if (status == STATUS_OK && s->nkeys > 0 && s->fold != NULL)
        status = read_current(s, diag);
    for (size_t i = 0; status == STATUS_OK && i < s->records.count; i++)
        status = redact_record(s, i, diag);
    for (size_t i = 0; i < s->nkeys; i++)
        if (s->facts[i].derived != NULL && !s->facts[i].reported)
            erasure_states_keep(work, &s->facts[i].derived->id, true);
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
