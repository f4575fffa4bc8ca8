#include "app/running_hosts.h"

#include "sql_statements.h"

enum status running_hosts_any(struct application *app, bool *any,
                              struct diag *diag)
{
    int64_t one;

    *any = false;
    return db_query_int64(app->db, SQL(HOSTS_RUNNING), &one, any, diag);
}
