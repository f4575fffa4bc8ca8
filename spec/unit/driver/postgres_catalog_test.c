/* Prepares every statement on PostgreSQL. db_catalog_test.c does the same on
 * SQLite, and mysql_append_test.c on MariaDB. */
/* Tags: #wide */
#include "db_support.h"

#include "driver/db/postgres/postgres.h"
#include "sql_statements.h"
#include "store/schema/schema.h"

#include <libpq-fe.h>

#define PARAMS_MAX 32
#define TEXT_OID   25

static bool prepares(PGconn *connection, struct text sql)
{
    struct buffer text = BUFFER_EMPTY;
    Oid types[PARAMS_MAX];
    PGresult *result;
    bool prepared;

    /* The server infers the type of each parameter that the text uses. */
    postgres_guard_number(sql, &text);
    for (int i = 0; i < PARAMS_MAX; i++)
        types[i] = TEXT_OID;
    for (char *at = text.data; (at = strchr(at, '$')) != NULL; at++) {
        long number = strtol(at + 1, NULL, 10);

        if (number >= 1 && number <= PARAMS_MAX)
            types[number - 1] = 0;
    }
    result = PQprepare(connection, "", text.data, PARAMS_MAX, types);
    prepared = PQresultStatus(result) == PGRES_COMMAND_OK;
    PQclear(result);
    buffer_free(&text);
    return prepared;
}

static void every_statement_fits_the_tables(void **state)
{
    struct fixture *f = *state;
    struct names names;
    struct schema_options options = {
        .names = &names, .partitions = 4, .create = true};
    struct catalog *catalog;
    PGconn *connection = PQconnectdb(f->url);

    names_default(&names);
    ok(f, schema_prepare(f->db, &options, &f->diag));
    ok(f, catalog_open("postgres", names.fill, &catalog, &f->diag));
    assert_false(prepares(connection, text_of("SELECT typo FROM OUTBOX")));
    for (int i = 0; i < SQL_COUNT; i++) {
        struct text sql;

        if (catalog_raw("postgres", (enum sql_statement)i).data == NULL)
            continue;
        sql = catalog_sql(catalog, (enum sql_statement)i)->text;
        if (!prepares(connection, sql))
            fail_msg("%s in: %.*s", PQerrorMessage(connection), TEXT_ARGS(sql));
    }
    catalog_close(catalog);
    PQfinish(connection);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        on_postgres(every_statement_fits_the_tables),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
