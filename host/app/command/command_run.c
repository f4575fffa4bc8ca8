#include "app/command/command_run.h"

#include "app/declared_consumer.h"
#include "app/tries.h"
#include "base/json.h"
#include "base/json_member.h"
#include "model/aggregate/command_digest.h"
#include "model/aggregate/command_results.h"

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
};

enum status command_expire(struct application *app, size_t commands,
                           struct diag *diag)
{
    const int64_t limit = EXPIRE_LIMIT * (int64_t)commands;
    int64_t now, before;
    enum status status = application_clock(app, &now, diag);

    if (status != STATUS_OK)
        return status;
    before = now - app->settings->commands_keep_us;
    status = command_results_expire(app->db, app->catalog, before, limit, NULL,
                                    diag);
    return status == STATUS_OK && app->settings->inputs.strict
               ? command_digests_expire(app->db, app->catalog, before, limit,
                                        NULL, diag)
               : status;
}

static enum status run_once(void *arg, struct diag *diag)
{
    struct running *running = arg;
    struct application *app = running->app;
    struct failure failure;
    enum status status = db_begin(app->db, diag);

    if (status != STATUS_OK)
        return status;
    status = aggregate_dispatch(running->aggregates, app->db, &running->command,
                                running->outcome, &failure, diag);
    running->command.retried = true;
    if (status == STATUS_FAILED)
        diag_set(diag, STATUS_FAILED, "%s", failure.reason);
    if (status == STATUS_OK && !running->outcome->repeated)
        status = command_expire(app, 1, diag);
    if (status == STATUS_OK)
        return db_commit(app->db, NULL, diag);
    db_rollback(app->db);
    return status;
}

/* The id is assigned before the first try, so that a retry finds the result of
 * an earlier try. */
enum status command_run(struct application *app, struct aggregates *aggregates,
                        const struct aggregate_command *command,
                        struct aggregate_outcome *outcome, struct diag *diag)
{
    struct running running = {app, aggregates, *command, outcome};

    if (!running.command.has_command_id)
        running.command.command_id = uuid_v7(&app->ids, clock_now(&app->clock));
    running.command.has_command_id = true;
    return tries_run(app->db, run_once, &running, diag);
}

/* --- as JSON -------------------------------------------------------------- */

static void write_event(struct buffer *out, const struct aggregate_event *event)
{
    bool first = true;

    buffer_append_char(out, '{');
    json_member_int64(out, &first, "position", event->position);
    json_member_id(out, &first, "id", &event->id);
    json_member_text(out, &first, "type", event->type);
    json_member_int64(out, &first, "revision", event->revision);
    json_member_text(out, &first, "aggregate_type", event->aggregate_type);
    json_member_text(out, &first, "aggregate_id", event->aggregate_id);
    json_member_int64(out, &first, "sequence", event->sequence);
    json_member_raw(out, &first, "payload", event->payload);
    json_member_raw(out, &first, "metadata", event->metadata);
    json_member_time(out, &first, "occurred_at", event->occurred_at);
    buffer_append_char(out, '}');
}

void command_json(const struct aggregate_outcome *outcome, struct buffer *out)
{
    bool first = true;

    buffer_append_char(out, '{');
    json_member_text(out, &first, "outcome",
                     outcome->rejected ? TEXT_LITERAL("rejected")
                                       : TEXT_LITERAL("accepted"));
    json_member_id(out, &first, "command_id", &outcome->command_id);
    json_member_bool(out, &first, "repeated", outcome->repeated);
    if (outcome->rejected) {
        json_member_text(out, &first, "reason", outcome->reason);
        json_member_raw(out, &first, "details", outcome->details);
    } else {
        json_write_key(out, &first, "events");
        buffer_append_char(out, '[');
        for (size_t i = 0; i < outcome->nevents; i++) {
            buffer_append_string(out, i > 0 ? "," : "");
            write_event(out, &outcome->events[i]);
        }
        buffer_append_char(out, ']');
        json_member_int64_if(out, &first, "version", outcome->version >= 0,
                             outcome->version);
    }
    if (!outcome->repeated) {
        json_member_int64(out, &first, "loaded", outcome->loaded);
        json_member_int64_if(out, &first, "snapshot", outcome->snapshot >= 0,
                             outcome->snapshot);
    }
    buffer_append_char(out, '}');
}
