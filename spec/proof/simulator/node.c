#include "node.h"

#include "base/memory.h"
#include "chance.h"
#include "engine/partition/instance.h"
#include "files.h"
#include "observer.h"
#include "refusal.h"
#include "run/host/host_parts.h"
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

/* Jobs that a worker cannot release look like those of a crashed one. */
static void note_release_of_jobs(int64_t began)
{
    if (began < refusal_end())
        observer_record("INSERT INTO faults VALUES ('release')");
}

static int64_t current_deployment(void)
{
    return observer_number("SELECT max(number) FROM switches");
}

static void take_files(struct node *node, int release, bool arrive)
{
    node->files = release;
    node->since = arrive ? CANDIDATE_ARRIVES : 0;
    node->arriving_under = arrive ? current_deployment() : -1;
    node->arrived_under = arrive ? NODE_ARRIVING : -1;
    buffer_printf(&node->had, "%s ", files_digest(node->plan, release));
}

static void take_report(void *arg, const struct host_release_report *report)
{
    const struct node_worker *worker = arg;
    struct node *node = worker->node;

    note_release_of_jobs(task_now());
    if (report->refusal != NULL && worker->host == NULL)
        trace_count("refused start");
    if (worker->files != node->files || node->since != CANDIDATE_ARRIVES)
        return;
    node->since = report->since;
    if (report->since != CANDIDATE_ARRIVES)
        node->arrived_under = current_deployment();
}

static void end_reload(struct node_worker *worker, const struct diag *error)
{
    struct node *node = worker->node;

    trace_count(error->status == STATUS_OK ? "reload" : "refused reload");
    trace_log("the reload of release %d has ended: %s", worker->reloads,
              error->status == STATUS_OK ? "ok" : error->message);
    if (error->status == STATUS_OK) {
        take_files(node, worker->reloads, false);
        worker->files = worker->reloads;
    }
    node->reloads = node->disk != worker->reloads;
    worker->reloads = 0;
}

static void reload(struct node_worker *worker, struct host *host)
{
    const struct node *node = worker->node;
    const struct host_release_outcome *outcome;
    struct script *script;
    struct diag diag;

    if (worker->reloads != 0) {
        if ((outcome = host_release_take_outcome(host)) != NULL)
            end_reload(worker, &outcome->error);
        return;
    }
    worker->reloads = node->disk;
    if (application_script(host->app, files_bundle(node->plan, node->disk),
                           &script, &diag) == STATUS_OK)
        host_release_reload(host, script, node->accepts);
    else
        end_reload(worker, &diag);
}

static enum status follow_orders(void *arg, struct host *host,
                                 struct diag *diag)
{
    struct node_worker *worker = arg;
    const struct node *node = worker->node;

    (void)diag;
    if (worker->files != node->files) {
        worker->files = node->files;
        host_release_set_files(host, files_digest(node->plan, node->files),
                               files_bundle(node->plan, node->files),
                               node->since == CANDIDATE_ARRIVES);
    }
    if (node->reloads && worker == node->workers[0])
        reload(worker, host);
    return STATUS_OK;
}

/* A run until idle reports its refused files and halted consumers. */
static void run_host(struct node_worker *worker, struct host *host)
{
    struct node *node = worker->node;
    struct diag diag;
    int64_t ended;
    enum status status;

    memcpy(worker->process->instance, host->env.instance, UUID_TEXT_LEN);
    worker->process->starting = false;
    worker->host = host;
    node->started = true;
    trace_log("started with the files of release %d, and runs release %d",
              worker->files, node_running_release(worker));
    status = node->until_idle
                 ? host_run_until_idle(host, &node->stop, NULL, NULL, &diag)
                 : host_run(host, &node->stop, &diag);
    if (status != STATUS_OK && (node->until_idle || refusal_explains(&diag)))
        trace_log("the host ended: %s", diag.message);
    else if (status != STATUS_OK && status != STATUS_STOPPED)
        trace_fail("a running host ended: %s", diag.message);
    worker->host = NULL;
    ended = task_now();
    if (host_close(host, &diag) != STATUS_OK)
        trace_log("the stop failed: %s", diag.message);
    note_release_of_jobs(ended);
}

static void run_worker(void *arg)
{
    struct node_worker *worker = arg;
    struct node *node = worker->node;
    const bool supervised = node->nworkers > 0, joins = node->started;
    struct application app;
    struct start start = {.stop = &node->stop,
                          .wait = wait_for_work,
                          .wait_arg = worker,
                          .until_idle = node->until_idle,
                          .insists = node->until_idle,
                          .host_id = supervised ? node->id : NULL,
                          .since = node->since};
    const struct host_options options = {
        .instance_id = supervised ? worker->instance : NULL,
        .slot = supervised ? &worker->slot : NULL,
        .supervised = supervised,
        .replaces = joins,
        .joins = joins,
        .reports = take_report,
        .reports_arg = worker,
        .wait = wait_for_work,
        .wait_arg = worker,
        .between = follow_orders,
        .between_arg = worker,
    };
    struct host *host;
    struct diag diag;
    enum status status;

    worker->files = node->files;
    status = start_application(
        &start, node->settings,
        APPLICATION_DATABASE | APPLICATION_SCRIPTS |
            (joins ? APPLICATION_HOST : APPLICATION_TABLES),
        files_bundle(node->plan, worker->files), &app, &diag);
    if (status == STATUS_OK) {
        start.had = node->had.data;
        status = start_host(&start, &app, &options, &host, &diag);
        if (status == STATUS_OK)
            run_host(worker, host);
        application_close(&app);
    }
    if (status == STATUS_OK || status == STATUS_STOPPED)
        return;
    if (!backoff_helps(status) && !refusal_explains(&diag) &&
        !(status == STATUS_REFUSED && node->until_idle))
        trace_fail("a host did not start: %s", diag.message);
    trace_log("the start failed: %s", diag.message);
    task_sleep(CLOCK_SECOND); /* stands in for the backoff before a restart */
}

void node_spawn_worker(struct node *node, int index)
{
    struct node_worker *worker = mem_alloc(sizeof(*worker));

    if (!node->started)
        take_files(node, node->files, true);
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

int node_running_release(const struct node_worker *worker)
{
    if (worker == NULL || worker->host == NULL || host_stands_by(worker->host))
        return 0;
    return files_release_of(script_version(worker->host->app->script));
}

/* --- the service manager -------------------------------------------------- */

static struct process *start_process(struct node *node)
{
    node->runs = true;
    node->stop = false;
    node->started = node->reloads = false;
    node->files = node->disk;
    node->settings = plan_settings(node->plan, node->disk);
    buffer_clear(&node->had);
    if (node->nworkers == 0) {
        node_spawn_worker(node, 0);
        node->listener = node->workers[0]->task;
        return node->workers[0]->process;
    }
    instance_new_id(&(struct uuid_source){.left = 0}, node->id);
    node->supervisor = task_new_process("supervisor", true);
    node->listener = task_spawn(node->supervisor, supervision_run, node);
    return node->supervisor;
}

static void run_process(struct node *node)
{
    const struct process *process = start_process(node);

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

static void manage(void *arg)
{
    struct node *node = arg;

    for (;;) {
        task_sleep(chance_below(500 * MILLISECOND));
        if (!node->off)
            run_process(node);
    }
}

void node_start(struct node *node, const struct plan *plan, int nworkers)
{
    *node = (struct node){.plan = plan, .nworkers = nworkers, .disk = 1};
    (void)task_spawn(task_new_process("manager", false), manage, node);
}

void node_run_until_idle(const struct plan *plan, int release)
{
    struct node *node = mem_alloc(sizeof(*node));

    trace_count("run until idle");
    *node = (struct node){.plan = plan, .disk = release, .until_idle = true};
    run_process(node);
}

bool node_is_ready(const struct node *node)
{
    for (int i = 0; i == 0 || i < node->nworkers; i++) {
        const struct node_worker *worker = node->workers[i];

        if (worker == NULL || worker->host == NULL || worker->process->killed ||
            worker->files != node->files)
            return false;
    }
    return !node->stop && !node->reloads &&
           (node->nworkers == 0 || !node->supervisor->killed);
}

void node_restart(struct node *node)
{
    trace_count("restart");
    node->stop = true;
}

void node_reload(struct node *node, int release, bool accept)
{
    node->disk = release;
    node->reloads = true;
    node->accepts = accept;
}

void node_link(struct node *node, int release)
{
    trace_count("link");
    node->disk = release;
    if (release != node->files)
        take_files(node, release, true);
}
