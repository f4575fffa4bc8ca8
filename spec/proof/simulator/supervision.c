#include "supervision.h"

#include "app/declared_consumer.h"
#include "base/backoff.h"
#include "engine/partition/instance.h"
#include "engine/recovery/crash_record.h"
#include "engine/rows/worker_row.h"
#include "node.h"
#include "observer.h"
#include "refusal.h"
#include "run/upkeep/compactor.h"
#include "run/upkeep/mark_keeper.h"
#include "trace.h"

#define POLL_US (50 * MILLISECOND)

struct supervisor {
    struct node *node;
    const struct settings *settings;
    struct application app;
    bool connected;
    struct mark_keeper marks;
    struct compactor compactor;
    int64_t beat_at;
};

static enum status connect_once(struct supervisor *s, struct diag *diag)
{
    enum status status;

    if (s->connected)
        return STATUS_OK;
    mark_keeper_forget(&s->marks);
    compactor_forget(&s->compactor);
    if (s->app.db != NULL)
        status = db_reopen(s->app.db, diag);
    else
        status = application_open(s->settings, APPLICATION_ROWS, &s->app, diag);
    s->connected = status == STATUS_OK;
    return status;
}

static bool is_alive(const struct node_worker *worker)
{
    return worker != NULL && worker->process->tasks > 0;
}

/* A frozen worker gets no heartbeat, so its leases expire. */
static enum status beat(struct supervisor *s, struct diag *diag)
{
    const char *ids[PLAN_WORKERS];
    size_t count = 0;
    int64_t refreshed;
    enum status status = STATUS_OK;

    for (int i = 0; i < s->node->nworkers; i++) {
        const struct node_worker *worker = s->node->workers[i];

        if (is_alive(worker) && worker->process->frozen_until <= task_now())
            ids[count++] = worker->instance;
    }
    if (count > 0)
        status = instance_refresh(s->app.db, ids, count,
                                  s->settings->lease_duration_us, &refreshed,
                                  diag);
    if (status == STATUS_OK)
        s->beat_at = clock_monotonic() + s->settings->lease_heartbeat_us;
    return status;
}

static enum status linger(struct supervisor *s, const char *id,
                          struct diag *diag)
{
    struct db *db = s->app.db;
    int64_t now = 0;
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = db_now(db, &now, diag);
    if (status == STATUS_OK)
        status = worker_row_linger(db, id, now + s->settings->lease_duration_us,
                                   diag);
    return db_end(db, status, diag);
}

static enum status record_exit(struct supervisor *s,
                               const struct node_worker *worker,
                               struct diag *diag)
{
    const struct consumer_env env = declared_consumer_env(&s->app);
    const struct attempt_end end = {.signal = SIGKILL};
    const char *id = worker->instance;
    struct attempt attempt;
    bool recorded;
    enum status status = STATUS_OK;

    if (attempt_slot_read(&worker->slot, &attempt))
        status = crash_record_attempt(&env, id, &attempt, &end, &recorded,
                                      diag);
    if (status == STATUS_OK && !s->node->stop)
        status = linger(s, id, diag);
    return status == STATUS_OK ? instance_end(s->app.db, &id, 1, diag) : status;
}

static enum status replace_workers(struct supervisor *s, struct diag *diag)
{
    struct node *node = s->node;

    for (int i = 0; i < node->nworkers; i++) {
        struct node_worker *worker = node->workers[i];

        if (is_alive(worker))
            continue;
        if (worker != NULL && record_exit(s, worker, diag) != STATUS_OK)
            return diag->status;
        if (worker != NULL)
            observer_record("INSERT INTO replaced_workers DEFAULT VALUES");
        node->workers[i] = NULL;
        if (!node->stop && (i == 0 || node->started))
            node_spawn_worker(node, i);
    }
    return STATUS_OK;
}

static void announce(void *arg, unsigned marks)
{
    const struct node *node = arg;

    for (int i = 0; i < node->nworkers; i++) {
        if (node->workers[i] == NULL)
            continue;
        node->workers[i]->moved |= marks;
        task_signal(node->workers[i]->task);
    }
}

static enum status work(struct supervisor *s, struct diag *diag)
{
    int64_t now = clock_monotonic();
    enum status status = connect_once(s, diag);

    if (status == STATUS_OK && now >= s->beat_at)
        status = beat(s, diag);
    if (status == STATUS_OK)
        status = replace_workers(s, diag);
    if (status == STATUS_OK && now >= mark_keeper_due(&s->marks))
        status = mark_keeper_poll(&s->marks, &s->app, announce, s->node, diag);
    if (status == STATUS_OK &&
        now >= compactor_due(&s->compactor, &s->app, now))
        status = compactor_step(&s->compactor, &s->app, now, diag);
    return status;
}

static bool has_workers(const struct node *node)
{
    for (int i = 0; i < node->nworkers; i++)
        if (node->workers[i] != NULL)
            return true;
    return false;
}

void supervision_run(void *node)
{
    struct supervisor s = {.node = node};
    struct backoff backoff = backoff_make(POLL_US, 5 * CLOCK_SECOND);
    struct diag diag;

    s.settings = s.node->settings;
    mark_keeper_init(&s.marks, s.settings, s.node->id);
    while (!s.node->stop || has_workers(s.node)) {
        enum status status = work(&s, &diag);
        int64_t due = mark_keeper_due(&s.marks) - clock_monotonic();

        if (status == STATUS_OK) {
            backoff_reset(&backoff);
            if (task_wait(due < POLL_US ? due : POLL_US))
                mark_keeper_notified(&s.marks);
            continue;
        }
        if (!backoff_helps(status) && !refusal_explains(&diag))
            trace_fail("the supervisor failed: %s", diag.message);
        s.connected &= status != STATUS_LOST && status != STATUS_UNAVAILABLE;
        task_sleep(backoff_next(&backoff));
    }
}
