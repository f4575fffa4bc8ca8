/*
 * Erasure evidence -- decides by the content of a row, or of one JSON object,
 * whether its matches are a namesake's. It must point to the namesake more
 * clearly than to the subject.
 */
#ifndef HOST_FEATURE_ERASURE_VERIFY_ERASURE_EVIDENCE_H
#define HOST_FEATURE_ERASURE_VERIFY_ERASURE_EVIDENCE_H

#include "feature/erasure/copies/erasure_owners.h"
#include "feature/erasure/verify/erasure_namesakes.h"

struct erasure_evidence {
    const struct erasure_namesakes *namesakes;
    const struct erasure_work *work;
    /* The row's origin shows that a number in it is not the subject's. */
    bool unrelated;
    bool collects; /* it may have an entry for each of many people */
};

/** Whether the row's columns explain all the values. */
bool erasure_evidence_row(const struct erasure_evidence *evidence,
                          const struct erasure_row *row,
                          const struct erased_values *values);

/** The same for the names and the scalars of the object around a part. */
bool erasure_evidence_part(const struct erasure_evidence *evidence,
                           const struct erasure_part *part,
                           const struct erased_values *values);

#endif
