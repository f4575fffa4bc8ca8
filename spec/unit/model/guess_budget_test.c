/*
 * Guess budget: handlers with statements read few rows in vain, and the others
 * still read a batch at once.
 */
#include "model/effect/guess_budget.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>

#include <cmocka.h>

enum { UNITS = 200, LINES = 6, ROWS = UNITS * LINES, NEVER = ROWS + 1 };

struct cost {
    size_t reads, rows;
};

/* Each unit asks for LINES rows. A statement follows each `every` rows. */
static struct cost run_batch(struct guess_budget *budget, size_t every)
{
    struct cost cost = {0, 0};
    size_t known = 0;

    guess_budget_begin(budget);
    for (size_t row = 0; row < ROWS; row++) {
        const size_t unit = row / LINES;

        if (row < known) {
            guess_budget_hit(budget, unit);
        } else {
            size_t units = guess_budget_miss(budget, unit);

            units = units < UNITS - unit ? units : UNITS - unit;
            known = units > 0 ? (unit + units) * LINES : 0;
            cost.rows += units > 0 ? units * LINES : 1;
            cost.reads++;
        }
        if ((row + 1) % every == 0) {
            guess_budget_drop(budget);
            known = 0;
        }
    }
    guess_budget_finish(budget);
    guess_budget_drop(budget);
    return cost;
}

static void regular_statements_waste_only_the_first_guess(void **state)
{
    static const size_t gaps[] = {1, 6, 12, 120};

    (void)state;
    for (size_t i = 0; i < sizeof(gaps) / sizeof(*gaps); i++) {
        struct guess_budget budget = {0};
        struct cost cost;

        assert_in_range(run_batch(&budget, gaps[i]).rows, ROWS, ROWS + ROWS);
        cost = run_batch(&budget, gaps[i]);
        assert_int_equal(cost.rows, ROWS);
        assert_int_equal(cost.reads, ROWS / gaps[i]);
    }
}

static void a_batch_without_statements_is_read_at_once(void **state)
{
    struct guess_budget budget = {0};

    (void)state;
    assert_int_equal(run_batch(&budget, NEVER).reads, 1);
    assert_int_equal(run_batch(&budget, 1).reads, ROWS);
    assert_in_range(run_batch(&budget, NEVER).reads, 2, 6);
    assert_int_equal(run_batch(&budget, NEVER).reads, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(regular_statements_waste_only_the_first_guess),
        cmocka_unit_test(a_batch_without_statements_is_read_at_once),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
