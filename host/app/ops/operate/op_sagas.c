/* Operations on sagas. */
#include "app/ops/op_subject.h"
#include "app/ops/operate/op_deadlines.h"
#include "app/ops/ops.h"
#include "app/optional_tables.h"
#include "model/saga/saga_association_store.h"
#include "model/saga/saga_delete.h"
#include "model/saga/saga_list.h"
#include "model/saga/saga_revision.h"

#include <inttypes.h>

#define DEADLINES_SHOWN    1000
#define ASSOCIATIONS_SHOWN 1000
#define TRY_FOR_US         (10 * CLOCK_SECOND)

#define TYPE OP_PARAM_REQUIRED("type", "the saga type")
#define ID   OP_PARAM_REQUIRED("id", "the id of the saga")

static const char *const states[] = {"active",  "completed",  "stuck",
                                     "overdue", "unanswered", NULL};
static const char *const outcomes[] = {"completed", "compensated", "cancelled",
                                       NULL};

static const struct op_param list_params[] = {
    {.name = "type", .argument = "TYPE", .doc = "only this saga type"},
    {.name = "id", .no_option = true, .doc = "only sagas with this id"},
    {.name = "state",
     .argument = "S",
     .choices = states,
     .doc = "only this state; unanswered means stuck or overdue"},
    {.name = "outcome",
     .argument = "O",
     .choices = outcomes,
     .doc = "only sagas that ended this way"},
    {.name = "association",
     .argument = "NAME=VALUE",
     .doc = "only the saga with this association; needs the type"},
    OP_PARAMS_SEARCH("the id or state", "started"),
    OP_PARAM_LIMIT,
    OP_PARAM_CURSOR,
    {.name = NULL},
};

static const struct op_param saga_params[] = {TYPE, ID, {.name = NULL}};

static const struct op_param retry_params[] = {
    TYPE, ID, OP_PARAM_DRY_RUN, {.name = NULL}};

static const struct op_param confirm_params[] = {
    TYPE,
    ID,
    OP_PARAM_REQUIRED("step", "the step that awaits a reply"),
    OP_PARAM_DRY_RUN,
    {.name = NULL},
};

static const struct op_param delete_params[] = {
    TYPE,
    ID,
    {.name = "force",
     .type = OP_FLAG,
     .doc = "delete a saga even if it is active"},
    OP_PARAM_DRY_RUN,
    {.name = NULL},
};

static struct saga_step_subject subject_of(const struct op_call *call)
{
    return (struct saga_step_subject){text_of(op_text(call, "type")),
                                      text_of(op_text(call, "id"))};
}

/* --- results -------------------------------------------------------------- */

struct shown {
    struct saga_listed saga; /* its instance includes the state */
    struct deadline_list deadlines;
    struct saga_association_list associations;
    struct saga_steps steps; /* empty unless orchestrated */
};

static void saga_members(struct result *r, const void *value)
{
    const struct saga_listed *item = value;
    const struct saga_instance *saga = &item->instance;
    char version[24];

    result_text(r, "type", item->type);
    result_text(r, "id", saga->saga_id);
    result_string(r, "state", saga->completed ? "completed" : "active");
    result_time(r, "begun_at", saga_begun_at(&saga->id));
    result_time(r, "completed_at?", saga->completed ? saga->completed_at : 0);
    result_id(r, "instance", &saga->id);
    /* a string, because the version starts at a random number too large for a
     * double */
    snprintf(version, sizeof(version), "%" PRId64, saga->version);
    result_string(r, "version", version);
    result_text(r, "outcome|null", item->outcome);
    result_text(r, "step|null", item->step);
    result_text(r, "step_state|null", item->step_state);
}

static void association_members(struct result *r, const void *value)
{
    const struct saga_association_listed *item = value;

    result_text(r, "name", item->name);
    result_text(r, "value", item->value);
    result_bool(r, "released", item->released);
}

static void step_members(struct result *r, const void *value)
{
    const struct saga_step_row *row = value;

    result_text(r, "step", row->name);
    result_integer(r, "round", row->round);
    result_string(r, "state", saga_step_state_word(row->state));
    result_id(r, "command_id", &row->command_id);
    result_id(r, "compensation_id|null",
              row->has_compensation_id ? &row->compensation_id : NULL);
    result_integer(r, "sends", row->sends);
    result_integer(r, "compensation_sends", row->compensation_sends);
    result_text(r, "failure_reason|null", row->reason);
    result_time(r, "deadline_at|null", row->deadline_at);
    result_time(r, "sent_at|null", row->sent_at);
    result_time(r, "answered_at|null", row->answered_at);
    result_time(r, "compensation_sent_at|null", row->compensation_sent_at);
    result_time(r, "compensated_at|null", row->compensated_at);
}

static const struct result_type saga_type = RESULT(NULL, struct saga_listed,
                                                   saga_members);
static const struct result_type association_type = RESULT(
    NULL, struct saga_association_listed, association_members);
static const struct result_type step_type = {
    .name = "SagaStep",
    .size = sizeof(struct saga_step_row),
    .members = step_members,
    .own_line = true};

static void shown_members(struct result *r, const void *value)
{
    const struct shown *shown = value;

    saga_members(r, &shown->saga);
    result_document(r, "data|null", shown->saga.instance.state);
    if (result_if(r, shown->saga.instance.revision > 0))
        result_integer(r, "revision?", shown->saga.instance.revision);
    result_list(r, "associations", &association_type, shown->associations.items,
                shown->associations.count);
    result_list(r, "steps", &step_type, shown->steps.rows, shown->steps.nrows);
    result_list(r, "deadlines", &op_deadline_type, shown->deadlines.items,
                shown->deadlines.count);
    result_integer(r, "total", shown->deadlines.total);
}

static void dry_run_member(struct result *r)
{
    if (result_if(r, r->context != NULL && op_flag(r->context, "dry_run")))
        result_bool(r, "dry_run?", true);
}

static void request_members(struct result *r, const void *value)
{
    const struct saga_step_row *row = value;

    result_text(r, "step", row->name);
    result_integer(r, "round", row->round);
    result_bool(r, "compensation", row->has_compensation_id);
    dry_run_member(r);
}

struct deleted {
    struct saga_step_subject subject;
    struct saga_deletion counts;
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
    if (result_member(r, "outbox|null", "integer", d->outbox < 0))
        buffer_printf(r->out, "%" PRId64, d->outbox);
    dry_run_member(r);
}

static const struct result_type shown_type = RESULT(NULL, struct shown,
                                                    shown_members);
static const struct result_type request_type = RESULT(
    "SagaRequest", struct saga_step_row, request_members);
static const struct result_type deleted_type = RESULT(NULL, struct deleted,
                                                      deleted_members);

/* --- operations ----------------------------------------------------------- */

static bool asks_for(const struct op_call *call, const char *state)
{
    const char *given = op_text(call, "state");

    return given != NULL && strcmp(given, state) == 0;
}

/* Restricts the filter to the saga of the `association` parameter. */
static enum status filter_by_association(struct op_call *call,
                                         struct saga_filter *filter,
                                         struct diag *diag)
{
    const char *given = op_text(call, "association");
    const char *equals = given != NULL ? strchr(given, '=') : NULL;

    if (given == NULL)
        return STATUS_OK;
    if (equals == NULL || filter->type == NULL || filter->saga_id != NULL)
        return diag_set(diag, STATUS_USAGE,
                        "an association is given as NAME=VALUE, with a saga "
                        "type and without an id");
    filter->saga_id = ""; /* No saga has this id. */
    if (!optional_tables_can_read(call->context.app, TABLE_SAGA_ASSOCIATIONS))
        return STATUS_OK;
    return saga_association_store_find(
        call->env.db, call->env.catalog, filter->type,
        (struct text){given, (size_t)(equals - given)}, text_of(equals + 1),
        &call->arena, &filter->saga_id, diag);
}

static enum status read_sagas(struct op_call *call, struct op_page *page,
                              struct diag *diag)
{
    struct saga_filter filter = {
        .type = op_text(call, "type"),
        .saga_id = op_text(call, "id"),
        .active = asks_for(call, "active"),
        .completed = asks_for(call, "completed"),
        .stuck = asks_for(call, "stuck") || asks_for(call, "unanswered"),
        .overdue = asks_for(call, "overdue") || asks_for(call, "unanswered"),
        .outcome = op_text(call, "outcome"),
        .search = op_search_of(call),
        .after_type = page->after[0],
        .after_id = page->after[1],
    };
    struct saga_list list = {.count = 0};
    enum status status = filter_by_association(call, &filter, diag);

    if (status == STATUS_OK)
        status = saga_list_read(call->env.db, call->env.catalog, &filter,
                                page->limit, &call->arena, &list, diag);
    op_page_fill(page, list.items, list.count, list.more, list.total);
    return status;
}

static void position_of(struct op_call *call, const void *row,
                        const char **parts)
{
    const struct saga_listed *saga = row;

    (void)call;
    parts[0] = saga->type.data;
    parts[1] = saga->instance.saga_id.data;
}

static const struct op_subject sagas = {
    .member = "sagas",
    .row = &saga_type,
    .total = OP_TOTAL_ALWAYS,
    .read = read_sagas,
    .order = "ss",
    .position = position_of,
};
static const struct result_type page_type = OP_PAGE(NULL, sagas);

static enum status run_show(struct op_call *call, struct diag *diag)
{
    const struct operate_env *env = &call->env;
    const struct saga_step_subject subject = subject_of(call);
    const struct deadline_filter filter = {.type = subject.saga_type.data,
                                           .saga_id = subject.saga_id.data};
    struct shown *shown = op_data(call, sizeof(*shown));
    struct saga_instance saga = {.saga_id = subject.saga_id};
    struct saga_instances instances;
    struct saga_list list = {.count = 0};
    enum status status;

    call->details = true;
    saga_instances_init(&instances, filter.type, env->names, env->catalog);
    status = saga_instances_load(&instances, env->db, &saga, 1, &call->arena,
                                 diag);
    call->missing = status == STATUS_OK && !saga.stored;
    if (call->missing)
        return diag_set(diag, STATUS_FAILED,
                        "there is no saga '%.200s' of type '%.200s'; moontide "
                        "sagas lists them",
                        filter.saga_id, filter.type);
    if (status == STATUS_OK)
        status = operate_deadlines_list(env, &filter, DEADLINES_SHOWN,
                                        &call->arena, &shown->deadlines, diag);
    if (status == STATUS_OK)
        status = op_deadlines_add_traces(call, &shown->deadlines, diag);
    if (status == STATUS_OK)
        status = saga_step_operate_read(env, &subject, &call->arena,
                                        &shown->steps, diag);
    if (status == STATUS_OK)
        status = saga_list_read(
            env->db, env->catalog,
            &(struct saga_filter){.type = filter.type,
                                  .saga_id = filter.saga_id},
            1, &call->arena, &list, diag);
    if (status == STATUS_OK &&
        optional_tables_can_read(call->context.app, TABLE_SAGA_ASSOCIATIONS))
        status = saga_association_store_list(env->db, env->catalog, &saga.id,
                                             ASSOCIATIONS_SHOWN, &call->arena,
                                             &shown->associations, diag);
    if (status == STATUS_OK &&
        optional_tables_can_read(call->context.app, TABLE_SAGA_REVISIONS))
        status = saga_revisions_load(env->db, env->names, &saga, 1,
                                     &call->arena, diag);
    if (list.count > 0)
        shown->saga = list.items[0];
    shown->saga.type = subject.saga_type;
    shown->saga.instance = saga;
    return status;
}

/* Only sagas.confirm has a step. */
static enum status step_once(struct op_call *call, struct diag *diag)
{
    const struct saga_step_subject subject = subject_of(call);
    const char *step = op_text(call, "step");
    const struct saga_step_request request = {
        .order = step != NULL ? SAGA_STEP_CONFIRM : SAGA_STEP_RETRY,
        .step = text_of(step)};

    return saga_step_operate(&call->env, &subject, &request, &call->arena,
                             op_data(call, sizeof(struct saga_step_receipt)),
                             diag);
}

static enum status delete_once(struct op_call *call, struct diag *diag)
{
    struct deleted *deleted = op_data(call, sizeof(*deleted));
    enum status status;

    deleted->subject = subject_of(call);
    status = saga_delete(&call->env, call->env.names, &deleted->subject,
                         op_flag(call, "force"), &call->arena, &deleted->counts,
                         diag);
    call->missing = status == STATUS_FAILED;
    return status;
}

/* A running host can deadlock with these transactions. They are not repeated
 * after a lost connection, because they may have committed. */
static enum status repeat(enum status (*once)(struct op_call *, struct diag *),
                          struct op_call *call, struct diag *diag)
{
    const int64_t end = clock_monotonic() + TRY_FOR_US;
    enum status status;

    do
        status = once(call, diag);
    while (status == STATUS_CONFLICT && !db_is_lock_timeout(diag) &&
           clock_monotonic() < end);
    return status;
}

static enum status run_step(struct op_call *call, struct diag *diag)
{
    return repeat(step_once, call, diag);
}

static enum status run_delete(struct op_call *call, struct diag *diag)
{
    return repeat(delete_once, call, diag);
}

const struct op op_sagas[] = {
    {.name = "sagas.list",
     .doc = "List sagas",
     .params = list_params,
     .check = op_search_check,
     .run = op_list,
     .result = &page_type,
     .subject = &sagas},
    {.name = "sagas.show",
     .doc = "Show a saga with its state, steps and deadlines",
     .path = "/v1/sagas/{type}/{id}",
     .params = saga_params,
     .run = run_show,
     .result = &shown_type},
    {.name = "sagas.retry",
     .doc = "Resend the pending command or compensation",
     .path = "/v1/sagas/{type}/{id}/retry",
     .params = retry_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_step,
     .result = &request_type},
    {.name = "sagas.confirm",
     .doc = "Mark the pending command or compensation as done",
     .path = "/v1/sagas/{type}/{id}/confirm",
     .params = confirm_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_step,
     .result = &request_type},
    {.name = "sagas.delete",
     .doc = "Delete a saga with its steps and deadlines",
     .path = "/v1/sagas/{type}/{id}/delete",
     .params = delete_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_delete,
     .result = &deleted_type},
    {.name = NULL},
};
