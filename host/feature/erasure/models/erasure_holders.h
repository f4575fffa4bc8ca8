/*
 * Erasure holders -- finds the rows of a query table that hold an erased value.
 * It needs no declaration, so it also serves tables that no longer have one.
 */
#ifndef HOST_FEATURE_ERASURE_MODELS_ERASURE_HOLDERS_H
#define HOST_FEATURE_ERASURE_MODELS_ERASURE_HOLDERS_H

#include "feature/erasure/erasure_work.h"

/** The texts are valid during the call. */
typedef void (*erasure_holder_fn)(void *arg, struct text key, struct text text);

struct erasure_holders {
    struct erasure_work *work;
    const char *table, *column;
    /* Reads all rows, instead of those with the subject's keys. */
    bool scans;
    erasure_holder_fn fn;
    void *arg;
};

/** The table must exist. Values that an earlier run recorded for a row count
 * too. */
enum status erasure_holders_find(struct erasure_holders *search,
                                 struct diag *diag) MUST_CHECK;

#endif
