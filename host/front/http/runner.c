#include "front/http/runner.h"

#include "app/release_load.h"
#include "app/status/status_lock.h"
#include "base/system.h"
#include "driver/db/db_guard.h"
#include "driver/db/db_long_read.h"
#include "driver/db/db_yield.h"
#include "engine/rows/release_guard.h"
#include "store/schema/schema_guard.h"

/* The pause between the retries of a request that found a lock, and the total
 * time for those retries. */
#define LOCKED_PAUSE_US (INT64_C(1) << 16)
#define LOCKED_FOR_US   (10 * CLOCK_SECOND)

#define QUERY_QUEUED_SECONDS 60
#define GATE_PAUSE_US        (20 * INT64_C(1000))

static void withdraw_answer(struct admin_request *request)
{
    request->code = 0;
    request->failure = STATUS_OK;
    request->content_type = NULL;
    request->depends_on_release = request->call.missing = false;
    buffer_clear(&request->call.items);
    buffer_clear(&request->response);
}

bool admin_task_is_write(const struct admin_task *task)
{
    return task->lane == ADMIN_LANE_APPEND ||
           task->lane == ADMIN_LANE_COMMAND || task->lane == ADMIN_LANE_INBOX;
}

static bool is_change(const struct admin_task *task)
{
    return admin_task_is_write(task) || task->lane == ADMIN_LANE_OPERATE;
}

static bool found_lock(const struct admin_task *task, enum status failure)
{
    return task->lane == ADMIN_LANE_READ
               ? failure == STATUS_CONFLICT || failure == STATUS_BUSY
               : failure == STATUS_BUSY && admin_task_is_write(task);
}

/* Moves a request that found a lock to a lane where it delays only other such
 * requests. The request keeps its 503 response if LOCKED_FOR_US has passed or
 * too many requests wait for locks. */
static void retry_locked(struct admin_runners *all,
                         struct admin_request *request)
{
    int64_t since = request->ran_at != 0 ? request->ran_at : request->began_at;

    if (clock_monotonic() - since > LOCKED_FOR_US ||
        (!request->locked &&
         all->locked >= request->settings->admin.max_requests))
        return;
    all->locked += !request->locked;
    request->locked = true;
    withdraw_answer(request);
    admin_postpone(request, LOCKED_PAUSE_US);
}

bool admin_query_keeps_waiting(struct admin_request *query, int64_t now)
{
    if (now - query->due_at >= QUERY_QUEUED_SECONDS * CLOCK_SECOND)
        admin_problem_as(query, PROBLEM_OVERLOADED,
                         "the query waited %d seconds for other queries to "
                         "end; try again later",
                         QUERY_QUEUED_SECONDS);
    return query->code == 0 && !query->abandoned;
}

static void run_query(struct admin_runners *all,
                      const struct op_context *context,
                      struct admin_request *query)
{
    struct db *db = context->app->db;

    while (!admin_log_gate_enter(&all->log_gate, db)) {
        system_sleep(GATE_PAUSE_US);
        if (!admin_query_keeps_waiting(query, clock_monotonic()))
            return;
    }
    db_long_read_watch(db, &query->abandoned);
    query->task->run(context, &query, 1);
    db_long_read_watch(db, NULL);
    admin_log_gate_leave(&all->log_gate);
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
    (void)admin_follow_host(&session->follower, &session->app);
    if (status_lock_connect(&session->app, &ignored) != STATUS_OK)
        return false;
    batch[0]->task->run(context, batch, count);
    admin_session_disconnect(session);
    return true;
}

/* Nothing is committed unless the guard passes, so the requests can run again
 * with the current release. */
static void run_change(struct admin_runner *runner,
                       const struct op_context *context,
                       struct admin_request **batch, size_t count)
{
    const struct releases all = releases_of(context->app);
    struct release_guard guard = {
        .digest = script_version(context->app->script)};
    const struct diag *failure;

    release_guard(&all, &guard);
    batch[0]->task->run(context, batch, count);
    db_rollback(all.db); /* drops the guard if the task has sent nothing */
    failure = db_guard_failure(all.db);
    for (size_t i = 0; failure != NULL && i < count; i++) {
        withdraw_answer(batch[i]);
        if (schema_guard_refused(failure))
            admin_problem_as(batch[i], PROBLEM_STOPPING,
                             "a newer release has migrated the database, so "
                             "the host is stopping");
    }
    if (failure != NULL && !schema_guard_refused(failure))
        admin_follow_doubt(&runner->session.follower);
    memcpy(runner->offered, guard.offered, sizeof(guard.offered));
    db_guard_end(all.db);
}

/* Repeats the requests whose failure may be due to a former release. A
 * deployment renames tables before its switch, so a read waits for that. */
static void check_release(struct admin_session *session,
                          struct admin_request **batch, size_t count)
{
    const struct releases all = releases_of(&session->app);
    const bool reads = !is_change(batch[0]->task);
    struct release_head head;
    struct diag ignored;
    bool doubts = false, former;

    for (size_t i = 0; i < count; i++)
        doubts |= batch[i]->depends_on_release;
    if (!doubts || session->app.db == NULL || session->app.script == NULL ||
        release_read_head(&all, &head, &ignored) != STATUS_OK)
        return;
    former = strcmp(head.current.digest, script_version(session->app.script)) !=
             0;
    if (former)
        admin_follow_doubt(&session->follower);
    for (size_t i = 0; i < count; i++) {
        if (!batch[i]->depends_on_release)
            continue;
        if (former) {
            withdraw_answer(batch[i]);
        } else if (reads && head.offer.state == RELEASE_BEGUN &&
                   clock_monotonic() - batch[i]->began_at < LOCKED_FOR_US) {
            withdraw_answer(batch[i]);
            admin_postpone(batch[i], LOCKED_PAUSE_US);
        }
    }
}

/* Returns why this host does not run the task, or NULL. A status report gives
 * the details, because some of these routes need no token. */
static const char *refusal_of(const struct admin_session *session,
                              const struct admin_task *task)
{
    const struct admin_release *host = &session->follower.host;

    if ((session->app.script == NULL && task->lane != ADMIN_LANE_MONITOR) ||
        (host->standby[0] != '\0' &&
         (admin_task_is_write(task) || task->lane == ADMIN_LANE_HEALTH)))
        return "this host cannot run the current release";
    return task->lane == ADMIN_LANE_HEALTH && !host->ready
               ? "the files of this host were refused"
               : NULL;
}

void admin_run_batch(struct admin_runner *runner, struct admin_request **batch,
                     size_t count)
{
    struct admin_session *session = &runner->session;
    const struct op_context context = {
        .app = &session->app,
        .script_error = session->follower.unloaded.message,
        .stop = &runner->all->draining};
    const struct admin_task *task = batch[0]->task;
    const struct admin_options *options = runner->all->options;
    const char *refusal;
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
            retry_locked(runner->all, batch[i]);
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
    refusal = refusal_of(session, task);
    if (refusal != NULL) {
        for (size_t i = 0; i < count; i++)
            admin_problem(batch[i], 503, "%s; see `moontide status`", refusal);
        return;
    }
    if (admin_task_is_write(task))
        db_yield(session->app.db, DB_WAIT_YIELD);
    if (task->lane == ADMIN_LANE_QUERY)
        run_query(runner->all, &context, batch[0]);
    else if (is_change(task))
        run_change(runner, &context, batch, count);
    else
        task->run(&context, batch, count);
    check_release(session, batch, count);
    if (admin_task_is_write(task))
        report_write(options, session->app.db);
    for (size_t i = 0; i < count; i++) {
        struct admin_request *request = batch[i];

        if (found_lock(task, request->failure))
            retry_locked(runner->all, request);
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
