#include "app/command/command_run.h"

#include "app/command/emit.h"
#include "app/command/repeat.h"
#include "app/declared_consumer.h"
#include "app/note_store.h"
#include "app/tries.h"
#include "app/typed_events.h"
#include "sql_statements.h"

/* Maximum number of expired results that each command deletes. A command adds
 * one result, so deleting two drains any backlog. */
#define EXPIRE_LIMIT 2

enum status command_open(struct application *app,
                         struct aggregates **aggregates, struct diag *diag)
{
    const struct aggregates_options options = declared_consumer_aggregates(app);

    return aggregates_open(&options, aggregates, diag);
}

/* State of one command across its tries. */
struct running {
    struct application *app;
    struct aggregates *aggregates;
    struct aggregate_command command;
    struct aggregate_outcome *outcome;
    struct failure failure;
};

enum status command_try(struct application *app,
                        struct aggregate_command *command,
                        const struct aggregate_outcome *outcome,
                        tries_fn *decide, void *arg, struct diag *diag)
{
    enum status status;

    command->unprepared = !typed_events_are_prepared(app, app->script);
    status = decide(arg, diag);
    if (status == STATUS_OK && aggregate_needs_tables(command, outcome)) {
        db_rollback(app->db);
        command->unprepared = false;
        status = typed_events_prepare(app, app->script, diag);
        if (status == STATUS_OK)
            status = decide(arg, diag);
    }
    command->retried = true;
    return status;
}

enum status command_expire(struct application *app, size_t commands,
                           struct diag *diag)
{
    int64_t now = 0;
    enum status status = application_clock(app, &now, diag);
    const struct db_value params[] = {
        db_timestamp(now - app->settings->commands_keep_us),
        db_integer(EXPIRE_LIMIT * (int64_t)commands)};

    if (status == STATUS_OK)
        status = db_write(
            app->db, DB_BIND_ALL(SQL_COMMAND_RESULTS_EXPIRE, params), diag);
    return status;
}

static enum status dispatch(void *arg, struct diag *diag)
{
    struct running *running = arg;
    struct db *db = running->app->db;
    const enum status status = db_begin(db, diag);

    if (status != STATUS_OK)
        return status;
    return aggregate_dispatch(running->aggregates, db, &running->command,
                              running->outcome, &running->failure, diag);
}

static enum status run_once(void *arg, struct diag *diag)
{
    struct running *running = arg;
    struct application *app = running->app;
    const struct aggregate_outcome *outcome = running->outcome;
    enum status status = command_try(app, &running->command, outcome, dispatch,
                                     running, diag);

    if (status == STATUS_OK)
        status = emit_returned(app, &outcome, 1, &running->failure, diag);
    if (status == STATUS_FAILED)
        diag_set(diag, STATUS_FAILED, "%s", running->failure.reason);
    if (status == STATUS_OK && !outcome->repeated)
        status = command_expire(app, 1, diag);
    status = db_end(app->db, status, diag);
    if (status == STATUS_OK && outcome->synchronous)
        note_store_save(app);
    return status == STATUS_OK && outcome->repeated ? repeat_confirm(app, diag)
                                                    : status;
}

/* The id is assigned before the first try, so that a retry finds the result of
 * an earlier try. */
enum status command_run(struct application *app, struct aggregates *aggregates,
                        const struct aggregate_command *command,
                        struct aggregate_outcome *outcome, struct diag *diag)
{
    struct running running = {.app = app,
                              .aggregates = aggregates,
                              .command = *command,
                              .outcome = outcome};

    if (!running.command.has_command_id)
        running.command.command_id = uuid_v7(&app->ids, clock_now(&app->clock));
    running.command.has_command_id = true;
    return tries_run(app->db, run_once, &running, diag);
}

/* --- as JSON -------------------------------------------------------------- */

static void event_members(struct result *r, const void *value)
{
    const struct aggregate_event *event = value;

    result_integer(r, "position", event->position);
    result_id(r, "id", &event->id);
    result_text(r, "type", event->type);
    result_integer(r, "revision", event->revision);
    result_text(r, "aggregate_type", event->aggregate_type);
    result_text(r, "aggregate_id", event->aggregate_id);
    result_integer(r, "sequence", event->sequence);
    result_json(r, "payload", event->payload);
    result_json(r, "metadata", event->metadata);
    result_time(r, "occurred_at", event->occurred_at);
}

static void outcome_members(struct result *r, const void *value)
{
    const struct aggregate_outcome *outcome = value;

    result_constant(r, "outcome", outcome->rejected ? "rejected" : "accepted");
    result_id(r, "command_id", &outcome->command_id);
    result_bool(r, "repeated", outcome->repeated);
    if (outcome->rejected) {
        result_text(r, "reason", outcome->reason);
        result_json(r, "details", outcome->details);
    } else {
        result_list(r, "events", RESULT_OF(*outcome->events, event_members),
                    outcome->events, outcome->nevents);
        result_integer_if(r, "version|null", outcome->version >= 0,
                          outcome->version);
    }
    if (outcome->repeated)
        return;
    result_integer(r, "loaded?", outcome->loaded);
    result_integer_if(r, "snapshot?|null", outcome->snapshot >= 0,
                      outcome->snapshot);
}

const struct result_type command_outcome_type = RESULT(
    "CommandResult", struct aggregate_outcome, outcome_members);
