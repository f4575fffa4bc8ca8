/* The rewriter of a link's parameters leaves quoted text and names alone. */
#include "driver/db/link/link_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void expect(struct link_syntax syntax, const char *sql,
                   const char *wanted, size_t nparams)
{
    const struct db_value params[] = {db_integer(1), db_integer(2)};
    struct link_statement statement;
    struct diag diag;

    assert_int_equal(
        link_text_bind(text_of(sql), params, 2, syntax, &statement, &diag),
        STATUS_OK);
    assert_string_equal(statement.sql.data, wanted);
    assert_int_equal(statement.nparams, nparams);
    link_statement_free(&statement);
}

static void a_bracketed_name_may_contain_marks_and_quotes(void **state)
{
    const struct link_syntax syntax = {.brackets = true};

    (void)state;
    expect(syntax, "t.[why?1] > ?2", "t.[why?1] > ?", 1);
    expect(syntax, "t.[it's] > ?1", "t.[it's] > ?", 1);
    expect(syntax, "t.[a]]?1]]] > ?1", "t.[a]]?1]]] > ?", 1);
    expect(syntax, "'[' = ?1", "'[' = ?", 1);
}

static void other_databases_have_parameters_in_brackets(void **state)
{
    (void)state;
    expect((struct link_syntax){.numbered = true}, "ARRAY[?2, ?2, '?1']",
           "ARRAY[$1, $2, '?1']", 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_bracketed_name_may_contain_marks_and_quotes),
        cmocka_unit_test(other_databases_have_parameters_in_brackets),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
