/*
 * Erasure namesakes -- the other subjects whose events hold an erased value,
 * such as the subject's neighbours. Each is known by its id, the keys of its
 * events, and the personal values that nobody else has.
 */
#ifndef HOST_FEATURE_ERASURE_VERIFY_ERASURE_NAMESAKES_H
#define HOST_FEATURE_ERASURE_VERIFY_ERASURE_NAMESAKES_H

#include "feature/erasure/copies/erasure_tables.h"

struct erasure_holder; /* a person, or a stream or key of events */

/** Set the first three members, and zero the rest. It knows nobody until it is
 * read. */
struct erasure_namesakes {
    struct erasure_work *const *works;
    size_t nworks;
    const struct erased_values *values; /* of all works */
    bool read;
    struct arena arena;
    struct erasure_holder **holders;
    size_t count;
    struct map ids;     /* the last holder with each id */
    struct map uniques; /* the holder of each personal value, case-folded */
    struct map starts;  /* the longest of those with each first word */
    struct map spread;  /* by digest, the number of people with the value */
};

/** Reads all events, up to three times. */
enum status erasure_namesakes_read(struct erasure_namesakes *namesakes,
                                   const struct erasure_tables *tables,
                                   struct diag *diag) MUST_CHECK;

/** How a text points to a person. */
enum erasure_sign { SIGN_ID, SIGN_KEY, SIGN_UNIQUE };

typedef void (*erasure_sign_fn)(void *arg, const struct erasure_holder *person,
                                enum erasure_sign sign);

/** Visits the people whose id or key the text is, or whose unique value it
 * holds. */
void erasure_namesakes_find(const struct erasure_namesakes *namesakes,
                            struct text text, erasure_sign_fn fn, void *arg);

/** Whether the id is that of a namesake whom a personal event names. */
bool erasure_namesakes_know(const struct erasure_namesakes *namesakes,
                            struct text id);

bool erasure_namesakes_has(const struct erasure_namesakes *namesakes,
                           const struct erasure_holder *person,
                           const struct erased_value *value);

/** Whether several other subjects have the value. */
bool erasure_namesakes_share(const struct erasure_namesakes *namesakes,
                             const struct erased_value *value);

void erasure_namesakes_free(struct erasure_namesakes *namesakes);

#endif
