/*
 * Records the SQL statements that a process uses, for scripts/test --coverage.
 * The coverage build links these wrappers around the catalog. Each first use
 * adds the line "DIALECT NAME" to the file that SPEC_STATEMENTS names.
 */
#include "driver/db/sql_files.h"
#include "sql_statements.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#define DIALECTS_MAX 16

/* The linker's --wrap option dictates these names. */
__typeof__(catalog_open) __real_catalog_open, __wrap_catalog_open;
__typeof__(catalog_sql) __real_catalog_sql, __wrap_catalog_sql;
__typeof__(catalog_raw) __real_catalog_raw, __wrap_catalog_raw;

struct opened {
    const struct catalog *catalog;
    size_t dialect;
    struct opened *next;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct opened *opened; /* newest first, since addresses are reused */
static bool recorded[DIALECTS_MAX][SQL_COUNT];

static size_t dialect_index(const char *name)
{
    size_t i = 0;

    while (sql_dialects[i].name != NULL &&
           strcmp(sql_dialects[i].name, name) != 0)
        i++;
    return i;
}

static void record(size_t index, enum sql_statement statement)
{
    const struct sql_dialect *dialect = &sql_dialects[index];
    const char *path = getenv("SPEC_STATEMENTS");
    FILE *file;

    if (path == NULL || dialect->name == NULL || recorded[index][statement])
        return;
    file = fopen(path, "ae");
    if (file == NULL)
        return;
    recorded[index][statement] = true;
    fprintf(file, "%s %s\n", dialect->name,
            dialect->statements[statement].name);
    fclose(file);
}

enum status __wrap_catalog_open(const char *dialect,
                                const struct catalog_name *names,
                                struct catalog **catalog, struct diag *diag)
{
    enum status status = __real_catalog_open(dialect, names, catalog, diag);
    struct opened *entry = malloc(sizeof(*entry));

    if (entry == NULL)
        abort();
    pthread_mutex_lock(&lock);
    *entry = (struct opened){*catalog, dialect_index(dialect), opened};
    opened = entry;
    pthread_mutex_unlock(&lock);
    return status;
}

const struct db_sql *__wrap_catalog_sql(const struct catalog *catalog,
                                        enum sql_statement statement)
{
    const struct opened *entry;

    pthread_mutex_lock(&lock);
    for (entry = opened; entry->catalog != catalog;)
        entry = entry->next;
    record(entry->dialect, statement);
    pthread_mutex_unlock(&lock);
    return __real_catalog_sql(catalog, statement);
}

struct text __wrap_catalog_raw(const char *dialect,
                               enum sql_statement statement)
{
    pthread_mutex_lock(&lock);
    record(dialect_index(dialect), statement);
    pthread_mutex_unlock(&lock);
    return __real_catalog_raw(dialect, statement);
}
