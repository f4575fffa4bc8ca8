#include "engine/rows/code_note.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

/* A note below 0 is not set. */
static struct consumer_row row_of(char code, char former, int64_t note)
{
    struct consumer_row row = {.fingerprint = {.part = {"s", "k", "t", {code}},
                                               .former = {{former}},
                                               .has_note = note >= 0,
                                               .note = note}};

    return row;
}

static bool is_same(struct consumer_row before, struct consumer_row now)
{
    return code_note_is_same(&before, &now);
}

/* An activation can set the note after its own host has read the row. */
static void a_new_note_is_no_change(void **state)
{
    (void)state;
    assert_true(is_same(row_of('c', 0, -1), row_of('c', 0, -1)));
    assert_true(is_same(row_of('c', 0, -1), row_of('c', 0, 7)));
    assert_true(is_same(row_of('c', 's', -1), row_of('c', 's', 7)));
    assert_true(is_same(row_of('c', 0, 7), row_of('c', 0, 12)));
}

static void a_rebuild_is_a_change(void **state)
{
    (void)state;
    assert_false(is_same(row_of('c', 0, 7), row_of('c', 0, -1)));
    assert_false(is_same(row_of('c', 's', 7), row_of('c', 's', -1)));
    assert_false(is_same(row_of('c', 0, -1), row_of('d', 's', -1)));
    assert_false(is_same(row_of('c', 0, -1), row_of('d', 's', 7)));
    assert_false(is_same(row_of('c', 0, -1), row_of('c', 's', 7)));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_new_note_is_no_change),
        cmocka_unit_test(a_rebuild_is_a_change),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
