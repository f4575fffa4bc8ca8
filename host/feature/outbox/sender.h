/*
 * Sender -- sends batches to one publisher on a background thread, one message
 * per ordering key at a time, and backs off while the destination is down. Each
 * relay and route has its own sender, so a slow destination delays nothing
 * else.
 */
#ifndef HOST_FEATURE_OUTBOX_SENDER_H
#define HOST_FEATURE_OUTBOX_SENDER_H

#include "base/log.h"
#include "base/telemetry/telemetry.h"
#include "driver/net/connector.h"
#include "feature/outbox/publisher_state.h"
#include "model/publisher.h"

/** No further message is started once a batch has run for this long. */
#define SENDER_BATCH_US CLOCK_SECOND

struct sender;

/** A message to send. Set its outcome to UNTRIED; any other initial outcome is
 * kept as the result. */
struct delivery {
    struct cloudevent event;
    struct connector_result result;
    bool unanswered; /* its OUTAGE is a timeout while nothing else succeeded */
    bool begun;      /* it may have arrived, even if its outcome is UNTRIED */
};

/** Replaces the connector: a Lua function, or the testing kit. */
struct sender_function {
    struct connector_result (*send)(void *self, const char *publisher,
                                    const struct cloudevent *event,
                                    struct arena *arena);
    void (*close)(void *self); /* may be NULL */
    void *self;
    bool immediate; /* `send` never blocks, so it needs no thread */
};

/** Borrowed until sender_close, except for the function, which is owned. */
struct sender_options {
    const struct publisher *publisher;
    const struct connector_settings *connectors;
    struct sender_function function;
    const struct outbox *outbox;
    const struct clock *clock;
    const struct log *log;
    struct telemetry telemetry;
    void (*wake)(void *); /* called on the thread after each job */
    void *wake_data;
};

/** Opens the connector of a publisher that has an address. CONFIG names the
 * declaration. */
enum status sender_connect(const struct connector_settings *connectors,
                           const struct publisher *publisher,
                           struct connector **out,
                           struct diag *diag) MUST_CHECK;

enum status sender_open(const struct sender_options *options,
                        struct sender **out, struct diag *diag) MUST_CHECK;
void sender_close(struct sender *sender); /* NULL is allowed */

const struct publisher *sender_publisher(const struct sender *sender);

/** The CloudEvents source: `prefix` and the percent-encoded name. */
struct text sender_source(struct arena *arena, const char *prefix,
                          const char *name);

/** The event with all its texts copied into `arena`. */
struct cloudevent sender_copy_event(struct arena *arena,
                                    struct cloudevent event);

/** Runs a job on the thread, which must be idle. */
void sender_start(struct sender *sender, void (*job)(void *), void *data);
bool sender_busy(const struct sender *sender);

/** Waits for the job, and interrupts it at `until` (monotonic). Nothing is sent
 * afterwards. */
void sender_stop(struct sender *sender, int64_t until);

/**
 * Called by a job: sends the deliveries, in order per key. After a failure, the
 * later deliveries of the same key stay UNTRIED. An outcome is TIMEOUT only if
 * another message succeeded at the same time; otherwise a timeout is an OUTAGE.
 */
void sender_send(struct sender *sender, struct delivery *const *deliveries,
                 size_t count, struct arena *arena);

/** Returns how often the delivery has met an outage that it may have caused
 * itself, or 0 if its last result was not such an outage. Call it from a
 * job. */
int sender_doubts(const struct sender *sender, const struct delivery *delivery);

/** After a job: logs and stores an outage or its end, and pauses a publisher
 * that is gone. It runs its own transaction and can be repeated. */
enum status sender_record(struct sender *sender, struct diag *diag) MUST_CHECK;

/** Shows in `status` why the source cannot be read or updated; a NULL `error`
 * clears the report. It runs its own transaction. */
enum status sender_record_stall(struct sender *sender, const char *error,
                                struct diag *diag) MUST_CHECK;

/** Applies a stored pause, and a Retry-After that another sender received. It
 * may run its own transaction. */
enum status sender_follow(struct sender *sender,
                          const struct publisher_state *state,
                          struct diag *diag) MUST_CHECK;

/** Before a stop or reload: ends, for all hosts, the wait for a Retry-After
 * that this sender received. It runs its own transaction. */
enum status sender_end_wait(struct sender *sender,
                            struct diag *diag) MUST_CHECK;

/** Microseconds until the next batch may start; INT64_MAX while the sender is
 * busy, paused or stopped. */
int64_t sender_delay(const struct sender *sender);

/** BUSY: the last batch met an outage. The sender must be idle. */
enum status sender_report(const struct sender *sender,
                          struct diag *diag) MUST_CHECK;

/** Whether the outcome counts as an attempt of its message. */
static inline bool delivery_failed(const struct delivery *delivery)
{
    enum connector_outcome outcome = delivery->result.outcome;

    return outcome == CONNECTOR_REJECTED || outcome == CONNECTOR_OVERSIZE ||
           outcome == CONNECTOR_TIMEOUT;
}

/** Call it in every round. If the connector is stuck, it stores that as an
 * outage and ends the process. */
void sender_watch(struct sender *sender);

#endif
