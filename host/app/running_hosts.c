#include "app/running_hosts.h"

#include "app/typed_events.h"
#include "model/typed/job_routes.h"
#include "sql_statements.h"
#include "store/schema/state_table.h"

#define KIND RUNNING_HOSTS_KIND

#define INTERVAL_MIN_US CLOCK_SECOND
#define INTERVAL_MAX_US (30 * CLOCK_SECOND)
#define MISSED          4 /* confirmations */

int64_t running_hosts_interval(const struct application *app)
{
    int64_t interval = app->settings->lease_duration_us / 3;

    if (interval < INTERVAL_MIN_US)
        return INTERVAL_MIN_US;
    return interval < INTERVAL_MAX_US ? interval : INTERVAL_MAX_US;
}

int64_t running_hosts_timeout(const struct application *app)
{
    return MISSED * running_hosts_interval(app);
}

static enum status open_state(struct application *app,
                              struct state_table *state, struct diag *diag)
{
    return state_table_open(state, app->db, &app->settings->names, diag);
}

enum status running_hosts_record(struct application *app,
                                 const struct uuid *host, bool runs,
                                 struct diag *diag)
{
    char id[UUID_TEXT_LEN + 1];
    struct state_table state;
    enum status status = open_state(app, &state, diag);

    if (status != STATUS_OK || !state.writable)
        return status;
    uuid_format(host, id);
    return runs ? state_table_put(&state, KIND, id, "", MOONTIDE_VERSION, diag)
                : state_table_delete(&state, KIND, id, "", diag);
}

struct hosts {
    struct arena arena;
    struct text *ids;
    size_t count;
};

static enum status take_host(void *arg, struct db_rows *row, struct diag *diag)
{
    struct hosts *hosts = arg;

    (void)diag;
    hosts->ids = arena_grow(&hosts->arena, hosts->ids, hosts->count,
                            sizeof(*hosts->ids));
    hosts->ids[hosts->count++] = arena_copy(&hosts->arena, db_get_text(row, 0));
    return STATUS_OK;
}

/* A host without a record is older than any `release`. It may also have just
 * stopped, so only a record makes the result `certain`. */
static enum status find_older(struct application *app,
                              const struct state_table *state,
                              const char *release, bool *has, bool *certain,
                              struct diag *diag)
{
    struct hosts hosts = {.arena = ARENA_EMPTY};
    int64_t now = 0;
    enum status status = db_now(app->db, &now, diag);
    const struct db_value since = db_timestamp(now -
                                               running_hosts_timeout(app));

    if (status == STATUS_OK)
        status = db_rows_each(app->db, SQL(SCRIPT_VERSION_HOSTS, since),
                              take_host, &hosts, diag);
    *has = *certain = false;
    for (size_t i = 0; status == STATUS_OK && !*certain && i < hosts.count;
         i++) {
        const char *its = NULL;

        status = state_table_get(state, KIND, hosts.ids[i].data, "",
                                 &hosts.arena, &its, diag);
        *certain = its != NULL && strverscmp(its, release) < 0;
        *has |= its == NULL || *certain;
    }
    arena_free(&hosts.arena);
    return status;
}

enum status running_hosts_has_older(struct application *app, bool *has,
                                    struct diag *diag)
{
    struct state_table state;
    bool certain;
    enum status status = open_state(app, &state, diag);

    return status == STATUS_OK
               ? find_older(app, &state, "0.4.0", has, &certain, diag)
               : status;
}

enum status running_hosts_before(struct application *app,
                                 const struct state_table *state,
                                 const char *release, bool *runs,
                                 struct diag *diag)
{
    bool possible;

    *runs = false;
    return state->readable
               ? find_older(app, state, release, &possible, runs, diag)
               : STATUS_OK;
}

enum status running_hosts_review(struct application *app,
                                 const struct state_table *state,
                                 const struct script *script, struct diag *diag)
{
    bool older = true, certain;
    enum status status;

    if (!state->writable || script_event_types(script)->nlisteners == 0)
        return STATUS_OK;
    status = find_older(app, state, "0.5.0", &older, &certain, diag);
    if (status == STATUS_OK && certain)
        status = job_routes_defer_marks(state, diag);
    return status == STATUS_OK ? job_routes_set_marks(state, !older, diag)
                               : status;
}

enum status running_hosts_note_former(struct application *app,
                                      const struct state_table *state,
                                      const struct script *script,
                                      bool upgrades, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(app, script, &arena);
    struct job_routes routes = {.count = 0};
    int64_t now;
    enum status status = app->job_routes.usable
                             ? job_routes_read(&env, &routes, &now, diag)
                             : STATUS_OK;

    arena_free(&arena);
    return status == STATUS_OK && state->writable &&
                   (upgrades || routes.by_older)
               ? job_routes_defer_marks(state, diag)
               : status;
}

enum status running_hosts_confirm(struct application *app, struct diag *diag)
{
    struct state_table state;
    enum status status;

    if (app->script == NULL || script_event_types(app->script)->nlisteners == 0)
        return STATUS_OK;
    status = open_state(app, &state, diag);
    return status == STATUS_OK
               ? running_hosts_review(app, &state, app->script, diag)
               : status;
}

enum status running_hosts_any(struct application *app, bool *any,
                              struct diag *diag)
{
    int64_t now = 0, one;
    enum status status = db_now(app->db, &now, diag);
    const struct db_value times[] = {
        db_timestamp(now), db_timestamp(now - running_hosts_timeout(app))};

    *any = false;
    return status == STATUS_OK
               ? db_query_int64(app->db, DB_BIND_ALL(SQL_HOSTS_RUNNING, times),
                                &one, any, diag)
               : status;
}
