#include "app/config/config_change.h"

#include "app/config/settings_files.h"
#include "base/path.h"
#include "script/vm/table_file.h"

#include <sys/stat.h>

/* Whether the file differs from `content`. A missing file counts as unchanged,
 * because a deployment may be replacing it. A pipe also counts as unchanged,
 * because it cannot be read again. */
static bool differs(const char *folder, const char *path, struct text content)
{
    struct buffer full = BUFFER_EMPTY, now = BUFFER_EMPTY;
    struct stat about;
    bool changed;

    path_join(folder, path, &full);
    changed = stat(full.data, &about) == 0 && S_ISREG(about.st_mode) &&
              table_file_read(full.data, &now, NULL) == STATUS_OK &&
              !text_equal(buffer_text(&now), content);
    buffer_free(&now);
    buffer_free(&full);
    return changed;
}

void config_change_log(struct config_change *change, const struct log *log)
{
    struct text rest = buffer_text(&change->settings->files), content;
    const char *path;
    bool changed = false;

    while (!changed && settings_files_next(&rest, &path, &content))
        changed = differs(change->folder, path, content);
    if (changed && !change->logged)
        log_write(log, LOG_WARN, NULL,
                  "%s has changed: a reload covers only scripts, so restart "
                  "the host to apply the configuration",
                  path);
    change->logged = changed;
}
