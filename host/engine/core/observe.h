/*
 * Observe -- the metrics and spans of a consumer.
 */
#ifndef HOST_ENGINE_CORE_OBSERVE_H
#define HOST_ENGINE_CORE_OBSERVE_H

#include "engine/core/consumer.h"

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

#endif
