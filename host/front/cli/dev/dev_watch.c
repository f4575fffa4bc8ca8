#include "front/cli/dev/dev_watch.h"

#include "base/clock.h"
#include "base/hash.h"
#include "front/kit/app_files.h"

#include <sys/stat.h>

/* Also the time for which the files must stay unchanged. A switch of branches
 * that is applied in parts could discard sagas needlessly. */
#define INTERVAL_US (CLOCK_SECOND / 10)

static void add_file(void *digest, const char *path)
{
    const char *name = strrchr(path, '/');
    const char *ending = strrchr(path, '.');
    struct stat about;

    if (name != NULL && name[1] != '.' && ending != NULL &&
        (strcmp(ending, ".lua") == 0 || strcmp(ending, ".sql") == 0) &&
        stat(path, &about) == 0) {
        const uint64_t facts[] = {
            hash_fnv1a64(text_of(path)), (uint64_t)about.st_size,
            (uint64_t)about.st_ctim.tv_sec, (uint64_t)about.st_ctim.tv_nsec};

        *(uint64_t *)digest += hash_fnv1a64(
            (struct text){(const char *)facts, sizeof(facts)});
    }
}

/* A large folder is read less often. */
static void scan(struct dev_watch *watch)
{
    const int64_t began = clock_monotonic();

    watch->seen = 0;
    app_files_each(watch->folder, add_file, &watch->seen);
    if (watch->scripts.len > 0)
        app_files_each(watch->scripts.data, add_file, &watch->seen);
    watch->due_at = began + INTERVAL_US + 5 * (clock_monotonic() - began);
}

void dev_watch_reset(struct dev_watch *watch)
{
    scan(watch);
    watch->reported = watch->seen;
}

bool dev_watch_poll(struct dev_watch *watch)
{
    const uint64_t before = watch->seen;

    if (clock_monotonic() < watch->due_at)
        return false;
    scan(watch);
    if (watch->seen != before || watch->seen == watch->reported)
        return false;
    watch->reported = watch->seen;
    return true;
}
