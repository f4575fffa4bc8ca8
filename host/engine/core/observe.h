/*
 * Observe -- the metrics and spans of a consumer.
 */
#ifndef HOST_ENGINE_CORE_OBSERVE_H
#define HOST_ENGINE_CORE_OBSERVE_H

#include "base/telemetry/meter.h"
#include "engine/core/consumer.h"
#include "engine/core/poll.h"

/** Calls the applier for `unit`, which the applier knows as `index`. */
enum status observe_apply(struct consumer *c, const struct unit *unit,
                          size_t index, enum apply_verdict *verdict,
                          struct failure *failure,
                          struct diag *diag) MUST_CHECK;

/** Adds the handler durations of a batch to the host's metrics. */
void observe_flush(struct consumer *c);

/* After a commit: these add to c->counters.applied or c->counters.failed, and
 * to the metrics. */
void observe_applied(struct consumer *c, int64_t messages);
void observe_failed(struct consumer *c, const struct failure *failure);

/** Like observe_applied, for a page of which this worker counts only `handled`
 * messages in the metrics. */
void observe_passed(struct consumer *c, int64_t messages, int64_t handled);
void observe_fired(struct consumer *c);

/** Samples the batch's keys, and returns the number of messages up to `through`
 * that it counts as handled. With a key function, every worker reads every
 * message, so a message counts in the partition of its first key. */
int64_t observe_page(struct consumer *c, const struct poll *poll,
                     int64_t through);

/** Whether the poll counts a message for which no key is known. */
bool observe_counts_keyless(const struct consumer *c, const struct poll *poll,
                            const struct message *message);

/** Sets the account for the consumer's work. It must outlive the consumer. */
void observe_attach(struct consumer *c, struct meter_account *account);

#endif
