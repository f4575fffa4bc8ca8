/*
 * Erasure namesakes -- the other people whose personal members hold an erased
 * value, such as the same city. Their copies of it are not the subject's.
 * Any other event with the value is a rival: it proves no owner, but a match in
 * a row that it names may stem from it.
 *
 * Finding both reads every personal event and every event of a saga. A
 * transaction therefore only notes that it needs them. It is rolled back, and
 * repeated after they are read.
 */
#ifndef HOST_FEATURE_ERASURE_COPIES_ERASURE_NAMESAKES_H
#define HOST_FEATURE_ERASURE_COPIES_ERASURE_NAMESAKES_H

#include "feature/erasure/erasure_work.h"

/* The kinds of ids. The kind of a saga's id is the saga's name. */
#define NAMESAKE_PERSON TEXT_LITERAL("\0p")
#define NAMESAKE_EVENT  TEXT_LITERAL("\0e")
#define NAMESAKE_ANY    TEXT_LITERAL("\0a") /* has no id */
#define NAMESAKE_KEY    TEXT_LITERAL("\0k")
#define NAMESAKE_RIVAL  TEXT_LITERAL("\0r") /* without an id: any rival */

/** Starts as zero, and outlives the transactions of a run. */
struct erasure_namesakes {
    struct arena arena;
    struct buffer name;
    struct map ids; /* kind and id -> index in `held` */
    bool **held;    /* by id, then by erased value */
    size_t nvalues; /* the erased values that were searched */
    int64_t through[2];
    struct typed_entry *typed; /* the cursors, by event type */
    bool needed;
};

/** Whether the transaction needed namesakes that were not read. */
bool erasure_namesakes_missed(const struct erasure_work *work);

/** Reads the namesakes of all values. Call it outside a transaction. */
enum status erasure_namesakes_read(struct erasure_work *work,
                                   struct diag *diag) MUST_CHECK;

/** Adds the events that have arrived since erasure_namesakes_read. */
enum status erasure_namesakes_update(struct erasure_work *work,
                                     struct diag *diag) MUST_CHECK;

/** Sets held[i] if a namesake's event with this id has the erased value i.
 * Returns whether there is such an event. */
bool erasure_namesakes_find(struct erasure_namesakes *namesakes,
                            struct text kind, struct text id, bool *held);

void erasure_namesakes_free(struct erasure_namesakes *namesakes);

#endif
