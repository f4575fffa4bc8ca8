#include "client.h"

#include "app/command/append_batch.h"
#include "app/command/command_group.h"
#include "awkward.h"
#include "base/backoff.h"
#include "broker.h"
#include "chance.h"
#include "draft.h"
#include "observer.h"
#include "refusal.h"
#include "trace.h"

#define GROUP_COMMANDS 4
#define EVENTS_MAX     24
#define LABEL_CHARS    200 /* the limit of an association's value */
#define ID_CHARS       250 /* an inbox allows 1,000 bytes */
#define SEATS          4

static const char *key_of(const char *prefix, int number, size_t chars)
{
    char name[32];

    (void)snprintf(name, sizeof(name), "%s%d", prefix, number);
    return awkward_key(name, chars);
}

static void add_key(struct draft *draft, const char *member, const char *prefix,
                    int number, size_t chars)
{
    draft_add_text(&draft->payload, member,
                   text_of(key_of(prefix, number, chars)));
}

/* A saga with associations reserves one prefix. */
static struct text parcel_id(int n)
{
    static const char reserved[] = "association:";
    const char *id = key_of("", n, AWKWARD_KEY_CHARS);
    char name[16];

    (void)snprintf(name, sizeof(name), "p%d", n);
    if (strncmp(id, reserved, strlen(reserved)) == 0)
        id = awkward_key_after(name, AWKWARD_KEY_CHARS);
    return text_of(id);
}

/* Handlers store `text` in columns, and reject commands with `reason`. */
static struct draft begin_draft(struct client *client, const char *type,
                                int key)
{
    const int n = ++client->numbers;
    const bool orders = strcmp(type, "Ordered") == 0;
    const bool claims = strcmp(type, "Added") == 0 && n % 3 == 0;
    struct draft draft = draft_begin(n, type,
                                     key_of("k", key, AWKWARD_KEY_CHARS));

    draft_add_text(&draft.payload, "text",
                   awkward_text(AWKWARD_KEY_CHARS, AWKWARD_NO_NUL));
    if (orders || claims)
        draft_add_text(&draft.payload, "reason",
                       awkward_text(AWKWARD_REASON_CHARS,
                                    AWKWARD_NO_EMPTY | AWKWARD_NO_NUL));
    if (claims)
        add_key(&draft, "seat", "seat", n % SEATS, AWKWARD_KEY_CHARS);
    if (orders)
        add_key(&draft, "id", "", n, AWKWARD_KEY_CHARS);
    if (strcmp(type, "Packed") == 0)
        draft_add_text(&draft.payload, "id", parcel_id(n));
    if (strcmp(type, "Packed") == 0 || strcmp(type, "Scanned") == 0)
        add_key(&draft, "label", "label", n / 2, LABEL_CHARS);
    draft_add_awkward(&draft.payload);
    draft_add_awkward(&draft.metadata);
    if (chance_text_below(4) == 0)
        draft_add_text(&draft.metadata, "correlation_id",
                       awkward_text(AWKWARD_KEY_CHARS, 0));
    return draft;
}

/* With `flaky`, the first attempt of a handler fails. Releases before `needs`
 * fail permanently. Both raise `error`. */
static struct draft draft_event(struct client *client, const char *type)
{
    const bool poison = client->plan->deploys && chance_one_in(8);
    struct draft draft = begin_draft(client, type, chance_below(CLIENT_KEYS));
    const int needs = poison ? 2 + chance_below(PLAN_RELEASES - 1) : 1;
    const bool flaky = chance_one_in(5);

    buffer_printf(&draft.payload, ",\"flaky\":%s", flaky ? "true" : "false");
    draft_add_number(&draft.payload, "needs", needs);
    if (flaky || poison)
        draft_add_text(&draft.payload, "error",
                       awkward_text(AWKWARD_REASON_CHARS, 0));
    draft_finish(&draft);
    return draft;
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
        drafts[i] = draft_event(client, type);
        events[i] = draft_event_of(&drafts[i], "thing");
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

static void send_command(struct client *client)
{
    const struct draft draft = draft_event(client, "deposit");
    const struct aggregate_command command = draft_command_of(&draft,
                                                              "account");
    struct aggregate_outcome outcome;
    struct diag diag;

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
        *draft = begin_draft(client, "deposit", accounts[i]);
        draft_add_number(&draft->payload, "confirmed",
                         client->deposits[accounts[i]]);
        draft_finish(draft);
        commands[i] = draft_command_of(draft, "account");
    }
    trace_count("command group");
    command_group_run(&client->app, commands, GROUP_COMMANDS, keep_result,
                      results);
    for (int i = 0; i < GROUP_COMMANDS; i++) {
        client->deposits[accounts[i]] += results[i].status == STATUS_OK;
        note_result(client, results[i].status, &drafts[i], 1, &results[i]);
    }
}

static void offer(struct client *client, const char *type)
{
    const struct draft draft = draft_event(client, type);
    const char *id = key_of("message", draft.n, ID_CHARS);

    for (int copies = 1 + chance_below(2); copies > 0; copies--)
        broker_offer(id, &draft);
}

static void offer_message(struct client *client)
{
    offer(client, "Added");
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
    if ((client->plan->parts & PLAN_LETTERS) != 0 && client->requests % 3 == 1)
        offer(client, "Returned");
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
