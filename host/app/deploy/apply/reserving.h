/*
 * Reserving -- chooses and stores the reservations (engine/rows/reservation.h)
 * of running scripts whose consumers a later release owns.
 */
#ifndef HOST_APP_DEPLOY_APPLY_RESERVING_H
#define HOST_APP_DEPLOY_APPLY_RESERVING_H

#include "app/application.h"

/** Stores them under the instance, and fences the owners. */
enum status reserving_store(struct application *app, const char *instance,
                            struct diag *diag) MUST_CHECK;

/** Restarts deploy.keep_missed for the ranges that replace a reservation. */
enum status reserving_renew(struct application *app,
                            struct diag *diag) MUST_CHECK;

/** Sets *obeyed unless a working consumer with another key still has several
 * workers, or partitions at different positions. */
enum status reserving_is_obeyed(struct application *app, bool *obeyed,
                                struct diag *diag) MUST_CHECK;

#endif
