/* The base64 text that a bytes field accepts. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "model/field_value.h"

/* `bytes` is NULL if the text must be rejected. */
static void check(const char *text, const char *bytes)
{
    const struct declaration_field field = {.type = FIELD_BYTES};
    struct arena arena = ARENA_EMPTY;
    struct db_value value;
    const char *wants;

    if (field_value_from_text(&field, text_of(text), &arena, &value, &wants) !=
        (bytes != NULL))
        fail_msg("wrong verdict for \"%s\"", text);
    if (bytes != NULL)
        assert_true(text_equal(value.as.text, text_of(bytes)));
    arena_free(&arena);
}

static void padded_text_is_decoded_whatever_its_unused_bits(void **state)
{
    (void)state;
    check("", "");
    check("dGVh", "tea");
    check("dGlkZQ==", "tide");
    check("dGlkZf==", "tide");
    check("dGU=", "te");
    check("dGX=", "te");
    check("+/+/", "\xfb\xff\xbf");
}

static void other_text_is_rejected(void **state)
{
    static const char *const texts[] = {
        "dGU",   "d===",     "====", "dG=h",      "dGU=dGVh",
        "dGV\n", " GVhdGVh", "-_-_", "dG\xc3\xa9"};

    (void)state;
    for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++)
        check(texts[i], NULL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(padded_text_is_decoded_whatever_its_unused_bits),
        cmocka_unit_test(other_text_is_rejected),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
