/* The default names of the host's tables. */
#include "db_support.h"

#include "store/schema/names.h"

#define FIRST_PREFIXED (TABLE_SCHEMA_VERSION + 1)

/* A plain name could collide with an application's table, and a longer name
 * could make a valid schema.prefix too long. */
static void new_tables_keep_version_1_configurations_valid(void **state)
{
    struct names names;

    (void)state;
    names_default(&names);
    assert_int_equal(FIRST_PREFIXED, 25);
    for (int id = FIRST_PREFIXED; id < TABLE_FIRST_RETIRED; id++) {
        assert_memory_equal(names.table[id], "MOONTIDE_", strlen("MOONTIDE_"));
        assert_true(strlen(names.table[id]) <=
                    strlen(names.table[TABLE_UNDELIVERED]));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(new_tables_keep_version_1_configurations_valid),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
