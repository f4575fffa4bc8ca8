#include "app/status/status_consumer.h"

#include "app/deploy/facts/manifest.h"
#include "app/status/status_backlog.h"
#include "app/status/status_lock.h"
#include "base/map.h"
#include "engine/rows/failure_columns.h"
#include "engine/rows/message_copy.h"
#include "engine/rows/registry.h"
#include "engine/rows/shadow.h"
#include "sql_statements.h"

#include <inttypes.h>
#include <stdlib.h>

/* Temporary data about a consumer, used while reading. */
struct found {

    char newest[UUID_TEXT_LEN + 1]; /* row id of the newest failure, or "" */
    bool newest_halted;
};

struct lookup {
    struct status_reading *reading;
    struct arena *arena;
    struct map by_id;    /* consumer id -> index in the report */
    struct found *found; /* by index in the report */
    struct map met;      /* messages with unknown keys seen so far */
    const char *only;    /* id of the requested consumer, or NULL */
};

const struct status_topic *status_topic_find(const struct status_report *report,
                                             const char *name)
{
    for (size_t i = 0; i < report->ntopics; i++) {
        if (strcmp(report->topics[i].name, name) == 0)
            return &report->topics[i];
    }
    return NULL;
}

const struct declaration *
status_consumer_declaration(const struct status_request *request,
                            const struct status_consumer *consumer)
{
    const struct text stem = {consumer->name, shadow_name_stem(consumer->name)};
    const struct declaration *shadowed = NULL;

    for (size_t i = 0; i < request->ndeclarations; i++) {
        const struct declaration *declaration = &request->declarations[i];

        if (strcmp(declaration->name, consumer->name) == 0 &&
            strcmp(declaration_consumer_type(declaration), consumer->type) == 0)
            return declaration;
        if (declaration_is_projection(declaration) &&
            text_equal(text_of(declaration->name), stem))
            shadowed = declaration;
    }
    return shadowed;
}

/* --- rows of consumers ---------------------------------------------------- */

static bool wanted(const struct status_reading *reading, const char *name)
{
    return reading->request->consumer == NULL ||
           strcmp(reading->request->consumer, name) == 0;
}

static struct status_source *add_source(struct status_consumer *consumer,
                                        struct text name, struct arena *arena)
{
    consumer->sources = arena_grow(arena, consumer->sources, consumer->nsources,
                                   sizeof(*consumer->sources));
    consumer->sources[consumer->nsources] = (struct status_source){
        .name = arena_string(arena, name), .lag = STATUS_UNKNOWN};
    consumer->source = consumer->sources[0].name;
    return &consumer->sources[consumer->nsources++];
}

/* NULL for a topic that a declared consumer no longer reads. */
static struct status_source *source_of(struct status_consumer *consumer,
                                       struct text name, struct arena *arena)
{
    for (size_t i = 0; i < consumer->nsources; i++)
        if (text_equal(text_of(consumer->sources[i].name), name))
            return &consumer->sources[i];
    return consumer->declared ? NULL : add_source(consumer, name, arena);
}

static struct status_consumer *add_consumer(struct status_reading *reading,
                                            const char *type, const char *name)
{
    struct status_report *report = reading->report;
    struct status_consumer *consumer;
    const struct declaration *d;

    report->consumers = arena_grow(&report->arena, report->consumers,
                                   report->nconsumers,
                                   sizeof(*report->consumers));
    consumer = &report->consumers[report->nconsumers++];
    *consumer = (struct status_consumer){
        .type = type,
        .name = name,
        .source = "",
        .state = "NEW",
        .halt_reason = "",
        .lag = STATUS_UNKNOWN,
        .rate = (double)STATUS_UNKNOWN,
        .left_us = STATUS_UNKNOWN,
        .rebuildable = true,
    };
    d = status_consumer_declaration(reading->request, consumer);
    consumer->declared = d != NULL;
    for (size_t i = 0; d != NULL && i < d->nsources; i++)
        add_source(consumer, text_of(d->sources[i]), &report->arena);
    return consumer;
}

static void compare(const struct status_reading *reading,
                    struct status_consumer *consumer,
                    const struct stored_fingerprint *stored)
{
    const struct declaration *declaration = status_consumer_declaration(
        reading->request, consumer);

    if (declaration == NULL)
        return;
    consumer->rebuildable = declaration->kind == DECLARATION_PROJECTION ||
                            declaration->resettable;
    if (declaration->tables_file != NULL)
        consumer->tables = arena_string(&reading->report->arena,
                                        text_of(declaration->tables_file));
    if (declaration_is_projection(declaration) && fingerprint_is_stored(stored))
        consumer->change = fingerprint_compare(stored,
                                               &declaration->fingerprint);
    consumer->has_other_code = stored->has_note;
}

static enum status take_consumer(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct lookup *lookup = arg;
    struct arena *arena = lookup->arena;
    const char *name = arena_string(arena, db_get_text(row, 2));
    const struct stored_fingerprint stored = registry_take_fingerprint(row, 7);
    struct status_consumer *consumer;
    const char *id;
    bool added;

    (void)diag;
    if (!wanted(lookup->reading, name))
        return STATUS_OK;
    id = arena_string(arena, db_get_text(row, 0));
    if (lookup->reading->request->consumer != NULL)
        lookup->only = id;
    (void)map_put(&lookup->by_id, text_of(id),
                  (int64_t)lookup->reading->report->nconsumers, &added);
    consumer = add_consumer(lookup->reading,
                            arena_string(arena, db_get_text(row, 1)), name);
    consumer->registered = true;
    consumer->state = "RUNNING";
    if (!db_is_null(row, 3))
        consumer->state = arena_string(arena, db_get_text(row, 3));
    if (!db_is_null(row, 4))
        consumer->halt_reason = arena_string(arena, db_get_text(row, 4));
    if (!db_is_null(row, 5))
        consumer->epoch = db_get_int64(row, 5);
    consumer->state_since = db_get_timestamp(row, 6);
    compare(lookup->reading, consumer, &stored);
    return STATUS_OK;
}

static void add_new_consumers(struct status_reading *reading)
{
    const struct status_request *request = reading->request;
    size_t known = reading->report->nconsumers;

    for (size_t i = 0; i < request->ndeclarations; i++) {
        const char *name = request->declarations[i].name;
        bool found = false;

        for (size_t j = 0; j < known; j++)
            found = found ||
                    strcmp(reading->report->consumers[j].name, name) == 0;
        if (!found && wanted(reading, name))
            add_consumer(reading,
                         declaration_consumer_type(&request->declarations[i]),
                         name);
    }
}

/* The consumer whose id is in the column, or NULL if it is not in the
 * report. */
static struct status_consumer *consumer_of(const struct lookup *lookup,
                                           struct db_rows *row, size_t column,
                                           struct found **found)
{
    int64_t at = map_get(&lookup->by_id, db_get_text(row, column));

    if (at == MAP_ABSENT)
        return NULL;
    *found = &lookup->found[at];
    return &lookup->reading->report->consumers[at];
}

/* --- stored progress ------------------------------------------------------ */

static enum status take_progress(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct lookup *lookup = arg;
    struct found *found;
    struct status_consumer *consumer = consumer_of(lookup, row, 0, &found);
    int64_t position = db_is_null(row, 3) ? 0 : db_get_int64(row, 3);
    struct status_source *source;

    (void)diag;
    if (consumer == NULL)
        return STATUS_OK;
    if (!db_is_null(row, 5) &&
        db_get_int64(row, 5) > consumer->incomplete_through)
        consumer->incomplete_through = db_get_int64(row, 5);
    source = source_of(consumer, db_get_text(row, 1), lookup->arena);
    /* a source's partitions are numbered from 0 without gaps */
    if (source == NULL || db_get_int64(row, 2) != (int64_t)source->npositions)
        return STATUS_OK;
    if (!db_is_null(row, 4) && db_get_int64(row, 4) > source->replay_through)
        source->replay_through = db_get_int64(row, 4);
    source->positions = arena_grow(lookup->arena, source->positions,
                                   source->npositions,
                                   sizeof(*source->positions));
    source->positions[source->npositions++] = position;
    if (source->npositions == 1 || position < source->position)
        source->position = position;
    return STATUS_OK;
}

static struct status_undelivered *
undelivered_of(struct lookup *lookup, struct status_consumer *consumer,
               struct text status)
{
    struct status_undelivered *undelivered;

    for (size_t i = 0; i < consumer->nundelivered; i++)
        if (text_equal(text_of(consumer->undelivered[i].status), status))
            return &consumer->undelivered[i];
    consumer->undelivered = arena_grow(lookup->arena, consumer->undelivered,
                                       consumer->nundelivered,
                                       sizeof(*consumer->undelivered));
    undelivered = &consumer->undelivered[consumer->nundelivered++];
    *undelivered = (struct status_undelivered){
        .status = arena_string(lookup->arena, status),
        .oldest_at = INT64_MAX,
    };
    return undelivered;
}

/* Whether this is the message's first row with this status. A message can have
 * one row per partition. */
static bool first_met(struct lookup *lookup, const struct status_consumer *of,
                      const char *status, int64_t position)
{
    char key[96];
    bool added;

    snprintf(key, sizeof(key), "%td:%.32s:%" PRId64,
             of - lookup->reading->report->consumers, status, position);
    (void)map_put(&lookup->met, text_of(key), 1, &added);
    return added;
}

static void take_newest(struct found *found, struct text id, bool halted)
{
    /* prefer the message that halted the consumer */
    if (id.len != UUID_TEXT_LEN ||
        (found->newest[0] != '\0' &&
         (found->newest_halted != halted
              ? found->newest_halted
              : memcmp(id.data, found->newest, UUID_TEXT_LEN) <= 0)))
        return;
    memcpy(found->newest, id.data, UUID_TEXT_LEN);
    found->newest_halted = halted;
}

/* Adds a result row to the consumer's totals. A row stands for one message or
 * for all messages with one status. */
static enum status take_undelivered(void *arg, struct db_rows *row,
                                    struct diag *diag)
{
    struct lookup *lookup = arg;
    struct found *found;
    struct status_consumer *consumer = consumer_of(lookup, row, 0, &found);
    struct status_undelivered *u;
    int64_t lone = db_get_int64(row, 2), messages = db_get_int64(row, 3);
    int64_t failed = db_get_int64(row, 4), at;

    (void)diag;
    if (consumer == NULL)
        return STATUS_OK;
    u = undelivered_of(lookup, consumer, db_get_text(row, 1));
    if (strcmp(u->status, "FAILED") == 0 && db_get_int64(row, 7) < messages)
        consumer->retry_at_once = true;
    if (lone > 0) {
        consumer->unresolved = true;
        messages = first_met(lookup, consumer, u->status, lone);
        failed = failed > 0 ? messages : 0;
    }
    u->count += messages;
    u->failed += failed;
    at = db_get_timestamp(row, 5);
    if (at < u->oldest_at)
        u->oldest_at = at;
    at = db_is_null(row, 6) ? 0 : db_get_timestamp(row, 6);
    if (at != 0 &&
        (consumer->next_retry_at == 0 || at < consumer->next_retry_at))
        consumer->next_retry_at = at;
    if (!db_is_null(row, 8))
        take_newest(found, db_get_text(row, 8),
                    strcmp(u->status, "HALTED") == 0);
    return STATUS_OK;
}

static int by_status(const void *a, const void *b)
{
    const struct status_undelivered *one = a, *other = b;

    return strcmp(one->status, other->status);
}

static enum status take_blocked(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct lookup *lookup = arg;
    struct found *found;
    struct status_consumer *consumer = consumer_of(lookup, row, 0, &found);

    (void)diag;
    if (consumer == NULL)
        return STATUS_OK;
    consumer->blocking = db_get_int64(row, 1);
    consumer->blocked_partitions = db_get_int64(row, 2);
    consumer->blocked_by = db_get_int64(row, 3);
    consumer->blocked_reason = db_is_null(row, 4)
                                   ? ""
                                   : arena_string(lookup->arena,
                                                  db_get_text(row, 4));
    consumer->blocked_class = failure_column(row, 5, lookup->arena);
    return STATUS_OK;
}

/* Reads the columns that all failure rows share. */
static struct status_failure failure_of(struct db_rows *row,
                                        struct arena *arena)
{
    return (struct status_failure){
        .position = db_get_int64(row, 0),
        .key = arena_string(arena, db_get_text(row, 1)),
        .type = "",
        .status = arena_string(arena, db_get_text(row, 2)),
        .count = db_get_int64(row, 3),
        .reason = arena_string(arena, db_get_text(row, 4)),
    };
}

static enum status take_last_failure(void *arg, struct db_rows *row,
                                     struct diag *diag)
{
    struct lookup *lookup = arg;
    struct found *found;
    struct status_consumer *consumer = consumer_of(lookup, row, 6, &found);

    (void)diag;
    if (consumer == NULL)
        return STATUS_OK;
    consumer->failure = failure_of(row, lookup->arena);
    consumer->failure.recorded_at = db_get_timestamp(row, 5);
    return STATUS_OK;
}

/* The type of the message copy stored in a row. */
static const char *type_of_copy(struct text copy, struct arena *arena)
{
    struct arena scratch = ARENA_EMPTY;
    struct message message;
    const char *type = "";

    if (message_copy_read(copy, &scratch, &message, NULL) == STATUS_OK)
        type = arena_string(arena, message.type);
    arena_free(&scratch);
    return type;
}

/* Collects the failures of the one requested consumer. */
static enum status take_failed(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct lookup *lookup = arg;
    struct status_consumer *consumer = lookup->reading->report->consumers;
    struct status_failure *failed;

    (void)diag;
    consumer->failed = arena_grow(lookup->arena, consumer->failed,
                                  consumer->nfailed, sizeof(*consumer->failed));
    failed = &consumer->failed[consumer->nfailed++];
    *failed = failure_of(row, lookup->arena);
    if (!db_is_null(row, 5))
        failed->type = type_of_copy(db_get_text(row, 5), lookup->arena);
    return STATUS_OK;
}

static enum status read_all(struct lookup *lookup,
                            struct db_statement statement, db_row_fn take,
                            struct diag *diag)
{
    const struct application *app = lookup->reading->app;

    return db_rows_each(app->db, statement, take, lookup, diag);
}

static enum status read_last_failures(struct lookup *lookup, struct diag *diag)
{
    const struct status_report *report = lookup->reading->report;
    struct text *ids = arena_alloc(lookup->arena,
                                   (report->nconsumers + 1) * sizeof(*ids));
    struct db_value param;
    size_t count = 0;

    for (size_t i = 0; i < report->nconsumers; i++)
        if (lookup->found[i].newest[0] != '\0')
            ids[count++] = text_of(lookup->found[i].newest);
    if (count == 0)
        return STATUS_OK;
    param = db_texts(ids, count);
    return read_all(lookup, SQL(STATUS_LAST_FAILURES, param), take_last_failure,
                    diag);
}

static enum status read_undelivered(struct lookup *lookup, struct diag *diag)
{
    const struct status_report *report = lookup->reading->report;
    const struct db_value params[] = {db_string(lookup->only),
                                      db_integer(STATUS_FAILED_LIMIT)};
    bool unresolved = false;
    enum status status = read_all(lookup, SQL(STATUS_UNDELIVERED, params[0]),
                                  take_undelivered, diag);

    for (size_t i = 0; i < report->nconsumers; i++) {
        struct status_consumer *consumer = &report->consumers[i];

        unresolved = unresolved || consumer->unresolved;
        if (consumer->nundelivered > 0)
            qsort(consumer->undelivered, consumer->nundelivered,
                  sizeof(*consumer->undelivered), by_status);
    }
    if (status == STATUS_OK && unresolved)
        status = read_all(lookup, SQL(STATUS_BLOCKED, params[0]), take_blocked,
                          diag);
    if (status == STATUS_OK)
        status = read_last_failures(lookup, diag);
    if (status == STATUS_OK && lookup->only != NULL)
        status = read_all(lookup,
                          DB_BIND_ALL(SQL_STATUS_FAILED_MESSAGES, params),
                          take_failed, diag);
    return status;
}

static enum status read_stored(struct lookup *lookup, struct diag *diag)
{
    struct status_report *report = lookup->reading->report;
    enum status status = read_all(lookup,
                                  SQL(STATUS_PROGRESS, db_string(lookup->only)),
                                  take_progress, diag);

    if (status_lock_met(lookup->reading, &status, diag))
        report->unread |= UNREAD_PROGRESS;
    if (status == STATUS_OK)
        status = read_undelivered(lookup, diag);
    if (status_lock_met(lookup->reading, &status, diag))
        report->unread |= UNREAD_UNDELIVERED;
    return status;
}

enum status status_consumers_read(struct status_reading *reading,
                                  struct diag *diag)
{
    struct status_report *report = reading->report;
    struct lookup lookup = {
        .reading = reading,
        .arena = &report->arena,
        .by_id = MAP_EMPTY,
        .met = MAP_EMPTY,
    };
    size_t registered;
    enum status status = read_all(&lookup, SQL(STATUS_CONSUMERS), take_consumer,
                                  diag);

    registered = report->nconsumers;
    if (status == STATUS_OK)
        add_new_consumers(reading);
    lookup.found = arena_alloc_zero(lookup.arena, (report->nconsumers + 1) *
                                                      sizeof(*lookup.found));
    if (status == STATUS_OK && registered > 0)
        status = read_stored(&lookup, diag);
    if (status == STATUS_OK)
        status = status_backlog_read(reading, diag);
    map_free(&lookup.met);
    map_free(&lookup.by_id);
    return status;
}
