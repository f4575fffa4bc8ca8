#include "store/schema/table_swap.h"

#include "driver/db/shape.h"
#include "sql_statements.h"
#include "store/schema/generated_ddl.h"

static bool is_set(const struct table_swap *swap)
{
    return table_swap_suffix(swap->live) != NULL;
}

/* The statements for sets take suffixes. */
static struct db_value param(const char *name)
{
    const char *suffix = table_swap_suffix(name);

    return db_string(suffix != NULL ? suffix : name);
}

static const char *subject(const struct table_swap *swap)
{
    return is_set(swap) ? "the tables" : "table ";
}

static const char *shown(const struct table_swap *swap)
{
    return is_set(swap) ? "" : swap->live;
}

static enum status read_lines(const struct table_swap *swap,
                              enum sql_statement statement, size_t nparams,
                              struct generated_ddl *lines, struct diag *diag)
{
    const struct db_value params[] = {param(swap->live), param(swap->incoming)};

    return generated_ddl_read(swap->db, DB_BIND_N(statement, params, nparams),
                              lines, diag);
}

static enum status run_lines(const struct table_swap *swap,
                             enum sql_statement statement, size_t nparams,
                             struct diag *diag)
{
    const struct db_value params[] = {param(swap->live), param(swap->incoming),
                                      param(swap->retired)};
    enum status status = generated_ddl_run(
        swap->db, DB_BIND_N(statement, params, nparams), diag);

    return status == STATUS_REFUSED ? diag_wrap(diag, "%s%s cannot be replaced",
                                                subject(swap), shown(swap))
                                    : status;
}

enum status table_swap_check(const struct table_swap *swap, struct diag *diag)
{
    struct generated_ddl lost = {.count = 0};
    enum status status;

    if ((db_abilities(swap->db) & DB_SWAPS_NO_TABLES) != 0)
        return diag_set(diag, STATUS_REFUSED,
                        "this database cannot exchange two tables atomically; "
                        "rebuild the projection in place");
    status = read_lines(
        swap, is_set(swap) ? SQL_SWAP_SET_OBSTACLES : SQL_SWAP_OBSTACLES, 2,
        &lost, diag);
    if (status == STATUS_OK && lost.count > 0) {
        status = diag_set(diag, STATUS_REFUSED,
                          "%s%s cannot be replaced; rebuild %s in place, "
                          "or first drop",
                          subject(swap), shown(swap),
                          is_set(swap) ? "them" : "it");
        for (size_t i = 0; i < lost.count; i++)
            diag_append(diag, "%s %s", i > 0 ? ";" : "", lost.lines[i]);
    }
    arena_free(&lost.arena);
    return status;
}

enum status table_swap_prepare(const struct table_swap *swap, struct diag *diag)
{
    enum status status = table_swap_check(swap, diag);

    return status == STATUS_OK ? run_lines(swap,
                                           is_set(swap) ? SQL_SWAP_SET_PREPARE
                                                        : SQL_SWAP_PREPARE,
                                           2, diag)
                               : status;
}

enum status table_swap_try(const struct table_swap *swap, struct diag *diag)
{
    const struct table_swap there_and_back = {swap->db, swap->incoming,
                                              swap->retired, swap->retired};
    enum status status;

    if ((db_abilities(swap->db) & DB_CAN_UNDO_DDL) == 0)
        return run_lines(&there_and_back,
                         is_set(swap) ? SQL_SWAP_SET_TABLES : SQL_SWAP_TABLES,
                         3, diag);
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
    enum status status = table_swap_has(swap->db, swap->incoming, &pending,
                                        diag);

    if (status != STATUS_OK || !pending)
        return status;
    return run_lines(swap, is_set(swap) ? SQL_SWAP_SET_TABLES : SQL_SWAP_TABLES,
                     3, diag);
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

enum status table_swap_has(struct db *db, const char *table, bool *exists,
                           struct diag *diag)
{
    int64_t one;

    if (table_swap_suffix(table) == NULL)
        return table_swap_exists(db, table, exists, diag);
    return db_query_int64(db, SQL(SWAP_SET_HAS, param(table), db_null()), &one,
                          exists, diag);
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

enum status table_swap_discard(struct db *db, const char *table,
                               struct diag *diag)
{
    if (table_swap_suffix(table) == NULL)
        return table_swap_drop(db, table, diag);
    return generated_ddl_run(db, SQL(SWAP_SET_DROP, param(table)), diag);
}
