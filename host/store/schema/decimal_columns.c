#include "store/schema/decimal_columns.h"

#include "driver/db/placeholder.h"
#include "driver/db/shape.h"
#include "sql_statements.h"
#include "store/schema/generated_ddl.h"

#define NAMES_SHOWN 400 /* bytes, so that the remedy fits into the message */

struct found {
    struct buffer names, statements;
    size_t unnamed;
};

static enum status take_column(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct found *found = arg;

    (void)diag;
    buffer_printf(&found->statements, "\n  " TEXT_FORMAT,
                  TEXT_ARGS(db_get_text(row, 0)));
    if (found->names.len >= NAMES_SHOWN) {
        found->unnamed++;
        return STATUS_OK;
    }
    buffer_append_string(&found->names, found->names.len > 0 ? ", " : "");
    buffer_append_text(&found->names, db_get_text(row, 1));
    return STATUS_OK;
}

enum status decimal_columns_find(struct db *db, bool deploys,
                                 struct buffer *message, struct diag *diag)
{
    struct found found = {.unnamed = 0};
    const enum status status = placeholder_has_decimals(db_dialect(db))
                                   ? STATUS_OK
                                   : db_rows_each(db,
                                                  DB_BIND(SQL_DECIMAL_COLUMNS),
                                                  take_column, &found, diag);

    if (found.unnamed > 0)
        buffer_printf(&found.names, " and %zu more", found.unnamed);
    if (found.names.len > 0)
        buffer_printf(
            message,
            "these decimal columns show 12.50 as 1250, and must be "
            "converted to show their values: %s; change any SQL that "
            "expects the units to read COLUMN" DB_UNITS_SUFFIX ", and run %s%s",
            found.names.data,
            deploys ? "`moontide schema upgrade` and `moontide deploy --accept`"
                    : "these statements:",
            deploys ? "" : found.statements.data);
    buffer_free(&found.names);
    buffer_free(&found.statements);
    return status;
}

enum status decimal_columns_check(struct db *db, bool deploys,
                                  struct diag *diag)
{
    struct buffer message = BUFFER_EMPTY;
    enum status status = decimal_columns_find(db, deploys, &message, diag);

    if (status == STATUS_OK && message.len > 0)
        status = diag_set(diag, STATUS_REFUSED, "%s", message.data);
    buffer_free(&message);
    return status;
}

enum status decimal_columns_convert(struct db *db, struct diag *diag)
{
    enum status status = db_begin_schema(db, diag);

    if (status == STATUS_OK)
        status = generated_ddl_run(db, DB_BIND(SQL_DECIMAL_COLUMNS), diag);
    status = db_end(db, status, diag);
    return status == STATUS_REFUSED
               ? diag_wrap(diag, "no decimal column was converted")
               : status;
}
