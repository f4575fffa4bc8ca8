/* An operator's note that settles the problems of one saga, or of all that
 * match a filter. */
#include "app/ops/operate/saga_sweep.h"

/* clang-format off */
#define NOTE                                                                   \
    {.name = "note", .argument = "TEXT",                                       \
     .doc = "what was done about the problems; required except in a dry run"}
/* clang-format on */

static const struct op_param one_params[] = {
    OP_SAGAS_ONE, NOTE, OP_PARAM_DRY_RUN, {.name = NULL}};
static const struct op_param many_params[] = {
    OP_SAGAS_FILTERS,
    OP_PARAMS_ACTION("all sagas, or all of the type"),
    NOTE,
    {.name = NULL}};

static enum status check(struct op_call *call, struct diag *diag)
{
    const char *note = op_text(call, "note");

    if (note != NULL ? note[strspn(note, " \t\r\n")] == '\0'
                     : !op_flag(call, "dry_run"))
        return diag_set(diag, STATUS_USAGE,
                        "sagas resolve needs --note, to say what was done "
                        "about the problems");
    if (note != NULL && text_utf8_length(text_of(note)) > SAGA_PROBLEM_NOTE_MAX)
        return diag_set(diag, STATUS_USAGE,
                        "--note has more than %d characters",
                        SAGA_PROBLEM_NOTE_MAX);
    return call->op->subject != NULL ? op_selection_check(call, diag)
                                     : STATUS_OK;
}

struct resolved {
    int64_t count; /* of problems */
};

static enum status store(struct op_call *call,
                         const struct saga_step_subject *subject,
                         int64_t *count, struct diag *diag)
{
    struct db *db = call->env.db;
    int64_t now;
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = application_clock(call->context.app, &now, diag);
    if (status == STATUS_OK)
        status = saga_problems_resolve(db, subject->saga_type, subject->saga_id,
                                       now, op_text(call, "note"), count, diag);
    return db_end(db, status, diag);
}

/* Reads the saga again, because a page of a sweep can be seconds old. FAILED if
 * it does not exist. */
static enum status resolve(struct op_call *call,
                           const struct saga_step_subject *subject,
                           struct arena *arena, int64_t *count,
                           struct diag *diag)
{
    struct db *db = call->env.db;
    const struct saga_filter filter = {
        .type = arena_string(arena, subject->saga_type),
        .saga_id = arena_string(arena, subject->saga_id),
        .uncounted = true};
    struct saga_list list;
    struct saga_problems problems = {.count = 0};
    const int64_t since = clock_monotonic();
    enum status status = saga_list_read(db, &filter, 1, arena, &list, diag);

    if (status == STATUS_OK && list.count == 0)
        return diag_set(diag, STATUS_FAILED,
                        "there is no saga '%.200s' of type '%.200s'; moontide "
                        "sagas lists them",
                        filter.saga_id, filter.type);
    if (status == STATUS_OK)
        status = saga_problems_read(db, &list.items->instance.id, 1, arena,
                                    &problems, diag);
    for (size_t i = 0; i < problems.count; i++)
        *count += problems.items[i].resolved_at == 0;
    if (status != STATUS_OK || *count == 0 || op_flag(call, "dry_run"))
        return status;
    do
        status = store(call, subject, count, diag);
    while (saga_sweep_repeats(status, diag, since));
    return status;
}

static void resolved_members(struct result *r, const void *value)
{
    const struct resolved *resolved = value;

    result_integer(r, "changed", resolved->count > 0);
    result_integer(r, "problems", resolved->count);
    if (result_if(r, r->context != NULL && op_flag(r->context, "dry_run")))
        result_bool(r, "dry_run?", true);
}

static const struct result_type resolved_type = RESULT(NULL, struct resolved,
                                                       resolved_members);

static enum status run_one(struct op_call *call, struct diag *diag)
{
    const struct saga_step_subject subject = {text_of(op_text(call, "type")),
                                              text_of(op_text(call, "id"))};
    struct resolved *resolved = op_data(call, sizeof(*resolved));
    const enum status status = resolve(call, &subject, &call->arena,
                                       &resolved->count, diag);

    call->missing = status == STATUS_FAILED;
    return status;
}

static bool is_unresolved(const struct saga_listed *saga)
{
    return saga_problems_open(&saga->problems) != NULL;
}

static enum status resolve_each(struct op_call *call,
                                const struct saga_step_subject *subject,
                                struct arena *arena, bool *changed,
                                struct diag *diag)
{
    int64_t count = 0;
    const enum status status = resolve(call, subject, arena, &count, diag);

    *changed = count > 0;
    return status;
}

static enum status run_many(struct op_call *call, struct diag *diag)
{
    static const struct saga_sweep_action action = {is_unresolved,
                                                    resolve_each};

    return saga_sweep(call, &action, diag);
}

const struct op op_saga_resolve[] = {
    {.name = "sagas.resolve",
     .doc = "Record that a person has settled the problems of a saga",
     .path = "/v1/sagas/{type}/{id}/resolve",
     .params = one_params,
     .needs = OP_WRITES,
     .check = check,
     .run = run_one,
     .result = &resolved_type},
    {.name = "sagas.resolve-many",
     .doc = "Resolve the problems of all matching sagas",
     .path = "/v1/sagas/resolve",
     .params = many_params,
     .needs = OP_WRITES | OP_DECLARATIONS | OP_STOPPABLE,
     .check = check,
     .run = run_many,
     .result = &saga_sweep_result,
     .subject = &op_sagas_subject},
    {.name = NULL},
};
