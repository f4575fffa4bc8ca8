/* model/sql/sql_redirect.c: which names change, and which SQL is refused. */
#include "model/sql/sql_redirect.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#define DDL                                                                    \
    "CREATE TABLE IF NOT EXISTS t (a INT); create table \"U\" (a INT);"        \
    "CREATE TABLE duplicate (a INT)"

/* In `marked`, each ~ is a place where the suffix belongs. With a `refusal`,
 * the SQL must fail with that text. */
static void check(const char *dialect, const char *marked, const char *refusal)
{
    struct buffer sql = BUFFER_EMPTY, out = BUFFER_EMPTY;
    struct sql_redirect r;
    struct diag diag = {.message = ""};
    enum status status;

    for (const char *c = marked; *c != '\0'; c++)
        if (*c != '~')
            buffer_append_char(&sql, *c);
    sql_redirect_init(&r, dialect, TEXT_LITERAL(DDL), "~");
    sql_redirect_forbid(&r, TEXT_LITERAL("V"), false);
    sql_redirect_forbid(&r, TEXT_LITERAL("f"), true);
    status = strncmp(marked, "CREATE", 6) == 0
                 ? sql_redirect_ddl(&r, buffer_text(&sql), &out, &diag)
                 : sql_redirect_statement(&r, buffer_text(&sql), &out, &diag);
    if (refusal == NULL)
        assert_string_equal(status == STATUS_OK ? out.data : diag.message,
                            marked);
    else if (status != STATUS_INVALID || strstr(diag.message, refusal) == NULL)
        fail_msg("%s gives '%s'", marked, diag.message);
    sql_redirect_free(&r);
    buffer_free(&sql);
    buffer_free(&out);
}

static void only_names_of_tables_change(void **state)
{
    static const char *const cases[][2] = {
        {"sqlite",
         "SELECT t, 't', x.t AS u FROM x, [T~] /* t */ JOIN u~ USING (t)"},
        {"sqlite",
         "INSERT OR REPLACE INTO t~ (t) SELECT replace(t, 1, 2) FROM \"u~\""},
        {"sqlite",
         "UPDATE OR IGNORE t~ INDEXED BY i~ SET a = t~.a, t = 1 FROM x, u~"},
        {"sqlite",
         "WITH t~ AS (SELECT 1), u~ AS (SELECT 2) SELECT * FROM t~, u~"},
        {"sqlite",
         "WITH x AS (SELECT 1), t~ (a) AS (SELECT 2) SELECT * FROM t~"},
        {"sqlite", "SELECT t~.a FROM (SELECT 1) AS t~, (u~ JOIN y ON 1), "
                   "(SELECT t FROM t~) z, u~"},
        {"sqlite", "SELECT 1 WHERE 2 IN t~ OR 3 IN (t, u) ORDER BY t, u"},
        {"sqlite", "CREATE UNIQUE INDEX IF NOT EXISTS i~ ON t~ (t);\n"},
        {"postgres", "SELECT extract(day FROM t), a IS DISTINCT FROM t FROM "
                     "ONLY t~ FOR UPDATE OF t~"},
        {"postgres", "WITH d AS (DELETE FROM t~ USING x, u~ RETURNING t) "
                     "INSERT INTO u~ TABLE t~"},
        {"postgres", "INSERT INTO t~ VALUES ($1) ON CONFLICT ON CONSTRAINT c~ "
                     "DO UPDATE SET t = t~.t"},
        {"postgres", "MERGE INTO t~ USING x ON t~.a = 1 WHEN MATCHED THEN "
                     "UPDATE SET a = 1, t = 2"},
        {"postgres", "SELECT * FROM x JOIN y ON CASE WHEN a THEN b END, t~"},
        {"postgres", "CREATE TABLE u~ (t INT CONSTRAINT c~ REFERENCES t~ (a) "
                     "ON DELETE CASCADE);\n"},
        {"mysql",
         "INSERT IGNORE `t~` SET t = 1 ON DUPLICATE KEY UPDATE t = 2, u = 3"},
        {"mysql", "DELETE a FROM t~ a JOIN u~ b ON a.t = b.t"},
        {"mysql", "INSERT INTO t~ VALUES (TRUNCATE(?, 2), t)"},
        {"mysql", "DELETE QUICK IGNORE FROM t~"},
        {"mysql", "SELECT 1 FROM x USE INDEX FOR ORDER BY (i), t~"},
        {"mysql", "INSERT INTO t~ SELECT 1 FROM u~ ON DUPLICATE KEY UPDATE a = "
                  "1, t = 2"},
        {"mysql", "CREATE TABLE t~ (a INT, KEY (a) USING BTREE, u INT);\n"},
        {"sqlite", "INSERT INTO duplicate~ SELECT 1 FROM x AS conflict, t~"},
        {"sqlite", "SELECT 1 FROM x JOIN y ON duplicate = window, t~"},
        {"postgres", "SELECT t~.a FROM unnest($1) WITH ORDINALITY t~ (a), u~"},
        {"postgres",
         "SELECT 1 FROM x JOIN y ON a::time with time zone = set, t~"},
        {"postgres", "SELECT 1 FROM x JOIN y ON a && ARRAY['a', 'b', t], u~"},
        {"postgres", "DELETE FROM t~ USING (u~ a JOIN x USING (t))"},
        {"postgres", "SELECT NULL::t~, CAST(NULL AS u~), 1 AS t"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++)
        check(cases[i][0], cases[i][1], NULL);
}

static void sql_that_could_reach_live_data_is_refused(void **state)
{
    static const char *const cases[][3] = {
        {"sqlite", "INSERT INTO x SELECT * FROM t", "could write x"},
        {"sqlite", "WITH a AS (SELECT 1) UPDATE x SET a = 1", "could write x"},
        {"sqlite", "; SELECT 1; DELETE FROM x", "must be one statement"},
        {"sqlite", "DELETE FROM 't'", "by the string"},
        {"sqlite", "SELECT * FROM main.t", "names main.t"},
        {"sqlite", "SELECT * FROM t, main.v", "the view or sequence v"},
        {"sqlite", "SELECT 1 IN v", "the view or sequence v"},
        {"sqlite", "SELECT 1 IN main.t", "names main.t"},
        {"sqlite", "INSERT INTO fail VALUES (1)", "could write fail"},
        {"postgres", "DELETE FROM conflict", "could write conflict"},
        {"postgres", "SELECT public.t.a FROM t", "names public.t"},
        {"postgres", "SELECT NULL::public.t", "names public.t"},
        {"mysql", "UPDATE quick SET a = 1", "could write quick"},
        {"mysql", "DELETE FROM 2024_x", "in place of a table name"},
        {"sqlite", "CREATE TRIGGER g AFTER INSERT ON t BEGIN SELECT 1; END",
         "CREATE TRIGGER"},
        {"postgres", "WITH d AS (DELETE FROM x RETURNING a) SELECT 1",
         "could write x"},
        {"postgres", "SELECT * INTO x FROM t", "could write x"},
        {"postgres", "TRUNCATE t, x", "could write x"},
        {"postgres", "SELECT public.f(1)", "the function f"},
        {"postgres", "SELECT * FROM f(1)", "the function f"},
        {"postgres", "CALL p()", "CALL p"},
        {"postgres", "CREATE TABLE public.w (a INT)", "could write public.w"},
        {"postgres", "CREATE TABLE t (a INT REFERENCES x)", "refers to x"},
        {"postgres", "CREATE TABLE t () INHERITS (x)", "part of another"},
        {"mysql", "UPDATE t JOIN x ON t.a = x.a SET x.a = 1", "could write x"},
        {"mysql", "UPDATE (t, x) SET x.a = 1", "could write x"},
        {"mysql", "DELETE a FROM t, x AS a", "could write x"},
        {"mysql", "DELETE FROM t USING x AS t", "as an alias of x"},
        {"mysql", "REPLACE x VALUES (1)", "could write x"},
        {"mysql", "SELECT NEXT VALUE FOR s", "sequence"},
        {"mysql", "UPDATE t /*!, x */ SET b = 1", "executable comment"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++)
        check(cases[i][0], cases[i][1], cases[i][2]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_names_of_tables_change),
        cmocka_unit_test(sql_that_could_reach_live_data_is_refused),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
