/*
 * Operations on the scripts. They need no database.
 */
#ifndef HOST_APP_OPS_OPERATE_OP_SCRIPTS_H
#define HOST_APP_OPS_OPERATE_OP_SCRIPTS_H

#include "app/ops/ops.h"

extern const struct op op_scripts[];

/** The data of scripts.reload: one line per host. Like the JSON, it is set
 * even if a later host refuses the scripts. */
struct op_reloaded {
    struct text lines;
    int hosts;
};

#endif
