#include "rollouts.h"

#include "chance.h"
#include "deployer.h"
#include "observer.h"
#include "referee.h"
#include "refusal.h"
#include "trace.h"

#define COUNT(array) ((int)(sizeof(array) / sizeof(*(array))))

#define POLL_US     (100 * MILLISECOND)
#define PATIENCE_US (2 * PLAN_ABANDON_US + 4 * PLAN_LEASE_US)
/* A freeze or an outage of this length would be an absence. */
#define LONG_US     (PLAN_ABANDON_US + PLAN_LEASE_US)
#define ROUND_STEPS 4
/* About the transactions of one round of a host. */
#define STALL_PASSES 12

struct fleet {
    const struct plan *plan;
    struct node *nodes;
    const struct process *deployer; /* the latest one, or NULL */
};

static int current_release(void)
{
    return (int)observer_number("SELECT release FROM current");
}

/* Usually a release that is not current. */
static int any_release(void)
{
    const int release = 1 + chance_below(PLAN_RELEASES);

    return release != current_release() ? release
                                        : 1 + chance_below(PLAN_RELEASES);
}

static struct node *any_node(const struct fleet *fleet)
{
    return &fleet->nodes[chance_below(fleet->plan->nodes)];
}

static int index_of(const struct fleet *fleet, const struct node *node)
{
    return (int)(node - fleet->nodes);
}

/* A job that a killed worker had claimed loses its attempt. */
static void kill_process(struct process *process)
{
    observer_record("INSERT INTO faults VALUES ('kill-before')");
    task_kill_process(process);
}

static void stop(const struct fleet *fleet, struct node *node, bool kills)
{
    trace_log("%s of node %d", kills ? "KILL" : "STOP", index_of(fleet, node));
    node->off = true;
    node->stop = true;
    if (kills && node->runs)
        kill_process(node->nworkers > 0 ? node->supervisor
                                        : node->workers[0]->process);
    while (node->runs)
        task_sleep(POLL_US);
}

static void restart(const struct fleet *fleet, struct node *node, int release)
{
    stop(fleet, node, chance_one_in(4));
    trace_log("START of node %d with release %d", index_of(fleet, node),
              release);
    node->disk = release;
    node->off = false;
}

static void freeze(const struct fleet *fleet, const struct node *node,
                   int64_t us)
{
    if (!node->runs)
        return;
    trace_count("frozen host");
    trace_log("FREEZE of node %d for %lld ms", index_of(fleet, node),
              (long long)(us / MILLISECOND));
    observer_record("INSERT INTO faults VALUES ('freeze')");
    if (node->nworkers > 0)
        task_freeze_process(node->supervisor, us);
    for (int i = 0; i < PLAN_WORKERS; i++)
        if (node->workers[i] != NULL)
            task_freeze_process(node->workers[i]->process, us);
}

static void begin_outage(int64_t us)
{
    trace_count("outage");
    trace_log("OUTAGE for %lld ms", (long long)(us / MILLISECOND));
    refusal_start(chance_one_in(2) ? FAULT_DISK_FULL : FAULT_READ_ONLY, us);
}

static void ensure_a_host(const struct fleet *fleet)
{
    for (int i = 0; i < fleet->plan->nodes; i++)
        if (!fleet->nodes[i].off)
            return;
    restart(fleet, any_node(fleet), 1 + chance_below(PLAN_RELEASES));
}

static const char *find_unsettled(const struct fleet *fleet, struct buffer *why)
{
    const char *owed = referee_awaits();

    if (fleet->deployer != NULL && fleet->deployer->tasks > 0)
        return "a subcommand still runs";
    if (owed != NULL)
        return owed;
    return observer_check("settled: ", why) &&
                   (!referee_any_can_run(current_release()) ||
                    observer_check("running: ", why))
               ? NULL
               : why->data;
}

static void settle(const struct fleet *fleet)
{
    struct buffer why = BUFFER_EMPTY;
    const char *unsettled;
    int64_t until;

    fault_suspend(true);
    ensure_a_host(fleet);
    task_sleep(refusal_end() - task_now());
    task_sleep(task_last_thaw() - task_now());
    observer_record("INSERT INTO round_ends SELECT max(place) FROM events");
    until = task_now() + PATIENCE_US;
    while ((unsettled = find_unsettled(fleet, &why)) != NULL) {
        if (task_now() > until)
            trace_fail("the hosts do not settle: %s", unsettled);
        task_sleep(5 * POLL_US);
    }
    trace_log("SETTLED on release %d", current_release());
    buffer_free(&why);
    observer_require("always: ");
    fault_suspend(false);
}

/* --- steps that may overlap ----------------------------------------------- */

static void start_any(struct fleet *fleet)
{
    restart(fleet, any_node(fleet), any_release());
}

static void stop_any(struct fleet *fleet)
{
    stop(fleet, any_node(fleet), chance_one_in(2));
}

/* A host cannot load files that need a broker that it lacks. */
static int loadable_release(const struct fleet *fleet)
{
    return fleet->plan->lacks_broker ? 1 + chance_below(PLAN_RELEASES - 1)
                                     : any_release();
}

static void reload_any(struct fleet *fleet)
{
    struct node *node = any_node(fleet);

    if (!node_is_ready(node))
        return;
    node_reload(node, loadable_release(fleet), chance_one_in(2));
    trace_log("RELOAD of node %d with release %d%s", index_of(fleet, node),
              node->disk, node->accepts ? " and --accept" : "");
}

static void link_any(struct fleet *fleet)
{
    struct node *node = any_node(fleet);

    if (!node_is_ready(node))
        return;
    node_link(node, loadable_release(fleet));
    trace_log("LINK of node %d to release %d", index_of(fleet, node),
              node->disk);
}

static void run_subcommand(struct fleet *fleet)
{
    const int release = any_release();
    const bool rolls_back = chance_one_in(2) &&
                            observer_finds("SELECT 1 FROM switches WHERE "
                                           "release = %d",
                                           release);

    fleet->deployer = deployer_start(fleet->plan, release,
                                     rolls_back ? RELEASE_BY_ROLLBACK
                                                : RELEASE_BY_DEPLOY);
}

static void run_until_idle(struct fleet *fleet)
{
    node_run_until_idle(fleet->plan, any_release());
}

static void freeze_any(struct fleet *fleet)
{
    freeze(fleet, any_node(fleet), PLAN_LEASE_US + chance_below(LONG_US));
}

static void kill_workers(const struct node *node)
{
    for (int i = 0; i < node->nworkers; i++) {
        if (node->workers[i] == NULL)
            continue;
        trace_count("killed worker");
        trace_log("KILL of %s", node->workers[i]->process->name);
        kill_process(node->workers[i]->process);
    }
}

static void kill_any_workers(struct fleet *fleet)
{
    kill_workers(any_node(fleet));
}

static void have_outage(struct fleet *fleet)
{
    (void)fleet;
    begin_outage(chance_below(LONG_US));
}

static void interrupt_deployment(struct fleet *fleet)
{
    static void (*const causes[])(struct fleet *) = {
        run_subcommand, run_subcommand, reload_any, start_any};

    fault_aim_at_deployment(chance_one_in(3) ? "OFFERED" : "BEGUN",
                            chance_one_in(3) ? FAULT_FREEZE
                                             : FAULT_KILL_BEFORE);
    causes[chance_below(COUNT(causes))](fleet);
}

static void take_random_steps(struct fleet *fleet)
{
    static void (*const steps[])(struct fleet *) = {
        start_any,        start_any,           start_any,
        stop_any,         reload_any,          reload_any,
        link_any,         run_subcommand,      run_until_idle,
        freeze_any,       have_outage,         interrupt_deployment,
        kill_any_workers, interrupt_deployment};

    for (int left = 1 + chance_below(ROUND_STEPS); left > 0; left--) {
        steps[chance_below(COUNT(steps))](fleet);
        task_sleep(chance_below(1 + chance_below(2 * PLAN_LEASE_US)));
    }
}

/* --- sequences that random steps rarely form ------------------------------ */

/* Node 1 deploys the release with its start. */
static struct node *start_canary(struct fleet *fleet, int release)
{
    restart(fleet, &fleet->nodes[1], release);
    settle(fleet);
    task_sleep(2 * PLAN_LEASE_US);
    return &fleet->nodes[1];
}

/* The time in which the old host cannot write or run is no absence. */
static void withdraw_canary(struct fleet *fleet, enum plan_opening opening)
{
    struct node *canary = start_canary(fleet, 2);

    stop(fleet, canary, chance_one_in(2));
    task_sleep(PLAN_LEASE_US / 2);
    if (opening == PLAN_WITHDRAWAL_IN_OUTAGE)
        begin_outage(LONG_US);
    else
        freeze(fleet, &fleet->nodes[0], LONG_US);
}

/* The restarted old host must wait for the end of the canary. */
static void undo_rollout(struct fleet *fleet)
{
    struct node *canary = start_canary(fleet, 2);

    restart(fleet, &fleet->nodes[0], 1);
    settle(fleet);
    kill_workers(canary);
    task_sleep(PLAN_LEASE_US);
    begin_outage(2 * PLAN_LEASE_US);
    task_sleep(6 * PLAN_LEASE_US);
    node_run_until_idle(fleet->plan, PLAN_RELEASES);
    /* A host that returns must not undo the rollback, even if it stays alone.
     */
    freeze(fleet, canary, 3 * PLAN_LEASE_US);
    settle(fleet);
    stop(fleet, &fleet->nodes[0], false);
    task_sleep(LONG_US);
}

/* Of two remaining releases, the later one must return. */
static void withdraw_second_canary(struct fleet *fleet)
{
    (void)start_canary(fleet, 2);
    restart(fleet, &fleet->nodes[2], 3);
    settle(fleet);
    stop(fleet, &fleet->nodes[2], false);
    /* The oldest host has then waited longest. */
    task_sleep(PLAN_LEASE_US);
    kill_workers(&fleet->nodes[1]);
}

/* No host has the chosen files, and an old one starts again. */
static void choose_release(struct fleet *fleet)
{
    deployer_insist(fleet->plan, 2);
    restart(fleet, &fleet->nodes[0], 1);
    settle(fleet);
    node_reload(&fleet->nodes[1], 1, false);
    settle(fleet);
    /* A start may replace it with new files, and then roll those back. */
    (void)start_canary(fleet, 3);
    restart(fleet, &fleet->nodes[0], 1);
    settle(fleet);
    stop(fleet, &fleet->nodes[1], true);
}

/* A reload is no canary, so its release outlives its host. */
static void reload_and_leave(struct fleet *fleet)
{
    node_reload(&fleet->nodes[1], 2, false);
    settle(fleet);
    task_sleep(3 * PLAN_LEASE_US);
    node_reload(&fleet->nodes[0], 1, false);
    settle(fleet);
    stop(fleet, &fleet->nodes[1], false);
    task_sleep(LONG_US);
}

/* The other host lacks a broker, and is frozen while it could object. */
static void leave_unrunnable_release(struct fleet *fleet)
{
    struct node *canary = start_canary(fleet, 3);

    node_reload(canary, 2, true);
    settle(fleet);
    freeze(fleet, &fleet->nodes[0], 3 * PLAN_LEASE_US);
    node_reload(canary, 3, true);
    settle(fleet);
    stop(fleet, canary, false);
}

static void interrupt_deployments(struct fleet *fleet)
{
    fault_aim_at_deployment("OFFERED", FAULT_KILL_BEFORE);
    fleet->deployer = deployer_start(fleet->plan, 2, RELEASE_BY_DEPLOY);
    settle(fleet);
    fault_aim_at_deployment("BEGUN", FAULT_KILL_BEFORE);
    fleet->deployer = deployer_start(fleet->plan, 2, RELEASE_BY_DEPLOY);
    settle(fleet);
    fault_aim_at_deployment("BEGUN", FAULT_KILL_BEFORE);
    node_link(&fleet->nodes[1], 3);
    settle(fleet);
    /* The reload must be judged again after its wait for the rollback. */
    fault_aim_at_deployment("BEGUN", FAULT_FREEZE);
    fleet->deployer = deployer_start(fleet->plan, 1, RELEASE_BY_ROLLBACK);
    task_sleep(PLAN_LEASE_US / 2);
    node_reload(&fleet->nodes[1], 3, false);
}

/* A silent worker is not awaited. It keeps its leases, and then tries to commit
 * the batch that it had read. */
static void deploy_past_stalled_workers(struct fleet *fleet)
{
    for (int i = 0; task_now() < fleet->plan->duration_us; i++) {
        while (
            task_now() < fleet->plan->duration_us &&
            !fault_stall_reader(2 * PLAN_LEASE_US, chance_below(STALL_PASSES)))
            continue;
        deployer_insist(fleet->plan, i % 2 == 0 ? 2 : 1);
        settle(fleet);
    }
}

static void open_run(struct fleet *fleet)
{
    switch (fleet->plan->opening) {
    case PLAN_WITHDRAWAL_IN_OUTAGE:
    case PLAN_WITHDRAWAL_IN_FREEZE:
        withdraw_canary(fleet, fleet->plan->opening);
        break;
    case PLAN_SECOND_CANARY:
        withdraw_second_canary(fleet);
        break;
    case PLAN_UNDONE_ROLLOUT:
        undo_rollout(fleet);
        break;
    case PLAN_CHOSEN_RELEASE:
        choose_release(fleet);
        break;
    case PLAN_RELOADED_RELEASE:
        reload_and_leave(fleet);
        break;
    case PLAN_UNRUNNABLE_RELEASE:
        leave_unrunnable_release(fleet);
        break;
    case PLAN_INTERRUPTIONS:
        interrupt_deployments(fleet);
        break;
    case PLAN_STALLED_WORKERS:
        deploy_past_stalled_workers(fleet);
        break;
    case PLAN_OPENINGS:
        take_random_steps(fleet);
    }
}

void rollouts_run(const struct plan *plan, struct node *nodes)
{
    struct fleet fleet = {plan, nodes, NULL};

    referee_start(plan, nodes);
    open_run(&fleet);
    for (settle(&fleet); task_now() < plan->duration_us; settle(&fleet))
        take_random_steps(&fleet);
    fault_aim_at_deployment(NULL, FAULT_NONE);
    for (int i = 0; i < plan->nodes; i++)
        if (nodes[i].off || plan->lacks_broker)
            restart(&fleet, &nodes[i], PLAN_RELEASES);
    /* Missed events become dead letters when their handler returns. */
    for (int release = 1; release <= PLAN_RELEASES; release += 2) {
        deployer_insist(plan, release);
        settle(&fleet);
    }
}
