/* The routes that compute a state from events: the past of a read model, and
 * the state of an aggregate. */
#include "app/ops/read/op_aggregates.h"
#include "app/ops/read/op_history.h"
#include "app/ops/read/op_read_models.h"
#include "front/http/access.h"
#include "front/http/routes.h"

static void require_projection(struct admin_request *request)
{
    admin_access_require(request,
                         text_of(op_text(&request->call, "projection")));
}

static void require_aggregate(struct admin_request *request)
{
    admin_access_require(request,
                         text_of(op_text(&request->call, "aggregate")));
}

static void run_history(const struct op_context *context,
                        struct admin_request **requests, size_t count)
{
    const struct script *script = context->app->script;
    const char *name = op_text(&requests[0]->call, "projection");
    const struct declaration *d;
    struct diag diag;

    if (op_read_projection(script, op_read_current_name(script, name), &d,
                           &diag) == STATUS_OK)
        admin_run_operation(context, requests, count);
    else
        admin_problem_as(requests[0], PROBLEM_UNKNOWN_PROJECTION, "%s",
                         diag.message);
}

static void run_aggregate(const struct op_context *context,
                          struct admin_request **requests, size_t count)
{
    struct admin_request *request = requests[0];
    struct diag diag;
    enum status status = op_run(&request->call, context, &diag);

    (void)count;
    if (status == STATUS_FAILED && !request->call.missing)
        admin_problem_as(request, PROBLEM_SCRIPT, "%s", diag.message);
    else
        admin_finish(request, status, &diag);
}

/* A replay can be long, so these routes stay out of the applications' lane. */
const struct admin_route admin_replay_routes[] = {
    {.method = "GET",
     .path = "/v1/read-models/{projection}/{key}/at/{at}",
     .scope = ADMIN_READ,
     .narrow = ADMIN_HISTORY,
     .op = &op_history[OP_HISTORY_AT],
     .prepare = require_projection,
     .task = {run_history, ADMIN_LANE_INSPECT, false}},
    {.method = "GET",
     .path = "/v1/read-models/{projection}/{key}/history",
     .scope = ADMIN_READ,
     .narrow = ADMIN_HISTORY,
     .op = &op_history[OP_HISTORY_LIST],
     .prepare = require_projection,
     .task = {run_history, ADMIN_LANE_INSPECT, false}},
    {.method = "GET",
     .path = "/v1/aggregates/{aggregate}/{id}",
     .scope = ADMIN_READ,
     .narrow = ADMIN_EVENTS,
     .op = op_aggregates,
     .prepare = require_aggregate,
     .task = {run_aggregate, ADMIN_LANE_INSPECT, false}},
    {.path = NULL},
};
