#include "front/cli/dev/dev_specs.h"

#include "driver/db/url.h"
#include "front/cli/develop/test.h"

#include <errno.h>
#include <fcntl.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

/* The specs must not reach a database that `dev` ignores, nor its file. They
 * use the server of --database, whose password the arguments would show. */
static char **environment(const char *database, struct arena *arena)
{
    size_t count = 0, kept = 0;
    char **list;

    while (environ[count] != NULL)
        count++;
    list = arena_alloc_zero(arena, (count + 2) * sizeof(*list));
    for (size_t i = 0; i < count; i++) {
        const struct text name = {environ[i], strcspn(environ[i], "=")};

        if (!text_equal(name, TEXT_LITERAL("DATABASE_URL")) &&
            !text_equal(name, TEXT_LITERAL("MOONTIDE_DATABASE")))
            list[kept++] = environ[i];
    }
    if (database != NULL && !db_url_is_embedded(database)) {
        struct buffer entry = BUFFER_EMPTY;

        buffer_printf(&entry, "DATABASE_URL=%s", database);
        list[kept] = (char *)arena_string(arena, buffer_text(&entry));
        buffer_free(&entry);
    }
    return list;
}

static int spawn(struct dev_specs *specs, const struct dev_screen *screen)
{
    char *arguments[] = {"moontide", "test", NULL};
    struct arena arena = ARENA_EMPTY;
    posix_spawn_file_actions_t files;
    int failure;

    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null",
                                     O_RDONLY, 0);
    posix_spawn_file_actions_adddup2(&files, specs->output, STDOUT_FILENO);
    posix_spawn_file_actions_adddup2(&files, specs->output, STDERR_FILENO);
    posix_spawn_file_actions_addchdir_np(&files, screen->folder);
    failure = posix_spawn(&specs->pid, "/proc/self/exe", &files, NULL,
                          arguments,
                          environment(screen->cli->database, &arena));
    posix_spawn_file_actions_destroy(&files);
    arena_free(&arena);
    if (failure != 0) {
        close(specs->output);
        specs->pid = 0;
    }
    return failure;
}

void dev_specs_start(struct dev_specs *specs, struct dev_screen *screen)
{
    int failure;

    dev_specs_stop(specs);
    specs->output = memfd_create("moontide-specs", MFD_CLOEXEC);
    failure = specs->output < 0 ? errno : spawn(specs, screen);
    if (failure != 0)
        dev_screen_say(screen, DEV_ERROR, "error: cannot start the specs: %s",
                       strerror(failure));
}

void dev_specs_report(struct dev_specs *specs, struct dev_screen *screen)
{
    struct buffer output = BUFFER_EMPTY;
    char bytes[4096];
    const char *text;
    ssize_t count;
    int result;

    if (specs->pid == 0 || waitpid(specs->pid, &result, WNOHANG) <= 0)
        return;
    while ((count = pread(specs->output, bytes, sizeof(bytes),
                          (off_t)output.len)) > 0)
        buffer_append(&output, bytes, (size_t)count);
    text = buffer_text(&output).data;
    if (strncmp(text, TEST_DATABASE_LINE, strlen(TEST_DATABASE_LINE)) == 0) {
        const int len = (int)strcspn(text, "\n");

        dev_screen_say(screen, DEV_PLAIN, "specs %.*s", len, text);
        text += len + (text[len] != '\0');
    }
    /* The next line has a character for each spec. */
    if (text[strspn(text, "+-*.")] == '\n')
        text = strchr(text, '\n') + 1;
    dev_screen_say(screen, result == 0 ? DEV_PLAIN : DEV_ERROR, "specs %s: %s",
                   result == 0 ? "passed" : "failed", text);
    buffer_free(&output);
    close(specs->output);
    specs->pid = 0;
}

void dev_specs_stop(struct dev_specs *specs)
{
    if (specs->pid == 0)
        return;
    (void)kill(specs->pid, SIGKILL);
    while (waitpid(specs->pid, NULL, 0) < 0 && errno == EINTR)
        continue;
    close(specs->output);
    specs->pid = 0;
}
