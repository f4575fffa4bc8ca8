/*
 * Publisher state -- the pauses and outages that all hosts and `status` see, in
 * OUTBOX_PUBLISHERS. Each write is its own transaction.
 */
#ifndef HOST_FEATURE_OUTBOX_PUBLISHER_STATE_H
#define HOST_FEATURE_OUTBOX_PUBLISHER_STATE_H

#include "model/publish/outbox.h"

struct publisher_state {
    const char *name;
    bool paused;
    const char *pause_reason; /* NULL: an operator paused it */
    const char *outage;       /* NULL: none */
    int64_t retry_at; /* next retry during an outage, by the database's clock */
    /* The destination's Retry-After gave retry_at, so all workers wait. */
    bool asked;
};

struct publisher_states {
    struct publisher_state *items;
    size_t count;
};

enum status publisher_state_pause(const struct outbox *outbox, const char *name,
                                  bool paused, const char *reason,
                                  struct diag *diag) MUST_CHECK;

/** Stores the publisher's outage, or ends the outage if `error` is NULL. */
enum status publisher_state_outage(const struct outbox *outbox,
                                   const char *name, const char *error,
                                   int64_t delay_us, bool asked,
                                   struct diag *diag) MUST_CHECK;

/** Reads all rows into `arena`. */
enum status publisher_states_read(const struct outbox *outbox,
                                  struct arena *arena,
                                  struct publisher_states *states,
                                  struct diag *diag) MUST_CHECK;

/** A publisher without a row is running. */
struct publisher_state
publisher_states_find(const struct publisher_states *states, const char *name);

#endif
