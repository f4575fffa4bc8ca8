/*
 * The adaptation of a query to SQLite ends on any input. If SQLite accepts a
 * statement, the walk understands it, and the adapted statement has the same
 * number of columns.
 */
#include "driver/db/sqlite/sqlite_exact.h"
#include "feature/query/query_walk.h"

#include <stdint.h>
#include <stdlib.h>
#include <strings.h>

#define COLUMNS 6

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void require(bool condition)
{
    if (!condition)
        abort();
}

static struct query_column *columns_of(void *arg, const char *name,
                                       size_t *count)
{
    *count = strcasecmp(name, "t") == 0 ? COLUMNS : 0;
    return arg;
}

/* The number of columns, or 0 if SQLite refuses the statement. */
static size_t prepare(sqlite3 *db, struct text sql)
{
    sqlite3_stmt *statement = NULL;
    const char *tail = NULL;
    size_t count = 0;

    if (sqlite3_prepare_v2(db, sql.data, (int)sql.len, &statement, &tail) ==
            SQLITE_OK &&
        tail == text_end(sql))
        count = (size_t)sqlite3_column_count(statement);
    sqlite3_finalize(statement);
    return count;
}

static int authorize(void *unused, int action, const char *table,
                     const char *column, const char *schema, const char *view)
{
    (void)unused, (void)column, (void)schema, (void)view;
    return action == SQLITE_SELECT || action == SQLITE_FUNCTION ||
                   action == SQLITE_RECURSIVE ||
                   (action == SQLITE_READ && strcmp(table, "t") == 0)
               ? SQLITE_OK
               : SQLITE_DENY;
}

static void check(sqlite3 *db, struct text sql, bool is_shared)
{
    static const struct declaration_field fields[] = {
        {.name = "v", .type = FIELD_DECIMAL, .scale = 2},
        {.name = "w", .type = FIELD_INTEGER},
        {.name = "x", .type = FIELD_DOUBLE}};
    static const size_t places[] = {0, 1, 2};
    const struct query_declaration query = {.places = places,
                                            .nplaces = 3,
                                            .args = fields,
                                            .nargs = 3,
                                            .fields = fields,
                                            .nfields = 3,
                                            .is_shared = is_shared};
    struct query_column columns[COLUMNS] = {
        {"a", NULL, QUERY_DECIMAL, QUERY_UNITS, 2, 0},
        {"b", NULL, QUERY_DECIMAL, QUERY_UNITS, 6, 0},
        {"c", NULL, QUERY_DECIMAL, QUERY_PARSED, 6, 0},
        {"d", NULL, QUERY_ANY, QUERY_TEXT, 0, 0},
        {"e", NULL, QUERY_DOUBLE, QUERY_NUMBER, 0, 0},
        {"n", NULL, QUERY_PLAIN, QUERY_NUMBER, 0, 0}};
    struct arena arena = ARENA_EMPTY;
    struct query_walk walk = {
        .editor.text = query_text_read("sqlite", sql, &arena),
        .query = &query,
        .table = columns_of,
        .table_arg = columns};
    const struct query_list result = query_walk(&walk);
    const struct db_sql adapted = query_text_write(&walk.editor.text);
    const size_t count = prepare(db, sql);

    /* A declaration allows only these starts, and only numbered parameters. */
    if (count > 0 &&
        query_text_is(&walk.editor.text, 0, "select with values") &&
        strpbrk(arena_string(&arena, sql), "$:@#") == NULL) {
        require(walk.stop == NULL && result.count == count);
        require(prepare(db, adapted.text) == count ||
                strstr(sqlite3_errmsg(db), "stack overflow") != NULL);
    }
    arena_free(&arena);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct text sql = {(const char *)data, size};
    sqlite3 *db;

    if (size == 0 || memchr(data, '\0', size) != NULL)
        return 0;
    require(sqlite3_open(":memory:", &db) == SQLITE_OK &&
            sqlite_exact_register(db) == SQLITE_OK &&
            sqlite3_exec(db, "CREATE TABLE t (a, b, c, d, e, n)", NULL, NULL,
                         NULL) == SQLITE_OK);
    sqlite3_set_authorizer(db, authorize, NULL);
    check(db, sql, true);
    check(db, sql, false);
    sqlite3_close(db);
    return 0;
}
