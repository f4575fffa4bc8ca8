/*
 * A saga step's entry in the manifest outlasts the step. A rollback marks a
 * removed step as suspended, unless it has a compensation or is the pivot. When
 * the step returns, its timeouts become dead letters, unless it is retriable.
 *
 * Invariant: a saga never times out because of a reply that a rollback has
 * passed.
 *
 * Example: O-1 awaits `greet`, and older scripts pass its reply. The timeout
 * waits while they run. When `greet` returns, the overdue timeout would fail a
 * step that has succeeded. Instead it becomes a dead letter, as does the reply
 * (missed_record.c). Retrying the reply continues O-1 and replaces the timeout.
 */
#include "app/deploy/apply/step_suspension.h"

#include "app/deploy/facts/removed_steps.h"
#include "model/saga/saga_wait.h"

#define REASON                                                                 \
    "held: a rollback may have passed the reply to this step; retry the "      \
    "saga's dead letters first, and this deadline only if it remains"

static const struct saga_step_rule *
find_step(const struct declaration *d, const char *key, struct arena *arena)
{
    for (size_t i = 0; i < d->nsteps; i++)
        if (strcmp(saga_declared_key(d->steps[i].name, arena), key) == 0)
            return &d->steps[i];
    return NULL;
}

bool step_suspension_is_due(const struct activations *all,
                            const struct activation *activation)
{
    /* An acting owner passes no reply. */
    return all->whole && removed_steps_are_suspended(
                             &all->release, &all->manifest, &activation->former,
                             activation->declaration);
}

static enum status suspend(struct activations *all, struct state_row entry,
                           const char *replies, struct diag *diag)
{
    struct buffer value = BUFFER_EMPTY;

    buffer_printf(&value, SAGA_DECLARED_SUSPENDED "%s", replies);
    entry.value = arena_string(&all->arena, buffer_text(&value));
    buffer_free(&value);
    return manifest_put(&all->state, &all->manifest, &entry, diag);
}

enum status step_suspension_apply(struct activations *all,
                                  const struct activation *activation,
                                  struct diag *diag)
{
    struct application *app = all->deployment->app;
    const struct declaration *d = activation->declaration;
    const bool suspends = step_suspension_is_due(all, activation);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < all->manifest.count; i++) {
        const struct state_row *e = &all->manifest.entries[i];
        const char *replies = saga_declared_replies(e->value,
                                                    SAGA_DECLARED_REMOVABLE);
        const struct saga_step_rule *step;

        if (strcmp(e->name, d->name) != 0)
            continue;
        step = find_step(d, e->key, &all->arena);
        if (step == NULL && suspends && saga_declared_passes(d, replies))
            status = suspend(all, *e, replies, diag);
        /* The timeout of a retriable step only resends its command. */
        else if (step != NULL && !step->retriable &&
                 saga_declared_replies(e->value, SAGA_DECLARED_SUSPENDED) !=
                     NULL)
            status = saga_wait_stop_timeouts(app->db, d->name, step->name,
                                             REASON, diag);
    }
    return status;
}
