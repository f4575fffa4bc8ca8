#include "front/http/pool.h"

#include "base/memory.h"
#include "base/sizes.h"
#include "engine/core/attempt_slot.h"
#include "front/http/runner.h"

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
    bool preloads;        /* it is to load lane->offered */
    bool followed;        /* it has tried to switch since its last batch */
    struct admin_runner runner;
    /* The running script call and its duration; used only by the server's
     * thread. */
    int64_t call;
    int64_t call_us;
};

struct lane {
    struct queue ready, postponed;
    int64_t due_at; /* due time of the earliest postponed request */
    char offered[DIGEST_LEN + 1]; /* as the last write found it */
    struct thread threads[THREADS_MAX];
};

struct admin_pool {
    struct admin_runners runners;
    struct admin_followers *followers;
    struct admin_connections *connections;
    pthread_mutex_t mutex;
    struct lane lanes[ADMIN_LANES];
    struct queue done;
    int done_fd;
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
    if (request->code == 0 && request->due_at > now && pool->runners.draining)
        admin_problem_as(request, PROBLEM_STOPPING, "the host is stopping");
    if (request->code != 0) {
        pool->runners.locked -= request->locked;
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

            if (thread->started && (pool->closing || thread->preloads ||
                                    start_time(thread) < thread->sleeps_until))
                pthread_cond_signal(&thread->wake);
        }
}

/* Loading takes long, so a thread holds no request meanwhile. The second thread
 * of a lane for writes has loaded the offer, and serves while the first loads.
 * The caller holds the mutex. */
static void prepare_scripts(struct thread *thread)
{
    struct admin_session *session = &thread->runner.session;
    const bool preloads = thread->preloads;
    char offered[DIGEST_LEN + 1];
    struct diag ignored; /* the next batch gets the same error */

    memcpy(offered, thread->lane->offered, sizeof(offered));
    thread->preloads = false;
    thread->followed = !preloads;
    pthread_mutex_unlock(&thread->pool->mutex);
    if (preloads)
        admin_session_preload(session, thread->pool->runners.options, offered);
    else
        (void)!admin_session_refresh(session, thread->pool->runners.options,
                                     &ignored);
    admin_session_release(session);
    pthread_mutex_lock(&thread->pool->mutex);
}

static bool must_follow(struct thread *thread)
{
    const struct admin_request *first = thread->lane->ready.head;

    return first != NULL && admin_task_is_write(first->task) &&
           !thread->followed && thread->runner.session.app.script != NULL &&
           admin_follow_is_due(&thread->runner.session.follower,
                               &thread->runner.session.app);
}

static void pass_on_offer(struct thread *thread)
{
    struct lane *lane = thread->lane;

    if (strcmp(thread->runner.offered, lane->offered) == 0)
        return;
    memcpy(lane->offered, thread->runner.offered, sizeof(lane->offered));
    lane->threads[1].preloads = lane->offered[0] != '\0';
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

        if (thread->preloads || (start <= now && must_follow(thread))) {
            prepare_scripts(thread);
            continue;
        }
        if (start > now && rest_at <= now) {
            rest_at = INT64_MAX;
            pthread_mutex_unlock(&pool->mutex);
            admin_session_rest(&thread->runner.session);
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
            admin_run_batch(&thread->runner, batch, count);
        admin_session_release(&thread->runner.session);
        pthread_mutex_lock(&pool->mutex);
        now = clock_monotonic();
        thread->followed = false;
        if (count > 0) {
            pass_on_offer(thread);
            rest_at = now + DB_IDLE_US;
        }
        for (size_t i = 0; i < count; i++)
            enqueue(pool, batch[i], now);
        wake_threads(pool);
    }
    pthread_mutex_unlock(&pool->mutex);
    admin_session_close(&thread->runner.session);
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
        .runner.all = &pool->runners,
        .wake = PTHREAD_COND_INITIALIZER,
        .delay_us = (int64_t)index * OVERTAKE_US,
        .runner.session.follower = {.all = pool->followers,
                                    .slot = mem_alloc(ATTEMPT_SLOT_SIZE)},
        .runner.session.connections = pool->connections,
        .runner.session.loan.use = lane == &pool->lanes[ADMIN_LANE_QUERY]
                                       ? ADMIN_USE_LONG
                                       : ADMIN_USE_BRIEF,
        .runner.session.no_wait = lane == &pool->lanes[ADMIN_LANE_READ] ||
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

enum status admin_pool_open(const struct admin_options *options,
                            struct admin_followers *followers, int done_fd,
                            struct admin_pool **pool_out, struct diag *diag)
{
    struct admin_pool *pool = mem_alloc(sizeof(*pool));
    int failure = 0;

    *pool_out = pool;
    pool->runners.options = options;
    pool->followers = followers;
    pool->done_fd = done_fd;
    pthread_mutex_init(&pool->mutex, NULL);
    pthread_mutex_init(&pool->runners.log_gate.mutex, NULL);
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
        if (admin_query_keeps_waiting(r, now))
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
    return pool->runners.locked;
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
    int64_t limit = 2 * pool->runners.options->settings->limit_time_us +
                    HUNG_GRACE_US;
    int64_t step = clock_monotonic() - pool->checked_at;

    pool->checked_at += step;
    if (step > HUNG_STEP_US)
        step = HUNG_STEP_US;
    for (size_t i = 0; i < ADMIN_LANES; i++)
        for (size_t k = 0; k < THREADS_MAX; k++) {
            struct thread *thread = &pool->lanes[i].threads[k];
            int64_t call = thread->started
                               ? attempt_slot_started_at(
                                     thread->runner.session.follower.slot)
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
    pool->runners.draining = 1;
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
            mem_free(thread->runner.session.follower.slot);
        }
    admin_connections_close(pool->connections);
    pthread_mutex_destroy(&pool->runners.log_gate.mutex);
    pthread_mutex_destroy(&pool->mutex);
    mem_free(pool);
}
