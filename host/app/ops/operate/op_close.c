/* Close operation -- appends stream.Closed to a stream. */
#include "app/deploy/apply/closing_prepare.h"
#include "app/ops/ops.h"
#include "app/tries.h"
#include "base/refusal.h"
#include "model/aggregate/aggregate.h"
#include "store/topic/events/event_stream.h"

#include <inttypes.h>

struct closing {
    struct application *app;
    struct append_event event;
    bool changed, missing, dry_run;
    struct message last; /* of a dry run */
};

static void members(struct result *r, const void *value)
{
    const struct closing *c = value;

    result_text(r, "aggregate", c->event.aggregate_type);
    result_text(r, "id", c->event.aggregate_id);
    result_bool(r, "changed", c->changed);
    if (result_if(r, c->dry_run)) {
        result_bool(r, "dry_run?", true);
        result_bool(r, "closed?", text_equal(c->last.type, c->event.type));
        result_integer(r, "sequence?", c->last.sequence);
    }
}

/* Only reads. Even a rolled-back append would use up a position, and preparing
 * the first one raises the schema version. */
static enum status predict(struct closing *c, struct arena *arena,
                           struct diag *diag)
{
    struct application *app = c->app;
    const struct append_event *e = &c->event;
    struct message *last = NULL;
    size_t count = 0;
    int64_t end = -1;
    enum status status = event_stream_ends(app->store, app->db,
                                           e->aggregate_type, &e->aggregate_id,
                                           1, &end, diag);

    if (status == STATUS_OK && end >= 0)
        status = event_stream_read(app->store, app->db, e->aggregate_type,
                                   e->aggregate_id, end, 1, arena, &last,
                                   &count, diag);
    c->missing = status == STATUS_OK && count == 0;
    if (status != STATUS_OK || c->missing)
        return status;
    c->last = *last;
    if (text_equal(last->type, e->type) || e->expect != APPEND_AT ||
        e->expected == end)
        return STATUS_OK;
    diag_set(diag, STATUS_REFUSED,
             "stream " TEXT_FORMAT " \"" TEXT_FORMAT
             "\": expected sequence number %" PRId64
             ", but its last event has sequence number %" PRId64
             "; read the stream again and retry",
             TEXT_ARGS(e->aggregate_type), TEXT_ARGS(e->aggregate_id),
             e->expected, end);
    return refusal_set(diag, REFUSAL_VERSION);
}

static enum status close_once(void *arg, struct diag *diag)
{
    struct closing *c = arg;
    struct application *app = c->app;
    const struct append_options options = {
        .ids = &app->ids,
        .now_us = clock_now(&app->clock),
        .payload_limit = app->settings->limit_payload,
        .notify = app->settings->notify,
    };
    struct append_result result = {.sequence = -1};
    size_t bad;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = append_events(app->store, app->db, &options, &c->event, 1,
                               &result, &bad, diag);
    c->missing = status == STATUS_OK && result.sequence == 0;
    if (status == STATUS_OK && !c->missing)
        status = db_commit(app->db, NULL, diag);
    db_rollback(app->db);
    c->changed = status == STATUS_OK;
    return refusal_is(status, diag, REFUSAL_CLOSED) ? STATUS_OK : status;
}

static enum status run(struct op_call *call, struct diag *diag)
{
    struct closing *c = op_data(call, sizeof(*c));
    struct application *app = call->context.app;
    const struct declaration *d = NULL;
    size_t count = 0, bad;
    const struct declaration *list = script_aggregates(app->script, &count);
    enum status status = aggregate_find(
        list, count, text_of(op_text(call, "aggregate")), &d, diag);

    call->missing = d == NULL;
    if (d == NULL)
        return status;
    if (!d->closes)
        return diag_set(diag, STATUS_REFUSED,
                        "aggregate '%s' cannot be closed; add closes = true to "
                        "its declaration (%s:%d)",
                        d->name, d->file, d->line);
    c->app = app;
    c->dry_run = op_flag(call, "dry_run");
    c->event = (struct append_event){
        .aggregate_type = text_of(op_text(call, "aggregate")),
        .aggregate_id = text_of(op_text(call, "id")),
        .type = TEXT_LITERAL(MESSAGE_CLOSED),
        .payload = TEXT_LITERAL("{}"),
        .expect = op_given(call, "expected") ? APPEND_AT : APPEND_ANY,
        .expected = op_integer(call, "expected"),
    };
    status = script_check_events(app->script, &c->event, 1, &bad, diag);
    if (status == STATUS_OK)
        status = c->dry_run ? predict(c, &call->arena, diag)
                            : closing_prepare(app, app->script, diag);
    if (status == STATUS_OK && !c->dry_run)
        status = tries_run(app->db, close_once, c, diag);
    call->missing = c->missing;
    if (call->missing)
        return diag_set(diag, STATUS_FAILED,
                        "aggregate '%s' has no events with the id '%s'",
                        d->name, op_text(call, "id"));
    return status;
}

static enum status check(struct op_call *call, struct diag *diag)
{
    if (aggregate_check_id(text_of(op_text(call, "id")), diag) == STATUS_OK)
        return STATUS_OK;
    return diag->status = STATUS_USAGE;
}

static const struct op_param params[] = {
    OP_PARAM_REQUIRED("aggregate", "the name of the aggregate"),
    OP_PARAM_REQUIRED("id", "the aggregate id"),
    {.name = "expected",
     .type = OP_INTEGER,
     .argument = "N",
     .max = INT64_MAX,
     .doc = "refuse unless the last event has sequence number N"},
    {.name = "dry_run", .type = OP_FLAG, .doc = "only report; close nothing"},
    {.name = NULL},
};

static const struct result_type result = RESULT("ClosedStream", struct closing,
                                                members);

const struct op op_close[] = {
    {.name = "aggregates.close",
     .doc = "Close a stream, so that nothing can be appended to it",
     .params = params,
     .needs = OP_WRITES | OP_SCRIPTS,
     .check = check,
     .run = run,
     .result = &result},
    {.name = NULL},
};
