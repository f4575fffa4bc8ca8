/* POST /inbox/NAME. The inbox's signature takes the place of a token. */
#include "driver/db/db_guard.h"
#include "feature/inbox/inboxes.h"
#include "front/http/routes.h"

static void run(const struct op_context *context,
                struct admin_request **requests, size_t count)
{
    struct admin_request *request = requests[0];
    const struct admin_fields *fields = &request->headers;
    const char *name = op_text(&request->call, "name");
    struct wire_header *headers = arena_alloc(
        &request->arena, (fields->count + 1) * sizeof(*headers));
    const struct wire_message message = {
        .headers = headers,
        .header_count = fields->count,
        .body = buffer_text(&request->body),
    };
    struct diag diag;

    (void)count;
    for (size_t i = 0; i < fields->count; i++)
        headers[i] = (struct wire_header){text_of(fields->items[i].name),
                                          fields->items[i].value};
    request->failure = inbox_post(context->app, name, &message,
                                  &request->response, &request->code, &diag);
    if (request->failure == STATUS_OK ||
        db_guard_failure(context->app->db) != NULL)
        return;
    if (request->failure == STATUS_BUSY) {
        admin_problem_as(request, PROBLEM_LOCKED,
                         "the message could not be stored; send it again");
        return;
    }
    if (request->code < 500 || request->failure == STATUS_STOPPED) {
        admin_problem(request, request->code, "%s", diag.message);
        request->depends_on_release = request->code == 400 ||
                                      request->code == 404;
        return;
    }
    /* The sender is a third party, so the details go only to the log. */
    log_write(&context->app->log, LOG_ERROR, NULL, "inbox '%s': %s", name,
              diag.message);
    admin_problem(request, request->code,
                  "the message could not be stored; send it again");
}

static const struct op_param params[] = {
    OP_PARAM_REQUIRED("name", "the name of the inbox"),
    {.name = NULL},
};

static const struct op_param signature[] = {
    {.name = "webhook-id", .doc = "the id of the message"},
    {.name = "webhook-timestamp", .doc = "seconds since 1970"},
    {.name = "webhook-signature",
     .doc = "a Standard Webhooks signature; an inbox with another `signature` "
            "requires that service's headers instead"},
    {.name = NULL},
};

static const struct op op = {.name = "inbox.receive",
                             .result = &inbox_post_type,
                             .doc = "Receive a signed webhook",
                             .params = params};

const struct admin_route admin_inbox_routes[] = {
    {.method = "POST",
     .path = "/inbox/{name}",
     .op = &op,
     .body_schema = "{}",
     .ignores_query = true,
     .headers = signature,
     .task = {run, ADMIN_LANE_INBOX, false}},
    {.path = NULL},
};
