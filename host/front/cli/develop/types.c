/* moontide types */
#include "base/json.h"
#include "base/path.h"
#include "front/cli/cli.h"
#include "front/cli/develop/template.h"
#include "front/cli/develop/types_file.h"

#include <string.h>

#define EDITOR_SETTINGS     ".luarc.json"
#define EDITOR_SETTINGS_MAX ((size_t)1 << 20)

/* The settings belong to the user and may have comments, so they are only
 * searched. They need the application's annotations and those of the API. */
static bool is_connected(const char *path, const char *api)
{
    struct buffer text = BUFFER_EMPTY;
    struct diag ignored;
    const bool found = buffer_read_file(&text, path, EDITOR_SETTINGS_MAX,
                                        &ignored) == STATUS_OK &&
                       strstr(buffer_text(&text).data, TYPES_FILE) != NULL &&
                       strstr(buffer_text(&text).data, api) != NULL;

    buffer_free(&text);
    return found;
}

static enum status print_settings(struct cli *cli, const char *path,
                                  struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct template_file *files = NULL;
    enum status status = template_files(&arena, &files, diag);

    for (size_t i = 0; status == STATUS_OK && files[i].path != NULL; i++)
        if (strcmp(files[i].path, EDITOR_SETTINGS) == 0)
            fprintf(cli->err,
                    "\nTo connect your editor, put these settings into %s:\n%s",
                    path, files[i].text);
    arena_free(&arena);
    return status;
}

static enum status advise(struct cli *cli, const char *app_dir,
                          struct diag *diag)
{
    struct buffer path = BUFFER_EMPTY;
    char api[PATH_MAX];
    const bool has_api = template_annotations(api);
    enum status status = STATUS_OK;

    path_join(app_dir, EDITOR_SETTINGS, &path);
    if (!is_connected(path.data, has_api ? api : "/meta")) {
        status = print_settings(cli, path.data, diag);
        if (!has_api)
            fputs("This installation lacks the annotations of the API. Add the "
                  "folder lua/moontide/meta of the source code to "
                  "workspace.library.\n",
                  cli->err);
    }
    buffer_free(&path);
    return status;
}

static void print_result(struct cli *cli, const char *path, bool written)
{
    struct buffer out = BUFFER_EMPTY;

    if (cli->json) {
        json_write_string(&out, text_of(path));
        fprintf(cli->out, "{\"file\":%s,\"written\":%s}\n", out.data,
                written ? "true" : "false");
    } else if (!cli->quiet) {
        fprintf(cli->out, written ? "wrote %s\n" : "%s is current\n", path);
        fflush(cli->out);
    }
    buffer_free(&out);
}

enum status cli_types(struct cli *cli, struct diag *diag)
{
    const bool check = cli_given(cli, "check");
    struct buffer path = BUFFER_EMPTY;
    struct application app;
    bool stale;
    enum status status = cli_open(cli, APPLICATION_SCRIPTS, &app, diag);

    if (status != STATUS_OK)
        return status;
    path_join(app.settings->app_dir, TYPES_FILE, &path);
    status = types_file_update(
        &app, check ? TYPES_FILE_COMPARE : TYPES_FILE_CREATE, &stale, diag);
    if (status == STATUS_OK && check && stale)
        status = diag_set(diag, STATUS_REFUSED,
                          "%s is missing or outdated; run `moontide types`",
                          path.data);
    if (status == STATUS_OK)
        print_result(cli, path.data, stale);
    if (status == STATUS_OK && !check && !cli->quiet)
        status = advise(cli, app.settings->app_dir, diag);
    buffer_free(&path);
    application_close(&app);
    return status;
}
