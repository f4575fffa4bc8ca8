/*
 * Effects -- what listener and saga handlers cause besides SQL. Captured events
 * and published messages are buffered, so that a failed call can be undone, and
 * are written at the end of the batch in its transaction. Commands to
 * aggregates are buffered too, where possible (model/effect/read_ahead.h).
 *
 * The script layer calls the first group of functions, and the models call the
 * second.
 */
#ifndef HOST_MODEL_EFFECT_EFFECTS_H
#define HOST_MODEL_EFFECT_EFFECTS_H

#include "base/clock.h"
#include "engine/core/applier.h"
#include "model/aggregate/aggregate.h"
#include "model/effect/effect_ids.h"
#include "model/effect/guess.h"
#include "model/effect/model_wait.h"
#include "model/outgoing.h"
#include "model/typed/typed_store.h"
#include "store/topic/events/capture.h"

struct effects;    /* model/effect/effects.c */
struct read_ahead; /* model/effect/read_ahead.h */

#define EFFECTS_DEPTH_MAX 16

/** The handlers of a process share it, since each use ends its transaction. */
struct effects_second {
    struct db *db;   /* NULL: closed */
    int64_t used_at; /* monotonic */
};

/** A second connection, which can commit while a handler's transaction is open.
 */
struct effects_connection {
    /* NULL if there is none. Statuses as db_open. Without `create`, *db is NULL
     * if the database does not exist yet. */
    enum status (*open)(const void *arg, bool create, struct db **db,
                        struct diag *diag);
    const void *arg;
    struct effects_second *shared;
    bool apart; /* it leads to a database of its own */
    const struct log *log;
};

struct effects_options {
    /* Name used in delivery ids (engine/rows/delivery_name.h). If it is NULL
     * or empty, the declared name is used. */
    const struct delivery_name *delivery_name;
    struct capture *capture;
    struct uuid_source *ids;
    const struct clock *clock;
    int64_t payload_limit; /* bytes, limits.payload */
    bool notify;           /* see struct append_options */
    bool unconfined;       /* scripts can act outside without ctx:http */
    bool calls_services;   /* http.allow is set */
    struct aggregates_options aggregates;
    struct outgoing_stage outgoing;
    struct model_wait models;
    struct db *db;
    /* The connection, or NULL, at any later time of the script's life. */
    struct db *const *later_db;
    struct effects_connection second;
    struct typed_env typed;     /* its arena is not set */
    struct http_client *http;   /* driver/net/http_client.h */
    struct metrics *metrics;    /* may be NULL */
    struct notes *notes;        /* base/telemetry/notes.h; may be NULL */
    struct chain_watch *chains; /* may be NULL */
};

/** The input and the result of a saga step's `call`. */
struct effects_answer {
    const struct uuid *call_id; /* of the call that it compensates, or NULL */
    struct arena *arena;        /* holds the result */
    bool rejected;
    struct text json; /* the result or the reason; TEXT_NONE for nil */
};

/** The state of one run of a listener's handler. */
struct effects_scope {
    struct journal
        *journal; /* model/http/journal.h; NULL: the run cannot be suspended */
    const struct uuid *delivery_id; /* NULL: derived from the message */
    int64_t replayed_at;            /* see struct effect_cause */
    int calls;                      /* number of ctx:http calls */
    int depth;                      /* nesting depth of synchronous listeners */
    const char *gave_up; /* the job's final error, if on_failed is to run */
    struct effects_answer *answer; /* set in the job of a saga step */
};

struct effects_scope *effects_scope(struct effects *effects);
struct http_client *effects_http(const struct effects *effects);
const struct effects_options *effects_options_of(const struct effects *effects);
/** NULL if the running handler's delivery ids follow its declaration. */
const struct delivery_name *
effects_delivery_name(const struct effects *effects);

/** The id of the running call's next effect of a series. */
struct uuid effects_next_id(struct effects *effects,
                            const struct effect_series *series);

/** Copies an event whose type has store = "typed". INVALID if the event does
 * not match its declaration. */
enum status effects_make_typed(struct effects *effects,
                               const struct append_event *from,
                               struct typed_event *event,
                               struct diag *diag) MUST_CHECK;

/** Whether the typed event needs effects_pin_id, because the idempotency keys
 * of a synchronous listener derive from its id. */
bool effects_pins(const struct effects *effects,
                  const struct append_event *event);

/** Gives a new event an id derived from the delivery id `emitter`, so that
 * every attempt uses the same id, unless an event with that id is already
 * stored. */
enum status effects_pin_id(struct effects *effects, const struct uuid *emitter,
                           struct typed_event *event,
                           struct diag *diag) MUST_CHECK;

/** Buffers a typed event, and runs its synchronous listeners as part of the
 * running call. After FAILED (with *failure) or REFUSED, the running call must
 * be undone. */
enum status effects_deliver(struct effects *effects, struct handler_sql *sql,
                            const struct typed_event *event,
                            struct failure *failure,
                            struct diag *diag) MUST_CHECK;

/** Buffers the cancellation of the waiting jobs whose unique text is `unique`.
 * INVALID as for typed_emit_cancel. */
enum status effects_cancel_jobs(struct effects *effects, struct text unique,
                                struct diag *diag) MUST_CHECK;

/**
 * Buffers a copy of an event for the current call. INVALID if a field is
 * invalid (store/topic/events/capture.h).
 */
enum status effects_emit(struct effects *effects,
                         const struct append_event *event,
                         struct diag *diag) MUST_CHECK;

/** Buffers a copy of a message for the current call. A missing id is derived,
 * and a missing time is taken from the host's clock. LIMIT if a field is
 * invalid. */
enum status effects_publish(struct effects *effects,
                            const struct outgoing *message,
                            struct diag *diag) MUST_CHECK;

struct effects_command {
    struct aggregate_command command;
    bool at_once; /* otherwise, see dispatch_buffer_preview */
    const struct delivery_of *delivery; /* of the running call; may be NULL */
};

/** As aggregate_dispatch, in the transaction of the running call, and in order
 * with the statements of `sql`. It also emits the command's typed events. */
enum status effects_dispatch(struct effects *effects, struct handler_sql *sql,
                             const struct effects_command *request,
                             struct aggregate_outcome *outcome,
                             struct failure *failure,
                             struct diag *diag) MUST_CHECK;

/** Reads an aggregate as the running call's next command would. The JSON lives
 * until the next command, and is TEXT_NONE if the stream has no events. */
enum status effects_state(struct effects *effects, struct handler_sql *sql,
                          struct text aggregate, struct text id,
                          struct text *json, struct diag *diag) MUST_CHECK;

/** Whether the batch has sent events of commands. */
bool effects_have_appended(const struct effects *effects);

struct read_ahead *effects_read_ahead(const struct effects *effects);

/** Returns the current time of the host's clock, in microseconds. */
int64_t effects_now(const struct effects *effects);

/** Everything in `options` is borrowed and must outlive the effects. */
struct effects *effects_new(const struct effects_options *options);
void effects_free(struct effects *effects); /* NULL is allowed */
/** The arguments are those of read_ahead_begin. */
void effects_batch_begin(struct effects *effects, struct handler_sql *sql,
                         struct guess_batch batch);
/** Starts the call of the unit with this index, after its scope was set. Its
 * effects can be undone until the next call starts. `declaration` may be NULL.
 */
void effects_call_begin(struct effects *effects, size_t index,
                        const struct declaration *declaration,
                        const struct unit *unit);
/** Names the consumer or listener that the following effects are counted for.
 * The name is borrowed. */
void effects_set_source(struct effects *effects, const char *name);
const char *effects_source(const struct effects *effects);
/** The arguments of effects_call_begin, during the call. Each may be NULL. */
const struct declaration *effects_declaration(const struct effects *effects);
const struct message *effects_message(const struct effects *effects);
/** Lets the trace show the running call under another message. */
void effects_set_message(struct effects *effects,
                         const struct message *message);
/** The buffer of model/effect/effect_note.h. */
struct buffer *effects_notes(struct effects *effects);
/** Adds the effects that were not undone to the metrics. Call it after the
 * effects are written. */
void effects_count(struct effects *effects);
void effects_call_undo(struct effects *effects);

/** The number of effects buffered so far. */
struct effects_point {
    size_t events;
    size_t messages;
    size_t typed;
    size_t tally;
    size_t notes;
};
struct effects_point effects_point(const struct effects *effects);
/** Discards the effects buffered after `point`, which must be from this call.
 */
void effects_undo_to(struct effects *effects, struct effects_point point);
/** The events that the call emitted, for the caller to check and complete. */
struct append_event *effects_call_events(struct effects *effects,
                                         size_t *count);
/** The typed events and cancellations of the call. */
const struct typed_event *effects_call_typed(const struct effects *effects,
                                             size_t *count);
/** What the handlers that use `sql` have allowed so far. */
enum applier_sharing effects_sharing(const struct effects *effects,
                                     const struct handler_sql *sql);
/** Whether any buffered effect is waiting to be written. */
bool effects_any(const struct effects *effects);
/**
 * Writes all buffered effects. FAILED with *failure if an event or message is
 * refused. Any other failure is a database error.
 */
enum status effects_send(struct effects *effects, struct db *db,
                         struct failure *failure, struct diag *diag) MUST_CHECK;

#endif
