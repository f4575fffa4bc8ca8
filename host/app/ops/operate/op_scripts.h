/*
 * Operations on the scripts. They need no database.
 */
#ifndef HOST_APP_OPS_OPERATE_OP_SCRIPTS_H
#define HOST_APP_OPS_OPERATE_OP_SCRIPTS_H

#include "app/ops/ops.h"

extern const struct op op_scripts[];

/** What one host answers to a reload. */
struct reload_answer {
    enum status status;
    const char *version; /* the version that runs now */
    bool changed;
    const char *changes;
    const char *message; /* reason for a refusal, a warning, or empty */
    struct text plan;    /* a JSON array, or empty */
};

extern const struct result_type op_scripts_answer;

/** The data of scripts.reload: one line per host. Like the JSON, it is set
 * even if a later host refuses the scripts. */
struct op_reloaded {
    struct text lines;
    int hosts;
    const char *code; /* of a finding that deserves attention, or NULL */
};

#endif
