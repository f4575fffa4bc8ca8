/*
 * Other event types change a projection's fingerprint, which normally halts it.
 * type_change_find_conflict() finds the harmless cases. It recomputes the
 * fingerprint with the former types, to prove that only they explain the
 * change, and then searches for events of the added and the removed types.
 *
 * Invariant: a change is harmless only if no such event lies at or below the
 * highest checkpoint, so that a rebuild would read the same events. Events that
 * may have been purged or archived count as found.
 *
 * Example: `balances` has partitions at 480 and 500, and gains Refunded. If the
 * first refund is at 510, the projection continues with its read models. A
 * refund at 490 is a conflict, whatever its partition: the projection may have
 * passed it, and one balance would then stay wrong.
 */
#include "app/deploy/facts/type_change.h"

#include "script/declare/fingerprint_compute.h"
#include "store/topic/events/archived_streams.h"

bool type_change_handles(const struct declaration *d, struct text type)
{
    return d->nstored == 0 || declaration_reads(d, type);
}

bool type_change_applies(const struct type_change *change)
{
    const struct declaration *d = change->declaration;

    for (size_t i = 0; i < d->nsources; i++)
        if (!progress_can_search(d->sources[i]))
            return false;
    return predecessor_reads_same(change->former, d);
}

enum status type_change_progress(const struct type_change *change, size_t index,
                                 struct progress *s, struct diag *diag)
{
    *s = (struct progress){.app = change->app,
                           .d = declaration_source(change->declaration, index),
                           .own_key = change->former->own_key};
    return progress_read(s, change->former->consumer_id, change->arena, diag);
}

/* FOUND if an event of the types lies, or may have lain, below the highest
 * checkpoint. */
static enum status find_passed(const struct progress *s, struct type_scan *scan,
                               const struct text *types, size_t count,
                               enum type_scan_answer *answer, struct diag *diag)
{
    struct application *app = s->app;
    const struct event_filter filter = progress_filter(s, types, count);
    struct archived_streams archived = {.db = app->db, .arena = &scan->arena};
    const int64_t highest = checkpoints_highest(&s->checkpoints);
    enum status status = archived_streams_read(&archived, diag);

    *answer = s->subscribed && highest < 0 ? TYPE_SCAN_ABSENT : TYPE_SCAN_FOUND;
    if (status != STATUS_OK || !s->subscribed || filter.ntypes == 0 ||
        s->mark.start != 0 || archived_streams_match(&archived, &filter, NULL))
        return status;
    return type_scan_ask(scan, s->d->source, &filter, highest, answer, diag);
}

static bool is_among(struct text entry, const struct text *subjects,
                     size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (text_equal(fingerprint_compute_subject(entry), subjects[i]))
            return true;
    return false;
}

void type_change_undo_code(const struct type_change *change,
                           const struct text *subjects, size_t count,
                           struct declaration *was)
{
    const struct declaration *d = change->declaration;
    const struct predecessor *former = change->former;
    struct text *code = arena_alloc(
        change->arena, (d->ncode + former->ncode + 1) * sizeof(*code));

    was->code = code;
    was->ncode = 0;
    for (size_t i = 0; i < d->ncode; i++)
        if (!is_among(d->code[i], subjects, count))
            code[was->ncode++] = d->code[i];
    for (size_t i = 0; i < former->ncode; i++)
        if (is_among(former->code[i], subjects, count))
            code[was->ncode++] = former->code[i];
    fingerprint_compute_code(was);
}

enum status type_change_find_conflict(const struct type_change *change,
                                      const struct consumer_row *row,
                                      struct type_scan *scan,
                                      struct fingerprint *before,
                                      enum type_scan_answer *conflict,
                                      struct diag *diag)
{
    const struct declaration *d = change->declaration;
    struct declaration was = *d;
    struct text *differ = arena_alloc(
        change->arena,
        (d->nstored + change->former->ntypes + 1) * sizeof(*differ));
    size_t count = 0;
    enum status status = STATUS_OK;

    *conflict = TYPE_SCAN_FOUND;
    if (!type_change_applies(change) || row->state == CONSUMER_REBUILDING)
        return STATUS_OK;
    was.stored = change->former->types;
    was.nstored = change->former->ntypes;
    fingerprint_compute_sources(&was);
    for (size_t i = 0; i < d->nstored + was.nstored; i++) {
        const struct text type = i < d->nstored ? d->stored[i]
                                                : was.stored[i - d->nstored];

        if (declaration_reads(d, type) != declaration_reads(&was, type))
            differ[count++] = type;
    }
    type_change_undo_code(change, differ, count, &was);
    *before = was.fingerprint;
    if (count == 0 || !fingerprint_is_stored(&row->fingerprint) ||
        registry_verdict(row, before) == FINGERPRINT_CHANGED)
        return STATUS_OK;
    *conflict = TYPE_SCAN_ABSENT;
    for (size_t i = 0;
         status == STATUS_OK && *conflict != TYPE_SCAN_FOUND && i < d->nsources;
         i++) {
        enum type_scan_answer passed = TYPE_SCAN_FOUND;
        struct progress s;

        status = type_change_progress(change, i, &s, diag);
        if (status == STATUS_OK)
            status = find_passed(&s, scan, differ, count, &passed, diag);
        if (passed != TYPE_SCAN_ABSENT)
            *conflict = passed;
    }
    return status;
}
