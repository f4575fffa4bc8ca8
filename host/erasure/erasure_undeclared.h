/*
 * Erasure of undeclared members -- reports the subject's events that still hold
 * an erased value, because `personal` does not list the member.
 */
#ifndef HOST_ERASURE_ERASURE_UNDECLARED_H
#define HOST_ERASURE_ERASURE_UNDECLARED_H

#include "erasure/erasure_work.h"

/** Reads the subject's streams and keys. Call it after the events' rewrite. */
enum status erasure_undeclared_report(struct erasure_work *work,
                                      struct diag *diag) MUST_CHECK;

#endif
