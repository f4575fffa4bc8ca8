#include "front/cli/develop/test_watch.h"

#include "base/buffer.h"
#include "base/hash.h"
#include "front/kit/app_files.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define POLL_MS    200
#define FILE_LIMIT ((size_t)64 << 20)

static bool is_watched(const char *path)
{
    const char *name = strrchr(path, '/') + 1;
    const char *ending = strrchr(name, '.');

    if (name[0] == '.') /* other hidden files may be an editor's */
        return strcmp(name, ".busted") == 0;
    return ending != NULL &&
           (strcmp(ending, ".lua") == 0 || strcmp(ending, ".sql") == 0);
}

/* The digest covers contents rather than times, so a spec that writes a file
 * and restores it does not start another run. */
static void add_file(void *digest, const char *path)
{
    struct buffer text = BUFFER_EMPTY;
    struct diag ignored;

    if (!is_watched(path))
        return;
    if (buffer_read_file(&text, path, FILE_LIMIT, &ignored) == STATUS_OK) {
        buffer_append_string(&text, path);
        *(uint64_t *)digest += hash_fnv1a64(buffer_text(&text));
    }
    buffer_free(&text);
}

static uint64_t digest_of(const char *folder, const char *scripts)
{
    uint64_t digest = 0;

    app_files_each(folder, add_file, &digest);
    app_files_each(scripts, add_file, &digest);
    return digest;
}

/* Waits until the files differ from `tested` and have stopped changing. */
static uint64_t wait_for_change(const char *folder, const char *scripts,
                                uint64_t tested)
{
    uint64_t now = tested, before;

    do {
        before = now;
        (void)poll(NULL, 0, POLL_MS);
        now = digest_of(folder, scripts);
    } while (now == tested || now != before);
    return now;
}

enum status test_watch(const char *folder, const char *scripts,
                       struct diag *diag)
{
    uint64_t tested = digest_of(folder, scripts);

    for (;;) {
        int result = 0;
        pid_t child;

        fflush(NULL);
        child = fork();
        if (child < 0)
            return diag_set(diag, STATUS_FAILED, "cannot start the specs: %s",
                            strerror(errno));
        if (child == 0) {
            (void)prctl(PR_SET_PDEATHSIG, SIGTERM);
            return STATUS_OK;
        }
        while (waitpid(child, &result, 0) < 0 && errno == EINTR)
            continue;
        fprintf(stderr, "\nthe specs %s; waiting for changes (Ctrl-C stops)\n",
                result == 0 ? "passed" : "failed");
        fflush(stderr);
        tested = wait_for_change(folder, scripts, tested);
        fputs("\nfiles have changed; running the specs again\n", stderr);
    }
}
