#include "consumer/batch/units.h"

#include "base/memory.h"
#include "consumer/batch/alias.h"
#include "consumer/batch/entries.h"
#include "consumer/core/attempt_slot.h"
#include "consumer/core/observe.h"

void units_add(struct consumer *c, const struct unit *unit)
{
    if (c->batch.nunits == c->batch.units_capacity) {
        c->batch.units_capacity = c->batch.units_capacity == 0
                                      ? 512
                                      : 2 * c->batch.nunits;
        c->batch.units = mem_grow(c->batch.units, c->batch.units_capacity,
                                  sizeof(*c->batch.units));
    }
    c->batch.units[c->batch.nunits++] = *unit;
}

void units_set_slot(const struct consumer *c, int64_t after)
{
    attempt_slot_consumer(c->env->slot, &(struct attempt_consumer){
                                            .type = c->name.type,
                                            .name = c->name.name,
                                            .source = c->source,
                                            .id = c->row.id,
                                            .epoch = c->row.epoch,
                                            .after = after,
                                            .retry = c->options.policy.retry,
                                        });
}

/* A batch takes no further message after running this long. */
#define LONGEST_US CLOCK_SECOND

bool units_time_is_up(const struct consumer *c)
{
    return clock_monotonic() - c->batch.began >= LONGEST_US;
}

/* Cuts the batch before `unit` if time is up. The units of one message stay
 * together. */
static bool ends_before(struct consumer *c, size_t unit)
{
    if (unit == 0 ||
        c->batch.units[unit].message == c->batch.units[unit - 1].message ||
        !units_time_is_up(c))
        return false;
    c->batch.nunits = unit;
    return true;
}

void units_refusal(struct consumer *c, int64_t tag, const struct diag *diag,
                   struct failure *failure)
{
    const char *where = tag >= 0 ? c->applier.ops->where(c->applier.self, tag)
                                 : "";
    const char *class = diag->status == STATUS_UNIQUE   ? "unique"
                        : diag->status == STATUS_FAILED ? "timeout"
                                                        : "sql";

    failure_of_statement(failure, class, where, diag);
}

static void unit_failed(struct consumer *c, const struct units_run *run,
                        size_t unit, const struct failure *failure)
{
    enum key_hold hold = run->fails(c, run->arg, unit, failure);

    if (hold != KEY_FREE)
        undelivered_keys_hold(&c->batch.newly, c->batch.units[unit].key, hold);
}

static void unit_done(struct consumer *c, const struct units_run *run,
                      size_t unit)
{
    if (run->done != NULL)
        run->done(c, run->arg, unit);
}

/* Whether the unit must wait because its key is blocked, or because it already
 * has an undelivered row. Such a row also blocks the later units of its key. */
static bool unit_waits(struct consumer *c, const struct units_run *run,
                       size_t unit)
{
    const struct undelivered_recorded *row = c->batch.units[unit].recorded;
    struct text key = c->batch.units[unit].key;
    enum key_hold hold = undelivered_keys_held(&c->batch.newly, key);

    if (hold == KEY_FREE && run->held != NULL)
        hold = undelivered_keys_held(run->held, key);
    if (row != NULL) {
        c->batch.met_recorded = true;
        if (hold == KEY_FREE)
            undelivered_keys_hold(&c->batch.newly, key,
                                  undelivered_hold(row->status));
        return true;
    }
    if (hold == KEY_FREE)
        return false;
    run->waits(c, run->arg, unit, hold);
    return true;
}

static int64_t replay_epoch(const struct consumer *c)
{
    return c->replay.through != CHECKPOINT_NONE ? c->row.epoch : 0;
}

/* Loading states uses only the host's own SQL. If the database refuses it, a
 * table is missing or changed, and no message is at fault. */
static enum status begin(struct consumer *c, const struct unit *units,
                         size_t count, struct diag *diag)
{
    const struct applier_ops *ops = c->applier.ops;
    struct diag refused;
    enum status status;

    if (ops->topic != NULL)
        ops->topic(c->applier.self, c->topic_on);
    status = ops->begin(c->applier.self, c->env->db, units, count,
                        replay_epoch(c), diag);
    if (status != STATUS_PERMANENT)
        return status;
    refused = *diag;
    return diag_set(diag, STATUS_CONFIG, "its read models cannot be read: %s",
                    refused.message);
}

static void unit_applied(struct consumer *c, const struct units_run *run,
                         size_t unit)
{
    alias_note_claims(c, &c->batch.units[unit]);
    unit_done(c, run, unit);
}

/* Gives the unit's message a row under its new key. That key may have earlier
 * rows outside this batch, so the unit cannot run yet. */
static void unit_moves(struct consumer *c, const struct units_run *run,
                       size_t unit)
{
    struct text key = c->batch.units[unit].key;

    if (undelivered_keys_held(&c->batch.newly, key) == KEY_FREE)
        undelivered_keys_hold(&c->batch.newly, key, KEY_WAITS);
    run->moves(c, run->arg, unit);
}

/* Sets *runs if the applier must be called. Otherwise the unit has reached its
 * callback. The applier must have loaded a unit that has an alias. */
static enum status unit_admit(struct consumer *c, const struct units_run *run,
                              size_t unit, bool *runs, struct diag *diag)
{
    struct unit *u = &c->batch.units[unit];
    const struct text former = u->key;
    enum alias_owner owner = u->alias.data != NULL ? alias_resolve(c, u)
                                                   : ALIAS_OWNED;
    struct failure failure;
    enum status status = STATUS_OK;
    bool parks = false;

    *runs = false;
    if (u->alias.data != NULL && run->moves != NULL &&
        !text_equal(former, u->key)) {
        unit_moves(c, run, unit);
        return STATUS_OK;
    }
    if (unit_waits(c, run, unit))
        return STATUS_OK;
    *runs = owner == ALIAS_OWNED;
    if (*runs)
        return STATUS_OK;
    status = alias_park(c, u, owner, &parks, &failure, diag);
    if (status == STATUS_OK && parks)
        unit_failed(c, run, unit, &failure);
    else if (status == STATUS_OK)
        unit_done(c, run, unit);
    return status;
}

/* Like unit_admit, for a unit that the applier has not loaded. */
static enum status unit_admit_alone(struct consumer *c,
                                    const struct units_run *run, size_t unit,
                                    bool *runs, struct diag *diag)
{
    enum status status;

    if (c->batch.units[unit].alias.data == NULL)
        return unit_admit(c, run, unit, runs, diag);
    status = begin(c, &c->batch.units[unit], 1, diag);
    if (status == STATUS_OK)
        status = unit_admit(c, run, unit, runs, diag);
    c->applier.ops->end(c->applier.self);
    return status;
}

/* Returns CONFIG if a unit failed because a table that its consumer declares is
 * missing, or because the host is at fault. */
static enum status check_setup(const struct consumer *c,
                               const struct failure *failure, struct diag *diag)
{
    const struct applier_ops *ops = c->applier.ops;
    const char *missing = db_missing_table(c->env->db);

    if (missing[0] == '\0' || ops->owns == NULL ||
        !ops->owns(c->applier.self, missing))
        return failure_check_blame(failure, diag);
    return diag_set(diag, STATUS_CONFIG, "its table '%s' is missing: %s",
                    missing, failure->reason);
}

/* Runs all units with one load and one write. The caller rolls back if *repeat
 * is set. */
static enum status run_together(struct consumer *c, const struct units_run *run,
                                bool *repeat, struct diag *diag)
{
    const struct applier_ops *ops = c->applier.ops;
    void *self = c->applier.self;
    struct failure failure;
    enum status status;

    status = begin(c, c->batch.units, c->batch.nunits, diag);
    for (size_t i = 0; status == STATUS_OK && i < c->batch.nunits; i++) {
        enum apply_verdict verdict = APPLY_DONE;
        bool runs = false;

        if (ends_before(c, i))
            break;
        status = unit_admit(c, run, i, &runs, diag);
        if (!runs)
            continue;
        status = observe_apply(c, &c->batch.units[i], i, &verdict, &failure,
                               diag);
        if (status == STATUS_OK && verdict == APPLY_STUCK) {
            *repeat = true;
            return STATUS_OK;
        }
        if (status == STATUS_OK && verdict == APPLY_FAILED) {
            status = check_setup(c, &failure, diag);
            if (status == STATUS_OK)
                unit_failed(c, run, i, &failure);
        } else if (status == STATUS_OK) {
            unit_applied(c, run, i);
        }
    }
    observe_flush(c);
    if (status == STATUS_OK && run->ran != NULL)
        status = run->ran(c, run->arg, diag);
    if (status == STATUS_OK)
        status = ops->finish(self, c->env->db, &failure, diag);
    if (applier_is_fault(status)) {
        *repeat = true; /* find the unit that failed */
        return STATUS_OK;
    }
    return status;
}

/* Queued statements count towards the handler's time limit, because they hold
 * locks too. */
static enum status flush_in_time(struct consumer *c, int64_t *tag,
                                 struct diag *diag)
{
    struct db *db = c->env->db;
    enum status status;

    db_deadline(db, clock_monotonic() + c->env->time_limit);
    status = db_flush(db, tag, diag);
    db_deadline(db, 0);
    return status;
}

/* Runs one unit under its own savepoint, so that any failure belongs to that
 * unit. */
static enum status run_alone(struct consumer *c, size_t unit,
                             enum apply_verdict *verdict,
                             struct failure *failure, struct diag *diag)
{
    const struct applier_ops *ops = c->applier.ops;
    void *self = c->applier.self;
    struct db *db = c->env->db;
    int outside = db_savepoints(db);
    int64_t tag = -1;
    bool has_failure = false; /* whether `failure` is set */
    enum status status;

    *verdict = APPLY_DONE;
    status = db_savepoint(db, diag);
    if (status != STATUS_OK)
        return status;
    status = begin(c, &c->batch.units[unit], 1, diag);
    if (status == STATUS_OK)
        status = observe_apply(c, &c->batch.units[unit], 0, verdict, failure,
                               diag);
    observe_flush(c);
    has_failure = status == STATUS_OK && *verdict != APPLY_DONE;
    if (status == STATUS_OK && *verdict == APPLY_DONE) {
        status = ops->finish(self, db, failure, diag);
        has_failure = status == STATUS_FAILED;
        if (status == STATUS_OK)
            status = flush_in_time(c, &tag, diag);
    }
    if (applier_is_fault(status)) {
        if (!has_failure)
            units_refusal(c, tag, diag, failure);
        *verdict = APPLY_FAILED;
        status = STATUS_OK;
    }
    ops->end(self);
    if (status == STATUS_OK && *verdict != APPLY_DONE)
        status = check_setup(c, failure, diag);
    if (status != STATUS_OK)
        return status;
    if (*verdict == APPLY_DONE)
        return db_release_to_depth(db, outside, diag);
    *verdict = APPLY_FAILED;
    status = db_rollback_to_depth(db, outside, diag);
    if (applier_is_fault(status))
        c->batch.ended = entries_keep_failure(c, failure);
    return status;
}

enum status units_apply(struct consumer *c, const struct units_run *run,
                        bool *repeat, struct diag *diag)
{
    enum status status = STATUS_OK;

    *repeat = false;
    alias_begin(c, run->moves != NULL);
    if (c->batch.nunits == 0)
        return STATUS_OK;
    if (!run->per_unit && run->refused == NULL)
        return run_together(c, run, repeat, diag);
    for (size_t i = 0; status == STATUS_OK && i < c->batch.nunits; i++) {
        enum apply_verdict verdict;
        struct failure failure;
        bool runs = false;

        if (ends_before(c, i))
            break;
        status = unit_admit_alone(c, run, i, &runs, diag);
        if (!runs)
            continue;
        if (run->refused != NULL) {
            unit_failed(c, run, i, run->refused);
            continue;
        }
        status = run_alone(c, i, &verdict, &failure, diag);
        if (status == STATUS_OK && verdict == APPLY_FAILED)
            unit_failed(c, run, i, &failure);
        else if (status == STATUS_OK)
            unit_applied(c, run, i);
    }
    return status;
}
