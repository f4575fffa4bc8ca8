#include "feature/jobs/op_schedules.h"

#include "app/ops/op_subject.h"
#include "app/tries.h"
#include "app/typed_events.h"
#include "feature/jobs/schedule_event.h"
#include "feature/jobs/schedules.h"
#include "model/typed/job_store.h"

static const struct op_param list_params[] = {
    {.name = "name", .no_option = true, .doc = "only this schedule"},
    {.name = "count",
     .role = OP_OUTPUT,
     .type = OP_INTEGER,
     .argument = "N",
     .min = 1,
     .max = 1000,
     .fallback = 1,
     .doc = "list the next N due times (default 1)"},
    {.name = NULL},
};

static const struct op_param name_params[] = {
    OP_PARAM_REQUIRED("name", "the schedule"),
    {.name = NULL},
};

static enum status unknown(struct op_call *call, struct diag *diag)
{
    call->missing = true;
    return diag_set(
        diag, STATUS_USAGE,
        "no schedule is called '%.255s'; `moontide schedules` lists them",
        op_text(call, "name"));
}

/* Reads the schedules into call->data, or only the one that the call names. */
static enum status read_list(struct op_call *call,
                             struct op_schedules_result **result,
                             struct diag *diag)
{
    struct application *app = call->context.app;
    const char *name = op_text(call, "name");
    struct status_intake *list;
    enum status status;

    *result = op_data(call, sizeof(**result));
    list = &(*result)->list;
    status = status_intake_schedules(app, app->script, &call->arena, list,
                                     diag);
    if (status != STATUS_OK || name == NULL)
        return status;
    for (size_t i = 0; i < list->nschedules; i++) {
        if (strcmp(list->schedules[i].row.name, name) == 0) {
            list->schedules += i;
            list->nschedules = 1;
            return STATUS_OK;
        }
    }
    return unknown(call, diag);
}

/* Due times after the first can be computed only if the scripts declare the
 * stored definition. */
static enum status add_times(struct op_call *call,
                             struct status_schedule *schedule,
                             struct diag *diag)
{
    const size_t count = (size_t)op_integer(call, "count");
    int64_t *times = arena_alloc_zero(&call->arena, count * sizeof(*times));
    enum status status = STATUS_OK;

    times[0] = schedule->row.next_at;
    for (size_t i = 1;
         status == STATUS_OK && schedule->declaration != NULL && i < count; i++)
        status = script_schedule_next(call->context.app->script,
                                      schedule->declaration, times[i - 1],
                                      &times[i], diag);
    schedule->times = times;
    while (schedule->ntimes < count && times[schedule->ntimes] != 0)
        schedule->ntimes++;
    return status;
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    struct op_schedules_result *result;
    enum status status = read_list(call, &result, diag);

    for (size_t i = 0; status == STATUS_OK && i < result->list.nschedules; i++)
        status = add_times(call, &result->list.schedules[i], diag);
    return status;
}

enum action { PAUSE, RESUME, DELETE };

struct edit {
    struct op_call *call;
    struct op_schedules_result *result;
    enum action action;
};

static enum status edit_once(void *arg, struct diag *diag)
{
    const struct edit *edit = arg;
    struct application *app = edit->call->context.app;
    const struct typed_env env = typed_events_env(app, app->script,
                                                  &edit->call->arena);
    const struct status_schedule *schedule = edit->result->list.schedules;
    struct schedule_row *row = NULL;
    enum status status;

    if (edit->action != PAUSE && schedule->row.definition == NULL)
        return STATUS_OK;
    status = db_begin(env.db, diag);
    /* A schedule can be paused before its first deployment. */
    if (status == STATUS_OK && schedule->row.definition == NULL)
        status = schedules_register(app, schedule->declaration, diag);
    if (status == STATUS_OK)
        status = schedule_store_lock(&env, schedule->row.name, true, &row,
                                     diag);
    if (row != NULL && (edit->action == DELETE ||
                        (row->paused_at != 0) != (edit->action == PAUSE))) {
        edit->result->changed = 1;
        row->paused_at = edit->action == PAUSE ? edit->result->list.now : 0;
        status = schedule_store_write(
            &env, edit->action == DELETE ? DB_DELETE : DB_UPDATE, row, diag);
    }
    return db_end(env.db, status, diag);
}

static enum status run_edit(struct op_call *call, enum action action,
                            struct diag *diag)
{
    struct edit edit = {.call = call, .action = action};
    struct application *app = call->context.app;
    enum status status = read_list(call, &edit.result, diag);

    if (status == STATUS_OK && action == DELETE &&
        schedules_find(app->script, op_text(call, "name")) != NULL)
        return diag_set(diag, STATUS_REFUSED,
                        "schedule '%s' is declared; pause it, or remove it "
                        "from the scripts first",
                        op_text(call, "name"));
    if (status == STATUS_OK)
        status = tries_run(app->db, edit_once, &edit, diag);
    return status;
}

static enum status run_pause(struct op_call *call, struct diag *diag)
{
    return run_edit(call, PAUSE, diag);
}

static enum status run_resume(struct op_call *call, struct diag *diag)
{
    return run_edit(call, RESUME, diag);
}

static enum status run_delete(struct op_call *call, struct diag *diag)
{
    return run_edit(call, DELETE, diag);
}

static enum status run_now(struct op_call *call, struct diag *diag)
{
    struct application *app = call->context.app;
    const struct schedule_declaration *schedule = schedules_find(
        app->script, op_text(call, "name"));
    struct op_schedules_result *result = op_data(call, sizeof(*result));

    if (schedule == NULL)
        return unknown(call, diag);
    result->event_type = schedule->type;
    return schedule_event_emit(app, schedule, &result->event_id, diag);
}

static void emitted_members(struct result *r, const void *value)
{
    const struct op_schedules_result *result = value;

    result_id(r, "id", &result->event_id);
    result_string(r, "type", result->event_type);
}

static void changed_members(struct result *r, const void *value)
{
    op_changed.members(r,
                       &((const struct op_schedules_result *)value)->changed);
}

static const struct result_type changed = RESULT(
    "Changed", struct op_schedules_result, changed_members);

const struct op op_schedules[] = {
    {.name = "schedules.list",
     .doc = "List the schedules with their next due times",
     .params = list_params,
     .needs = OP_DECLARATIONS,
     .run = run_list,
     .result = RESULT_OF(struct status_intake, status_intake_schedules_member)},
    {.name = "schedules.pause",
     .doc = "Stop a schedule on all hosts",
     .params = name_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_pause,
     .result = &changed},
    {.name = "schedules.resume",
     .doc = "Continue a paused schedule",
     .params = name_params,
     .needs = OP_WRITES | OP_DECLARATIONS,
     .run = run_resume,
     .result = &changed},
    {.name = "schedules.run",
     .doc = "Emit an extra event of a schedule now",
     .params = name_params,
     .needs = OP_WRITES | OP_SCRIPTS,
     .run = run_now,
     .result = RESULT_OF(struct op_schedules_result, emitted_members)},
    {.name = "schedules.delete",
     .doc = "Delete a schedule that is no longer declared",
     .params = name_params,
     .needs = OP_WRITES | OP_SCRIPTS,
     .run = run_delete,
     .result = &changed},
    {.name = NULL},
};
