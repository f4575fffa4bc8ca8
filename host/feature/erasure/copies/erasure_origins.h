/*
 * Erasure origins -- the messages and sagas that stem from the subject's
 * events.
 */
#ifndef HOST_FEATURE_ERASURE_COPIES_ERASURE_ORIGINS_H
#define HOST_FEATURE_ERASURE_COPIES_ERASURE_ORIGINS_H

#include "feature/erasure/erasure_work.h"

enum erasure_origin {
    ORIGIN_KNOWN = 1,    /* an event of the subject or of its own streams */
    ORIGIN_PERSONAL = 2, /* an event with personal members */
    ORIGIN_SECRET = 4,   /* the saga's id derives from an erased member */
    ORIGIN_SHARED = 8,   /* other people's data may have reached it too */
    ORIGIN_OTHERS = 16,  /* a stored event shows that it has */
};

/** Fills work->origins. It needs the changes of all topics, so it runs after
 * the projections. */
enum status erasure_origins_find(struct erasure_work *work,
                                 struct diag *diag) MUST_CHECK;

/** Returns the flags of a saga, or with TEXT_NONE as `saga_type` of a message.
 */
unsigned erasure_origins_of(const struct erasure_work *work,
                            struct text saga_type, struct text id);

/** Whether an event of the subject has this cause and key. The typed events of
 * its command have them too. */
bool erasure_origins_has_command(const struct erasure_work *work,
                                 struct text cause, struct text key);

/** Adds a typed event that stems from the subject's events. */
void erasure_origins_add(struct erasure_work *work, struct text id);

/** Whether all events that reach a saga of this type are known, so that one
 * without an origin is not the subject's. */
bool erasure_origins_cover(const struct erasure_work *work,
                           struct text saga_type);

/** The saga that a message's metadata names. */
struct erasure_sender {
    unsigned origin;
    bool covered; /* see erasure_origins_cover */
};

struct erasure_sender erasure_origins_of_sender(const struct erasure_work *work,
                                                struct text metadata);

#endif
