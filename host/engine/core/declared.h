/*
 * Declared -- compares the loaded declaration with the stored fingerprint
 * (engine/rows/fingerprint.h), and changes the consumer's state to match.
 *
 * Without a stored fingerprint, the declaration is stored. Changed code takes
 * effect at once, but the old fingerprint stays, so that `status` reports it
 * until a rebuild. Any other change halts the consumer with
 * DECLARATION_CHANGED, unless a deployment has accepted it. A start with
 * the previous declaration ends that halt.
 *
 * With on_change = "rebuild", a change or a raised revision also halts the
 * consumer, and sets `asks_rebuild`. The state is not REBUILDING, because a
 * host with the old declaration would then do the reset.
 */
#ifndef HOST_ENGINE_CORE_DECLARED_H
#define HOST_ENGINE_CORE_DECLARED_H

#include "engine/core/consumer.h"

enum declared_action {
    DECLARED_NOTHING,
    DECLARED_HALTED,
    DECLARED_RELEASED,
    DECLARED_REBUILDING,
};

struct declared_case {
    const struct fingerprint_change *change;
    bool halted; /* with DECLARATION_CHANGED; otherwise it runs */
    bool rebuild_on_change;
};

/** The rule above. A plan predicts a start with the same function. */
enum declared_action declared_decide(struct declared_case given);

/** The result of a check, to be logged after the commit. */
struct declared_outcome {
    enum declared_action kind;
    struct fingerprint_change change;
};

/** Runs in the caller's transaction, which has read consumer->row. Queues the
 * changes and updates that row's state. Only a running consumer is halted, and
 * only a start (`starting`) ends a halt. */
enum status declared_check(struct consumer *consumer, bool starting,
                           struct declared_outcome *outcome,
                           struct diag *diag) MUST_CHECK;

/** REFUSED if another process has stored a different declaration since this one
 * last read `row`. This process is then outdated. It must stall instead of
 * halting or rebuilding a consumer that other hosts run. */
enum status declared_overtaken(const struct consumer *consumer,
                               const struct consumer_row *row,
                               struct diag *diag) MUST_CHECK;

/** Checks the declaration again, in its own transaction, after a resume, a
 * rebuild or a takeover of partitions. Updates consumer->row and clears
 * `unchecked`. Statuses as step_consumer. */
enum status declared_check_again(struct consumer *consumer,
                                 struct diag *diag) MUST_CHECK;

/** Logs a halt with DECLARATION_CHANGED that another host has caused. */
void declared_log_halted(const struct consumer *consumer);

/** Logs the outcome, unless nothing happened. */
void declared_log(const struct consumer *consumer,
                  const struct declared_outcome *outcome);

/** In the caller's transaction: REFUSED, and sets `outdated`, unless this
 * process runs the current release. A deployment fences the leases of the
 * consumers that it changes, so one call after each change of the leases
 * suffices. */
enum status declared_is_current(struct consumer *consumer,
                                struct diag *diag) MUST_CHECK;

#endif
