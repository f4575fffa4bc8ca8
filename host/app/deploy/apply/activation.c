/*
 * activations_begin() locks the checkpoints of the changed consumers.
 * activations_apply() adapts their progress to new keys and types, writes the
 * manifest, and fences their leases: it raises the generation, which every
 * batch checks.
 *
 * Invariant: all of this commits together, so no host commits a batch of the
 * former declaration afterwards.
 *
 * Example: release 2 adds Refunded to `mail`, which is at 100. A frozen host of
 * release 1 then reads up to 120, and ignores a Refunded at 110. Its batch
 * meets the fence and rolls back. Otherwise checkpoint 120 would lose the
 * refund.
 */
#include "app/deploy/apply/activation.h"

#include "app/archived_reads.h"
#include "app/deploy/apply/align.h"
#include "app/deploy/apply/projection_switch.h"
#include "app/deploy/apply/undelivered_rekey.h"
#include "app/deploy/facts/removed_deadlines.h"
#include "app/deploy/facts/runners.h"
#include "app/deploy/facts/step_order.h"
#include "app/deploy/facts/type_change.h"
#include "app/rebuild/side_by_side.h"
#include "engine/rows/checkpoint.h"
#include "model/saga/saga_declared.h"

static struct consumer_name name_of(const struct declaration *d)
{
    return (struct consumer_name){declaration_consumer_type(d), d->name};
}

static enum status lock(struct activations *all, struct activation *activation,
                        struct diag *diag)
{
    struct application *app = all->deployment->app;
    const struct declaration *d = activation->declaration;
    const struct consumer_name name = name_of(d);
    const struct predecessor *former = &activation->former;
    enum status status = predecessor_read(&all->state, &all->manifest, &name,
                                          &all->arena, &activation->former,
                                          diag);

    activation->changes = former->consumer_id[0] != '\0' &&
                          (!predecessor_is(former, d) ||
                           projection_switch_accepts(all->deployment->plan,
                                                     d->name));
    if (status != STATUS_OK || !activation->changes)
        return status;
    /* Checkpoints are locked before leases, as in a batch. */
    return checkpoint_lock_all(app->db, former->consumer_id, diag);
}

static enum status read_manifest(struct activations *all, struct diag *diag)
{
    enum status status = manifest_read(&all->state, &all->arena, &all->manifest,
                                       diag);

    return status == STATUS_OK
               ? lineage_read(all->deployment->app, &all->manifest,
                              all->deployment->script,
                              all->deployment->origin == RELEASE_BY_DEV,
                              &all->arena, &all->lineage, diag)
               : status;
}

enum status activations_begin(struct activations *all,
                              const struct declaration *list, size_t count,
                              struct diag *diag)
{
    struct application *app = all->deployment->app;
    enum status status;

    all->state = state_table_of(app->db, &app->settings->names);
    all->list = arena_alloc_zero(&all->arena, (count + 1) * sizeof(*all->list));
    all->count = count;
    status = db_begin(app->db, diag);
    if (status == STATUS_OK)
        status = read_manifest(all, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        all->list[i].declaration = &list[i];
        status = lock(all, &all->list[i], diag);
    }
    return status;
}

static struct type_change types_of(struct activations *all,
                                   const struct activation *activation)
{
    return (struct type_change){all->deployment->app, activation->declaration,
                                &activation->former, &all->arena};
}

/* Only hosts that still run have passed the latest events. */
static enum status reconcile_types(struct activations *all,
                                   const struct activation *activation,
                                   struct diag *diag)
{
    struct application *app = all->deployment->app;
    const struct type_change change = types_of(all, activation);
    bool passes = false;
    enum status status = STATUS_OK;

    if (type_change_applies(&change) || align_gains_aggregates(&change))
        status = runners_are_working(app, activation->declaration, &passes,
                                     diag);
    return status == STATUS_OK && passes ? align_for_types(&change, diag)
                                         : status;
}

static enum status take(struct activations *all, struct activation *activation,
                        struct diag *diag)
{
    const struct deployment *deployment = all->deployment;
    struct application *app = deployment->app;
    const struct consumer_name name = name_of(activation->declaration);
    const struct key_change change = {app,
                                      deployment->previous,
                                      deployment->script,
                                      activation->declaration,
                                      &activation->former,
                                      deployment->accepts ==
                                          RELEASE_ACCEPTS_ALL};
    bool rekeys = false;
    enum status status = key_change_detect(&change, &rekeys, diag);

    if (status == STATUS_OK && rekeys)
        status = align_for_key(&change, diag);
    if (status == STATUS_OK && rekeys)
        status = undelivered_rekey_all(&change, &all->state, diag);
    /* Without a former key function, each partition is aligned alone, which a
     * new key does not allow. */
    if (status == STATUS_OK &&
        !declaration_is_projection(activation->declaration) &&
        (!rekeys || activation->former.own_key))
        status = reconcile_types(all, activation, diag);

    /* Two key functions must never run at the same time, and unsaved progress
     * may have passed an event of a projection's new type. */
    fence_add(deployment->fence, &name);
    return status;
}

/* If a rebuild is replaced, the entry already names an earlier release. */
static enum status record_live(struct activations *all,
                               const struct declaration *d,
                               const struct consumer_row *live,
                               struct diag *diag)
{
    const struct deployment *deployment = all->deployment;
    size_t count = 0;
    const struct declaration *list = deployment->previous != NULL
                                         ? script_declarations(
                                               deployment->previous, &count)
                                         : NULL;

    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].name, d->name) == 0 &&
            side_by_side_can_update(live, &list[i]))
            return manifest_put(&all->state, &all->manifest,
                                &(struct state_row){d->name, MANIFEST_LIVE,
                                                    deployment->current.digest},
                                diag);
    return STATUS_OK;
}

/* The live table of a side-by-side rebuild keeps its declaration. */
static enum status take_projection(struct activations *all,
                                   struct activation *activation,
                                   struct diag *diag)
{
    const struct plan *plan = all->deployment->plan;
    const struct declaration *d = activation->declaration;
    const struct type_change change = types_of(all, activation);
    struct shadow shadow = shadow_step_of(change.app, d->name);
    enum status status = shadow_read(&shadow, diag);
    const bool defers = !projection_switch_continues(plan, d->name) &&
                        (shadow.phase == SHADOW_SWITCHING ||
                         side_by_side_defers(&shadow, d));
    bool fixes = false;

    if (status == STATUS_OK && defers && shadow.phase == SHADOW_BUILDING)
        status = projection_switch_fix(plan, &change, &shadow.live, &fixes,
                                       diag);
    if (status == STATUS_OK && defers && !fixes)
        status = record_live(all, d, &shadow.live, diag);
    shadow_free(&shadow);
    if (status == STATUS_OK && !defers && activation->changes)
        status = take(all, activation, diag);
    return status == STATUS_OK && !defers
               ? projection_switch_apply(plan, &change, diag)
               : status;
}

static enum status suspend_deadlines(struct activations *all,
                                     const struct activation *activation,
                                     struct diag *diag)
{
    const struct declaration *d = activation->declaration;
    const struct removed_deadlines removed = removed_deadlines_of(
        &all->manifest, d, &all->arena);
    struct state_row entry = {.name = d->name, .key = SAGA_DECLARED_DEADLINES};
    struct buffer json = BUFFER_EMPTY;

    if (removed.count == 0 &&
        manifest_get(&all->manifest, entry.name, entry.key) == NULL)
        return STATUS_OK;
    manifest_list_write(removed.names, removed.count, &json);
    entry.value = arena_string(&all->arena, buffer_text(&json));
    buffer_free(&json);
    return manifest_put(&all->state, &all->manifest, &entry, diag);
}

static enum status record_steps(struct activations *all,
                                const struct activation *activation,
                                struct diag *diag)
{
    const struct state_row order = step_order_entry(
        &all->manifest, activation->declaration, &all->arena);

    return manifest_put(&all->state, &all->manifest, &order, diag);
}

static enum status record_activation(struct activations *all,
                                     const struct activation *activation,
                                     struct diag *diag)
{
    const struct declaration *d = activation->declaration;
    enum status status = archived_reads_note(&all->state, d, diag);

    if (status == STATUS_OK && d->nsteps > 0)
        status = record_steps(all, activation, diag);
    if (status == STATUS_OK && d->kind == DECLARATION_SAGA)
        status = suspend_deadlines(all, activation, diag);
    if (status != STATUS_OK)
        return status;
    return manifest_put(&all->state, &all->manifest,
                        &(struct state_row){d->name, MANIFEST_FACTS,
                                            predecessor_facts(d, &all->arena)},
                        diag);
}

enum status activations_apply(struct activations *all, struct diag *diag)
{
    const struct manifest next = manifest_describe(all->deployment->script,
                                                   &all->arena);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < all->count; i++) {
        if (declaration_is_projection(all->list[i].declaration))
            status = take_projection(all, &all->list[i], diag);
        else if (all->list[i].changes)
            status = take(all, &all->list[i], diag);
        if (status == STATUS_OK)
            status = record_activation(all, &all->list[i], diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < next.count; i++)
        status = manifest_put(&all->state, &all->manifest, &next.entries[i],
                              diag);
    return status;
}

void activations_free(struct activations *all)
{
    arena_free(&all->arena);
}
