/*
 * Transport -- what each kind of connector implements. A transport holds one
 * session. When a call fails, connector.c closes the session and connects
 * again on the next call, so transports need no recovery code of their own.
 * Deadlines are values of clock_monotonic.
 */
#ifndef HOST_DRIVER_NET_TRANSPORT_H
#define HOST_DRIVER_NET_TRANSPORT_H

#include "base/clock.h"
#include "driver/net/endpoint.h"

/** A message that is being published. */
struct transport_send {
    const struct cloudevent *event;
    struct wire_message wire;
    struct connector_result *result;
    bool has_outcome;
};

struct transport_batch {
    struct transport_send *sends;
    size_t count;
    size_t outstanding;
    int64_t deadline;
    struct arena *arena;
    const char *warning; /* a constant text that the transport may set */
};

struct transport_receipt {
    struct wire_message *messages;
    size_t count, max;
    int64_t deadline; /* deadline for receiving the first message */
    struct arena *arena;
    size_t bytes;
    size_t gaps;      /* number of messages that stand for gaps */
    bool catching_up; /* an empty batch does not mean an empty source */
    bool restart;     /* discard the batch and reconnect, without an error */
    /* See struct connector_batch. */
    bool has_stored, wants_cursors;
    const struct connector_cursor *stored;
    struct connector_cursor *cursors;
    size_t stored_count, cursor_count;
};

struct transport_backlog {
    int64_t lag;    /* starts as -1, which means unknown */
    int64_t unseen; /* at most this many more messages may be in transit */
    /** Whether the readers have consumed the backlog that was measured when
     * this flag was last true. The transport sets the flag for a shared source;
     * otherwise connector.c counts the messages. */
    bool reached;
};

struct transport {
    enum cloudevent_binding binding;
    bool shares_source;
    size_t session_size; /* connect gets this many zeroed bytes */
    /** Validates the endpoint without I/O. `check` and `close` may be NULL. */
    enum status (*check)(const struct endpoint *, struct diag *);
    /** The endpoint outlives the session. `close` is also called after a failed
     * connect. */
    enum status (*connect)(void *session, const struct endpoint *,
                           int64_t deadline, struct diag *);
    void (*close)(void *session);
    /** The returned status sets the outcome of outstanding messages. OK and
     * LIMIT: untried; BUSY: timed out; any other status: an outage. */
    enum status (*publish)(void *session, struct transport_batch *,
                           struct diag *);
    enum status (*receive)(void *session, struct transport_receipt *,
                           struct diag *);
    enum status (*acknowledge)(void *session, int64_t deadline, struct diag *);
    /** A session that only measures must not take messages from the source. */
    enum status (*measure)(void *session, struct transport_backlog *,
                           struct diag *);
};

extern const struct transport transport_http, transport_stdout;

/** Records a message's outcome unless it has one. `error` is copied. */
void transport_set_outcome(struct transport_batch *batch,
                           struct transport_send *send,
                           enum connector_outcome outcome, const char *error);

/** Milliseconds until the deadline; 0 after it or after an interrupt. */
int transport_left_ms(const struct endpoint *endpoint, int64_t deadline);
/** Like transport_left_ms, but limited to a short slice, for waits that an
 * interrupt cannot end. */
int transport_slice_ms(const struct endpoint *endpoint, int64_t deadline);

/** Reports a timeout in `diag` and returns BUSY. */
enum status transport_timeout(struct diag *diag);

/** A received batch ends when it holds this many bytes. */
#define TRANSPORT_RECEIPT_BYTES ((size_t)8 << 20)
bool transport_has_room(const struct transport_receipt *receipt);

/** Adds a message, or a header of the last message. Both copy their texts. */
void transport_add_message(struct transport_receipt *receipt, struct text key,
                           struct text body);
void transport_add_header(struct transport_receipt *receipt, struct text name,
                          struct text value);

/** If several headers of the last message have exactly the same name, keeps
 * only the last of them. */
void transport_drop_overridden(struct transport_receipt *receipt);

/** Sets the last message's position. The epoch of `cursor` is appended unless
 * it is 0, so that a recreated source does not repeat earlier positions. */
void transport_add_position(struct transport_receipt *receipt,
                            const struct connector_cursor *cursor,
                            const char *format, ...) PRINTF_LIKE(3, 4);

/** Adds a placeholder for `count` deleted messages; the format describes their
 * positions. Unless `exact` is set, the count is an upper limit. */
void transport_add_gap(struct transport_receipt *receipt,
                       const struct connector_cursor *cursor, int64_t count,
                       bool exact, const char *format, ...) PRINTF_LIKE(5, 6);

/** A positive hash of the last message's content and `salt`. */
int64_t transport_proof(const struct transport_receipt *receipt, int64_t salt);

/** Whether the receipt has the stored cursors. If not, requests them for the
 * next call. */
bool transport_has_cursors(struct transport_receipt *receipt);
/** NULL if the partition has no stored cursor. */
const struct connector_cursor *
transport_stored_cursor(const struct transport_receipt *receipt,
                        int32_t partition);
/** Adds a cursor that is to be stored with this batch. */
void transport_cursor(struct transport_receipt *receipt,
                      const struct connector_cursor *cursor);

/** CONFIG: an option is not in `known`, which ends with NULL. A name that ends
 * with a dot stands for every option with that prefix. */
enum status transport_check_options(const struct endpoint *endpoint,
                                    const char *const *known,
                                    struct diag *diag) MUST_CHECK;
/** NULL when the option is not set. */
const char *transport_option(const struct endpoint *endpoint, const char *name);
/** Reads an integer option; *value is unchanged if the option is not set.
 * CONFIG unless the value is from 1 to `max`. */
enum status transport_count_option(const struct endpoint *endpoint,
                                   const char *name, long max, long *value,
                                   struct diag *diag) MUST_CHECK;

#endif
