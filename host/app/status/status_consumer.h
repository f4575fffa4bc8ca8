/*
 * Status consumer -- reads each consumer's state, checkpoints, undelivered
 * messages, newest failure and lag. The number of statements does not grow with
 * the number of consumers, except for counting the lag of those that are
 * behind. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_CONSUMER_H
#define HOST_APP_STATUS_STATUS_CONSUMER_H

#include "app/status/status_part.h"

/** Fills the report's consumers, in the caller's transaction. */
enum status status_consumers_read(struct status_reading *reading,
                                  struct diag *diag) MUST_CHECK;

/** The consumer's declaration, or NULL. */
const struct declaration *
status_consumer_declaration(const struct status_request *request,
                            const struct status_consumer *consumer);

/** Returns NULL if the topic is not in the report. */
const struct status_topic *status_topic_find(const struct status_report *report,
                                             const char *name);

#endif
