#include "ops/op_sagas.h"

#include "app/optional_tables.h"
#include "base/json.h"
#include "base/json_member.h"
#include "ops/op_deadlines.h"
#include "ops/op_list.h"

#include <inttypes.h>

#define DEADLINES_SHOWN    1000
#define ASSOCIATIONS_SHOWN 1000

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

static const struct op_param confirm_params[] = {
    TYPE,
    ID,
    OP_PARAM_REQUIRED("step", "the step that awaits a reply"),
    {.name = NULL},
};

static const struct op_param delete_params[] = {
    TYPE,
    ID,
    {.name = "force",
     .type = OP_FLAG,
     .doc = "delete a saga even if it is active"},
    {.name = NULL},
};

static struct saga_step_subject subject_of(const struct op_call *call)
{
    return (struct saga_step_subject){text_of(op_text(call, "type")),
                                      text_of(op_text(call, "id"))};
}

/* The members of one saga, without the braces. */
static void write_saga(struct buffer *out, bool *first, struct text type,
                       const struct saga_instance *saga)
{
    char version[24];

    json_member_text(out, first, "type", type);
    json_member_text(out, first, "id", saga->saga_id);
    json_member_string(out, first, "state",
                       saga->completed ? "completed" : "active");
    json_member_time(out, first, "begun_at", saga_begun_at(&saga->id));
    if (saga->completed)
        json_member_time(out, first, "completed_at", saga->completed_at);
    json_member_id(out, first, "instance", &saga->id);
    /* a string, because the version starts at a random number too large for a
     * double */
    snprintf(version, sizeof(version), "%" PRId64, saga->version);
    json_member_string(out, first, "version", version);
}

static void write_progress(struct buffer *out, bool *first,
                           const struct saga_listed *saga)
{
    json_member_text(out, first, "outcome", saga->outcome);
    json_member_text(out, first, "step", saga->step);
    json_member_text(out, first, "step_state", saga->step_state);
}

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

static enum status run_list(struct op_call *call, struct diag *diag)
{
    const char *after[2];
    enum status status = op_cursor_read(call, "ss", after, diag);
    struct saga_filter filter = {
        .type = op_text(call, "type"),
        .saga_id = op_text(call, "id"),
        .active = asks_for(call, "active"),
        .completed = asks_for(call, "completed"),
        .stuck = asks_for(call, "stuck") || asks_for(call, "unanswered"),
        .overdue = asks_for(call, "overdue") || asks_for(call, "unanswered"),
        .outcome = op_text(call, "outcome"),
        .search = op_search_of(call),
        .after_type = after[0],
        .after_id = after[1],
    };
    struct saga_list *list = op_data(call, sizeof(*list));
    struct buffer *out = &call->json;

    if (status == STATUS_OK)
        status = filter_by_association(call, &filter, diag);
    if (status == STATUS_OK)
        status = saga_list_read(call->env.db, call->env.catalog, &filter,
                                (size_t)op_integer(call, "limit"), &call->arena,
                                list, diag);
    if (status != STATUS_OK)
        return status;
    buffer_append_string(out, "{\"sagas\":[");
    for (size_t i = 0; i < list->count; i++) {
        const struct saga_listed *saga = &list->items[i];
        bool first = true;

        buffer_append_string(out, i > 0 ? ",{" : "{");
        write_saga(out, &first, saga->type, &saga->instance);
        write_progress(out, &first, saga);
        buffer_append_char(out, '}');
        after[0] = saga->type.data;
        after[1] = saga->instance.saga_id.data;
    }
    buffer_printf(out, "],\"total\":%" PRId64 "}", list->total);
    op_cursor_write(call, list->more ? after : NULL, 2);
    return STATUS_OK;
}

static void write_associations(struct buffer *out,
                               const struct saga_association_list *list)
{
    buffer_append_char(out, '[');
    for (size_t i = 0; i < list->count; i++) {
        bool first = true;

        buffer_append_string(out, i > 0 ? ",{" : "{");
        json_member_text(out, &first, "name", list->items[i].name);
        json_member_text(out, &first, "value", list->items[i].value);
        json_member_bool(out, &first, "released", list->items[i].released);
        buffer_append_char(out, '}');
    }
    buffer_append_char(out, ']');
}

static void write_shown(struct buffer *out, const struct op_saga *shown)
{
    struct buffer deadlines = BUFFER_EMPTY;
    bool first = true;

    buffer_append_char(out, '{');
    write_saga(out, &first, text_of(shown->type), &shown->saga);
    write_progress(out, &first, &shown->listed);
    json_member_raw(out, &first, "data", shown->saga.state);
    json_write_key(out, &first, "associations");
    write_associations(out, &shown->associations);
    json_write_key(out, &first, "steps");
    saga_step_operate_json(out, &shown->steps);
    /* {"deadlines": [...], "total": n} */
    operate_deadlines_json(&deadlines, &shown->deadlines, true);
    buffer_append_char(out, ',');
    buffer_append(out, deadlines.data + 1, deadlines.len - 1);
    buffer_free(&deadlines);
}

static enum status run_show(struct op_call *call, struct diag *diag)
{
    const struct operate_env *env = &call->env;
    const struct saga_step_subject subject = subject_of(call);
    const struct deadline_filter filter = {.type = subject.saga_type.data,
                                           .saga_id = subject.saga_id.data};
    struct op_saga *shown = op_data(call, sizeof(*shown));
    struct saga_instances instances;
    struct saga_list list = {.count = 0};
    enum status status;

    shown->type = filter.type;
    shown->saga.saga_id = subject.saga_id;
    saga_instances_init(&instances, shown->type, env->names, env->catalog);
    status = saga_instances_load(&instances, env->db, &shown->saga, 1,
                                 &call->arena, diag);
    call->missing = status == STATUS_OK && !shown->saga.stored;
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
        status = saga_association_store_list(
            env->db, env->catalog, &shown->saga.id, ASSOCIATIONS_SHOWN,
            &call->arena, &shown->associations, diag);
    if (list.count > 0)
        shown->listed = list.items[0];
    if (status == STATUS_OK)
        write_shown(&call->json, shown);
    return status;
}

/* Only sagas.confirm has a step. */
static enum status run_step(struct op_call *call, struct diag *diag)
{
    const struct saga_step_subject subject = subject_of(call);
    const char *step = op_text(call, "step");
    struct saga_step_row *row = op_data(call, sizeof(*row));
    bool first = true;
    enum status status = saga_step_operate(
        &call->env, &subject,
        step != NULL ? SAGA_STEP_CONFIRM : SAGA_STEP_RETRY, text_of(step),
        &call->arena, row, diag);

    if (status != STATUS_OK)
        return status;
    buffer_append_char(&call->json, '{');
    json_member_text(&call->json, &first, "step", row->name);
    json_member_int64(&call->json, &first, "round", row->round);
    json_member_bool(&call->json, &first, "compensation",
                     row->has_compensation_id);
    buffer_append_char(&call->json, '}');
    return STATUS_OK;
}

static enum status run_delete(struct op_call *call, struct diag *diag)
{
    const struct saga_step_subject subject = subject_of(call);
    struct saga_deletion *d = op_data(call, sizeof(*d));
    struct buffer *out = &call->json;
    bool first = true;
    enum status status = saga_delete(&call->env, call->env.names, &subject,
                                     op_flag(call, "force"), &call->arena, d,
                                     diag);

    call->missing = status == STATUS_FAILED;
    if (status != STATUS_OK)
        return status;
    buffer_append_char(out, '{');
    json_member_string(out, &first, "type", subject.saga_type.data);
    json_member_string(out, &first, "id", subject.saga_id.data);
    json_member_string(out, &first, "state",
                       d->completed ? "completed" : "active");
    json_member_id(out, &first, "instance", &d->instance);
    json_member_int64(out, &first, "deadlines", d->deadlines);
    json_member_int64(out, &first, "steps", d->steps);
    json_member_int64_if(out, &first, "outbox", d->outbox >= 0, d->outbox);
    buffer_append_string(out, "}");
    return STATUS_OK;
}

const struct op op_sagas[] = {
    {.name = "sagas.list",
     .doc = "List sagas",
     .params = list_params,
     .check = op_search_check,
     .run = run_list},
    {.name = "sagas.show",
     .doc = "Show a saga with its state, steps and deadlines",
     .path = "/v1/sagas/{type}/{id}",
     .params = saga_params,
     .run = run_show},
    {.name = "sagas.retry",
     .doc = "Resend the pending command or compensation",
     .path = "/v1/sagas/{type}/{id}/retry",
     .params = saga_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_step},
    {.name = "sagas.confirm",
     .doc = "Mark the pending command or compensation as done",
     .path = "/v1/sagas/{type}/{id}/confirm",
     .params = confirm_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_step},
    {.name = "sagas.delete",
     .doc = "Delete a saga with its steps and deadlines",
     .path = "/v1/sagas/{type}/{id}/delete",
     .params = delete_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_delete},
    {.name = NULL},
};
