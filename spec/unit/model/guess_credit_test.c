/*
 * Guess credit: reads have at most five times the bytes that are used, and
 * handlers that use every row soon read whole batches.
 */
#include "model/effect/guess_credit.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>

#include <cmocka.h>

enum { UNITS = 500, MOST = 64, LARGE = 30000, SMALL = 200, FREE = 32 << 10 };

struct handler {
    size_t period, run;              /* it uses `run` units in each `period` */
    size_t used_bytes, unused_bytes; /* of a row */
};

struct cost {
    size_t reads, bytes, used;
};

static size_t bytes_of(const struct handler *h, size_t unit)
{
    return unit % h->period < h->run ? h->used_bytes : h->unused_bytes;
}

static void run_batch(struct guess_credit *credit, const struct handler *h,
                      struct cost *cost)
{
    static const struct message message = {.type = {"Placed", 6}};
    struct unit units[UNITS];
    struct guess_batch batch = {.units = units, .count = UNITS};
    size_t known = 0;

    for (size_t i = 0; i < UNITS; i++)
        units[i] = (struct unit){.message = &message};
    guess_credit_begin(credit);
    for (; batch.at < UNITS; batch.at++) {
        struct guess_account *account;
        size_t bytes = 0;

        if (batch.at % h->period >= h->run)
            continue;
        account = guess_credit_lookup(credit, &batch, "stock");
        cost->used += h->used_bytes;
        if (batch.at < known) {
            guess_credit_hit(account, h->used_bytes);
            continue;
        }
        known = batch.at + guess_credit_rows(account, MOST);
        known = known < UNITS ? known : UNITS;
        for (size_t i = batch.at; i < known; i++)
            bytes += bytes_of(h, i);
        guess_credit_read(account, h->used_bytes, bytes, known - batch.at);
        cost->bytes += bytes;
        cost->reads++;
    }
}

static struct cost run(struct handler h, int batches)
{
    struct guess_credit credit = {0};
    struct cost cost = {0, 0, 0};

    for (int i = 0; i < batches; i++)
        run_batch(&credit, &h, &cost);
    guess_credit_free(&credit);
    return cost;
}

static void no_pattern_reads_over_five_times_what_it_uses(void **state)
{
    (void)state;
    for (size_t period = 1; period <= 120; period++) {
        for (size_t length = 1; length <= period && length <= 12; length++) {
            struct cost cost = run(
                (struct handler){period, length, LARGE, LARGE}, 2);

            assert_in_range(cost.bytes, cost.used, 5 * cost.used + FREE);
        }
    }
}

static void large_unused_rows_cost_one_guess_more(void **state)
{
    const struct cost cost = run((struct handler){2, 1, SMALL, LARGE}, 20);

    (void)state;
    assert_in_range(cost.bytes, 0, 5 * cost.used + FREE + (size_t)MOST * LARGE);
}

static void rare_lookups_read_only_their_own_rows(void **state)
{
    const struct cost cost = run((struct handler){100, 1, LARGE, LARGE}, 1);

    (void)state;
    assert_int_equal(cost.bytes, cost.used);
}

static void a_start_takes_few_more_reads(void **state)
{
    const size_t whole = (UNITS + MOST - 1) / MOST;

    (void)state;
    assert_int_equal(run((struct handler){1, 1, SMALL, 0}, 3).reads,
                     3 * whole + 1);
    assert_int_equal(run((struct handler){1, 1, LARGE, 0}, 3).reads,
                     3 * whole + 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_pattern_reads_over_five_times_what_it_uses),
        cmocka_unit_test(large_unused_rows_cost_one_guess_more),
        cmocka_unit_test(rare_lookups_read_only_their_own_rows),
        cmocka_unit_test(a_start_takes_few_more_reads),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
