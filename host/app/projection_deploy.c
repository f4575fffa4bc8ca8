#include "app/projection_deploy.h"

#include "app/declared_table.h"
#include "app/projection_rename.h"
#include "app/side_by_side.h"

static enum status check_on_change(struct application *app,
                                   const struct declaration *d,
                                   struct diag *diag)
{
    struct fingerprint_change change;
    bool runs, defers;
    enum status status = declared_table_read_change(app, d, &change, &runs,
                                                    diag);

    if (status != STATUS_OK || !runs ||
        (change.verdict != FINGERPRINT_CHANGED &&
         change.verdict != FINGERPRINT_REBUILD_DUE))
        return status;
    status = side_by_side_read_defers(app, d, &defers, diag);
    if (status == STATUS_OK && !defers)
        status = rebuild_run_check(app, d, diag);
    if (status == STATUS_REFUSED)
        diag_wrap(diag, "%s:%d: on_change", d->file, d->line);
    return status;
}

enum status projection_deploy(struct application *app,
                              const struct script *script, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (list[i].rebuild_on_change)
            status = check_on_change(app, &list[i], diag);
    if (status == STATUS_OK)
        status = projection_rename(app, script, diag);
    return status == STATUS_OK ? side_by_side_on_change(app, script, diag)
                               : status;
}
