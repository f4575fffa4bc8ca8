#include "client.h"

#include "app/command/append_batch.h"
#include "app/command/command_group.h"
#include "base/backoff.h"
#include "broker.h"
#include "chance.h"
#include "observer.h"
#include "refusal.h"
#include "trace.h"

#define GROUP_COMMANDS 4
#define EVENTS_MAX     24

struct draft {
    int n;
    char key[16];
    char payload[96];
};

/* With `flaky`, the first attempt of a handler fails. Releases before `needs`
 * fail permanently. */
static void draft_event(struct client *client, struct draft *draft)
{
    bool poison = client->plan->deploys && chance_one_in(8);

    draft->n = ++client->numbers;
    (void)snprintf(draft->key, sizeof(draft->key), "k%d",
                   chance_below(CLIENT_KEYS));
    (void)snprintf(draft->payload, sizeof(draft->payload),
                   "{\"n\":%d,\"flaky\":%s,\"needs\":%d}", draft->n,
                   chance_one_in(5) ? "true" : "false",
                   poison ? 2 + chance_below(PLAN_RELEASES - 1) : 1);
}

static void note_result(struct client *client, enum status status,
                        const struct draft *drafts, int count,
                        struct diag *diag)
{
    for (int i = 0; status == STATUS_OK && i < count; i++)
        observer_record("INSERT INTO confirmed (n) VALUES (%d)", drafts[i].n);
    if (status == STATUS_OK)
        return;
    if (!backoff_helps(status) && !refusal_explains(diag))
        trace_fail("a request failed: %s", diag->message);
    trace_log("a request failed: %s", diag->message);
    (void)!db_reopen(client->app.db, diag);
}

static void append(struct client *client, const char *type, int count)
{
    struct draft drafts[EVENTS_MAX];
    struct append_event events[EVENTS_MAX];
    struct append_result results[EVENTS_MAX];
    struct append_batch batch = {
        .events = events, .results = results, .count = (size_t)count};
    struct diag diag;
    size_t bad;

    for (int i = 0; i < count; i++) {
        draft_event(client, &drafts[i]);
        events[i] = (struct append_event){
            .aggregate_type = TEXT_LITERAL("thing"),
            .aggregate_id = text_of(drafts[i].key),
            .type = text_of(type),
            .payload = text_of(drafts[i].payload),
        };
    }
    note_result(client, append_batch_write(&batch, &client->app, &bad, &diag),
                drafts, count, &diag);
}

static void add_things(struct client *client)
{
    append(client, "Added", 1 + chance_below(3));
}

static void place_order(struct client *client)
{
    append(client, "Ordered", 1);
}

/* The saga "parcel" pairs an even number with the next one, in either order. */
static void send_parcel(struct client *client)
{
    bool early = chance_one_in(2);

    client->numbers |= 1;
    append(client, early ? "Scanned" : "Packed", 1);
    append(client, early ? "Packed" : "Scanned", 1);
}

static struct aggregate_command deposit_of(const struct draft *draft)
{
    return (struct aggregate_command){
        .aggregate = TEXT_LITERAL("account"),
        .id = text_of(draft->key),
        .name = TEXT_LITERAL("deposit"),
        .args = text_of(draft->payload),
    };
}

static void send_command(struct client *client)
{
    struct aggregate_outcome outcome;
    struct draft draft;
    struct diag diag;

    draft_event(client, &draft);
    const struct aggregate_command command = deposit_of(&draft);

    note_result(client,
                command_run(&client->app, client->aggregates, &command,
                            &outcome, &diag),
                &draft, 1, &diag);
}

static void keep_result(void *arg, size_t index,
                        const struct aggregate_outcome *outcome,
                        const struct diag *diag)
{
    struct diag *results = arg;

    (void)outcome;
    results[index] = diag != NULL ? *diag : (struct diag){.status = STATUS_OK};
}

/* The HTTP server runs concurrent commands in this way. */
static void send_group(struct client *client)
{
    struct aggregate_command commands[GROUP_COMMANDS];
    struct draft drafts[GROUP_COMMANDS];
    struct diag results[GROUP_COMMANDS];
    int accounts[GROUP_COMMANDS];

    for (int i = 0; i < GROUP_COMMANDS; i++) {
        struct draft *draft = &drafts[i];

        accounts[i] = chance_below(CLIENT_KEYS);
        draft->n = ++client->numbers;
        (void)snprintf(draft->key, sizeof(draft->key), "k%d", accounts[i]);
        (void)snprintf(draft->payload, sizeof(draft->payload),
                       "{\"n\":%d,\"confirmed\":%d}", draft->n,
                       client->deposits[accounts[i]]);
        commands[i] = deposit_of(draft);
    }
    trace_count("command group");
    command_group_run(&client->app, commands, GROUP_COMMANDS, keep_result,
                      results);
    for (int i = 0; i < GROUP_COMMANDS; i++) {
        client->deposits[accounts[i]] += results[i].status == STATUS_OK;
        note_result(client, results[i].status, &drafts[i], 1, &results[i]);
    }
}

static void offer_message(struct client *client)
{
    struct draft draft;
    char id[16];

    draft_event(client, &draft);
    (void)snprintf(id, sizeof(id), "%d", draft.n);
    for (int copies = 1 + chance_below(2); copies > 0; copies--)
        broker_offer(id, "Added", draft.key, draft.payload);
}

/* Every run begins with one request of each kind. */
static void send_request(struct client *client)
{
    static void (*const kinds[])(struct client *) = {
        add_things,    place_order, send_parcel, send_command,
        offer_message, add_things,  add_things};
    const int count = sizeof(kinds) / sizeof(*kinds);
    int kind = client->requests++;

    if (kind >= count)
        kind = chance_below(count);
    if ((client->plan->parts & PLAN_SAGAS) == 0 &&
        (kinds[kind] == place_order || kinds[kind] == send_parcel))
        kind = 0;
    kinds[kind](client);
    if (client->plan->groups && client->requests % 4 == 0)
        send_group(client);
}

/* A failover may have cut the connection, and the events must be stored. */
static void send_burst(struct client *client)
{
    struct diag diag;

    (void)!db_reopen(client->app.db, &diag);
    append(client, "Added", 1 + chance_below(1 + chance_below(EVENTS_MAX)));
}

static void run(void *arg)
{
    struct client *client = arg;
    const struct plan *plan = client->plan;

    while (!client->stop || client->requests < plan->requests) {
        int64_t pause = chance_below(2 * plan->duration_us / plan->requests);

        if (task_wait(client->stop ? 0 : pause))
            send_burst(client);
        else if (client->requests < plan->requests)
            send_request(client);
        for (int i = 0; i < plan->nodes; i++)
            if (!chance_one_in(4)) /* a notification may be lost */
                task_signal(client->nodes[i].listener);
    }
    client->stopped = true;
}

void client_start(struct client *client, const struct plan *plan,
                  struct node *nodes)
{
    struct diag diag;

    *client = (struct client){.plan = plan, .nodes = nodes};
    if (application_open(plan_settings(plan, 1),
                         APPLICATION_DATABASE | APPLICATION_SCRIPTS,
                         &client->app, &diag) != STATUS_OK ||
        command_open(&client->app, &client->aggregates, &diag) != STATUS_OK)
        trace_fail("%s", diag.message);
    client->task = task_spawn(task_new_process("client", false), run, client);
}
