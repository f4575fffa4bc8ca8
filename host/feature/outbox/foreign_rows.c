#include "feature/outbox/foreign_rows.h"

#include "base/sizes.h"
#include "feature/outbox/outbox_source.h"

#include <errno.h>
#include <stdlib.h>

static enum status take_type(void *arg, struct db_rows *row, struct diag *diag)
{
    struct foreign_rows *rows = arg;
    enum db_type type = db_column_type(row, 0);

    if (rows->table.numeric_ids && (type == DB_DECIMAL || type == DB_TEXT))
        type = DB_INT64;
    if (type != DB_INT64 && type != DB_UUID && type != DB_TEXT)
        return diag_set(diag, STATUS_CONFIG,
                        "the ids of the table %s must be integers, UUIDs or "
                        "text",
                        rows->declared->table);
    rows->id_type = type;
    return STATUS_OK;
}

enum status foreign_rows_detect(struct foreign_rows *rows, struct diag *diag)
{
    if (rows->id_type != DB_NULL)
        return STATUS_OK;
    return db_rows_each(rows->db, DB_BIND(&rows->table.any_id), take_type, rows,
                        diag);
}

/* Converts an id to the id column's type, so that queries can use the table's
 * primary key. */
static struct db_value id_value(const struct foreign_rows *rows, struct text id)
{
    struct uuid uuid;
    long long number;
    char *end;

    if (rows->id_type == DB_UUID && uuid_parse(id, &uuid))
        return db_uuid(uuid);
    if (rows->id_type != DB_INT64)
        return db_text_value(id);
    errno = 0;
    number = strtoll(id.data, &end, 10);
    if (id.len == 0 || *end != '\0')
        return db_text_value(id);
    return errno == ERANGE ? db_decimal(id) : db_integer(number);
}

/* Fills all id parameters, repeating the first id if there are too few. Without
 * ids, the parameters are NULL and match no row. */
static void fill_ids(const struct foreign_rows *rows, const struct text *ids,
                     size_t count, struct db_value *params)
{
    for (size_t i = 0; i < SIZE(FOREIGN_TABLE_IDS); i++)
        params[i] = count > 0 ? id_value(rows, ids[i < count ? i : 0])
                              : db_null();
}

enum status foreign_rows_read(const struct foreign_rows *rows,
                              const struct relay_claim *claim,
                              const struct text *ids, size_t count,
                              relay_row_fn fn, void *arg, struct diag *diag)
{
    struct db_value params[2 + SIZE_DEFAULT(FOREIGN_TABLE_IDS)] = {
        db_string(rows->declared->stored_as), db_uuid(claim->token)};
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && (i == 0 || i < count);
         i += SIZE(FOREIGN_TABLE_IDS)) {
        fill_ids(rows, ids + i, count - i, params + 2);
        status = outbox_source_read(
            rows->db,
            DB_BIND_N(&rows->table.read, params, 2 + SIZE(FOREIGN_TABLE_IDS)),
            fn, arg, diag);
    }
    return status;
}

static enum status refuse_unchanged(struct diag *diag)
{
    return diag_set(diag, STATUS_REFUSED,
                    "the UPDATE did not change the row; check the table's row "
                    "security policies and triggers");
}

/* Marks the rows as sent, then checks that none is still unsent. The update
 * count cannot show this, because a row may just have been deleted. */
static enum status record_sent(const struct foreign_rows *rows,
                               const struct db_value *params, size_t count,
                               struct diag *diag)
{
    int64_t changed = 0, unsent = 0;
    bool found;
    enum status status = db_execute(
        rows->db,
        DB_BIND_N(&rows->table.sent, params, 1 + SIZE(FOREIGN_TABLE_IDS)),
        &changed, diag);

    if (status != STATUS_OK)
        return status;
    if (changed > (int64_t)count)
        return diag_set(diag, STATUS_REFUSED, FOREIGN_ROWS_NOT_UNIQUE);
    status = db_query_int64(
        rows->db,
        DB_BIND_N(&rows->table.unsent, params + 1, SIZE(FOREIGN_TABLE_IDS)),
        &unsent, &found, diag);
    return status == STATUS_OK && unsent > 0 ? refuse_unchanged(diag) : status;
}

enum status foreign_rows_update(const struct foreign_rows *rows,
                                const struct db_sql *sql,
                                const struct text *ids, size_t count,
                                int64_t now, struct diag *diag)
{
    const struct foreign_table *table = &rows->table;
    struct db_value params[1 + SIZE_DEFAULT(FOREIGN_TABLE_IDS)] = {
        db_timestamp(now)};
    enum status status = STATUS_OK;

    if (sql == &table->sent && table->sent_unit_us != 0)
        params[0] = db_integer(now / table->sent_unit_us);
    for (size_t i = 0;
         status == STATUS_OK && sql->text.data != NULL && (i == 0 || i < count);
         i += SIZE(FOREIGN_TABLE_IDS)) {
        size_t part = count - i < SIZE(FOREIGN_TABLE_IDS)
                          ? count - i
                          : SIZE(FOREIGN_TABLE_IDS);

        fill_ids(rows, ids + i, part, params + 1);
        status = sql == &table->sent
                     ? record_sent(rows, params, part, diag)
                     : db_write(
                           rows->db,
                           DB_BIND_N(sql, params, 1 + SIZE(FOREIGN_TABLE_IDS)),
                           diag);
    }
    return status;
}

enum status foreign_rows_fail(const struct foreign_rows *rows,
                              const struct relay_failure *failure,
                              struct db_value *params, struct diag *diag)
{
    const struct db_sql *update = failure->parked ? &rows->table.park
                                                  : &rows->table.fail;
    int64_t changed = 0;
    enum status status;

    if (update->text.data == NULL)
        return STATUS_OK;
    params[3] = id_value(rows, failure->id);
    status = db_execute(rows->db, DB_BIND_N(update, params, 4), &changed, diag);
    /* If the row's status did not change to parked, the row would be released
     * again at once. */
    if (status == STATUS_OK && changed == 0 && failure->parked &&
        rows->table.shows_parked)
        return refuse_unchanged(diag);
    return status;
}

static void ignore_row(void *arg, const struct relay_row *row)
{
    (void)arg, (void)row;
}

enum status foreign_rows_probe(const struct foreign_rows *rows,
                               const struct relay_claim *claim,
                               struct diag *diag)
{
    const struct text none = TEXT_NONE;
    enum status status = db_begin(rows->db, diag);

    if (status == STATUS_OK)
        status = foreign_rows_read(rows, claim, &none, 0, ignore_row, NULL,
                                   diag);
    if (status == STATUS_OK)
        status = foreign_rows_update(rows, &rows->table.claim, &none, 0,
                                     claim->now, diag);
    if (status == STATUS_OK)
        status = foreign_rows_update(rows, &rows->table.sent, &none, 0,
                                     claim->now, diag);
    db_rollback(rows->db);
    return status;
}
