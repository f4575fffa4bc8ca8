/*
 * Relay -- drains one source into one publisher: scan, claim, send, store the
 * outcomes. The host calls it between the batches of its consumers. Sending
 * happens on the sender's thread, with no transaction open.
 */
#ifndef HOST_FEATURE_OUTBOX_RELAY_H
#define HOST_FEATURE_OUTBOX_RELAY_H

#include "driver/net/relay_source.h"
#include "engine/partition/leases.h"
#include "feature/outbox/sender.h"

struct relay;

/** The relay owns the source. Everything else is borrowed. */
struct relay_options {
    const char *name; /* for log and error messages */
    struct text event_source;
    struct relay_source source;
    struct sender *sender;
    struct db *db;
    const struct clock *clock;
    const struct log *log;
    int partitions;
    size_t batch;
    int64_t claim_us;
    int64_t poll_min_us, poll_max_us;
};

struct relay *relay_new(const struct relay_options *options);
/** The sender must be idle. NULL is allowed. */
void relay_free(struct relay *relay);

/** The leases of the key partitions that the relay drains. The coordinator
 * fills them. */
struct leases *relay_leases(struct relay *relay);

/** Notifies the relay that messages may have been staged. The relay polls soon,
 * or at once if `urgent`. */
void relay_wake(struct relay *relay, bool urgent);

/** Notifies the relay that this worker has staged messages for it. It polls at
 * once, unless its scans have to skip rows. */
void relay_expect(struct relay *relay);

/** Makes the next steps delete the rows that are no longer needed. */
void relay_prune_soon(struct relay *relay);

/** Microseconds until relay_step has work; INT64_MAX while it is sending. */
int64_t relay_delay(const struct relay *relay);

/** Stores the outcomes of the finished batch and starts the next one. Only
 * transient errors of the host's database are returned; other errors are
 * logged, and the step is retried later. */
enum status relay_step(struct relay *relay, bool *worked,
                       struct diag *diag) MUST_CHECK;

/** The number of messages that the relay has stored as sent. */
int64_t relay_sent(const struct relay *relay);

/** Whether the relay has sent all it can since the last relay_wake. It waits
 * for the rows of other hosts for at most the duration of a claim. */
bool relay_is_idle(const struct relay *relay);

/** Reports why an idle relay has not finished: BUSY if messages are waiting,
 * otherwise the source's error. */
enum status relay_report(const struct relay *relay,
                         struct diag *diag) MUST_CHECK;

/** A held relay finishes its batch, and starts no other. */
void relay_hold(struct relay *relay, bool held);
/** Whether a batch is in flight. The probe of an outage does not count. */
bool relay_is_sending(const struct relay *relay);

#endif
