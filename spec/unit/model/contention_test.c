/* Contention: which streams and transactions a conflict slows down. */
#include "model/aggregate/contention.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { BUSY = 1, QUIET };

/* Runs a transaction on both streams. Returns whether BUSY was admitted. */
static bool use_both(struct contention *c, int64_t now, int64_t busy_end,
                     bool loses)
{
    contention_begin(c, now);
    c->lost = loses;
    assert_true(contention_admits(c, QUIET, 7));
    return contention_admits(c, BUSY, busy_end);
}

static void turns_last_while_the_shared_stream_is_used(void **state)
{
    struct contention c = {.lost = false};

    (void)state;
    assert_true(use_both(&c, 1, 0, true));
    assert_false(c.turn);
    for (int i = 1; i < 20; i++)
        assert_true(use_both(&c, 1, i, false) && c.turn && !c.cautious);
    for (int i = 0; i < 5; i++) {
        contention_begin(&c, 1);
        assert_true(contention_admits(&c, QUIET, 8 + i));
    }
    assert_false(c.turn);
    contention_free(&c);
}

static void an_outside_writer_slows_only_its_stream(void **state)
{
    struct contention c = {.lost = false};

    (void)state;
    assert_true(use_both(&c, 1, 0, true));
    assert_true(use_both(&c, 1, 1, true));
    assert_false(use_both(&c, 1, 2, false));
    assert_true(c.cautious);
    assert_false(use_both(&c, 1, 3, false));
    assert_false(c.cautious);
    contention_bypassed(&c, BUSY, true);
    assert_true(contention_admits(&c, BUSY, 4));
    assert_false(use_both(&c, 1, 5, false));
    assert_true(use_both(&c, 1 + CONTENTION_US, 6, false));
    assert_false(c.turn);
    contention_free(&c);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(turns_last_while_the_shared_stream_is_used),
        cmocka_unit_test(an_outside_writer_slows_only_its_stream),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
