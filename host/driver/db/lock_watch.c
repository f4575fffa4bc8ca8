#include "driver/db/lock_watch.h"

#include "base/clock.h"
#include "base/memory.h"
#include "driver/db/db_core.h"
#include "sql_statements.h"

#include <pthread.h>
#include <signal.h>

#define TICK_US CLOCK_SECOND
/* While no lock is found, the interval between samples doubles up to this. */
#define REST_TICKS_MAX 16
/* A lock wait stands for the consumer's slow calls until the next sample. */
#define FINDING_LASTS_US (3 * TICK_US)
/* A blocked consumer rests up to four seconds between its tries. */
#define NEXT_TRY_US (5 * CLOCK_SECOND)

/* The thread may outlive its owner, so it has copies. It uses `meter` only
 * under the mutex, and not after `closing` is set. */
struct lock_watch {
    struct buffer url, statement;
    struct db_renewal renewal;
    pthread_t thread;

    pthread_mutex_t mutex;
    pthread_cond_t closed;
    bool closing;
    int users;
    struct meter *meter;
    int64_t session; /* 0: a pooler hides it */
    uint64_t server;
    struct meter_account *waiter;
    struct buffer holder;
};

/* Returns false if the watch is closing. */
static bool rest(struct lock_watch *watch, int64_t us)
{
    const int64_t at = clock_monotonic() + us;
    const struct timespec until = {at / CLOCK_SECOND, at % CLOCK_SECOND * 1000};

    if (!watch->closing)
        pthread_cond_timedwait(&watch->closed, &watch->mutex, &until);
    return !watch->closing;
}

static enum status describe(void *arg, struct db_rows *row, struct diag *diag)
{
    struct buffer *out = arg;

    (void)diag;
    if (!db_is_null(row, 0))
        buffer_printf(out, "session %lld ", (long long)db_get_int64(row, 0));
    else
        buffer_append_string(out, "an unknown session ");
    buffer_printf(out, "(" TEXT_FORMAT ")", TEXT_ARGS(db_get_text(row, 1)));
    return STATUS_OK;
}

/* Returns the account of the next slow call, or NULL if none comes in time. */
static struct meter_account *await_call(struct lock_watch *watch, int64_t us)
{
    const int64_t until = clock_monotonic() + us;

    while (rest(watch, METER_SLOW_CALL_US) && clock_monotonic() < until) {
        const int64_t began = watch->meter->call_began;

        if (began != 0 && clock_monotonic() - began >= METER_SLOW_CALL_US)
            return watch->meter->caller;
    }
    return NULL;
}

static void report(struct lock_watch *watch, struct meter_account *waiter,
                   struct text holder)
{
    watch->waiter = waiter;
    buffer_clear(&watch->holder);
    buffer_append_text(&watch->holder, holder);
}

/* Returns whether a lock wait was found. */
static bool ask(struct lock_watch *watch, struct db *db, bool timed_out)
{
    const struct db_sql sql = db_sql_make(buffer_text(&watch->statement),
                                          DB_HOST);
    struct meter_account *caller = await_call(watch, timed_out ? NEXT_TRY_US
                                                               : TICK_US);
    const struct db_value session = db_integer(watch->session);
    struct buffer holder = BUFFER_EMPTY;
    struct diag why = {.status = STATUS_OK};
    enum status status;
    bool found;

    if (caller == NULL || db_server_id(db) != watch->server)
        return false;
    pthread_mutex_unlock(&watch->mutex);
    status = db_rows_each(db, DB_BIND(&sql, session), describe, &holder, &why);
    pthread_mutex_lock(&watch->mutex);
    found = holder.len > 0;
    /* The worker may have turned to another consumer meanwhile. */
    if (!watch->closing && watch->meter->caller == caller) {
        caller->locked_until = found ? clock_monotonic() + FINDING_LASTS_US : 0;
        if (status == STATUS_PERMANENT && watch->meter->timed_out == caller &&
            timed_out)
            buffer_printf(
                &holder,
                "an unknown session (the server refuses to name it: %s)",
                why.message);
        if (holder.len > 0)
            report(watch, caller, buffer_text(&holder));
    }
    buffer_free(&holder);
    return found;
}

static bool sample(struct lock_watch *watch, bool timed_out)
{
    const struct db_options options = {.url = watch->url.data,
                                       .busy_timeout = CLOCK_SECOND,
                                       .read_only = true,
                                       .no_prepare = true,
                                       .renewal = watch->renewal};
    struct diag ignored;
    struct db *db;
    enum status status;
    bool found;

    if (watch->session == 0) {
        if (timed_out)
            report(watch, watch->meter->timed_out,
                   TEXT_LITERAL("an unknown session (a pooler hides it)"));
        return false;
    }
    pthread_mutex_unlock(&watch->mutex);
    status = db_open(&options, &db, &ignored);
    pthread_mutex_lock(&watch->mutex);
    found = status == STATUS_OK && ask(watch, db, timed_out);
    pthread_mutex_unlock(&watch->mutex);
    db_close(db);
    pthread_mutex_lock(&watch->mutex);
    return found;
}

/* The total duration of slow calls, with the running call. */
static int64_t slow_time(const struct meter *meter)
{
    const int64_t ended = meter->slow_us, began = meter->call_began;

    return ended + (began != 0 ? clock_monotonic() - began : 0);
}

/* Unlocks the mutex. The last user frees the watch. */
static void release(struct lock_watch *watch)
{
    const bool last = --watch->users == 0;

    pthread_mutex_unlock(&watch->mutex);
    if (!last)
        return;
    pthread_cond_destroy(&watch->closed);
    pthread_mutex_destroy(&watch->mutex);
    buffer_free(&watch->holder);
    buffer_free(&watch->statement);
    buffer_free(&watch->url);
    mem_free(watch);
}

static void *run(void *arg)
{
    struct lock_watch *watch = arg;
    int64_t slow_before = 0, timeouts_before = 0;
    int interval = 2, slow_ticks = 0;

    pthread_mutex_lock(&watch->mutex);
    while (rest(watch, TICK_US)) {
        const int64_t slow = slow_time(watch->meter);
        const int64_t timeouts = watch->meter->lock_timeouts;
        const bool timed_out = timeouts != timeouts_before;

        slow_ticks = slow - slow_before >= TICK_US / 2 ? slow_ticks + 1 : 0;
        slow_before = slow;
        timeouts_before = timeouts;
        if (slow_ticks == 0)
            interval = 2;
        if (!timed_out && slow_ticks < interval)
            continue;
        slow_ticks = 0;
        if (sample(watch, timed_out))
            interval = 2;
        else if (interval < REST_TICKS_MAX)
            interval *= 2;
    }
    release(watch);
    return NULL;
}

struct lock_watch *lock_watch_open(const struct db *db)
{
    struct lock_watch *watch;
    pthread_condattr_t monotonic;
    sigset_t all, before;
    int error;

    if (db->driver->session_id == NULL)
        return NULL;
    watch = mem_alloc(sizeof(*watch));
    *watch = (struct lock_watch){
        .renewal = db->renewal, .users = 1, .meter = db->meter};
    buffer_append_text(&watch->url, buffer_text(&db->url));
    buffer_append_text(&watch->statement, db_sql_of(db, SQL_LOCK_HOLDER)->text);
    pthread_mutex_init(&watch->mutex, NULL);
    pthread_condattr_init(&monotonic);
    pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
    pthread_cond_init(&watch->closed, &monotonic);
    pthread_condattr_destroy(&monotonic);
    lock_watch_follow(watch, db);
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    error = pthread_create(&watch->thread, NULL, run, watch);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    pthread_mutex_lock(&watch->mutex);
    if (error != 0) {
        release(watch);
        return NULL;
    }
    watch->users++;
    pthread_mutex_unlock(&watch->mutex);
    return watch;
}

void lock_watch_close(struct lock_watch *watch)
{
    const int64_t at = clock_now(NULL) + CLOCK_SECOND;
    const struct timespec until = {at / CLOCK_SECOND, at % CLOCK_SECOND * 1000};

    if (watch == NULL)
        return;
    pthread_mutex_lock(&watch->mutex);
    watch->closing = true;
    pthread_cond_signal(&watch->closed);
    pthread_mutex_unlock(&watch->mutex);
    /* A hung server must not delay the worker's stop. */
    if (pthread_timedjoin_np(watch->thread, NULL, &until) != 0)
        pthread_detach(watch->thread);
    pthread_mutex_lock(&watch->mutex);
    release(watch);
}

void lock_watch_follow(struct lock_watch *watch, const struct db *db)
{
    if (watch == NULL || db->lost)
        return;
    pthread_mutex_lock(&watch->mutex);
    watch->session = db->driver->session_id(db->session);
    watch->server = db_server_id(db);
    pthread_mutex_unlock(&watch->mutex);
}

struct meter_account *lock_watch_take(struct lock_watch *watch,
                                      struct buffer *holder)
{
    struct meter_account *waiter;

    if (watch == NULL)
        return NULL;
    pthread_mutex_lock(&watch->mutex);
    waiter = watch->waiter;
    watch->waiter = NULL;
    if (waiter != NULL)
        buffer_append_text(holder, buffer_text(&watch->holder));
    pthread_mutex_unlock(&watch->mutex);
    return waiter;
}
