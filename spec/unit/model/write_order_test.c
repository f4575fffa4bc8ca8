/*
 * Write order: each call's writes keep their order, in the fewest runs.
 */
#include "model/sql/write_order.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

enum { LENGTH = 8 };

/* A history has R for a row, C for a command and a space between calls. */
struct merged {
    size_t run_of[LENGTH]; /* of each write, counted from 1 */
    char runs[LENGTH + 1];
    size_t count;
};

static void mark(struct merged *m, const char *history, char kind, size_t end)
{
    const size_t before = m->count;

    for (size_t i = 0, seen = 0; history[i] != '\0'; i++) {
        if (history[i] != kind || seen++ >= end || m->run_of[i] != 0)
            continue;
        m->runs[before] = kind;
        m->run_of[i] = m->count = before + 1;
    }
}

static void write_to(struct merged *m, const char *history,
                     struct write_order *order, struct write_point *written,
                     struct write_point end)
{
    while (written->rows < end.rows) {
        const struct write_point next = write_order_next(order, *written, end);

        assert_true((next.rows > written->rows) !=
                    (next.commands > written->commands));
        assert_in_range(next.rows, written->rows, end.rows);
        assert_in_range(next.commands, written->commands, end.commands);
        mark(m, history, 'R', next.rows);
        mark(m, history, 'C', next.commands);
        *written = next;
    }
    mark(m, history, 'C', end.commands);
    *written = end;
}

/* With `savepoint`, the earlier calls are written before the last one. */
static struct merged merge(const char *history, bool savepoint)
{
    struct write_point added = {0, 0}, earlier = {0, 0}, written = {0, 0};
    struct write_order order = {0};
    struct merged m = {.count = 0};

    for (const char *at = history; *at != '\0'; at++) {
        if (*at == ' ') {
            write_order_call_begin(&order);
            earlier = added;
            continue;
        }
        ++*(*at == 'R' ? &added.rows : &added.commands);
        write_order_add(&order, *at == 'R' ? WRITE_ROW : WRITE_COMMAND, added);
    }
    if (savepoint)
        write_to(&m, history, &order, &written, earlier);
    write_to(&m, history, &order, &written, added);
    write_order_free(&order);
    return m;
}

static void every_short_history_keeps_the_order_of_each_call(void **state)
{
    size_t histories = 1;

    (void)state;
    for (int i = 0; i < LENGTH; i++)
        histories *= 3;
    for (size_t number = 0; number < 2 * histories; number++) {
        char history[LENGTH + 1] = "";
        struct merged m;

        for (size_t i = 0, rest = number; i < LENGTH; i++, rest /= 3)
            history[i] = "RC "[rest % 3];
        m = merge(history, number >= histories);
        for (size_t i = 0; i < LENGTH; i++) {
            assert_true((m.run_of[i] == 0) == (history[i] == ' '));
            if (i > 0 && history[i] != ' ')
                assert_true(m.run_of[i - 1] <= m.run_of[i]);
        }
    }
}

static void calls_with_one_order_take_two_runs(void **state)
{
    (void)state;
    assert_string_equal(merge("CR CR CR", false).runs, "CR");
    assert_string_equal(merge("RC RC RC", false).runs, "RC");
    assert_string_equal(merge("R C CCRR", false).runs, "CR");
    assert_string_equal(merge("C R C R", false).runs, "RC");
    assert_string_equal(merge("CRC CRC", false).runs, "CRCRC");
}

static void an_undone_call_constrains_nothing(void **state)
{
    struct write_order order = {0};
    const struct write_point none = {0, 0}, end = {1, 1};

    (void)state;
    write_order_add(&order, WRITE_COMMAND, (struct write_point){0, 1});
    write_order_add(&order, WRITE_ROW, end);
    write_order_call_undo(&order);
    write_order_call_begin(&order);
    write_order_add(&order, WRITE_ROW, end);
    assert_int_equal(write_order_next(&order, none, end).rows, 1);
    write_order_free(&order);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_short_history_keeps_the_order_of_each_call),
        cmocka_unit_test(calls_with_one_order_take_two_runs),
        cmocka_unit_test(an_undone_call_constrains_nothing),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
