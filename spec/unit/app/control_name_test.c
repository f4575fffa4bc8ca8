/* `moontide reload` reaches a host of version 0.2.0 during an upgrade. */
#include "app/ipc/control_name.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

static void the_old_address_is_the_one_that_0_2_0_binds(void **state)
{
    struct buffer name = BUFFER_EMPTY;
    struct sockaddr_un address;

    (void)state;
    control_name_old("/srv/bank", 0, &name);
    (void)control_name_address(name.data, 0, &address);
    assert_string_equal(address.sun_path + 1,
                        "moontide/DVTJK1kfIWy6eS6YMFQsV4iD/0");
    buffer_free(&name);
}

static void the_search_includes_the_old_name_of_the_real_path(void **state)
{
    struct buffer name = BUFFER_EMPTY, names = BUFFER_EMPTY;

    (void)state;
    control_name_old("/", getuid(), &name);
    control_name_find("/.", &names);
    assert_non_null(memmem(names.data, names.len, name.data, name.len));
    buffer_free(&names);
    buffer_free(&name);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_old_address_is_the_one_that_0_2_0_binds),
        cmocka_unit_test(the_search_includes_the_old_name_of_the_real_path),
    };

    return cmocka_run_group_tests_name("control_name", tests, NULL, NULL);
}
