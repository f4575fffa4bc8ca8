/*
 * Erasure merge -- erases a stored state member by member. It reads no
 * database.
 *
 * A stored state may stem from older code, so a fold cannot replace it. Only
 * the members in which the original and the erased fold differ are written. A
 * member that neither fold reproduces is redacted by value.
 */
#ifndef HOST_FEATURE_ERASURE_MODELS_ERASURE_MERGE_H
#define HOST_FEATURE_ERASURE_MODELS_ERASURE_MERGE_H

#include "base/map.h"
#include "feature/erasure/events/event_rewrite.h"

/** What the folds have made of one value of a member. */
struct erasure_step {
    struct text erased;
    bool varies; /* it also had another result, as another person's value */
};

/** What the folds of one read model have shown. Set the arenas, `subject`,
 * `values` and `owns_id`, and zero the rest. */
struct erasure_merge {
    struct arena *arena;
    const struct erasure_subject *subject;
    const struct erased_values *values;
    bool owns_id;      /* the subject's id is not an ambiguous number */
    struct map people; /* the ids of the others whose events were folded */
    /* The erased values, divided by whether other data of the row has them. */
    struct erased_values own, shared;
    struct text original, erased; /* TEXT_NONE if the fold has no state */
    bool sole;                    /* no other person's message was folded */
    bool blind;     /* the row has missed the erasure of its messages */
    bool clean;     /* an earlier run has erased all that it derives */
    bool foreign;   /* nothing shows that the subject's data reached the row */
    bool same_code; /* no other code is known to have written the row */
    struct map steps; /* path, owner and original value -> index in `became` */
    struct erasure_step *became;
    size_t nbecame;
};

struct erasure_merged {
    struct text state; /* in the merge's arena; TEXT_NONE deletes the row */
    /* The path of a member that depends on an erased value, and that the
     * original fold does not reproduce. NULL if there is none. */
    const char *conflict;
    bool unsure; /* a member stays that may hold the subject's data */
};

/** Notes an intermediate state of both folds, for erasing earlier states. */
void erasure_merge_learn(struct erasure_merge *merge, struct text original,
                         struct text erased);

/** Erases a stored state. An `earlier` state is not expected to match the
 * folds, so it has no conflicts: a member of unknown origin stays, and sets
 * `unsure`. */
struct erasure_merged erasure_merge_state(struct erasure_merge *merge,
                                          struct text stored, bool earlier);

void erasure_merge_free(struct erasure_merge *merge);

#endif
