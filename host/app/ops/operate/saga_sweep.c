#include "app/ops/operate/saga_sweep.h"

#include "engine/operate/operation.h"
#include "engine/rows/registry.h"

#define TRY_FOR_US      (10 * CLOCK_SECOND)
#define PAGE_ROWS       1000
#define REFUSALS_LISTED 1000

struct sweep {
    struct op_call *call;
    const struct saga_sweep_action *action;
    struct saga_filter filter;
    int64_t changed, skipped, refused;
};

struct refusal {
    struct saga_step_subject subject;
    const char *reason;
};

static void refusal_members(struct result *r, const void *value)
{
    const struct refusal *refusal = value;

    result_text(r, "type", refusal->subject.saga_type);
    result_text(r, "id", refusal->subject.saga_id);
    result_string(r, "reason", refusal->reason);
}

static const struct result_type refusal_type = RESULT(NULL, struct refusal,
                                                      refusal_members);

static void sweep_members(struct result *r, const void *value)
{
    const struct sweep *sweep = value;

    result_integer(r, "changed", sweep->changed);
    result_integer(r, "skipped", sweep->skipped);
    result_integer(r, "refused", sweep->refused);
    op_items(r, "refusals", &refusal_type);
    op_dry_run_members(r);
}

const struct result_type saga_sweep_result = RESULT(
    "SagasChanged", struct sweep, sweep_members);

/* It is not repeated after a lost connection, because it may have committed. */
bool saga_sweep_repeats(enum status status, const struct diag *diag,
                        int64_t since)
{
    return status == STATUS_CONFLICT && !db_is_lock_timeout(diag) &&
           clock_monotonic() < since + TRY_FOR_US;
}

/* A page can be seconds old. The filter may scan the table, so it runs again
 * only for a saga that has changed since. */
static enum status still_matches(const struct sweep *sweep,
                                 const struct saga_listed *saga,
                                 struct arena *arena, bool *matches,
                                 struct diag *diag)
{
    const struct operate_env *env = &sweep->call->env;
    struct saga_instance now = {.saga_id = saga->instance.saga_id};
    struct saga_filter filter = sweep->filter;
    struct saga_instances instances;
    struct saga_list list;
    enum status status;

    saga_instances_init(&instances, saga->type.data, env->names);
    status = saga_instances_load(&instances, env->db, &now, 1, arena, diag);
    *matches = status == STATUS_OK && now.stored &&
               uuid_equal(&now.id, &saga->instance.id);
    if (!*matches || now.version == saga->instance.version)
        return status;
    filter.type = saga->type.data;
    filter.saga_id = saga->instance.saga_id.data;
    status = saga_list_read(env->db, &filter, 1, arena, &list, diag);
    *matches = list.count > 0;
    return status;
}

static enum status visit(struct sweep *sweep, const struct saga_listed *saga,
                         struct arena *arena, struct diag *diag)
{
    struct op_call *call = sweep->call;
    const struct saga_sweep_action *action = sweep->action;
    const struct saga_step_subject subject = {saga->type,
                                              saga->instance.saga_id};
    bool changed = action->applies == NULL || action->applies(saga);
    char id[UUID_TEXT_LEN + 1];
    enum status status = STATUS_OK;

    if (call->env.stop != NULL && *call->env.stop)
        return diag_set(diag, STATUS_STOPPED, "stopped by a signal");
    uuid_format(&saga->instance.id, id);
    if (!selection_includes(&call->env.selection, text_of(id)))
        return STATUS_OK;
    if (changed)
        status = still_matches(sweep, saga, arena, &changed, diag);
    if (status == STATUS_OK && changed)
        status = action->run(call, &subject, arena, &changed, diag);
    if (status == STATUS_REFUSED || status == STATUS_FAILED) {
        if (sweep->refused++ < REFUSALS_LISTED)
            result_add(&call->items, &refusal_type,
                       &(struct refusal){subject, diag->message});
        return STATUS_OK;
    }
    if (status != STATUS_OK)
        return status;
    if (changed && selection_takes(&call->env.selection, text_of(id), saga))
        sweep->changed++;
    else
        sweep->skipped++;
    return STATUS_OK;
}

static enum status visit_page(struct sweep *sweep, bool *more,
                              struct diag *diag)
{
    struct op_call *call = sweep->call;
    struct arena page = ARENA_EMPTY;
    struct saga_list list;
    enum status status = saga_list_read(call->env.db, &sweep->filter, PAGE_ROWS,
                                        &page, &list, diag);

    for (size_t i = 0; status == STATUS_OK && i < list.count; i++) {
        struct arena arena = ARENA_EMPTY;

        status = visit(sweep, &list.items[i], &arena, diag);
        arena_free(&arena);
    }
    *more = list.more && !selection_is_done(&call->env.selection,
                                            sweep->changed + sweep->skipped +
                                                sweep->refused);
    if (*more) {
        const struct saga_listed *last = &list.items[list.count - 1];

        sweep->filter.after_type = arena_string(&call->arena, last->type);
        sweep->filter.after_id = arena_string(&call->arena,
                                              last->instance.saga_id);
    }
    arena_free(&page);
    return status;
}

static enum status check_type(struct op_call *call, struct diag *diag)
{
    const char *type = op_text(call, "type");
    const struct declaration *d = type != NULL &&
                                          call->context.app->script != NULL
                                      ? op_declaration(call, type)
                                      : NULL;
    struct consumer_row row;
    struct saga_list list;
    enum status status;

    if (type == NULL || (d != NULL && d->kind == DECLARATION_SAGA))
        return STATUS_OK;
    status = registry_read(call->env.db,
                           &(struct consumer_name){CONSUMER_TYPE_SAGA, type},
                           &row, diag);
    if (status != STATUS_OK || row.exists)
        return status;
    status = saga_list_read(
        call->env.db, &(struct saga_filter){.type = type, .uncounted = true}, 1,
        &call->arena, &list, diag);
    if (status != STATUS_OK || list.count > 0)
        return status;
    return diag_set(
        diag, STATUS_FAILED,
        "there is no saga type '%.200s'; moontide status lists them", type);
}

enum status saga_sweep(struct op_call *call,
                       const struct saga_sweep_action *action,
                       struct diag *diag)
{
    struct sweep *sweep = op_data(call, sizeof(*sweep));
    enum status status = op_sagas_filter(call, &sweep->filter, diag);
    bool more = true;

    sweep->call = call;
    sweep->action = action;
    sweep->filter.uncounted = true;
    if (status == STATUS_OK)
        status = check_type(call, diag);
    if (status == STATUS_OK)
        status = op_select(call, op_sagas_subject.row, diag);
    while (status == STATUS_OK && more)
        status = visit_page(sweep, &more, diag);
    call->refused = sweep->refused > 0;
    if (status == STATUS_OK || call->env.selection.dry_run)
        return status;
    return operation_report_done(sweep->changed, "sagas were changed", diag);
}
