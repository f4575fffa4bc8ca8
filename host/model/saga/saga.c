#include "model/saga/saga.h"

#include "base/memory.h"
#include "engine/rows/deadline.h"
#include "model/effect/effect_note.h"
#include "model/effect/read_ahead.h"
#include "model/handler_unit.h"
#include "model/manifest_kind.h"
#include "model/saga/saga_association_store.h"
#include "model/saga/saga_correlation.h"
#include "model/saga/saga_declared.h"
#include "model/saga/saga_flow.h"
#include "model/saga/saga_note.h"
#include "model/saga/saga_request.h"
#include "model/saga/saga_restart.h"
#include "model/saga/saga_table.h"

struct saga {
    struct saga_batch batch;
    struct applier_ops ops;
    const struct unit *units; /* of the current batch */
    const struct unit *added;
};

static const struct declaration *declaration_of(const struct saga *s)
{
    return s->batch.options.declaration;
}

static enum status check_steps(struct saga_batch *b, struct db *db,
                               struct diag *diag)
{
    const struct declaration *d = b->options.declaration;
    struct saga_declared steps = {
        .db = db, .names = b->options.names, .declaration = d};
    enum status status = saga_declared_inspect(&steps, diag);

    if (status == STATUS_OK && steps.missing.len > 0)
        status = diag_set(diag, STATUS_REFUSED, "%s:%d: %s", d->file, d->line,
                          steps.missing.data);
    b->has_suspended = steps.suspended.len > 0;
    saga_declared_free(&steps);
    return status == STATUS_OK ? saga_moved_read(&b->moved, &b->state, d, diag)
                               : status;
}

static enum status saga_fits(void *self, struct db *db, struct diag *diag)
{
    struct saga *s = self;
    enum status status = saga_table_check(db, s->batch.options.names,
                                          declaration_of(s)->name, diag);

    if (status == STATUS_OK)
        status = saga_association_store_check(db, declaration_of(s), diag);
    return status == STATUS_OK ? check_steps(&s->batch, db, diag) : status;
}

static bool lacks_handler(const struct declaration *d,
                          const struct deadline *deadline)
{
    return deadline != NULL && !saga_flow_owns(deadline->name) &&
           !saga_declared_has_deadline(d, saga_request_handler(deadline));
}

static enum status load_suspended(struct saga_batch *b,
                                  const struct unit *units, size_t count,
                                  struct diag *diag)
{
    const struct declaration *d = b->options.declaration;
    size_t i = 0;

    b->suspended_deadlines = NULL;
    while (i < count && !lacks_handler(d, units[i].deadline))
        i++;
    if (i == count)
        return STATUS_OK;
    return state_table_get(&b->state, MANIFEST_KIND, d->name,
                           SAGA_DECLARED_DEADLINES, &b->arena,
                           &b->suspended_deadlines, diag);
}

static enum status saga_begin(void *self, struct db *db,
                              const struct unit *units, size_t count,
                              int64_t replay_epoch, struct diag *diag)
{
    struct saga *s = self;
    enum status status;

    (void)replay_epoch; /* sagas are not rebuilt */
    s->units = units;
    saga_batch_begin(&s->batch, units, count);
    for (size_t i = 0; i < count; i++)
        if (units[i].alias.data == NULL)
            saga_batch_expect(&s->batch, units[i].key);
    status = saga_association_load(&s->batch, db, units, count, diag);
    if (status == STATUS_OK)
        status = saga_batch_load(&s->batch, db, diag);
    if (status == STATUS_OK)
        status = saga_correlation_load(&s->batch, db, units, count, diag);
    if (status == STATUS_OK)
        status = load_suspended(&s->batch, units, count, diag);
    if (status != STATUS_OK)
        return status;
    return saga_request_load(&s->batch, db, units, count, diag);
}

static enum status saga_add(void *self, struct db *db, const struct unit *unit,
                            struct diag *diag)
{
    struct saga *s = self;

    s->added = unit;
    return saga_request_load(&s->batch, db, unit, 1, diag);
}

static enum alias_owner saga_resolve(void *self, const struct unit *unit,
                                     struct text *key)
{
    struct saga *s = self;

    return saga_association_resolve(&s->batch, unit, key);
}

static bool saga_next_acquired(void *self, size_t *at, struct text *alias,
                               int64_t *since)
{
    const struct saga *s = self;

    return saga_association_next_acquired(&s->batch, at, alias, since);
}

/* --- one event --------------------------------------------------------------
 */

enum admission {
    ADMIT,  /* the event's handler runs */
    PASS,   /* the saga ignores the event */
    UNKNOWN /* no saga exists, and the event does not start one */
};

static enum admission admit(const struct declaration *d, size_t type,
                            const struct saga_slot *slot)
{
    if (slot->completed)
        return PASS;
    if (slot->present || d->starts[type])
        return ADMIT;
    return d->unknown == SAGA_UNKNOWN_IGNORE ? PASS : UNKNOWN;
}

static enum status refuse(const struct declaration *d, size_t type,
                          const struct saga_slot *slot, struct failure *failure)
{
    bool dead = d->unknown == SAGA_UNKNOWN_DEAD_LETTER;

    failure_set(failure, dead, "unknown",
                "%s:%d: there is no saga '%.*s' for %.*s, and this type does "
                "not start one (unknown = \"%s\")",
                d->file, d->line, TEXT_ARGS(slot->row.saga_id),
                TEXT_ARGS(d->types[type]),
                declaration_unknown_word(d->unknown));
    failure->dead_letter = dead;
    return STATUS_FAILED;
}

/* A start event during a compensation is a new attempt, and no duplicate. */
static bool is_over(const struct declaration *d, const struct saga_slot *slot)
{
    return slot->completed || (d->restarts && slot->steps != NULL &&
                               saga_steps_compensate(slot->steps));
}

static enum status work_event(void *arg, struct saga_batch *batch, size_t slot,
                              struct failure *failure, struct diag *diag)
{
    const struct unit *unit = arg;
    const struct handler *handler = &batch->options.handler;
    const struct declaration *d = saga_batch_declaration(batch, unit);
    struct handler_call call = {
        .declaration = d,
        .message = unit->message,
        .key = unit->key,
        .partition = unit->partition,
        .attempt = unit->attempt,
    };
    struct handler_part *parts;
    size_t count;
    enum status status = handler->ops->saga_parts(
        handler->code, &call, &batch->arena, &parts, &count, failure);

    if (status == STATUS_OK && count > 0 &&
        !saga_request_admit(batch, slot, unit, &call))
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        struct handler_saga saga = {
            .function = HANDLER_SAGA_EVENT,
            .part = parts[i],
        };

        if (d->starts[parts[i].type] && is_over(d, &batch->slots[slot]))
            status = saga_restart(batch, slot, unit->message, failure);
        else if (d->starts[parts[i].type] && d->restarts &&
                 batch->slots[slot].steps != NULL)
            saga_note_start(batch, &call, d->types[parts[i].type]);
        if (status != STATUS_OK)
            break;
        if (d->nsteps > 0 &&
            (batch->slots[slot].present || d->starts[parts[i].type])) {
            status = saga_flow_event(batch, slot, &call, &parts[i], failure,
                                     diag);
            continue;
        }
        switch (admit(d, parts[i].type, &batch->slots[slot])) {
        case PASS:
            effect_note_remark(batch->effects, TEXT_NONE, false,
                               "saga %s " TEXT_FORMAT ": ignored, because %s",
                               d->name, TEXT_ARGS(unit->key),
                               batch->slots[slot].completed
                                   ? "it has completed"
                                   : "no such saga is active, and this type "
                                     "does not start one");
            break;
        case UNKNOWN:
            status = refuse(d, parts[i].type, &batch->slots[slot], failure);
            break;
        case ADMIT:
            status = saga_batch_call(batch, slot, &call, &saga, failure, diag);
            break;
        }
    }
    return status;
}

/* --- one deadline ----------------------------------------------------------
 */

/* Whether the handler of an earlier deadline in this transaction has moved or
 * cancelled this deadline. Only a dirty saga can have changed its deadlines. */
static bool is_outdated(const struct saga_batch *batch,
                        const struct saga_slot *slot,
                        const struct deadline *deadline)
{
    return slot->dirty &&
           saga_deadlines_changed(batch->deadlines, deadline->saga_id,
                                  deadline->name);
}

/* Fires a deadline. Its row is always deleted, even if its saga has ended or
 * was replaced by a new instance. */
static enum status work_deadline(void *arg, struct saga_batch *batch,
                                 size_t slot, struct failure *failure,
                                 struct diag *diag)
{
    const struct unit *unit = arg;
    const struct deadline *deadline = unit->deadline;
    const struct declaration *d = batch->options.declaration;
    const struct saga_slot *s = &batch->slots[slot];
    struct handler_call call = {
        .declaration = d,
        .message = unit->message,
        .attempt = unit->attempt,
    };
    struct handler_saga saga = {
        .function = HANDLER_SAGA_DEADLINE,
        .payload = deadline->payload,
        .due_at = deadline->due_at,
    };

    saga_deadlines_fired(batch->deadlines, &deadline->id);
    if (!s->present || !uuid_equal(&s->row.id, &deadline->instance))
        return STATUS_OK;
    if (is_outdated(batch, s, deadline))
        return STATUS_OK;
    if (d->nsteps > 0 && saga_flow_owns(deadline->name))
        return saga_flow_deadline(batch, slot, &call, unit->message->payload,
                                  failure, diag);
    if (s->completed)
        return STATUS_OK;
    while (saga.deadline < d->ndeadlines &&
           !text_equal(d->deadlines[saga.deadline],
                       saga_request_handler(deadline)))
        saga.deadline++;
    if (saga.deadline < d->ndeadlines)
        return saga_batch_call(batch, slot, &call, &saga, failure, diag);
    if (saga_declared_lists(batch->suspended_deadlines,
                            saga_request_handler(deadline))) {
        failure_set(failure, false, "rollback",
                    "a deployment has removed the handler of this deadline");
        failure->waits = true;
        return STATUS_FAILED;
    }
    failure_set(failure, false, "error",
                "%s:%d: the saga has no handler for its deadline '%.*s'; it "
                "was set by an earlier version of the script",
                d->file, d->line, TEXT_ARGS(deadline->name));
    return STATUS_FAILED;
}

static enum status saga_apply(void *self, struct db *db, size_t index,
                              enum apply_verdict *verdict,
                              struct failure *failure, struct diag *diag)
{
    struct saga *s = self;
    const struct unit *unit = index == APPLIER_ADDED ? s->added
                                                     : &s->units[index];
    size_t slot = saga_batch_find(&s->batch, unit);

    s->batch.associations.unit = unit;
    return saga_batch_run(&s->batch, db, index, slot,
                          unit->deadline != NULL ? work_deadline : work_event,
                          (void *)unit, verdict, failure, diag);
}

/* --- other applier functions ---------------------------------------------- */

static enum status saga_finish(void *self, struct db *db,
                               struct failure *failure, struct diag *diag)
{
    struct saga *s = self;

    return saga_batch_finish(&s->batch, db, failure, diag);
}

static enum status saga_keys(void *self, const struct message *message,
                             int attempt, applier_key_fn emit, void *arg,
                             struct failure *failure)
{
    struct saga *s = self;

    return handler_unit_keys(&s->batch.options.handler, declaration_of(s),
                             message, attempt, emit, arg, failure);
}

static enum status saga_on_error(void *self, const struct unit *unit,
                                 int failures, const struct failure *failure,
                                 enum error_policy *policy,
                                 struct failure *refused)
{
    struct saga *s = self;

    return handler_unit_on_error(&s->batch.options.handler, declaration_of(s),
                                 unit, failures, failure, policy, refused);
}

static int64_t saga_earliest(void *self)
{
    struct saga *s = self;

    return saga_deadlines_earliest(s->batch.deadlines);
}

static const char *saga_where(void *self, int64_t tag)
{
    struct saga *s = self;

    return saga_batch_where(&s->batch, tag);
}

static enum applier_sharing saga_shares(void *self)
{
    const struct saga *s = self;

    return effects_sharing(s->batch.effects, s->batch.sql);
}

static void saga_join(void *self, bool on)
{
    struct saga *s = self;

    handler_sql_join(s->batch.sql, on);
}

static bool saga_drop_cache(void *self)
{
    const struct saga *s = self;

    return read_ahead_retract(effects_read_ahead(s->batch.effects));
}

static void saga_end(void *self)
{
    struct saga *s = self;

    s->units = NULL;
    saga_batch_end(&s->batch);
}

/* A saga is never rebuilt, so it has no reset, sweep or remove function. */
static const struct applier_ops saga_ops = {
    .has_effects = true,
    .fits = saga_fits,
    .keys = saga_keys,
    .shares = saga_shares,
    .join = saga_join,
    .drop_cache = saga_drop_cache,
    .begin = saga_begin,
    .apply = saga_apply,
    .finish = saga_finish,
    .on_error = saga_on_error,
    .earliest = saga_earliest,
    .where = saga_where,
    .end = saga_end,
};

struct saga *saga_new(const struct saga_batch_options *options)
{
    struct saga *s = mem_alloc(sizeof(*s));

    saga_batch_init(&s->batch, options);
    s->ops = saga_ops;
    if (options->declaration->nassociations > 0) {
        s->ops.resolve = saga_resolve;
        s->ops.add = saga_add;
        s->ops.next_acquired = saga_next_acquired;
    }
    return s;
}

void saga_free(struct saga *s)
{
    if (s == NULL)
        return;
    saga_batch_free(&s->batch);
    mem_free(s);
}

struct applier saga_applier(struct saga *s)
{
    return (struct applier){.ops = &s->ops, .self = s};
}
