#include "engine/core/batch_target.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define USUAL 40000

/* The size that batches reach on a server with these costs. */
static size_t converge(struct batch_target *t, size_t size, int64_t fixed_us,
                       int64_t each_us)
{
    for (int i = 0; i < 200; i++)
        size = batch_target_size(t, USUAL, size, size,
                                 fixed_us + (int64_t)size * each_us);
    return size;
}

static void only_a_slow_batch_of_one_raises_the_target(void **state)
{
    struct batch_target t = {0};

    (void)state;
    assert_int_equal(batch_target_size(&t, USUAL, 500, 500, 800000), 25);
    assert_int_equal(batch_target_size(&t, USUAL, 500, 1, 2000), 500);
    assert_int_equal(batch_target_size(&t, USUAL, 1, 1, 60000), 2);
    assert_int_equal(batch_target_size(&t, USUAL, 900, 900, 360000), 450);
    assert_int_equal(batch_target_size(&t, USUAL, 8, 1, 9000000), 2);
    assert_int_equal(batch_target_size(&t, USUAL, 2, 2, 18000000), 1);
}

static void batches_stay_large_on_a_slow_server(void **state)
{
    struct batch_target t = {0};

    (void)state;
    assert_in_range(converge(&t, 500, 1000, 100), 380, 390);
    assert_in_range(converge(&t, 390, 60000, 100), 1190, 1210);
}

static void a_batch_shrinks_only_if_that_makes_it_quicker(void **state)
{
    struct batch_target commit = {0}, handler = {0};
    size_t size = 1, messages = 0;

    (void)state;
    assert_in_range(converge(&commit, 1, 600000, 100), 5900, 6100);
    assert_int_equal(batch_target_size(&commit, USUAL, 500, 1, 2000), 500);
    assert_in_range(converge(&commit, 500, 1000, 100), 380, 390);
    for (int i = 0; i < 170; i++) {
        size = batch_target_size(&handler, USUAL, size, size,
                                 (int64_t)size * 600000);
        messages += size;
    }
    assert_int_equal(messages, 180);
}

static void the_target_falls_when_the_server_recovers(void **state)
{
    struct batch_target t = {.single_us = 100000};
    size_t size = batch_target_size(&t, USUAL, 100, 2, 4000);

    (void)state;
    assert_in_range(size, 101, 149);
    for (int i = 0; i < 20; i++)
        size = batch_target_size(&t, USUAL, 15, 2, 4000);
    assert_int_equal(size, 20);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_slow_batch_of_one_raises_the_target),
        cmocka_unit_test(batches_stay_large_on_a_slow_server),
        cmocka_unit_test(a_batch_shrinks_only_if_that_makes_it_quicker),
        cmocka_unit_test(the_target_falls_when_the_server_recovers),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
