/*
 * Status failure -- describes a consumer's halt and its failed messages, with
 * the remedies. Part of status_problem.c.
 */
#ifndef HOST_APP_STATUS_STATUS_FAILURE_H
#define HOST_APP_STATUS_STATUS_FAILURE_H

#include "app/status/status.h"
#include "engine/rows/registry.h"

bool status_failure_is_halted_with(const struct status_consumer *consumer,
                                   enum halt_reason reason);
/** Counts dead letters, which need an operator. Messages that are dead only
 * because they follow a dead letter are not counted. */
int64_t status_failure_count_dead(const struct status_consumer *consumer);
/** Whether the consumer has undelivered messages that are not dead. */
bool status_failure_has_waiting(const struct status_consumer *consumer);

/** Each of these appends the sentence of one problem. */
void status_failure_halted(const struct status_report *report,
                           const struct status_consumer *consumer,
                           struct buffer *sentence);
void status_failure_dead(const struct status_report *report,
                         const struct status_consumer *consumer,
                         struct buffer *sentence);
void status_failure_waiting(bool undeclared, const struct status_report *report,
                            const struct status_consumer *consumer,
                            struct buffer *sentence);
void status_failure_blocked(const struct status_consumer *consumer,
                            struct buffer *sentence);

#endif
