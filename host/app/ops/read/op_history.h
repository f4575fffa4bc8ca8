/*
 * Operations on the past of a read model. Their call->data is a struct
 * op_history.
 */
#ifndef HOST_APP_OPS_READ_OP_HISTORY_H
#define HOST_APP_OPS_READ_OP_HISTORY_H

#include "app/ops/replay/key_history.h"

enum { OP_HISTORY_AT, OP_HISTORY_LIST };
extern const struct op op_history[];

/** The JSON of one member before and after; .data is NULL if it is absent. */
struct history_change {
    struct text path, before, after;
};

/** A struct history_step that lives in the call's arena. */
struct history_entry {
    const struct message *message; /* only while the entry is written */
    int64_t position, time_us;
    struct text type;
    const char *outcome, *status, *reason;
    bool pending;
    struct history_change *changes;
    size_t nchanges;
};

struct op_history {
    struct key_history history;
    struct text topic; /* the topic that `at` names, if any */
    struct history_entry *entries;
    size_t count;
};

#endif
