#include "engine/rows/code_note.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

static bool is_same(const char *before, const char *now)
{
    struct consumer_row a = {.has_fingerprint = true}, b = a;

    (void)snprintf(a.fingerprint, sizeof(a.fingerprint), "%s", before);
    (void)snprintf(b.fingerprint, sizeof(b.fingerprint), "%s", now);
    return code_note_is_same(&a, &b);
}

/* An activation can set the note after its own host has read the row. */
static void a_new_note_is_no_change(void **state)
{
    (void)state;
    assert_true(is_same("s,k,t,c", "s,k,t,c"));
    assert_true(is_same("s,k,t,c", "s,k,t,c;-,-,-,+7"));
    assert_true(is_same("s,k,t,c;s,k,u,d", "s,k,t,c;s,k,u,+7"));
    assert_true(is_same("s,k,t,c;-,-,-,+7", "s,k,t,c;-,-,-,+12"));
}

static void a_rebuild_is_a_change(void **state)
{
    (void)state;
    assert_false(is_same("s,k,t,c;-,-,-,+7", "s,k,t,c"));
    assert_false(is_same("s,k,t,c;s,k,u,+7", "s,k,t,c;s,k,u,-"));
    assert_false(is_same("s,k,t,c", "s,k,t,d;s,k,t,c"));
    assert_false(is_same("s,k,t,c", "s,k,t,d;s,k,t,+7"));
    assert_false(is_same("s,k,t,c", "s,k,t,c;s,k,t,+7"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_new_note_is_no_change),
        cmocka_unit_test(a_rebuild_is_a_change),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
