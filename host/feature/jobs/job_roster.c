#include "feature/jobs/job_roster.h"

#include "sql_statements.h"

#include <stdio.h>
#include <stdlib.h>

/* The key is a version, and the value the day of its latest deployment. */
#define KIND      "job-listener"
#define DAY_US    (86400 * CLOCK_SECOND)
#define KEPT_DAYS 7

struct roster {
    const struct state_table *state;
    struct state_row *rows;
    size_t count;
    const char *version;
    int64_t now;
};

static enum status add(const struct roster *r, const char *name,
                       struct diag *diag)
{
    char today[24];

    (void)snprintf(today, sizeof(today), "%lld", (long long)(r->now / DAY_US));
    for (size_t i = 0; i < r->count; i++)
        if (strcmp(r->rows[i].name, name) == 0 &&
            strcmp(r->rows[i].key, r->version) == 0 &&
            strcmp(r->rows[i].value, today) == 0)
            return STATUS_OK;
    return state_table_put(r->state, KIND, name, r->version, today, diag);
}

/* A host records its version only after its deployment, so new rows stay. */
static enum status prune(const struct roster *r, const struct state_row *row,
                         struct diag *diag)
{
    const int64_t since = r->now - KEPT_DAYS * DAY_US;
    const struct db_value params[] = {db_string(row->key), db_timestamp(since)};
    int64_t one;
    bool runs;
    enum status status;

    if (strcmp(row->key, r->version) == 0 ||
        strtoll(row->value, NULL, 10) >= since / DAY_US)
        return STATUS_OK;
    status = db_query_int64(r->state->db,
                            DB_BIND_ALL(SQL_SCRIPT_VERSION_RUNS, params), &one,
                            &runs, diag);
    if (status != STATUS_OK || runs)
        return status;
    return state_table_delete(r->state, KIND, row->name, row->key, diag);
}

enum status job_roster_write(const struct state_table *state,
                             const struct event_types *types,
                             const char *version, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct roster r = {.state = state, .version = version};
    enum status status;

    if (types->nlisteners == 0)
        return STATUS_OK;
    status = db_now(state->db, &r.now, diag);
    if (status == STATUS_OK)
        status = state_table_list(state, KIND, NULL, &arena, &r.rows, &r.count,
                                  diag);
    for (size_t l = 0; status == STATUS_OK && l < types->nlisteners; l++) {
        const struct declaration *d = &types->listeners[l];

        if (d->delivery.mode != DELIVERY_DEFERRED)
            continue;
        status = add(&r, d->name, diag);
        for (size_t i = 0; status == STATUS_OK && i < d->delivery.nformer; i++)
            status = add(&r, d->delivery.former[i].data, diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < r.count; i++)
        status = prune(&r, &r.rows[i], diag);
    arena_free(&arena);
    return status;
}
