#include "consumer/apply/batch_target.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define USUAL 40000

static void only_a_slow_batch_of_one_raises_the_target(void **state)
{
    struct batch_target t = {0};

    (void)state;
    assert_int_equal(batch_target_next(&t, USUAL, 500, 900000), USUAL);
    assert_int_equal(batch_target_next(&t, USUAL, 1, 2000), USUAL);
    assert_int_equal(batch_target_next(&t, USUAL, 1, 60000), 180000);
    assert_int_equal(batch_target_next(&t, USUAL, 900, 170000), 180000);
    assert_int_equal(batch_target_next(&t, USUAL, 1, 9000000), 500000);
}

static void the_target_falls_when_the_server_recovers(void **state)
{
    struct batch_target t = {.single_us = 100000};
    int64_t target = batch_target_next(&t, USUAL, 10, 2000);

    (void)state;
    assert_in_range(target, 200000, 299999);
    for (int i = 0; i < 20; i++)
        target = batch_target_next(&t, USUAL, 10, 2000);
    assert_int_equal(target, USUAL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_slow_batch_of_one_raises_the_target),
        cmocka_unit_test(the_target_falls_when_the_server_recovers),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
