#include "app/rebuild/rebuild_skips.h"

#include "engine/rows/checkpoint.h"
#include "model/event_correction.h"

static struct replay_skips record_of(const struct application *app,
                                     const struct script *script,
                                     const struct declaration *d)
{
    return (struct replay_skips){
        app->db,      &app->settings->names,
        d->name,      event_correction_digests(script_event_types(script)),
        &app->topics, d->retracts};
}

enum status rebuild_skips_read(const struct application *app,
                               const struct declaration *d, struct skips *skips,
                               struct diag *diag)
{
    const struct replay_skips record = record_of(app, app->script, d);

    return replay_skips_read(&record, d->source, skips, diag);
}

enum status rebuild_skips_start_shadow(const struct application *app,
                                       const struct shadow *s,
                                       const struct script *script,
                                       const struct declaration *d, bool forget,
                                       struct diag *diag)
{
    const struct replay_skips record = record_of(app, script, d);
    /* An operator's skip either precedes the copy, or finds the shadow. */
    const enum status status = checkpoint_lock_all(s->db, s->live.id, diag);

    if (status != STATUS_OK)
        return status;
    return replay_skips_start(&record, s->row.id, d->sources, d->nsources,
                              forget, diag);
}
