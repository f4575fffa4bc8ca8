/*
 * The simulator makes one run: a phase with faults, then a calm phase in which
 * all work must end. scripts/simulate calls it; see docs/internals/proof.md.
 *
 *   simulator FOLDER DATABASE SEED [CALL FAULT]
 */
#include "archivist.h"
#include "awkward.h"
#include "chance.h"
#include "client.h"
#include "database.h"
#include "eraser.h"
#include "observer.h"
#include "operator.h"
#include "refusal.h"
#include "storage.h"
#include "trace.h"

#include <stdlib.h>

/* The longest time from the last fault to the end of all work. */
#define PROGRESS_US (30 * CLOCK_SECOND)
#define CHECK_US    (CLOCK_SECOND / 2)

struct run {
    struct plan plan;
    struct node nodes[PLAN_NODES];
    struct client client;
    struct operator_state operator_state;
    struct archivists archivists;
    struct people people;
    struct erasers erasers;
    struct buffer why; /* the last broken rule */
};

/* The client reconnects first, then the workers, and then their supervisor. */
static void delay_reconnect(const struct node *node)
{
    for (int i = 0; i < PLAN_WORKERS; i++)
        if (node->workers[i] != NULL)
            task_freeze_process(node->workers[i]->process, 20 * MILLISECOND);
    if (node->supervisor != NULL)
        task_freeze_process(node->supervisor, chance_below(CLOCK_SECOND / 2));
}

/* The database goes back to an earlier copy, while all processes keep their
 * memory. New events then reuse the lost positions. */
static void fail_over(struct run *run, int64_t lag_us)
{
    trace_log("COPY of the database");
    observer_copy();
    task_signal(run->client.task);
    task_sleep(lag_us / 2);
    task_signal(run->client.task);
    task_sleep(lag_us / 2);
    observer_require("always: ");
    database_stop(run->plan.pooled);
    observer_restore();
    observer_record("INSERT INTO failovers DEFAULT VALUES");
    trace_count("failover");
    trace_log("FAILOVER to the copy");
    task_sleep(chance_below(20 * MILLISECOND));
    database_start();
    for (int i = 0; i < run->plan.nodes; i++)
        if (run->plan.late || chance_one_in(2))
            delay_reconnect(&run->nodes[i]);
    /* The first events can meet an outdated mark, which skips later ones. */
    task_signal(run->client.task);
    task_sleep(chance_below(500 * MILLISECOND));
    task_signal(run->client.task);
}

static void inject_faults(struct run *run)
{
    const struct plan *plan = &run->plan;
    const int64_t end = task_now() + plan->duration_us;

    fault_follow(plan->faults);
    for (int i = 0; i < plan->failovers; i++) {
        int64_t share = plan->duration_us / plan->failovers / 2;

        task_sleep(chance_below(share));
        fail_over(run, chance_below(share));
    }
    task_sleep(end - task_now());
    /* Each round of rollouts has a time limit of its own. */
    while (run->operator_state.rolls_out)
        task_sleep(CHECK_US);
    fault_follow((struct fault_plan){.odds = 0});
    task_sleep(refusal_end() - task_now());
    trace_log("CALM");
    observer_require("always: ");
}

static bool is_finished(struct run *run)
{
    bool ready = run->client.stopped && run->operator_state.done &&
                 run->archivists.done && run->people.done;

    for (int i = 0; i < run->plan.nodes; i++)
        ready &= node_is_ready(&run->nodes[i]);
    buffer_clear(&run->why);
    buffer_printf(&run->why, "a host, the client or the operator still waits");
    if (ready)
        observer_expect_tables();
    return ready && observer_check("finally: ", &run->why);
}

static void await_end(struct run *run)
{
    const int64_t deadline = task_now() + PROGRESS_US;

    run->client.stop = run->operator_state.calm = run->archivists.calm = true;
    while (!is_finished(run)) {
        if (task_now() > deadline) {
            observer_require("always: ");
            trace_fail("the work did not end: %s", run->why.data);
        }
        task_sleep(CHECK_US);
    }
}

static void direct(void *arg)
{
    struct run *run = arg;
    const struct plan *plan = &run->plan;

    trace_log("PLAN %d nodes with %d, %d and %d workers, batch %d, %d "
              "partitions%s%s%s",
              plan->nodes, plan->workers[0], plan->workers[1], plan->workers[2],
              plan->batch, plan->partitions, plan->pooled ? ", a pooler" : "",
              plan->parts & PLAN_SAGAS ? ", sagas" : "",
              plan->parts & PLAN_EXTRAS ? ", extras"
              : plan->parts & PLAN_KEYS ? ", keys"
                                        : "");
    client_start(&run->client, plan, run->nodes);
    observer_open(plan);
    people_start(&run->people, plan, run->nodes);
    for (int i = 0; i < plan->nodes; i++)
        node_start(&run->nodes[i], plan, plan->workers[i]);
    operator_start(&run->operator_state, plan, run->nodes);
    archivist_start(&run->archivists, plan);
    eraser_start(&run->erasers, &run->people);
    inject_faults(run);
    await_end(run);
    /* A frozen process must get its chance to repeat the work of others. */
    task_sleep(task_last_thaw() + CHECK_US - task_now());
    await_end(run);
    observer_require("always: ");
    observer_require("afterwards: ");
    observer_mix();
    trace_pass();
}

int main(int argc, char **argv)
{
    static struct run run;
    uint64_t seed;

    if (argc != 4 && argc != 6) {
        (void)fputs("use scripts/simulate to run this program\n", stderr);
        return 2;
    }
    run.plan = (struct plan){.folder = argv[1], .database = argv[2]};
    seed = strtoull(argv[3], NULL, 10);
    chance_seed(seed);
    if (argc == 6)
        plan_short(&run.plan, (int)strtol(argv[4], NULL, 10),
                   fault_named(argv[5]));
    else
        plan_draw(&run.plan, seed);
    /* Each fault of the short run meets another text. */
    chance_seed_text(seed + ((uint64_t)run.plan.faults.call << 20));
    trace_open();
    awkward_open(&run.plan);
    storage_open();
    database_open();
    (void)task_spawn(task_new_process("director", false), direct, &run);
    task_schedule(database_end_task);
}
