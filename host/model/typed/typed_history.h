/*
 * Typed history -- lists the stored events of one type, oldest first.
 */
#ifndef HOST_MODEL_TYPED_TYPED_HISTORY_H
#define HOST_MODEL_TYPED_TYPED_HISTORY_H

#include "model/typed/typed_store.h"

struct typed_history {
    struct typed_event *events; /* in env->arena */
    size_t count;
    bool more;
};

/** Reads the history, which is empty if the type has no table. CONFIG if a
 * migration is needed. */
enum status typed_history_read(const struct typed_env *env,
                               const struct event_type *type, int64_t since,
                               size_t limit, struct typed_history *history,
                               struct diag *diag) MUST_CHECK;

#endif
