#include "driver/net/http_client.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static void only_this_machine_is_loopback(void **state)
{
    static const char *const local[] = {"localhost",  "LocalHost", "127.0.0.1",
                                        "127.8.9.10", "[::1]",     NULL};
    static const char *const other[] = {"",
                                        "192.0.2.127",
                                        "127.0.0.1.example",
                                        "localhost.example",
                                        "[2001:db8::1]",
                                        NULL};

    (void)state;
    for (size_t i = 0; local[i] != NULL; i++)
        assert_true(http_client_is_loopback(local[i]));
    for (size_t i = 0; other[i] != NULL; i++)
        assert_false(http_client_is_loopback(other[i]));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_this_machine_is_loopback),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
