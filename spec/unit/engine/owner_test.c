#include "engine/rows/owner.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define VERSION    "0123456789abcdef01234567"
#define OTHER_CODE "0123456789abffffffffffff"

static const struct form {
    const char *stored;
    enum owner_role role;
    bool is_acting, allows, allows_other_code;
} forms[] = {
    {"", OWNER_NONE, false, true, true},
    {"*", OWNER_ANY, false, true, true},
    {"0123456789ab", OWNER_DEPLOYED, false, true, true},
    {VERSION, OWNER_DEPLOYED, false, true, false},
    {"01234?6789abcdef01234567", OWNER_DEPLOYED, true, true, false},
    {"0123456789ab!", OWNER_HELD, false, false, false},
    {"01234?6789ab!", OWNER_HELD, true, false, false},
    {"0123456789abcdef0123456~", OWNER_RETIRED, false, false, false},
    {"01234?6789abcdef0123456~", OWNER_RETIRED, true, false, false},
    {"~", OWNER_RETIRED, false, false, false},
};

static void each_stored_form_keeps_its_meaning_and_its_text(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof(forms) / sizeof(*forms); i++) {
        const struct form *form = &forms[i];
        char stored[DIGEST_LEN + 1];
        struct owner owner;

        owner_decode(text_of(form->stored), &owner);
        assert_int_equal(owner.role, form->role);
        assert_int_equal(owner.is_acting, form->is_acting);
        assert_int_equal(owner_allows(&owner, VERSION), form->allows);
        assert_int_equal(owner_allows(&owner, OTHER_CODE),
                         form->allows_other_code);
        assert_int_equal(owner_is(&owner, VERSION),
                         strcmp(form->stored, VERSION) == 0);
        assert_true(owner_matches(&owner, VERSION));
        owner_encode(&owner, stored);
        assert_string_equal(stored, form->stored);
    }
}

static void a_new_role_is_stored_as_earlier_releases_stored_it(void **state)
{
    struct owner owner = owner_deployed("", VERSION);
    char stored[DIGEST_LEN + 1];

    (void)state;
    owner.role = OWNER_RETIRED;
    owner_encode(&owner, stored);
    assert_string_equal(stored, "0123456789abcdef0123456~");
    owner.role = OWNER_HELD;
    owner.is_acting = true;
    owner_encode(&owner, stored);
    assert_string_equal(stored, "01234?6789ab!");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_stored_form_keeps_its_meaning_and_its_text),
        cmocka_unit_test(a_new_role_is_stored_as_earlier_releases_stored_it),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
