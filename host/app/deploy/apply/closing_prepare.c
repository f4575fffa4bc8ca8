#include "app/deploy/apply/closing_prepare.h"

#include "app/deploy/plan/closing.h"
#include "app/optional_tables.h"
#include "app/tries.h"
#include "sql_statements.h"
#include "store/schema/schema.h"
#include "store/topic/events/archived_events.h"
#include "store/topic/events/closed_streams.h"

#define TABLES (TABLE_BIT(TABLE_STATE) | TABLE_BIT(TABLE_CLOSED_STREAMS))

struct storing {
    struct application *app;
    struct state_table state;
    const struct declaration *declaration;
};

static enum status exclude_older(struct application *app, struct diag *diag)
{
    bool admits;
    enum status status = closing_admits_older(app, &admits, diag);

    if (!admits)
        return status;
    status = db_execute(
        app->db, SQL(SCHEMA_VERSION_RAISE, db_integer(SCHEMA_VERSION_CLOSING)),
        NULL, diag);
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
    return db_end(s->app->db, status, diag);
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
    status = state_table_open(&s.state, app->db, &app->settings->names, diag);
    if (status == STATUS_OK)
        status = closing_find_new(&s.state, script, &s.declaration, diag);
    if (status != STATUS_OK || s.declaration == NULL)
        return status;
    status = closing_explain(s.declaration, closing_check_writers(app, diag),
                             diag);
    if (status == STATUS_OK)
        status = optional_tables_require(app, TABLES, diag);
    s.state.readable = s.state.writable = true;
    while (status == STATUS_OK && s.declaration != NULL) {
        status = tries_run(app->db, store_once, &s, diag);
        if (status == STATUS_OK)
            status = closing_find_new(&s.state, script, &s.declaration, diag);
    }
    return status;
}
