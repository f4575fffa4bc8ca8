#include "outbox/outbox_retry.h"

#include "consumer/operate/operation_walk.h"
#include "consumer/store/deadline.h"
#include "outbox/outbox.h"
#include "sql_statements.h"

enum { PARAMS = 4 };

static enum status unpark_foreign(const struct operate_env *env,
                                  const struct outbox_filter *filter,
                                  const char *to, int64_t *changed,
                                  struct diag *diag)
{
    const struct db_value params[] = {db_string(filter->from),
                                      db_string(filter->route),
                                      db_string(filter->row), db_string(to)};
    enum status status = db_begin(env->db, diag);

    if (status == STATUS_OK)
        status = db_execute(env->db,
                            catalog_sql(env->catalog, SQL_CLAIMS_UNPARK),
                            params, PARAMS, changed, diag);
    return outbox_commit(env->db, status, diag);
}

static enum status change(const struct operate_env *env,
                          const struct outbox_filter *filter, bool deletes,
                          int64_t *changed, struct diag *diag)
{
    int64_t now = 0;
    enum status status = deadline_clock(env->db, env->clock, &now, diag);
    const struct db_value find[PARAMS] = {
        db_string(filter->route),
        db_string(filter->type),
        db_string(filter->id),
        db_string(deletes && filter->status != NULL ? filter->status
                                                    : "parked"),
    };
    const struct db_value retry[PARAMS] = {find[0], find[1], find[2],
                                           db_timestamp(now)};
    const struct operation_walk walk = {
        .last = SQL_OUTBOX_LAST,
        .page_end = SQL_OUTBOX_PAGE_END,
        .find = find,
        .nfind = PARAMS,
        .change = deletes ? SQL_OUTBOX_DELETE : SQL_OUTBOX_RETRY,
        .values = deletes ? find : retry,
        .nvalues = PARAMS,
        .done = deletes ? "messages were deleted"
                        : "messages were made pending",
    };

    *changed = 0;
    if (status != STATUS_OK)
        return status;
    if (filter->from != NULL)
        return unpark_foreign(env, filter, deletes ? "cancelled" : "pending",
                              changed, diag);
    return operation_walk_run(env, &walk, changed, diag);
}

enum status outbox_retry(const struct operate_env *env,
                         const struct outbox_filter *filter, int64_t *changed,
                         struct diag *diag)
{
    return change(env, filter, false, changed, diag);
}

enum status outbox_delete(const struct operate_env *env,
                          const struct outbox_filter *filter, int64_t *changed,
                          struct diag *diag)
{
    return change(env, filter, true, changed, diag);
}
