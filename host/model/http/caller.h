/*
 * Caller -- lets a listener of a topic wait for HTTP responses outside its
 * transaction. A batch with a suspended handler is rolled back, and is applied
 * again when all its responses have arrived.
 */
#ifndef HOST_MODEL_HTTP_CALLER_H
#define HOST_MODEL_HTTP_CALLER_H

#include "engine/core/consumer.h"
#include "model/effect/listener.h"

struct caller;

/** The arguments are borrowed. The new object installs itself with
 * listener_set_gate. */
struct caller *caller_new(struct listener *listener,
                          const struct declaration *declaration,
                          const struct effects_options *effects);
void caller_free(struct caller *caller); /* NULL is allowed */

/** Runs one step of the listener. Call it instead of step_consumer. */
enum status caller_step(struct caller *caller, struct consumer *consumer,
                        const struct high_water_mark *mark, bool *worked,
                        struct diag *diag) MUST_CHECK;

/** Whether a batch is suspended. */
bool caller_is_suspended(const struct caller *caller);
/** Whether any of its handlers has reached ctx:http. */
bool caller_has_called(const struct caller *caller);
/** Returns true once after a batch in which this host could not make a call;
 * see FAILURE_CONFIG. */
bool caller_take_lack(struct caller *caller);
/** Microseconds until the rate limit lets a waiting message start, or 0 if no
 * message waits. */
int64_t caller_delay(const struct caller *caller);

#endif
