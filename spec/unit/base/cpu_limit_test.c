#include "base/cpu_limit.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

/* `files` is a shell command that fills the mounts folder. */
static long quota(const char *membership, const char *files)
{
    char folder[] = P_tmpdir "/moontide-cgroup-XXXXXX", command[512], path[64];
    long result;

    assert_non_null(mkdtemp(folder));
    (void)snprintf(command, sizeof(command),
                   "cd %s && mkdir -p a/b cpu/a && printf '%s' >self && %s",
                   folder, membership, files);
    assert_int_equal(system(command), 0);
    (void)snprintf(path, sizeof(path), "%s/self", folder);
    result = cpu_limit_quota(path, folder);
    (void)snprintf(command, sizeof(command), "rm -r %s", folder);
    assert_int_equal(system(command), 0);
    return result;
}

static void rounds_up_the_lowest_quota_of_all_ancestors(void **state)
{
    (void)state;
    assert_int_equal(quota("0::/\\n", "echo 50000 100000 >cpu.max"), 1);
    assert_int_equal(quota("0::/a/b\\n", "echo max 100000 >a/b/cpu.max; "
                                         "echo 250000 100000 >a/cpu.max; "
                                         "echo 800000 100000 >cpu.max"),
                     3);
}

static void reads_version_1_where_only_the_own_group_is_mounted(void **state)
{
    static const char files[] = "echo 200000 >cpu/cpu.cfs_quota_us; "
                                "echo 100000 >cpu/cpu.cfs_period_us";

    (void)state;
    assert_int_equal(quota("3:cpu,cpuacct:/docker/1\\n0::/\\n", files), 2);
    assert_int_equal(quota("3:cpuset:/\\n2:cpuacct:/\\n", files), LONG_MAX);
}

static void has_no_quota_without_a_valid_limit(void **state)
{
    (void)state;
    assert_int_equal(quota("1:cpu:/a\\n", "echo -1 >cpu/a/cpu.cfs_quota_us; "
                                          "echo 1 >cpu/a/cpu.cfs_period_us"),
                     LONG_MAX);
    assert_int_equal(quota("junk\\n0::\\n:\\n", "echo 5 0 >cpu.max"), LONG_MAX);
    assert_int_equal(cpu_limit_quota("/absent", "/absent"), LONG_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rounds_up_the_lowest_quota_of_all_ancestors),
        cmocka_unit_test(reads_version_1_where_only_the_own_group_is_mounted),
        cmocka_unit_test(has_no_quota_without_a_valid_limit),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
