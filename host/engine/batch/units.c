/*
 * Read this file from the end: units_apply, run_together, run_units, run_unit
 * and call are the usual way. run_alone isolates a failure. The functions for
 * aliases and parked messages serve only sagas with associations.
 */
#include "engine/batch/units.h"

#include "base/memory.h"
#include "driver/db/db_script_limit.h"
#include "engine/batch/alias.h"
#include "engine/batch/entries.h"
#include "engine/batch/parked.h"
#include "engine/core/attempt_slot.h"
#include "engine/core/observe.h"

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

void units_set_slot(struct consumer *c, int64_t after)
{
    c->batch.after = after;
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
    return clock_monotonic() - c->batch.began >= LONGEST_US ||
           db_is_crowded(c->env->db);
}

void units_refusal(struct consumer *c, int64_t tag, const struct diag *diag,
                   struct failure *failure)
{
    const char *where = tag >= 0 ? c->applier.ops->where(c->applier.self, tag)
                                 : "";

    failure_of_statement(failure, failure_class(diag->status), where, diag);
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

/* rebuild_finish.c publishes the results of a replay. Once that can have begun,
 * it may have passed the key of a retry, so the retry publishes by itself. */
static bool is_silent(const struct consumer *c)
{
    return c->replay.through != CHECKPOINT_NONE && !consumer_has_replayed(c);
}

static int64_t replay_epoch(const struct consumer *c)
{
    return c->replay.through != CHECKPOINT_NONE ? c->row.epoch : 0;
}

/* After a table source was restored, its new rows get other message ids
 * (engine/rows/renewed_ids.h). The applier receives copies with those ids,
 * because undelivered rows must store the original ones. */
static enum status renew_ids(struct consumer *c, const struct unit **units,
                             size_t count, struct diag *diag)
{
    struct renewed_ids *ids = &c->batch.renewed;
    struct arena *arena = &c->batch.renewed_units;
    struct message *messages;
    struct unit *copies;
    enum status status = STATUS_OK;

    if (ids->epoch != c->row.epoch) {
        const struct state_table state = state_table_of(c->env->db,
                                                        c->env->names);

        status = renewed_ids_read(ids, &state, &c->row, c->source, diag);
    }
    if (status != STATUS_OK || ids->count == 0)
        return status;
    arena_reset(arena);
    messages = arena_alloc(arena, count * sizeof(*messages));
    copies = arena_alloc(arena, count * sizeof(*copies));
    for (size_t i = 0; i < count; i++) {
        copies[i] = (*units)[i];
        messages[i] = *copies[i].message;
        messages[i].id = renewed_ids_map(ids, messages[i].position,
                                         messages[i].id);
        copies[i].message = &messages[i];
    }
    *units = copies;
    return STATUS_OK;
}

/* Loading states uses only the host's own SQL. If the database refuses it, a
 * table is missing or changed, and no message is at fault. */
static enum status begin(struct consumer *c, const struct unit *units,
                         size_t count, struct diag *diag)
{
    const struct applier_ops *ops = c->applier.ops;
    struct diag refused;
    enum status status = c->row.epoch > 0 &&
                                 strcmp(c->name.type,
                                        CONSUMER_TYPE_PROJECTION) != 0 &&
                                 topic_table_source(c->source) != NULL
                             ? renew_ids(c, &units, count, diag)
                             : STATUS_OK;

    if (status != STATUS_OK)
        return status;
    if (c->options.epoch != NULL)
        *c->options.epoch = c->row.epoch;
    if (ops->topic != NULL)
        ops->topic(c->applier.self, c->topic_on && !is_silent(c));
    status = ops->begin(c->applier.self, c->env->db, units, count,
                        replay_epoch(c), diag);
    if (status != STATUS_PERMANENT)
        return status;
    refused = *diag;
    return diag_set(diag, STATUS_CONFIG, "its read models cannot be read: %s",
                    refused.message);
}

static enum status unit_applied(struct consumer *c, const struct units_run *run,
                                size_t unit, struct diag *diag)
{
    unit_done(c, run, unit);
    return alias_is_used(c) ? parked_acquire(c, &c->batch.units[unit], diag)
                            : STATUS_OK;
}

/* Resolves an alias. With `alone`, the applier has not loaded the unit. */
static enum status resolve(struct consumer *c, struct unit *unit, bool alone,
                           enum alias_owner *owner, struct diag *diag)
{
    enum status status = alone ? begin(c, unit, 1, diag) : STATUS_OK;

    if (status == STATUS_OK)
        *owner = alias_resolve(c, unit);
    if (alone)
        c->applier.ops->end(c->applier.self);
    return status;
}

static bool runs_alone(const struct units_run *run)
{
    return run->per_unit || run->refused != NULL;
}

static enum status unit_lacks_owner(struct consumer *c,
                                    const struct units_run *run, size_t unit,
                                    enum alias_owner owner, struct diag *diag)
{
    struct failure failure;
    bool parks = false;
    enum status status = alias_park(c, &c->batch.units[unit], owner, &parks,
                                    &failure, diag);

    if (status == STATUS_OK && !parks) {
        parked_take(c, &c->batch.units[unit]);
        unit_done(c, run, unit);
    } else if (status == STATUS_OK && !unit_waits(c, run, unit)) {
        unit_failed(c, run, unit, &failure);
    }
    return status;
}

/* Decides whether the unit's handler runs now, and sets *runs. A unit does not
 * run if its key is blocked, if its alias has no owner, or if it was already
 * applied as a parked message. */
static enum status unit_admit(struct consumer *c, const struct units_run *run,
                              size_t unit, bool *runs, struct diag *diag)
{
    struct unit *u = &c->batch.units[unit];
    const struct text prior = u->key;
    enum alias_owner owner = ALIAS_OWNED;
    enum status status;

    *runs = u->alias.data == NULL && !unit_waits(c, run, unit);
    /* A retried message that belongs to a blocked saga keeps waiting there, and
     * its alias is not resolved again. A later batch would do the same. */
    if (u->alias.data == NULL ||
        (applier_is_alias(prior) ? parked_is_taken(c, u)
                                 : unit_waits(c, run, unit)))
        return STATUS_OK;
    status = resolve(c, u, runs_alone(run), &owner, diag);
    if (status != STATUS_OK)
        return status;
    if (run->moves != NULL && !text_equal(prior, u->key)) {
        run->moves(c, run->arg, unit);
        parked_take(c, u);
        parked_add_moved(c, u);
        return STATUS_OK;
    }
    if (owner != ALIAS_OWNED)
        return unit_lacks_owner(c, run, unit, owner, diag);
    *runs = !unit_waits(c, run, unit);
    return STATUS_OK;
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
static enum status run_alone(struct consumer *c, const struct unit *unit,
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
    status = begin(c, unit, 1, diag);
    if (status == STATUS_OK)
        status = observe_apply(c, unit, 0, verdict, failure, diag);
    observe_flush(c);
    has_failure = status == STATUS_OK && *verdict != APPLY_DONE;
    if (status == STATUS_OK && *verdict == APPLY_DONE) {
        failure->reason[0] = '\0';
        status = ops->finish(self, db, failure, diag);
        has_failure = status == STATUS_FAILED && failure->reason[0] != '\0';
        tag = db_failed_tag(db);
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

/* Calls the applier. APPLY_STUCK asks for a repetition with savepoints. */
static enum status call(struct consumer *c, const struct units_run *run,
                        const struct unit *unit, size_t index,
                        enum apply_verdict *verdict, struct failure *failure,
                        struct diag *diag)
{
    enum status status = STATUS_OK;

    if (run->per_unit)
        return run_alone(c, unit, verdict, failure, diag);
    if (index == APPLIER_ADDED)
        status = c->applier.ops->add(c->applier.self, c->env->db, unit, diag);
    if (status == STATUS_OK)
        status = observe_apply(c, unit, index, verdict, failure, diag);
    if (status == STATUS_OK && *verdict == APPLY_FAILED)
        status = check_setup(c, failure, diag);
    return status;
}

static enum status run_unit(struct consumer *c, const struct units_run *run,
                            size_t unit, bool *repeat, struct diag *diag)
{
    enum apply_verdict verdict = APPLY_DONE;
    struct failure failure;
    bool runs = false;
    enum status status = unit_admit(c, run, unit, &runs, diag);

    if (runs && run->refused != NULL)
        unit_failed(c, run, unit, run->refused);
    if (!runs || run->refused != NULL)
        return status;
    status = call(c, run, &c->batch.units[unit], unit, &verdict, &failure,
                  diag);
    if (status != STATUS_OK)
        return status;
    *repeat = verdict == APPLY_STUCK;
    if (verdict == APPLY_FAILED)
        unit_failed(c, run, unit, &failure);
    return verdict == APPLY_DONE ? unit_applied(c, run, unit, diag) : STATUS_OK;
}

/* A parked message is one that arrived before any saga owned its alias. This
 * runs the next one that now has an owner. APPLY_FAILED leaves it to a retry.
 */
static enum status run_parked(struct consumer *c, const struct units_run *run,
                              enum apply_verdict *verdict, struct diag *diag)
{
    enum alias_owner owner = ALIAS_OWNED;
    enum status status = STATUS_OK;
    struct unit *unit = NULL;
    struct failure failure;
    struct text key;

    if (run->refused == NULL && !run->hidden_holds && !units_time_is_up(c))
        status = parked_read(c, &unit, diag);
    *verdict = unit != NULL ? APPLY_DONE : APPLY_FAILED;
    if (unit == NULL)
        return status;
    key = unit->key;
    status = resolve(c, unit, run->per_unit, &owner, diag);
    if (status == STATUS_OK && !text_equal(key, unit->key)) {
        parked_redirect(c, owner);
        return STATUS_OK;
    }
    if (status == STATUS_OK)
        status = call(c, run, unit, APPLIER_ADDED, verdict, &failure, diag);
    if (status == STATUS_OK && *verdict == APPLY_DONE)
        status = parked_applied(c, diag);
    return status;
}

/* Runs the parked messages that have just got an owner, because they are older
 * than unit `next`. If one cannot run, the batch ends before that unit. */
static enum status run_acquired(struct consumer *c, const struct units_run *run,
                                size_t next, bool *repeat, struct diag *diag)
{
    const struct unit
        *u = &c->batch.units[next < c->batch.nunits ? next : next - 1];
    const int64_t upto = u->deadline != NULL ? INT64_MAX : u->message->position;
    const int64_t after = c->batch.after;
    enum apply_verdict verdict = APPLY_DONE;
    enum status status = STATUS_OK;

    if (!parked_is_due(c, upto))
        return STATUS_OK;
    units_set_slot(c, ATTEMPT_RETRY); /* a crash must not add a second row */
    while (status == STATUS_OK && verdict == APPLY_DONE &&
           parked_is_due(c, upto))
        status = run_parked(c, run, &verdict, diag);
    units_set_slot(c, after);
    if (status != STATUS_OK)
        return status;
    if (verdict == APPLY_DONE)
        return run->moves == NULL ? parked_ignore(c, diag) : STATUS_OK;
    *repeat = verdict == APPLY_STUCK;
    if (!*repeat && next < c->batch.nunits)
        consumer_limit_batch(c, next); /* the next page may end early too */
    c->batch.nunits = next;
    return STATUS_OK;
}

static enum status run_units(struct consumer *c, const struct units_run *run,
                             bool *repeat, struct diag *diag)
{
    const struct unit *units = c->batch.units;
    struct meter *meter = c->env->meter;
    const enum meter_item phase = meter_enter(meter, METER_LUA);
    struct meter_account *outer = meter_assign(meter, c->counters.account);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && !*repeat && i < c->batch.nunits;
         i++) {
        status = run_unit(c, run, i, repeat, diag);
        /* The units of one message stay together. */
        if (status != STATUS_OK || *repeat ||
            (i + 1 < c->batch.nunits &&
             units[i + 1].message == units[i].message))
            continue;
        if (alias_is_used(c))
            status = run_acquired(c, run, i + 1, repeat, diag);
        if (units_time_is_up(c))
            c->batch.nunits = i + 1;
    }
    meter_enter(meter, phase);
    meter_assign(meter, outer);
    return status;
}

/* Runs all units with one load and one write. The caller rolls back if *repeat
 * is set. */
static enum status run_together(struct consumer *c, const struct units_run *run,
                                bool *repeat, struct diag *diag)
{
    struct failure failure;
    enum status status = begin(c, c->batch.units, c->batch.nunits, diag);

    /* In a group, the check of the lease is only queued. Handlers that
     * can act outside the database must wait for its result. */
    if (status == STATUS_OK && run->unverified)
        status = db_flush(c->env->db, NULL, diag);
    if (status == STATUS_OK)
        status = run_units(c, run, repeat, diag);
    if (*repeat)
        return STATUS_OK;
    observe_flush(c);
    if (status == STATUS_OK && run->ran != NULL)
        status = run->ran(c, run->arg, diag);
    if (status == STATUS_OK)
        status = c->applier.ops->finish(c->applier.self, c->env->db, &failure,
                                        diag);
    *repeat = applier_is_fault(status); /* find the unit that failed */
    return *repeat ? STATUS_OK : status;
}

enum status units_apply(struct consumer *c, const struct units_run *run,
                        bool *repeat, struct diag *diag)
{
    enum status status;

    *repeat = false;
    c->batch.parked = NULL;
    if (c->batch.nunits == 0)
        return STATUS_OK;
    if (alias_is_used(c)) {
        alias_begin(c, run->moves != NULL);
        parked_begin(c);
    }
    db_script_limit(c->env->db, c->env->time_limit);
    status = runs_alone(run) ? run_units(c, run, repeat, diag)
                             : run_together(c, run, repeat, diag);
    db_script_limit(c->env->db, 0);
    if (alias_is_used(c))
        parked_end(c);
    return status;
}
