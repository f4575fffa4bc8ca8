#include "plan.h"

#include "chance.h"
#include "crash.h"
#include "front/features.h"
#include "trace.h"

#include <limits.h>
#include <stdlib.h>

/* A refusal stops the work that other faults need, so few runs have both. */
static unsigned draw_faults(void)
{
    const unsigned brief = (1U << FAULT_DENY) - 1;
    const unsigned kinds = (unsigned)chance_below(1 << FAULT_KINDS);

    if (chance_one_in(6))
        return (kinds & ~brief) | 1U << FAULT_DENY;
    return chance_one_in(6) ? kinds : kinds & brief;
}

/* Each aim provokes one race that random faults rarely produce. A short range
 * of seeds therefore tests its safeguard, however the calls are timed. */
enum aim { AIM_MARKS, AIM_LEASES, AIM_CLAIMS, AIM_REBUILDS, AIM_OUTAGES, AIMS };

/* The seeds of each scenario (docs/internals/proof.md). If two rules select a
 * seed, the first one in plan_draw wins.
 *
 * The first seeds all have an aim. The next five, and every twentieth one after
 * them, change key functions. */
#define AIMED_SEEDS 25
/* These seeds, and every twentieth one after them, archive streams. */
#define ARCHIVE_SEEDS_FIRST 61
#define ARCHIVE_SEEDS_LAST  70
/* These seeds, and every tenth one after them, forget people. Those up to
 * ERASURE_SEEDS_AIMED have no other faults. */
#define ERASURE_SEEDS_FIRST 71
#define ERASURE_SEEDS_AIMED 73
#define ERASURE_SEEDS_LAST  75
/* These seeds, and every twentieth one after them, have a fatal event. */
#define FATAL_SEEDS_FIRST 76
#define FATAL_SEEDS_LAST  77
/* These seeds, and every tenth one after them, edit listeners and sagas. */
#define CHANGE_SEEDS_FIRST 78
#define CHANGE_SEEDS_LAST  89
/* These seeds aim at deadlines. */
#define DEADLINE_SEEDS_FIRST 90
#define DEADLINE_SEEDS_LAST  94
/* These seeds, and every nineteenth one after them, crash in a script. */
#define CRASH_SEEDS_FIRST 95
#define CRASH_SEEDS_LAST  106
/* These seeds have one opening of rollouts.c each, like every 23rd one after
 * them. */
#define OPENING_SEEDS_FIRST 107
#define OPENING_SEEDS_LAST  (OPENING_SEEDS_FIRST + PLAN_OPENINGS - 1)
/* These seeds, and every seventh one after them, roll out at random. */
#define ROLLOUT_SEEDS_FIRST 116
#define ROLLOUT_SEEDS_LAST  117
/* These seeds, and every eleventh one after them, run a saga with calls. */
#define CALL_SEEDS_FIRST 118
#define CALL_SEEDS_LAST  123

static void take_aim(struct plan *plan, enum aim aim)
{
    plan->nodes = 1;
    plan->actions = plan->failovers = 0;
    plan->deploys = false;
    plan->parts = 0;
    plan->faults = (struct fault_plan){.odds = 0};
    if (aim == AIM_MARKS) {
        plan->workers[0] = 1 + chance_below(PLAN_WORKERS);
        plan->failovers = 4;
        plan->late = true;
        plan->batch = 500;
    } else if (aim == AIM_REBUILDS) {
        plan->only_rebuilds = true;
        plan->actions = 10;
        plan->requests *= 2;
    } else {
        plan->nodes = 2;
        plan->duration_us = 8 * CLOCK_SECOND;
        plan->faults.after = aim == AIM_LEASES ? "event_revision"
                                               : "retried_at";
        plan->faults.thaws = aim == AIM_LEASES;
        plan->faults.kind = FAULT_FREEZE;
        plan->requests *= 2;
    }
    if (aim == AIM_OUTAGES) {
        plan->workers[0] = plan->workers[1] = PLAN_WORKERS;
        plan->partitions = 1;
        plan->duration_us *= 3;
        plan->faults.kind = chance_one_in(2) ? FAULT_DISK_FULL
                                             : FAULT_READ_ONLY;
    }
}

/* Deployments change key functions while the partitions of several workers are
 * at different positions. */
static void change_keys(struct plan *plan)
{
    plan->nodes = 2;
    plan->workers[0] = PLAN_WORKERS;
    plan->partitions = 4;
    plan->batch = 1 + chance_below(3);
    plan->requests *= 3;
    plan->actions = plan->failovers = 0;
    plan->deploys = true;
    plan->parts = PLAN_KEYS;
}

/* No other host can bring the partitions to one position before the start. */
static void plan_refused_start(struct plan *plan)
{
    change_keys(plan);
    plan->nodes = plan->batch = 1;
    plan->restarts_uneven = true;
}

/* Two hosts run different releases, and restart at any time. */
static void plan_changes(struct plan *plan)
{
    change_keys(plan);
    plan->parts = PLAN_CHANGES;
    plan->duration_us *= 3;
    plan->faults.odds *= 4;
    plan->faults.kinds &= (1U << FAULT_FREEZE) - 1;
}

/* A denial would cut off only the hosts that send that statement. */
static void plan_rollouts(struct plan *plan)
{
    plan_changes(plan);
    plan->nodes = 2 + chance_below(2);
    plan->workers[0] = chance_below(PLAN_WORKERS + 1);
    plan->workers[2] = chance_below(2);
    plan->parts = PLAN_ROLLOUTS;
    plan->deploys = false;
    plan->duration_us = 40 * CLOCK_SECOND;
    plan->requests = 80;
    plan->faults.kinds = (unsigned)chance_below(1 << FAULT_DENY);
    plan->faults.odds *= 4;
    plan->opening = PLAN_OPENINGS;
    plan->lacks_broker = chance_one_in(5);
}

/* Other faults would make hosts wait again, and hide an early deployment. */
static void plan_opening(struct plan *plan, enum plan_opening opening)
{
    plan_rollouts(plan);
    plan->opening = opening;
    plan->nodes = opening == PLAN_SECOND_CANARY ? 3 : 2;
    plan->workers[0] = opening == PLAN_STALLED_WORKERS ? 1 : 0;
    plan->workers[1] = 1;
    if (opening != PLAN_STALLED_WORKERS) {
        plan->duration_us = 15 * CLOCK_SECOND;
        plan->requests = 40;
    }
    plan->faults = (struct fault_plan){.odds = 0};
    plan->lacks_broker = opening == PLAN_UNRUNNABLE_RELEASE;
}

/* Sagas and extras save their checkpoints too rarely to release a stream. */
static void plan_archives(struct plan *plan)
{
    plan->parts = PLAN_ARCHIVES;
    plan->actions = 0;
    plan->deploys = false;
    plan->duration_us *= 2;
    plan->faults.odds *= 2;
}

/* Most faults make a host drop its caches, which hides an outdated entry. An
 * aimed run therefore only kills the erasures. */
static void plan_erasures(struct plan *plan, bool aimed)
{
    plan->parts = PLAN_PEOPLE;
    plan->deploys = false;
    plan->requests = 2;
    plan->faults.odds *= 2;
    if (!aimed)
        return;
    plan->nodes = 1;
    plan->workers[0] = plan->actions = plan->failovers = 0;
    plan->faults.kinds = 0;
}

/* Without a supervisor, only the next owner of the lease can count a crash. */
static void plan_fatal_event(struct plan *plan)
{
    plan->nodes = 1 + chance_below(2);
    plan->workers[0] = plan->workers[1] = plan->actions = plan->failovers = 0;
    plan->deploys = false;
    plan->groups = true;
    plan->parts = 0;
    plan->faults = (struct fault_plan){.fatal = 1};
}

/* After a pause, the host's end of the topic lacks events from before the due
 * time of its deadlines. */
static void plan_deadlines(struct plan *plan)
{
    plan->nodes = plan->partitions = 1;
    plan->batch = 500;
    plan->workers[0] = plan->actions = plan->failovers = 0;
    plan->deploys = false;
    plan->parts = PLAN_SAGAS;
    plan->requests *= 4;
    plan->faults = (struct fault_plan){.pauses = true};
    /* The wait for an inbox would read the end again. */
    (void)setenv("MOONTIDE_INBOX_WAIT", "none", 1);
}

/* Six consecutive seeds have each site with and without a supervisor. */
static void plan_crashes(struct plan *plan, uint64_t seed)
{
    static const char *const sites[] = {"key", "handler", "deadline"};

    plan->nodes = 1;
    plan->workers[0] = seed % 2 == 0 ? 0 : 1;
    plan->actions = plan->failovers = 0;
    plan->deploys = false;
    plan->parts = PLAN_CRASHES;
    plan->faults = (struct fault_plan){.odds = 0};
    crash_at(sites[seed % 3]);
}

/* A failover would lose claims whose calls the service has seen. Every second
 * seed stops a worker just after a claim, until the step has timed out. */
static void plan_calls(struct plan *plan, uint64_t seed)
{
    plan->nodes = 2;
    plan->failovers = 0;
    plan->deploys = false;
    plan->parts = PLAN_CALLS;
    if (seed % 2 == 0)
        plan->faults = (struct fault_plan){
            .after = "retried_at",
            .kind = seed % 4 == 0 ? FAULT_KILL_AFTER : FAULT_FREEZE};
}

void plan_draw(struct plan *plan, uint64_t seed)
{
    static const int batches[] = {1, 3, 8, 500};

    plan->nodes = 1 + chance_below(PLAN_NODES);
    for (int i = 0; i < plan->nodes; i++)
        plan->workers[i] = chance_below(i == 0 ? PLAN_WORKERS + 1 : 2);
    plan->batch = batches[chance_below(4)];
    plan->partitions = 1 + chance_below(4);
    plan->duration_us = 5 * CLOCK_SECOND;
    plan->requests = 16;
    plan->actions = chance_one_in(2) ? 6 : 0;
    plan->failovers = chance_one_in(2) ? 1 + chance_below(2) : 0;
    plan->pooled = chance_one_in(4);
    plan->deploys = chance_one_in(3);
    plan->faults.kinds = draw_faults();
    plan->faults.odds = 300 << chance_below(3);
    /* A poll for deadlines reads the marks again, and hides outdated ones. */
    if (plan->failovers == 0 || chance_one_in(2))
        plan->parts |= PLAN_SAGAS;
    if (chance_one_in(4))
        plan->parts |= PLAN_EXTRAS;
    plan->faults.thaws = chance_one_in(2);
    if (seed >= DEADLINE_SEEDS_FIRST && seed <= DEADLINE_SEEDS_LAST)
        plan_deadlines(plan);
    else if (seed >= CALL_SEEDS_FIRST &&
             (seed <= CALL_SEEDS_LAST || seed % 11 == 0))
        plan_calls(plan, seed);
    else if (seed >= OPENING_SEEDS_FIRST &&
             (seed <= OPENING_SEEDS_LAST || seed % 23 == 0))
        plan_opening(plan, (enum plan_opening)((seed - OPENING_SEEDS_FIRST) %
                                               PLAN_OPENINGS));
    else if (seed >= ROLLOUT_SEEDS_FIRST &&
             (seed <= ROLLOUT_SEEDS_LAST || seed % 7 == 0))
        plan_rollouts(plan);
    else if (seed >= CRASH_SEEDS_FIRST &&
             (seed <= CRASH_SEEDS_LAST || seed % 19 == 0))
        plan_crashes(plan, seed);
    else if (seed >= CHANGE_SEEDS_FIRST &&
             (seed <= CHANGE_SEEDS_LAST || seed % 10 == 3))
        plan_changes(plan);
    else if (seed == AIMED_SEEDS + 2 || seed == AIMED_SEEDS + 3)
        plan_refused_start(plan);
    else if (seed > AIMED_SEEDS && (seed <= AIMED_SEEDS + 5 || seed % 20 == 0))
        change_keys(plan);
    else if (seed >= ARCHIVE_SEEDS_FIRST &&
             (seed <= ARCHIVE_SEEDS_LAST || seed % 20 == 10))
        plan_archives(plan);
    else if (seed >= ERASURE_SEEDS_FIRST &&
             (seed <= ERASURE_SEEDS_LAST || seed % 10 == 5))
        plan_erasures(plan, seed <= ERASURE_SEEDS_AIMED || seed % 50 == 5);
    else if (seed >= FATAL_SEEDS_FIRST &&
             (seed <= FATAL_SEEDS_LAST || seed % 20 == 17))
        plan_fatal_event(plan);
    else if (seed <= AIMED_SEEDS || chance_one_in(10))
        take_aim(plan, (enum aim)(seed % AIMS));
    else /* A failover may lose the deposits that a group relies on. */
        plan->groups = plan->failovers == 0;
    if (plan->groups && plan->deploys)
        plan->parts |= PLAN_LETTERS;
}

void plan_short(struct plan *plan, int call, enum fault kind)
{
    plan->nodes = 1;
    plan->parts = PLAN_SAGAS | PLAN_EXTRAS;
    plan->batch = 8;
    plan->partitions = 2;
    plan->duration_us = CLOCK_SECOND;
    plan->requests = 5;
    plan->faults = (struct fault_plan){.call = call, .kind = kind};
}

static void set_number(const char *variable, int64_t value, const char *unit)
{
    char text[32];

    (void)snprintf(text, sizeof(text), "%lld%s", (long long)value, unit);
    (void)setenv(variable, text, 1);
}

const struct settings *plan_settings(const struct plan *plan, int release)
{
    static struct settings loaded[PLAN_RELEASES + 1];
    struct settings *settings = &loaded[release];
    char path[PATH_MAX], url[PATH_MAX];
    const struct settings_source source = {.config_path = path,
                                           .database = url};
    struct diag diag;

    if (settings->database != NULL)
        return settings;
    set_number("MOONTIDE_BATCH", plan->batch, "");
    set_number("MOONTIDE_INBOX_BATCH", plan->batch, "");
    set_number("MOONTIDE_OUTBOX_BATCH", plan->batch, "");
    set_number("MOONTIDE_PARTITIONS", plan->partitions, "");
    set_number("MOONTIDE_LEASE_DURATION", PLAN_LEASE_US / 1000, "ms");
    if ((plan->parts & PLAN_ROLLOUTS) != 0)
        set_number("MOONTIDE_DEPLOY_ABANDON_AFTER", PLAN_ABANDON_US / 1000,
                   "ms");
    (void)snprintf(path, sizeof(path), "%s/%d-%u/moontide.conf.lua",
                   plan->folder, release, plan->parts);
    (void)snprintf(url, sizeof(url), "sqlite:%s", plan->database);
    if (settings_load(&source, settings, &diag) != STATUS_OK)
        trace_fail("%s", diag.message);
    settings->features = features_all;
    if (plan->lacks_broker && release < PLAN_RELEASES)
        connector_settings_broker(&settings->connectors, "spare")
            ->name = "other";
    return settings;
}
