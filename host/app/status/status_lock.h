/*
 * Status lock -- lets a report continue when another session has locked one of
 * its tables. Only the first lock is awaited for the usual time. Each part that
 * meets a lock stays unread, and the report names the locked tables.
 */
#ifndef HOST_APP_STATUS_STATUS_LOCK_H
#define HOST_APP_STATUS_STATUS_LOCK_H

#include "app/status/status_part.h"

/** Connects a loaded application whose usual opening has met a lock. It checks
 * nothing, so use it only for status_read. After a failure, the application has
 * no connection. */
enum status status_lock_connect(struct application *app,
                                struct diag *diag) MUST_CHECK;

/** These enclose the reads of a report, outside a transaction. The second one
 * adds the problems of the locks, before all others. */
void status_lock_begin(const struct status_reading *reading);
void status_lock_end(const struct status_reading *reading);

/**
 * Call it after a read whose result is *status. Returns true if a statement has
 * met a lock since the last call, even one whose failure was ignored. The
 * figures of that read are then unknown, and *status says whether the report
 * can continue. An open transaction is replaced by a new one.
 */
bool status_lock_met(const struct status_reading *reading, enum status *status,
                     struct diag *diag);

/** Looks for locked tables, after another connection got no answer. Call it
 * outside a transaction. */
void status_lock_suspect(const struct status_reading *reading);

/** Whether the report has met a lock, and has no time left for a pause of `us`
 * and another read. */
bool status_lock_is_late(const struct status_report *report, int64_t us);

/** CONFLICT, with the report's first problem, if the report has met a lock. */
enum status status_lock_failure(const struct status_report *report,
                                struct diag *diag) MUST_CHECK;

#endif
