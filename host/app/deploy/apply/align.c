/*
 * A worker passes irrelevant events in memory, and saves that progress late. A
 * stored checkpoint can therefore lie before events that new types or keys
 * would make relevant.
 *
 * Invariant: a checkpoint only advances, and never past an event that the
 * former declaration has yet to apply in that partition.
 *
 * Example: `mail` handles Paid. Its host has read up to the high-water mark,
 * 100, but has saved only 40. New scripts add Refunded. The checkpoint advances
 * to 100, or to 89 if a Paid at 90 is unapplied. Otherwise the time of the last
 * save would decide whether an old refund at 60 sends a mail.
 *
 * For a new key, app/deploy/facts/key_change.c checks that the lagging
 * partitions have nothing to apply. They then advance to the highest
 * checkpoint.
 */
#include "app/deploy/apply/align.h"

#include "app/declared_consumer.h"
#include "app/deploy/facts/totals.h"
#include "base/memory.h"

static bool adds_types(const struct type_change *change)
{
    const struct declaration *d = change->declaration;

    for (size_t i = 0; i < d->nstored; i++)
        if (!predecessor_takes(change->former, d->stored[i]))
            return true;
    return d->nstored == 0 &&
           !predecessor_takes(change->former, DECLARATION_ANY_TYPE);
}

bool align_gains_aggregates(const struct type_change *change)
{
    const struct declaration *d = change->declaration;

    return change->former->known &&
           !aggregate_set_is_empty(aggregate_set_minus(
               aggregate_set_of(d->aggregates, d->naggregates),
               scope_aggregates(&change->former->scope, TOPIC_EVENT_STORE),
               change->arena));
}

enum status align_for_types(const struct type_change *change, struct diag *diag)
{
    const struct predecessor *former = change->former;
    struct application *app = change->app;
    enum status status = STATUS_OK;

    if (!(type_change_applies(change) && adds_types(change)) &&
        !align_gains_aggregates(change))
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < change->declaration->nsources;
         i++) {
        const char *source = change->declaration->sources[i];
        const struct aggregate_set read = scope_aggregates(&former->scope,
                                                           source);
        struct progress s;

        if (!scope_has_source(&former->scope, source))
            continue;
        status = type_change_progress(change, i, &s, diag);
        s.aggregates = former->scope.known ? &read : NULL;
        for (int64_t p = 0; status == STATUS_OK && p < s.checkpoints.partitions;
             p++) {
            const int64_t at = s.checkpoints.position[p];
            int64_t first;

            /* A partition that has missed deleted messages must still detect
             * the loss. */
            if (s.mark.start > 0 && at < s.mark.start)
                continue;
            status = progress_find(&s, former->types, former->ntypes, p, at,
                                   s.mark.mark, &first, diag);
            if (status == STATUS_OK && first - 1 > at && first > 1)
                status = checkpoint_advance(app->db, former->consumer_id,
                                            s.d->source, &p, 1, first - 1,
                                            diag);
            if (status == STATUS_OK)
                status = db_flush(app->db, NULL, diag);
        }
    }
    return status;
}

static enum status close_gap(const struct key_change *change,
                             const char *source,
                             const struct checkpoints *checkpoints,
                             struct diag *diag)
{
    struct application *app = change->app;
    const int64_t highest = checkpoints_highest(checkpoints);
    int64_t *lagging = mem_grow(NULL, (size_t)checkpoints->partitions,
                                sizeof(*lagging));
    size_t count = 0;
    enum status status;

    for (int p = 0; p < checkpoints->partitions; p++)
        if (checkpoints->position[p] < highest)
            lagging[count++] = p;
    status = checkpoint_advance(app->db, change->former->consumer_id, source,
                                lagging, count, highest, diag);
    if (status == STATUS_OK)
        status = db_flush(app->db, NULL, diag);
    mem_free(lagging);
    return status;
}

enum status align_for_key(const struct key_change *change, struct diag *diag)
{
    return key_change_each_gap(change, close_gap, diag);
}

enum status align_for_accept(struct application *app,
                             const struct consumer_row *row, const char *name,
                             struct diag *diag)
{
    const struct declaration *d;
    struct fingerprint_change change;
    struct predecessor former = {
        .known = false}; /* the previous key is unknown */
    enum status status = declared_consumer_find(app, name, &d, diag);

    if (status != STATUS_OK)
        return status;
    change = fingerprint_compare(&row->fingerprint, &d->fingerprint);
    status = totals_check(app, d, row, &change, diag);
    if (status != STATUS_OK || !change.part[FINGERPRINT_KEY])
        return status;
    memcpy(former.consumer_id, row->id, sizeof(row->id));
    return align_for_key(
        &(struct key_change){app, NULL, app->script, d, &former, true}, diag);
}
