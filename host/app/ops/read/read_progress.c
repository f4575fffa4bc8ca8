#include "app/ops/read/read_progress.h"

#include "app/deploy/facts/manifest.h"
#include "app/key_progress.h"
#include "base/hash.h"
#include "base/memory.h"
#include "base/refusal.h"
#include "driver/db/db_queue_query.h"
#include "script/declare/fingerprint_compute.h"
#include "sql_statements.h"
#include "store/topic/event_page.h"
#include "store/topic/high_water_mark.h"
#include "store/topic/topic_mark.h"

#include <inttypes.h>

#define INTERVAL_MIN_US (INT64_C(1) << 10)
#define INTERVAL_MAX_US (INT64_C(1) << 17)

static void compare_declaration(struct read_progress *progress,
                                struct db_rows *row)
{
    const struct stored_fingerprint stored = registry_take_digests(row, 5);
    const struct fingerprint_change change = fingerprint_compare(
        &stored, &progress->declaration->fingerprint);

    progress->same_shape = !change.part[FINGERPRINT_SHAPE];
    progress->other_key = change.part[FINGERPRINT_KEY];
    progress->may_raise = progress->declaration->stable_key &&
                          !progress->other_key;
    if (progress->other_key || change.part[FINGERPRINT_SOURCES])
        memcpy(progress->other_sources, stored.part[FINGERPRINT_SOURCES],
               sizeof(progress->other_sources));
}

static enum status take_partition(void *arg, struct db_rows *row,
                                  struct diag *diag)
{
    struct read_progress *progress = arg;
    int64_t p = db_get_int64(row, 0);
    struct text id = db_get_text(row, 3);

    (void)diag;
    snprintf(progress->consumer_id, sizeof(progress->consumer_id), TEXT_FORMAT,
             TEXT_ARGS(id));
    if (p >= 0 && p < progress->app->settings->partitions &&
        !db_is_null(row, 1))
        progress->partitions[p].checkpoint = progress->partitions[p]
                                                 .clear = db_get_int64(row, 1);
    progress->halted = !db_is_null(row, 2) &&
                       text_equal(db_get_text(row, 2), TEXT_LITERAL("HALTED"));
    progress->paused = !db_is_null(row, 2) &&
                       text_equal(db_get_text(row, 2), TEXT_LITERAL("PAUSED"));
    progress->undelivered = db_get_bool(row, 4);
    progress->replaying |= !db_is_null(row, 10);
    if (p == 0 && !db_is_null(row, 5))
        compare_declaration(progress, row);
    return STATUS_OK;
}

static enum status load_source(struct read_progress *progress,
                               struct application *app,
                               const struct declaration *declaration,
                               struct arena *arena, struct diag *diag)
{
    const struct db_value params[] = {
        db_string(declaration_consumer_type(declaration)),
        db_string(declaration->name),
        db_string(declaration->source),
    };
    size_t count = (size_t)app->settings->partitions;

    *progress = (struct read_progress){
        .app = app,
        .declaration = declaration,
        .partitions = arena_alloc(arena, count * sizeof(struct read_partition)),
        .mark = -1,
    };
    for (size_t p = 0; p < count; p++)
        progress->partitions[p] = (struct read_partition){.pending = INT64_MAX};
    return db_queue_query(app->db, DB_BIND_ALL(SQL_READ_PROGRESS, params),
                          take_partition, progress, -1, diag);
}

enum status read_progress_queue(struct read_progress *progress,
                                struct application *app,
                                const struct declaration *declaration,
                                struct arena *arena, struct diag *diag)
{
    for (size_t i = 0;; i++) {
        enum status status = load_source(
            progress, app, declaration_source(declaration, i), arena, diag);

        if (status != STATUS_OK || i + 1 >= declaration->nsources)
            return status;
        progress->next = arena_alloc(arena, sizeof(*progress));
        progress = progress->next;
    }
}

enum status read_progress_load(struct read_progress *progress,
                               struct application *app,
                               const struct declaration *declaration,
                               struct arena *arena, struct diag *diag)
{
    enum status status = read_progress_queue(progress, app, declaration, arena,
                                             diag);

    return status == STATUS_OK ? db_flush(app->db, NULL, diag) : status;
}

bool read_progress_is_replaying(const struct read_progress *progress)
{
    return progress != NULL &&
           (progress->replaying || read_progress_is_replaying(progress->next));
}

enum status read_progress_refuse_replay(struct text projection,
                                        struct diag *diag)
{
    diag_set(diag, STATUS_REFUSED,
             "projection '" TEXT_FORMAT
             "' is being replayed in place, so its rows are incomplete; "
             "try again later, or ask for them with `partial_rows`",
             TEXT_ARGS(projection));
    return refusal_set(diag, REFUSAL_REPLAYING);
}

int64_t read_progress_of(const struct read_progress *progress, struct text key)
{
    return progress
        ->partitions[hash_partition(key, progress->app->settings->partitions)]
        .clear;
}

static enum status raise_by_keys(struct read_progress *progress,
                                 struct diag *diag)
{
    const size_t count = (size_t)progress->app->settings->partitions;
    int64_t *positions = mem_grow(NULL, count, sizeof(*positions));
    enum status status;

    progress->may_raise = false;
    for (size_t p = 0; p < count; p++)
        positions[p] = progress->partitions[p].clear;
    status = key_progress_raise(progress->app, progress->declaration, positions,
                                diag);
    for (size_t p = 0; p < count; p++)
        progress->partitions[p].clear = positions[p];
    mem_free(positions);
    return status;
}

/* Reads progress->mark, unless it is known. The count follows in the same round
 * trip, so it lacks no message up to the mark. */
static enum status count_pending(struct read_progress *progress,
                                 const struct event_filter *filter,
                                 int64_t after, int64_t position,
                                 int64_t *count, struct diag *diag)
{
    struct application *app = progress->app;
    const char *source = progress->declaration->source;
    struct topic *topic = topics_find(&app->topics, source);
    struct high_water_mark mark = {.end = -1};
    enum status status = STATUS_OK;

    if (progress->mark < 0 && topic_table_source(source) == NULL &&
        !db_in_transaction(app->db)) {
        status = high_water_mark_queue(app->db, source, &mark, diag);
        if (status == STATUS_OK)
            status = event_page_count(topic, app->db, filter, after, position,
                                      1, count, diag);
        db_rollback(app->db); /* drops an unsent query */
        if (status == STATUS_OK && mark.end >= 0)
            progress->mark = high_water_mark_readable(app->db, &mark);
        if (status != STATUS_OK || mark.end >= 0)
            return status;
    }
    if (progress->mark < 0) {
        status = topic_mark_read(&app->topics, app->db, source, &mark, diag);
        if (status != STATUS_OK)
            return status;
        progress->mark = high_water_mark_readable(app->db, &mark);
    }
    if (position > progress->mark)
        return STATUS_OK;
    return event_page_count(topic, app->db, filter, after, position, 1, count,
                            diag);
}

/* Advances the partition's `clear` to `position` if no message up to that
 * position is pending. */
static enum status probe(struct read_progress *progress, int64_t p,
                         int64_t position, struct diag *diag)
{
    const struct declaration *d = progress->declaration;
    struct read_partition *partition = &progress->partitions[p];
    const struct event_filter filter = {
        .types = d->stored,
        .ntypes = declaration_filter_count(d),
        .aggregates = d->aggregates,
        .naggregates = d->naggregates,
        .partitions = &p,
        .npartitions = d->own_key ? 0 : 1,
    };
    int64_t count = 0;
    enum status status = STATUS_OK;

    if (position > partition->clear && progress->may_raise)
        status = raise_by_keys(progress, diag);
    if (status != STATUS_OK || position <= partition->clear ||
        position >= partition->pending)
        return status;
    status = count_pending(progress, &filter, partition->clear, position,
                           &count, diag);
    if (status == STATUS_OK && count > 0)
        partition->pending = position;
    else if (status == STATUS_OK && position <= progress->mark)
        partition->clear = position;
    return status;
}

/* Clears *applied if the declaration takes the awaited message, and the one
 * that wrote the read models may have passed it or given it another key. */
static enum status check_former(const struct read_progress *progress,
                                int64_t position, bool *applied,
                                struct diag *diag)
{
    struct application *app = progress->app;
    const struct declaration *d = progress->declaration;
    struct event_filter filter = declaration_filter(d);
    struct topic *topic = topics_find(&app->topics, d->source);
    struct arena arena = ARENA_EMPTY;
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    char key[sizeof(MANIFEST_TYPES) + FINGERPRINT_PART_MAX];
    const char *types = NULL;
    int64_t wanted = 0, taken = 0;
    enum status status = event_page_count(topic, app->db, &filter, position - 1,
                                          position, 1, &wanted, diag);

    (void)stpcpy(stpcpy(key, MANIFEST_TYPES), progress->other_sources);
    if (status == STATUS_OK && wanted > 0 && !progress->other_key) {
        status = manifest_read_entry(&state, d->name, key, &arena, &types,
                                     diag);
    }
    if (status == STATUS_OK && types != NULL) {
        struct declaration was = *d;

        /* Equal sources parts prove that nothing but the types has changed. */
        was.stored = manifest_list_read(types, &arena, &was.nstored);
        fingerprint_compute_sources(&was);
        filter = declaration_filter(&was);
        if (strcmp(was.fingerprint.part[FINGERPRINT_SOURCES],
                   progress->other_sources) == 0)
            status = event_page_count(topic, app->db, &filter, position - 1,
                                      position, 1, &taken, diag);
    }
    *applied = taken == wanted;
    arena_free(&arena);
    return status;
}

/* A listener often depends on another service, whose outage must not fail the
 * reads after unrelated writes. A running one is still awaited, because it may
 * handle an earlier event of the same command. */
static enum status check_backlog(struct read_progress *progress,
                                 int64_t position, bool *applied,
                                 struct diag *diag)
{
    struct application *app = progress->app;
    const struct declaration *d = progress->declaration;
    const struct event_filter filter = declaration_filter(d);
    int64_t count = 0;
    enum status status = event_page_count(topics_find(&app->topics, d->source),
                                          app->db, &filter, position - 1,
                                          position, 1, &count, diag);

    progress->only_backlog = count == 0 && position <= progress->mark;
    *applied = progress->only_backlog && (progress->halted || progress->paused);
    return status;
}

static enum status take_undelivered(void *arg, struct db_rows *row,
                                    struct diag *diag)
{
    struct text word = db_get_text(row, 1);

    *(bool *)arg = false;
    if (!text_equal(word, TEXT_LITERAL("DEAD_LETTER")) &&
        !text_equal(word, TEXT_LITERAL("DEAD_LETTER_KEY")))
        return STATUS_OK;
    diag_set(diag, STATUS_REFUSED,
             "the message at position %" PRId64
             " is a dead letter; see `moontide dead-letters`",
             db_get_int64(row, 0));
    return refusal_set(diag, REFUSAL_DEAD_LETTER);
}

enum status read_progress_check(struct read_progress *progress, const char *key,
                                int64_t position, bool past_dead_letters,
                                bool *applied, struct diag *diag)
{
    const struct declaration *d = progress->declaration;
    struct application *app = progress->app;
    const bool is_listener = !declaration_is_projection(d);
    int first = 0, last = app->settings->partitions - 1;
    enum status status = STATUS_OK;

    *applied = true;
    if (position == 0)
        return STATUS_OK;
    if (key != NULL)
        first = last = hash_partition(text_of(key), last + 1);
    for (int p = first; *applied && p <= last; p++) {
        status = probe(progress, p, position, diag);
        *applied = position <= progress->partitions[p].clear;
    }
    if (status == STATUS_OK && !*applied && is_listener)
        status = check_backlog(progress, position, applied, diag);
    if (status == STATUS_OK && *applied && progress->other_sources[0] != '\0')
        status = check_former(progress, position, applied, diag);
    if (status == STATUS_OK && progress->undelivered) {
        const struct db_value params[] = {
            db_string(progress->consumer_id),
            db_string(d->source),
            db_integer(position),
            db_string(key),
            db_integer(first),
            db_boolean(past_dead_letters),
            db_integer(is_listener ? position : 0)};

        status = db_rows_each(app->db,
                              DB_BIND_ALL(SQL_READ_UNDELIVERED, params),
                              take_undelivered, applied, diag);
    }
    if (status == STATUS_OK && !*applied && progress->halted) {
        diag_set(diag, STATUS_REFUSED,
                 "%s '%s' is halted; see `moontide status %s`",
                 declaration_is_projection(d) ? "projection"
                                              : declaration_kind_word(d->kind),
                 d->name, d->name);
        return refusal_set(diag, REFUSAL_HALTED);
    }
    return status;
}

static enum status take_retry(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)row, (void)diag;
    *(bool *)arg = true;
    return STATUS_OK;
}

enum status read_progress_retries(const struct read_progress *progress,
                                  bool *retries, struct diag *diag)
{
    enum status status = STATUS_OK;

    *retries = false;
    for (const struct read_progress *p = progress;
         status == STATUS_OK && p != NULL; p = p->next) {
        const struct db_value params[] = {db_string(p->consumer_id),
                                          db_string(p->declaration->source),
                                          db_integer(INT64_MAX),
                                          db_string(NULL),
                                          db_integer(0),
                                          db_boolean(true),
                                          db_integer(0)};

        if (p->undelivered)
            status = db_rows_each(p->app->db,
                                  DB_BIND_ALL(SQL_READ_UNDELIVERED, params),
                                  take_retry, retries, diag);
    }
    return status;
}

struct read_obstacle
read_progress_obstacle(const struct read_progress *progress, const char *key)
{
    int p = 0, last = progress->app->settings->partitions - 1;

    if (key != NULL)
        p = last = hash_partition(text_of(key), last + 1);
    for (; p <= last; p++)
        if (progress->partitions[p].pending != INT64_MAX)
            return (struct read_obstacle){p, progress->partitions[p].checkpoint,
                                          progress->partitions[p].pending};
    return (struct read_obstacle){.pending = 0};
}

/* A listener's check needs the mark, and a key function may send the message to
 * another partition. */
void read_progress_recall(struct read_progress *progress,
                          const struct read_obstacle *obstacle)
{
    struct read_partition *partition = &progress
                                            ->partitions[obstacle->partition];

    if (declaration_is_projection(progress->declaration) &&
        !progress->declaration->own_key && obstacle->pending > 0 &&
        obstacle->pending < partition->pending &&
        obstacle->checkpoint == partition->checkpoint)
        partition->pending = obstacle->pending;
}

int64_t read_progress_interval(int64_t waited_us)
{
    int64_t interval = INTERVAL_MIN_US;

    while (interval < INTERVAL_MAX_US && interval < waited_us / 4)
        interval *= 2;
    return interval;
}
