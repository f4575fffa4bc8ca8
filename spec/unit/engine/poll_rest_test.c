/*
 * Poll rest: one slow poll must not delay deadlines for minutes.
 */
#include "engine/step/fire_schedule.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>

#include <cmocka.h>

static void a_slow_poll_delays_deadlines_by_five_seconds(void **state)
{
    const struct consumer_env env = {.clock = NULL};
    struct consumer c = {.env = &env};
    const int64_t before = consumer_time(&env);

    (void)state;
    fire_found_none(&c, before - 60 * CLOCK_SECOND, before);
    assert_in_range(c.fire.not_before - 5 * CLOCK_SECOND, before,
                    consumer_time(&env));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_slow_poll_delays_deadlines_by_five_seconds),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
