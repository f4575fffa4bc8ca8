/*
 * Relay source -- a store of messages that the relay drains: the OUTBOX table,
 * or another program's table or collection. The source reads and writes rows;
 * the relay (feature/outbox/relay.h) decides on order, retries and parking.
 * Times are microseconds since 1970. One thread uses a source at a time.
 */
#ifndef HOST_DRIVER_NET_RELAY_SOURCE_H
#define HOST_DRIVER_NET_RELAY_SOURCE_H

#include "base/uuid.h"
#include "driver/net/cloudevent.h"

enum relay_state { RELAY_PENDING, RELAY_CLAIMED, RELAY_PARKED };

/** An unsent row. Its texts are valid during the callback. */
struct relay_candidate {
    struct text id;  /* identifies the row; any bytes */
    struct text key; /* TEXT_NONE: unordered */
    enum relay_state state;
    /* time of the next attempt (PENDING) or of the claim's expiry (CLAIMED); 0:
     * now */
    int64_t due_at;
};

/** A claimed row. Its texts are valid during the callback. */
struct relay_row {
    struct text id;
    int attempts;            /* including this claim */
    struct cloudevent event; /* the relay fills `source` and `key` */
    const char *error;       /* set for a malformed row, which is parked */
};

struct relay_claim {
    struct uuid token;
    int64_t now;
    int64_t expires_at;
};

struct relay_failure {
    struct text id;
    const char *error;
    bool parked;
    int64_t retry_at;
};

struct relay_outcome {
    struct text *sent;
    size_t nsent;
    /* Rows to make pending again, without counting the attempt. */
    struct text *released;
    size_t nreleased;
    /* For each of those rows, the error of a send that may have arrived, or
     * NULL. Such rows come first. */
    const char **unconfirmed;
    struct relay_failure *failed;
    size_t nfailed;
};

typedef void (*relay_candidate_fn)(void *arg,
                                   const struct relay_candidate *candidate);
typedef void (*relay_row_fn)(void *arg, const struct relay_row *row);

struct relay_source_ops {
    /** Reports the first `limit` unsent rows of any state in delivery order.
     * With each row, it must report all earlier unsent rows of the same key.
     * Reading from one snapshot guarantees that. */
    enum status (*scan)(void *self, size_t limit, relay_candidate_fn fn,
                        void *arg, struct diag *diag);
    /** Claims each row in `ids` that is pending and due, or whose claim has
     * expired. Adds 1 to the attempts of the claimed rows, and reports them in
     * any order. */
    enum status (*claim)(void *self, const struct relay_claim *claim,
                         const struct text *ids, size_t count, relay_row_fn fn,
                         void *arg, struct diag *diag);
    /** Stores the outcome of rows that still have the claim's token, and clears
     * the token. The call is repeated after a failure. */
    enum status (*store_outcomes)(void *self, const struct relay_claim *claim,
                                  const struct relay_outcome *outcome,
                                  struct diag *diag);
    /** Deletes a batch of state that is no longer needed. May be NULL. */
    enum status (*prune)(void *self, int64_t now, bool *more,
                         struct diag *diag);
    void (*close)(void *self);
    /** The source has its own connection, so it runs on the publisher's
     * thread. */
    bool remote;
};

struct relay_source {
    const struct relay_source_ops *ops;
    void *self;
};

#endif
