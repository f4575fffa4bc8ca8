#include "store/schema/index_build.h"

#include "driver/db/catalog.h"
#include "sql_statements.h"

#include <stdio.h>

static enum status take_build(void *arg, struct db_rows *row, struct diag *diag)
{
    struct index_build *build = arg;

    (void)diag;
    build->session = db_get_int64(row, 0);
    if (db_is_null(row, 1))
        return STATUS_OK;
    if (db_get_int64(row, 1) == 0)
        (void)snprintf(build->awaited, sizeof(build->awaited),
                       "a prepared transaction");
    else
        (void)snprintf(build->awaited, sizeof(build->awaited),
                       "the transaction of session %lld (%.*s)",
                       (long long)db_get_int64(row, 1),
                       TEXT_ARGS(db_get_text(row, 2)));
    return STATUS_OK;
}

struct index_build index_build_find(struct db *db, const char *table)
{
    struct index_build build = {.session = 0};
    struct diag ignored;

    if (catalog_raw(db_dialect(db), SQL_INDEX_BUILD).data != NULL)
        (void)!db_rows_each(db, SQL(INDEX_BUILD, db_string(table)), take_build,
                            &build, &ignored);
    return build;
}
