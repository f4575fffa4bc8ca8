/*
 * Side by side check -- refuses a side-by-side rebuild or a rollback that
 * could not produce a complete and correct table.
 */
#ifndef HOST_APP_REBUILD_SIDE_BY_SIDE_CHECK_H
#define HOST_APP_REBUILD_SIDE_BY_SIDE_CHECK_H

#include "app/rebuild/rebuild_run.h"
#include "app/rebuild/shadow_step.h"

struct side_by_side_check {
    struct application *app;
    const struct declaration *declaration;
    const struct rebuild_order *order;
    struct shadow *shadow; /* the caller has read it */
};

/** Whether the stored rebuild belongs to the declaration's kind of projection.
 */
bool side_by_side_check_kind(const struct shadow *shadow,
                             const struct declaration *declaration);

/** Outside a transaction: checks the declaration, the settings, the privileges
 * and the erasures. */
enum status side_by_side_check_request(const struct side_by_side_check *check,
                                       struct diag *diag) MUST_CHECK;

/** Under the schema lock: checks the tables and the sources. */
enum status side_by_side_check_start(const struct side_by_side_check *check,
                                     struct diag *diag) MUST_CHECK;

/** Outside a transaction: REFUSED if the switch would lose another program's
 * rows. Only a rebuild that nobody has asked to be side by side checks that. */
enum status side_by_side_check_rows(struct application *app,
                                    const struct declaration *declaration,
                                    struct diag *diag) MUST_CHECK;

/** Outside a transaction: the checks for a deployment that only read. */
enum status side_by_side_check_plan(struct application *app,
                                    const struct declaration *declaration,
                                    bool rollback,
                                    struct diag *diag) MUST_CHECK;

#endif
