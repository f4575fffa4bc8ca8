/* GET /v1/queries/{query}. */
#include "feature/query/op_query.h"
#include "front/http/access.h"
#include "front/http/routes.h"

static bool is_option(const char *name)
{
    return strcmp(name, "query") != 0 &&
           op_param_find(&op_query_route, name) != NULL;
}

static enum status bind(struct admin_request *request, struct diag *diag)
{
    const struct admin_field *fields = request->query.items;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < request->query.count; i++)
        if (is_option(fields[i].name))
            status = op_set(&request->call, fields[i].name, fields[i].value,
                            diag);
    if (status == STATUS_OK)
        status = op_check(&request->call, diag);
    for (size_t i = 0; status == STATUS_OK && i < request->query.count; i++)
        if (!is_option(fields[i].name))
            op_query_add(&request->call, fields[i].name, fields[i].value);
    return status;
}

static void prepare(struct admin_request *request)
{
    struct diag diag;

    if (!admin_access_require(request,
                              text_of(op_text(&request->call, "query"))))
        return;
    if (bind(request, &diag) != STATUS_OK)
        admin_fail(request, &diag);
    else if (op_integer(&request->call, "timeout") > ADMIN_WAIT_MAX)
        admin_problem(request, 400, "'timeout' is at most 60s");
    else
        request->waits = ((const struct op_query *)request->call.data)
                             ->wait.position > 0;
}

static void run(const struct op_context *context,
                struct admin_request **requests, size_t count)
{
    struct admin_request *request = requests[0];
    const struct op_query *q = request->call.data;
    const int64_t waited = clock_monotonic() - request->began_at;
    struct diag diag;
    bool ready;
    enum status status = op_query_try(&request->call, context->app, waited,
                                      &ready, &diag);

    (void)count;
    if (status == STATUS_OK && !ready)
        admin_postpone(request, read_progress_interval(waited));
    else if (q->invalid)
        admin_problem_as(request,
                         q->query == NULL ? PROBLEM_UNKNOWN_QUERY
                                          : PROBLEM_INVALID_ARGUMENTS,
                         "%s", diag.message);
    else if (status == STATUS_BUSY && !ready)
        admin_problem(request, 504, "%s", diag.message);
    else if (status == STATUS_FAILED)
        admin_problem_as(request, PROBLEM_QUERY_TIMEOUT, "%s", diag.message);
    else if (status == STATUS_PERMANENT || status == STATUS_INVALID)
        admin_problem_as(request, PROBLEM_SCRIPT, "%s", diag.message);
    else
        admin_finish(request, status, &diag);
}

const struct admin_route admin_query_routes[] = {
    {.method = "GET",
     .path = "/v1/queries/{query}",
     .scope = ADMIN_READ,
     .narrow = ADMIN_QUERIES,
     .op = &op_query_route,
     .ignores_query = true,
     .prepare = prepare,
     .task = {run, ADMIN_LANE_QUERY, false}},
    {.path = NULL},
};
