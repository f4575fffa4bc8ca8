/*
 * End readings: a deadline waits for an end from after its due time, and not
 * for a much later one.
 */
#include "engine/core/end_readings.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static void a_trailing_mark_delays_each_deadline_once(void **state)
{
    enum { TRAIL = 1000 };
    struct end_readings readings = {.count = 0};

    (void)state;
    for (int64_t now = 1; now < 5000; now++) {
        end_readings_add(&readings, (struct end_reading){now, now},
                         now - TRAIL);
        for (int64_t due = now; due > 0 && due > now - TRAIL; due -= 37)
            assert_in_range(end_readings_find(&readings, due)->end, due,
                            due + TRAIL / 10);
        assert_null(end_readings_find(&readings, now + 1));
    }
}

static void a_current_mark_leaves_only_the_latest_reading(void **state)
{
    struct end_readings readings = {.count = 0};

    (void)state;
    end_readings_add(&readings, (struct end_reading){10, 5}, 3);
    end_readings_add(&readings, (struct end_reading){20, 8}, 8);
    assert_int_equal(end_readings_find(&readings, 0)->at, 20);
}

static void a_clock_that_goes_back_voids_the_later_times(void **state)
{
    struct end_readings readings = {.count = 0};

    (void)state;
    end_readings_add(&readings, (struct end_reading){100, 5}, 5);
    end_readings_add(&readings, (struct end_reading){20, 8}, 5);
    assert_null(end_readings_find(&readings, 50));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_trailing_mark_delays_each_deadline_once),
        cmocka_unit_test(a_current_mark_leaves_only_the_latest_reading),
        cmocka_unit_test(a_clock_that_goes_back_voids_the_later_times),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
