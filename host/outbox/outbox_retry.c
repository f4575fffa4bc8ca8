#include "outbox/outbox_retry.h"

#include "consumer/operate/operation_walk.h"
#include "consumer/store/deadline.h"
#include "outbox/outbox.h"
#include "sql_statements.h"

static enum status unpark_foreign(const struct operate_env *env,
                                  const struct outbox_filter *filter,
                                  const char *to, int64_t *changed,
                                  struct diag *diag)
{
    const struct db_value params[] = {
        db_string(filter->from), db_string(filter->route),
        db_string(filter->row), db_string(to), db_string(filter->search.text)};
    enum status status = db_begin(env->db, diag);

    if (status == STATUS_OK)
        status = db_execute(env->db,
                            catalog_sql(env->catalog, SQL_CLAIMS_UNPARK),
                            params, 5, changed, diag);
    return outbox_commit(env->db, status, diag);
}

static enum status change(const struct operate_env *env,
                          const struct outbox_filter *filter, bool deletes,
                          int64_t *changed, struct diag *diag)
{
    int64_t now = 0;
    enum status status = deadline_clock(env->db, env->clock, &now, diag);
    struct db_value find[OUTBOX_FILTER_PARAMS], retry[OUTBOX_FILTER_PARAMS];
    const struct operation_walk walk = {
        .last = SQL_OUTBOX_LAST,
        .page_end = SQL_OUTBOX_PAGE_END,
        .find = find,
        .nfind = OUTBOX_FILTER_PARAMS,
        .change = deletes ? SQL_OUTBOX_DELETE : SQL_OUTBOX_RETRY,
        .values = deletes ? find : retry,
        .nvalues = OUTBOX_FILTER_PARAMS,
        .done = deletes ? "messages were deleted"
                        : "messages were made pending",
    };

    *changed = 0;
    if (status != STATUS_OK)
        return status;
    if (filter->from != NULL)
        return unpark_foreign(env, filter, deletes ? "cancelled" : "pending",
                              changed, diag);
    outbox_filter_bind(filter, find);
    outbox_filter_bind(filter, retry);
    if (!deletes || filter->status == NULL)
        find[OUTBOX_FILTER_PARAMS - 1] = db_string("parked");
    retry[OUTBOX_FILTER_PARAMS - 1] = db_timestamp(now);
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
