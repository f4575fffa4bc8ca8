/*
 * Dev derived -- discards the read models and tables that the scripts no longer
 * fit. The next start creates the tables, and the host fills them.
 */
#ifndef HOST_FRONT_CLI_DEV_DEV_DERIVED_H
#define HOST_FRONT_CLI_DEV_DEV_DERIVED_H

#include "front/cli/dev/dev_change.h"

/** Sets change->rebuilt, and discards the data of those projections and of the
 * removed declarations. */
enum status dev_derived_discard(struct dev_change *change,
                                const struct plan *plan,
                                struct diag *diag) MUST_CHECK;

/** Warns of each declared view that cannot be read, as after the rename of a
 * field. Call it after the start has created the tables. */
enum status dev_derived_check_views(struct dev_change *change,
                                    struct diag *diag) MUST_CHECK;

/** Deletes a projection's list of keys, and the messages of its topic. */
enum status dev_derived_clear(struct dev_change *change, const char *projection,
                              struct diag *diag) MUST_CHECK;

#endif
