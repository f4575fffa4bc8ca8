#include "node.h"

#include "base/memory.h"
#include "chance.h"
#include "engine/partition/instance.h"
#include "observer.h"
#include "refusal.h"
#include "run/host/host_parts.h"
#include "run/host/reload.h"
#include "run/host/start.h"
#include "supervision.h"
#include "trace.h"

/* --- a worker, as in run/worker/worker.c ---------------------------------- */

static bool wait_for_work(void *arg, int64_t us)
{
    struct node_worker *worker = arg;
    bool woken = task_wait(us);

    if (worker->host != NULL && worker->moved != 0)
        host_marks_moved(worker->host, worker->moved);
    worker->moved = 0;
    return woken;
}

static struct text bundle_of(const struct plan *plan, int release)
{
    static struct buffer bundles[PLAN_RELEASES + 1];
    struct application app;
    struct diag diag;

    if (bundles[release].len == 0) {
        if (application_load(plan_settings(plan, release), APPLICATION_SCRIPTS,
                             TEXT_NONE, &app, &diag) != STATUS_OK)
            trace_fail("%s", diag.message);
        script_bundle(app.script, &bundles[release]);
        application_close(&app);
    }
    return buffer_text(&bundles[release]);
}

/* Jobs that a worker cannot release look like those of a crashed one. */
static void note_release_of_jobs(int64_t began)
{
    if (began < refusal_end())
        observer_record("INSERT INTO faults VALUES ('release')");
}

/* Whether another host has run later scripts all the time since `since`. */
static bool is_overtaken(const struct node_worker *worker, int64_t since)
{
    for (int i = 0; i < worker->node->plan->nodes; i++) {
        const struct node *other = &worker->node->all[i];

        if (other != worker->node && node_is_ready(other) &&
            other->release > worker->release &&
            other->workers[0]->ready_at < since)
            return true;
    }
    return false;
}

/* Only a start of the first release can undo the added event type. */
static void note_rollback(const struct node_worker *worker, int64_t began)
{
    if ((worker->node->plan->parts & PLAN_CHANGES) == 0 ||
        worker->release != 1 || !observer_finds("SELECT 1 FROM temp.upgrades"))
        return;
    if (is_overtaken(worker, began))
        trace_count("restart beside a later release");
    else
        observer_record("INSERT INTO rollbacks DEFAULT VALUES");
}

struct life {
    struct node_worker *worker;
    struct application app;
};

static enum status switch_scripts(struct life *life, int release, bool checked,
                                  struct diag *diag)
{
    const struct node *node = life->worker->node;
    struct text instances[PLAN_WORKERS];
    struct reload_terms terms = {.accept = (node->plan->parts & PLAN_KEYS) != 0,
                                 .checked = checked,
                                 .instances = instances};
    struct script *script;
    enum status status = application_script(
        &life->app, bundle_of(node->plan, release), &script, diag);

    for (int i = 0; !checked && i < node->nworkers; i++) {
        if (node->workers[i] == NULL)
            continue;
        instances[terms.ninstances++] = text_of(node->workers[i]->instance);
        attempt_slot_set_reloading(&node->workers[i]->slot, true);
    }
    if (status != STATUS_OK)
        return status;
    life->worker->deploys = !checked;
    status = host_switch(life->worker->host, script, &terms, diag);
    life->worker->deploys = false;
    if (status != STATUS_OK)
        script_close(script);
    return status;
}

/* The first worker deploys the scripts, and the others follow it. */
static enum status reload(void *arg, struct host *host, struct diag *diag)
{
    struct life *life = arg;
    struct node_worker *worker = life->worker;
    struct node *node = worker->node;
    const int64_t began = task_now();
    bool first = worker == node->workers[0];
    int release = first ? node->release : node->deployed;
    enum status status;

    (void)host;
    if (release == worker->release || task_now() < worker->reload_at)
        return STATUS_OK;
    status = switch_scripts(life, release, !first, diag);
    note_release_of_jobs(began);
    if (backoff_helps(status))
        return status;
    if (status != STATUS_OK) {
        trace_count("refused reload");
        trace_log("the reload was refused: %s", diag->message);
        worker->reload_at = task_now() + CLOCK_SECOND;
        return STATUS_OK;
    }
    trace_count("reload");
    trace_log("reloaded release %d", release);
    worker->release = release;
    worker->ready_at = task_now();
    if (release == node->release)
        attempt_slot_set_reloading(&worker->slot, false);
    if (first)
        node->deployed = release;
    return STATUS_OK;
}

static void run_host(struct life *life, struct host *host)
{
    struct node_worker *worker = life->worker;
    struct node *node = worker->node;
    struct diag diag;
    int64_t ended;
    enum status status;

    trace_log("started release %d", worker->release);
    worker->process->starting = false;
    memcpy(worker->process->instance, host->env.instance, UUID_TEXT_LEN);
    worker->host = host;
    worker->ready_at = task_now();
    node->fallback = 0;
    if (node->deployed == 0)
        node->deployed = worker->release;
    status = host_run(host, &node->stop, &diag);
    if (status != STATUS_OK && refusal_explains(&diag))
        trace_log("the host ended: %s", diag.message);
    else if (status != STATUS_OK && status != STATUS_STOPPED)
        trace_fail("a running host ended: %s", diag.message);
    worker->host = NULL;
    ended = task_now();
    if (host_close(host, &diag) != STATUS_OK)
        trace_log("the stop failed: %s", diag.message);
    note_release_of_jobs(ended);
}

/* Scripts that have the former name of a projection cannot be deployed. */
static bool is_outdated(const struct node_worker *worker,
                        const struct diag *diag)
{
    return (worker->release == 1 &&
            (strstr(diag->message, "'ledger' was renamed") != NULL ||
             strstr(diag->message, "come from projection 'book'") != NULL)) ||
           (worker->release < 3 &&
            strstr(diag->message, "'billing' was renamed") != NULL);
}

static void run_worker(void *arg)
{
    struct node_worker *worker = arg;
    struct node *node = worker->node;
    const bool supervised = node->nworkers > 0, deployed = node->deployed != 0;
    struct life life = {.worker = worker};
    struct start start = {.stop = &node->stop,
                          .levels = node->levels,
                          .wait = wait_for_work,
                          .wait_arg = worker};
    const struct host_options options = {
        .instance_id = supervised ? worker->instance : NULL,
        .slot = supervised ? &worker->slot : NULL,
        .supervised = supervised,
        .replaces = deployed,
        .deployed = deployed,
        .wait = wait_for_work,
        .wait_arg = worker,
        .between = reload,
        .between_arg = &life,
    };
    struct host *host;
    struct diag diag;
    enum status status;

    worker->release = deployed              ? node->deployed
                      : node->fallback != 0 ? node->fallback
                                            : node->release;
    status = start_application(
        &start, plan_settings(node->plan, worker->release),
        APPLICATION_DATABASE | APPLICATION_SCRIPTS |
            (deployed ? APPLICATION_HOST : APPLICATION_TABLES),
        TEXT_NONE, &life.app, &diag);
    if (status == STATUS_OK) {
        const int64_t began = task_now();

        if (!deployed)
            note_rollback(worker, began);
        status = start_host(&start, &life.app, &options, &host, &diag);
        if (!deployed)
            note_rollback(worker, began);
        if (status == STATUS_OK)
            run_host(&life, host);
        application_close(&life.app);
    }
    if (status == STATUS_OK || status == STATUS_STOPPED)
        return;
    /* The remedy is to start the previous scripts, and to reload them. */
    if (strstr(diag.message, "has a new key function") != NULL) {
        trace_count("refused start");
        node->fallback = worker->release > 1 ? worker->release - 1
                                             : PLAN_RELEASES;
    } else if (strstr(diag.message, "let the deployed scripts") != NULL) {
        trace_count("refused move");
        node->fallback = worker->release - 1;
    } else if (is_outdated(worker, &diag)) {
        node->fallback = 0; /* another host has deployed the later scripts */
    } else if (!backoff_helps(status) && !refusal_explains(&diag))
        trace_fail("a host did not start: %s", diag.message);
    if ((node->plan->parts & PLAN_ROLLOUTS) != 0)
        node->fallback = 0; /* an orchestrator only tries again */
    trace_log("the start failed: %s", diag.message);
    task_sleep(CLOCK_SECOND); /* stands in for the backoff before a restart */
}

void node_spawn_worker(struct node *node, int index)
{
    struct node_worker *worker = mem_alloc(sizeof(*worker));

    worker->node = node;
    worker->process = task_new_process(node->nworkers > 0 ? "worker" : "host",
                                       true);
    worker->process->starting = true;
    worker->process->worker = worker;
    worker->task = task_spawn(worker->process, run_worker, worker);
    if (node->nworkers > 0)
        instance_new_id(&(struct uuid_source){.left = 0}, worker->instance);
    node->workers[index] = worker;
}

const char *node_declared_version(const struct node_worker *worker,
                                  const char *consumer)
{
    if (worker == NULL || worker->host == NULL)
        return NULL;
    /* Until a side-by-side switch, a projection runs on earlier scripts. */
    for (size_t i = 0; i < worker->host->nconsumers; i++) {
        const struct host_consumer *hosted = &worker->host->consumers[i];

        if (strcmp(hosted->declared.declaration->name, consumer) == 0)
            return hosted->declared.declaration->version;
    }
    return NULL;
}

/* --- the service manager -------------------------------------------------- */

static struct process *start_process(struct node *node)
{
    if (node->nworkers == 0) {
        node_spawn_worker(node, 0);
        node->listener = node->workers[0]->task;
        return node->workers[0]->process;
    }
    node->supervisor = task_new_process("supervisor", true);
    node->listener = task_spawn(node->supervisor, supervision_run, node);
    return node->supervisor;
}

static void manage(void *arg)
{
    struct node *node = arg;

    for (;;) {
        const struct process *process;

        task_sleep(chance_below(500 * MILLISECOND));
        if (node->off)
            continue;
        node->runs = true;
        node->stop = false;
        node->deployed = 0;
        process = start_process(node);
        while (process->tasks > 0)
            task_sleep(20 * MILLISECOND);
        /* Workers die with their supervisor. */
        for (int i = 0; i < PLAN_WORKERS; i++) {
            if (node->workers[i] != NULL)
                task_kill_process(node->workers[i]->process);
            node->workers[i] = NULL;
        }
        node->runs = false;
    }
}

void node_start(struct node *all, int index, const struct plan *plan)
{
    all[index] = (struct node){.plan = plan,
                               .all = all,
                               .nworkers = plan->workers[index],
                               .release = 1};
    (void)task_spawn(task_new_process("manager", false), manage, &all[index]);
}

void node_level(const struct node *all, const struct plan *plan)
{
    struct node *node = mem_alloc(sizeof(*node));

    trace_count("levelling run");
    *node = (struct node){
        .plan = plan, .all = all, .release = 1, .levels = true};
    node_spawn_worker(node, 0);
    task_sleep(2 * PLAN_LEASE_US);
    node->stop = true;
    while (node->workers[0]->process->tasks > 0)
        task_sleep(20 * MILLISECOND);
}

bool node_is_ready(const struct node *node)
{
    for (int i = 0; i == 0 || i < node->nworkers; i++) {
        const struct node_worker *worker = node->workers[i];

        if (worker == NULL || worker->host == NULL || worker->process->killed ||
            worker->release != node->release)
            return false;
    }
    return !node->stop && (node->nworkers == 0 || !node->supervisor->killed);
}

void node_restart(struct node *node)
{
    trace_count("restart");
    node->stop = true;
}
