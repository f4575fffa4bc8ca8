#include "base/canonical.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define NINES                                                                  \
    "99999999999999999999999999999999999999999999999999999999999999999"

/* A NULL `expected` means that the text is refused. */
static void check(enum canonical_kind kind, const char *text,
                  const char *expected)
{
    char out[CANONICAL_SIZE], again[CANONICAL_SIZE];

    assert_int_equal(canonical_text(kind, text_of(text), out),
                     expected != NULL);
    if (expected == NULL)
        return;
    assert_string_equal(out, expected);
    assert_true(canonical_text(kind, text_of(out), again));
    assert_string_equal(again, expected);
}

static void an_instant_has_one_text(void **state)
{
    const char *nine = "2030-01-02T09:00:00.000000Z";

    (void)state;
    check(CANONICAL_TIMESTAMP, "2030-01-02T09:00:00.000Z", nine);
    check(CANONICAL_TIMESTAMP, "2030-01-02T09:00:00+00:00", nine);
    check(CANONICAL_TIMESTAMP, "2030-01-01 23:30:00-0930", nine);
    check(CANONICAL_TIMESTAMP, "2030-01-02t09:00:00.000000999z", nine);
    check(CANONICAL_TIMESTAMP, "2030-01-02T09:00:00", NULL);
    check(CANONICAL_TIMESTAMP, "2030-02-30T09:00:00Z", NULL);
}

static void a_time_of_day_has_no_trailing_zeros(void **state)
{
    (void)state;
    check(CANONICAL_TIME, "10:00:00", "10:00:00");
    check(CANONICAL_TIME, "10:00:00.000", "10:00:00");
    check(CANONICAL_TIME, "10:00:00.500", "10:00:00.5");
    check(CANONICAL_TIME, "23:59:59.999999999", "23:59:59.999999");
    check(CANONICAL_TIME, "24:00:00", NULL);
    check(CANONICAL_TIME, "10:00:00Z", NULL);
    check(CANONICAL_TIME, "10:00", NULL);
}

static void a_uuid_is_in_lower_case(void **state)
{
    (void)state;
    check(CANONICAL_UUID, "0190A6F1-7C3B-7abc-8DEF-0123456789AB",
          "0190a6f1-7c3b-7abc-8def-0123456789ab");
    check(CANONICAL_UUID, "0190a6f17c3b7abc8def0123456789ab", NULL);
}

static void a_decimal_has_no_needless_characters(void **state)
{
    const char *const refused[] = {"", "-", "1.", ".5", "1e3", "1 ", "--1"};

    (void)state;
    check(CANONICAL_DECIMAL, "+001.500", "1.5");
    check(CANONICAL_DECIMAL, "100.0", "100");
    check(CANONICAL_DECIMAL, "-0.00", "0");
    check(CANONICAL_DECIMAL, "-00.050", "-0.05");
    check(CANONICAL_DECIMAL, "-0." NINES "000", "-0." NINES);
    check(CANONICAL_DECIMAL, "0" NINES, NINES);
    check(CANONICAL_DECIMAL, NINES ".1", NULL);
    for (size_t i = 0; i < sizeof(refused) / sizeof(*refused); i++)
        check(CANONICAL_DECIMAL, refused[i], NULL);
}

static void a_column_s_decimal_has_its_scale(void **state)
{
    char out[CANONICAL_SIZE];

    (void)state;
    assert_true(canonical_decimal(text_of("+01.5"), 3, 2, out));
    assert_string_equal(out, "1.50");
    assert_true(canonical_decimal(text_of("-0.000"), 2, 2, out));
    assert_string_equal(out, "0.00");
    assert_true(canonical_decimal(text_of("-120.0"), 3, 0, out));
    assert_string_equal(out, "-120");
    assert_false(canonical_decimal(text_of("10"), 3, 2, out));
    assert_false(canonical_decimal(text_of("1.001"), 9, 2, out));
}

static void each_kind_has_a_word(void **state)
{
    (void)state;
    for (enum canonical_kind k = CANONICAL_NONE; k <= CANONICAL_DECIMAL; k++)
        assert_int_equal(canonical_kind_of(text_of(canonical_word(k))), k);
    assert_int_equal(canonical_kind_of(text_of("date")), CANONICAL_NONE);
    check(CANONICAL_NONE, "text", NULL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_instant_has_one_text),
        cmocka_unit_test(a_time_of_day_has_no_trailing_zeros),
        cmocka_unit_test(a_uuid_is_in_lower_case),
        cmocka_unit_test(a_decimal_has_no_needless_characters),
        cmocka_unit_test(a_column_s_decimal_has_its_scale),
        cmocka_unit_test(each_kind_has_a_word),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
