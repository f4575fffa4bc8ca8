#include "people.h"

#include "app/command/append_batch.h"
#include "app/command/command_run.h"
#include "awkward.h"
#include "base/backoff.h"
#include "chance.h"
#include "draft.h"
#include "observer.h"
#include "refusal.h"
#include "trace.h"

#define FIRST_NUMBER 1000 /* above those of the client */
/* Longer than an erasure, but too short to lose a lease. */
#define STALL_US    (PLAN_LEASE_US / 4)
#define STALL_TRIES 3

/* All people share the city. people.sql searches for the start of each name. */
static void choose_names(struct people *people)
{
    people->city = awkward_key_after("Bergen", AWKWARD_KEY_CHARS);
    for (int i = 0; i < PEOPLE_LEAVING + PEOPLE_STAYING; i++) {
        char id[24], name[24];

        (void)snprintf(id, sizeof(id), "person%d", i);
        (void)snprintf(name, sizeof(name), "secret%dx", i);
        people->ids[i] = awkward_key_after(id, AWKWARD_KEY_CHARS);
        people->names[i] = awkward_key_after(name, AWKWARD_KEY_CHARS);
        observer_record("INSERT INTO persons VALUES (%Q, %Q, %Q, %Q, %Q)",
                        people->ids[i], people->names[i], people->city, id,
                        name);
    }
}

static struct draft draft_for(struct people *people, int person,
                              const char *type)
{
    struct draft draft = draft_begin(++people->numbers, type,
                                     people->ids[person]);

    draft_add_text(&draft.payload, "person", text_of(draft.key));
    if (strcmp(type, "Named") == 0) {
        draft_add_text(&draft.payload, "name", text_of(people->names[person]));
        draft_add_text(&draft.payload, "city", text_of(people->city));
        draft_add_text(&draft.metadata, "signed",
                       text_of(people->names[person]));
    }
    draft_finish(&draft);
    return draft;
}

static bool succeeded(struct people *people, enum status status,
                      struct diag *diag)
{
    for (int i = 0; i < people->plan->nodes; i++)
        task_signal(people->nodes[i].listener);
    if (status == STATUS_OK)
        return true;
    if (!backoff_helps(status) && !refusal_explains(diag))
        trace_fail("a person's request failed: %s", diag->message);
    task_sleep(100 * MILLISECOND);
    (void)!db_reopen(people->app.db, diag);
    return false;
}

static bool append(struct people *people, int person, const char *type)
{
    const struct draft draft = draft_for(people, person, type);
    struct append_event event = draft_event_of(&draft, "person");
    struct append_result result;
    struct append_batch batch = {
        .events = &event, .results = &result, .count = 1};
    struct diag diag;
    size_t bad;

    return succeeded(
        people, append_batch_write(&batch, &people->app, &bad, &diag), &diag);
}

static void send_command(struct people *people, int person, const char *name)
{
    const struct draft draft = draft_for(people, person, name);
    struct aggregate_command command = draft_command_of(&draft, "person");
    struct aggregate_outcome outcome;
    struct diag diag;
    char id[16];

    (void)snprintf(id, sizeof(id), "%d", draft.n);
    command.has_command_id = true;
    command.command_id = uuid_v5(&(struct uuid){{0}}, text_of(id));
    (void)succeeded(people,
                    command_run(&people->app, people->aggregates, &command,
                                &outcome, &diag),
                    &diag);
}

static void introduce(struct people *people, int person)
{
    while (!append(people, person, "Named"))
        continue;
    send_command(people, person, "repeat_name");
    send_command(people, person, "refuse");
}

static void rest(int64_t us)
{
    task_sleep(us + chance_below(us / 2));
    observer_require("always: an erased");
}

/* The erasure begins while a host holds the person's last event in memory. */
static void leave(struct people *people, int person)
{
    for (int i = 0; i < STALL_TRIES; i++)
        if (append(people, person, "Named") && fault_stall_reader(STALL_US, 0))
            break;
    observer_record("INSERT INTO leavers VALUES (%Q)", people->ids[person]);
    people->left++;
}

static void run(void *arg)
{
    struct people *people = arg;

    /* Hosts need this time to start. */
    task_sleep(CLOCK_SECOND / 2);
    for (int i = 0; i < PEOPLE_STAYING; i++)
        introduce(people, PEOPLE_LEAVING + i);
    for (int person = 0; person < PEOPLE_LEAVING; person++) {
        introduce(people, person);
        rest(STALL_US / 2);
        leave(people, person);
        /* This command meets the erasure, and the next one follows it. */
        task_sleep(chance_below(STALL_US / 4));
        send_command(people, person, "refuse");
        rest(STALL_US);
        send_command(people, person, "repeat_name");
        (void)append(people, person, "Visited");
        (void)append(people, PEOPLE_LEAVING + chance_below(PEOPLE_STAYING),
                     "Named");
    }
    people->done = true;
}

void people_start(struct people *people, const struct plan *plan,
                  struct node *nodes)
{
    struct diag diag;

    *people = (struct people){.plan = plan,
                              .nodes = nodes,
                              .numbers = FIRST_NUMBER,
                              .done = (plan->parts & PLAN_PEOPLE) == 0};
    if (people->done)
        return;
    choose_names(people);
    if (application_open(plan_settings(plan, 1),
                         APPLICATION_DATABASE | APPLICATION_SCRIPTS,
                         &people->app, &diag) != STATUS_OK ||
        command_open(&people->app, &people->aggregates, &diag) != STATUS_OK)
        trace_fail("%s", diag.message);
    (void)task_spawn(task_new_process("people", false), run, people);
}
