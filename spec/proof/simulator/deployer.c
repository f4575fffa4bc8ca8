#include "deployer.h"

#include "app/deploy/apply/rollout.h"
#include "app/release_load.h"
#include "base/backoff.h"
#include "base/memory.h"
#include "files.h"
#include "observer.h"
#include "refusal.h"
#include "trace.h"

struct order {
    const struct plan *plan;
    int release;
    enum release_origin origin;
};

static enum status roll_out(const struct order *order, struct application *app,
                            struct diag *diag)
{
    const volatile sig_atomic_t stop = 0;
    const char *digest = files_digest(order->plan, order->release);
    struct rollout rollout = {.deployment = {.app = app,
                                             .script = app->script,
                                             .origin = order->origin,
                                             .accepts = RELEASE_ACCEPTS_ALL},
                              .replaces = ROLLOUT_ANY};
    struct deployment *d = &rollout.deployment;
    enum status status = d->script != NULL
                             ? STATUS_OK
                             : release_load(app, digest, "", &d->script, diag);

    if (status == STATUS_OK)
        status = rollout_run(&rollout, &stop, diag);
    if (status == STATUS_OK &&
        !observer_finds("SELECT 1 FROM switches WHERE number = %lld AND "
                        "release = %d AND chosen UNION SELECT 1 FROM failovers",
                        (long long)d->current.number, order->release))
        trace_fail("release %d was reported as deployed", order->release);
    rollout_close(&rollout);
    if (d->script != app->script)
        script_close(d->script);
    return status;
}

static void run(void *arg)
{
    const struct order *order = arg;
    const char *name = release_origin_word(order->origin);
    struct application app;
    struct diag diag;
    enum status status = application_open(
        plan_settings(order->plan, PLAN_RELEASES),
        APPLICATION_DATABASE | APPLICATION_HOST, &app, &diag);

    trace_log("%s of release %d", name, order->release);
    if (status == STATUS_OK) {
        if (order->origin == RELEASE_BY_DEPLOY)
            status = application_script(
                &app, files_bundle(order->plan, order->release), &app.script,
                &diag);
        if (status == STATUS_OK)
            status = roll_out(order, &app, &diag);
        application_close(&app);
    }
    trace_log("%s has ended: %s", name,
              status == STATUS_OK ? "ok" : diag.message);
    if (status == STATUS_OK)
        trace_count(name);
    else if (status == STATUS_REFUSED)
        trace_count("refused subcommand");
    else if (!backoff_helps(status) && !refusal_explains(&diag))
        trace_fail("%s failed: %s", name, diag.message);
}

const struct process *deployer_start(const struct plan *plan, int release,
                                     enum release_origin origin)
{
    struct order *order = mem_alloc(sizeof(*order));
    struct process *process = task_new_process("deployer", true);

    *order = (struct order){plan, release, origin};
    process->starting = true;
    (void)task_spawn(process, run, order);
    return process;
}

void deployer_insist(const struct plan *plan, int release)
{
    while (!observer_finds(
        "SELECT 1 FROM current WHERE release = %d AND chosen", release)) {
        const struct process *process = deployer_start(plan, release,
                                                       RELEASE_BY_DEPLOY);

        while (process->tasks > 0)
            task_sleep(CLOCK_SECOND / 2);
    }
}
