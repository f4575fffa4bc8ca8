#include "operator.h"

#include "app/ops/ops.h"
#include "awkward.h"
#include "base/backoff.h"
#include "chance.h"
#include "deployer.h"
#include "front/features.h"
#include "observer.h"
#include "refusal.h"
#include "rollouts.h"
#include "trace.h"

#define COUNT(array) ((int)(sizeof(array) / sizeof(*(array))))

/* An operation and its arguments, as pairs of a name and a value. */
struct action {
    const char *op;
    const char *args[7];
    const char *undo; /* ends the action's effect, with the same arguments */
};

static const struct action actions[] = {
    {"consumers.pause", {"consumer", "lists"}, "consumers.resume"},
    {"consumers.pause", {"consumer", "journal"}, "consumers.resume"},
    {"consumers.pause", {"consumer", "relay"}, "consumers.resume"},
    {"consumers.pause", {"consumer", "order"}, "consumers.resume"},
    {"consumers.pause", {"consumer", "feed"}, "consumers.resume"},
    {"jobs.pause", {"listener", "work"}, "jobs.resume"},
    {"outbox.pause", {"publisher", "mail"}, "outbox.resume"},
    {"inbox.pause", {"inbox", "post"}, "inbox.resume"},
    {"consumers.rebuild", {"consumer", "lists", "in_place", "true"}, NULL},
    {"consumers.rebuild",
     {"consumer", "lists", "restart", "true", "in_place", "true"},
     NULL},
    {"consumers.rebuild", {"consumer", "lists", "key", "k1"}, NULL},
    {"consumers.rebuild", {"consumer", "lists", "side_by_side", "true"}, NULL},
    {"consumers.rebuild", {"consumer", "mirror", "in_place", "true"}, NULL},
    {"consumers.rebuild", {"consumer", "journal", "in_place", "true"}, NULL},
    {"consumers.rebuild", {"consumer", "tally"}, NULL},
    {"consumers.rebuild", {"consumer", "tally", "side_by_side", "true"}, NULL},
    {"dead-letters.retry", {"all", "true"}, NULL},
    {"jobs.retry", {"all", "true"}, NULL},
    /* The last PEOPLE_ACTIONS delay an erasure, or are its obstacles. */
    {"consumers.pause", {"consumer", "people"}, "consumers.resume"},
    {"consumers.pause", {"consumer", "profiles"}, "consumers.resume"},
    {"consumers.pause", {"consumer", "cards"}, "consumers.resume"},
    {"consumers.pause", {"consumer", "welcome"}, "consumers.resume"},
    {"jobs.pause", {"listener", "caller"}, "jobs.resume"},
    {"outbox.pause", {"publisher", "greetings"}, "outbox.resume"},
    {"consumers.rebuild", {"consumer", "people", "in_place", "true"}, NULL},
    {"consumers.rebuild", {"consumer", "crowd", "in_place", "true"}, NULL},
    {"consumers.rebuild", {"consumer", "cards", "in_place", "true"}, NULL},
    {"dead-letters.retry", {"all", "true"}, NULL},
};

#define PEOPLE_ACTIONS 10

/* These run when the handlers no longer fail. */
static const struct action repairs[] = {
    {"dead-letters.retry", {"all", "true"}, NULL},
    {"jobs.retry", {"all", "true"}, NULL},
};

static int current_release(void)
{
    return (int)observer_number("SELECT release FROM current");
}

static enum status open_release(struct operator_state *state, struct diag *diag)
{
    const int deployed = current_release();
    const int release = deployed > 0 ? deployed : 1;
    enum status status;

    if (state->release == release)
        return db_reopen(state->app.db, diag);
    if (state->release != 0)
        application_close(&state->app);
    status = application_open(plan_settings(state->plan, release),
                              APPLICATION_DATABASE | APPLICATION_SCRIPTS,
                              &state->app, diag);
    state->release = status == STATUS_OK ? release : 0;
    return status;
}

/* An operation may be refused, or name a consumer that no host has registered
 * yet. */
static enum status call(struct operator_state *state, const char *op,
                        const char *const *args)
{
    const struct op_context context = {.app = &state->app};
    struct op_call call;
    struct diag diag;
    enum status status;

    op_begin(&call, features_op_find(op));
    for (int i = 0; args[i] != NULL; i += 2) {
        const char *value = strcmp(args[i], "key") == 0
                                ? awkward_key(args[i + 1], AWKWARD_KEY_CHARS)
                                : args[i + 1];

        if (op_set(&call, args[i], text_of(value), &diag) != STATUS_OK)
            trace_fail("%s: %s", op, diag.message);
    }
    if (op_check(&call, &diag) != STATUS_OK)
        trace_fail("%s: %s", op, diag.message);
    status = open_release(state, &diag);
    if (status == STATUS_OK)
        status = op_run(&call, &context, &diag);
    trace_log("OPERATION %s %s %s: %s", op, args[1],
              args[2] != NULL ? args[2] : "",
              status == STATUS_OK ? call.json.data : diag.message);
    op_end(&call);
    if (status == STATUS_OK)
        trace_count(op);
    else if (!backoff_helps(status) && status != STATUS_REFUSED &&
             status != STATUS_USAGE && status != STATUS_FAILED &&
             !refusal_explains(&diag))
        trace_fail("%s failed: %s", op, diag.message);
    return status;
}

static enum status insist(struct operator_state *state, const char *op,
                          const char *const *args)
{
    enum status status;

    while (backoff_helps(status = call(state, op, args)))
        task_sleep(200 * MILLISECOND);
    return status;
}

static void repair(struct operator_state *state)
{
    for (int i = 0; i < COUNT(repairs); i++)
        insist(state, repairs[i].op, repairs[i].args);
}

/* The last release has the handlers of these consumers. */
static void retry_missed(struct operator_state *state)
{
    static const char *const consumers[] = {"extended", "filtered", "taker"};

    for (int i = 0; i < COUNT(consumers); i++)
        insist(state, "dead-letters.retry",
               (const char *[]){"consumer", consumers[i], "all", "true", NULL});
}

static bool has_letters(void)
{
    return observer_finds("SELECT 1 FROM sqlite_schema WHERE name = "
                          "'moontide_inbox_letters' COLLATE NOCASE") &&
           observer_finds("SELECT 1 FROM moontide_inbox_letters");
}

static void retry_letters(struct operator_state *state)
{
    if (!has_letters())
        return;
    observer_require("always: a dead letter");
    insist(state, "inbox.retry", (const char *[]){"all", "true", NULL});
}

/* A host without a supervisor never reloads. */
static void give_files(struct node *node, int release)
{
    trace_log("DEPLOYMENT of release %d", release);
    node->disk = release;
    if (node->nworkers == 0 || node->plan->restarts_uneven || chance_one_in(3))
        node_restart(node);
    else
        node_reload(node, release, (node->plan->parts & PLAN_KEYS) != 0);
}

static void deploy_next(struct node *node)
{
    const int release = current_release();

    if (release > 0 && release < PLAN_RELEASES &&
        !node->plan->restarts_uneven && chance_one_in(4))
        (void)deployer_start(node->plan, release + 1, RELEASE_BY_DEPLOY);
    else if (node->disk < PLAN_RELEASES)
        give_files(node, node->disk + 1);
}

static bool is_uneven(void)
{
    return observer_finds(
        "SELECT 1 FROM consumer_checkpoints JOIN consumers ON id = consumer_id "
        "WHERE consumer_name = 'rekeyed' GROUP BY id HAVING max(position) - "
        "min(position) > 3");
}

static void await_hosts(const struct operator_state *state)
{
    for (int i = 0; i < state->plan->nodes; i++)
        while (!node_is_ready(&state->nodes[i]))
            task_sleep(50 * MILLISECOND);
}

static void await_release(const struct operator_state *state)
{
    for (int i = 0; i < state->plan->nodes; i++)
        for (int j = 0; j == 0 || j < state->nodes[i].nworkers; j++)
            while (node_running_release(state->nodes[i].workers[j]) !=
                   current_release())
                task_sleep(50 * MILLISECOND);
}

/* A start deploys the last files, unless they need --accept or another release
 * was chosen. */
static void finish_deployment(struct operator_state *state)
{
    for (int i = 0; i < state->plan->nodes; i++)
        if (state->nodes[i].disk < PLAN_RELEASES)
            give_files(&state->nodes[i], PLAN_RELEASES);
    await_hosts(state);
    for (int i = 0; i < state->plan->nodes; i++)
        if (i == 0 || state->nodes[i].files < PLAN_RELEASES)
            node_restart(&state->nodes[i]);
    await_hosts(state);
    while (current_release() < PLAN_RELEASES) {
        if ((state->plan->parts & PLAN_KEYS) != 0 ||
            observer_finds("SELECT 1 FROM current WHERE chosen"))
            deployer_insist(state->plan, PLAN_RELEASES);
        task_sleep(50 * MILLISECOND);
    }
    await_release(state);
    repair(state);
}

/* No host continues a side-by-side rebuild that has earlier scripts. */
static bool needs_final_scripts(const struct action *action)
{
    return action->args[2] != NULL &&
           strcmp(action->args[2], "side_by_side") == 0;
}

static int choose_action(const struct plan *plan)
{
    const int usual = COUNT(actions) - PEOPLE_ACTIONS;

    if ((plan->parts & PLAN_PEOPLE) != 0)
        return usual + chance_below(PEOPLE_ACTIONS);
    for (;;) {
        int i = chance_below(usual);

        if (!plan->only_rebuilds ||
            strcmp(actions[i].op, "consumers.rebuild") == 0)
            return i;
    }
}

static void run(void *arg)
{
    struct operator_state *state = arg;
    const struct plan *plan = state->plan;
    const bool edits = (plan->parts & PLAN_CHANGES) != 0;
    const int steps = plan->actions + 3 * plan->deploys + 3 * edits;
    bool used[COUNT(actions)] = {false};

    /* After a deployment, the inbox would refuse nothing. */
    while ((plan->parts & PLAN_LETTERS) != 0 && !has_letters())
        task_sleep(100 * MILLISECOND);
    /* Scripts that are first deployed later count as the newer ones. */
    if (edits)
        await_hosts(state);
    if ((plan->parts & PLAN_ROLLOUTS) != 0) {
        await_hosts(state);
        rollouts_run(plan, state->nodes);
        state->rolls_out = false;
        retry_missed(state);
    }
    for (int step = 0; step < steps && !state->calm; step++) {
        struct node *node = &state->nodes[chance_below(plan->nodes)];
        int i = choose_action(plan);
        bool undoes = used[i] && actions[i].undo != NULL;

        task_sleep(chance_below(2 * plan->duration_us / steps));
        if (edits && step % 2 == 1) {
            node_restart(
                &state->nodes[state->nodes[1].disk < state->nodes[0].disk]);
        } else if (chance_below(steps) >= plan->actions) {
            while (plan->restarts_uneven && !state->calm && !is_uneven())
                task_sleep(MILLISECOND);
            deploy_next(node);
        } else if (chance_one_in(10)) {
            node_restart(node);
        } else {
            /* A rebuild would repair the damage. */
            observer_require("always: no event");
            observer_require("always: an erased");
            used[i] = true;
            (void)call(state, undoes ? actions[i].undo : actions[i].op,
                       actions[i].args);
        }
    }
    while (!state->calm)
        task_sleep(50 * MILLISECOND);
    if (plan->deploys)
        finish_deployment(state);
    for (int i = 0; i < COUNT(actions); i++) {
        if (used[i] && actions[i].undo != NULL)
            insist(state, actions[i].undo, actions[i].args);
        if (used[i] && plan->deploys && needs_final_scripts(&actions[i]))
            insist(state, actions[i].op, actions[i].args);
    }
    state->done = true;
    /* A frozen host can record a failure long after the last fault. */
    for (; (plan->parts & PLAN_PEOPLE) != 0; task_sleep(PLAN_LEASE_US))
        repair(state);
    for (; (plan->parts & PLAN_LETTERS) != 0; task_sleep(PLAN_LEASE_US))
        retry_letters(state);
}

void operator_start(struct operator_state *state, const struct plan *plan,
                    struct node *nodes)
{
    *state = (struct operator_state){
        .plan = plan,
        .nodes = nodes,
        .rolls_out = (plan->parts & PLAN_ROLLOUTS) != 0};
    (void)task_spawn(task_new_process("operator", false), run, state);
}
