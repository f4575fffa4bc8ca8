/*
 * Transport -- what each kind of connector implements. A transport holds one
 * session. When a call fails, connector.c closes the session and connects
 * again on the next call, so transports need no recovery code of their own.
 * Deadlines are values of clock_monotonic.
 */
#ifndef HOST_CONNECTOR_TRANSPORT_H
#define HOST_CONNECTOR_TRANSPORT_H

#include "base/clock.h"
#include "connector/endpoint.h"

/** A message that is being published. */
struct transport_send {
    const struct cloudevent *event;
    struct wire_message wire;
    struct connector_result *result;
    bool settled;
};

struct transport_batch {
    struct transport_send *sends;
    size_t count;
    size_t unsettled;
    int64_t deadline;
    struct arena *arena;
};

struct transport_receipt {
    struct wire_message *messages;
    size_t count, max;
    int64_t deadline; /* for the first message */
    struct arena *arena;
    size_t bytes;
    bool catching_up; /* an empty batch does not mean an empty source */
};

struct transport {
    enum cloudevent_binding binding;
    bool shares_source;
    size_t session_size; /* connect gets this many zeroed bytes */
    /** Validates without I/O. This and `close` may be NULL. */
    enum status (*check)(const struct endpoint *, struct diag *);
    /** The endpoint outlives the session. `close` also follows a failure. */
    enum status (*connect)(void *session, const struct endpoint *,
                           int64_t deadline, struct diag *);
    void (*close)(void *session);
    /** The status decides the unsettled messages. OK and LIMIT: untried; BUSY:
     * timed out; any other: an outage. */
    enum status (*publish)(void *session, struct transport_batch *,
                           struct diag *);
    enum status (*receive)(void *session, struct transport_receipt *,
                           struct diag *);
    enum status (*acknowledge)(void *session, int64_t deadline, struct diag *);
};

extern const struct transport transport_http, transport_stdout;

/** Records a message's outcome unless it has one. `error` is copied. */
void transport_settle(struct transport_batch *batch,
                      struct transport_send *send,
                      enum connector_outcome outcome, const char *error);

/** Milliseconds until the deadline; 0 after it or after an interrupt. */
int transport_left_ms(const struct endpoint *endpoint, int64_t deadline);
/** The same, but short enough for a wait that an interrupt cannot end. */
int transport_slice_ms(const struct endpoint *endpoint, int64_t deadline);

/** Returns BUSY. */
enum status transport_timeout(struct diag *diag);

/** A received batch ends when it holds this many bytes. */
#define TRANSPORT_RECEIPT_BYTES ((size_t)8 << 20)
bool transport_has_room(const struct transport_receipt *receipt);

/** Adds a message, or a header of the last message. Both copy their texts. */
void transport_add_message(struct transport_receipt *receipt, struct text key,
                           struct text body, struct text position);
void transport_add_header(struct transport_receipt *receipt, struct text name,
                          struct text value);

/** CONFIG: an option is not in `known`, which ends with NULL. A name that ends
 * with a dot stands for every option with that prefix. */
enum status transport_check_options(const struct endpoint *endpoint,
                                    const char *const *known,
                                    struct diag *diag) MUST_CHECK;
/** NULL when the option is not set. */
const char *transport_option(const struct endpoint *endpoint, const char *name);
/** Keeps *value when the option is not set. CONFIG: not from 1 to `max`. */
enum status transport_count_option(const struct endpoint *endpoint,
                                   const char *name, long max, long *value,
                                   struct diag *diag) MUST_CHECK;

#endif
