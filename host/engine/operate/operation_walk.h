/*
 * Operation walk -- changes many rows of one table in id order, OPERATION_ROWS
 * per transaction. Ids increase with time, and the walk ends at the highest id
 * that existed at its start. Rows added later are not affected, even if the
 * change itself caused them.
 */
#ifndef HOST_ENGINE_OPERATE_OPERATION_WALK_H
#define HOST_ENGINE_OPERATE_OPERATION_WALK_H

#include "engine/operate/operate.h"

/** The statements of a walk and their parameters. All are borrowed. */
struct operation_walk {
    /**
     * These two statements select the rows, with the parameters in `find`.
     * `last` returns the highest matching id. `page` takes three more
     * parameters: the id to start after, the highest id, and the page size. It
     * returns rows in id order, with the id in the first column.
     */
    enum sql_statement last;
    enum sql_statement page;
    const struct db_value *find;
    size_t nfind;
    /** Reads a row of `page` into `arena`, for the report of a dry run. */
    enum status (*read)(struct db_rows *row, struct arena *arena, void **item,
                        struct diag *diag);
    /** Changes one page. It takes `values`, the first id (exclusive), the last
     * id (inclusive), whether all rows are selected, and the selected ids. */
    enum sql_statement change;
    const struct db_value *values;
    size_t nvalues;
    const char *done; /* for error messages, such as "deadlines were deleted" */
};

/** Maximum of nfind and of nvalues. */
#define OPERATION_WALK_PARAMS 11

/** Returns the statuses described in engine/operate/operate.h. Changes
 * committed before a failure remain and are named in the error. A repeat does
 * the rest. */
enum status operation_walk_run(const struct operate_env *env,
                               const struct operation_walk *walk,
                               int64_t *changed, struct diag *diag) MUST_CHECK;

#endif
