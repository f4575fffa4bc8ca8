/*
 * Status problem -- describes problems and their remedies, using only the
 * report. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_PROBLEM_H
#define HOST_APP_STATUS_STATUS_PROBLEM_H

#include "app/status/status.h"

/** Adds the problems of scripts, topics and consumers, the worst first. */
void status_problem_find(const struct status_request *request,
                         struct status_report *report);

/** Whether messages wait for the consumer with no other known cause. */
bool status_problem_stalled(const struct status_report *report,
                            const struct status_consumer *consumer);

/** Describes what has held the mark of one of the consumer's sources for a
 * second, or returns NULL. */
const char *status_problem_held_mark(const struct status_report *report,
                                     const struct status_consumer *consumer);

#endif
