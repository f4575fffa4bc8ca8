#include "store/input/json_id.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static void expect(const char *const cases[][2], size_t count)
{
    struct buffer out = BUFFER_EMPTY;

    for (size_t i = 0; i < count; i++)
        assert_string_equal(
            json_id(json_first(text_of(cases[i][0])), &out).data, cases[i][1]);
    buffer_free(&out);
}

static void each_spelling_of_a_whole_number_gives_its_digits(void **state)
{
    static const char *const cases[][2] = {
        {"42", "42"},
        {"42.0", "42"},
        {"4.2e1", "42"},
        {"4200E-2", "42"},
        {"0.042e+3", "42"},
        {"-4.20e2", "-420"},
        {"0.0", "0"},
        {"0e999999", "0"},
        {"1e20", "100000000000000000000"},
        {"9007199254740993.0", "9007199254740993"},
    };

    (void)state;
    expect(cases, sizeof(cases) / sizeof(*cases));
}

static void a_fraction_loses_its_exponent_and_needless_zeros(void **state)
{
    static const char *const cases[][2] = {
        {"1.50", "1.5"}, {"42e-1", "4.2"},   {"-0.5", "-0.5"},
        {"-0", "0"},     {"1e-4", "0.0001"}, {"10.010", "10.01"},
    };

    (void)state;
    expect(cases, sizeof(cases) / sizeof(*cases));
}

static void extreme_numbers_stay_as_written(void **state)
{
    static const char *const cases[][2] = {
        {"1e-5", "1e-5"},
        {"42.00000000000000000001", "42.00000000000000000001"},
        {"1e21", "1e21"},
        {"1e-99999999999999999999", "1e-99999999999999999999"},
    };

    (void)state;
    expect(cases, sizeof(cases) / sizeof(*cases));
}

static void a_string_is_only_decoded_and_other_values_are_empty(void **state)
{
    static const char *const cases[][2] = {
        {"\"4.2e1\"", "4.2e1"},
        {"\"a\\/\\u0062\"", "a/b"},
        {"true", ""},
        {"[1]", ""},
    };

    (void)state;
    expect(cases, sizeof(cases) / sizeof(*cases));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_spelling_of_a_whole_number_gives_its_digits),
        cmocka_unit_test(a_fraction_loses_its_exponent_and_needless_zeros),
        cmocka_unit_test(extreme_numbers_stay_as_written),
        cmocka_unit_test(a_string_is_only_decoded_and_other_values_are_empty),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
