/*
 * A message that cannot read yet fails without using an attempt, so it holds
 * only its own key. Three things keep that rare: a reader does not overtake the
 * projections of its worker (run/host/host_reads.h), the worker's own progress
 * counts before it is saved, and a handler waits a moment for other workers.
 *
 * Invariant: the progress is read before the rows, so rows that pass the test
 * contain every message up to its goal.
 */
#include "app/handler_reads.h"

#include "app/ops/read/read_chain.h"
#include "base/hash.h"
#include "base/memory.h"
#include "base/system.h"
#include "driver/db/db_queue_query.h"
#include "sql_statements.h"
#include "store/topic/event_page.h"
#include "store/topic/topic_mark.h"

#include <limits.h>

/* A handler holds its transaction this long for another worker's projection. If
 * that was in vain, no handler does so for a while. */
#define PATIENCE_US  (CLOCK_SECOND / 10)
#define IMPATIENT_US CLOCK_SECOND

/* A run until idle repeats a message at once, this many times. */
#define QUICK_TRIES    8
#define DELAY_FIRST_US (CLOCK_SECOND / 200)
#define DELAY_MOST_US  CLOCK_SECOND

/* Forgetting a wait only moves its goal to a later position. */
#define WAITS_MAX 50000

/* The positions that a projection must have applied, one per topic. */
struct goal {
    struct read_chain *chains;
    size_t count;
};

struct wait {
    struct goal goal; /* of the first attempt */
    int64_t since;    /* monotonic */
    int tries;
};

struct reading {
    const char *reader, *projection;
};

struct handler_reads {
    struct handler_reads_host host;
    struct arena arena;
    struct reading *readings;
    size_t nreadings;
    bool met_undelivered;
    int64_t impatient_until; /* monotonic */
    struct buffer obstacle;

    struct arena wait_arena;
    struct map places; /* message and projection -> index in `waits` */
    struct wait *waits;
    struct buffer key;
};

struct topic_end {
    const char *topic;
    struct high_water_mark mark;
};

struct model_test {
    struct arena *arena;
    struct read_progress progress;
    struct topic_end *ends; /* if the message's position does not apply */
    size_t nends;
    bool asked;          /* for the undelivered messages of the read's keys */
    int64_t undelivered; /* the answer */
    bool opened;
    struct goal goal; /* suffices for all messages of the batch */
};

struct handler_reads *handler_reads_new(struct handler_reads_host host)
{
    struct handler_reads *reads = mem_alloc(sizeof(*reads));

    reads->host = host;
    return reads;
}

void handler_reads_free(struct handler_reads *reads)
{
    if (reads == NULL)
        return;
    arena_free(&reads->arena);
    arena_free(&reads->wait_arena);
    map_free(&reads->places);
    buffer_free(&reads->obstacle);
    buffer_free(&reads->key);
    mem_free(reads);
}

bool handler_reads_has(const struct handler_reads *reads, const char *reader,
                       const char *projection)
{
    for (size_t i = 0; i < reads->nreadings; i++) {
        const struct reading *r = &reads->readings[i];

        if ((reader == NULL || strcmp(r->reader, reader) == 0) &&
            (projection == NULL || strcmp(r->projection, projection) == 0))
            return true;
    }
    return false;
}

const char *handler_reads_obstacle(const struct handler_reads *reads)
{
    return buffer_text(&reads->obstacle).data;
}

static void note_reading(struct handler_reads *reads,
                         const struct model_read *read)
{
    if (handler_reads_has(reads, read->reader->name, read->projection->name))
        return;
    reads->readings = arena_grow(&reads->arena, reads->readings,
                                 reads->nreadings, sizeof(*reads->readings));
    reads->readings[reads->nreadings++] = (struct reading){
        arena_string(&reads->arena, text_of(read->reader->name)),
        arena_string(&reads->arena, text_of(read->projection->name))};
}

/* A synchronous listener holds the append that the projection needs. */
static bool can_wait(const struct application *app,
                     const struct model_read *read)
{
    return app->reads != NULL && read->reader->delivery.mode != DELIVERY_SYNC;
}

/* --- goals ---------------------------------------------------------------- */

static bool uses_position(const struct application *app,
                          const struct model_read *read)
{
    return read->has_position &&
           read_chain_reaches(app->script, read->projection,
                              text_of(read->reader->source));
}

static void add_chain(struct goal *goal, struct text topic, int64_t position,
                      struct arena *arena)
{
    goal->chains = arena_grow(arena, goal->chains, goal->count,
                              sizeof(*goal->chains));
    goal->chains[goal->count++] = (struct read_chain){
        .topic = arena_copy(arena, topic),
        .position = position,
        .arena = arena};
}

static struct goal goal_at(const struct model_read *read, int64_t position,
                           struct arena *arena)
{
    struct goal goal = {.count = 0};

    add_chain(&goal, text_of(read->reader->source), position, arena);
    return goal;
}

/* Lists the topics from which the projection's rows derive in the end. */
static void list_ends(const struct script *script, const struct declaration *d,
                      struct model_test *test)
{
    for (size_t i = 0; i < d->nsources; i++) {
        const struct declaration *writer = read_chain_writer(script,
                                                             d->sources[i]);

        if (writer != NULL) {
            list_ends(script, writer, test);
            continue;
        }
        test->ends = arena_grow(test->arena, test->ends, test->nends,
                                sizeof(*test->ends));
        test->ends[test->nends++] = (struct topic_end){d->sources[i],
                                                       {.end = -1}};
    }
}

/* The mark may not have passed the event that came with a job yet. The end must
 * not include the transaction's own events, which would wait for themselves. */
static enum status find_position(struct application *app,
                                 const struct model_read *read,
                                 struct topic_end *end, int64_t *position,
                                 struct diag *diag)
{
    const struct high_water_mark *mark = &end->mark;
    int64_t later = 0;
    enum status status = mark->end < 0
                             ? topic_mark_read(&app->topics, app->db,
                                               end->topic, &end->mark, diag)
                             : STATUS_OK;

    *position = mark->mark;
    if (status != STATUS_OK || read->appended || mark->end <= mark->mark ||
        topic_table_source(end->topic) != NULL)
        return status;
    if (high_water_mark_readable(app->db, mark) < mark->end)
        status = event_page_count(topics_find(&app->topics, end->topic),
                                  app->db, &(struct event_filter){.ntypes = 0},
                                  mark->mark, mark->end, 1, &later, diag);
    *position = later > 0 ? mark->end : high_water_mark_readable(app->db, mark);
    return status;
}

static struct text key_of(struct handler_reads *reads,
                          const struct model_read *read)
{
    buffer_clear(&reads->key);
    buffer_append(&reads->key, read->message->id.bytes,
                  sizeof(read->message->id.bytes));
    buffer_printf(&reads->key, "%s %s", read->reader->name,
                  read->projection->name);
    return buffer_text(&reads->key);
}

static struct wait *find_wait(struct handler_reads *reads,
                              const struct model_read *read)
{
    const int64_t place = reads->places.count > 0
                              ? map_get(&reads->places, key_of(reads, read))
                              : MAP_ABSENT;

    return place != MAP_ABSENT && reads->waits[place].tries > 0
               ? &reads->waits[place]
               : NULL;
}

/* Under constant writes, a goal that moved with each attempt might never be
 * reached. */
static struct wait *begin_wait(struct handler_reads *reads,
                               const struct model_read *read,
                               const struct goal *goal)
{
    struct arena *arena = &reads->wait_arena;
    struct wait *wait;
    int64_t place;
    bool added;

    if (reads->places.count == WAITS_MAX) {
        map_clear(&reads->places);
        arena_free(arena);
        reads->waits = NULL;
    }
    place = map_put(&reads->places, arena_copy(arena, key_of(reads, read)),
                    (int64_t)reads->places.count, &added);
    if (added)
        reads->waits = arena_grow(arena, reads->waits, (size_t)place,
                                  sizeof(*wait));
    wait = &reads->waits[place];
    *wait = (struct wait){.since = clock_monotonic()};
    for (size_t i = 0; i < goal->count; i++)
        add_chain(&wait->goal, goal->chains[i].topic, goal->chains[i].position,
                  arena);
    return wait;
}

/* --- the test ------------------------------------------------------------- */

static enum status queue_test(struct application *app,
                              const struct model_read *read, bool with_ends,
                              struct model_test *test, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (with_ends && can_wait(app, read) && !uses_position(app, read))
        list_ends(app->script, read->projection, test);
    for (size_t i = 0; status == STATUS_OK && i < test->nends; i++)
        if (topic_table_source(test->ends[i].topic) == NULL)
            status = high_water_mark_queue(app->db, test->ends[i].topic,
                                           &test->ends[i].mark, diag);
    return status == STATUS_OK
               ? read_progress_queue(&test->progress, app, read->projection,
                                     test->arena, diag)
               : status;
}

static enum status queue(void *self, const struct model_read *read,
                         const struct text *keys, size_t nkeys,
                         struct arena *arena, struct model_test **test_out,
                         struct diag *diag)
{
    struct application *app = self;
    struct model_test *test = *test_out = arena_alloc_zero(arena,
                                                           sizeof(*test));
    enum status status;

    test->arena = arena;
    status = queue_test(app, read, true, test, diag);
    /* One dead letter must not slow down the reads of all other keys. */
    test->asked = keys != NULL && can_wait(app, read) &&
                  app->reads->met_undelivered;
    if (status != STATUS_OK || !test->asked)
        return status;
    return db_queue_query(app->db,
                          SQL(READ_UNDELIVERED_KEYS,
                              db_string(read->projection->name),
                              db_texts(keys, nkeys)),
                          db_queue_query_int64, &test->undelivered, -1, diag);
}

static void add_own_progress(const struct handler_reads *reads,
                             struct read_progress *p)
{
    for (int n = 0; n < p->app->settings->partitions; n++) {
        const int64_t position = reads->host.position(
            reads->host.self, p->consumer_id, p->declaration->source, n);

        if (position > p->partitions[n].clear)
            p->partitions[n].clear = position;
    }
}

/* Completes a test whose results have arrived. */
static enum status open_test(struct application *app,
                             const struct model_read *read,
                             struct model_test *test, struct diag *diag)
{
    enum status status = STATUS_OK;

    test->opened = true;
    for (struct read_progress *p = &test->progress; p != NULL; p = p->next) {
        add_own_progress(app->reads, p);
        app->reads->met_undelivered |= p->undelivered;
        p->undelivered &= !test->asked || test->undelivered > 0;
    }
    if (uses_position(app, read))
        test->goal = goal_at(read, read->horizon, test->arena);
    for (size_t i = 0; status == STATUS_OK && i < test->nends; i++) {
        int64_t position;

        status = find_position(app, read, &test->ends[i], &position, diag);
        add_chain(&test->goal, text_of(test->ends[i].topic), position,
                  test->arena);
    }
    return status;
}

/* An obstacle that needs an operator is stored in `why`. */
static enum status reach(struct model_test *test, const struct goal *goal,
                         const char *key, bool *reached, struct diag *why,
                         struct diag *diag)
{
    enum status status = STATUS_OK;

    *reached = true;
    for (size_t i = 0; status == STATUS_OK && *reached && i < goal->count; i++)
        status = read_chain_check(&goal->chains[i], &test->progress, key,
                                  reached, diag);
    *reached &= status == STATUS_OK;
    if (status != STATUS_REFUSED)
        return status;
    *why = *diag;
    return STATUS_OK;
}

/* What makes the rows unfit at any position, or NULL. */
static const char *flaw_of(const struct application *app,
                           const struct model_read *read,
                           const struct read_progress *progress)
{
    if (read_progress_is_replaying(progress))
        return "it is being replayed in place";
    if (!can_wait(app, read))
        return progress->halted ? "it is halted" : NULL;
    return app->reads->host.needs_switch(app->reads->host.self,
                                         read->projection, read->reader)
               ? "both have changed, and its rebuild has not switched tables "
                 "yet"
               : NULL;
}

static enum status passes(void *self, struct model_test *test,
                          const struct model_read *read, bool *passed,
                          struct diag *diag)
{
    struct application *app = self;
    struct wait *wait;
    struct diag why;
    enum status status = STATUS_OK;

    if (can_wait(app, read))
        note_reading(app->reads, read);
    *passed = flaw_of(app, read, &test->progress) == NULL;
    if (!*passed || !can_wait(app, read))
        return STATUS_OK;
    if (!test->opened)
        status = open_test(app, read, test, diag);
    /* An undelivered message may be applied between the read and a check. */
    *passed = !test->progress.undelivered;
    if (status != STATUS_OK || !*passed)
        return status;
    wait = find_wait(app->reads, read);
    status = reach(test, wait != NULL ? &wait->goal : &test->goal,
                   read->key.data, passed, &why, diag);
    if (status == STATUS_OK && !*passed && wait == NULL &&
        uses_position(app, read)) {
        const struct goal own = goal_at(read, read->message->position,
                                        test->arena);

        status = reach(test, &own, read->key.data, passed, &why, diag);
    }
    if (*passed && wait != NULL)
        wait->tries = 0;
    return status;
}

/* --- waiting -------------------------------------------------------------- */

/* One call of `await`. */
struct vigil {
    struct application *app;
    const struct model_read *read;
    struct arena arena;
    const struct goal *goal; /* NULL until the first look */
    struct goal own;
    bool passed;
    bool moves;      /* other workers may end the wait at any moment */
    struct diag why; /* OK unless the wait is a long one */
};

static bool is_of_others(const struct vigil *v,
                         const struct read_progress *progress)
{
    const struct handler_reads_host *host = &v->app->reads->host;
    const int count = v->app->settings->partitions;

    for (const struct read_progress *p = progress; p != NULL; p = p->next)
        for (int n = 0; n < count; n++)
            if ((v->read->key.data == NULL ||
                 n == hash_partition(v->read->key, count)) &&
                host->position(host->self, p->consumer_id,
                               p->declaration->source, n) < 0)
                return (db_abilities(v->app->db) & DB_CAN_MANY_HOSTS) != 0;
    return false;
}

static enum status look(struct vigil *v, struct diag *diag)
{
    const struct model_read *read = v->read;
    struct model_test test = {.arena = &v->arena};
    const char *flaw;
    enum status status = queue_test(v->app, read, v->goal == NULL, &test, diag);

    if (status == STATUS_OK)
        status = db_flush(v->app->db, NULL, diag);
    if (status != STATUS_OK)
        return status;
    flaw = flaw_of(v->app, read, &test.progress);
    if (flaw != NULL)
        diag_set(&v->why, STATUS_BUSY, "%s", flaw);
    v->passed = flaw == NULL;
    if (!can_wait(v->app, read))
        return STATUS_OK;
    status = open_test(v->app, read, &test, diag);
    if (v->goal == NULL) {
        v->own = uses_position(v->app, read)
                     ? goal_at(read, read->message->position, &v->arena)
                     : test.goal;
        v->goal = &v->own;
    }
    if (status == STATUS_OK && v->passed)
        status = reach(&test, v->goal, read->key.data, &v->passed, &v->why,
                       diag);
    if (!v->passed && v->why.status == STATUS_OK && test.progress.paused)
        diag_set(&v->why, STATUS_REFUSED,
                 "it is paused; run `moontide resume %s`",
                 read->projection->name);
    v->moves = v->why.status == STATUS_OK && is_of_others(v, &test.progress);
    return status;
}

static int64_t delay_of(const struct vigil *v, const struct wait *wait)
{
    const int64_t delay = (clock_monotonic() - wait->since) / 4;

    if (!*v->app->reads->host.live)
        return wait->tries <= QUICK_TRIES && v->why.status != STATUS_REFUSED
                   ? FAILURE_AT_ONCE
                   : DELAY_MOST_US;
    if (v->why.status != STATUS_OK || delay > DELAY_MOST_US)
        return DELAY_MOST_US;
    return delay < DELAY_FIRST_US ? DELAY_FIRST_US : delay;
}

static void put_off(struct vigil *v, struct wait *wait, struct failure *failure)
{
    struct handler_reads *reads = v->app->reads;
    const struct model_read *read = v->read;
    const bool is_stuck = v->why.status == STATUS_REFUSED;

    if (wait == NULL)
        wait = begin_wait(reads, read, v->goal);
    wait->tries += wait->tries < INT_MAX;
    failure_set(failure, false, is_stuck ? FAILURE_READ : FAILURE_READ_SOON,
                "it waits for projection '%s': %s", read->projection->name,
                v->why.status != STATUS_OK ? v->why.message
                                           : "that has not caught up yet");
    failure->waits = true;
    failure->snooze_us = delay_of(v, wait);
    if (!is_stuck)
        return;
    buffer_clear(&reads->obstacle);
    buffer_printf(&reads->obstacle, "%s '%s' waits for projection '%s': %s",
                  declaration_kind_word(read->reader->kind), read->reader->name,
                  read->projection->name, v->why.message);
}

static int64_t patience_of(const struct vigil *v, int64_t now)
{
    const int64_t share = (v->read->deadline - now) / 4;

    if (!can_wait(v->app, v->read) || now < v->app->reads->impatient_until)
        return 0;
    return v->read->deadline != 0 && share < PATIENCE_US ? share : PATIENCE_US;
}

static enum status await(void *self, const struct model_read *read,
                         bool *passed, struct failure *failure,
                         struct diag *diag)
{
    struct vigil v = {.app = self, .read = read};
    const bool waits = can_wait(v.app, read);
    struct wait *wait = waits ? find_wait(v.app->reads, read) : NULL;
    const int64_t began = clock_monotonic(), patience = patience_of(&v, began);
    enum status status;

    if (waits)
        note_reading(v.app->reads, read);
    v.goal = wait != NULL ? &wait->goal : NULL;
    while ((status = look(&v, diag)) == STATUS_OK && !v.passed && v.moves &&
           clock_monotonic() - began < patience)
        system_sleep(read_progress_interval(clock_monotonic() - began));
    *passed = status == STATUS_OK && v.passed;
    if (*passed && wait != NULL)
        wait->tries = 0;
    if (status == STATUS_OK && !v.passed && v.moves && patience > 0)
        v.app->reads->impatient_until = clock_monotonic() + IMPATIENT_US;
    if (status == STATUS_OK && !v.passed && waits)
        put_off(&v, wait, failure);
    else if (status == STATUS_OK && !v.passed)
        failure_set(
            failure, false, FAILURE_READ,
            "projection '%s' cannot be read, because %s; { wait = false } "
            "takes its rows as they are",
            read->projection->name, v.why.message);
    arena_free(&v.arena);
    return status;
}

struct model_wait handler_reads_wait(struct application *app)
{
    static const struct model_wait_ops ops = {queue, passes, await};

    return (struct model_wait){&ops, app};
}
