#include "app/deploy/apply/projection_switch.h"

#include "app/deploy/facts/added_sources.h"
#include "engine/rows/code_note.h"
#include "store/topic/events/archived_streams.h"

bool projection_switch_continues(const struct plan *plan, const char *name)
{
    return plan_has(plan, CHANGE_TYPES, name) ||
           plan_has(plan, CHANGE_SOURCES, name);
}

enum side_by_side_way projection_switch_way(const struct plan *plan,
                                            const char *name)
{
    if (plan_has(plan, CHANGE_KEPT_TABLE, name))
        return SIDE_BY_SIDE_RETURNS;
    return plan_has(plan, CHANGE_SIDE_BY_SIDE, name) ? SIDE_BY_SIDE_REPLAYS
                                                     : SIDE_BY_SIDE_NONE;
}

bool projection_switch_accepts(const struct plan *plan, const char *name)
{
    return plan->accepts == RELEASE_ACCEPTS_ALL &&
           plan_has(plan, CHANGE_DECLARATION, name);
}

static enum status take_types(const struct plan *plan,
                              const struct type_change *change,
                              const struct consumer_row *row,
                              struct stored_fingerprint *next,
                              struct diag *diag)
{
    const struct declaration *d = change->declaration;
    struct fingerprint before;
    enum type_scan_answer conflict = TYPE_SCAN_ABSENT;
    enum status status = STATUS_OK;

    if (!added_sources_explain(change, row, &before))
        status = type_change_find_conflict(change, row, plan->scan, &before,
                                           &conflict, diag);
    if (status == STATUS_OK &&
        (conflict != TYPE_SCAN_ABSENT ||
         !fingerprint_rename(next, &before, &d->fingerprint)))
        return diag_set(diag, STATUS_CONFLICT,
                        "projection '%s' has passed an event of a changed type",
                        d->name);
    return status;
}

/* After the acceptance, a source without checkpoints would look unsubscribed.
 */
static enum status subscribe(struct application *app,
                             const struct declaration *d, struct diag *diag)
{
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    struct consumer_row row;
    /* An archive must either see the new checkpoints, or be seen by them. */
    enum status status = archived_streams_hold(app->db, diag);

    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++)
        status = registry_subscribe(app->db, &name, d->sources[i],
                                    app->settings->partitions, &app->ids,
                                    clock_now(&app->clock), &row, diag);
    return status;
}

/* The former release would fail on each event of a later revision. */
static bool raises_revision(const struct plan *plan,
                            const struct declaration *d)
{
    const struct event_types *types = script_event_types(plan->script);

    for (size_t i = 0; plan->former != NULL && i < types->count; i++) {
        const struct text name = text_of(types->items[i].name);
        const struct event_type *was = event_types_find(
            script_event_types(plan->former), name);

        if (declaration_reads(d, name) &&
            types->items[i].revision > (was != NULL ? was->revision : 0))
            return true;
    }
    return false;
}

enum status projection_switch_fix(const struct plan *plan,
                                  const struct type_change *change,
                                  struct consumer_row *live, bool *takes,
                                  struct diag *diag)
{
    const struct declaration *d = change->declaration;
    const struct fingerprint_change stored = fingerprint_compare(
        &live->fingerprint, &d->fingerprint);

    *takes = fingerprint_is_code_only(&stored) &&
             !predecessor_has_other_key(change->former, d) &&
             (live->halt_reason == HALT_APPLY_ERROR ||
              live->fingerprint.has_note || raises_revision(plan, d));
    return *takes ? registry_fingerprint_accept(change->app->db, live,
                                                &d->fingerprint, diag)
                  : STATUS_OK;
}

/* The second case is code that an earlier release has let continue. */
static bool takes_code(const struct plan *plan, const struct declaration *d,
                       const struct consumer_row *row)
{
    const struct fingerprint_change stored = fingerprint_compare(
        &row->fingerprint, &d->fingerprint);

    return fingerprint_is_code_only(&stored) &&
           (projection_switch_accepts(plan, d->name) ||
            (d->fingerprint.binds_code &&
             stored.verdict != FINGERPRINT_CHANGED));
}

enum status projection_switch_apply(const struct plan *plan,
                                    const struct type_change *change,
                                    struct diag *diag)
{
    struct db *db = change->app->db;
    const struct declaration *d = change->declaration;
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    struct stored_fingerprint next;
    struct consumer_row row;
    bool unused = false;
    enum status status = registry_read(db, &name, &row, diag);

    if (status != STATUS_OK || !row.exists)
        return status;
    next = row.fingerprint;
    /* An upgrade keeps the rows that an earlier release has mixed. */
    if (next.old_digests && d->fingerprint.binds_code)
        next.note = 0;
    fingerprint_renew(&next, &d->fingerprint);
    if (projection_switch_continues(plan, d->name) &&
        registry_verdict(&row, &d->fingerprint) == FINGERPRINT_CHANGED) {
        status = take_types(plan, change, &row, &next, diag);
    } else if (takes_code(plan, d, &row)) {
        fingerprint_accept(&next, &d->fingerprint);
    } else if (projection_switch_accepts(plan, d->name) &&
               row.state == CONSUMER_RUNNING) {
        fingerprint_accept(&next, &d->fingerprint);
        status = subscribe(change->app, d, diag);
    }
    if (status == STATUS_OK)
        status = registry_fingerprint_set(db, &row, &next, diag);
    if (status == STATUS_OK)
        status = code_note_is_unused(db, &row, &d->fingerprint, &unused, diag);
    if (status != STATUS_OK)
        return status;
    return unused ? code_note_clear(db, &row, diag)
                  : code_note_deploy(db, &row, &d->fingerprint, diag);
}
