/* Health -- /livez and /readyz. They need no token, so they reveal no details.
 */
#include "engine/rows/owner.h"
#include "front/http/routes.h"
#include "store/topic/high_water_mark.h"

/* An abandoned consumer is only a warning. A failed probe would take the routes
 * of every remaining host out of service. */
static void health_members(struct result *r, const void *value)
{
    const char *const *warning = value;

    result_constant(r, "status", "ok");
    result_string(r, "warning?", *warning);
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

#define STOPPED "a consumer has stopped (see `moontide status`)"

static enum status note_abandoned(void *arg, struct db_rows *row,
                                  struct diag *diag)
{
    const char **warning = arg;

    (void)diag;
    /* This route needs no token, so it shows no stored reason. */
    if (db_is_null(row, 2))
        *warning = STOPPED ": " OWNER_ABANDONED;
    else if (*warning == NULL)
        *warning = STOPPED;
    return STATUS_OK;
}

/* The pool has verified the schema and loaded the scripts by now. */
static void check_ready(const struct op_context *context,
                        struct admin_request **requests, size_t count)
{
    struct high_water_mark mark;
    const char *warning = NULL;
    struct diag diag;
    enum status status = high_water_mark_read(context->app->db,
                                              TOPIC_EVENT_STORE, &mark, &diag);

    if (status == STATUS_OK)
        status = db_check_writable(context->app->db, &diag);
    if (status == STATUS_OK)
        (void)!owner_each_abandoned(context->app->db, note_abandoned, &warning,
                                    &diag);
    for (size_t i = 0; i < count; i++) {
        requests[i]->failure = status;
        if (warning != NULL)
            admin_answer(requests[i], &warning);
        else if (status == STATUS_OK)
            answer_ok(requests[i]);
        else
            admin_problem(requests[i], 503, "the database is unavailable");
    }
}

static const struct op live = {.name = "livez",
                               .result = &health,
                               .doc = "Check that the server responds",
                               .params = op_no_params};
static const struct op ready = {
    .name = "readyz",
    .result = &health,
    .doc = "Check that the server can write to its database",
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
