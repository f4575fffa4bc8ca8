/*
 * Status unattended -- the rule for jobs and messages that are due while none
 * is attempted.
 */
#ifndef HOST_APP_STATUS_STATUS_UNATTENDED_H
#define HOST_APP_STATUS_STATUS_UNATTENDED_H

#include "app/status/status_code.h"
#include "app/status/status_part.h"

#define STATUS_UNATTENDED_US (30 * CLOCK_SECOND)

/** Sets *unattended if work was due at the time `since`, and none has been
 * attempted after it. */
typedef enum status (*status_unattended_fn)(void *arg, int64_t since,
                                            bool *unattended,
                                            struct diag *diag);

/** Whether every poll finds unattended work. A running host may be between two
 * attempts, or about to notice a resume, so this can wait a moment. Call it
 * outside a transaction. A failed poll is reported as a problem. */
bool status_unattended_confirm(const struct status_reading *reading,
                               status_unattended_fn poll, void *arg);

/** Adds the problem. `owner` is a word such as "listener", and `work` a plural.
 */
void status_unattended_say(struct status_report *report, enum status_code code,
                           const char *owner, const char *name,
                           const char *work);

#endif
