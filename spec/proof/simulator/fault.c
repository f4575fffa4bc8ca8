#include "fault.h"

#include "chance.h"
#include "observer.h"
#include "plan.h"
#include "refusal.h"
#include "task.h"
#include "trace.h"

/* Most calls are idle polls, where a fault can do little harm. */
#define WRITE_BIAS 12
/* A start writes so often that few hosts would live to process a message. */
#define START_BIAS 2
/* An erasure is in its transactions for hundreds of calls, so it has the same
 * bias. It is also killed at one in this many commits. */
#define ERASURE_ODDS 20
/* The outages in a row then outlast the wait for a job's owner. */
#define OUTAGE_RETURNS 2
/* A deployment makes about this many calls in each state. */
#define OFFERED_CALLS 10
#define BEGUN_CALLS   150

static const char *const names[FAULT_KINDS] = {
    "none",       "conflict", "lose-before", "lose-after", "kill-before",
    "kill-after", "freeze",   "deny",        "disk-full",  "read-only"};

static struct fault_plan current;
static bool suspended;

static struct {
    const char *state; /* NULL once an offer has reached it */
    enum fault kind;
    const struct process *process;
    int calls; /* until the fault */
} interruption;

static struct {
    struct task *waiter, *reader;
    int64_t us;
    int passes;
} stall;

enum fault fault_named(const char *name)
{
    for (enum fault fault = 0; fault < FAULT_KINDS; fault++)
        if (strcmp(name, names[fault]) == 0)
            return fault;
    return FAULT_NONE;
}

void fault_follow(struct fault_plan plan)
{
    if (plan.fatal == 0)
        plan.fatal = current.fatal;
    current = plan;
}

void fault_suspend(bool suspends)
{
    suspended = suspends;
}

bool fault_is_calm(void)
{
    return current.odds == 0 || suspended;
}

void fault_aim_at_deployment(const char *state, enum fault kind)
{
    interruption.state = state;
    interruption.kind = kind;
    interruption.process = NULL;
}

void fault_deployment_reached(const char *state)
{
    if (interruption.state == NULL || strcmp(state, interruption.state) != 0)
        return;
    interruption.state = NULL;
    interruption.process = task_process();
    interruption.calls = 1 + chance_below(strcmp(state, "BEGUN") == 0
                                              ? BEGUN_CALLS
                                              : OFFERED_CALLS);
}

static bool interrupts_deployment(void)
{
    static const char *const counters[2][3] = {
        {"killed after a switch", "killed in an offer", "killed in a switch"},
        {"frozen after a switch", "frozen in an offer", "frozen in a switch"}};

    if (interruption.process != task_process() || --interruption.calls > 0)
        return false;
    interruption.process = NULL;
    trace_count(counters[interruption.kind == FAULT_FREEZE][observer_number(
        "SELECT 1 + (state = 'BEGUN') FROM moontide_releases "
        "WHERE state <> 'DEPLOYED'")]);
    return true;
}

static enum fault choose(const char *call, bool writes)
{
    const struct process *process = task_process();
    const int bias = process->starting || process->erases ? START_BIAS
                                                          : WRITE_BIAS;
    enum fault fault;

    if (current.call != 0) {
        trace_count("faultable calls");
        return --current.call == 0 ? current.kind : FAULT_NONE;
    }
    if (fault_is_calm())
        return FAULT_NONE;
    if (process->erases && writes && strcmp(call, "COMMIT") == 0 &&
        chance_one_in(ERASURE_ODDS))
        return chance_one_in(4) ? FAULT_KILL_BEFORE : FAULT_KILL_AFTER;
    if (!chance_one_in(writes ? current.odds / bias : current.odds))
        return FAULT_NONE;
    fault = (enum fault)(1 + chance_below(FAULT_KINDS - 1));
    return (current.kinds & 1U << fault) != 0 ? fault : FAULT_NONE;
}

static bool reads(const char *call, const char *column)
{
    return strncmp(call, "SELECT", 6) == 0 && strstr(call, column) != NULL;
}

bool fault_stall_reader(int64_t us, int passes)
{
    bool stalled;

    stall.waiter = task_self();
    stall.reader = NULL;
    stall.us = us;
    stall.passes = passes;
    stalled = task_wait(us / 4);
    stall.waiter = NULL;
    return stalled;
}

/* The chance lets some of the host's consumers commit first. */
static void stall_if_asked(const char *call)
{
    if (stall.waiter == NULL || task_process()->instance[0] == '\0')
        return;
    if (reads(call, "event_revision") && reads(call, "EVENT_STORE"))
        stall.reader = task_self();
    if (stall.reader != task_self() || strcmp(call, "BEGIN") != 0 ||
        stall.passes-- > 0 || chance_one_in(3))
        return;
    trace_count("stall");
    trace_log("STALL before a transaction");
    task_signal(stall.waiter);
    stall.waiter = NULL;
    task_sleep(stall.us);
}

/* These faults do not overlap, so that another host can take the work. An
 * outage returns when its first victim tries again, and others can write
 * meanwhile. */
static bool is_aimed_at(const char *call)
{
    static const struct task *target, *victim;
    static int returns;
    const bool begins = strcmp(call, "BEGIN") == 0;

    if (current.after == NULL || task_process()->instance[0] == '\0' ||
        task_last_thaw() > task_now() || refusal_end() > task_now())
        return false;
    if (returns > 0 && victim == task_self() && begins) {
        returns--;
        return true;
    }
    if (refusal_end() + CLOCK_SECOND / 2 > task_now())
        return false;
    if (reads(call, current.after))
        target = task_self();
    if (target != task_self() || !begins)
        return false;
    if (returns == 0 && current.kind != FAULT_FREEZE) {
        victim = target;
        returns = OUTAGE_RETURNS;
    }
    target = NULL;
    return true;
}

void fault_handling(int n, int attempt)
{
    if (n != current.fatal || attempt > 1)
        return;
    trace_count("fatal event");
    trace_log("FAULT in the handler of event %d", n);
    observer_record("INSERT INTO faults VALUES ('fatal')");
    task_kill_process(task_process());
}

void fault_lease_taken(const char *instance)
{
    if (current.thaws)
        task_thaw_instance(instance);
}

/* An expired claim on a job is taken only after a further wait. */
static int64_t freeze_duration(void)
{
    const bool outlasts_claims = current.after != NULL || chance_one_in(4);

    return (outlasts_claims ? 3 : 1) * PLAN_LEASE_US +
           chance_below(PLAN_LEASE_US);
}

static void die(void)
{
    task_kill_process(task_process());
    task_sleep(0);
}

enum fault fault_before(const char *call, bool writes)
{
    enum fault fault;

    /* A rare long delay lets others complete whole transactions meanwhile. */
    task_sleep(chance_below(chance_one_in(200) ? 30 * MILLISECOND : 300));
    if (current.pauses && task_process()->instance[0] != '\0' &&
        strcmp(call, "BEGIN") == 0 && chance_one_in(100))
        task_sleep(PLAN_LEASE_US / 4);
    stall_if_asked(call);
    trace_mix(text_of(call));
    fault = interrupts_deployment() ? interruption.kind
            : is_aimed_at(call)     ? current.kind
                                    : choose(call, writes);
    if (!task_process()->mortal && fault == FAULT_KILL_BEFORE)
        fault = FAULT_LOSE_BEFORE;
    if (!task_process()->mortal && fault == FAULT_KILL_AFTER)
        fault = FAULT_LOSE_AFTER;
    if (fault == FAULT_NONE)
        return fault;
    trace_count(names[fault]);
    trace_log("FAULT %s at %.*s", names[fault], (int)strcspn(call, "\n"), call);
    observer_record("INSERT INTO faults VALUES (%Q)", names[fault]);
    /* An aimed refusal ends just as the claims that preceded it expire. */
    refusal_start(fault, current.after != NULL
                             ? PLAN_LEASE_US - 10 * MILLISECOND
                             : chance_below(3 * PLAN_LEASE_US / 2));
    if (fault == FAULT_KILL_BEFORE)
        die();
    if (fault == FAULT_FREEZE)
        task_freeze_process(task_process(), freeze_duration());
    return fault;
}

bool fault_after(enum fault fault)
{
    if (fault == FAULT_KILL_AFTER)
        die();
    return fault == FAULT_LOSE_AFTER;
}
