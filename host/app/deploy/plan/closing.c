#include "app/deploy/plan/closing.h"

#include "app/archived_reads.h"
#include "app/deploy/plan/plan.h"
#include "app/optional_tables.h"
#include "app/running_hosts.h"
#include "app/tries.h"
#include "sql_statements.h"
#include "store/schema/routines.h"
#include "store/schema/schema.h"
#include "store/topic/events/archived_events.h"
#include "store/topic/events/closed_streams.h"

#define TABLES (TABLE_BIT(TABLE_STATE) | TABLE_BIT(TABLE_CLOSED_STREAMS))

struct storing {
    struct application *app;
    struct state_table state;
    const struct declaration *declaration;
};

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

/* Finds the first declaration that closes and is not stored yet. */
static enum status find_new(struct storing *s, const struct script *script,
                            struct diag *diag)
{
    size_t count = 0;
    const struct declaration *list = script_aggregates(script, &count);
    struct arena arena = ARENA_EMPTY;
    enum status status = STATUS_OK;

    s->declaration = NULL;
    for (size_t i = 0;
         status == STATUS_OK && s->declaration == NULL && i < count; i++) {
        const char *stored = "";

        if (list[i].closes)
            status = state_table_get(&s->state, CLOSED_STREAMS_KIND,
                                     list[i].name, "", &arena, &stored, diag);
        if (stored == NULL)
            s->declaration = &list[i];
    }
    arena_free(&arena);
    return status;
}

static enum status explain(const struct declaration *d, enum status status,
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
    enum status status = db_query_int64(
        app->db, catalog_sql(app->catalog, SQL_SCHEMA_VERSION_READ), NULL, 0,
        &version, &found, diag);

    *admits = status == STATUS_OK && version < SCHEMA_VERSION_CLOSING;
    return status;
}

enum status closing_inspect(struct plan *plan, struct diag *diag)
{
    struct storing s = {plan->app, plan->state, NULL};
    bool raises;
    enum status status = find_new(&s, plan->script, diag);

    if (status != STATUS_OK || s.declaration == NULL)
        return status;
    status = closing_admits_older(s.app, &raises, diag);
    if (status != STATUS_OK)
        return status;
    if (raises)
        plan_add(plan, CHANGE_SCHEMA_VERSION, s.declaration->name,
                 "%s:%d: aggregate '%s' declares the first `closes`, which "
                 "raises the schema version to %d; programs before 0.4.0 then "
                 "refuse the database, even if `closes` is removed",
                 s.declaration->file, s.declaration->line, s.declaration->name,
                 SCHEMA_VERSION_CLOSING);
    /* A starting host would upgrade the routine first. */
    status = plan->occasion == PLAN_PREVIEW && s.app->settings->schema_create
                 ? check_hosts(s.app, diag)
                 : closing_check_writers(s.app, diag);
    return explain(s.declaration, status, diag);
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

static enum status exclude_older(struct application *app, struct diag *diag)
{
    const struct db_value wanted = db_integer(SCHEMA_VERSION_CLOSING);
    bool admits;
    enum status status = closing_admits_older(app, &admits, diag);

    if (!admits)
        return status;
    status = db_execute(app->db,
                        catalog_sql(app->catalog, SQL_SCHEMA_VERSION_RAISE),
                        &wanted, 1, NULL, diag);
    if (status != STATUS_PERMANENT || !diag->denied)
        return status;
    diag->status = STATUS_REFUSED;
    return diag_wrap(
        diag,
        "`closes` must exclude programs before 0.4.0; grant UPDATE "
        "on %s, or set its version to %d as its owner",
        app->settings->names.table[TABLE_SCHEMA_VERSION],
        SCHEMA_VERSION_CLOSING);
}

static enum status store_once(void *arg, struct diag *diag)
{
    const struct storing *s = arg;
    enum status status = db_begin(s->app->db, diag);

    if (status == STATUS_OK)
        status = exclude_older(s->app, diag);
    if (status == STATUS_OK)
        status = closed_streams_allow(s->app->store, &s->state,
                                      s->declaration->name, diag);
    if (status == STATUS_OK)
        status = db_commit(s->app->db, NULL, diag);
    db_rollback(s->app->db);
    return status;
}

static bool is_used(const struct script *script)
{
    size_t count = 0;
    const struct declaration *list = script != NULL
                                         ? script_aggregates(script, &count)
                                         : NULL;

    for (size_t i = 0; i < count; i++)
        if (list[i].closes)
            return true;
    return false;
}

enum status closing_prepare(struct application *app,
                            const struct script *script, struct diag *diag)
{
    struct storing s = {.app = app};
    enum status status;

    if (!is_used(script))
        return STATUS_OK;
    archived_events_expect(app->store);
    status = state_table_open(&s.state, app->db, app->catalog,
                              &app->settings->names, diag);
    if (status == STATUS_OK)
        status = find_new(&s, script, diag);
    if (status != STATUS_OK || s.declaration == NULL)
        return status;
    status = explain(s.declaration, closing_check_writers(app, diag), diag);
    if (status == STATUS_OK)
        status = optional_tables_require(app, TABLES, diag);
    s.state.readable = s.state.writable = true;
    while (status == STATUS_OK && s.declaration != NULL) {
        status = tries_run(app->db, store_once, &s, diag);
        if (status == STATUS_OK)
            status = find_new(&s, script, diag);
    }
    return status;
}
