/*
 * Erasure origins -- the messages and sagas that stem from the subject's
 * events. They may hold data that a handler has transformed, which the search
 * by value cannot find.
 */
#ifndef HOST_FEATURE_ERASURE_COPIES_ERASURE_ORIGINS_H
#define HOST_FEATURE_ERASURE_COPIES_ERASURE_ORIGINS_H

#include "feature/erasure/erasure_work.h"

enum erasure_origin {
    ORIGIN_NONE,
    ORIGIN_KNOWN,
    ORIGIN_SECRET, /* the saga's id derives from an erased member */
};

struct erasure_ids {
    struct text *items;
    size_t count;
};

/** Set `work` and zero the rest. The texts live in the work's arena. */
struct erasure_origins {
    struct erasure_work *work;
    struct erasure_ids messages, sagas;
    struct map known;
};

/** Needs the changes of all topics, so it runs after the projections. */
enum status erasure_origins_find(struct erasure_origins *origins,
                                 struct diag *diag) MUST_CHECK;

/** Looks up a saga, or with TEXT_NONE as `saga_type` a message. */
enum erasure_origin erasure_origins_of(const struct erasure_origins *origins,
                                       struct text saga_type, struct text id);

void erasure_origins_free(struct erasure_origins *origins);

#endif
