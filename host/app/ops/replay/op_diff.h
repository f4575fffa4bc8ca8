/*
 * The operation projections.diff. Its call->data is a struct diff_report.
 */
#ifndef HOST_APP_OPS_REPLAY_OP_DIFF_H
#define HOST_APP_OPS_REPLAY_OP_DIFF_H

#include "app/ops/replay/diff_table.h"
#include "app/ops/replay/replay.h"

/** A group of failures with the same cause, and details of the first
 * failure. */
struct diff_failure {
    const char *cause, *topic, *reason;
    struct text key;
    int64_t position, count;
};

struct diff_report {
    struct replay replay;
    struct diff_table *tables;
    size_t ntables;
    int64_t failed;
    struct diff_failure failures[DIFF_GROUPS_MAX];
    size_t nfailures;
    struct op_notes notes;
};

extern const struct op op_diff[];

#endif
