/*
 * Running hosts -- determines whether a host of any application runs.
 */
#ifndef HOST_APP_RUNNING_HOSTS_H
#define HOST_APP_RUNNING_HOSTS_H

#include "app/application.h"

/** A killed worker counts until its lease has expired. */
enum status running_hosts_any(struct application *app, bool *any,
                              struct diag *diag) MUST_CHECK;

#endif
