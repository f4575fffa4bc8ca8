/*
 * Connector -- publishes batches to one destination, or receives batches from
 * one source: HTTP, stdout, Kafka, RabbitMQ, NATS JetStream or Redis streams.
 *
 * Publishing, receiving and acknowledging block for up to their timeout (plus
 * a host name lookup; a Kafka reader whose broker fails also waits for its
 * session timeout). Call them outside database transactions and off the
 * consumers' thread; connector_thread.h helps with that. A connector connects
 * on first use and reconnects after a failure. One thread uses it at a time,
 * and it must not be used across fork(). It never touches the database.
 */
#ifndef HOST_DRIVER_NET_CONNECTOR_H
#define HOST_DRIVER_NET_CONNECTOR_H

#include "base/arena.h"
#include "base/status.h"
#include "driver/net/cloudevent.h"
#include "driver/net/connector_settings.h"

struct connector;

/** Borrowed until connector_open returns. Optional strings are NULL. */
struct connector_target {
    const char *address;  /* `to` or `from`: "kafka:payments", "https://..." */
    const char *broker;   /* key of `brokers`; defaults to the scheme */
    const char *secret;   /* key of `secrets`; signs HTTP requests */
    const char *exchange; /* RabbitMQ; defaults to the default exchange */
    /** Set to receive, NULL to publish. It names the consumer group or durable
     * consumer, and must be the same after a restart and on every host. */
    const char *group;
};

enum connector_outcome {
    CONNECTOR_SENT,     /* the destination has stored or accepted the message */
    CONNECTOR_REJECTED, /* this message was refused; the attempt counts */
    CONNECTOR_OVERSIZE, /* the message is too large for any retry; park it */
    CONNECTOR_OUTAGE,   /* not this message's fault: the publisher backs off */
    /* sent but not answered; the message may have arrived */
    CONNECTOR_TIMEOUT,
    CONNECTOR_GONE, /* HTTP 410: pause the publisher */
    /* The batch ended before this message; no attempt is counted, and there is
     * no backoff. */
    CONNECTOR_UNTRIED,
};

/** Whether one message may have caused an OUTAGE; see
 * feature/outbox/suspects.h. */
enum connector_doubt {
    CONNECTOR_DOUBT_NONE,
    CONNECTOR_DOUBT_REFUSED, /* not permitted, or not routable */
    CONNECTOR_DOUBT_FAILED,  /* a gateway's error, which overload causes too */
};

struct connector_result {
    enum connector_outcome outcome;
    enum connector_doubt doubt;
    /** No part of the message has left this process. Without this flag, the
     * destination may have acted on the message, whatever the outcome is. */
    bool unsent;
    int64_t retry_after_us; /* from Retry-After; 0: none */
    /** NULL when sent. Otherwise UTF-8, under 500 bytes and free of secrets. */
    const char *error;
};

/**
 * Validates the target and loads its module, without any network I/O. CONFIG:
 * an unknown broker, secret or option, a bad URL, or a missing library.
 */
enum status connector_open(const struct connector_settings *settings,
                           const struct connector_target *target,
                           struct connector **out,
                           struct diag *diag) MUST_CHECK;

/** Unacknowledged messages will be delivered again. NULL is allowed. */
void connector_close(struct connector *connector);

/** Makes the running call and all later ones return as soon as they can. This
 * is the only function that another thread may call meanwhile. */
void connector_interrupt(struct connector *connector);

/**
 * Sends the events concurrently and fills results[0..count). Any subset can
 * fail, so pass at most one event per ordering key. Errors are in `arena`.
 */
void connector_publish(struct connector *connector,
                       const struct cloudevent *events, size_t count,
                       int64_t timeout_us, struct arena *arena,
                       struct connector_result *results);

/** True for Kafka, whose group shares a source among any number of readers.
 * Other sources must have one reader at a time, which takes a lease. */
bool connector_shares_source(const struct connector *connector);

/**
 * How far one partition of a source has been read. The inbox stores it with the
 * messages, because a broker's own record ends with its topic or stream. The
 * meaning of `next` and `proof` depends on the transport.
 */
struct connector_cursor {
    int32_t partition;
    int64_t epoch; /* how often the source was found to be recreated */
    int64_t next;
    /* fingerprint of the source or of its last message; 0: none */
    int64_t proof;
    char entry[48]; /* Redis: the id of the last entry */
    /* the cursor was stored when the inbox had a different `from` */
    bool moved;
    bool recreated; /* reports a new source that keeps the epoch; not stored */
};

struct connector_batch {
    /* the caller's array, with room for `max` messages */
    struct wire_message *messages;
    size_t max;
    struct arena *arena;
    /** The stored cursors, passed after the connector has set `wants_cursors`.
     * Valid for one call. */
    bool has_stored;
    const struct connector_cursor *stored;
    size_t stored_count;
    /* results */
    size_t count;
    /* store these cursors before acknowledging the batch */
    struct connector_cursor *cursors;
    size_t cursor_count;
    bool wants_cursors; /* call again with the stored cursors */
};

/**
 * Waits up to `wait_us` for a message, then returns up to `max` in the source's
 * order, with their bytes in `arena`. `count` is 0 when none came. Connecting
 * may take CONNECTOR_CONNECT_US longer. Messages that an earlier reader or call
 * left unacknowledged come first. UNAVAILABLE: back off and call it again.
 */
enum status connector_receive(struct connector *connector,
                              struct connector_batch *batch, int64_t wait_us,
                              struct diag *diag) MUST_CHECK;
#define CONNECTOR_CONNECT_US INT64_C(5000000)

/** Whether the last connector_receive found the source empty. While a reader
 * joins its group or recovers, a batch can be empty although the source is
 * not. */
bool connector_drained(const struct connector *connector);

/** Sets *lag to the number of messages that all readers have yet to
 * acknowledge, or to -1 if the broker cannot report it. It receives no
 * messages. Call it with no batch outstanding. */
enum status connector_measure(struct connector *connector, int64_t *lag,
                              struct diag *diag) MUST_CHECK;

/** Returns a clock_monotonic time such that every message that the source held
 * at that time is acknowledged, or 0 if unknown. Receiving and measuring
 * advance it. */
int64_t connector_read_through(const struct connector *connector);

/** Acknowledges the whole batch of the last connector_receive. UNAVAILABLE:
 * the batch may be delivered again. */
enum status connector_acknowledge(struct connector *connector,
                                  int64_t timeout_us,
                                  struct diag *diag) MUST_CHECK;

/** Whether a call is far past its deadline. Another thread than the caller's
 * asks this, and repeatedly. The call still uses its arguments, so only the end
 * of the process can replace the connector. */
bool connector_is_stuck(struct connector *connector);
#define CONNECTOR_STUCK                                                        \
    "the connector has not answered in time, so its worker is replaced"

/** Returns a warning from publishing once, or NULL. */
const char *connector_take_warning(struct connector *connector);

#endif
