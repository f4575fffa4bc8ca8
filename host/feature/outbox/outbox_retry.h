/*
 * Outbox retry -- makes parked messages pending again, on an operator's
 * request.
 */
#ifndef HOST_FEATURE_OUTBOX_OUTBOX_RETRY_H
#define HOST_FEATURE_OUTBOX_OUTBOX_RETRY_H

#include "engine/operate/operate.h"
#include "feature/outbox/outbox_list.h"
#include "model/publish/outbox.h"

/**
 * Makes the parked messages pending and due now, with their attempts reset. It
 * uses transactions of OPERATION_ROWS rows (engine/operate/operation_walk.h),
 * and the filter's `status` must be "parked". A dry run reports each message as
 * a struct outbox_row.
 */
enum status outbox_retry(const struct operate_env *env,
                         const struct outbox_filter *filter, int64_t *changed,
                         struct diag *diag) MUST_CHECK;

/** Deletes the messages with the filter's `status`, like outbox_retry.
 * Rows of another program's outbox stay in its table and are never sent. */
enum status outbox_delete(const struct operate_env *env,
                          const struct outbox_filter *filter, int64_t *changed,
                          struct diag *diag) MUST_CHECK;

/** Deletes the matching delayed messages, in one transaction per page, and adds
 * their number to *deleted. After CONFLICT, call it again. */
enum status outbox_retry_delete_delayed(const struct outbox *outbox,
                                        const struct outbox_filter *filter,
                                        const struct row_selection *selection,
                                        int64_t *deleted,
                                        struct diag *diag) MUST_CHECK;

#endif
