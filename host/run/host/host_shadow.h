/*
 * Host shadow -- a host's part in side-by-side rebuilds. It chooses the version
 * of each keyed projection that this host runs, adds consumers for shadows, and
 * takes the steps of app/rebuild/shadow_step.h.
 */
#ifndef HOST_RUN_HOST_HOST_SHADOW_H
#define HOST_RUN_HOST_HOST_SHADOW_H

#include "base/status.h"

#include <stdbool.h>
#include <stdint.h>

struct declaration;
struct host;
struct script;
struct host_consumer;

/** Call it after creating the consumers of new scripts. Takes ownership of the
 * `replaced` scripts (or NULL), which may continue to update a live table. */
void host_shadow_open(struct host *host, struct script *replaced);
/** Call it after freeing the consumers. */
void host_shadow_free(struct host *host);

/** Takes a hash of the ids and epochs of all consumers; a change causes a poll.
 */
void host_shadow_notice(struct host *host, uint64_t consumers);
/** Holds the projections until the state of their rebuilds is read again. */
void host_shadow_forget(struct host *host);

/** Whether the consumer may start or apply now. */
bool host_shadow_allows(const struct host_consumer *hosted);
/** Whether a switch can replace the consumer at any moment. Its start must then
 * leave its row unchanged. */
bool host_shadow_may_switch(const struct host_consumer *hosted);
/** Whether a switch or cancel may have caused the consumer's failure, which
 * then needs no report. A poll follows; a failure that repeats after it is
 * real. */
bool host_shadow_may_explain(struct host_consumer *hosted);
/** Adds, removes and moves consumers to match the stored rebuilds. */
enum status host_shadow_arrange(struct host *host,
                                struct diag *diag) MUST_CHECK;
/** May add, remove and move consumers. *worked says whether the round had work,
 * and is set if another round should follow. */
enum status host_shadow_step(struct host *host, bool *worked,
                             struct diag *diag) MUST_CHECK;

/** Whether the reader has changed together with a projection whose new version
 * is not live yet. */
bool host_shadow_is_awaited(const struct host *host,
                            const struct declaration *projection,
                            const struct declaration *reader);

/** Whether the consumer may run, and no side-by-side rebuild of it is under
 * way. */
bool host_shadow_is_idle(const struct host_consumer *hosted);

#endif
