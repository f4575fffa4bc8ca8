#include "app/rebuild/side_by_side_way.h"

#include "app/rebuild/side_by_side_check.h"

static bool asks_for_rebuild(const struct shadow *s,
                             const struct declaration *d)
{
    const enum fingerprint_verdict verdict = registry_verdict(&s->live,
                                                              &d->fingerprint);

    return d->side_by_side && (verdict == FINGERPRINT_CHANGED ||
                               verdict == FINGERPRINT_REBUILD_DUE);
}

bool side_by_side_is_building(const struct shadow *s,
                              const struct declaration *d)
{
    return s->phase == SHADOW_BUILDING && shadow_matches(s, &d->fingerprint);
}

bool side_by_side_defers(const struct shadow *s, const struct declaration *d)
{
    return s->live.exists &&
           registry_verdict(&s->live, &d->fingerprint) != FINGERPRINT_EQUAL &&
           (side_by_side_is_building(s, d) || asks_for_rebuild(s, d));
}

bool side_by_side_can_update(const struct consumer_row *live,
                             const struct declaration *d)
{
    const enum fingerprint_verdict verdict = registry_verdict(live,
                                                              &d->fingerprint);

    return verdict != FINGERPRINT_CHANGED &&
           !(verdict == FINGERPRINT_REBUILD_DUE &&
             (d->rebuild_on_change || d->side_by_side));
}

/* A kept table with the note may have rows of code that nobody has accepted. */
static bool matches_kept(const struct shadow *s, const struct declaration *d)
{
    const enum fingerprint_verdict verdict = registry_verdict(&s->live,
                                                              &d->fingerprint);

    return s->phase >= SHADOW_SWITCHING && s->phase <= SHADOW_KEPT &&
           shadow_matches(s, &d->fingerprint) && !s->row.fingerprint.has_note &&
           (d->side_by_side ? verdict != FINGERPRINT_EQUAL
                            : verdict == FINGERPRINT_CHANGED);
}

/* The live table has rows of code that is no longer deployed. Either that had
 * on_change, which leaves the sum of the checkpoints in the note, or it took
 * effect before its rebuild. */
static bool owes_rebuild(const struct shadow *s, const struct declaration *d)
{
    const struct stored_fingerprint *live = &s->live.fingerprint;

    return live->has_note && !side_by_side_is_building(s, d) &&
           (s->phase == SHADOW_BUILDING ||
            (live->note != 0 && !live->old_digests));
}

static bool follows(const struct shadow *s, const struct declaration *d)
{
    return d->follows_code && (registry_verdict(&s->live, &d->fingerprint) ==
                                   FINGERPRINT_CHANGED ||
                               owes_rebuild(s, d));
}

bool side_by_side_may_start(const struct shadow *s, const struct declaration *d)
{
    return s->live.exists && s->live.state != CONSUMER_REBUILDING &&
           !side_by_side_is_building(s, d) &&
           (matches_kept(s, d) || asks_for_rebuild(s, d) || follows(s, d));
}

enum status side_by_side_choose(struct application *app, const struct shadow *s,
                                const struct declaration *d,
                                enum side_by_side_way *way, struct diag *diag)
{
    enum status status = STATUS_REFUSED;

    *way = SIDE_BY_SIDE_RETURNS;
    if (matches_kept(s, d))
        status = side_by_side_check_plan(app, d, true, diag);
    if (status != STATUS_REFUSED)
        return status;
    *way = asks_for_rebuild(s, d) ? SIDE_BY_SIDE_REPLAYS : SIDE_BY_SIDE_NONE;
    if (!follows(s, d))
        return STATUS_OK;
    status = side_by_side_check_plan(app, d, false, diag);
    if (status == STATUS_OK)
        status = side_by_side_check_rows(app, d, diag);
    if (status == STATUS_OK)
        *way = SIDE_BY_SIDE_REPLAYS;
    return status;
}
