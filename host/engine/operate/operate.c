#include "engine/operate/operate.h"

#include "engine/operate/operate_steps.h"

void operate_result_free(struct operate_result *result)
{
    arena_free(&result->arena);
}

enum status operate_decide(struct operation *op, enum operator_action action,
                           struct operate_result *result, bool *go,
                           struct diag *diag)
{
    const struct consumer_row *row = &op->row;
    const struct transition *t = row->exists
                                     ? transition_find(action, row->state,
                                                       row->halt_reason)
                                     : transition_of_new(action);
    struct arena arena = result->arena;

    arena_reset(&arena);
    *result = (struct operate_result){
        .type = arena_string(&arena, text_of(op->type)),
        .name = arena_string(&arena, text_of(op->name)),
        .before = row->state,
        .after = row->state,
        .reason_before = row->halt_reason,
        .reason_after = row->halt_reason,
        .unchanged = t->text,
    };
    result->arena = arena;
    *go = t->kind == TRANSITION_TO || t->kind == TRANSITION_GONE;
    if (t->kind == TRANSITION_REFUSED)
        return diag_set(diag, STATUS_REFUSED, "%s '%s' %s", op->type, op->name,
                        t->text);
    if (!*go)
        return STATUS_OK;
    result->changed = true;
    result->after = t->state;
    result->reason_after = HALT_NONE;
    return STATUS_OK;
}

enum status operate_set_state(struct operation *op,
                              const struct operate_result *result,
                              struct diag *diag)
{
    return registry_set_state(op->env->db, &op->row, result->after,
                              result->reason_after, clock_now(op->env->clock),
                              diag);
}

enum status operate_finish(enum status status, struct operate_result *result)
{
    if (status != STATUS_OK)
        operate_result_free(result);
    return status;
}

/* Such a halt lasts only until a host begins the rebuild. */
static bool awaits_rebuild(const struct operation *op)
{
    const struct operate_env *env = op->env;

    for (size_t i = 0; env->rebuilds != NULL && env->declared[i] != NULL; i++)
        if (env->rebuilds[i] && strcmp(env->declared[i], op->name) == 0)
            return op->row.halt_reason == HALT_DECLARATION_CHANGED;
    return false;
}

static enum status pause_it(struct operation *op, void *arg, struct diag *diag)
{
    struct operate_result *result = arg;
    bool go;
    enum status status = operate_decide(op, OPERATOR_PAUSE, result, &go, diag);

    if (status == STATUS_OK && awaits_rebuild(op)) {
        go = result->changed = true;
        result->after = CONSUMER_PAUSED;
        result->reason_after = HALT_NONE;
    }
    return status == STATUS_OK && go ? operate_set_state(op, result, diag)
                                     : status;
}

enum status operate_pause(const struct operate_env *env, const char *consumer,
                          struct operate_result *result, struct diag *diag)
{
    *result = (struct operate_result){.arena = ARENA_EMPTY};
    return operate_finish(
        operation_run(env, consumer, false, pause_it, result, diag), result);
}
