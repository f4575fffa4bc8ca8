#include "app/ops/operate/op_sagas.h"

#include "app/ops/operate/op_deadlines.h"
#include "model/saga/saga_association_store.h"
#include "model/saga/saga_round.h"
#include "model/saga/saga_step_action.h"
#include "model/saga/saga_step_operate.h"
#include "model/saga/saga_step_reason.h"

#include <inttypes.h>

#define DEADLINES_SHOWN    1000
#define ASSOCIATIONS_SHOWN 1000

const char *const op_sagas_states[] = {"active",  "completed",  "stuck",
                                       "overdue", "unanswered", "unresolved",
                                       NULL};
const char *const op_sagas_outcomes[] = {"completed", "compensated",
                                         "cancelled", NULL};

static const struct op_param list_params[] = {
    OP_SAGAS_FILTERS, OP_PARAM_LIMIT, OP_PARAM_CURSOR, {.name = NULL}};

static const struct op_param saga_params[] = {OP_SAGAS_ONE, {.name = NULL}};

/* --- results -------------------------------------------------------------- */

struct shown_step {
    const struct saga_steps *steps;
    const struct saga_step_row *row;
};

struct shown {
    struct saga_listed saga; /* its instance includes the state */
    struct deadline_list deadlines;
    struct saga_association_list associations;
    struct saga_steps steps; /* empty unless orchestrated */
    struct shown_step *rows; /* one per row of `steps` */
};

static void problem_members(struct result *r, const void *value)
{
    const struct saga_problem *problem = value;

    result_text(r, "problem", problem->word);
    result_text(r, "step", problem->step);
    result_id(r, "command_id", &problem->message_id);
    result_string(r, "cause", saga_problem_cause(problem));
    result_string(r, "remedy", saga_problem_remedy(problem));
    result_time(r, "raised_at|null", problem->raised_at);
    result_time(r, "resolved_at|null", problem->resolved_at);
    result_text(r, "note|null", problem->note);
}

static const struct result_type problem_type = RESULT(
    "SagaProblem", struct saga_problem, problem_members);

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
    if (result_if(r, item->problems.count > 0))
        result_list(r, "problems?", &problem_type, item->problems.items,
                    item->problems.count);
}

static void association_members(struct result *r, const void *value)
{
    const struct saga_association_listed *item = value;

    result_text(r, "name", item->name);
    result_text(r, "value", item->value);
    result_bool(r, "released", item->released);
}

static void action_members(struct result *r, const void *value)
{
    const struct saga_step_action *action = value;

    result_string(r, "action", saga_step_action_word(action));
    result_bool(r, "compensation", action->compensation);
    result_time(r, "at", action->at);
}

static void step_members(struct result *r, const void *value)
{
    const struct shown_step *step = value;
    const struct saga_step_row *row = step->row != NULL
                                          ? step->row
                                          : &(struct saga_step_row){.round = 0};
    const struct saga_round *round = step->row != NULL
                                         ? saga_round_find(step->steps,
                                                           &row->command_id)
                                         : NULL;
    const struct text result = round != NULL &&
                                       round->outcome == SAGA_ROUND_SUCCESS
                                   ? round->result
                                   : TEXT_NONE;
    char reason[SAGA_STEP_REASON_SIZE];

    result_text(r, "step", row->name);
    result_integer(r, "round", row->round);
    result_string(r, "state", saga_step_state_word(row->state));
    result_id(r, "command_id", &row->command_id);
    result_id(r, "compensation_id|null",
              row->has_compensation_id ? &row->compensation_id : NULL);
    result_integer(r, "sends", row->sends);
    result_integer(r, "compensation_sends", row->compensation_sends);
    result_text(r, "failure_reason|null", saga_step_reason_shown(row, reason));
    result_time(r, "deadline_at|null", row->deadline_at);
    result_time(r, "sent_at|null", row->sent_at);
    result_time(r, "answered_at|null", row->answered_at);
    result_time(r, "compensation_sent_at|null", row->compensation_sent_at);
    result_time(r, "compensated_at|null", row->compensated_at);
    if (result_if(r, saga_round_is_call(round) ||
                         (round != NULL && row->state == SAGA_STEP_REPLACED)))
        result_bool(r, "may_have_run?",
                    round != NULL && saga_round_may_have_run(step->steps, row));
    if (result_if(r, result.data != NULL))
        result_document(r, "result?", result);
    if (result_if(r, row->nactions > 0))
        result_list(r, "operator?",
                    RESULT_OF(struct saga_step_action, action_members),
                    row->actions, row->nactions);
}

static const struct result_type saga_type = RESULT(NULL, struct saga_listed,
                                                   saga_members);
static const struct result_type association_type = RESULT(
    NULL, struct saga_association_listed, association_members);
static const struct result_type step_type = {.name = "SagaStep",
                                             .size = sizeof(struct shown_step),
                                             .members = step_members,
                                             .own_line = true};

static void shown_members(struct result *r, const void *value)
{
    const struct shown *shown = value;

    saga_members(r, &shown->saga);
    if (result_if(r, shown->steps.nrows > 0))
        result_id(r, "id_namespace?", &shown->steps.space);
    result_document(r, "data|null", shown->saga.instance.state);
    if (result_if(r, shown->saga.instance.revision > 0))
        result_integer(r, "revision?", shown->saga.instance.revision);
    result_list(r, "associations", &association_type, shown->associations.items,
                shown->associations.count);
    result_list(r, "steps", &step_type, shown->rows, shown->steps.nrows);
    result_list(r, "deadlines", &op_deadline_type, shown->deadlines.items,
                shown->deadlines.count);
    result_integer(r, "total", shown->deadlines.total);
}

static const struct result_type shown_type = RESULT(NULL, struct shown,
                                                    shown_members);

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
    return saga_association_store_find(
        call->env.db, filter->type,
        (struct text){given, (size_t)(equals - given)}, text_of(equals + 1),
        &call->arena, &filter->saga_id, diag);
}

enum status op_sagas_filter(struct op_call *call, struct saga_filter *filter,
                            struct diag *diag)
{
    *filter = (struct saga_filter){
        .type = op_text(call, "type"),
        .saga_id = op_text(call, "id"),
        .active = asks_for(call, "active"),
        .completed = asks_for(call, "completed"),
        .stuck = asks_for(call, "stuck") || asks_for(call, "unanswered"),
        .overdue = asks_for(call, "overdue") || asks_for(call, "unanswered"),
        .unresolved = asks_for(call, "unresolved"),
        .outcome = op_text(call, "outcome"),
        .search = op_search_of(call),
        .with_problems = true,
    };
    return filter_by_association(call, filter, diag);
}

static enum status read_sagas(struct op_call *call, struct op_page *page,
                              struct diag *diag)
{
    struct saga_filter filter;
    struct saga_list list = {.count = 0};
    enum status status = op_sagas_filter(call, &filter, diag);

    filter.after_type = page->after[0];
    filter.after_id = page->after[1];
    if (status == STATUS_OK)
        status = saga_list_read(call->env.db, &filter, page->limit,
                                &call->arena, &list, diag);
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

static const char *id_of(struct op_call *call, const void *row)
{
    const struct saga_listed *saga = row;

    return op_cursor_from_id(call, &saga->instance.id);
}

const struct op_subject op_sagas_subject = {
    .member = "sagas",
    .row = &saga_type,
    .total = OP_TOTAL_ALWAYS,
    .read = read_sagas,
    .order = "ss",
    .position = position_of,
    .id = id_of,
    .which = "sagas: a type and an id, a filter such as --state, or --all",
};
static const struct result_type page_type = OP_PAGE(NULL, op_sagas_subject);

static enum status run_show(struct op_call *call, struct diag *diag)
{
    const struct operate_env *env = &call->env;
    const struct saga_step_subject subject = {text_of(op_text(call, "type")),
                                              text_of(op_text(call, "id"))};
    const struct deadline_filter filter = {.type = subject.saga_type.data,
                                           .saga_id = subject.saga_id.data};
    struct shown *shown = op_data(call, sizeof(*shown));
    struct saga_instance saga = {.saga_id = subject.saga_id};
    struct saga_instances instances;
    struct saga_list list = {.count = 0};
    enum status status;

    call->details = true;
    saga_instances_init(&instances, filter.type, env->names);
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
        status = saga_step_operate_read(env, &subject, &call->arena,
                                        &shown->steps, diag);
    if (status == STATUS_OK)
        status = saga_list_read(env->db,
                                &(struct saga_filter){.type = filter.type,
                                                      .saga_id = filter.saga_id,
                                                      .with_problems = true},
                                1, &call->arena, &list, diag);
    if (status == STATUS_OK)
        status = saga_association_store_list(env->db, &saga.id,
                                             ASSOCIATIONS_SHOWN, &call->arena,
                                             &shown->associations, diag);
    if (list.count > 0)
        shown->saga = list.items[0];
    shown->rows = arena_alloc(&call->arena,
                              shown->steps.nrows * sizeof(*shown->rows) + 1);
    for (size_t i = 0; i < shown->steps.nrows; i++)
        shown->rows[i] = (struct shown_step){&shown->steps,
                                             &shown->steps.rows[i]};
    shown->saga.type = subject.saga_type;
    shown->saga.instance = saga;
    shown->steps.space = saga_instance_id_space(
        &saga, &call->context.app->installation.id);
    return status;
}

const struct op op_sagas[] = {
    {.name = "sagas.list",
     .doc = "List sagas",
     .params = list_params,
     .check = op_search_check,
     .run = op_list,
     .result = &page_type,
     .subject = &op_sagas_subject},
    {.name = "sagas.show",
     .doc = "Show a saga with its state, steps and deadlines",
     .path = "/v1/sagas/{type}/{id}",
     .params = saga_params,
     .run = run_show,
     .result = &shown_type},
    {.name = NULL},
};
