#include "store/source/source_feed.h"

#include "base/clock.h"
#include "base/memory.h"

#include <pthread.h>
#include <signal.h>
#include <stdio.h>

/* A source that takes this long to answer is reported as unavailable. */
#define SILENCE_SECONDS 20

/* The pause after a failed poll. */
#define RETRY_US CLOCK_SECOND

/* The pause after a poll is at least this multiple of its duration, so that
 * polling a table without an index does not occupy the source's server. */
#define REST_FACTOR 4
#define REST_MAX_US (30 * CLOCK_SECOND)

/* A store can gain a tenant or a policy while it is being read. Without an
 * index, an inspection scans the table. */
#define INSPECT_US           (10 * CLOCK_SECOND)
#define INSPECT_UNINDEXED_US (300 * CLOCK_SECOND)

/* Without `settle`, late rows are unlikely. Only gaps this near to the end are
 * then kept, so that the database can filter the older rows by type. */
#define GAP_WINDOW INT64_C(100000)

#define CLOSE_WAIT_US (CLOCK_SECOND / 2)

struct source_feed {
    struct arena arena;
    struct source_declaration declared;
    struct source_feed_options options;

    /* Used only by the thread that does the I/O. */
    struct source_table table;
    struct source_mark mark;
    int64_t pause_us;
    int64_t inspected_at; /* monotonic */
    int64_t active_at;    /* monotonic time of the last change, error or job */
    struct source_watched *watched;
    struct append_lock lock;
    bool checks; /* the running poll checks the lock first */

    bool threaded;
    pthread_t thread;
    pthread_mutex_t mutex; /* guards the remaining fields */
    pthread_cond_t changed;
    struct source_job *jobs; /* the queue */
    struct source_report report;
    int64_t poll_at;        /* monotonic time of the next poll */
    int64_t checkpoint;     /* for the next poll */
    int64_t unlocked_since; /* see source_await_unlocked */
    int64_t busy_since;     /* monotonic start of the current I/O, or 0 */
    bool rests, stops, stopped;
    bool orphaned; /* the thread frees the feed */
};

/* --- I/O, without the mutex ----------------------------------------------- */

static enum status inspect(struct source_feed *f, struct diag *diag)
{
    struct source_state *state = &f->mark.state;
    enum status status = source_inspect(&f->table, &state->findings, diag);

    f->inspected_at = clock_monotonic();
    return status == STATUS_OK
               ? source_inspect_visibility(&f->table, &state->findings,
                                           &state->saw_all, diag)
               : status;
}

static enum status connect_source(struct source_feed *f, struct diag *diag)
{
    enum status status;

    if (f->table.declared != NULL)
        return clock_monotonic() - f->inspected_at >
                       (f->table.indexed ? INSPECT_US : INSPECT_UNINDEXED_US)
                   ? inspect(f, diag)
                   : STATUS_OK;
    f->mark.anchored = 0;
    status = source_table_open(&f->declared, &f->options.place, &f->table,
                               diag);
    if (status == STATUS_OK)
        status = inspect(f, diag);
    return status == STATUS_OK ? source_mark_check(&f->table, diag) : status;
}

/* Only the pages of consumers need to show their gaps. */
static int64_t gaps_from(const struct source_feed *f,
                         const struct source_request *request)
{
    if (f->options.wake == NULL || f->table.marks != NULL ||
        request->counting || request->key.data != NULL)
        return 0;
    return f->declared.settle_us > 0 || f->mark.state.mark.end <= GAP_WINDOW
               ? 1
               : f->mark.state.mark.end - GAP_WINDOW;
}

/* A page that starts after a gap may have lost rows to the source's retention
 * since the last poll. An archive can take rows from any part of a page, and a
 * restore can end after the page was read. */
static enum status read_chunk(struct source_feed *f, struct source_job *job,
                              struct diag *diag)
{
    struct source_chunk *chunk = &job->chunk;
    const bool archives = source_archives_are_possible(&f->declared);
    const int64_t before = archives ? f->mark.state.mark.start : 0;
    enum status status;

    job->request.gaps_from = gaps_from(f, &job->request);
    status = source_chunk_read(&f->table, &job->request, f->options.partitions,
                               &job->chunk, diag);
    if (status == STATUS_OK && f->mark.polled &&
        (chunk->count == 0 ||
         (archives &&
          (int64_t)chunk->count < chunk->through - job->request.range.after) ||
         chunk->entries[0].message.position - 1 > job->request.range.after))
        status = source_mark_poll_start(&f->mark, &f->table, diag);
    chunk->start = before > f->mark.state.mark.start ? before
                                                     : f->mark.state.mark.start;
    if (status == STATUS_OK && archives && !job->request.counting &&
        !job->request.any_order)
        status = source_archives_skip(&f->table, chunk, diag);
    for (int i = 0; i < SOURCE_DOUBTS; i++)
        if (chunk->doubts.at[i] > 0)
            f->mark.state.doubts.at[i] = chunk->doubts.at[i];
    return status;
}

static enum status check_lock(struct source_feed *f, struct diag *diag)
{
    const struct source_table *table = &f->table;
    struct source_state *state = &f->mark.state;
    struct text *names = mem_alloc(table->nparts * sizeof(*names));
    const int64_t began = clock_monotonic();
    enum status status = STATUS_OK;

    for (size_t i = 0; i < table->nparts; i++)
        names[i] = text_of(table->parts[i].name);
    if (table->reader.db != NULL)
        status = append_lock_check_foreign(&f->lock, table->reader.db, names,
                                           table->nparts, diag);
    mem_free(names);
    if (status == STATUS_OK && f->lock.state == APPEND_LOCK_ABSENT)
        state->unlocked_at = began;
    (void)snprintf(state->locked, sizeof(state->locked), "%s",
                   f->lock.lasts ? f->lock.reason : "");
    return status;
}

/* Runs a job, or a poll if `job` is NULL. After any error the feed reconnects,
 * because the tables or the server may have changed. */
static enum status attempt(struct source_feed *f, struct source_job *job,
                           int64_t checkpoint, struct diag *diag)
{
    enum status status = connect_source(f, diag);

    if (status == STATUS_OK && job == NULL && f->checks)
        status = check_lock(f, diag);
    if (status == STATUS_OK && job == NULL)
        status = source_mark_poll(&f->mark, &f->table, checkpoint, diag);
    else if (status == STATUS_OK && job->request.nholes > 0)
        status = source_chunk_probe(&f->table, &job->request, &job->chunk,
                                    diag);
    else if (status == STATUS_OK)
        status = read_chunk(f, job, diag);
    if (status == STATUS_CONFLICT && db_is_lock_timeout(diag) &&
        f->table.reader.db != NULL &&
        append_lock_is_possible(f->table.reader.db))
        append_lock_met(&f->lock);
    if (status != STATUS_OK)
        source_table_close(&f->table);
    if (status != STATUS_OK && job != NULL)
        source_chunk_free(&job->chunk);
    return status;
}

/* After an error on an old connection, the work is retried once, because the
 * server may only have closed an idle session. A job then needs a poll first:
 * the new connection may reach an older copy, which lacks rows below the
 * mark. */
static enum status perform(struct source_feed *f, struct source_job *job,
                           int64_t checkpoint, struct diag *diag)
{
    enum status status = STATUS_OK;

    if (f->table.declared != NULL &&
        attempt(f, job, checkpoint, diag) == STATUS_OK)
        return STATUS_OK;
    status = attempt(f, NULL, checkpoint, diag);
    if (status != STATUS_OK || job == NULL)
        return status;
    if (f->mark.state.restored_at != 0 &&
        job->request.range.upto > f->mark.state.drawn)
        return diag_set(diag, STATUS_REFUSED,
                        "it now ends at position %lld, below position %lld "
                        "that it had before",
                        (long long)f->mark.state.drawn,
                        (long long)job->request.range.upto);
    return attempt(f, job, checkpoint, diag);
}

/* Watched sources poll at the same moments, so that one query serves all. */
static int64_t tick_of(const struct source_feed *f, int64_t time)
{
    return time - time % f->options.poll_max_us;
}

static bool join_watch(struct source_feed *f)
{
    if (f->options.watch != NULL && f->table.marks != NULL && f->table.indexed)
        f->watched = source_watch_join(f->options.watch, &f->table);
    return f->watched != NULL;
}

/* Whether the watch replaces this poll. A source joins before its last own
 * poll, so no change can fall between the two. */
static bool is_quiet(struct source_feed *f, int64_t now)
{
    const bool idle = now - f->active_at >= DB_IDLE_US;

    if (f->watched == NULL) {
        if (idle)
            (void)join_watch(f);
        return false;
    }
    if (idle && source_watch_is_quiet(f->watched, tick_of(f, now))) {
        source_table_close(&f->table);
        return true;
    }
    source_watch_leave(f->watched);
    f->watched = NULL;
    f->active_at = now;
    return false;
}

/* Disconnects before the first report. A worker opens its sources one after
 * another, and thus needs only one connection for all idle ones. */
static enum status start_idle(struct source_feed *f, int64_t now,
                              struct diag *diag)
{
    enum status status;

    if (f->mark.state.mark.mark != f->options.mark || !join_watch(f))
        return STATUS_OK;
    status = perform(f, NULL, 0, diag);
    source_table_close(&f->table);
    f->active_at = now - DB_IDLE_US;
    return status;
}

/* --- work, with the mutex held on entry and exit -------------------------- */

static void job_free(struct source_job *job)
{
    source_chunk_free(&job->chunk);
    arena_free(&job->arena);
    mem_free(job);
}

static void announce(struct source_feed *f, bool news)
{
    f->busy_since = 0;
    pthread_cond_broadcast(&f->changed);
    if (news && f->threaded && f->options.wake != NULL && !f->stops)
        f->options.wake(f->options.wake_arg);
}

static void run_job(struct source_feed *f)
{
    struct source_job *job = f->jobs;

    f->jobs = job->next;
    if (!job->abandoned) {
        f->active_at = f->busy_since = clock_monotonic();
        pthread_mutex_unlock(&f->mutex);
        job->status = perform(f, job, 0, &job->error);
        pthread_mutex_lock(&f->mutex);
    }
    f->report.state.doubts = f->mark.state.doubts;
    job->done = true;
    if (job->abandoned)
        job_free(job);
    announce(f, true);
}

static bool awaits_unlock(const struct source_feed *f)
{
    return f->report.state.unlocked_at < f->unlocked_since;
}

/* Polls quickly while the source changes, and backs off while it is idle. */
static int64_t next_pause(struct source_feed *f, bool moved, int64_t took)
{
    const struct source_feed_options *o = &f->options;
    int64_t rest = took * REST_FACTOR;

    f->pause_us = moved ? 0 : 2 * f->pause_us;
    if (f->pause_us < o->poll_min_us)
        f->pause_us = o->poll_min_us;
    if (f->pause_us > o->poll_max_us)
        f->pause_us = o->poll_max_us;
    if (f->report.status != STATUS_OK)
        return RETRY_US;
    if (f->mark.state.indexed && awaits_unlock(f) &&
        f->pause_us > APPEND_LOCK_PAUSE_US)
        return APPEND_LOCK_PAUSE_US;
    if (f->watched != NULL)
        return o->poll_max_us - clock_monotonic() % o->poll_max_us;
    if (f->mark.state.indexed || rest < f->pause_us)
        return f->pause_us;
    return rest < REST_MAX_US ? rest : REST_MAX_US;
}

static void run_poll(struct source_feed *f)
{
    struct source_report *report = &f->report;
    const struct high_water_mark before = report->state.mark;
    const int64_t began = clock_monotonic(), checkpoint = f->checkpoint;
    const bool asked = f->poll_at == 0 || awaits_unlock(f);
    const bool failed = report->status != STATUS_OK;
    const bool first = report->began == 0;
    struct diag error;
    enum status status;
    bool moved;

    f->busy_since = began;
    f->poll_at = INT64_MAX;
    f->checks = awaits_unlock(f);
    pthread_mutex_unlock(&f->mutex);
    if (asked || failed)
        f->active_at = began;
    status = is_quiet(f, began) ? STATUS_OK
                                : perform(f, NULL, checkpoint, &error);
    if (status == STATUS_OK && first && f->options.starts_idle)
        status = start_idle(f, began, &error);
    f->checks = false;
    pthread_mutex_lock(&f->mutex);
    report->began = began;
    report->status = status;
    if (status == STATUS_OK)
        report->state = f->mark.state;
    else
        report->error = error;
    moved = memcmp(&before, &report->state.mark, sizeof(before)) != 0;
    if (moved && !first)
        f->active_at = began;
    if (f->poll_at == INT64_MAX && f->options.wake != NULL) {
        f->poll_at = next_pause(f, moved, clock_monotonic() - began);
        f->poll_at += clock_monotonic();
    }
    announce(f, moved || asked || failed != (status != STATUS_OK));
}

/* Returns false once the monotonic time `until` has passed. */
static bool wait_until(struct source_feed *f, int64_t until)
{
    const struct timespec time = {until / CLOCK_SECOND,
                                  until % CLOCK_SECOND * 1000};

    return clock_monotonic() < until &&
           pthread_cond_clockwait(&f->changed, &f->mutex, CLOCK_MONOTONIC,
                                  &time) == 0;
}

/* --- the thread ----------------------------------------------------------- */

static void destroy(struct source_feed *f)
{
    for (struct source_job *job; (job = f->jobs) != NULL; job_free(job))
        f->jobs = job->next;
    source_table_close(&f->table);
    source_watch_release(f->options.watch);
    source_mark_free(&f->mark);
    append_lock_free(&f->lock);
    pthread_cond_destroy(&f->changed);
    pthread_mutex_destroy(&f->mutex);
    arena_free(&f->arena);
    mem_free(f);
}

static void rest(struct source_feed *f)
{
    f->rests = false;
    pthread_mutex_unlock(&f->mutex);
    source_table_close(&f->table);
    pthread_mutex_lock(&f->mutex);
}

/* Polls and jobs take turns when both are due. */
static void *serve(void *arg)
{
    struct source_feed *f = arg;
    bool orphaned;

    pthread_mutex_lock(&f->mutex);
    while (!f->stops) {
        if (clock_monotonic() >= f->poll_at)
            run_poll(f);
        if (f->jobs != NULL && !f->stops)
            run_job(f);
        else if (f->rests)
            rest(f);
        else if (!f->stops)
            (void)wait_until(f, f->poll_at);
    }
    pthread_mutex_unlock(&f->mutex);
    source_watch_leave(f->watched);
    source_table_close(&f->table);
    pthread_mutex_lock(&f->mutex);
    f->stopped = true;
    orphaned = f->orphaned;
    pthread_cond_broadcast(&f->changed);
    pthread_mutex_unlock(&f->mutex);
    if (orphaned)
        destroy(f);
    return NULL;
}

/* The thread blocks all signals, because they must end the host's waits. */
static int start_thread(struct source_feed *f)
{
    sigset_t all, before;
    int error;

    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    error = pthread_create(&f->thread, NULL, serve, f);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    return error;
}

enum status source_feed_new(const struct source_feed_options *options,
                            struct source_feed **feed, struct diag *diag)
{
    struct source_feed *f = mem_alloc(sizeof(*f));
    int error = 0;

    f->declared = source_declaration_copy(options->declared, &f->arena);
    f->options = *options;
    source_watch_hold(options->watch);
    f->options.place.url = arena_string(&f->arena, text_of(options->place.url));
    f->mark.state.mark.mark = options->mark;
    f->mark.state.origin = options->origin;
    f->mark.state.saw_all = options->saw_all;
    f->mark.state.anchor = options->anchor;
    f->threaded = options->place.db == NULL;
    f->poll_at = options->wake != NULL ? 0 : INT64_MAX;
    pthread_mutex_init(&f->mutex, NULL);
    pthread_cond_init(&f->changed, NULL);
    if (f->threaded)
        error = start_thread(f);
    if (error == 0) {
        *feed = f;
        return STATUS_OK;
    }
    destroy(f);
    return diag_set(diag, STATUS_FAILED, "cannot start a thread: %s",
                    strerror(error));
}

void source_feed_free(struct source_feed *f)
{
    const int64_t until = clock_monotonic() + CLOSE_WAIT_US;
    bool orphaned;

    if (f == NULL)
        return;
    pthread_mutex_lock(&f->mutex);
    f->stops = true;
    pthread_cond_broadcast(&f->changed);
    while (f->threaded && !f->stopped && wait_until(f, until))
        continue;
    orphaned = f->orphaned = f->threaded && !f->stopped;
    if (orphaned)
        pthread_detach(f->thread);
    pthread_mutex_unlock(&f->mutex);
    if (orphaned)
        return;
    if (f->threaded)
        pthread_join(f->thread, NULL);
    destroy(f);
}

/* --- the owner's calls ---------------------------------------------------- */

void source_feed_rest(struct source_feed *f)
{
    if (f == NULL)
        return;
    pthread_mutex_lock(&f->mutex);
    f->rests = true;
    pthread_cond_broadcast(&f->changed);
    pthread_mutex_unlock(&f->mutex);
}

void source_feed_poll(struct source_feed *f, int64_t checkpoint,
                      int64_t wait_us)
{
    const int64_t asked = clock_monotonic();

    pthread_mutex_lock(&f->mutex);
    f->poll_at = 0;
    if (checkpoint > 0)
        f->checkpoint = checkpoint;
    if (!f->threaded)
        run_poll(f);
    pthread_cond_broadcast(&f->changed);
    while (f->report.began < asked && wait_until(f, asked + wait_us))
        continue;
    pthread_mutex_unlock(&f->mutex);
}

void source_feed_start(struct source_feed *f, int64_t wait_us)
{
    const int64_t until = clock_monotonic() + wait_us;

    if (!f->options.starts_idle) {
        source_feed_poll(f, 0, wait_us);
        return;
    }
    pthread_mutex_lock(&f->mutex);
    while (f->report.began == 0 && wait_until(f, until))
        continue;
    pthread_mutex_unlock(&f->mutex);
}

void source_feed_await_unlocked(struct source_feed *f, int64_t since)
{
    pthread_mutex_lock(&f->mutex);
    f->unlocked_since = since;
    pthread_mutex_unlock(&f->mutex);
}

void source_feed_report(struct source_feed *f, struct source_report *report)
{
    pthread_mutex_lock(&f->mutex);
    report->state = f->report.state;
    report->began = f->report.began;
    report->status = f->report.status;
    if (report->status != STATUS_OK)
        report->error = f->report.error;
    else if (f->busy_since != 0 &&
             clock_monotonic() - f->busy_since > SILENCE_SECONDS * CLOCK_SECOND)
        report->status = diag_set(&report->error, STATUS_UNAVAILABLE,
                                  "its database has not answered for %d "
                                  "seconds",
                                  SILENCE_SECONDS);
    pthread_mutex_unlock(&f->mutex);
}

void source_feed_submit(struct source_feed *f, struct source_job *job)
{
    struct source_job **last = &f->jobs;

    pthread_mutex_lock(&f->mutex);
    while (*last != NULL)
        last = &(*last)->next;
    *last = job;
    if (!f->threaded)
        run_job(f);
    pthread_cond_broadcast(&f->changed);
    pthread_mutex_unlock(&f->mutex);
}

bool source_feed_wait(struct source_feed *f, const struct source_job *job,
                      int64_t wait_us)
{
    const int64_t until = wait_us > 0 ? clock_monotonic() + wait_us : 0;
    bool done;

    pthread_mutex_lock(&f->mutex);
    while (!job->done && until > 0 && wait_until(f, until))
        continue;
    done = job->done;
    pthread_mutex_unlock(&f->mutex);
    return done;
}

void source_feed_drop(struct source_feed *f, struct source_job *job)
{
    bool done;

    if (job == NULL)
        return;
    pthread_mutex_lock(&f->mutex);
    done = job->done;
    job->abandoned = true;
    pthread_mutex_unlock(&f->mutex);
    if (done)
        job_free(job);
}
