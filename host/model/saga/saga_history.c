#include "model/saga/saga_history.h"

#include "engine/rows/deadline.h"
#include "model/saga/saga_alert.h"
#include "model/saga/saga_fresh.h"
#include "model/saga/saga_round_store.h"

static struct saga_steps *make_steps(struct saga_batch *b,
                                     const struct saga_slot *slot)
{
    const struct declaration *d = b->options.declaration;
    struct saga_steps *steps = arena_alloc_zero(&b->arena, sizeof(*steps));

    *steps = (struct saga_steps){
        .rules = d->steps,
        .nrules = d->nsteps,
        .retry = d->policy.retry,
        .instance = slot->row.id,
        .space = saga_instance_id_space(
            &slot->row, &b->options.effects.typed.installation->id),
        .has_suspended = b->has_suspended,
        .arena = &b->arena,
    };
    if (d->restarts) {
        struct uuid *lineage = arena_alloc(&b->arena, sizeof(*lineage));

        *lineage = saga_instance_lineage(&slot->row);
        steps->lineage = lineage;
    }
    return steps;
}

struct saga_steps *saga_history_copy(struct saga_batch *b,
                                     const struct saga_slot *slot)
{
    const struct saga_steps *before = slot->steps != NULL ? slot->steps
                                                          : slot->passed;
    struct saga_steps *steps = make_steps(b, slot);

    steps->ended = slot->completed;
    steps->now = clock_now(b->options.clock);
    for (size_t i = 0; before != NULL && i < before->nrows; i++) {
        steps->rows = arena_grow(&b->arena, steps->rows, steps->nrows++,
                                 sizeof(*steps->rows));
        steps->rows[i] = before->rows[i];
    }
    for (size_t i = 0; before != NULL && i < before->nrounds; i++) {
        steps->rounds = arena_grow(&b->arena, steps->rounds, steps->nrounds++,
                                   sizeof(*steps->rounds));
        steps->rounds[i] = before->rounds[i];
    }
    return steps;
}

/* Without calls, a saga only has rounds that matter if it has replaced a
 * command, or if an earlier version of it has made a call. */
static bool may_have_rounds(const struct saga_steps *steps)
{
    for (size_t i = 0; i < steps->nrows; i++) {
        const struct saga_step_row *row = &steps->rows[i];

        if (row->state == SAGA_STEP_REPLACED ||
            (row->deadline_at != 0 && row->message.data == NULL))
            return true;
    }
    return false;
}

static enum status load_rare_rounds(struct saga_batch *b, struct db *db,
                                    struct saga_step_owner *owners,
                                    size_t count, struct diag *diag)
{
    struct saga_round_reading reading = {.owners = owners, .arena = &b->arena};
    enum status status;

    for (size_t i = 0; i < count; i++)
        if (b->is_woken || may_have_rounds(owners[i].steps))
            owners[reading.count++] = owners[i];
    if (reading.count == 0)
        return STATUS_OK;
    status = saga_round_store_queue(db, reading, diag);
    return status == STATUS_OK ? db_flush(db, NULL, diag) : status;
}

enum status saga_history_load(struct saga_batch *b, struct db *db,
                              struct diag *diag)
{
    const struct declaration *d = b->options.declaration;
    struct saga_round_reading calls = {
        .with_jobs = saga_steps_have_calls(d->steps, d->nsteps),
        .arena = &b->arena};
    struct saga_step_owner *owners;
    enum status status = STATUS_OK;

    if (d->nsteps == 0)
        return STATUS_OK;
    calls.owners = owners = arena_alloc(&b->arena,
                                        b->nslots * sizeof(*owners) + 1);
    for (size_t i = 0; i < b->nslots; i++) {
        struct saga_slot *slot = &b->slots[i];

        if (!slot->present)
            continue;
        slot->steps = make_steps(b, slot);
        owners[calls.count++] = (struct saga_step_owner){
            slot->row.saga_id, slot->steps, &slot->chain};
    }
    if (calls.with_jobs && calls.count > 0)
        status = deadline_clock(db, b->options.clock, &calls.now, diag);
    if (status == STATUS_OK && calls.with_jobs)
        status = saga_round_store_queue(db, calls, diag);
    if (status == STATUS_OK)
        status = saga_step_store_load(&b->steps, db, owners, calls.count,
                                      &b->arena, diag);
    return status == STATUS_OK && !calls.with_jobs
               ? load_rare_rounds(b, db, owners, calls.count, diag)
               : status;
}

enum status saga_history_save(struct saga_batch *b, struct db *db, int64_t tag,
                              struct diag *diag)
{
    struct typed_env env = b->options.effects.typed;
    struct saga_step_owner *owners;
    size_t count = 0;
    enum status status;

    if (b->options.declaration->nsteps == 0)
        return STATUS_OK;
    owners = arena_alloc(&b->arena, b->nslots * sizeof(*owners) + 1);
    for (size_t i = 0; i < b->nslots; i++) {
        const struct saga_slot *slot = &b->slots[i];

        saga_alerts_log(b, slot);
        if (!slot->dirty || slot->steps == NULL)
            continue;
        status = saga_fresh_withdraw(db, slot->steps, tag, diag);
        if (status != STATUS_OK)
            return status;
        owners[count++] = (struct saga_step_owner){slot->row.saga_id,
                                                   slot->steps, NULL};
    }
    status = saga_step_store_save(&b->steps, db, owners, count, b->options.ids,
                                  clock_now(b->options.clock), tag, &b->arena,
                                  diag);
    env.arena = &b->arena;
    return status == STATUS_OK
               ? saga_round_store_save(&env, owners, count, tag, diag)
               : status;
}
