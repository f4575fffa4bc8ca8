/*
 * The owner is the version of a declaration that may run a consumer.
 * activations_begin() locks the checkpoints, and then reads the owners again.
 * activations_apply() adapts the progress to new keys and types, writes the
 * owner and the manifest, and fences the leases: it raises their generation,
 * which every batch checks.
 *
 * Invariant: all of this commits together, so no other host commits a batch of
 * the former version afterwards. The deploying host's workers may finish their
 * batches, but read no newer events (host_hold_mark). They too are fenced if
 * the key or a projection's types change, if a type moves, or if a code note is
 * removed.
 *
 * Example: release 2 adds Refunded to `mail`, which is at 100. A host of
 * release 1 then reads up to 120, and ignores a Refunded at 110. Its batch
 * meets the fence and rolls back. Otherwise checkpoint 120 would lose the
 * refund.
 *
 * The former scripts may continue in two cases: the declaration cannot run yet
 * (choose_version), or code or a setting that its key function uses has changed
 * while the partitions are at different positions (`uneven`).
 */
#include "app/deploy/apply/activation.h"

#include "app/archived_reads.h"
#include "app/deploy/apply/align.h"
#include "app/deploy/apply/step_suspension.h"
#include "app/deploy/apply/undelivered_rekey.h"
#include "app/deploy/facts/added_sources.h"
#include "app/deploy/facts/dropped_types.h"
#include "app/deploy/facts/removed_deadlines.h"
#include "app/deploy/facts/removed_steps.h"
#include "app/deploy/facts/runners.h"
#include "app/deploy/facts/step_order.h"
#include "app/deploy/facts/type_change.h"
#include "app/deploy/plan/stored_moves.h"
#include "app/rebuild/side_by_side.h"
#include "engine/rows/checkpoint.h"
#include "engine/rows/code_note.h"
#include "engine/rows/reservation.h"

static struct consumer_name name_of(const struct declaration *d)
{
    return (struct consumer_name){declaration_consumer_type(d), d->name};
}

/* Chooses the script version that owns the consumer. Older versions keep the
 * consumer while the declaration cannot run: during a side-by-side rebuild, or
 * while sagas need a step that the declaration lacks. The latter lets both
 * versions run, which needs the same key function and no added type. */
static enum status choose_version(const struct activations *all,
                                  struct activation *activation,
                                  struct owner *next, struct diag *diag)
{
    const struct declaration *d = activation->declaration;
    const struct predecessor *former = &activation->former;
    struct application *app = all->deployment->app;
    struct saga_declared steps = removed_steps_of(
        app, d, step_suspension_is_due(all, activation));
    struct shadow shadow = shadow_step_of(app, d->name);
    bool waits = false;
    enum status status = STATUS_OK;

    if (declaration_is_projection(d)) {
        status = shadow_read(&shadow, diag);
        waits = status == STATUS_OK && side_by_side_defers(&shadow, d);
    } else if (!predecessor_has_other_key(former, d)) {
        status = saga_declared_inspect(&steps, diag);
        activation->lacks_step = steps.missing.len > 0;
        waits = activation->lacks_step;
        for (size_t i = 0; former->known && i < d->nstored; i++)
            waits &= dropped_types_was_read(former, d->stored[i]);
    }
    *next = owner_deployed(former->owner.consumer_id, d->version);
    if (waits)
        next->role = OWNER_ANY;
    saga_declared_free(&steps);
    shadow_free(&shadow);
    return status;
}

static enum status lock(struct activations *all, struct activation *activation,
                        bool *locked, struct diag *diag)
{
    struct application *app = all->deployment->app;
    const struct declaration *d = activation->declaration;
    const struct consumer_name name = name_of(d);
    const struct owner *owner = &activation->former.owner;
    struct owner next;
    enum status status = predecessor_read(&all->state, &all->manifest, &name,
                                          &all->arena, &activation->former,
                                          diag);

    activation->next.role = OWNER_NONE;
    if (status != STATUS_OK || owner->consumer_id[0] == '\0' ||
        owner_is(owner, d->version))
        return status;
    status = choose_version(all, activation, &next, diag);
    if (status != STATUS_OK || owner_equal(owner, &next))
        return status;
    activation->next = next;
    *locked = true;
    /* Checkpoints are locked before leases, as in a batch. */
    return checkpoint_lock_all(app->db, owner->consumer_id, diag);
}

static enum status read_manifest(struct activations *all, struct diag *diag)
{
    enum status status = manifest_read(&all->state, &all->arena, &all->manifest,
                                       diag);

    return status == STATUS_OK ? release_read(&all->state, &all->manifest,
                                              all->deployment->script,
                                              &all->arena, &all->release, diag)
                               : status;
}

enum status activations_read(struct activations *all, struct diag *diag)
{
    struct application *app = all->deployment->app;

    all->state = state_table_of(app->db, &app->settings->names);
    return read_manifest(all, diag);
}

enum status activations_begin(struct activations *all,
                              const struct declaration *list, size_t count,
                              struct diag *diag)
{
    struct application *app = all->deployment->app;
    bool locked = false;
    enum status status;

    all->state = state_table_of(app->db, &app->settings->names);
    all->list = arena_alloc_zero(&all->arena, (count + 1) * sizeof(*all->list));
    all->count = count;
    status = db_begin(app->db, diag);
    /* Another deployment may have ended during the wait for the locks. */
    for (int pass = 0; status == STATUS_OK && pass <= (int)locked; pass++) {
        status = read_manifest(all, diag);
        for (size_t i = 0; status == STATUS_OK && i < count; i++) {
            all->list[i].declaration = &list[i];
            status = lock(all, &all->list[i], &locked, diag);
        }
    }
    return status;
}

static struct type_change types_of(struct activations *all,
                                   const struct activation *activation)
{
    return (struct type_change){all->deployment->app, activation->declaration,
                                &activation->former, &all->arena};
}

/* Stores the projection's new types or sources in its fingerprint. */
static enum status keep_read_models(struct activations *all,
                                    const struct activation *activation,
                                    struct diag *diag)
{
    struct application *app = all->deployment->app;
    const struct declaration *d = activation->declaration;
    const struct consumer_name name = name_of(d);
    const struct type_change change = types_of(all, activation);
    struct stored_fingerprint next;
    struct fingerprint before;
    struct consumer_row row;
    enum type_scan_answer conflict = TYPE_SCAN_ABSENT;
    enum status status = registry_read(app->db, &name, &row, diag);

    if (status != STATUS_OK ||
        fingerprint_compare(&row.fingerprint, &d->fingerprint).verdict !=
            FINGERPRINT_CHANGED)
        return status;
    if (!added_sources_explain(&change, &row, &before))
        status = type_change_find_conflict(&change, &row, all->scan, &before,
                                           &conflict, diag);
    if (status != STATUS_OK)
        return status;
    next = row.fingerprint;
    if (conflict != TYPE_SCAN_ABSENT ||
        !fingerprint_rename(&next, &before, &d->fingerprint))
        return diag_set(diag, STATUS_CONFLICT,
                        "projection '%s' has passed an event of a changed type",
                        d->name);
    return registry_fingerprint_set(app->db, &row, &next, diag);
}

/* Only hosts that still run have passed the latest events, except reserved
 * ones. */
static enum status reconcile_types(struct activations *all,
                                   const struct activation *activation,
                                   struct diag *diag)
{
    struct application *app = all->deployment->app;
    const struct type_change change = types_of(all, activation);
    bool passes = false;
    enum status status = STATUS_OK;

    if (declaration_is_projection(activation->declaration))
        return activation->must_fit ? keep_read_models(all, activation, diag)
                                    : STATUS_OK;
    if (!activation->former.owner.is_reserved &&
        (type_change_applies(&change) || align_gains_aggregates(&change)))
        status = runners_are_working(app, activation->declaration, &passes,
                                     diag);
    return status == STATUS_OK && passes ? align_for_types(&change, diag)
                                         : status;
}

/* The former scripts keep the consumer, but must not pass the types that the
 * new ones add. They stop before the first such event, which also brings the
 * partitions to one position. */
static enum status reserve_types(struct activations *all,
                                 const struct activation *activation,
                                 struct diag *diag)
{
    struct application *app = all->deployment->app;
    const struct consumer_name name = name_of(activation->declaration);
    const struct type_change change = types_of(all, activation);
    struct owner owner = activation->former.owner;
    struct owner_awaited awaited = {.count = 0};
    enum status status = STATUS_OK;

    if (owner.role == OWNER_DEPLOYED && !owner.is_acting)
        status = type_change_added(&change, &awaited, diag);
    if (status != STATUS_OK || awaited.count == 0)
        return status;
    owner.is_acting = true;
    status = owner_awaited_write(&all->state, owner.consumer_id, &awaited,
                                 diag);
    if (status == STATUS_OK)
        status = owner_write(app->db, &owner, true, diag);
    return status == STATUS_OK
               ? deployment_fence(all->deployment, &name, true, diag)
               : status;
}

/* The note changes with the owner, because the former scripts can write until
 * then. */
static enum status note_code(struct db *db, const struct declaration *d,
                             bool *removed, struct diag *diag)
{
    const struct consumer_name name = name_of(d);
    struct consumer_row row;
    enum status status = registry_read(db, &name, &row, diag);

    if (status == STATUS_OK)
        status = code_note_is_unused(db, &row, &d->fingerprint, removed, diag);
    if (status != STATUS_OK)
        return status;
    return *removed ? code_note_clear(db, &row, diag)
                    : code_note_deploy(db, &row, &d->fingerprint, diag);
}

static enum status take(struct activations *all, struct activation *activation,
                        struct diag *diag)
{
    const struct deployment *deployment = all->deployment;
    struct application *app = deployment->app;
    const struct consumer_name name = name_of(activation->declaration);
    const struct owner *owner = &activation->former.owner;
    const struct key_change change = {app, deployment->script,
                                      activation->declaration,
                                      &activation->former, deployment->accept};
    bool rekeys = false, removes_note = false;
    enum status status;

    if (activation->next.role == OWNER_ANY)
        return owner_write(app->db, &activation->next, true, diag);
    status = key_change_detect(&change, &rekeys, diag);
    if (status == STATUS_OK && rekeys)
        status = key_change_check(&change, diag);
    activation->uneven = status == STATUS_REFUSED &&
                         key_change_is_indirect(&change);
    if (activation->uneven) {
        all->why = *diag;
        return reserve_types(all, activation, diag);
    }
    if (status == STATUS_OK && rekeys)
        status = align_for_key(&change, diag);
    if (status == STATUS_OK && rekeys)
        status = undelivered_rekey_all(&change, &all->state, diag);
    /* Without a former key function, each partition is aligned alone, which a
     * new key does not allow. */
    if (status == STATUS_OK && (!rekeys || activation->former.own_key))
        status = reconcile_types(all, activation, diag);
    if (status == STATUS_OK &&
        declaration_is_projection(activation->declaration))
        status = note_code(app->db, activation->declaration, &removes_note,
                           diag);
    if (status == STATUS_OK &&
        (activation->awaited.count > 0 || owner->is_acting))
        status = owner_awaited_write(&all->state, owner->consumer_id,
                                     &activation->awaited, diag);
    activation->next.is_acting = activation->awaited.count > 0;
    if (status == STATUS_OK)
        status = owner_write(app->db, &activation->next, true, diag);
    /* Two key functions must never run at the same time, and unsaved progress
     * may have passed an event of a projection's new type. */
    return status == STATUS_OK
               ? deployment_fence(
                     deployment, &name,
                     rekeys || activation->must_fit || removes_note, diag)
               : status;
}

/* An acting owner records them too, because it replaces MANIFEST_DEADLINES. */
static enum status suspend_deadlines(struct activations *all,
                                     const struct activation *activation,
                                     struct diag *diag)
{
    const struct declaration *d = activation->declaration;
    const struct removed_deadlines removed = removed_deadlines_of(
        &all->manifest, d,
        dropped_types_by_rollback(&all->release, &activation->former, d),
        &all->arena);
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
    enum status status = step_suspension_apply(all, activation, diag);

    return status == STATUS_OK
               ? manifest_put(&all->state, &all->manifest, &order, diag)
               : status;
}

static enum status record_activation(struct activations *all,
                                     const struct activation *activation,
                                     struct diag *diag)
{
    const struct declaration *d = activation->declaration;
    const bool stays = activation->next.role == OWNER_NONE &&
                       activation->former.release > all->release.number;
    enum status status = STATUS_OK;

    if (activation->uneven ||
        manifest_get(&all->manifest, d->name, MANIFEST_UNEVEN) != NULL)
        status = manifest_put(
            &all->state, &all->manifest,
            &(struct state_row){d->name, MANIFEST_UNEVEN,
                                activation->uneven ? "true" : "false"},
            diag);
    if (status == STATUS_OK && all->whole &&
        all->release.number != all->release.deployed)
        status = reservation_clear(&all->state, &activation->former.owner,
                                   diag);
    if (status == STATUS_OK)
        status = archived_reads_note(&all->state, d, diag);
    if (status == STATUS_OK && !activation->uneven && d->nsteps > 0)
        status = record_steps(all, activation, diag);
    if (status == STATUS_OK && !activation->uneven &&
        d->kind == DECLARATION_SAGA)
        status = suspend_deadlines(all, activation, diag);
    if (status != STATUS_OK || activation->uneven)
        return status;
    return manifest_put(
        &all->state, &all->manifest,
        &(struct state_row){d->name, MANIFEST_FACTS,
                            predecessor_facts(d,
                                              stays ? activation->former.release
                                                    : all->release.number,
                                              &all->arena)},
        diag);
}

/* Whether the entries of a name are to describe these scripts. */
static bool is_recorded(const struct activations *all, const char *name)
{
    for (size_t i = 0; i < all->count; i++)
        if (strcmp(all->list[i].declaration->name, name) == 0)
            return !all->list[i].uneven;
    return all->whole;
}

enum status activations_apply(struct activations *all, struct diag *diag)
{
    const struct manifest next = manifest_describe(all->deployment->script,
                                                   &all->arena);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < all->count; i++) {
        if (all->list[i].next.role != OWNER_NONE)
            status = take(all, &all->list[i], diag);
        if (status == STATUS_OK)
            status = record_activation(all, &all->list[i], diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < next.count; i++)
        if (is_recorded(all, next.entries[i].name))
            status = manifest_put(&all->state, &all->manifest, &next.entries[i],
                                  diag);
    return status;
}

/* An adoption that commits after this check writes the facts last. */
enum status activations_verify(const struct activations *all, bool *taken,
                               struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < all->count; i++) {
        const struct declaration *d = all->list[i].declaration;
        const struct predecessor *former = &all->list[i].former;
        const struct consumer_name name = name_of(d);
        struct owner owner;

        /* Facts that already have this release were not written again. */
        if (!owner_is(&former->owner, d->version) ||
            former->release >= all->release.number ||
            manifest_get(&all->manifest, d->name, MANIFEST_FACTS) == NULL)
            continue;
        status = owner_read(all->state.db, &name, &owner, diag);
        *taken |= status == STATUS_OK && !owner_is(&owner, d->version);
    }
    return status;
}

enum status activations_find_moves(struct activations *all, struct moves *moves,
                                   struct diag *diag)
{
    *moves = (struct moves){.manifest = &all->manifest,
                            .arena = &all->arena,
                            .release = all->release};
    return stored_moves_find(all->deployment->app, all->deployment->script,
                             &all->state, moves, diag);
}

enum status activations_lock_moves(struct activations *all, struct moves *m,
                                   struct diag *diag)
{
    enum status status = activations_find_moves(all, m, diag);

    for (size_t i = 0; status == STATUS_OK && i < 2 * m->count; i++) {
        const struct party *p = i % 2 ? m->list[i / 2].to : m->list[i / 2].from;

        if (p->row.exists)
            status = checkpoint_lock_all(all->deployment->app->db, p->row.id,
                                         diag);
    }
    if (status != STATUS_OK || m->count == 0)
        return status;
    /* Another host may have made the same moves during the wait. */
    status = read_manifest(all, diag);
    return status == STATUS_OK ? activations_find_moves(all, m, diag) : status;
}

void activations_free(struct activations *all)
{
    arena_free(&all->arena);
}

enum status activation_change_types(const struct deployment *deployment,
                                    const struct declaration *d,
                                    struct type_scan *scan, struct diag *diag)
{
    struct activations all = {.deployment = deployment, .scan = scan};
    enum status status = activations_begin(&all, d, 1, diag);

    all.list->must_fit = true;
    /* It continues instead of being rebuilt side by side. */
    if (all.list->next.role == OWNER_ANY)
        all.list->next.role = OWNER_DEPLOYED;
    if (status == STATUS_OK)
        status = release_number(&all.state, deployment->script,
                                deployment->script != deployment->app->script,
                                &all.release, diag);
    if (status == STATUS_OK)
        status = activations_apply(&all, diag);
    status = db_end(deployment->app->db, status, diag);
    activations_free(&all);
    return status;
}
