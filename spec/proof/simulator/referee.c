/*
 * A host acts on what it saw a moment ago, and it needs time to notice a
 * change. The prohibitions therefore count only undisturbed time, and have a
 * margin.
 */
#include "referee.h"

#include "observer.h"
#include "refusal.h"
#include "trace.h"

#define WATCH_US (50 * MILLISECOND)
/* Every other host has seen a host that has been present for this long. */
#define SEEN_US (3 * PLAN_LEASE_US / 2)
/* The heartbeats of all hosts have resumed after this much undisturbed time. */
#define RECOVERED_US (3 * PLAN_LEASE_US)
/* An outage shows only when heartbeats have expired. */
#define UNNOTICED_US (3 * PLAN_LEASE_US / 2)

static struct {
    const struct plan *plan;
    const struct node *nodes;
    int64_t calm_us; /* since the last outage or freeze */
    int64_t about;   /* the deployment that `absent_us` concerns */
    struct watch {
        int files;          /* 0 while the host is not present */
        int64_t present_us; /* with those files */
        int64_t absent_us;  /* for which it could miss the release's hosts */
    } watches[PLAN_NODES];
} referee;

struct current {
    int64_t number;
    int release;
    bool chosen, by_start;
};

static struct current read_current(void)
{
    return (struct current){
        .number = observer_number("SELECT number FROM current"),
        .release = (int)observer_number("SELECT release FROM current"),
        .chosen = observer_finds("SELECT 1 FROM current WHERE chosen"),
        .by_start = observer_finds(
            "SELECT 1 FROM current WHERE origin = 'start'")};
}

/* 0 if the release was never deployed. */
static int64_t first_deployment(int release)
{
    return observer_number(
        "SELECT min(number) FROM switches WHERE release = %d", release);
}

static bool is_earlier(int release, int other)
{
    const int64_t first = first_deployment(release);

    return first > 0 && first < first_deployment(other);
}

/* The release to which a host goes back: its files, unless an operator has
 * chosen a release since their last deployment, and only starts have followed.
 */
static int target_of(int files, struct current current)
{
    const int choice = (int)observer_number(
        "SELECT release * chosen FROM switches WHERE origin <> 'start' AND "
        "number > "
        "(SELECT ifnull(max(number), 0) FROM switches WHERE release = %d) "
        "ORDER BY number DESC LIMIT 1",
        files);

    return choice > 0 && !is_earlier(current.release, choice) ? choice : files;
}

static bool can_run(const struct node *node, int release)
{
    return !node->plan->lacks_broker || release < PLAN_RELEASES ||
           node->settings == plan_settings(node->plan, PLAN_RELEASES);
}

static bool is_frozen(const struct process *process)
{
    return process->frozen_until > task_now();
}

static int count_frozen(const struct node *node)
{
    int count = 0;

    for (int i = 0; i < PLAN_WORKERS; i++)
        count += node->workers[i] != NULL &&
                 is_frozen(node->workers[i]->process);
    return count;
}

/* A host stays present while its supervisor replaces a worker. */
static bool is_present(const struct node *node)
{
    if (!node->runs || !node->started || node->stop || count_frozen(node) > 0)
        return false;
    return node->nworkers == 0
               ? node_is_ready(node) || node->reloads
               : !node->supervisor->killed && !is_frozen(node->supervisor);
}

/* Whether every other host has seen this one with the release's files. */
static bool is_seen(int index, int release)
{
    const struct watch *watch = &referee.watches[index];

    return watch->files == release && watch->present_us >= SEEN_US &&
           referee.nodes[index].files == release;
}

static bool is_seen_on_other(const struct node *node, int release)
{
    for (int i = 0; i < referee.plan->nodes; i++)
        if (&referee.nodes[i] != node && is_seen(i, release))
            return true;
    return false;
}

static void watch_once(void)
{
    const bool outage = task_now() < refusal_end();
    const bool calm = !outage && task_last_thaw() <= task_now();
    const int64_t number = observer_number("SELECT number FROM current");
    const int release = (int)observer_number("SELECT release FROM current");

    referee.calm_us = calm ? referee.calm_us + WATCH_US : 0;
    for (int i = 0; i < referee.plan->nodes; i++) {
        const struct node *node = &referee.nodes[i];
        struct watch *watch = &referee.watches[i];
        const int files = is_present(node) ? node->files : 0;

        watch->present_us = files == watch->files
                                ? watch->present_us + calm * WATCH_US
                                : 0;
        watch->files = files;
        if (number != referee.about || is_seen_on_other(node, release))
            watch->absent_us = 0;
        else if (!outage && (count_frozen(node) == 0 ||
                             count_frozen(node) < node->nworkers))
            watch->absent_us += WATCH_US;
    }
    referee.about = number;
}

static void watch(void *arg)
{
    (void)arg;
    for (;; task_sleep(WATCH_US))
        watch_once();
}

void referee_start(const struct plan *plan, const struct node *nodes)
{
    referee.plan = plan;
    referee.nodes = nodes;
    (void)task_spawn(task_new_process("referee", false), watch, NULL);
}

static const char *judge_reload(const struct node *node, int release,
                                struct current current)
{
    if (current.chosen && first_deployment(release) > 0)
        return "a reload without --accept replaces a chosen release";
    if (is_earlier(release, current.release) &&
        is_seen_on_other(node, current.release) &&
        referee.calm_us >= RECOVERED_US)
        return "a reload without --accept rolls back beside a newer host";
    return NULL;
}

static const char *judge_standby(struct current current)
{
    for (int i = 0; i < referee.plan->nodes; i++)
        if (referee.watches[i].files != 0 &&
            is_seen(i, referee.watches[i].files) &&
            can_run(&referee.nodes[i], current.release))
            return "a host that stands by deploys beside one that runs";
    trace_count("replaced unrunnable release");
    return NULL;
}

static const char *judge_withdrawal(const struct node *node, int release,
                                    struct current current)
{
    if (!current.by_start || !is_earlier(release, current.release))
        return "a host deploys files that it had before the current release";
    if (referee.watches[node - referee.nodes].absent_us <
        PLAN_ABANDON_US - UNNOTICED_US)
        return "a release is abandoned before deploy.abandon_after";
    for (int other = 1; other <= PLAN_RELEASES; other++)
        if (is_earlier(release, target_of(other, current)) &&
            is_earlier(target_of(other, current), current.release) &&
            is_seen_on_other(node, other) && referee.calm_us >= RECOVERED_US)
            return "a host goes back further than another one would";
    trace_count("withdrawn canary");
    return NULL;
}

static const char *judge_start(const struct node *node, int release,
                               struct current current)
{
    const bool arrived = node->arrived_under >= current.number;
    /* A start cannot know that an outage has just silenced the other hosts. */
    const bool sees = node->started || referee.calm_us >= RECOVERED_US;

    for (int other = 1; node->until_idle && other <= PLAN_RELEASES; other++)
        if (other != release && is_seen_on_other(node, other) &&
            referee.calm_us >= RECOVERED_US)
            return "a run until idle deploys beside a live host";
    if (arrived && first_deployment(release) == 0)
        return NULL;
    if (current.chosen)
        return "a host replaces a chosen release";
    if (is_seen_on_other(node, current.release) && sees)
        return "a host rolls back while another has the current files";
    if (arrived) {
        trace_count("rollback by a start");
        return NULL;
    }
    return can_run(node, current.release)
               ? judge_withdrawal(node, release, current)
               : judge_standby(current);
}

void referee_judge_offer(int release, const char *origin, bool accepts)
{
    const struct node_worker *worker = task_process()->worker;
    const struct current current = read_current();
    const char *broken = NULL;

    trace_log("OFFER of release %d by %s", release, origin);
    /* A worker may not have heard of its host's new files yet. */
    if (referee.plan == NULL || current.number == 0 || worker == NULL ||
        worker->files != worker->node->files)
        return;
    if (strcmp(origin, "reload") == 0)
        broken = accepts ? NULL : judge_reload(worker->node, release, current);
    else if (release != target_of(worker->files, current) &&
             !(release == worker->files && first_deployment(release) == 0))
        broken = "a host deploys neither its files nor the release that was "
                 "chosen over them";
    else
        broken = judge_start(worker->node, release, current);
    if (broken != NULL)
        trace_fail("%s (release %d for release %d)", broken, release,
                   current.release);
}

static bool any_has(int release)
{
    for (int i = 0; i < referee.plan->nodes; i++)
        if (referee.nodes[i].runs && referee.nodes[i].files == release)
            return true;
    return false;
}

bool referee_any_can_run(int release)
{
    for (int i = 0; i < referee.plan->nodes; i++)
        if (referee.nodes[i].runs && can_run(&referee.nodes[i], release))
            return true;
    return false;
}

static const char *owed_by(const struct node *node, struct current current)
{
    const bool arrived = node->arriving_under == current.number;
    const int target = target_of(node->files, current);

    if (!node_is_ready(node))
        return "a host is not ready";
    for (int i = 0; i == 0 || i < node->nworkers; i++)
        if (node_running_release(node->workers[i]) !=
            (can_run(node, current.release) ? current.release : 0))
            return "a worker does not run the current release";
    if (arrived && first_deployment(node->files) == 0)
        return "new files are not deployed";
    if (current.chosen || target == current.release || any_has(current.release))
        return NULL;
    if (arrived)
        return "the files of a start are not deployed";
    if (!referee_any_can_run(current.release))
        return "a release that no host can run stays current";
    if (current.by_start && is_earlier(target, current.release))
        return "a withdrawn canary stays current";
    return NULL;
}

const char *referee_awaits(void)
{
    const struct current current = read_current();
    const char *owed = NULL;

    for (int i = 0; owed == NULL && i < referee.plan->nodes; i++)
        if (!referee.nodes[i].off)
            owed = owed_by(&referee.nodes[i], current);
    return owed;
}
