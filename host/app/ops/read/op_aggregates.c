#include "app/ops/read/op_aggregates.h"

#include "app/archived_reads.h"
#include "app/command/command_run.h"

static const struct op_param params[] = {
    OP_PARAM_REQUIRED("aggregate", "the name of the aggregate"),
    OP_PARAM_REQUIRED("id", "the aggregate id"),
    {.name = NULL},
};

static enum status check(struct op_call *call, struct diag *diag)
{
    if (aggregate_check_id(text_of(op_text(call, "id")), diag) == STATUS_OK)
        return STATUS_OK;
    return diag->status = STATUS_USAGE;
}

static enum status check_archives(struct op_call *call,
                                  const struct declaration *d,
                                  struct diag *diag)
{
    const struct text type = text_of(d->name),
                      id = text_of(op_text(call, "id"));
    const struct event_filter filter = {.aggregates = &type, .naggregates = 1};
    struct archived_streams archived = archived_reads_of(call->context.app,
                                                         &call->arena);
    struct buffer files = BUFFER_EMPTY;
    enum status status = archived_streams_read(&archived, diag);

    if (status == STATUS_OK)
        status = archived_streams_of_ids(&archived, &filter, &id, 1, &files,
                                         diag);
    if (status == STATUS_OK && files.len > 0)
        status = archived_streams_refuse(&files, diag,
                                         "the state of %s '%s' cannot be shown",
                                         d->name, id.data);
    buffer_free(&files);
    return status;
}

static enum status load(struct op_call *call, const struct declaration *d,
                        struct aggregate_state *state, struct diag *diag)
{
    struct application *app = call->context.app;
    struct aggregates *aggregates = NULL;
    enum status status = command_open(app, &aggregates, diag);

    if (status == STATUS_OK)
        status = db_begin_read(app->db, diag);
    if (status == STATUS_OK)
        status = check_archives(call, d, diag);
    if (status == STATUS_OK)
        status = aggregate_state_read(aggregates, app->db, d,
                                      text_of(op_text(call, "id")),
                                      &call->arena, state, diag);
    db_rollback(app->db);
    aggregates_close(aggregates);
    return status;
}

static void state_members(struct result *r, const void *value)
{
    const struct aggregate_state *state = value;
    const struct op_call *call = r->context;

    result_string(r, "aggregate",
                  call != NULL ? op_text(call, "aggregate") : NULL);
    result_string(r, "id", call != NULL ? op_text(call, "id") : NULL);
    result_json(r, "state", state->json);
    result_integer(r, "version", state->version);
    result_integer(r, "loaded", state->loaded);
    result_integer_if(r, "snapshot|null", state->snapshot >= 0,
                      state->snapshot);
    if (result_if(r, state->closed))
        result_bool(r, "closed?", true);
}

static enum status run(struct op_call *call, struct diag *diag)
{
    struct aggregate_state *state = op_data(call, sizeof(*state));
    const struct declaration *d = NULL;
    size_t count = 0;
    const struct declaration *list = script_aggregates(
        call->context.app->script, &count);
    enum status status = aggregate_find(
        list, count, text_of(op_text(call, "aggregate")), &d, diag);

    call->missing = d == NULL;
    if (d == NULL)
        return status;
    status = load(call, d, state, diag);
    if (status != STATUS_OK)
        return status;
    call->missing = state->json.data == NULL;
    if (call->missing)
        return diag_set(diag, STATUS_FAILED,
                        "aggregate '%s' has no events with the id '%s'",
                        d->name, op_text(call, "id"));
    return STATUS_OK;
}

const struct op op_aggregates[] = {
    {.name = "aggregates.show",
     .doc = "Show the state of an aggregate, as its next command sees it",
     .params = params,
     .needs = OP_SCRIPTS,
     .check = check,
     .run = run,
     .result = RESULT_OF(struct aggregate_state, state_members)},
    {.name = NULL},
};
