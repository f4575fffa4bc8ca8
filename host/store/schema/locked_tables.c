#include "store/schema/locked_tables.h"

#include "base/clock.h"
#include "sql_statements.h"
#include "store/schema/fill.h"

struct search {
    struct db *db;
    struct arena *arena;
    struct locked_tables *found;
};

static bool has_statement(const struct search *s, enum sql_statement statement)
{
    return catalog_raw(db_dialect(s->db), statement).data != NULL;
}

static void add(const struct search *s, struct text table)
{
    struct locked_tables *found = s->found;

    found->names = arena_grow(s->arena, (void *)found->names, found->count,
                              sizeof(*found->names));
    found->holders = arena_grow(s->arena, (void *)found->holders, found->count,
                                sizeof(*found->holders));
    found->holders[found->count] = NULL;
    found->names[found->count++] = arena_string(s->arena, table);
}

/* The last column describes the holder of the table that was added last. */
static enum status take_holder(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    const struct search *s = arg;
    const size_t column = db_columns(row) - 1;

    (void)diag;
    if (!db_is_null(row, column))
        s->found->holders[s->found->count - 1] = arena_string(
            s->arena, db_get_text(row, column));
    return STATUS_OK;
}

static enum status take_table(void *arg, struct db_rows *row, struct diag *diag)
{
    add(arg, db_get_text(row, 0));
    return take_holder(arg, row, diag);
}

static void probe(struct search *s, struct text table)
{
    static const enum sql_statement ways[] = {SQL_LOCKED_TABLE_HOLDER,
                                              SQL_LOCKED_TABLE_HOLDER_PLUGIN};
    struct diag why = {.status = STATUS_OK};
    const enum status status = fill_execute_on(
        s->db, arena_string(s->arena, table), SQL_LOCKED_TABLE_PROBE, &why);

    /* FAILED is the end of the statement's own time limit. */
    if (status != STATUS_FAILED && !db_is_lock_timeout(&why))
        return;
    add(s, table);
    for (size_t i = 0; i < sizeof(ways) / sizeof(*ways); i++)
        if (s->found->holders[s->found->count - 1] == NULL &&
            has_statement(s, ways[i]))
            (void)!db_rows_each(s->db, DB_BIND(ways[i], db_text_value(table)),
                                take_holder, s, &why);
}

static bool is_repeated(const struct text *tables, size_t index)
{
    for (size_t i = 0; i < index; i++)
        if (text_equal(tables[i], tables[index]))
            return true;
    return false;
}

void locked_tables_find(struct db *db, const struct text *tables, size_t count,
                        int64_t until, struct arena *arena,
                        struct locked_tables *found)
{
    struct search s = {db, arena, found};
    struct diag ignored;

    if (has_statement(&s, SQL_LOCKED_TABLES))
        (void)!db_rows_each(db, SQL(LOCKED_TABLES, db_texts(tables, count)),
                            take_table, &s, &ignored);
    for (size_t i = 0; has_statement(&s, SQL_LOCKED_TABLE_PROBE) && i < count &&
                       clock_monotonic() < until;
         i++)
        if (!is_repeated(tables, i))
            probe(&s, tables[i]);
}
