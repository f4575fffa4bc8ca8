/*
 * Erasure verify -- the read-only search that ends an erasure. It reads every
 * table once for all requests, and reports each match, unless its row stems
 * solely from another subject, or points to one who has the value too.
 *
 * No statement can run while a table is read, so the matches whose origin needs
 * a query wait in a spool until its end.
 */
#ifndef HOST_FEATURE_ERASURE_VERIFY_ERASURE_VERIFY_H
#define HOST_FEATURE_ERASURE_VERIFY_ERASURE_VERIFY_H

#include "feature/erasure/erasure_work.h"

/** Takes the work of each request's last transaction; no transaction may be
 * open. It adds to each report, and sets `partial` in it for a match without
 * --accept. It adds the reported events to work->copies. */
enum status erasure_verify(struct erasure_work *const *works, size_t count,
                           struct diag *diag) MUST_CHECK;

#endif
