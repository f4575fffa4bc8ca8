#include "schema/table_swap.h"

#include "db/shape.h"
#include "schema/generated_ddl.h"
#include "sql_statements.h"

static enum status read_lines(const struct table_swap *swap,
                              enum sql_statement statement, size_t nparams,
                              struct generated_ddl *lines, struct diag *diag)
{
    const struct db_value params[] = {db_string(swap->live),
                                      db_string(swap->incoming)};

    return generated_ddl_read(swap->db, catalog_sql(swap->catalog, statement),
                              params, nparams, lines, diag);
}

static enum status run_lines(const struct table_swap *swap,
                             enum sql_statement statement, size_t nparams,
                             struct diag *diag)
{
    const struct db_value params[] = {db_string(swap->live),
                                      db_string(swap->incoming),
                                      db_string(swap->retired)};
    enum status status = generated_ddl_run(
        swap->db, catalog_sql(swap->catalog, statement), params, nparams, diag);

    return status == STATUS_REFUSED
               ? diag_wrap(diag, "table %s cannot be replaced", swap->live)
               : status;
}

enum status table_swap_prepare(const struct table_swap *swap, struct diag *diag)
{
    struct generated_ddl lost = {.count = 0};
    enum status status = read_lines(swap, SQL_SWAP_OBSTACLES, 2, &lost, diag);

    if (status == STATUS_OK && lost.count > 0) {
        status = diag_set(diag, STATUS_REFUSED,
                          "table %s cannot be replaced; rebuild it in place, "
                          "or first drop",
                          swap->live);
        for (size_t i = 0; i < lost.count; i++)
            diag_append(diag, "%s %s", i > 0 ? ";" : "", lost.lines[i]);
    }
    arena_free(&lost.arena);
    return status == STATUS_OK ? run_lines(swap, SQL_SWAP_PREPARE, 2, diag)
                               : status;
}

enum status table_swap_try(const struct table_swap *swap, struct diag *diag)
{
    const struct table_swap there_and_back = {
        swap->db, swap->catalog, swap->incoming, swap->retired, swap->retired};
    enum status status;

    if ((db_abilities(swap->db) & DB_CAN_UNDO_DDL) == 0)
        return run_lines(&there_and_back, SQL_SWAP_TABLES, 3, diag);
    status = db_savepoint(swap->db, diag);
    if (status != STATUS_OK)
        return status;
    status = table_swap_run(swap, diag);
    /* Ignore a lock conflict, so that a long-running query does not delay the
     * start. The real swap repeats the checks. */
    return status == STATUS_OK || status == STATUS_CONFLICT
               ? db_rollback_to(swap->db, diag)
               : status;
}

enum status table_swap_run(const struct table_swap *swap, struct diag *diag)
{
    bool pending;
    enum status status = table_swap_exists(swap->db, swap->incoming, &pending,
                                           diag);

    if (status != STATUS_OK || !pending)
        return status;
    return run_lines(swap, SQL_SWAP_TABLES, 3, diag);
}

static bool is_listed(const char *list, const char *item)
{
    for (const char *at = list; (at = strstr(at, item)) != NULL; at++)
        if (at == list || at[-1] == ' ')
            return true;
    return false;
}

enum status table_swap_snapshots(const struct table_swap *swap,
                                 const char *among, struct buffer *out,
                                 struct diag *diag)
{
    struct generated_ddl held = {.count = 0};
    enum status status = db_savepoint(swap->db, diag);

    if (status != STATUS_OK)
        return status;
    status = read_lines(swap, SQL_SWAP_SNAPSHOTS, 0, &held, diag);
    for (size_t i = 0; status == STATUS_OK && i < held.count; i++)
        if (among == NULL || is_listed(among, held.lines[i]))
            buffer_printf(out, "%s%s", out->len > 0 ? ", " : "", held.lines[i]);
    arena_free(&held.arena);
    if (status != STATUS_PERMANENT)
        return status == STATUS_OK ? db_release(swap->db, diag) : status;
    diag->status = STATUS_REFUSED;
    status = db_rollback_to(swap->db, diag);
    return status == STATUS_OK ? STATUS_REFUSED : status;
}

enum status table_swap_exists(struct db *db, const char *table, bool *exists,
                              struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct db_shape shape;
    enum status status = db_describe_table(db, table, &arena, &shape, exists,
                                           diag);

    arena_free(&arena);
    return status;
}

enum status table_swap_drop(struct db *db, const char *table, struct diag *diag)
{
    struct buffer sql = BUFFER_EMPTY;
    enum status status;

    buffer_append_string(&sql, "DROP TABLE IF EXISTS ");
    db_print_name(db, table, &sql);
    status = db_script(db, buffer_text(&sql), DB_HOST, diag);
    buffer_free(&sql);
    return status;
}
