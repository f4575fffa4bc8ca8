#include "feature/jobs/job_lookup.h"

#include "base/sizes.h"
#include "sql_statements.h"

#define DERIVED_VERSION 5 /* of a UUID; the ids of rows have version 7 */

struct lookup {
    const struct typed_env *env;
    struct uuid wanted, last;
    int64_t rows; /* of the current page */
    const char *found;
};

static enum status take_ids(void *arg, struct db_rows *row, struct diag *diag)
{
    struct lookup *l = arg;
    const struct job job = {.id = db_get_uuid(row, 0),
                            .event_id = db_get_uuid(row, 1)};
    const struct uuid delivery = job_delivery_id(&job, l->env->installation);
    const char *id;

    l->last = job.id;
    l->rows++;
    if (!uuid_equal(&delivery, &l->wanted))
        return STATUS_OK;
    id = typed_store_id(l->env->arena, &job.id).data;
    if (l->found != NULL)
        return diag_set(diag, STATUS_REFUSED,
                        "the jobs %s and %s both have this delivery id; use "
                        "one of their ids",
                        l->found, id);
    l->found = id;
    return STATUS_OK;
}

/* It reads in the order of ids, so it also finds a job whose status changes. */
enum status job_lookup_row_id(const struct typed_env *env, const char **id,
                              struct diag *diag)
{
    const int64_t limit = SIZE(TYPED_PAGE_ROWS);
    struct lookup l = {.env = env, .rows = limit};
    enum status status = STATUS_OK;

    if (!uuid_parse(text_of(*id), &l.wanted) ||
        l.wanted.bytes[6] >> 4 != DERIVED_VERSION)
        return STATUS_OK;
    while (status == STATUS_OK && l.rows == limit) {
        const struct db_value params[] = {db_uuid(l.last), db_integer(limit)};

        l.rows = 0;
        status = db_rows_each(env->db, DB_BIND_ALL(SQL_JOB_ID_PAGE, params),
                              take_ids, &l, diag);
    }
    if (l.found != NULL)
        *id = l.found;
    return status;
}
