/*
 * The tables of users' SQL are found by the rules of its dialect.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/buffer.h"
#include "script/value/sql_names.h"

static void assert_created(const char *dialect, const char *sql, bool qualified,
                           const char *wanted)
{
    struct arena arena = ARENA_EMPTY;
    struct buffer found = BUFFER_EMPTY;
    size_t count;
    const char **tables = sql_names_created(text_of(sql), dialect, qualified,
                                            &arena, &count);

    for (size_t i = 0; i < count; i++)
        buffer_printf(&found, "%s;", tables[i]);
    assert_string_equal(count > 0 ? found.data : "", wanted);
    buffer_free(&found);
    arena_free(&arena);
}

static void no_comment_or_string_hides_or_invents_a_table(void **state)
{
    static const char *const cases[][2] = {
        {"mysql", "# it's\nCREATE TABLE a (n INT)"},
        {"mysql8", "# CREATE TABLE b\nCREATE TABLE `a` (n INT)"},
        {"mysql", "SELECT 1--1; CREATE TABLE /*!1 IF NOT EXISTS */ a (n INT)"},
        {"postgres", "/* /* */ it's */ CREATE UNLOGGED TABLE a (n INT)"},
        {"postgres", "SELECT E'it\\'s', 1 # 2; CREATE TABLE \"a\" (n INT)"},
        {"postgres", "SELECT $x$it's$x$; CREATE TABLE a (n INT)"},
        {"postgres", "CREATE FUNCTION f() AS $$ CREATE TABLE a (n INT) $$"},
        {"sqlite", "CREATE TEMP TABLE [it's] (n); CREATE TABLE [a] (n)"},
        {"sqlite", "CREATE TABLE IF NOT EXISTS 'a' (n)"},
        {"h2", "SELECT 'CREATE TABLE b'; CREATE TABLE `a` (n INT)"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++)
        assert_created(cases[i][0], cases[i][1], false, "a;");
}

static void tables_with_a_schema_are_listed_separately(void **state)
{
    const char *sql =
        "CREATE TABLE s.a (); CREATE TABLE b (); CREATE TABLE \"s\" . c ()";

    (void)state;
    assert_created("postgres", sql, false, "b;");
    assert_created("postgres", sql, true, "s.a;\"s\" . c;");
}

static bool reads(const char *dialect, const char *sql)
{
    return sql_names_reads(text_of(sql), dialect, "a");
}

static void brackets_quote_a_name_only_on_sqlite(void **state)
{
    (void)state;
    assert_true(reads("postgres", "SELECT ARRAY[(SELECT n FROM a)]"));
    assert_true(reads("postgres", "SELECT 1 FROM b JOIN c ON x[1] = 1, a"));
    assert_false(
        reads("postgres", "SELECT 1 FROM b JOIN c ON x = ARRAY[n, a]"));
    assert_true(reads("sqlite", "SELECT 1 FROM [a]"));
    assert_false(reads("sqlite", "SELECT 1 AS [(SELECT n FROM a)]"));
}

static void a_dollar_quote_mentions_a_table_without_reading_it(void **state)
{
    const char *sql = "SELECT $f$ EXECUTE $$SELECT n FROM a$$ $f$";

    (void)state;
    assert_true(sql_names_has(text_of(sql), "postgres", "a"));
    assert_false(reads("postgres", sql));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_comment_or_string_hides_or_invents_a_table),
        cmocka_unit_test(tables_with_a_schema_are_listed_separately),
        cmocka_unit_test(brackets_quote_a_name_only_on_sqlite),
        cmocka_unit_test(a_dollar_quote_mentions_a_table_without_reading_it),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
