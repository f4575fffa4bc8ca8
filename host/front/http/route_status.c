/* Status routes -- the status report as JSON and as metrics. Like the command
 * line they poll again to confirm a stall, but hold no thread in between. */
#include "app/ops/operate/op_consumers.h"
#include "app/status/status_json.h"
#include "app/status/status_lock.h"
#include "app/status/status_metrics.h"
#include "app/status/status_rate.h"
#include "base/telemetry/metrics.h"
#include "front/http/routes.h"

#define TICK_US (CLOCK_SECOND / 20)

struct sampling {
    struct status_report report;
    int polls;
    int64_t next_at; /* monotonic time of the next poll */
};

static void release(void *state)
{
    status_report_free(&((struct sampling *)state)->report);
}

static enum status poll_once(const struct op_context *context,
                             const char *consumer, struct sampling *s,
                             struct diag *diag)
{
    struct application *app = context->app;
    struct status_request asked = {.consumer = consumer,
                                   .before = s->polls > 0 ? &s->report : NULL};
    struct status_report report;
    enum status status;

    if (app->script != NULL)
        asked.declarations = script_declarations(app->script,
                                                 &asked.ndeclarations);
    else
        asked.script_error = context->script_error;
    status = status_read(app, &asked, &report, diag);
    if (status != STATUS_OK)
        return status;
    /* Copy the names, because a reload may free the declarations before the
     * next poll compares them. */
    for (size_t i = 0; i < report.nconsumers; i++)
        report.consumers[i].name = arena_string(
            &report.arena, text_of(report.consumers[i].name));
    status_report_free(&s->report);
    s->report = report;
    s->polls++;
    return STATUS_OK;
}

/* Returns the final report, or NULL after failing or postponing the request. */
static const struct status_report *sample(const struct op_context *context,
                                          struct admin_request *request)
{
    struct op_call *call = &request->call;
    struct sampling *s = request->state;
    struct diag diag;

    if (s == NULL) {
        request->state = s = arena_alloc(&request->arena, sizeof(*s));
        request->release = release;
        *s = (struct sampling){.polls = 0};
    }
    if (clock_monotonic() >= s->next_at) {
        int64_t pause;

        if (poll_once(context, op_text(call, "consumer"), s, &diag) !=
            STATUS_OK) {
            call->missing = diag.status == STATUS_USAGE;
            admin_fail(request, &diag);
            return NULL;
        }
        pause = status_rate_pause(&s->report, s->polls);
        if (pause == 0 ||
            (op_text(call, "sample") != NULL && !op_flag(call, "sample")))
            return &s->report;
        s->next_at = clock_monotonic() + pause;
    }
    admin_postpone(request, TICK_US);
    return NULL;
}

static void run_json(const struct op_context *context,
                     struct admin_request **requests, size_t count)
{
    const struct status_report *report = sample(context, requests[0]);
    struct op_call *call = &requests[0]->call;
    struct diag diag;

    (void)count;
    if (report == NULL)
        return;
    status_json_write(report, &call->json);
    if (status_lock_failure(report, &diag) == STATUS_OK) {
        admin_finish(requests[0], STATUS_OK, NULL);
        return;
    }
    /* The schema of a successful answer allows no unread figures. */
    admin_fail(requests[0], &diag);
    admin_problem_extend(requests[0],
                         (struct text){call->json.data, call->json.len - 1});
    buffer_clear(&call->json);
}

static void run_metrics(const struct op_context *context,
                        struct admin_request **requests, size_t count)
{
    const struct status_report *report = sample(context, requests[0]);
    struct exposition e = {.count = 0};

    (void)count;
    if (report == NULL)
        return;
    status_metrics_write(report, context->app->script, &e);
    metrics_expose(context->app->telemetry.metrics, &e);
    exposition_finish(&e, &requests[0]->response);
    requests[0]->content_type = EXPOSITION_TYPE;
    requests[0]->code = 200;
}

static const struct op metrics = {
    .name = "metrics",
    .doc = "Report metrics in the Prometheus text format",
    .params = op_no_params};

const struct admin_route admin_status_routes[] = {
    {.method = "GET",
     .path = "/v1/status",
     .scope = ADMIN_READ,
     .op = &op_consumers[OP_STATUS],
     .task = {run_json, ADMIN_LANE_MONITOR, false}},
    {.method = "GET",
     .path = "/v1/consumers/{consumer}",
     .scope = ADMIN_READ,
     .op = &op_consumers[OP_CONSUMERS_SHOW],
     .task = {run_json, ADMIN_LANE_MONITOR, false}},
    {.method = "GET",
     .path = "/metrics",
     .scope = ADMIN_READ,
     .narrow = ADMIN_METRICS,
     .op = &metrics,
     .produces = "text/plain",
     .task = {run_metrics, ADMIN_LANE_MONITOR, false}},
    {.path = NULL},
};
