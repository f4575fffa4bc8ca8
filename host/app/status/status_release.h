/*
 * Status release -- the current release, and the release and the files of each
 * live host. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_RELEASE_H
#define HOST_APP_STATUS_STATUS_RELEASE_H

#include "app/status/status_part.h"

/** Fills report->head and report->hosts; in the caller's transaction. */
enum status status_release_read(struct status_reading *reading,
                                struct diag *diag) MUST_CHECK;

/** Whether a deployment has begun its changes, and nothing continues it. */
bool status_release_is_interrupted(const struct status_report *report);

/** Whether the host has files, and they are not the current release. */
bool status_release_differs(const struct status_report *report,
                            const struct status_host *host);

/** Adds the problems and notes of hosts, deployments and the local files. */
void status_release_judge(const struct status_request *request,
                          struct status_report *report);

#endif
