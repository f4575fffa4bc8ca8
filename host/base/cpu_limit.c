#include "base/cpu_limit.h"

#include "base/buffer.h"

#include <limits.h>
#include <sched.h>
#include <stdlib.h>
#include <unistd.h>

#define FILE_MAX ((size_t)64 * 1024)

static void append_file(struct buffer *text, const char *folder,
                        const char *name)
{
    struct buffer path = BUFFER_EMPTY;

    buffer_printf(&path, "%s/%s", folder, name);
    (void)!buffer_read_file(text, path.data, FILE_MAX, NULL);
    buffer_free(&path);
}

/* cgroup v2 has "QUOTA PERIOD" in one file, and v1 uses two files. Without a
 * limit, the quota is "max" or -1. */
static long quota_of(const char *folder)
{
    struct buffer text = BUFFER_EMPTY;
    long quota, period;
    char *rest;

    append_file(&text, folder, "cpu.max");
    append_file(&text, folder, "cpu.cfs_quota_us");
    append_file(&text, folder, "cpu.cfs_period_us");
    quota = strtol(buffer_text(&text).data, &rest, 10);
    period = strtol(rest, NULL, 10);
    buffer_free(&text);
    return quota > 0 && period > 0 ? (quota - 1) / period + 1 : LONG_MAX;
}

/* A container may see its own cgroup mounted as the root, so that the deeper
 * folders are missing. */
static long lowest_quota(const char *mounts, const char *controllers,
                         const char *group)
{
    struct buffer folder = BUFFER_EMPTY;
    long lowest = LONG_MAX;
    size_t root;
    char *slash;

    buffer_printf(&folder, "%s/%s", mounts, controllers);
    root = folder.len;
    buffer_printf(&folder, "%s/", group);
    while ((slash = strrchr(folder.data + root, '/')) != NULL) {
        long quota;

        *slash = '\0';
        quota = quota_of(folder.data);
        lowest = quota < lowest ? quota : lowest;
    }
    buffer_free(&folder);
    return lowest;
}

static bool has_cpu(const char *controllers)
{
    for (const char *at = controllers; (at = strstr(at, "cpu")) != NULL; at++)
        if ((at == controllers || at[-1] == ',') &&
            (at[3] == ',' || at[3] == '\0'))
            return true;
    return false;
}

long cpu_limit_quota(const char *membership, const char *mounts)
{
    struct buffer text = BUFFER_EMPTY;
    long lowest = LONG_MAX;
    char *line;

    (void)!buffer_read_file(&text, membership, FILE_MAX, NULL);
    for (char *rest = text.data; (line = strsep(&rest, "\n")) != NULL;) {
        const char *controllers;
        long quota;

        /* Each line is ID:CONTROLLERS:GROUP; cgroup v2 lists no controllers. */
        (void)strsep(&line, ":");
        controllers = strsep(&line, ":");
        if (line == NULL || (*controllers != '\0' && !has_cpu(controllers)))
            continue;
        quota = lowest_quota(mounts, *controllers != '\0' ? "cpu" : "", line);
        lowest = quota < lowest ? quota : lowest;
    }
    buffer_free(&text);
    return lowest;
}

long cpu_limit(void)
{
    long quota = cpu_limit_quota("/proc/self/cgroup", "/sys/fs/cgroup");
    cpu_set_t set;
    long count = sched_getaffinity(0, sizeof(set), &set) == 0
                     ? CPU_COUNT(&set)
                     : sysconf(_SC_NPROCESSORS_ONLN);

    return count < 1 ? 1 : count < quota ? count : quota;
}
