#include "store/migration/migration_ddl.h"

#include "store/migration/migration_step.h"
#include "store/schema/fill.h"

#include <strings.h>

static const struct {
    enum table_id table;
    const char *column;
} RETIRED_COLUMNS[] = {
    {TABLE_CONSUMERS, "declaration_fingerprint"},
    {TABLE_SCHEDULES, "former"},
    {TABLE_SCHEDULES, "wanted"},
    {TABLE_COUNT, NULL},
};

/* --- adding -------------------------------------------------------------- */

struct adding {
    const struct names *names;
    const struct columns *columns;
    struct arena arena;
    const char **indexes;
    size_t nindexes;
    migration_ddl_fn fn;
    void *arg;
};

static enum status take_index(void *arg, struct db_rows *row, struct diag *diag)
{
    struct adding *a = arg;

    (void)diag;
    a->indexes = arena_grow(&a->arena, a->indexes, a->nindexes,
                            sizeof(*a->indexes));
    a->indexes[a->nindexes++] = arena_string(&a->arena, db_get_text(row, 0));
    return STATUS_OK;
}

static bool exists(const struct adding *a, const struct catalog_part *part,
                   const char *table, const char *name)
{
    if (part->kind != CATALOG_INDEX)
        return columns_has(a->columns, table, name);
    for (size_t i = 0; i < a->nindexes; i++)
        if (strcasecmp(a->indexes[i], name) == 0)
            return true;
    return false;
}

static enum status add(const struct adding *a, const struct catalog_part *part,
                       enum table_id like, const char *table, struct diag *diag)
{
    struct buffer name = BUFFER_EMPTY, ddl = BUFFER_EMPTY;
    enum status status = fill_for(text_of(part->name), a->names, like, table,
                                  &name, diag);

    if (status == STATUS_OK && !exists(a, part, table, name.data)) {
        status = fill_for(text_of(part->ddl), a->names, like, table, &ddl,
                          diag);
        if (status == STATUS_OK)
            status = a->fn(a->arg, table, name.data, buffer_text(&ddl), diag);
    }
    buffer_free(&ddl);
    buffer_free(&name);
    return status;
}

enum status migration_ddl_missing(struct db *db, const struct names *names,
                                  const struct columns *columns,
                                  table_bits tables, migration_ddl_fn fn,
                                  void *arg, struct diag *diag)
{
    struct adding a = {
        .names = names, .columns = columns, .fn = fn, .arg = arg};
    enum status status = migration_step_run(db, names, STEP_EXTEND, "indexes",
                                            NULL, 0, take_index, &a, diag);

    /* A migration must not take time for each event. */
    tables &= ~(TABLE_BIT(TABLE_EVENT_STORE) | TABLE_BIT(TABLE_CAPTURE) |
                TABLE_BIT(TABLE_EVENT_TAGS));
    for (size_t i = 0; status == STATUS_OK && i < names_tables(names); i++) {
        enum table_id like;
        const char *table = names_table(names, i, &like);

        if (table == NULL || (tables & TABLE_BIT(like)) == 0 ||
            !columns_has(columns, table, NULL))
            continue;
        for (const struct catalog_part *part = catalog_parts(db_dialect(db));
             status == STATUS_OK && part->table != NULL; part++)
            if (strcmp(part->table, names_placeholder(like)) == 0)
                status = add(&a, part, like, table, diag);
    }
    arena_free(&a.arena);
    return status;
}

/* --- dropping ------------------------------------------------------------ */

static enum status change(struct db *db, const struct buffer *sql, bool is_ddl,
                          struct diag *diag)
{
    const struct db_sql statement = db_sql_make(buffer_text(sql), DB_HOST);
    enum status status = schema_lock(db, diag);

    if (status == STATUS_OK)
        status = is_ddl ? db_script(db, statement.text, DB_HOST, diag)
                        : db_execute(db, DB_BIND(&statement), NULL, diag);
    return db_end(db, status, diag);
}

static enum status is_there(struct db *db, const char *table,
                            const char *column, bool *there, struct diag *diag)
{
    struct columns columns = COLUMNS_EMPTY;
    const enum status status = columns_read(db, &columns, diag);

    *there = columns_has(&columns, table, column);
    columns_free(&columns);
    return status;
}

/* The user may not own the table, or a view may depend on it. */
static enum status drop(struct db *db, const char *table, const char *column,
                        struct buffer *left, struct diag *diag)
{
    struct buffer sql = BUFFER_EMPTY;
    bool there = false;
    enum status status;

    if (column != NULL)
        buffer_printf(&sql, "ALTER TABLE %s DROP COLUMN %s", table, column);
    else
        buffer_printf(&sql, "DROP TABLE %s", table);
    status = change(db, &sql, true, diag);
    /* Another program may have dropped it first. */
    if (status == STATUS_PERMANENT)
        status = is_there(db, table, column, &there, diag);
    if (there) {
        buffer_printf(left, " %s;", sql.data);
        buffer_clear(&sql);
        buffer_printf(&sql, "DELETE FROM %s", table);
    }
    if (status == STATUS_OK && there && column == NULL)
        status = change(db, &sql, false, diag);
    buffer_free(&sql);
    return status;
}

enum status migration_ddl_drop(struct db *db, const struct names *names,
                               struct buffer *left, struct diag *diag)
{
    struct columns columns = COLUMNS_EMPTY;
    enum status status = columns_read(db, &columns, diag);

    for (enum table_id id = TABLE_FIRST_RETIRED;
         status == STATUS_OK && id < TABLE_COUNT; id++)
        if (columns_has(&columns, names->table[id], NULL))
            status = drop(db, names->table[id], NULL, left, diag);
    for (size_t i = 0; status == STATUS_OK && RETIRED_COLUMNS[i].column != NULL;
         i++) {
        const char *table = names->table[RETIRED_COLUMNS[i].table];

        if (columns_has(&columns, table, RETIRED_COLUMNS[i].column))
            status = drop(db, table, RETIRED_COLUMNS[i].column, left, diag);
    }
    columns_free(&columns);
    return status;
}

/* --- the sagas' tables --------------------------------------------------- */

struct recorded {
    struct names *all;
    const struct columns *columns;
};

static enum status take_saga_table(void *arg, struct db_rows *row,
                                   struct diag *diag)
{
    const struct recorded *r = arg;
    char table[TABLE_NAME_MAX + 2];

    text_clean(db_get_text(row, 0), table, sizeof(table));
    table[strcspn(table, " ")] = '\0';
    for (size_t i = 0; i < names_tables(r->all); i++) {
        enum table_id like;
        const char *name = names_table(r->all, i, &like);

        if (name != NULL && strcasecmp(name, table) == 0)
            return STATUS_OK;
    }
    return columns_has(r->columns, table, "state_json")
               ? names_saga(r->all, table, table, diag)
               : STATUS_OK;
}

enum status migration_ddl_names(struct db *db, const struct names *names,
                                const struct columns *columns,
                                struct names *all, struct diag *diag)
{
    enum status status = STATUS_OK;

    names_default(all);
    memcpy(all->table, names->table, sizeof(all->table));
    for (size_t i = 0; status == STATUS_OK && i < names->naggregates; i++) {
        const struct aggregate_tables *own = &names->aggregates[i];

        status = names_aggregate(
            all, own->aggregate_type, own->events,
            own->snapshots[0] != '\0' ? own->snapshots : NULL, diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < names->nsagas; i++)
        status = names_saga(all, names->sagas[i].saga_type,
                            names->sagas[i].name, diag);
    if (status != STATUS_OK ||
        !columns_has(columns, names->table[TABLE_CONSUMERS],
                     "declaration_fingerprint"))
        return status;
    return migration_step_run(db, names, STEP_EXTEND, "saga_tables", NULL, 0,
                              take_saga_table, &(struct recorded){all, columns},
                              diag);
}
