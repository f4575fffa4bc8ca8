/* POST /v1/commands. Concurrent commands share a transaction. */
#include "app/command/command_group.h"
#include "base/memory.h"
#include "base/telemetry/traceparent.h"
#include "front/http/access.h"
#include "front/http/routes.h"
#include "store/input/event_record.h"

static struct aggregate_command target_of(const struct op_call *call)
{
    const char *expected = op_text(call, "expected");

    if (op_param_find(call->op, "decision") != NULL)
        return aggregate_decision(text_of(op_text(call, "decision")));
    return (struct aggregate_command){
        .aggregate = text_of(op_text(call, "aggregate")),
        .id = text_of(op_text(call, "id")),
        .name = text_of(op_text(call, "name")),
        .has_expected = expected != NULL && strcmp(expected, "any") != 0,
        .expected = expected != NULL && strcmp(expected, "none") == 0
                        ? MESSAGE_NO_SEQUENCE
                        : op_integer(call, "expected"),
    };
}

static void prepare(struct admin_request *request)
{
    const char *key = admin_header(request, "Idempotency-Key");
    const char *body = request->body.len > 0 ? request->body.data : "{}";

    if (!admin_access_require(request, target_of(&request->call).aggregate))
        return;
    if (key != NULL && key[0] == '\0')
        admin_problem(request, 400, "Idempotency-Key is empty");
    else if ((int64_t)request->body.len > request->settings->limit_payload)
        admin_problem(request, 413, "the arguments exceed limits.payload");
    else if (body[strspn(body, " \t\r\n")] != '{')
        admin_problem_as(request, PROBLEM_INVALID_ARGUMENTS,
                         "the arguments must be a JSON object");
}

static struct aggregate_command command_of(struct admin_request *request)
{
    const char *key = admin_header(request, "Idempotency-Key");
    struct aggregate_command command = target_of(&request->call);

    command.from_http = true;
    command.args = request->body.len > 0 ? buffer_text(&request->body)
                                         : TEXT_NONE;
    command.metadata = text_of(admin_header(request, "Moontide-Metadata"));
    command.has_command_id = key != NULL || request->state != NULL;
    if (request->state != NULL)
        command.command_id = *(struct uuid *)request->state;
    else if (key != NULL)
        command.command_id = event_record_id(TEXT_NONE, text_of(key));
    command.metadata = traceparent_default(
        command.metadata, text_of(admin_header(request, "traceparent")),
        request->settings->limit_payload, &request->arena);
    return command;
}

static void answer(void *arg, size_t index,
                   const struct aggregate_outcome *outcome,
                   const struct diag *diag)
{
    struct admin_request *request = ((struct admin_request **)arg)[index];
    int64_t position = 0;

    if (diag != NULL) {
        if (diag->status == STATUS_USAGE)
            admin_problem_as(request, PROBLEM_UNKNOWN_COMMAND, "%s",
                             diag->message);
        else if (diag->status == STATUS_FAILED)
            admin_problem_as(request,
                             outcome->invalid ? PROBLEM_INVALID_ARGUMENTS
                                              : PROBLEM_SCRIPT,
                             "%s", diag->message);
        /* The full error message would reveal another caller's command and
         * aggregate. */
        else if (admin_problem_of_diag(diag) == PROBLEM_ID_REUSED &&
                 !admin_access_has(request, ADMIN_READ | ADMIN_EVENTS,
                                   TEXT_NONE))
            admin_problem_as(request, PROBLEM_ID_REUSED,
                             "the Idempotency-Key was used for another command "
                             "or aggregate, or with other arguments; if this "
                             "is a retry, the command has run and "
                             "must not be sent again; otherwise use a new key");
        else
            admin_fail(request, diag);
        return;
    }
    op_write(&request->call, outcome);
    if (outcome->rejected) {
        admin_problem(request, 422, TEXT_FORMAT, TEXT_ARGS(outcome->reason));
        admin_problem_extend(request, buffer_text(&request->call.json));
        return;
    }
    for (size_t i = 0; i < outcome->nevents; i++)
        if (outcome->events[i].position > position)
            position = outcome->events[i].position;
    admin_set_position(request, TOPIC_EVENT_STORE, position);
    admin_finish(request, STATUS_OK, NULL);
}

static void run(const struct op_context *context,
                struct admin_request **requests, size_t count)
{
    struct aggregate_command *commands = mem_alloc(count * sizeof(*commands));

    for (size_t i = 0; i < count; i++)
        commands[i] = command_of(requests[i]);
    command_group_run(context->app, commands, count, answer, requests);
    /* A command that found a lock runs again with the same id, because an
     * earlier commit may have gone unacknowledged. */
    for (size_t i = 0; i < count; i++)
        if (requests[i]->failure == STATUS_BUSY) {
            requests[i]->state = arena_alloc(&requests[i]->arena,
                                             sizeof(struct uuid));
            *(struct uuid *)requests[i]->state = commands[i].command_id;
        }
    mem_free(commands);
}

static const char *const expectations[] = {"any", "none", NULL};

static const struct op_param params[] = {
    OP_PARAM_REQUIRED("aggregate", "the aggregate type"),
    OP_PARAM_REQUIRED("id", "the id of the aggregate"),
    OP_PARAM_REQUIRED("name", "the name of the command"),
    {.name = "expected",
     .type = OP_INTEGER,
     .choices = expectations,
     .min = -1,
     .max = INT64_MAX,
     .doc = "the sequence number of the aggregate's last event; -1 or none: "
            "no event"},
    {.name = NULL},
};

static const struct op_param headers[] = {
    {.name = "Idempotency-Key",
     .doc = "the command id; a retry returns the first outcome"},
    {.name = "Moontide-Metadata",
     .doc = "a JSON object that is stored with the events"},
    {.name = NULL},
};

static const struct op op = {
    .name = "commands.run",
    .result = &command_outcome_type,
    .doc = "Run a command; 422 if the aggregate rejects it",
    .params = params};

static const struct op_param decision_params[] = {
    OP_PARAM_REQUIRED("decision", "the name of the decision"),
    {.name = NULL},
};

static const struct op decision_op = {
    .name = "decisions.run",
    .result = &command_outcome_type,
    .doc = "Run a decision; 422 if it rejects the arguments",
    .params = decision_params};

const struct admin_route admin_command_routes[] = {
    {.method = "POST",
     .path = "/v1/commands/{aggregate}/{id}/{name}",
     .scope = ADMIN_WRITE,
     .narrow = ADMIN_COMMANDS | ADMIN_WRITE,
     .op = &op,
     .body_schema = "{\"type\":\"object\",\"additionalProperties\":true}",
     .headers = headers,
     .prepare = prepare,
     .task = {run, ADMIN_LANE_COMMAND, true}},
    {.method = "POST",
     .path = "/v1/decisions/{decision}",
     .scope = ADMIN_WRITE,
     .narrow = ADMIN_COMMANDS | ADMIN_WRITE,
     .op = &decision_op,
     .body_schema = "{\"type\":\"object\",\"additionalProperties\":true}",
     .headers = headers,
     .prepare = prepare,
     .task = {run, ADMIN_LANE_COMMAND, true}},
    {.path = NULL},
};
