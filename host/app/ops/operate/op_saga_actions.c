/* An operator's actions on one saga, and on all that match a filter. */
#include "app/ops/operate/saga_sweep.h"
#include "model/saga/saga_delete.h"

/* clang-format off */
#define ONE  OP_SAGAS_ONE, OP_PARAM_DRY_RUN
#define MANY OP_SAGAS_FILTERS, OP_PARAMS_ACTION("all sagas, or all of the type")
#define FRESH                                                                  \
    {.name = "fresh", .type = OP_FLAG,                                         \
     .doc = "build the message again, with the current scripts and a new id"}
#define FORCE                                                                  \
    {.name = "force", .type = OP_FLAG,                                         \
     .doc = "delete an active saga, or replace a message that may have been "  \
            "delivered"}
/* clang-format on */

static const struct op_param retry_params[] = {
    ONE, FRESH, FORCE, {.name = NULL}};
static const struct op_param cancel_params[] = {ONE, {.name = NULL}};
static const struct op_param delete_params[] = {
    OP_SAGAS_ONE, FORCE, OP_PARAM_DRY_RUN, {.name = NULL}};
static const struct op_param retry_many_params[] = {
    MANY, FRESH, FORCE, {.name = NULL}};
static const struct op_param cancel_many_params[] = {MANY, {.name = NULL}};
static const struct op_param delete_many_params[] = {
    MANY, FORCE, {.name = NULL}};

static const struct op_param confirm_params[] = {
    OP_SAGAS_ONE,
    OP_PARAM_REQUIRED("step", "the step that awaits a reply"),
    OP_PARAM_DRY_RUN,
    {.name = "payload",
     .type = OP_OBJECT,
     .argument = "JSON",
     .doc = "the payload of the missing reply, for the saga's handlers, or the "
            "result of a call"},
    {.name = "command",
     .type = OP_FLAG,
     .doc = "only if the step's command is awaited"},
    {.name = "compensation",
     .type = OP_FLAG,
     .doc = "only if the step's compensation is awaited"},
    {.name = NULL},
};

static enum status check_retry(struct op_call *call, struct diag *diag)
{
    if (op_flag(call, "force") && !op_flag(call, "fresh"))
        return diag_set(diag, STATUS_USAGE, "--force requires --fresh");
    return call->op->subject != NULL ? op_selection_check(call, diag)
                                     : STATUS_OK;
}

static enum status check_confirm(struct op_call *call, struct diag *diag)
{
    if (op_flag(call, "command") && op_flag(call, "compensation"))
        return diag_set(diag, STATUS_USAGE,
                        "give either --command or --compensation");
    return STATUS_OK;
}

/* --- results -------------------------------------------------------------- */

static void dry_run_member(struct result *r)
{
    if (result_if(r, r->context != NULL && op_flag(r->context, "dry_run")))
        result_bool(r, "dry_run?", true);
}

static void request_members(struct result *r, const void *value)
{
    const struct saga_step_receipt *receipt = value;

    result_text(r, "step", receipt->row.name);
    result_integer(r, "round", receipt->row.round);
    result_bool(r, "compensation", receipt->row.has_compensation_id);
    dry_run_member(r);
}

static void cancellation_members(struct result *r, const void *value)
{
    const struct saga_step_receipt *receipt = value;

    result_text(r, "step", receipt->row.name);
    result_integer(r, "changed", !receipt->unchanged);
    dry_run_member(r);
}

struct deleted {
    struct saga_step_subject subject;
    struct saga_deletion counts;
    int64_t staged; /* -1: unknown */
};

static void deleted_members(struct result *r, const void *value)
{
    const struct deleted *deleted = value;
    const struct saga_deletion *d = &deleted->counts;

    result_text(r, "type", deleted->subject.saga_type);
    result_text(r, "id", deleted->subject.saga_id);
    result_string(r, "state", d->completed ? "completed" : "active");
    result_id(r, "instance", &d->instance);
    result_integer(r, "deadlines", d->deadlines);
    result_integer(r, "steps", d->steps);
    result_integer_if(r, "outbox|null", deleted->staged >= 0, deleted->staged);
    dry_run_member(r);
}

static const struct result_type request_type = RESULT(
    "SagaRequest", struct saga_step_receipt, request_members);
static const struct result_type cancellation_type = RESULT(
    NULL, struct saga_step_receipt, cancellation_members);
static const struct result_type deleted_type = RESULT(NULL, struct deleted,
                                                      deleted_members);

/* --- transactions --------------------------------------------------------- */

static enum status store_order(struct op_call *call, enum saga_step_order order,
                               const struct saga_step_subject *subject,
                               struct arena *arena,
                               struct saga_step_receipt *receipt,
                               struct diag *diag)
{
    const struct saga_step_request request = {
        .order = order,
        .step = text_of(op_text(call, "step")),
        .fresh = op_flag(call, "fresh"),
        .force = op_flag(call, "force"),
        .payload = text_of(op_text(call, "payload")),
        .command = op_flag(call, "command"),
        .compensation = op_flag(call, "compensation"),
        .declaration = call->context.app->script != NULL
                           ? op_declaration(call, subject->saga_type.data)
                           : NULL,
    };
    const int64_t since = clock_monotonic();
    enum status status;

    do
        status = saga_step_operate(&call->env, subject, &request, arena,
                                   receipt, diag);
    while (saga_sweep_repeats(status, diag, since));
    return status;
}

static enum status delete_saga(struct op_call *call,
                               const struct saga_step_subject *subject,
                               struct arena *arena,
                               struct saga_deletion *deletion,
                               struct diag *diag)
{
    const int64_t since = clock_monotonic();
    enum status status;

    do
        status = saga_delete(&call->env, call->env.names, subject,
                             op_flag(call, "force"), arena, deletion, diag);
    while (saga_sweep_repeats(status, diag, since));
    return status;
}

/* --- one saga ------------------------------------------------------------- */

static struct saga_step_subject subject_of(const struct op_call *call)
{
    return (struct saga_step_subject){text_of(op_text(call, "type")),
                                      text_of(op_text(call, "id"))};
}

static enum status run_order(struct op_call *call, enum saga_step_order order,
                             struct diag *diag)
{
    const struct saga_step_subject subject = subject_of(call);

    return store_order(call, order, &subject, &call->arena,
                       op_data(call, sizeof(struct saga_step_receipt)), diag);
}

static enum status run_retry(struct op_call *call, struct diag *diag)
{
    return run_order(call, SAGA_STEP_RETRY, diag);
}

static enum status run_confirm(struct op_call *call, struct diag *diag)
{
    return run_order(call, SAGA_STEP_CONFIRM, diag);
}

static enum status run_cancel(struct op_call *call, struct diag *diag)
{
    return run_order(call, SAGA_STEP_CANCEL, diag);
}

static enum status run_delete(struct op_call *call, struct diag *diag)
{
    struct deleted *deleted = op_data(call, sizeof(*deleted));
    enum status status;

    deleted->subject = subject_of(call);
    deleted->counts.counts_deadlines = true;
    status = delete_saga(call, &deleted->subject, &call->arena,
                         &deleted->counts, diag);
    call->missing = status == STATUS_FAILED;
    if (status == STATUS_OK)
        deleted->staged = saga_delete_count_staged(&call->env,
                                                   &deleted->subject);
    return status;
}

/* --- many sagas ----------------------------------------------------------- */

static bool awaits_reply(const struct saga_listed *saga)
{
    return saga->step.data != NULL;
}

static bool is_active(const struct saga_listed *saga)
{
    return !saga->instance.completed;
}

static enum status retry_each(struct op_call *call,
                              const struct saga_step_subject *subject,
                              struct arena *arena, bool *changed,
                              struct diag *diag)
{
    struct saga_step_receipt receipt = {.unchanged = false};
    enum status status = store_order(call, SAGA_STEP_RETRY, subject, arena,
                                     &receipt, diag);

    *changed = !receipt.unchanged;
    return receipt.unchanged ? STATUS_OK : status;
}

static enum status cancel_each(struct op_call *call,
                               const struct saga_step_subject *subject,
                               struct arena *arena, bool *changed,
                               struct diag *diag)
{
    struct saga_step_receipt receipt = {.unchanged = false};
    enum status status = store_order(call, SAGA_STEP_CANCEL, subject, arena,
                                     &receipt, diag);

    *changed = !receipt.unchanged;
    return status;
}

static enum status delete_each(struct op_call *call,
                               const struct saga_step_subject *subject,
                               struct arena *arena, bool *changed,
                               struct diag *diag)
{
    struct saga_deletion deletion = {.counts_deadlines = false};

    *changed = true;
    return delete_saga(call, subject, arena, &deletion, diag);
}

static enum status run_retry_many(struct op_call *call, struct diag *diag)
{
    static const struct saga_sweep_action action = {awaits_reply, retry_each};

    return saga_sweep(call, &action, diag);
}

static enum status run_cancel_many(struct op_call *call, struct diag *diag)
{
    static const struct saga_sweep_action action = {is_active, cancel_each};

    return saga_sweep(call, &action, diag);
}

static enum status run_delete_many(struct op_call *call, struct diag *diag)
{
    static const struct saga_sweep_action action = {NULL, delete_each};

    return saga_sweep(call, &action, diag);
}

const struct op op_saga_actions[] = {
    {.name = "sagas.retry",
     .doc = "Resend the pending command or compensation",
     .path = "/v1/sagas/{type}/{id}/retry",
     .params = retry_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .check = check_retry,
     .run = run_retry,
     .result = &request_type},
    {.name = "sagas.confirm",
     .doc = "Mark the pending command or compensation as done",
     .path = "/v1/sagas/{type}/{id}/confirm",
     .params = confirm_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .check = check_confirm,
     .run = run_confirm,
     .result = &request_type},
    {.name = "sagas.cancel",
     .doc = "Cancel a saga, and compensate its steps",
     .path = "/v1/sagas/{type}/{id}/cancel",
     .params = cancel_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_cancel,
     .result = &cancellation_type},
    {.name = "sagas.delete",
     .doc = "Delete a saga with its steps and deadlines",
     .path = "/v1/sagas/{type}/{id}/delete",
     .params = delete_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_delete,
     .result = &deleted_type},
    {.name = "sagas.retry-many",
     .doc = "Resend the pending messages of all matching sagas",
     .path = "/v1/sagas/retry",
     .params = retry_many_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = check_retry,
     .run = run_retry_many,
     .result = &saga_sweep_result,
     .subject = &op_sagas_subject},
    {.name = "sagas.cancel-many",
     .doc = "Cancel all matching sagas",
     .path = "/v1/sagas/cancel",
     .params = cancel_many_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = op_selection_check,
     .run = run_cancel_many,
     .result = &saga_sweep_result,
     .subject = &op_sagas_subject},
    {.name = "sagas.delete-many",
     .doc = "Delete all matching sagas",
     .path = "/v1/sagas/delete",
     .params = delete_many_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = op_selection_check,
     .run = run_delete_many,
     .result = &saga_sweep_result,
     .subject = &op_sagas_subject},
    {.name = NULL},
};
