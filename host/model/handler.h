/*
 * Handler -- the interface through which the models call user code. It keeps
 * the models independent of Lua; script/call/handler_call.c implements it.
 *
 * States live in the script layer, each in a numbered slot of the batch. The
 * model only says what to do with a slot.
 */
#ifndef HOST_MODEL_HANDLER_H
#define HOST_MODEL_HANDLER_H

#include "base/arena.h"
#include "base/buffer.h"
#include "base/status.h"
#include "driver/db/value.h"
#include "engine/rows/failure.h"
#include "engine/rows/policy.h"
#include "model/declaration.h"
#include "model/tag.h"
#include "store/topic/events/append.h"
#include "store/topic/message.h"

struct aggregate_command; /* model/aggregate/aggregate.h */
struct aggregate_outcome; /* model/aggregate/aggregate.h */
struct append_event;      /* store/topic/events/append.h */
struct db;                /* driver/db/db.h */
struct effects;           /* model/effect/effects.h */
struct saga_steps;        /* model/saga/saga_steps.h */
struct handler_sql;       /* model/sql/handler_sql.h */
struct unit;              /* engine/core/applier.h */

/** The context of one handler call. Valid only during the call. */
struct handler_call {
    const struct declaration *declaration;
    const struct message *message;
    struct text key; /* the unit's key; .data is NULL if there is none */
    int partition;
    int attempt; /* attempt number, from 1 */
    bool replaying;
    bool unchecked; /* state_encode checks neither the size nor the fields */
    struct handler_sql *sql;
    struct effects *effects; /* NULL if effects are not allowed */
    /** Routes: receives the type, revision, payload and metadata that `map`
     * returned for each part of the event. */
    void (*mapped)(void *arg, const struct message *message,
                   struct text headers, int part);
    void *mapped_arg;
    /** If not NULL, the event is not stored yet. Reading its id or position
     * then sets the flag. */
    bool *needs_stored;
    /** Decisions: apply_event skips the events that do not match. */
    const struct tag_query *query;
    /** If not NULL, a crash in the call is charged to this unit, because the
     * call's own message is in no topic. */
    const struct unit *charged;
};

/** A command as an aggregate's code sees it. */
struct handler_command {
    struct text name;     /* one of the declaration's commands */
    struct text args;     /* JSON */
    struct text metadata; /* a JSON object; .data is NULL if absent */
    struct text id;       /* UUID as text */
    struct text cause;    /* UUID of the causing message or command */
};

/** A command's decision. Texts and events live in the caller's arena. */
struct handler_decision {
    bool invalid; /* the command's arguments are invalid */
    bool rejected;
    struct text reason;
    struct text details; /* JSON; .data is NULL if absent */
    /**
     * The events have complete metadata, but no positions or expectations. An
     * event without an aggregate belongs to the deciding aggregate.
     */
    struct append_event *events;
    size_t count;
    /* The typed events, which are checked and have their keys. */
    struct append_event *typed;
    size_t ntyped;
    bool synchronous;       /* one of them has a synchronous listener */
    struct tag_query query; /* the result of handler_ops.query */
};

/** A message as a saga receives it: whole, or one part of a split. */
struct handler_part {
    size_t type; /* index in the declaration's types */
    int part;    /* part number from 1; 0 if not split */
};

/** Which function of a saga's declaration is called. */
enum handler_saga_function {
    HANDLER_SAGA_EVENT,    /* on[type] */
    HANDLER_SAGA_DEADLINE, /* deadlines[name] */
    HANDLER_SAGA_MESSAGE,  /* builds a step's command or compensation */
    HANDLER_SAGA_WHEN,     /* decides whether a step runs */
    HANDLER_SAGA_END,      /* on_end */
    HANDLER_SAGA_REFUSED,  /* on_cancel_refused */
};

/** A result of `when` that a test has forced. */
struct handler_choice {
    const char *saga; /* the declaration's name; NULL: none */
    size_t step;
    bool runs;
};

/** A request from saga code to set or cancel a deadline. */
struct handler_deadline {
    size_t name; /* index in the declaration's deadlines */
    bool cancelled;
    bool from_now;        /* `at_us` is a delay, not a point in time */
    int64_t at_us;        /* microseconds: a UTC time, or a delay */
    struct text payload;  /* JSON; .data is NULL if absent */
    struct text metadata; /* JSON: correlation and causation ids */
    struct text request;  /* row name for saga:request, else TEXT_NONE */
    struct uuid request_id;
};

/** A request from saga code to associate or dissociate a value. */
struct handler_association {
    const struct declaration_association *declared;
    struct text value;
    bool releases;
};

/** Where the event comes from when an operator's order supplies it. */
struct handler_order {
    const struct message *deadline; /* the order; a crash is charged to it */
    struct message *reply; /* the operator's; it gets the newest revision */
    bool event_lost;       /* reading the event raises an error */
};

/** The inputs and results of one call of saga code. */
struct handler_saga {
    enum handler_saga_function function;
    struct handler_part part; /* the event, or the one that caused the call */
    bool of_deadline; /* MESSAGE, END: caused by a deadline, not an event */
    struct handler_order order;
    size_t step;                    /* MESSAGE, WHEN: index of the step */
    bool compensation;              /* MESSAGE: build the compensation */
    const char *outcome;            /* END: the saga's outcome */
    const struct saga_steps *steps; /* step history; NULL without steps */
    size_t deadline;                /* DEADLINE: index of its name */
    struct text payload; /* DEADLINE: JSON; .data is NULL if absent */
    int64_t due_at;      /* DEADLINE: due time in microseconds */
    bool held;           /* the slot holds the state; otherwise use `state` */
    struct text state;   /* JSON; if .data is NULL, `initial` is called */
    int revision;        /* of `state`; from state_oldest to state_revision */
    struct arena *arena; /* holds the results */
    struct saga_batch *batch; /* for model/saga/saga_request.h */
    /* results */
    struct buffer *json; /* receives the new state, appended */
    bool completed;
    bool runs;                          /* WHEN */
    struct text message;                /* MESSAGE: JSON, from `arena` */
    struct handler_deadline *deadlines; /* in request order */
    size_t ndeadlines;
    struct handler_association *associations; /* in request order */
    size_t nassociations;
};

/** Whether a deadline caused the call, so that there is no event. */
static inline bool handler_saga_of_deadline(const struct handler_saga *saga)
{
    return saga->of_deadline || saga->function == HANDLER_SAGA_DEADLINE;
}

enum handler_outcome {
    HANDLER_CHANGED,   /* the slot holds the new state */
    HANDLER_DELETED,   /* moontide.delete: the slot is empty */
    HANDLER_UNTOUCHED, /* no handler matches the upcast message */
};

/** A line for the trace about the running call of `effects`. */
struct handler_remark {
    struct effects *effects;
    const char *text;
    struct text payload; /* JSON that follows the text; may be TEXT_NONE */
    bool echoed;         /* the log or a publisher also receives it */
};

/** The result of a command, for the trace. It is not committed yet. */
struct handler_decided {
    struct db *db;
    struct effects *effects; /* of the handler that sent it, or NULL */
    const struct aggregate_command *command;
    const struct aggregate_outcome *outcome;
    const struct handler_decision *decision;
    const char *error; /* NULL unless it failed or was refused */
};

typedef void (*handler_key_fn)(void *arg, struct text key);

/**
 * Each function returns OK, FAILED or a database error. FAILED is an error in
 * the handler: *failure describes it, and the host may continue with other
 * messages. A database error from `sql` is in `diag`, and the transaction must
 * be abandoned or repeated.
 */
struct handler_ops {
    /**
     * Calls the key function and emits each distinct key once, in order. The
     * key's bytes are valid only during the callback.
     */
    enum status (*keys)(void *code, const struct handler_call *call,
                        handler_key_fn emit, void *arg,
                        struct failure *failure);
    /** Fills a slot with the result of `initial`, or an empty table. */
    enum status (*state_initial)(void *code, const struct handler_call *call,
                                 size_t slot, struct failure *failure);
    /** Fills a slot from stored JSON. */
    enum status (*state_decode)(void *code, const struct handler_call *call,
                                size_t slot, struct text json,
                                struct failure *failure);
    /** Runs the handler of the message's type on the state in the slot. On
     * FAILED the slot's content is undefined (refill it). */
    enum status (*apply_state)(void *code, const struct handler_call *call,
                               size_t slot, enum handler_outcome *outcome,
                               struct failure *failure, struct diag *diag);
    /**
     * Runs an aggregate's `apply` on the state in the slot. Aggregates have
     * their own slots, because a command may run inside a batch's handler. On
     * FAILED the slot's content is undefined.
     */
    enum status (*apply_event)(void *code, const struct handler_call *call,
                               size_t slot, struct failure *failure);
    /**
     * Runs a command on the state in the slot. call->message carries the
     * command's id and time. FAILED also if the result is not a decision, or an
     * event does not match its declared type.
     */
    enum status (*command)(void *code, const struct handler_call *call,
                           size_t slot, const struct handler_command *command,
                           struct arena *arena,
                           struct handler_decision *decision,
                           struct failure *failure);
    /**
     * Lists the parts of a message that the saga may handle, in order, in
     * `arena`. The list is empty if no handler matches the upcast message.
     */
    enum status (*saga_parts)(void *code, const struct handler_call *call,
                              struct arena *arena, struct handler_part **parts,
                              size_t *count, struct failure *failure);
    /**
     * Runs a saga function with (saga, event or deadline, ctx) on the state in
     * the slot. call->key is the saga's id. A type without a handler only fills
     * the slot. On FAILED the slot and the requests are undefined, and nothing
     * was appended.
     */
    enum status (*saga)(void *code, const struct handler_call *call,
                        size_t slot, struct handler_saga *saga,
                        struct failure *failure, struct diag *diag);
    /** Runs the handler of a stateless projection with the arguments (event,
     * ctx). */
    enum status (*apply)(void *code, const struct handler_call *call,
                         struct failure *failure, struct diag *diag);
    /** Appends the slot's state to `json`, with sorted keys, and writes its
     * declared fields to `fields`. The fields' bytes are allocated in
     * `arena`. */
    enum status (*state_encode)(void *code, const struct handler_call *call,
                                size_t slot, struct buffer *json,
                                struct db_value *fields, struct arena *arena,
                                struct failure *failure);
    /** Appends a state that JSON cannot hold, in the form of the Lua module
     * moontide.flat_tables. */
    enum status (*state_flatten)(void *code, const struct handler_call *call,
                                 size_t slot, struct buffer *json,
                                 struct failure *failure);
    /**
     * Calls on_error to choose the policy for a message that has failed
     * `failures` times. FAILED with *refused if it raised an error or returned
     * an unknown policy.
     */
    enum status (*on_error)(void *code, const struct handler_call *call,
                            int failures, const struct failure *failure,
                            enum error_policy *policy, struct failure *refused);
    /** Runs the declared `reset` function with the argument ctx. call->message
     * is a placeholder. */
    enum status (*reset)(void *code, const struct handler_call *call,
                         struct failure *failure, struct diag *diag);
    /**
     * Fills in the revisions of emitted events and checks their payloads
     * against the declared types. Must not be called while a handler runs.
     */
    enum status (*check_events)(void *code, struct append_event *events,
                                size_t count, struct failure *failure);
    /** Lists the distinct tags of a stored event and its parts, in `arena`.
     * FAILED if the event cannot be upcast. */
    enum status (*event_tags)(void *code, const struct message *message,
                              struct arena *arena, struct tag **tags,
                              size_t *count, struct failure *failure);
    /** Runs a decision's `query`. Sets decision->invalid as `command` does. */
    enum status (*query)(void *code, const struct handler_call *call,
                         const struct handler_command *command,
                         struct arena *arena, struct handler_decision *decision,
                         struct failure *failure);
    /** Clears every slot and lets the script collect garbage. */
    void (*batch_end)(void *code);
    /** These two are NULL unless a trace is recorded. */
    void (*remark)(void *code, const struct handler_remark *remark);
    void (*decided)(void *code, const struct handler_decided *decided);
};

/** User code as the models hold it. */
struct handler {
    const struct handler_ops *ops;
    void *code; /* struct script */
    const struct event_types *event_types;
};

#endif
