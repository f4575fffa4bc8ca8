#include "engine/rows/owner.h"

#include "base/clock.h"
#include "sql_statements.h"

/* How long a record of owner_await stays valid. A stalled host renews it at
 * least every 4 seconds. */
#define AWAITED_US (15 * CLOCK_SECOND)

static enum status take_owner(void *arg, struct db_rows *row, struct diag *diag)
{
    struct owner *owner = arg;
    struct text id = db_get_text(row, 0);
    struct text version = db_is_null(row, 1) ? TEXT_LITERAL("")
                                             : db_get_text(row, 1);

    if (id.len != UUID_TEXT_LEN || version.len > DIGEST_LEN)
        return diag_set(
            diag, STATUS_PERMANENT,
            "consumer '" TEXT_FORMAT
            "' has an invalid id or an invalid row in SCRIPT_VERSIONS",
            TEXT_ARGS(id));
    memcpy(owner->consumer_id, id.data, id.len);
    memcpy(owner->version, version.data, version.len);
    return STATUS_OK;
}

enum status owner_read(struct db *db, const struct catalog *catalog,
                       const struct consumer_name *name, struct owner *owner,
                       struct diag *diag)
{
    const struct db_value params[] = {db_string(name->type),
                                      db_string(name->name)};

    *owner = (struct owner){.version = ""};
    return db_rows_each(db, catalog_sql(catalog, SQL_OWNER_READ), params, 2,
                        take_owner, owner, diag);
}

bool owner_allows(const struct owner *owner, const char *version)
{
    return strcmp(owner->version, OWNER_ANY) == 0 ||
           strncmp(owner->version, version, strlen(owner->version)) == 0;
}

enum status owner_write(struct db *db, const struct catalog *catalog,
                        const char *consumer_id, const char *version,
                        bool replace, struct diag *diag)
{
    const struct db_value params[] = {db_string(consumer_id),
                                      db_string(version), db_boolean(replace)};

    return db_queue(db, catalog_sql(catalog, SQL_OWNER_WRITE), params, 3,
                    DB_ANY_ROWS, -1, diag);
}

enum status owner_forget(struct db *db, const struct catalog *catalog,
                         const char *consumer_id, struct diag *diag)
{
    const struct db_value id = db_string(consumer_id);

    return db_queue(db, catalog_sql(catalog, SQL_OWNER_DELETE), &id, 1,
                    DB_ANY_ROWS, -1, diag);
}

enum status owner_await(struct db *db, const struct catalog *catalog,
                        const char *consumer_id, struct diag *diag)
{
    const struct db_value id = db_string(consumer_id);

    return db_queue(db, catalog_sql(catalog, SQL_OWNER_AWAITED), &id, 1,
                    DB_ANY_ROWS, -1, diag);
}

enum status owner_each_abandoned(struct db *db, const struct catalog *catalog,
                                 db_row_fn fn, void *arg, struct diag *diag)
{
    int64_t now = 0;
    enum status status = db_now(db, &now, diag);
    const struct db_value since = db_timestamp(now - AWAITED_US);

    if (status != STATUS_OK)
        return status;
    return db_rows_each(db, catalog_sql(catalog, SQL_OWNER_ABANDONED), &since,
                        1, fn, arg, diag);
}
