#include "front/http/pool.h"

#include "app/status/status_lock.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "base/system.h"
#include "driver/db/db_guard.h"
#include "driver/db/db_long_read.h"
#include "driver/db/db_yield.h"
#include "engine/core/attempt_slot.h"
#include "front/http/log_gate.h"
#include "store/schema/schema_guard.h"

#include <pthread.h>
#include <sys/eventfd.h>

#define THREADS_MAX 4                 /* per lane */
#define STACK_SIZE  ((size_t)8 << 20) /* see script/vm/limits.c */

/* The additional threads of a lane take only requests that have waited this
 * long. Under load, a single thread makes larger batches and has no
 * conflicts. */
#define OVERTAKE_US (20 * INT64_C(1000))

/* At most this much of the time between two calls to admin_pool_is_hung is
 * counted, so that a suspended process does not look hung. */
#define HUNG_STEP_US  CLOCK_SECOND
#define HUNG_GRACE_US (2 * CLOCK_SECOND)

/* The pause between the retries of a request that found a lock, and the total
 * time for those retries. */
#define LOCKED_PAUSE_US (INT64_C(1) << 16)
#define LOCKED_FOR_US   (10 * CLOCK_SECOND)

#define QUERY_QUEUED_SECONDS 60
#define GATE_PAUSE_US        (20 * INT64_C(1000))

struct queue {
    struct admin_request *head, **tail;
};

struct thread {
    struct admin_pool *pool;
    struct lane *lane;
    pthread_t id;
    pthread_cond_t wake;
    bool started;
    int64_t delay_us;
    int64_t sleeps_until; /* time to wake up; 0 while the thread works */
    struct admin_session session;
    /* The running script call and its duration; used only by the server's
     * thread. */
    int64_t call;
    int64_t call_us;
};

struct lane {
    struct queue ready, postponed;
    int64_t due_at; /* due time of the earliest postponed request */
    struct thread threads[THREADS_MAX];
};

struct admin_pool {
    const struct admin_options *options;
    struct admin_connections *connections;
    pthread_mutex_t mutex;
    struct lane lanes[ADMIN_LANES];
    struct admin_log_gate log_gate;
    struct queue done;
    int done_fd;
    atomic_int locked; /* requests that wait for a lock */
    volatile sig_atomic_t draining;
    bool closing;
    int64_t checked_at;
};

static void push(struct queue *queue, struct admin_request *request)
{
    request->next = NULL;
    *(queue->head == NULL ? &queue->head : queue->tail) = request;
    queue->tail = &request->next;
}

static struct admin_request *take_all(struct queue *queue)
{
    struct admin_request *head = queue->head;

    queue->head = NULL;
    return head;
}

static enum admin_lane lane_of(const struct admin_request *request)
{
    if (!request->locked)
        return request->task->lane;
    return request->task->lane == ADMIN_LANE_READ ? ADMIN_LANE_LOCKED_READ
                                                  : ADMIN_LANE_LOCKED;
}

static void enqueue(struct admin_pool *pool, struct admin_request *request,
                    int64_t now)
{
    struct lane *lane = &pool->lanes[lane_of(request)];

    if (request->code == 0 && request->abandoned)
        admin_problem_as(request, PROBLEM_ABANDONED,
                         "the client closed the connection");
    if (request->code == 0 && request->due_at > now && pool->draining)
        admin_problem_as(request, PROBLEM_STOPPING, "the host is stopping");
    if (request->code != 0) {
        pool->locked -= request->locked;
        if (pool->done.head == NULL)
            (void)eventfd_write(pool->done_fd, 1);
        push(&pool->done, request);
    } else if (request->due_at > now) {
        push(&lane->postponed, request);
        if (request->due_at < lane->due_at)
            lane->due_at = request->due_at;
    } else {
        request->due_at = now;
        push(&lane->ready, request);
    }
}

static void release_due(struct admin_pool *pool, struct lane *lane, int64_t now)
{
    struct admin_request *next;

    lane->due_at = INT64_MAX;
    for (struct admin_request *r = take_all(&lane->postponed); r != NULL;
         r = next) {
        next = r->next;
        enqueue(pool, r, now);
    }
}

static size_t take_batch(struct lane *lane, struct admin_request **batch)
{
    struct admin_request *next;
    size_t count = 0, bytes = 0;

    for (struct admin_request *r = take_all(&lane->ready); r != NULL;
         r = next) {
        next = r->next;
        if (count == 0 || (r->task == batch[0]->task && r->task->batch &&
                           count < SIZE(HTTP_BATCH_REQUESTS) &&
                           bytes + r->body.len < SIZE(HTTP_BATCH_BYTES))) {
            batch[count++] = r;
            bytes += r->body.len;
        } else {
            push(&lane->ready, r);
        }
    }
    return count;
}

static int64_t start_time(const struct thread *thread)
{
    const struct lane *lane = thread->lane;
    int64_t at = lane->ready.head != NULL ? lane->ready.head->due_at
                                          : lane->due_at;

    return at == INT64_MAX ? at : at + thread->delay_us;
}

static void wake_threads(struct admin_pool *pool)
{
    for (size_t i = 0; i < ADMIN_LANES; i++)
        for (size_t k = 0; k < THREADS_MAX; k++) {
            struct thread *thread = &pool->lanes[i].threads[k];

            if (thread->started &&
                (pool->closing || start_time(thread) < thread->sleeps_until))
                pthread_cond_signal(&thread->wake);
        }
}

static void withdraw_answer(struct admin_request *request)
{
    request->code = 0;
    request->failure = STATUS_OK;
    request->content_type = NULL;
    buffer_clear(&request->response);
}

static bool is_write(const struct admin_task *task)
{
    return task->lane == ADMIN_LANE_APPEND ||
           task->lane == ADMIN_LANE_COMMAND || task->lane == ADMIN_LANE_INBOX;
}

static bool found_lock(const struct admin_task *task, enum status failure)
{
    return task->lane == ADMIN_LANE_READ
               ? failure == STATUS_CONFLICT || failure == STATUS_BUSY
               : failure == STATUS_BUSY && is_write(task);
}

/* Moves a request that found a lock to a lane where it delays only other such
 * requests. The request keeps its 503 response if LOCKED_FOR_US has passed or
 * too many requests wait for locks. */
static void retry_locked(struct admin_pool *pool, struct admin_request *request)
{
    int64_t since = request->ran_at != 0 ? request->ran_at : request->began_at;

    if (clock_monotonic() - since > LOCKED_FOR_US ||
        (!request->locked &&
         pool->locked >= request->settings->admin.max_requests))
        return;
    pool->locked += !request->locked;
    request->locked = true;
    withdraw_answer(request);
    admin_postpone(request, LOCKED_PAUSE_US);
}

/* Whether a query may still start. If not, enqueue ends it. */
static bool keeps_waiting(struct admin_request *query, int64_t now)
{
    if (now - query->due_at >= QUERY_QUEUED_SECONDS * CLOCK_SECOND)
        admin_problem_as(query, PROBLEM_OVERLOADED,
                         "the query waited %d seconds for other queries to "
                         "end; try again later",
                         QUERY_QUEUED_SECONDS);
    return query->code == 0 && !query->abandoned;
}

static void run_query(struct admin_pool *pool, const struct op_context *context,
                      struct admin_request *query)
{
    struct db *db = context->app->db;

    while (!admin_log_gate_enter(&pool->log_gate, db)) {
        system_sleep(GATE_PAUSE_US);
        if (!keeps_waiting(query, clock_monotonic()))
            return;
    }
    db_long_read_watch(db, &query->abandoned);
    query->task->run(context, &query, 1);
    db_long_read_watch(db, NULL);
    admin_log_gate_leave(&pool->log_gate);
    /* An interrupted statement must not be reported as a timeout. */
    if (query->abandoned)
        withdraw_answer(query);
}

/* On a server without notifications, the supervisor would find the new messages
 * only at its next poll. */
static void report_write(const struct admin_options *options,
                         const struct db *db)
{
    if (options->supervisor > 0 && options->settings->notify &&
        (db_abilities(db) & (DB_CAN_NOTIFY | DB_CAN_MANY_HOSTS)) ==
            DB_CAN_MANY_HOSTS)
        (void)kill(options->supervisor, ADMIN_WROTE_SIGNAL);
}

/* A status report must name the lock that keeps the session from opening. Its
 * connection is unchecked, so no other request may use it. */
static bool run_unchecked(struct admin_session *session,
                          const struct op_context *context,
                          struct admin_request **batch, size_t count)
{
    struct diag ignored;

    admin_session_disconnect(session);
    if (status_lock_connect(&session->app, &ignored) != STATUS_OK)
        return false;
    batch[0]->task->run(context, batch, count);
    admin_session_disconnect(session);
    return true;
}

static void run_change(const struct op_context *context,
                       struct admin_request **batch, size_t count)
{
    struct db *db = context->app->db;

    schema_guard(db);
    batch[0]->task->run(context, batch, count);
    db_rollback(db); /* drops the guard if the task has sent nothing */
    for (size_t i = 0; db_guard_failure(db) != NULL && i < count; i++) {
        withdraw_answer(batch[i]);
        admin_problem_as(batch[i], PROBLEM_STOPPING,
                         "a newer release has migrated the database, so the "
                         "host is stopping");
    }
}

static void run_batch(struct thread *thread, struct admin_request **batch,
                      size_t count)
{
    struct admin_session *session = &thread->session;
    const struct op_context context = {.app = &session->app,
                                       .stop = &thread->pool->draining};
    const struct admin_task *task = batch[0]->task;
    const struct admin_options *options = thread->pool->options;
    struct diag diag;
    enum status status = task->lane == ADMIN_LANE_SCRIPTS
                             ? admin_session_load(session, options, &diag)
                             : admin_session_refresh(session, options, &diag);

    if (task->lane == ADMIN_LANE_MONITOR && status != STATUS_OK &&
        db_is_lock_timeout(&diag) &&
        run_unchecked(session, &context, batch, count))
        return;
    if (found_lock(task, status)) {
        for (size_t i = 0; i < count; i++) {
            admin_fail(batch[i], &diag);
            retry_locked(thread->pool, batch[i]);
        }
        return;
    }
    if (status != STATUS_OK) {
        log_write(&session->app.log, LOG_ERROR, NULL, "HTTP server: %s",
                  diag.message);
        for (size_t i = 0; i < count; i++)
            admin_problem(batch[i], 503,
                          "the database is unavailable; see the host's log");
        return;
    }
    if (is_write(task))
        db_yield(session->app.db, DB_WAIT_YIELD);
    if (task->lane == ADMIN_LANE_QUERY)
        run_query(thread->pool, &context, batch[0]);
    else if (is_write(task) || task->lane == ADMIN_LANE_OPERATE)
        run_change(&context, batch, count);
    else
        task->run(&context, batch, count);
    if (is_write(task))
        report_write(options, session->app.db);
    for (size_t i = 0; i < count; i++) {
        struct admin_request *request = batch[i];

        if (found_lock(task, request->failure))
            retry_locked(thread->pool, request);
        else if (request->waits)
            request->ran_at = clock_monotonic();
        if (request->failure != STATUS_LOST &&
            request->failure != STATUS_UNAVAILABLE)
            continue;
        session->lost = true;
        /* The database connection may have been closed long ago, so retry once.
         * Reads are safe to repeat. */
        if (!request->retried && strcmp(request->method, "GET") == 0) {
            request->retried = true;
            withdraw_answer(request);
        }
    }
    log_report(&session->app.log, false);
}

static void sleep_until(struct thread *thread, int64_t at)
{
    const struct timespec time = {at / CLOCK_SECOND, at % CLOCK_SECOND * 1000};

    thread->sleeps_until = at;
    (void)pthread_cond_clockwait(&thread->wake, &thread->pool->mutex,
                                 CLOCK_MONOTONIC, &time);
    thread->sleeps_until = 0;
}

static void *work(void *arg)
{
    struct thread *thread = arg;
    struct admin_pool *pool = thread->pool;
    struct admin_request *batch[SIZE_DEFAULT(HTTP_BATCH_REQUESTS)];
    int64_t rest_at = INT64_MAX;

    pthread_mutex_lock(&pool->mutex);
    while (!pool->closing) {
        const int64_t start = start_time(thread);
        int64_t now = clock_monotonic();
        size_t count;

        if (start > now && rest_at <= now) {
            rest_at = INT64_MAX;
            pthread_mutex_unlock(&pool->mutex);
            admin_session_rest(&thread->session);
            pthread_mutex_lock(&pool->mutex);
            continue;
        }
        if (start > now) {
            sleep_until(thread, start < rest_at ? start : rest_at);
            continue;
        }
        if (thread->lane->due_at <= now)
            release_due(pool, thread->lane, now);
        count = take_batch(thread->lane, batch);
        pthread_mutex_unlock(&pool->mutex);
        if (count > 0)
            run_batch(thread, batch, count);
        admin_session_release(&thread->session);
        pthread_mutex_lock(&pool->mutex);
        now = clock_monotonic();
        if (count > 0)
            rest_at = now + DB_IDLE_US;
        for (size_t i = 0; i < count; i++)
            enqueue(pool, batch[i], now);
        wake_threads(pool);
    }
    pthread_mutex_unlock(&pool->mutex);
    admin_session_close(&thread->session);
    return NULL;
}

static int start_thread(struct admin_pool *pool, struct lane *lane,
                        size_t index)
{
    struct thread *thread = &lane->threads[index];
    pthread_attr_t attributes;
    int failure;

    *thread = (struct thread){
        .pool = pool,
        .lane = lane,
        .wake = PTHREAD_COND_INITIALIZER,
        .delay_us = (int64_t)index * OVERTAKE_US,
        .session.slot = mem_alloc(ATTEMPT_SLOT_SIZE),
        .session.connections = pool->connections,
        .session.loan.use = lane == &pool->lanes[ADMIN_LANE_QUERY]
                                ? ADMIN_USE_LONG
                                : ADMIN_USE_BRIEF,
        .session.no_wait = lane == &pool->lanes[ADMIN_LANE_READ] ||
                           lane == &pool->lanes[ADMIN_LANE_LOCKED_READ],
    };
    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, STACK_SIZE);
    failure = pthread_create(&thread->id, &attributes, work, thread);
    pthread_attr_destroy(&attributes);
    thread->started = failure == 0;
    return failure;
}

static size_t threads_of(enum admin_lane lane)
{
    switch (lane) {
    case ADMIN_LANE_STREAM:
    case ADMIN_LANE_HEALTH:
    case ADMIN_LANE_SCRIPTS:
    case ADMIN_LANE_LOCKED:
    case ADMIN_LANE_LOCKED_READ:
        return 1;
    case ADMIN_LANE_QUERY:   /* a query can run until its time limit */
    case ADMIN_LANE_OPERATE: /* a change can wait long for a consumer's batch */
        return THREADS_MAX;
    default:
        return 2;
    }
}

enum status admin_pool_open(const struct admin_options *options, int done_fd,
                            struct admin_pool **pool_out, struct diag *diag)
{
    struct admin_pool *pool = mem_alloc(sizeof(*pool));
    int failure = 0;

    *pool_out = pool;
    pool->options = options;
    pool->done_fd = done_fd;
    pthread_mutex_init(&pool->mutex, NULL);
    pthread_mutex_init(&pool->log_gate.mutex, NULL);
    if (admin_connections_open(options->settings, &pool->connections, diag) !=
        STATUS_OK)
        return diag->status;
    for (size_t i = 0; i < ADMIN_LANES; i++) {
        pool->lanes[i].due_at = INT64_MAX;
        for (size_t k = 0; failure == 0 && k < threads_of((enum admin_lane)i);
             k++)
            failure = start_thread(pool, &pool->lanes[i], k);
    }
    if (failure != 0)
        return diag_set(diag, STATUS_FAILED, "cannot start a thread: %s",
                        strerror(failure));
    return STATUS_OK;
}

void admin_pool_submit(struct admin_pool *pool, struct admin_request *request)
{
    pthread_mutex_lock(&pool->mutex);
    enqueue(pool, request, clock_monotonic());
    pthread_mutex_unlock(&pool->mutex);
}

void admin_pool_wake(struct admin_pool *pool)
{
    pthread_mutex_lock(&pool->mutex);
    wake_threads(pool);
    pthread_mutex_unlock(&pool->mutex);
}

void admin_pool_sweep_queries(struct admin_pool *pool, int64_t now)
{
    struct lane *lane = &pool->lanes[ADMIN_LANE_QUERY];
    struct admin_request *next;

    pthread_mutex_lock(&pool->mutex);
    release_due(pool, lane, now);
    for (struct admin_request *r = take_all(&lane->ready); r != NULL;
         r = next) {
        next = r->next;
        if (keeps_waiting(r, now))
            push(&lane->ready, r);
        else
            enqueue(pool, r, now);
    }
    wake_threads(pool);
    pthread_mutex_unlock(&pool->mutex);
}

bool admin_pool_shed_query(struct admin_pool *pool)
{
    struct queue *ready = &pool->lanes[ADMIN_LANE_QUERY].ready;
    struct admin_request *last, *next;

    pthread_mutex_lock(&pool->mutex);
    for (last = take_all(ready); last != NULL && last->next != NULL;
         last = next) {
        next = last->next;
        push(ready, last);
    }
    if (last != NULL) {
        admin_problem_as(last, PROBLEM_OVERLOADED,
                         "another request needed the place of this queued "
                         "query (admin.max_connections)");
        admin_set_header(last, "Connection", "close");
        enqueue(pool, last, 0);
    }
    pthread_mutex_unlock(&pool->mutex);
    return last != NULL;
}

struct admin_connections *admin_pool_connections(struct admin_pool *pool)
{
    return pool->connections;
}

int admin_pool_locked(const struct admin_pool *pool)
{
    return pool->locked;
}

struct admin_request *admin_pool_take(struct admin_pool *pool)
{
    struct admin_request *done;

    pthread_mutex_lock(&pool->mutex);
    done = take_all(&pool->done);
    pthread_mutex_unlock(&pool->mutex);
    return done;
}

bool admin_pool_is_hung(struct admin_pool *pool)
{
    int64_t limit = 2 * pool->options->settings->limit_time_us + HUNG_GRACE_US;
    int64_t step = clock_monotonic() - pool->checked_at;

    pool->checked_at += step;
    if (step > HUNG_STEP_US)
        step = HUNG_STEP_US;
    for (size_t i = 0; i < ADMIN_LANES; i++)
        for (size_t k = 0; k < THREADS_MAX; k++) {
            struct thread *thread = &pool->lanes[i].threads[k];
            int64_t call = thread->started
                               ? attempt_slot_started_at(thread->session.slot)
                               : 0;

            thread->call_us = call != 0 && call == thread->call
                                  ? thread->call_us + step
                                  : 0;
            thread->call = call;
            if (thread->call_us > limit)
                return true;
        }
    return false;
}

void admin_pool_drain(struct admin_pool *pool)
{
    pthread_mutex_lock(&pool->mutex);
    pool->draining = 1;
    for (size_t i = 0; i < ADMIN_LANES; i++)
        release_due(pool, &pool->lanes[i], 0);
    pthread_mutex_unlock(&pool->mutex);
}

void admin_pool_close(struct admin_pool *pool)
{
    pthread_mutex_lock(&pool->mutex);
    pool->closing = true;
    wake_threads(pool);
    pthread_mutex_unlock(&pool->mutex);
    for (size_t i = 0; i < ADMIN_LANES; i++)
        for (size_t k = 0; k < THREADS_MAX; k++) {
            struct thread *thread = &pool->lanes[i].threads[k];

            if (thread->started)
                pthread_join(thread->id, NULL);
            mem_free(thread->session.slot);
        }
    admin_connections_close(pool->connections);
    pthread_mutex_destroy(&pool->log_gate.mutex);
    pthread_mutex_destroy(&pool->mutex);
    mem_free(pool);
}
