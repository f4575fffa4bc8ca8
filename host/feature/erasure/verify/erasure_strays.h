/*
 * Erasure strays -- reports the events in which `forget --scan` of 0.4.0 found
 * an erased value. Its request has a line "stray ID" for each, but no digest of
 * the value, so the final search cannot find them again.
 */
#ifndef HOST_FEATURE_ERASURE_VERIFY_ERASURE_STRAYS_H
#define HOST_FEATURE_ERASURE_VERIFY_ERASURE_STRAYS_H

#include "feature/erasure/erasure_work.h"

/** Keeps the request open until each such event is deleted, declared as
 * personal or accepted. */
enum status erasure_strays_report(struct erasure_work *work,
                                  struct diag *diag) MUST_CHECK;

#endif
