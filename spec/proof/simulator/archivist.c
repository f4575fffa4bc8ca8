#include "archivist.h"

#include "app/command/append_batch.h"
#include "app/deploy/apply/closing_prepare.h"
#include "app/ops/ops.h"
#include "awkward.h"
#include "base/backoff.h"
#include "chance.h"
#include "draft.h"
#include "front/features.h"
#include "observer.h"
#include "refusal.h"
#include "task.h"
#include "trace.h"

#include <limits.h>
#include <sys/file.h>
#include <unistd.h>

#define PROCESSES    2
#define SALES_MOST   4
#define FIRST_NUMBER 1000000 /* above those of the client */

/* A killed coroutine would keep its lock. Without locks, two runs can also meet
 * as if they were on two machines. */
int flock(int fd, int operation)
{
    (void)fd, (void)operation;
    return 0;
}

struct archivist {
    struct archivists *all;
    struct application app;
};

static enum status call(struct archivist *a, const char *op,
                        const char *const *args, struct diag *diag)
{
    const struct op_context context = {.app = &a->app};
    struct op_call call;
    enum status status = db_reopen(a->app.db, diag);

    op_begin(&call, features_op_find(op));
    for (int i = 0; args[i] != NULL; i += 2)
        if (op_set(&call, args[i], text_of(args[i + 1]), diag) != STATUS_OK)
            trace_fail("%s: %s", op, diag->message);
    if (status == STATUS_OK)
        status = op_run(&call, &context, diag);
    trace_log("OPERATION %s %s: %s", op, args[0],
              status == STATUS_OK ? call.json.data : diag->message);
    if (status == STATUS_OK && strcmp(op, "archive.run") == 0 &&
        strstr(call.json.data, "\"changed\":true") != NULL)
        trace_count(strcmp(args[0], "restore") == 0 ? "restore" : "archive");
    op_end(&call);
    if (status != STATUS_OK && !backoff_helps(status) &&
        status != STATUS_REFUSED && status != STATUS_BUSY &&
        status != STATUS_USAGE && status != STATUS_FAILED &&
        !refusal_explains(diag))
        trace_fail("%s failed: %s", op, diag->message);
    return status;
}

static const char *path_of(const struct archivists *all, int file,
                           char path[PATH_MAX])
{
    (void)snprintf(path, PATH_MAX, "%s.%d.archive", all->plan->database, file);
    return path;
}

static void sell(struct archivist *a)
{
    struct archivists *all = a->all;
    struct append_event events[SALES_MOST + 1];
    struct append_result results[SALES_MOST + 1];
    struct append_batch batch = {.events = events, .results = results};
    const int sales = 1 + chance_below(SALES_MOST);
    const bool closes = !chance_one_in(3);
    char till[16];
    struct diag diag;
    size_t bad;

    (void)snprintf(till, sizeof(till), "t%d", all->tills - chance_below(2));
    all->tills += closes;
    for (int i = 0; i < sales + closes; i++) {
        struct draft draft = draft_begin(FIRST_NUMBER + all->numbers++,
                                         i < sales ? "Sold" : MESSAGE_CLOSED,
                                         awkward_key(till, AWKWARD_KEY_CHARS));

        draft_add_awkward(&draft.payload);
        draft_add_awkward(&draft.metadata);
        draft_finish(&draft);
        events[batch.count++] = draft_event_of(&draft, "till");
    }
    if (db_reopen(a->app.db, &diag) == STATUS_OK &&
        closing_prepare(&a->app, a->app.script, &diag) == STATUS_OK)
        (void)!append_batch_write(&batch, &a->app, &bad, &diag);
}

static enum status archive(struct archivist *a, int file, const char *age,
                           struct diag *diag)
{
    char path[PATH_MAX];

    return call(a, "archive.run",
                (const char *[]){"to", path_of(a->all, file, path),
                                 "closed_before", age, NULL},
                diag);
}

static enum status restore(struct archivist *a, int file, struct diag *diag)
{
    char path[PATH_MAX];

    if (access(path_of(a->all, file, path), F_OK) != 0)
        return STATUS_OK;
    return call(a, "archive.run", (const char *[]){"restore", path, NULL},
                diag);
}

static void act(struct archivist *a)
{
    static const char *const rebuilds[][7] = {
        {"consumer", "tills", "in_place", "true", NULL},
        {"consumer", "tills", "restart", "true", "in_place", "true", NULL},
        {"consumer", "tills", "side_by_side", "true", NULL},
        {"consumer", "tills", "finish", "true", NULL},
        {"consumer", "tills", "finish", "true", NULL},
    };
    struct archivists *all = a->all;
    const int choice = chance_below(16);
    struct diag diag;

    if (choice < 6)
        sell(a);
    else if (choice < 12)
        (void)archive(a, chance_one_in(3) ? all->files : ++all->files, "1ms",
                      &diag);
    else if (choice < 14)
        (void)restore(a, all->files - chance_below(all->files + 1), &diag);
    else
        (void)call(a, "consumers.rebuild", rebuilds[chance_below(5)], &diag);
    observer_require("always: ");
}

/* The last call removes the record of a file that was never finished. */
static void restore_all(struct archivist *a)
{
    struct diag diag;
    bool done = false;

    while (!done) {
        task_sleep(200 * MILLISECOND);
        (void)call(
            a, "consumers.rebuild",
            (const char *[]){"consumer", "tills", "finish", "true", NULL},
            &diag);
        done = true;
        for (int file = 0; file <= a->all->files; file++)
            done &= restore(a, file, &diag) == STATUS_OK ||
                    strstr(diag.message, "is not recorded") != NULL;
        done &= archive(a, a->all->files + 1, "1d", &diag) == STATUS_OK;
    }
}

static void live(void *arg)
{
    struct archivist a = {.all = arg};
    struct diag diag;

    if (application_open(plan_settings(a.all->plan, 1),
                         APPLICATION_DATABASE | APPLICATION_SCRIPTS, &a.app,
                         &diag) != STATUS_OK)
        return;
    while (!a.all->calm) {
        task_sleep(chance_below(300 * MILLISECOND));
        act(&a);
    }
    if (a.all->running == 0) {
        restore_all(&a);
        a.all->done = true;
    }
    application_close(&a.app);
}

static void await_life(struct archivists *all)
{
    struct process *process = task_new_process("archivist", true);

    (void)task_spawn(process, live, all);
    while (process->tasks > 0)
        task_sleep(20 * MILLISECOND);
}

static void manage(void *arg)
{
    struct archivists *all = arg;

    while (!all->calm)
        await_life(all);
    if (--all->running == 0)
        while (!all->done)
            await_life(all);
}

void archivist_start(struct archivists *all, const struct plan *plan)
{
    *all = (struct archivists){.plan = plan,
                               .tills = 1,
                               .running = PROCESSES,
                               .done = (plan->parts & PLAN_ARCHIVES) == 0};
    for (int i = 0; !all->done && i < PROCESSES; i++)
        (void)task_spawn(task_new_process("manager", false), manage, all);
}
