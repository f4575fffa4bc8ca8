/*
 * Selection -- the last step between an operator's filter and a change. An
 * action asks it about each row that it is about to change. A dry run takes the
 * same path without writing, so it reports exactly those rows.
 */
#ifndef HOST_DRIVER_DB_SELECTION_H
#define HOST_DRIVER_DB_SELECTION_H

#include "base/map.h"

/** All zero: every row is changed. */
struct row_selection {
    bool dry_run;
    const struct map *ids; /* only these rows; NULL: any */
    /** Receives each row of a dry run. */
    void (*report)(void *arg, struct text id, const void *row);
    void *arg;
};

bool selection_includes(const struct row_selection *selection, struct text id);
/** Like selection_includes; a dry run also reports the row. */
bool selection_takes(const struct row_selection *selection, struct text id,
                     const void *row);
/** Whether no row can follow, after `changed` rows were changed. */
bool selection_is_done(const struct row_selection *selection, int64_t changed);

#endif
