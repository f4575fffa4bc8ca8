/*
 * Workers' reports of a database outage become one line per kind of error, with
 * the number of workers, and one line when it ends.
 */
#include "run/supervisor/outage.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define START INT64_C(1000000)
#define LATER (START + OUTAGE_GATHER_US)

static char line[OUTAGE_LINE_SIZE];

static void begin(struct outage *outage, enum status status, const char *why)
{
    outage_begin(outage, status, text_of(why), START);
}

static void one_line_has_the_number_of_workers(void **state)
{
    struct outage outage = {.now = 0};

    (void)state;
    begin(&outage, STATUS_LOST, "it is gone");
    begin(&outage, STATUS_LOST, "it went away");
    begin(&outage, STATUS_LOST, "it is gone");
    assert_false(outage_line(&outage, 4, LATER - 1, line));
    assert_true(outage_line(&outage, 4, LATER, line));
    assert_string_equal(line, "3 of 4 workers: it is gone; trying again");
    assert_false(outage_line(&outage, 4, LATER, line));
    begin(&outage, STATUS_LOST, "it is gone"); /* the line was already logged */
    assert_false(outage_line(&outage, 4, INT64_MAX, line));
    for (int i = 3; i >= 0; i--)
        assert_int_equal(outage_end(&outage), i == 0);
    outage_over(&outage, 4, line);
    assert_string_equal(line,
                        "the database is available again for all 4 workers");
}

static void each_kind_has_its_line(void **state)
{
    struct outage outage = {.now = 0};

    (void)state;
    begin(&outage, STATUS_UNAVAILABLE, "no entry");
    begin(&outage, STATUS_LOST, "it is gone");
    begin(&outage, STATUS_CONFLICT, "it is locked");
    assert_true(outage_line(&outage, 3, LATER, line));
    assert_string_equal(line, "1 of 3 workers: it is gone; trying again");
    assert_true(outage_line(&outage, 3, LATER, line));
    assert_string_equal(line, "1 of 3 workers: it is locked; trying again");
    assert_true(outage_line(&outage, 3, LATER, line));
    assert_string_equal(line, "1 of 3 workers: no entry; trying again");
    assert_false(outage_line(&outage, 3, LATER, line));
}

static void what_is_over_soon_is_told_all_the_same(void **state)
{
    struct outage outage = {.now = 0};

    (void)state;
    begin(&outage, STATUS_LOST, "it is gone");
    assert_true(outage_end(&outage));
    assert_true(outage_line(&outage, 2, INT64_MAX, line));
    assert_string_equal(line, "1 of 2 workers: it is gone; trying again");
    outage_over(&outage, 2, line);
    begin(&outage, STATUS_LOST, "gone again");
    assert_true(outage_line(&outage, 2, LATER, line));
    assert_string_equal(line, "1 of 2 workers: gone again; trying again");
}

static void a_host_of_one_worker_does_not_count(void **state)
{
    struct outage outage = {.now = 0};

    (void)state;
    begin(&outage, STATUS_LOST, "it is gone");
    assert_true(outage_line(&outage, 1, LATER, line));
    assert_string_equal(line, "it is gone; trying again");
    assert_true(outage_end(&outage));
    outage_over(&outage, 1, line);
    assert_string_equal(line, "the database is available again");
}

static void the_longest_reason_fits(void **state)
{
    struct outage outage = {.now = 0};
    char why[2 * DIAG_MESSAGE_SIZE];

    (void)state;
    memset(why, 'x', sizeof(why) - 1);
    why[sizeof(why) - 1] = '\0';
    begin(&outage, STATUS_LOST, why);
    assert_true(outage_line(&outage, 100000, LATER, line));
    assert_non_null(strstr(line, "; trying again"));
}

static void a_worker_that_fails_again_is_not_another_worker(void **state)
{
    struct outage outage = {.now = 0};

    (void)state;
    begin(&outage, STATUS_LOST, "it is gone");
    begin(&outage, STATUS_LOST, "it is gone");
    assert_false(outage_end(&outage));
    begin(&outage, STATUS_LOST, "it is gone");
    assert_true(outage_line(&outage, 2, LATER, line));
    assert_string_equal(line, "2 of 2 workers: it is gone; trying again");
    outage_over(&outage, 2, line);
    assert_non_null(strstr(line, "for all 2 workers"));
}

static void a_lasting_outage_logs_its_new_reason_once(void **state)
{
    const struct text refused = TEXT_LITERAL("wrong password");
    const int64_t lasting = START + OUTAGE_LASTING_US;
    struct outage outage = {.now = 0};

    (void)state;
    begin(&outage, STATUS_LOST, "it is gone");
    assert_true(outage_line(&outage, 1, LATER, line));
    outage_continue(&outage, refused, lasting - 1);
    outage_continue(&outage, TEXT_LITERAL("it is gone"), lasting);
    assert_false(outage_line(&outage, 1, INT64_MAX, line));
    outage_continue(&outage, refused, lasting);
    assert_true(outage_line(&outage, 1, lasting, line));
    assert_string_equal(line, "the outage continues: wrong password");
    outage_continue(&outage, refused, 1000 * lasting);
    assert_false(outage_line(&outage, 1, INT64_MAX, line));
}

static void a_reason_that_always_changes_does_not_flood(void **state)
{
    struct outage outage = {.now = 0};
    int lines = 0;

    (void)state;
    begin(&outage, STATUS_LOST, "it is gone");
    for (int64_t second = 1; second <= 3600; second++) {
        char why[32];

        (void)snprintf(why, sizeof(why), "port %d", (int)second);
        outage_continue(&outage, text_of(why), START + second * 1000000);
        lines += outage_line(&outage, 1, INT64_MAX, line);
    }
    assert_in_range(lines, 5, 15);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_line_has_the_number_of_workers),
        cmocka_unit_test(each_kind_has_its_line),
        cmocka_unit_test(what_is_over_soon_is_told_all_the_same),
        cmocka_unit_test(a_worker_that_fails_again_is_not_another_worker),
        cmocka_unit_test(a_host_of_one_worker_does_not_count),
        cmocka_unit_test(the_longest_reason_fits),
        cmocka_unit_test(a_lasting_outage_logs_its_new_reason_once),
        cmocka_unit_test(a_reason_that_always_changes_does_not_flood),
    };

    return cmocka_run_group_tests_name("outage", tests, NULL, NULL);
}
