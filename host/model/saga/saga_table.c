#include "model/saga/saga_table.h"

#include "engine/rows/checkpoint.h"
#include "engine/rows/registry.h"
#include "sql_statements.h"

struct placement {
    struct consumer_row row;
    const char *from, *to;
    bool differs;
};

enum status saga_table_catalogs(struct catalog *catalog, const char *dialect,
                                const struct names *names, struct diag *diag)
{
    struct catalog_name fill[TABLE_COUNT + 1];
    enum status status = STATUS_OK;

    memcpy(fill, names->fill, sizeof(fill));
    for (size_t i = 0; status == STATUS_OK && i < names->nsagas; i++) {
        struct catalog *variant;

        fill[TABLE_SAGA_INSTANCES].value = names->sagas[i].name;
        status = catalog_open(dialect, fill, &variant, diag);
        if (status == STATUS_OK)
            catalog_add_variant(catalog, names->sagas[i].saga_type, variant);
    }
    return status;
}

static enum status locate(struct db *db, const struct catalog *catalog,
                          const struct names *names, const char *saga_type,
                          struct placement *p, struct diag *diag)
{
    const struct consumer_name name = {CONSUMER_TYPE_SAGA, saga_type};
    enum status status = registry_read(db, catalog, &name, &p->row, diag);

    p->from = p->row.has_fingerprint ? p->row.fingerprint
                                     : names->table[TABLE_SAGA_INSTANCES];
    p->to = names_saga_table(names, saga_type);
    p->differs = status == STATUS_OK && p->row.exists &&
                 strcmp(p->from, p->to) != 0;
    return status;
}

enum status saga_table_check(struct db *db, const struct catalog *catalog,
                             const struct names *names, const char *saga_type,
                             struct diag *diag)
{
    struct placement p;
    enum status status = locate(db, catalog, names, saga_type, &p, diag);

    if (!p.differs)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "another host moved its instances from table %s to %s; "
                    "give all hosts the same schema.sagas and restart this one",
                    p.to, p.from);
}

/* Runs a statement on `table`. With `into`, its rows are inserted there. */
static enum status run_on(struct db *db, enum sql_statement statement,
                          const char *table, const char *into,
                          const char *saga_type, int64_t *count,
                          struct diag *diag)
{
    const struct catalog_name fill[] = {
        {names_placeholder(TABLE_SAGA_INSTANCES), table}, {NULL, NULL}};
    const struct db_value type = db_string(saga_type);
    struct buffer text = BUFFER_EMPTY;
    enum status status;

    if (into != NULL)
        buffer_printf(&text,
                      "INSERT INTO %s (id, saga_type, saga_id, state_json, "
                      "version, completed_at) ",
                      into);
    status = catalog_fill(catalog_raw(db_dialect(db), statement), fill, &text,
                          diag);
    if (status == STATUS_OK) {
        const struct db_sql sql = db_sql_make(buffer_text(&text), DB_HOST);

        status = db_execute(db, &sql, &type, 1, count, diag);
    }
    buffer_free(&text);
    return status;
}

static enum status move(struct db *db, const struct catalog *catalog,
                        const struct names *names, const char *saga_type,
                        const struct placement *p, int64_t *moved,
                        struct diag *diag)
{
    bool shared = p->to == names->table[TABLE_SAGA_INSTANCES];
    const struct db_value params[] = {db_string(p->row.id),
                                      shared ? db_null() : db_string(p->to)};
    enum status status = run_on(db, SQL_SAGA_TABLE_ROWS, p->from, p->to,
                                saga_type, NULL, diag);

    if (status == STATUS_OK)
        status = run_on(db, SQL_SAGA_TABLE_CLEAR, p->from, NULL, saga_type,
                        moved, diag);
    if (status == STATUS_OK)
        status = db_execute(db, catalog_sql(catalog, SQL_SAGA_TABLE_RECORD),
                            params, 2, NULL, diag);
    if (status == STATUS_OK)
        status = db_commit(db, NULL, diag);
    if (status == STATUS_OK)
        return STATUS_OK;
    return diag_wrap(diag,
                     "schema.sagas: cannot move the instances of saga '%s' "
                     "from table %s to %s",
                     saga_type, p->from, p->to);
}

enum status saga_table_move(struct db *db, const struct catalog *catalog,
                            const struct names *names, const char *saga_type,
                            int64_t *moved, struct diag *diag)
{
    struct placement p;
    enum status status = db_begin(db, diag);

    *moved = -1;
    if (status != STATUS_OK)
        return status;
    status = locate(db, catalog, names, saga_type, &p, diag);
    if (p.differs)
        status = checkpoint_lock_all(db, catalog, p.row.id, diag);
    /* Check again: another host may have moved the instances before the lock
     * was granted. */
    if (status == STATUS_OK && p.differs)
        status = locate(db, catalog, names, saga_type, &p, diag);
    if (status == STATUS_OK && p.differs)
        status = move(db, catalog, names, saga_type, &p, moved, diag);
    db_rollback(db);
    return status;
}
