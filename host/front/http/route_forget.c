/* Route forget -- POST /v1/subjects/forget. It cannot be undone, so it has a
 * scope of its own and needs a confirmation. */
#include "feature/erasure/op_forget.h"
#include "front/http/routes.h"

static void check_confirmation(struct admin_request *request)
{
    const struct op_call *call = &request->call;

    if (request->query.count > 0)
        admin_problem(request, 400,
                      "send the arguments in the body, because proxies log "
                      "URLs");
    else if (!op_flag(call, "dry_run") &&
             !text_equal(text_of(op_text(call, "confirm")),
                         text_of(op_text(call, "subject"))))
        admin_problem(request, 400,
                      "an erasure cannot be undone; repeat the subject in "
                      "'confirm', or set 'dry_run'");
}

static void forget(const struct op_context *context,
                   struct admin_request **requests, size_t count)
{
    struct admin_request *request = requests[0];
    const struct erasure_report *report;
    struct diag diag;
    enum status status = op_run(&request->call, context, &diag);

    (void)count;
    report = request->call.data;
    if (status != STATUS_OK || report->dry_run ||
        report->obstacles.count == 0) {
        admin_finish(request, status, &diag);
        return;
    }
    diag_set(&diag, STATUS_REFUSED, "%s; see 'obstacles'",
             report->refused ? "nothing was erased"
                             : "the subject was only partly erased");
    admin_fail(request, &diag);
    admin_problem_extend(request, buffer_text(&request->call.json));
}

const struct admin_route admin_forget_routes[] = {
    {.method = "POST",
     .path = "/v1/subjects/forget",
     .scope = ADMIN_FORGET,
     .op = op_forget,
     .prepare = check_confirmation,
     .task = {.run = forget, .lane = ADMIN_LANE_OPERATE}},
    {.path = NULL},
};
