/*
 * Whether a new key function is safe depends on the checkpoints
 * (app/deploy/facts/key_change.c), which running hosts keep moving. try_hold()
 * therefore repeats the check under their locks. In the same transaction it
 * "holds" the consumer: it sets OWNER_HELD, which no scripts may run, and
 * fences the leases.
 *
 * Invariant: no batch moves the checkpoints of a held consumer, so the check is
 * still valid when the deployment activates the new key.
 *
 * Example: both partitions of `mail` are at 60, and the check passes. Without
 * the hold, partition 1 could reach 75 while the deployment creates its tables,
 * and the key would be refused after those were committed.
 *
 * If the former keys are unknown (`waits`), a first fence makes the running
 * hosts write all checkpoints with each batch. The hold is then retried for
 * NARROW_FENCED_US, until it finds no message between them.
 */
#include "app/deploy/apply/rekeying.h"

#include "app/deploy/facts/key_change.h"
#include "base/system.h"
#include "engine/rows/checkpoint.h"
#include "engine/step/narrow.h"

#define PAUSE_US (CLOCK_SECOND / 50)

static struct consumer_name name_of(const struct declaration *d)
{
    return (struct consumer_name){declaration_consumer_type(d), d->name};
}

static enum status lock_owner(struct application *app,
                              const struct consumer_name *name,
                              struct owner *owner, struct diag *diag)
{
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = owner_read(app->db, name, owner, diag);
    if (status != STATUS_OK || owner->consumer_id[0] == '\0')
        return status;
    status = checkpoint_lock_all(app->db, owner->consumer_id, diag);
    return status == STATUS_OK ? owner_read(app->db, name, owner, diag)
                               : status;
}

static enum status try_hold(const struct deployment *deployment,
                            struct rekeying *hold, struct diag *diag)
{
    struct application *app = deployment->app;
    const struct declaration *d = hold->declaration;
    const struct consumer_name name = name_of(d);
    const struct key_change change = {app, deployment->script, d, &hold->former,
                                      deployment->accept};
    enum status status = lock_owner(app, &name, &hold->before, diag);

    if (status != STATUS_OK || owner_is(&hold->before, d->version) ||
        !owner_is_known(&hold->before)) {
        db_rollback(app->db);
        return status;
    }
    if (!owner_equal(&hold->before, &hold->former.owner))
        hold->former = (struct predecessor){.owner = hold->before};
    status = hold->waits ? key_change_check_level(&change, diag)
                         : key_change_check(&change, diag);
    if (status == STATUS_OK) {
        hold->held = hold->before;
        hold->held.role = OWNER_HELD;
        status = owner_write(app->db, &hold->held, true, diag);
    }
    if (status == STATUS_OK)
        status = deployment_fence(deployment, &name, true, diag);
    return db_end(app->db, status, diag);
}

/* Makes the consumer's hosts write all its checkpoints for a while. */
static enum status ask_to_level(const struct deployment *deployment,
                                const struct rekeying *hold, struct diag *diag)
{
    struct application *app = deployment->app;
    const struct consumer_name name = name_of(hold->declaration);
    struct owner owner;
    enum status status = lock_owner(app, &name, &owner, diag);

    if (status == STATUS_OK)
        status = deployment_fence(deployment, &name, true, diag);
    return db_end(app->db, status, diag);
}

enum status rekeying_hold(const struct deployment *deployment,
                          struct rekeying *holds, size_t count,
                          struct diag *diag)
{
    enum status status = STATUS_OK;
    int64_t until;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (holds[i].waits)
            status = ask_to_level(deployment, &holds[i], diag);
    until = clock_monotonic() + NARROW_FENCED_US;
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        while ((status = try_hold(deployment, &holds[i], diag)) ==
                   STATUS_REFUSED &&
               holds[i].waits && clock_monotonic() < until)
            system_sleep(PAUSE_US);
        if (status == STATUS_REFUSED && holds[i].optional)
            status = STATUS_OK;
    }
    return status;
}

void rekeying_release(struct application *app, const struct rekeying *hold)
{
    const struct consumer_name name = name_of(hold->declaration);
    struct owner owner;
    struct diag ignored;

    if (hold->held.role == OWNER_HELD &&
        lock_owner(app, &name, &owner, &ignored) == STATUS_OK &&
        owner_equal(&owner, &hold->held) &&
        owner_write(app->db, &hold->before, true, &ignored) == STATUS_OK)
        (void)!db_commit(app->db, NULL, &ignored);
    db_rollback(app->db);
}
