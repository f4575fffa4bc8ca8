#include "app/deploy/plan/closing.h"

#include "app/archived_reads.h"
#include "app/deploy/plan/plan.h"
#include "app/running_hosts.h"
#include "sql_statements.h"
#include "store/schema/routines.h"
#include "store/schema/schema.h"
#include "store/topic/events/closed_streams.h"

static enum status check_hosts(struct application *app, struct diag *diag)
{
    bool older;
    enum status status = running_hosts_has_older(app, &older, diag);

    if (status != STATUS_OK || !older)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "a running host is older than 0.4.0, or could not write "
                    "MOONTIDE_STATE when it started; upgrade or restart it");
}

enum status closing_check_writers(struct application *app, struct diag *diag)
{
    bool outdated;
    enum status status = routines_append_is_outdated(
        app->db, &app->settings->names, &outdated, diag);

    if (status == STATUS_OK && outdated)
        return diag_set(diag, STATUS_REFUSED,
                        "the SQL append routine is outdated; run `moontide "
                        "schema upgrade` as its owner first");
    return status == STATUS_OK ? check_hosts(app, diag) : status;
}

enum status closing_find_new(const struct state_table *state,
                             const struct script *script,
                             const struct declaration **found,
                             struct diag *diag)
{
    size_t count = 0;
    const struct declaration *list = script_aggregates(script, &count);
    struct arena arena = ARENA_EMPTY;
    enum status status = STATUS_OK;

    *found = NULL;
    for (size_t i = 0; status == STATUS_OK && *found == NULL && i < count;
         i++) {
        const char *stored = "";

        if (list[i].closes)
            status = state_table_get(state, CLOSED_STREAMS_KIND, list[i].name,
                                     "", &arena, &stored, diag);
        if (stored == NULL)
            *found = &list[i];
    }
    arena_free(&arena);
    return status;
}

enum status closing_explain(const struct declaration *d, enum status status,
                            struct diag *diag)
{
    if (status != STATUS_REFUSED)
        return status;
    return diag_wrap(diag,
                     "%s:%d: aggregate '%s' cannot declare `closes` while "
                     "another writer would ignore it",
                     d->file, d->line, d->name);
}

enum status closing_admits_older(struct application *app, bool *admits,
                                 struct diag *diag)
{
    int64_t version = 0;
    bool found;
    enum status status = db_query_int64(app->db, SQL(SCHEMA_VERSION_READ),
                                        &version, &found, diag);

    *admits = status == STATUS_OK && version < SCHEMA_VERSION_CLOSING;
    return status;
}

enum status closing_inspect(struct plan *plan, struct diag *diag)
{
    const struct declaration *d;
    bool raises;
    enum status status = closing_find_new(&plan->state, plan->script, &d, diag);

    if (status != STATUS_OK || d == NULL)
        return status;
    status = closing_admits_older(plan->app, &raises, diag);
    if (status != STATUS_OK)
        return status;
    if (raises)
        plan_add(plan, CHANGE_SCHEMA_VERSION, d->name,
                 "%s:%d: aggregate '%s' declares the first `closes`, which "
                 "raises the schema version to %d; programs before 0.4.0 then "
                 "refuse the database, even if `closes` is removed",
                 d->file, d->line, d->name, SCHEMA_VERSION_CLOSING);
    /* A starting host would upgrade the routine first. */
    status = plan->occasion == PLAN_PREVIEW &&
                     plan->app->settings->schema_create
                 ? check_hosts(plan->app, diag)
                 : closing_check_writers(plan->app, diag);
    return closing_explain(d, status, diag);
}

enum status closing_inspect_archives(struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    struct archived_streams archived = archived_reads_of(plan->app,
                                                         &plan->arena);
    enum status status = archived_streams_read(&archived, diag);

    if (status != STATUS_OK || archived.through == 0)
        return status;
    for (const struct declaration *d = list;
         status == STATUS_OK && d < list + count; d++)
        if (!d->starts_now && !d->passes_gaps &&
            plan_has(plan, CHANGE_ADDED, d->name))
            status = plan_take(plan, CHANGE_ARCHIVED, d->name,
                               archived_reads_check(plan->app, d, NULL, 0,
                                                    "start at the beginning",
                                                    diag),
                               diag);
    return status == STATUS_OK
               ? archived_reads_check_tags(plan->app, plan->script, diag)
               : status;
}
