#include "eraser.h"

#include "awkward.h"
#include "base/backoff.h"
#include "chance.h"
#include "feature/erasure/erasure.h"
#include "observer.h"
#include "refusal.h"
#include "trace.h"

#define PROCESSES 2
#define POLL_US   (10 * MILLISECOND)
#define RESUME_US (3 * CLOCK_SECOND / 2)

struct eraser {
    struct erasers *all;
    bool erasing;
};

/* scripts/simulate requires an erasure in each of these places. */
static void count_places(const struct erasure_entries *erased)
{
    static struct arena names;
    char name[64];

    for (size_t i = 0; i < erased->count; i++) {
        (void)snprintf(name, sizeof(name), "erased %s", erased->items[i].place);
        trace_count(arena_string(&names, text_of(name)));
    }
}

static void forget(struct application *app, const struct erasure_order *order)
{
    struct arena arena = ARENA_EMPTY;
    struct erasure_report report = {.arena = &arena};
    struct buffer json = BUFFER_EMPTY;
    struct diag diag;
    enum status status = db_reopen(app->db, &diag);

    trace_log("FORGET %s%s", order->subject, order->resume ? " --resume" : "");
    if (status == STATUS_OK)
        status = erasure_run(app, order, &report, 1, &(size_t){0}, &diag);
    if (status == STATUS_OK) {
        trace_count(order->resume ? "forget --resume" : "forget");
        count_places(&report.erased);
        result_add(&json, &erasure_report_type, &report);
    } else if (!backoff_helps(status) && !refusal_explains(&diag)) {
        trace_fail("forget failed: %s", diag.message);
    }
    trace_log("REPORT for %s: %s", order->subject,
              status == STATUS_OK ? json.data : diag.message);
    buffer_free(&json);
    arena_free(&arena);
    observer_require("always: an erased");
}

/* A request is missing after an obstacle, an early fault or a failover. */
static void attend(struct eraser *eraser, struct application *app, int person)
{
    static const char request[] = "SELECT 1 FROM moontide_erasures WHERE "
                                  "subject_value = %Q AND state LIKE %Q";
    int64_t *due = &eraser->all->due[person];
    const char *subject = eraser->all->people->ids[person];
    char tagged[sizeof("person=") + 4 * AWKWARD_KEY_CHARS];
    struct erasure_order order = {.subject = tagged, .waits = chance_one_in(2)};

    (void)snprintf(tagged, sizeof(tagged), "person=%s", subject);
    *due = task_now() + RESUME_US;
    if (observer_finds(request, subject, "done"))
        return;
    order.resume = observer_finds(request, subject, "%") && !chance_one_in(4);
    /* The other process then runs the same request. */
    if (chance_one_in(4))
        *due = task_now() + chance_below(100 * MILLISECOND);
    eraser->erasing = true;
    forget(app, &order);
    eraser->erasing = false;
}

/* Only a fault ends the process. */
static void live(void *arg)
{
    struct eraser *eraser = arg;
    const struct people *people = eraser->all->people;
    struct application app;
    struct diag diag;

    if (application_open(plan_settings(people->plan, 1),
                         APPLICATION_ROWS | APPLICATION_SCRIPTS, &app,
                         &diag) != STATUS_OK)
        return;
    for (;; task_sleep(POLL_US))
        for (int person = people->left - 1; person >= 0; person--)
            if (eraser->all->due[person] <= task_now())
                attend(eraser, &app, person);
}

static void manage(void *all)
{
    for (;;) {
        struct eraser eraser = {.all = all};
        struct process *process = task_new_process("eraser", true);

        process->erases = true;
        (void)task_spawn(process, live, &eraser);
        while (process->tasks > 0)
            task_sleep(200 * MILLISECOND);
        if (eraser.erasing)
            trace_count("killed forget");
    }
}

void eraser_start(struct erasers *all, const struct people *people)
{
    const bool needed = (people->plan->parts & PLAN_PEOPLE) != 0;

    *all = (struct erasers){.people = people};
    for (int i = 0; needed && i < PROCESSES; i++)
        (void)task_spawn(task_new_process("manager", false), manage, all);
}
