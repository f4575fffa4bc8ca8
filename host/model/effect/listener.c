#include "model/effect/listener.h"

#include "base/memory.h"
#include "model/effect/effects_unit.h"
#include "model/effect/read_ahead.h"
#include "model/projection/sql_projection.h"
#include "model/sql/handler_sql.h"

struct listener {
    struct listener_options options;
    struct effects *effects;
    struct sql_projection *handlers;
    struct applier inner; /* the applier of `handlers` */
    struct listener_gate gate;
    const struct unit *units;
};

static enum status listener_begin(void *self, struct db *db,
                                  const struct unit *units, size_t count,
                                  int64_t replay_epoch, struct diag *diag)
{
    struct listener *l = self;

    l->units = units;
    effects_batch_begin(
        l->effects, sql_projection_sql(l->handlers),
        (struct guess_batch){.units = units,
                             .count = count,
                             .may_assume = l->options.may_assume});
    return l->inner.ops->begin(l->inner.self, db, units, count, replay_epoch,
                               diag);
}

static enum status listener_apply(void *self, struct db *db, size_t unit,
                                  enum apply_verdict *verdict,
                                  struct failure *failure, struct diag *diag)
{
    struct listener *l = self;
    enum status status;

    *verdict = APPLY_DONE;
    if (l->gate.self != NULL && !l->gate.admit(l->gate.self, &l->units[unit]))
        return STATUS_OK;
    effects_call_begin(l->effects, unit, l->options.declaration,
                       &l->units[unit]);
    effects_set_source(l->effects, l->options.declaration->name);
    status = l->inner.ops->apply(l->inner.self, db, unit, verdict, failure,
                                 diag);
    if (status == STATUS_OK && *verdict == APPLY_DONE &&
        effects_unit_check(l->effects, &l->options.handler, failure) ==
            STATUS_FAILED)
        *verdict = APPLY_STUCK; /* too late to drop the handler's statements */
    if (status == STATUS_OK && *verdict != APPLY_DONE)
        effects_call_undo(l->effects);
    if (l->gate.self != NULL)
        l->gate.judge(l->gate.self, &l->units[unit], verdict);
    return status;
}

static enum status listener_finish(void *self, struct db *db,
                                   struct failure *failure, struct diag *diag)
{
    struct listener *l = self;
    enum status status;

    if (l->gate.self != NULL && l->gate.is_suspended(l->gate.self))
        return diag_set(diag, STATUS_BUSY, "a handler waits for a response");
    status = l->inner.ops->finish(l->inner.self, db, failure, diag);
    if (status != STATUS_OK)
        return status;
    return effects_unit_send(l->effects, db, l->options.time_limit,
                             l->inner.ops->where, l->inner.self, failure, diag);
}

static enum status listener_keys(void *self, const struct message *message,
                                 int attempt, applier_key_fn emit, void *arg,
                                 struct failure *failure)
{
    struct listener *l = self;

    return l->inner.ops->keys(l->inner.self, message, attempt, emit, arg,
                              failure);
}

static enum status listener_on_error(void *self, const struct unit *unit,
                                     int failures,
                                     const struct failure *failure,
                                     enum error_policy *policy,
                                     struct failure *refused)
{
    struct listener *l = self;

    return l->inner.ops->on_error(l->inner.self, unit, failures, failure,
                                  policy, refused);
}

static const char *listener_where(void *self, int64_t tag)
{
    struct listener *l = self;

    return l->inner.ops->where(l->inner.self, tag);
}

static enum applier_sharing listener_shares(void *self)
{
    const struct listener *l = self;

    if (l->options.declaration->delivery.interval_us > 0)
        return APPLIER_ALONE; /* only its own step applies the rate */
    return effects_sharing(l->effects, sql_projection_sql(l->handlers));
}

static void listener_join(void *self, bool on)
{
    struct listener *l = self;

    handler_sql_join(sql_projection_sql(l->handlers), on);
}

static bool listener_drop_cache(void *self)
{
    const struct listener *l = self;

    return read_ahead_retract(effects_read_ahead(l->effects));
}

static void listener_end(void *self)
{
    struct listener *l = self;

    l->inner.ops->end(l->inner.self);
}

/* A listener is never rebuilt, so it has no reset, sweep or remove function. */
static const struct applier_ops listener_ops = {
    .has_effects = true,
    .keys = listener_keys,
    .shares = listener_shares,
    .join = listener_join,
    .drop_cache = listener_drop_cache,
    .begin = listener_begin,
    .apply = listener_apply,
    .finish = listener_finish,
    .on_error = listener_on_error,
    .where = listener_where,
    .end = listener_end,
};

struct listener *listener_new(const struct listener_options *options)
{
    struct listener *l = mem_alloc(sizeof(*l));

    l->options = *options;
    l->effects = effects_new(&options->effects);
    l->handlers = sql_projection_new(options->declaration, options->handler,
                                     options->db, l->effects);
    l->inner = sql_projection_applier(l->handlers);
    return l;
}

void listener_free(struct listener *l)
{
    if (l == NULL)
        return;
    sql_projection_free(l->handlers);
    effects_free(l->effects);
    mem_free(l);
}

struct applier listener_applier(struct listener *l)
{
    return (struct applier){.ops = &listener_ops, .self = l};
}

bool listener_may_lock(const struct listener *l)
{
    return handler_sql_may_lock(sql_projection_sql(l->handlers));
}

const struct effects *listener_effects(const struct listener *l)
{
    return l->effects;
}

void listener_set_scope(struct listener *l, struct effects_scope scope)
{
    *effects_scope(l->effects) = scope;
}

void listener_set_gate(struct listener *l, struct listener_gate gate)
{
    l->gate = gate;
}
