#include "feature/erasure/copies/erasure_backups.h"

#include "driver/db/url.h"

#include <glob.h>

/* It also matches the remains of an interrupted copy. */
#define SUFFIX ".before-schema-*"

static void report(struct erasure_work *work, const char *path)
{
    erasure_report_add(
        work->report, &work->report->remaining,
        &(struct erasure_entry){
            .place = "backups",
            .name = path,
            .reason = "this copy from before a migration keeps the erased "
                      "data; delete it when you no longer need it",
            .permanent = true},
        TEXT_NONE);
}

enum status erasure_backups_report(struct erasure_work *work, struct diag *diag)
{
    const char *url = work->app->settings->database;
    struct buffer pattern = BUFFER_EMPTY;
    glob_t found = {.gl_pathc = 0};
    int result;

    if (!db_url_file_exists(url))
        return STATUS_OK;
    for (const char *at = url + strcspn(url, ":") + 1; *at != '\0'; at++)
        buffer_printf(&pattern, "%s%c", strchr("\\*?[", *at) ? "\\" : "", *at);
    buffer_append_string(&pattern, SUFFIX);
    result = glob(pattern.data, GLOB_ERR, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc; i++)
        report(work, found.gl_pathv[i]);
    globfree(&found);
    buffer_free(&pattern);
    if (result == 0 || result == GLOB_NOMATCH)
        return STATUS_OK;
    return diag_set(diag, STATUS_FAILED,
                    "the folder of %s cannot be searched for backups; allow "
                    "this user to read it",
                    url);
}
