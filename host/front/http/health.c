/* Health -- /livez and /readyz. They need no token, so they reveal no details.
 */
#include "front/http/routes.h"
#include "store/topic/high_water_mark.h"

static void health_members(struct result *r, const void *value)
{
    (void)value;
    result_constant(r, "status", "ok");
}

static const struct result_type health = RESULT("Health", const char *,
                                                health_members);

static void answer_ok(struct admin_request *request)
{
    /* admin_answer needs an `op`, which /healthz lacks. */
    result_write(&(struct result){.out = &request->response}, &health,
                 &(const char *){NULL});
    request->code = 200;
}

/* The pool has verified the schema, the release and the host's state by now. */
static void check_ready(const struct op_context *context,
                        struct admin_request **requests, size_t count)
{
    struct high_water_mark mark;
    struct diag diag;
    enum status status = high_water_mark_read(context->app->db,
                                              TOPIC_EVENT_STORE, &mark, &diag);

    if (status == STATUS_OK)
        status = db_check_writable(context->app->db, &diag);
    for (size_t i = 0; i < count; i++) {
        requests[i]->failure = status;
        if (status == STATUS_OK)
            answer_ok(requests[i]);
        else
            admin_problem(requests[i], 503, "the database is unavailable");
    }
}

static const struct op live = {.name = "livez",
                               .result = &health,
                               .doc = "Check that the server responds",
                               .params = op_no_params};
static const struct op ready = {.name = "readyz",
                                .result = &health,
                                .doc = "Check that the host runs the current "
                                       "release and can write to its database",
                                .params = op_no_params};

const struct admin_route admin_health_routes[] = {
    {.method = "GET", .path = "/livez", .op = &live, .prepare = answer_ok},
    {.method = "GET", .path = "/healthz", .prepare = answer_ok},
    {.method = "GET",
     .path = "/readyz",
     .op = &ready,
     .task = {check_ready, ADMIN_LANE_HEALTH, true}},
    {.path = NULL},
};
