/*
 * Installation name -- stores the setting `installation` when a host starts,
 * and the time from which delivery ids derive from causes
 * (model/delivery_id.h).
 */
#ifndef HOST_APP_INSTALLATION_NAME_H
#define HOST_APP_INSTALLATION_NAME_H

#include "app/application.h"

/** Stores only what is missing. BUSY for a new name while other
 * hosts run, because they would give the same work other keys. */
enum status installation_name_apply(struct application *app,
                                    struct diag *diag) MUST_CHECK;

/** Reads the stored names again, at intervals: another host may have stored one
 * while this one was paused. Call it outside a transaction, before work that
 * derives idempotency keys. */
enum status installation_name_refresh(struct application *app,
                                      struct diag *diag) MUST_CHECK;

#endif
