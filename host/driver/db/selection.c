#include "driver/db/selection.h"

bool selection_includes(const struct row_selection *selection, struct text id)
{
    return selection->ids == NULL || map_get(selection->ids, id) != MAP_ABSENT;
}

bool selection_takes(const struct row_selection *selection, struct text id,
                     const void *row)
{
    if (!selection_includes(selection, id))
        return false;
    if (selection->dry_run)
        selection->report(selection->arg, id, row);
    return true;
}

bool selection_is_done(const struct row_selection *selection, int64_t changed)
{
    return selection->ids != NULL && changed >= (int64_t)selection->ids->count;
}
