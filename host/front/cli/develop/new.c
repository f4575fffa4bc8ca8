#include "front/cli/cli.h"
#include "front/cli/develop/new_from.h"
#include "front/cli/develop/types_file.h"

#include "base/json.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static enum status make_folder(const char *path, struct diag *diag)
{
    if (mkdir(path, 0777) == 0 || errno == EEXIST)
        return STATUS_OK;
    return diag_set(diag, STATUS_FAILED, "cannot create the folder %s: %s",
                    path, strerror(errno));
}

/* OK if the folder exists and is empty. */
static enum status check_empty(const char *path, struct diag *diag)
{
    DIR *folder = opendir(path);
    struct dirent *entry;
    bool empty = true;

    if (folder == NULL)
        return diag_set(diag, STATUS_FAILED, "cannot use %s: %s", path,
                        strerror(errno));
    while ((entry = readdir(folder)) != NULL)
        empty = empty && (strcmp(entry->d_name, ".") == 0 ||
                          strcmp(entry->d_name, "..") == 0);
    closedir(folder);
    if (!empty)
        return diag_set(
            diag, STATUS_REFUSED,
            "%s is not empty; nothing was written; specify a new folder", path);
    return STATUS_OK;
}

/* Creates the parent folders of `path`, starting at offset `from`. */
static enum status make_parents(char *path, size_t from, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (char *slash = strchr(path + from, '/');
         status == STATUS_OK && slash != NULL; slash = strchr(slash + 1, '/')) {
        *slash = '\0';
        status = make_folder(path, diag);
        *slash = '/';
    }
    return status;
}

static enum status write_file(const char *path, const char *text,
                              struct diag *diag)
{
    /* never overwrite a file that has appeared meanwhile */
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
    FILE *file = fd >= 0 ? fdopen(fd, "w") : NULL;
    bool good = file != NULL && fputs(text, file) != EOF;

    if (file != NULL)
        good = fclose(file) == 0 && good;
    else if (fd >= 0)
        close(fd);
    if (!good)
        return diag_set(diag, STATUS_FAILED, "cannot write %s: %s", path,
                        strerror(errno));
    return STATUS_OK;
}

static enum status write_files(const char *folder,
                               const struct template_file *files,
                               struct diag *diag)
{
    char path[PATH_MAX];
    enum status status = STATUS_OK;

    for (const struct template_file *file = files;
         status == STATUS_OK && file->path != NULL; file++) {
        int len = snprintf(path, sizeof(path), "%s/%s", folder, file->path);

        if (len < 0 || (size_t)len >= sizeof(path))
            return diag_set(diag, STATUS_USAGE,
                            "the path %.200s... is too "
                            "long",
                            folder);
        status = make_parents(path, strlen(folder) + 1, diag);
        if (status == STATUS_OK)
            status = write_file(path, file->text, diag);
    }
    return status;
}

static void print_json(struct cli *cli, const char *folder,
                       const struct new_plan *plan)
{
    struct buffer out = BUFFER_EMPTY;

    buffer_append_string(&out, "{\"folder\":");
    json_write_string(&out, text_of(folder));
    buffer_append_string(&out, ",\"files\":[");
    for (size_t i = 0; plan->files[i].path != NULL; i++) {
        if (i > 0)
            buffer_append_char(&out, ',');
        json_write_string(&out, text_of(plan->files[i].path));
    }
    buffer_append_char(&out, ']');
    if (plan->json != NULL)
        buffer_printf(&out, ",\"source\":%s", plan->json);
    buffer_append_string(&out, "}\n");
    fwrite(out.data, 1, out.len, cli->out);
    buffer_free(&out);
}

static void print_text(struct cli *cli, const char *folder,
                       const struct new_plan *plan)
{
    if (!cli->quiet)
        fputs(plan->summary, cli->out);
    for (size_t i = 0; plan->files[i].path != NULL; i++)
        fprintf(cli->out, "%s/%s\n", folder, plan->files[i].path);
    fflush(cli->out);
    fputs(plan->warnings, cli->err);
    if (!cli->quiet)
        fprintf(cli->err, "\nNext:\n  cd %s\n%s", folder, plan->next);
}

/* Adds the template's hidden files, which configure editors and tools. */
static void add_tool_files(struct new_plan *plan,
                           const struct template_file *template,
                           struct arena *arena)
{
    struct template_file *files = NULL;
    size_t count = 0;

    for (; plan->files[count].path != NULL; count++) {
        files = arena_grow(arena, files, count, sizeof(*files));
        files[count] = plan->files[count];
    }
    for (const struct template_file *file = template;; file++) {
        if (file->path != NULL && file->path[0] != '.')
            continue;
        files = arena_grow(arena, files, count, sizeof(*files));
        files[count++] = *file;
        if (file->path == NULL)
            break;
    }
    plan->files = files;
}

static enum status make_plan(struct cli *cli, struct arena *arena,
                             struct new_plan *plan, struct diag *diag)
{
    const char *url = cli_value(cli, "from"), *table = cli_value(cli, "table");
    const struct template_file *template;
    enum status status = template_files(arena, &template, diag);

    if (status != STATUS_OK)
        return status;
    *plan = (struct new_plan){
        .files = template,
        .summary = "",
        .warnings = "",
        .next = "  moontide dev --seed events.ndjson --test\n",
    };
    if (url == NULL)
        return table == NULL
                   ? STATUS_OK
                   : diag_set(diag, STATUS_USAGE, "--table requires --from");
    status = new_from_plan(url, table, arena, plan, diag);
    if (status == STATUS_OK)
        add_tool_files(plan, template, arena);
    return status;
}

/* The application may need a variable that is not set yet. */
static void fill_types(struct cli *cli, const char *folder)
{
    struct diag diag;

    if (types_file_create(folder, &diag) != STATUS_OK && !cli->quiet)
        fprintf(cli->err, "%s/%s is empty until you run `moontide types`\n",
                folder, TYPES_FILE);
}

enum status cli_new(struct cli *cli, struct diag *diag)
{
    char *folder = cli->args[0];
    size_t len = strlen(folder);
    struct arena arena = ARENA_EMPTY;
    struct new_plan plan = {.suggestions = NULL};
    enum status status;

    while (len > 1 && folder[len - 1] == '/')
        folder[--len] = '\0';
    if (len == 0)
        return diag_set(diag, STATUS_USAGE, "DIR must not be empty");
    status = make_plan(cli, &arena, &plan, diag);
    if (plan.suggestions != NULL)
        fputs(plan.suggestions, cli->json ? cli->err : cli->out);
    if (status == STATUS_OK)
        status = make_folder(folder, diag);
    if (status == STATUS_OK)
        status = check_empty(folder, diag);
    if (status == STATUS_OK)
        status = write_files(folder, plan.files, diag);
    if (status == STATUS_OK)
        fill_types(cli, folder);
    if (status == STATUS_OK && cli->json)
        print_json(cli, folder, &plan);
    else if (status == STATUS_OK)
        print_text(cli, folder, &plan);
    arena_free(&arena);
    return status;
}
