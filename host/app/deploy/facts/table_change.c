#include "app/deploy/facts/table_change.h"

#include "app/declared_table.h"
#include "app/rebuild/side_by_side.h"

static bool has_shape_of(const struct script *previous,
                         const struct declaration *declaration)
{
    size_t count = 0;
    const struct declaration *list = previous != NULL
                                         ? script_declarations(previous, &count)
                                         : NULL;

    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].name, declaration->name) == 0)
            return strcmp(list[i].fingerprint.part[FINGERPRINT_SHAPE],
                          declaration->fingerprint.part[FINGERPRINT_SHAPE]) ==
                   0;
    return false;
}

enum status table_change_inspect(struct application *app,
                                 const struct script *previous,
                                 const struct declaration *d, bool *creates,
                                 struct diag *diag)
{
    bool skips = false;
    enum status status;

    *creates = false;
    if (has_shape_of(previous, d))
        return STATUS_OK;
    status = declared_table_on_change(app, d, &skips, diag);
    if (status == STATUS_OK && !skips)
        status = side_by_side_read_defers(app, d, &skips, diag);
    if (status != STATUS_OK || skips)
        return status;
    *creates = true;
    return d->kind == DECLARATION_PROJECTION
               ? declared_table_check(app, d, creates, diag)
               : STATUS_OK;
}
