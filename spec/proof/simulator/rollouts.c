#include "rollouts.h"

#include "chance.h"
#include "observer.h"
#include "refusal.h"
#include "trace.h"

#define POLL_US     (100 * MILLISECOND)
#define PATIENCE_US (10 * PLAN_LEASE_US)
#define END         "(SELECT ifnull(max(place), 0) FROM events)"

static void stop(struct node *node, bool kills)
{
    trace_log("%s of release %d", kills ? "KILL" : "STOP", node->release);
    node->off = true;
    node->stop = true;
    if (kills)
        task_kill_process(node->nworkers > 0 ? node->supervisor
                                             : node->workers[0]->process);
    while (node->runs)
        task_sleep(POLL_US);
    /* A job that a killed host had claimed loses its attempt. */
    if (kills)
        observer_record("INSERT INTO faults SELECT 'kill-with-job' "
                        "FROM moontide_jobs WHERE status = 'running'");
}

static void restart(struct node *node, int release)
{
    stop(node, false);
    trace_log("START of release %d", release);
    node->release = release;
    node->off = false;
    while (!node_is_ready(node))
        task_sleep(POLL_US);
}

static void await_rules_for(const char *prefix, int64_t patience)
{
    const int64_t until = task_now() + patience;
    struct buffer why = BUFFER_EMPTY;

    observer_record("INSERT INTO rollout_ends SELECT " END);
    while (!observer_check(prefix, &why) && task_now() < until)
        task_sleep(5 * POLL_US);
    buffer_free(&why);
    observer_require(prefix);
    observer_require("always: ");
}

static void await_rules(const char *prefix)
{
    await_rules_for(prefix, PATIENCE_US);
}

/* Neither a restart of the old host nor the absence of the new one is a
 * rollback by itself. */
static void try_canary(struct node *old, struct node *canary)
{
    const bool leaves = chance_one_in(2);

    trace_count(leaves ? "absent canary" : "restart beside a canary");
    if (leaves)
        stop(canary, chance_one_in(2));
    else
        restart(old, 1);
    task_sleep(2 * PLAN_LEASE_US);
    if (leaves)
        restart(canary, 2);
    await_rules("canary: ");
}

/* The time in which the old host cannot write or run is no absence. */
static void leave_and_return(struct node *old, struct node *canary)
{
    const int64_t outage = PLAN_ABANDON_US + PLAN_LEASE_US;

    stop(canary, false);
    task_sleep(PLAN_ABANDON_US / 2);
    if (old->plan->absence == PLAN_FULL_DISK)
        refusal_start(FAULT_DISK_FULL, outage);
    if (old->plan->absence == PLAN_FROZEN_OLD_HOST)
        task_freeze_process(old->workers[0]->process, outage);
    if (old->plan->absence != PLAN_BRIEF_ABSENCE)
        task_sleep(outage + 2 * PLAN_LEASE_US);
    observer_require("absent: ");
    restart(canary, 2);
    await_rules("canary: ");
}

static void withdraw_canary(struct node *old, struct node *canary)
{
    /* Each lost connection restarts the wait, until the faults end. */
    const int64_t faulty = old->plan->faults.odds > 0 ? old->plan->duration_us
                                                      : 0;

    leave_and_return(old, canary);
    task_sleep(PLAN_ABANDON_US);
    observer_require("absent: ");
    stop(canary, chance_one_in(2));
    task_sleep(PLAN_ABANDON_US);
    await_rules_for("deployed: ", faulty + PATIENCE_US);
    trace_count("withdrawn canary");
    restart(canary, 2);
    restart(old, 2);
    await_rules("returned: ");
}

static void restart_and_reserve(struct node *node)
{
    restart(node, 1);
    observer_record("INSERT INTO promises SELECT 'reserved', " END ", NULL");
}

static void roll_back(struct node *first, struct node *second)
{
    restart_and_reserve(first);
    task_sleep(chance_below(PLAN_LEASE_US));
    /* A host that is only cut off returns, and must be rolled back again. */
    if (second->nworkers == 0) {
        trace_count("newer host cut off");
        observer_record("DELETE FROM promises WHERE consumer = 'reserved';"
                        "INSERT INTO faults VALUES ('freeze')");
        task_freeze_process(second->workers[0]->process,
                            2 * PLAN_LEASE_US +
                                chance_below(2 * PLAN_LEASE_US));
        task_sleep(4 * PLAN_LEASE_US);
        await_rules("returned: ");
        restart_and_reserve(first);
    }
    stop(second, chance_one_in(2));
    task_sleep(PLAN_LEASE_US);
    observer_record("UPDATE promises SET upto = " END
                    " WHERE consumer = 'reserved'");
    /* That includes the events from before the rollback. */
    observer_record("INSERT INTO promises SELECT 'removed', 0, " END);
    await_rules("deployed: ");
    trace_count("rolling rollback");
}

void rollouts_run(struct node *nodes)
{
    const int first = chance_below(2);

    task_sleep(chance_below(PLAN_LEASE_US));
    restart(&nodes[1], 2);
    observer_record("INSERT INTO promises SELECT 'added', " END ", NULL");
    if (nodes->plan->absence != PLAN_NO_ABANDONING) {
        withdraw_canary(&nodes[0], &nodes[1]);
        return;
    }
    try_canary(&nodes[0], &nodes[1]);
    restart(&nodes[0], 2);
    roll_back(&nodes[first], &nodes[!first]);
    restart(&nodes[!first], 2);
    restart(&nodes[first], 2);
    await_rules("returned: ");
}
