#include "app/deploy/facts/totals.h"

#include "engine/operate/table_readers.h"
#include "engine/rows/dropped_source.h"

enum status totals_check_sources(struct application *app, const char *id,
                                 const struct declaration *d, struct diag *diag)
{
    const struct operate_env env = {.db = app->db};
    const bool rebuilds = declaration_is_projection(d);
    struct diag found;
    enum status status = STATUS_OK;

    if (rebuilds)
        status = table_readers_check_replaced(&env, id, d->sources, TOPIC_TABLE,
                                              &found);
    if (status == STATUS_OK && d->retracts)
        status = table_readers_check_replaced(&env, id, d->sources,
                                              TOPIC_READ_MODEL, &found);
    if (status == STATUS_OK)
        return status;
    *diag = found;
    if (status != STATUS_REFUSED)
        return status;
    diag_set(diag, status,
             "%s '%s' %s, so keeping its %s could apply every row twice; "
             "restore the source's name, or ",
             declaration_consumer_type(d), d->name, found.message,
             rebuilds ? "read models" : "states");
    return rebuilds ? diag_append(diag, "run `moontide rebuild %s`", d->name)
                    : diag_append(diag, "declare the saga under a new name");
}

enum status totals_check(struct application *app, const struct declaration *d,
                         const struct consumer_row *row,
                         const struct fingerprint_change *change,
                         struct diag *diag)
{
    const char *dropped = NULL;
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    enum status status = fingerprint_check_accept(change, d->name, diag);

    if (status == STATUS_OK)
        status = dropped_source_find(&state, row, d->sources, &dropped, diag);
    if (dropped != NULL)
        return diag_set(diag, STATUS_REFUSED,
                        "projection '%s' was unsubscribed from %s, so keeping "
                        "its read models would apply those messages twice; run "
                        "`moontide rebuild %s`",
                        d->name, dropped, d->name);
    return status == STATUS_OK ? totals_check_sources(app, row->id, d, diag)
                               : status;
}
