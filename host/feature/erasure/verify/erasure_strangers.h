/*
 * Erasure strangers -- finds out whether a key or an event is another
 * subject's, so that a match which stems from it needs no review.
 */
#ifndef HOST_FEATURE_ERASURE_VERIFY_ERASURE_STRANGERS_H
#define HOST_FEATURE_ERASURE_VERIFY_ERASURE_STRANGERS_H

#include "feature/erasure/copies/erasure_tables.h"
#include "feature/erasure/events/erasure_checks.h"
#include "feature/erasure/verify/erasure_namesakes.h"

/** Set `tables` and `namesakes`, and zero the rest. */
struct erasure_strangers {
    const struct erasure_tables *tables;
    const struct erasure_namesakes *namesakes;
    struct erasure_names types; /* the aggregate types, once they are read */
    struct arena arena;
    struct map answers; /* the latest ones */
};

/** What a row says about its origin. Each may be TEXT_NONE. */
struct erasure_clues {
    struct text stream, key; /* without `stream`, the key may be any stream's */
    struct text cause;
    struct text person; /* whom an undeclared event names */
};

/** What is known about a row's origin. */
enum erasure_verdict {
    VERDICT_OPEN,     /* nothing; *clues may tell */
    VERDICT_NUMBER,   /* the same, but it has a number or key of the subject */
    VERDICT_SUBJECT,  /* it stems from the subject, or carries its id */
    VERDICT_STRANGER, /* it stems from another known subject */
    /* The same by an undeclared number, which may be another system's id. */
    VERDICT_LIKELY,
};

/** Runs no statement. The clues borrow from the row and `arena`. */
enum erasure_verdict erasure_strangers_judge(const struct erasure_work *work,
                                             const struct erasure_row *row,
                                             struct arena *arena,
                                             struct erasure_clues *clues);

/** Finds out to whom the clues lead. */
enum status erasure_strangers_follow(struct erasure_strangers *strangers,
                                     struct erasure_work *work,
                                     const struct erasure_clues *clues,
                                     enum erasure_verdict *verdict,
                                     struct diag *diag) MUST_CHECK;

/** The event of a row, if it is one or has its copy. */
bool erasure_strangers_event(const struct erasure_row *row, struct arena *arena,
                             struct message *event);

/** Visits the people whom the row's event names, if it has one. */
void erasure_strangers_people(const struct erasure_work *work,
                              const struct erasure_row *row,
                              erasure_person_fn fn, void *arg);

void erasure_strangers_free(struct erasure_strangers *strangers);

#endif
