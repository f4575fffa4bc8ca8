#include "model/saga/saga_table.h"

#include "engine/rows/checkpoint.h"
#include "sql_statements.h"

struct placement {
    struct consumer_row row;
    char from[TABLE_NAME_MAX + 1];
    const char *to;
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

struct text saga_table_of(const struct consumer_row *row,
                          const struct names *names)
{
    return text_of(row->saga_table[0] != '\0'
                       ? row->saga_table
                       : names->table[TABLE_SAGA_INSTANCES]);
}

static enum status locate(struct db *db, const struct names *names,
                          const char *saga_type, struct placement *p,
                          struct diag *diag)
{
    const struct consumer_name name = {CONSUMER_TYPE_SAGA, saga_type};
    enum status status = registry_read(db, &name, &p->row, diag);

    *p->from = '\0';
    if (status == STATUS_OK)
        text_clean(saga_table_of(&p->row, names), p->from, sizeof(p->from));
    p->to = names_saga_table(names, saga_type);
    p->differs = status == STATUS_OK && p->row.exists &&
                 strcmp(p->from, p->to) != 0;
    return status;
}

enum status saga_table_check(struct db *db, const struct names *names,
                             const char *saga_type, struct diag *diag)
{
    struct placement p;
    enum status status = locate(db, names, saga_type, &p, diag);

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
    struct buffer text = BUFFER_EMPTY;
    enum status status;

    if (into != NULL)
        buffer_printf(&text,
                      "INSERT INTO %s (id, saga_type, saga_id, state_json, "
                      "version, completed_at, revision) ",
                      into);
    status = catalog_fill(catalog_raw(db_dialect(db), statement), fill, &text,
                          diag);
    if (status == STATUS_OK) {
        const struct db_sql sql = db_sql_make(buffer_text(&text), DB_HOST);

        status = db_execute(db, DB_BIND(&sql, db_string(saga_type)), count,
                            diag);
    }
    buffer_free(&text);
    return status;
}

static enum status move(struct db *db, const struct names *names,
                        const char *saga_type, const struct placement *p,
                        int64_t *moved, struct diag *diag)
{
    const bool shared = p->to == names->table[TABLE_SAGA_INSTANCES];
    enum status status = run_on(db, SQL_SAGA_TABLE_ROWS, p->from, p->to,
                                saga_type, NULL, diag);

    if (status == STATUS_OK)
        status = run_on(db, SQL_SAGA_TABLE_CLEAR, p->from, NULL, saga_type,
                        moved, diag);
    if (status == STATUS_OK)
        status = db_execute(db,
                            SQL(SAGA_TABLE_RECORD, db_string(p->row.id),
                                shared ? db_null() : db_string(p->to)),
                            NULL, diag);
    if (status == STATUS_OK)
        status = db_commit(db, NULL, diag);
    if (status == STATUS_OK)
        return STATUS_OK;
    return diag_wrap(diag,
                     "schema.sagas: cannot move the instances of saga '%s' "
                     "from table %s to %s",
                     saga_type, p->from, p->to);
}

enum status saga_table_move(struct db *db, const struct names *names,
                            const char *saga_type, int64_t *moved,
                            struct diag *diag)
{
    struct placement p;
    enum status status = db_begin(db, diag);

    *moved = -1;
    if (status != STATUS_OK)
        return status;
    status = locate(db, names, saga_type, &p, diag);
    if (p.differs)
        status = checkpoint_lock_all(db, p.row.id, diag);
    /* Check again: another host may have moved the instances before the lock
     * was granted. */
    if (status == STATUS_OK && p.differs)
        status = locate(db, names, saga_type, &p, diag);
    if (status == STATUS_OK && p.differs)
        status = move(db, names, saga_type, &p, moved, diag);
    db_rollback(db);
    return status;
}

const struct db_sql *saga_table_sql(const struct db *db, struct text saga_type,
                                    enum sql_statement name)
{
    return catalog_sql(catalog_variant(db_catalog(db), saga_type), name);
}
