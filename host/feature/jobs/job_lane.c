#include "feature/jobs/job_lane.h"

#include "base/map.h"
#include "base/memory.h"
#include "base/sizes.h"
#include "feature/jobs/job_batch.h"
#include "feature/jobs/job_claim.h"
#include "feature/jobs/job_failing.h"
#include "feature/jobs/job_grace.h"
#include "feature/jobs/job_report.h"
#include "feature/jobs/job_throttle.h"
#include "sql_statements.h"

/* Margin after a postponed job's due time, because the database's clock is only
 * estimated. */
#define POSTPONED_GRACE_US (CLOCK_SECOND / 4)

#define WAITING_DEFAULT 10

/* After a call that this host cannot make, other hosts get this head start for
 * the listener's retries. */
#define HEAD_START_US CLOCK_SECOND

struct job_lane {
    struct job_lane_options options;
    const struct declaration *declaration;
    struct listener *listener;
    struct call_store *calls;
    struct typed_env env;
    struct arena arena,
        spare; /* the tasks move from one arena to the other after each step */
    struct task *tasks;
    size_t count;
    int64_t limit; /* maximum jobs in the next claim */
    int64_t rate_at;
    struct job_grace grace;
    struct job_throttle throttle;
    bool isolates, expects_calls;
    bool has_called;
    int64_t lacks_until; /* the head start applies until then */
    bool failed; /* the last batch did, perhaps because of its chained claim */
    int64_t short_waits_until;
    /* Monotonic time when the last postponed job is due, or 0. */
    int64_t postponed_until;
};

static int64_t least(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

static int64_t waiting_usual(const struct job_lane *lane)
{
    int concurrency = lane->declaration->delivery.concurrency;

    return concurrency > 0 ? concurrency : WAITING_DEFAULT;
}

static int64_t waiting_max(const struct job_lane *lane)
{
    return waiting_usual(lane) - lane->throttle.withheld;
}

struct job_lane *job_lane_new(const struct job_lane_options *options)
{
    struct job_lane *lane = mem_alloc(sizeof(*lane));

    lane->options = *options;
    lane->declaration = options->listener.declaration;
    lane->listener = listener_new(&options->listener);
    lane->calls = call_store_new(&options->listener.effects);
    lane->env = options->listener.effects.typed;
    lane->env.arena = &lane->arena;
    lane->limit = waiting_max(lane);
    return lane;
}

void job_lane_free(struct job_lane *lane)
{
    for (size_t i = 0; i < lane->count; i++)
        journal_clear(&lane->tasks[i].journal);
    call_store_free(lane->calls);
    listener_free(lane->listener);
    mem_free(lane->tasks);
    arena_free(&lane->arena);
    arena_free(&lane->spare);
    mem_free(lane);
}

static void compact(struct job_lane *lane)
{
    struct arena used = lane->arena;
    size_t kept = 0;

    lane->arena = lane->spare;
    for (size_t i = 0; i < lane->count; i++) {
        if (lane->tasks[i].state == TASK_GONE) {
            journal_clear(&lane->tasks[i].journal);
            continue;
        }
        job_keep(&lane->tasks[i].job, &lane->arena);
        lane->tasks[kept++] = lane->tasks[i];
    }
    lane->count = kept;
    lane->spare = used;
    arena_reset(&lane->spare);
}

static void report(struct job_lane *lane, const struct jobs *changed,
                   struct job_progress *progress)
{
    progress->worked |= changed->count > 0;
    progress->failed += job_report(lane->options.log, lane->declaration,
                                   changed, &lane->arena);
}

/* --- after the handlers --------------------------------------------------- */

static int64_t renewal_of(const struct job_lane *lane, const struct task *task)
{
    return task->job.due_at - lane->options.lease_us * 2 / 3;
}

static struct job next_row(struct job_lane *lane, const struct task *task,
                           int64_t now)
{
    const struct retry_policy *retry = &lane->declaration->policy.retry;
    struct job job = task->job;
    uint64_t random;

    memcpy(&random, job.id.bytes + 8, sizeof(random));
    job.erred = task->state == TASK_FAILED && task->snooze_us == 0;
    if (task->state == TASK_FAILED && job.gave_up != NULL) {
        job_failing_abandon(&job, now, &lane->arena);
    } else if (task->state == TASK_FAILED && task->snooze_us > 0) {
        job.attempts--;
        job_set(&job, JOB_DELAYED, failure_due_at(now, task->snooze_us));
    } else if (task->state == TASK_FAILED &&
               (task->permanent || !retry_policy_allows(retry, job.attempts))) {
        job_failing_begin(&job, lane->declaration, now);
    } else if (task->state == TASK_FAILED) {
        int64_t delay = retry_policy_delay(retry, job.attempts, random);
        int64_t asked = journal_retry_after(&task->journal, now);

        job_set(&job, JOB_DELAYED, now + (asked > delay ? asked : delay));
    } else if (task->journal.count > 0) {
        job_set(&job, JOB_RUNNING, now + lane->options.lease_us);
    } else if (job.gave_up != NULL) {
        job.hook_tries--;
        job_set(&job, JOB_FAILING,
                task->state == TASK_LOCKED
                    ? now + task->resume_at - clock_monotonic()
                    : now);
    } else {
        job.attempted_at = --job.attempts > 0 ? job.attempted_at : 0;
        if (task->state == TASK_LOCKED)
            job_set(&job, JOB_DELAYED,
                    now + task->resume_at - clock_monotonic());
        else
            job_set(&job, JOB_PENDING, 0);
    }
    return job;
}

static enum status count_calls(struct job_lane *lane, const struct jobs *rows,
                               struct diag *diag)
{
    struct jobs returned = {.count = 0}, snoozed = {.count = 0};
    enum status status;

    for (size_t i = 0; i < rows->count; i++) {
        const struct task *task = &lane->tasks[i];

        if (rows->items[i].status != JOB_RUNNING && !task->started)
            job_add(&returned, &task->job, &lane->arena);
        else if (task->state == TASK_FAILED && task->snooze_us > 0)
            job_add(&snoozed, &task->job, &lane->arena);
    }
    status = job_calls_count(&lane->env, JOB_CALLS_RETURNED, &returned, diag);
    return status == STATUS_OK
               ? job_calls_count(&lane->env, JOB_CALLS_SNOOZED, &snoozed, diag)
               : status;
}

static void note_lack(struct job_lane *lane, const struct job *job)
{
    if (job->status != JOB_DELAYED)
        return;
    if (job->due_at + HEAD_START_US > lane->lacks_until)
        lane->lacks_until = job->due_at + HEAD_START_US;
    log_write(
        lane->options.log, LOG_WARN,
        &(struct log_about){.consumer = job->listener, .alike = FAILURE_CONFIG},
        "job %s waits for a host that can make its call: %s",
        typed_store_id(&lane->arena, &job->id).data, job->error);
}

static int64_t head_start(const struct job_lane *lane, int64_t now)
{
    return now < lane->lacks_until ? HEAD_START_US : 0;
}

/* Records failures, returns the jobs that did not start to the queue, and
 * renews the leases of the remaining jobs. */
static enum status store_outcomes(struct job_lane *lane,
                                  struct job_progress *progress,
                                  struct diag *diag)
{
    struct jobs rows = {.count = 0};
    bool needed = false;
    int64_t now = 0;
    enum status status = job_store_now(&lane->env, &now, diag);

    compact(lane);
    for (size_t i = 0; lane->declaration->delivery.throttles && i < lane->count;
         i++)
        job_throttle_judge(&lane->throttle, &lane->tasks[i],
                           waiting_usual(lane), now);
    for (size_t i = 0; i < lane->count; i++) {
        const struct job row = next_row(lane, &lane->tasks[i], now);

        needed |= row.status != JOB_RUNNING ||
                  renewal_of(lane, &lane->tasks[i]) <= now;
        job_add(&rows, &row, &lane->arena);
    }
    if (status != STATUS_OK || !needed)
        return status;
    status = db_begin(lane->env.db, diag);
    if (status == STATUS_OK)
        status = job_claim_write(&lane->env, lane->declaration,
                                 JOB_UPDATE_IF_OWNED, &rows, diag);
    if (status == STATUS_OK && lane->declaration->delivery.saga != NULL)
        status = count_calls(lane, &rows, diag);
    if (status == STATUS_OK)
        status = job_throttle_save(&lane->throttle, &lane->env,
                                   lane->declaration->name, diag);
    status = db_end(lane->env.db, status, diag);
    if (status != STATUS_OK)
        return status;
    lane->throttle.unsaved = false;
    for (size_t i = 0; i < rows.count; i++) {
        lane->tasks[i].job = rows.items[i];
        if (lane->tasks[i].journal.lacks)
            note_lack(lane, &rows.items[i]);
        if (lane->tasks[i].state == TASK_LOCKED &&
            lane->tasks[i].resume_at > lane->postponed_until)
            lane->postponed_until = lane->tasks[i].resume_at;
        if (rows.items[i].status != JOB_RUNNING)
            lane->tasks[i].state = TASK_GONE;
    }
    report(lane, &rows, progress);
    return STATUS_OK;
}

/* A blocking call is sent before its key is saved. */
static bool has_blocking_call(const struct job_lane *lane)
{
    for (size_t i = 0; i < lane->count; i++)
        if (lane->tasks[i].state != TASK_GONE && lane->tasks[i].journal.blocks)
            return true;
    return false;
}

/* A retry needs the keys of all sent requests, so they are saved first. Jobs
 * whose requests are only held keep their leases while the keys are locked. */
static enum status store_keys_and_outcomes(struct job_lane *lane,
                                           struct job_progress *progress,
                                           struct diag *diag)
{
    enum status saved = call_store_save(lane->calls, diag);
    enum status status = STATUS_OK;

    if (saved == STATUS_OK ||
        (saved == STATUS_CONFLICT && !has_blocking_call(lane)))
        status = store_outcomes(lane, progress, diag);
    return status == STATUS_OK ? saved : status;
}

/* Whether a conflict was caused by jobs whose token has changed. Removes those
 * jobs from the lane. */
static bool drop_lost(struct job_lane *lane)
{
    struct jobs own = {.count = 0}, stored = {.count = 0};
    struct map places = MAP_EMPTY;
    struct db_value ids;
    struct diag ignored;
    size_t lost = 0;
    bool added;

    compact(lane);
    for (size_t i = 0; i < lane->count; i++)
        job_add(&own, &lane->tasks[i].job, &lane->arena);
    ids = job_ids(&own, &lane->arena);
    if (job_store_read(&lane->env, SQL(JOB_BY_IDS, ids), &stored, &ignored) !=
        STATUS_OK)
        return false;
    for (size_t i = 0; i < stored.count; i++)
        map_put(&places, uuid_bytes(&stored.items[i].id), (int64_t)i, &added);
    for (size_t i = 0; i < lane->count; i++) {
        struct task *task = &lane->tasks[i];
        int64_t place = map_get(&places, uuid_bytes(&task->job.id));

        if (place != MAP_ABSENT &&
            uuid_equal(&stored.items[place].token, &task->job.token))
            continue;
        task->state = TASK_GONE;
        lost++;
    }
    map_free(&places);
    if (lost > 0)
        log_write(lane->options.log, LOG_WARN,
                  &(struct log_about){.consumer = lane->declaration->name},
                  "this worker no longer holds the claim on %zu job%s", lost,
                  lost == 1 ? "" : "s");
    return lost > 0;
}

/* --- a step --------------------------------------------------------------- */

static enum status claim_jobs(struct job_lane *lane, enum job_status from,
                              struct job_progress *progress, struct diag *diag)
{
    int batch = lane->declaration->delivery.batch;
    struct job_claim claim = {
        .listener = lane->declaration,
        .lease_us = lane->options.lease_us,
        .chains = !lane->failed,
        .expires = lane->options.expires,
        .limit = least(
            lane->limit,
            batch > 0 ? batch : least(lane->options.batch, SIZE(JOB_BATCH)))};
    enum status status;

    if (lane->count > 0 || lane->throttle.withheld > 0)
        claim.limit = least(claim.limit,
                            waiting_max(lane) - (int64_t)lane->count);
    if (claim.limit <= 0)
        return STATUS_OK;
    status = from == JOB_FAILING ? job_claim_failing(&lane->env, &claim, diag)
                                 : job_claim(&lane->env, &claim, diag);
    /* After a lost connection, the commit may have succeeded. The jobs' tokens
     * show later whether it did. */
    if (status != STATUS_OK && status != STATUS_LOST)
        return status;
    lane->tasks = mem_grow(lane->tasks, lane->count + claim.changed.count + 1,
                           sizeof(*lane->tasks));
    for (size_t i = 0; i < claim.changed.count; i++)
        if (claim.changed.items[i].status == JOB_RUNNING)
            lane->tasks[lane->count++] = (struct task){
                .job = claim.changed.items[i]};
    if (from == JOB_PENDING)
        lane->rate_at = claim.rate_at;
    if (status == STATUS_OK)
        report(lane, &claim.changed, progress);
    return status;
}

static enum status expiry_horizon(struct job_lane *lane,
                                  const struct job_head *head, int64_t now,
                                  int64_t *until, struct diag *diag)
{
    const struct job_grace_poll poll = {
        .listener = lane->declaration->name,
        .lease_us = lane->options.lease_us,
        .now = now,
        .first_expiry = head->due_at[JOB_RUNNING],
        .in_kit = lane->options.in_kit,
    };

    return job_grace_horizon(&lane->grace, &lane->env, &poll, until, diag);
}

static enum status take_due(struct job_lane *lane, const struct job_head *head,
                            struct job_progress *progress, struct diag *diag)
{
    static const enum job_status timed[] = {JOB_RUNNING, JOB_DELAYED,
                                            JOB_SCHEDULED};
    bool pending = head->due_at[JOB_PENDING] != JOB_NEVER;
    bool more_due = false;
    int64_t now = 0;
    enum status status = job_store_now(&lane->env, &now, diag);

    for (size_t i = 0; status == STATUS_OK && i < 3; i++) {
        struct jobs changed = {.count = 0};
        int64_t until = now -
                        (timed[i] == JOB_DELAYED ? head_start(lane, now) : 0);

        if (timed[i] == JOB_RUNNING)
            status = expiry_horizon(lane, head, now, &until, diag);
        if (status == STATUS_OK && head->due_at[timed[i]] <= until)
            status = job_claim_requeue(&lane->env, lane->declaration, timed[i],
                                       until, &changed, diag);
        if (status == STATUS_OK)
            report(lane, &changed, progress);
        else if (status != STATUS_CONFLICT)
            job_grace_restart(&lane->grace);
        pending |= changed.count > 0;
        more_due |= changed.count == SIZE(TYPED_PAGE_ROWS);
    }
    /* The next page may have a more urgent job. */
    if (status == STATUS_OK && more_due) {
        progress->worked = true;
        return STATUS_OK;
    }
    if (status == STATUS_OK && head->due_at[JOB_FAILING] <= now) {
        size_t before = lane->count;

        /* Ordinary jobs wait for the next step, so that a crash in on_failed
         * costs them no attempt. */
        status = claim_jobs(lane, JOB_FAILING, progress, diag);
        pending &= lane->count == before;
    }
    if (status != STATUS_OK || !pending || head->paused || lane->rate_at > now)
        return status;
    return claim_jobs(lane, JOB_PENDING, progress, diag);
}

static enum status run_claimed(struct job_lane *lane, struct job_poll *poll,
                               struct job_progress *progress, struct diag *diag)
{
    const struct declaration *d = lane->declaration;
    struct job_batch batch = {.env = &lane->env,
                              .declaration = d,
                              .listener = lane->listener,
                              .calls = lane->calls,
                              .log = lane->options.log,
                              .tracer = lane->options.tracer,
                              .poll = poll,
                              .time_limit = lane->options.listener.time_limit,
                              .room = waiting_max(lane),
                              .isolates = lane->isolates,
                              .expects_calls = lane->expects_calls,
                              .short_waits_until = &lane->short_waits_until};
    enum status status;

    if (lane->count == 0) /* released jobs may have left unsaved keys */
        return call_store_save(lane->calls, diag);
    for (size_t i = 0; i < lane->count; i++) {
        batch.room -= lane->tasks[i].journal.count > 0;
        progress->worked |= lane->tasks[i].state == TASK_FAILED ||
                            job_batch_is_ready(&lane->tasks[i]);
    }
    attempt_slot_consumer(
        lane->options.slot,
        &(struct attempt_consumer){
            .type = declaration_consumer_type(d),
            .name = d->name,
            .source = d->source,
            .id = typed_store_id(&lane->arena, &lane->tasks->job.id).data,
            .retry = d->policy.retry});
    status = job_batch_run(&batch, lane->tasks, lane->count, diag);
    lane->failed = status != STATUS_OK;
    progress->completed += (int64_t)batch.completed;
    lane->has_called |= batch.called;
    /* Unreadable keys must not stop the jobs that make no call. */
    if (batch.started > 0 || status != STATUS_OK)
        lane->expects_calls = status == STATUS_OK && batch.called;
    if (batch.started > 0)
        lane->isolates = batch.blocked;
    if (batch.started > 0)
        lane->limit = batch.room < waiting_max(lane)
                          ? waiting_max(lane)
                          : 2 * (int64_t)batch.started;
    job_throttle_succeed(&lane->throttle, (int64_t)batch.completed);
    if (status == STATUS_OK)
        status = store_keys_and_outcomes(lane, progress, diag);
    compact(lane);
    return status;
}

enum status job_lane_step(struct job_lane *lane, const struct job_head *head,
                          struct job_poll *poll, struct job_progress *progress,
                          struct diag *diag)
{
    const bool claims = head != NULL && head->due_at[JOB_PENDING] != JOB_NEVER;
    enum status status;

    /* An operator may have ended the wait. */
    if (head != NULL && !lane->throttle.unsaved) {
        lane->rate_at = least(lane->rate_at, head->rate_at);
        lane->throttle.until = least(lane->throttle.until, head->rate_at);
    }
    /* The lane renews its own leases before it recovers expired ones. */
    status = run_claimed(lane, claims ? NULL : poll, progress, diag);
    if (clock_monotonic() > lane->postponed_until + POSTPONED_GRACE_US)
        lane->postponed_until = 0;
    if (status == STATUS_OK && head != NULL)
        status = take_due(lane, head, progress, diag);
    if (status == STATUS_OK && head != NULL)
        status = run_claimed(lane, poll, progress, diag);
    if (status == STATUS_CONFLICT && drop_lost(lane)) {
        progress->worked = true;
        status = STATUS_OK;
    }
    compact(lane);
    return status;
}

enum status job_lane_release(struct job_lane *lane, struct diag *diag)
{
    struct job_progress unused = {.worked = false};
    struct diag ignored;

    if (lane->count == 0)
        return STATUS_OK;
    /* A late save could overwrite the keys that the next owner has stored. */
    if (!has_blocking_call(lane))
        call_store_discard(lane->calls);
    for (size_t i = 0; i < lane->count; i++) {
        struct task *task = &lane->tasks[i];

        if (journal_has_sent(&task->journal) && task->state != TASK_FAILED)
            log_write(lane->options.log, LOG_WARN,
                      &(struct log_about){.consumer = task->job.listener,
                                          .alike = "interrupted"},
                      "job %s was interrupted after it sent a request; it will "
                      "run again with the same idempotency keys",
                      typed_store_id(&lane->arena, &task->job.id).data);
        journal_clear(&task->journal);
    }
    /* A job that stayed claimed would lose an attempt when its lease ends. */
    (void)!call_store_save(lane->calls, &ignored);
    return store_outcomes(lane, &unused, diag);
}

void job_lane_note_outage(struct job_lane *lane)
{
    job_grace_restart(&lane->grace);
}

bool job_lane_has_jobs(const struct job_lane *lane)
{
    return lane->count > 0;
}

bool job_lane_has_called(const struct job_lane *lane)
{
    return lane->has_called;
}

bool job_lane_awaits_lock(const struct job_lane *lane)
{
    return lane->postponed_until != 0;
}

int64_t job_lane_due(const struct job_lane *lane, const struct job_head *head,
                     int64_t now)
{
    const int64_t retry_at = head->due_at[JOB_DELAYED];
    const int64_t times[] = {
        head->due_at[JOB_SCHEDULED],
        head->due_at[JOB_FAILING],
        retry_at != JOB_NEVER ? retry_at + head_start(lane, now) : 0,
        head->due_at[JOB_RUNNING],
        lane->rate_at,
        lane->count > 0 ? renewal_of(lane, lane->tasks) : 0};
    int64_t due = JOB_NEVER;

    for (size_t i = 0; i < sizeof(times) / sizeof(*times); i++)
        if (times[i] > now)
            due = least(due, times[i]);
    for (size_t i = 0; i < lane->count; i++)
        if (lane->tasks[i].state == TASK_LOCKED)
            due = least(due,
                        now + lane->tasks[i].resume_at - clock_monotonic());
    return due;
}
