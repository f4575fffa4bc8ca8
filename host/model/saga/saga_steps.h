/*
 * Saga steps -- the state machine of an orchestrated saga. It decides which
 * command is sent next, what a reply, a timeout or an operator's order means,
 * and in which order steps are compensated. It uses no database and no script:
 * the caller loads the rows, reports what happened, and carries out the
 * resulting turn.
 *
 * Steps run in sequence, so at most one command or compensation awaits a reply,
 * and one deadline is enough. The saga's direction is not stored; it follows
 * from the rows.
 */
#ifndef HOST_MODEL_SAGA_SAGA_STEPS_H
#define HOST_MODEL_SAGA_SAGA_STEPS_H

#include "base/arena.h"
#include "base/uuid.h"
#include "engine/rows/policy.h"

/** A command to send, and the replies that complete it. */
struct saga_step_message {
    struct text to;        /* publisher */
    struct text aggregate; /* set instead of `to` for a local command */
    struct text listener;  /* set instead of `to` for a call: runs its jobs */
    struct text command;   /* type of the message */
    struct text id_member; /* without `message`: the payload's only member */
    const struct text *succeeds;
    size_t nsucceeds; /* 0: succeeds as soon as it is staged */
    int64_t timeout_us;
};

/** A declared step. Names and types are distinct within a declaration. */
struct saga_step_rule {
    struct text name;
    bool pivot;       /* no step is compensated after this one succeeds */
    bool conditional; /* it has `when` */
    bool retriable;   /* after the pivot: resent until it succeeds */
    struct saga_step_message forward;
    const struct text *fails;
    size_t nfails;
    bool compensated;
    struct saga_step_message back;
};

enum saga_step_state {
    SAGA_STEP_SENT,
    SAGA_STEP_OVERDUE, /* pivot or later step: timed out or declined */
    SAGA_STEP_SUCCEEDED,
    SAGA_STEP_FAILED,       /* declined, so it had no effect */
    SAGA_STEP_TIMED_OUT,    /* it may have had an effect */
    SAGA_STEP_COMPENSATING, /* the compensation was sent */
    SAGA_STEP_STUCK,        /* the compensation was resent too often */
    SAGA_STEP_COMPENSATED,
    SAGA_STEP_SKIPPED,  /* `when` was false */
    SAGA_STEP_REPLACED, /* a later round awaits the reply in its place */
};

#define SAGA_STEP_STATES 10

/** The functions of a step: its command, its compensation and `when`. */
#define SAGA_STEP_FUNCTIONS 3

/** The least delay before a rejected call runs again. */
#define SAGA_STEPS_RETRY_US INT64_C(1000000)

/** Returns the state's name, such as "SENT". */
const char *saga_step_state_word(enum saga_step_state state);
/** Returns false for an unknown word. */
bool saga_step_state_parse(struct text word, enum saga_step_state *state);

/** Index of a step that is not declared. */
#define SAGA_STEP_GONE SIZE_MAX

/**
 * A row of SAGA_STEPS: one round of a step. Unset times are 0. Each round after
 * the first records a success that arrived when it was no longer awaited, or
 * continues a REPLACED round under another message id.
 */
struct saga_step_row {
    struct uuid id;
    struct text name;
    /* Index in the rules. It can be SAGA_STEP_GONE only if the row awaits no
     * reply, or the step is suspended. */
    size_t step;
    int round; /* from 1 */
    enum saga_step_state state;
    struct uuid command_id, compensation_id;
    bool has_compensation_id;
    int sends, compensation_sends; /* the latter is 0 while it is held */
    struct text message; /* JSON of the sent message until its reply, or NULL */
    struct text reason;  /* why it failed, or NULL */
    /* A failure arrived when it was no longer awaited. `answered_at` stays
     * unset, because it would hide a success that still follows. */
    bool declined_late;
    /* An operator's cancellation marks the SENT row at once, so that no reply
     * can carry the saga to its pivot before the order is carried out. */
    bool cancel_requested;
    int replaced_by; /* the round that continues a REPLACED row */
    int64_t deadline_at, sent_at, answered_at;
    int64_t compensation_sent_at, compensated_at;
    const struct saga_step_action *actions; /* an operator's, oldest first */
    size_t nactions;
    bool made, changed; /* created or changed since loading */
};

/** An instance's steps. Rows and texts live in `arena`. */
struct saga_steps {
    const struct saga_step_rule *rules;
    size_t nrules;
    struct retry_policy retry; /* for resends */
    struct uuid instance;
    struct uuid space; /* of the commands' ids */
    /* If the saga can restart, this marks the ids of all its instances. */
    const struct uuid *lineage;
    bool has_suspended; /* see model/saga/saga_declared.h */
    bool ended;         /* the instance is completed */
    struct arena *arena;
    int64_t now;
    struct saga_step_row *rows; /* a step's rows are ordered by round */
    size_t nrows;
    struct saga_round *rounds; /* model/saga/saga_round.h */
    size_t nrounds;
};

/** A message to send under the row's command_id or compensation_id. */
struct saga_steps_send {
    size_t row;
    bool compensation;
    bool again; /* it was sent before, under the same id */
};

enum saga_steps_alarm {
    SAGA_STEPS_SILENT, /* the pivot or a later step timed out; resent */
    /* a step after the pivot was declined; will be resent */
    SAGA_STEPS_DECLINED,
    SAGA_STEPS_STUCK,    /* the policy's resends are used up */
    SAGA_STEPS_BEYOND,   /* the pivot succeeded after compensation */
    SAGA_STEPS_REJECTED, /* a compensation was rejected; retried */
    SAGA_STEPS_TWICE,    /* a command and its replacement both succeeded */
    SAGA_STEPS_UNKNOWN,  /* a command may have run, and nothing undoes it */
};

struct saga_steps_alert {
    size_t row;
    enum saga_steps_alarm alarm;
};

enum saga_steps_end {
    SAGA_STEPS_GOES_ON,
    SAGA_STEPS_COMPLETED,
    SAGA_STEPS_CANCELLED,
};

/**
 * The actions that the caller must take. The rows are already updated. Lists
 * live in the arena.
 */
struct saga_steps_turn {
    bool noted;          /* a row has changed, although nothing was taken */
    bool taken;          /* false: the input was a duplicate or unexpected */
    const char *ignored; /* why a reply that is no duplicate was not taken */
    struct saga_steps_send *sends; /* in this order */
    size_t nsends;
    struct saga_steps_alert *alerts;
    size_t nalerts;
    bool deadline_changed;
    int64_t wait_us;     /* delay until the new deadline */
    int64_t deadline_at; /* `now` plus that delay; 0: no deadline */
    enum saga_steps_end end;
    bool
        asks; /* after the sends, call saga_steps_chosen for the step `asked` */
    size_t asked;
};

#define SAGA_STEPS_UNKNOWN_ID "its command_id matches no command of this saga"

/** A message that may answer a command. */
struct saga_steps_reply {
    struct text type;
    /* the ids that the message refers to; each may be NULL */
    const struct uuid *command_id; /* a known command or compensation id */
    const struct uuid *cause;      /* may be a command or compensation id */
};

/** Sends the first command. If the saga already has steps, nothing is sent and
 * turn->taken is false. */
void saga_steps_start(struct saga_steps *steps, struct saga_steps_turn *turn);

/** Handles a success, a refusal or the confirmation of a compensation. */
void saga_steps_reply(struct saga_steps *steps,
                      const struct saga_steps_reply *reply,
                      struct saga_steps_turn *turn);

/**
 * Handles a local aggregate's decision on the turn's last command. `rejection`
 * is TEXT_NONE if it was accepted. Returns true if `turn` is now the next turn,
 * and false if the command awaits a retry.
 */
bool saga_steps_decided(struct saga_steps *steps, struct text rejection,
                        struct saga_steps_turn *turn);

/** Takes the stored outcome of a call. The turn must be carried out, even if it
 * is not `taken`. */
void saga_steps_answer(struct saga_steps *steps, struct saga_round *round,
                       struct saga_steps_turn *turn);

/** Sends a held compensation, if the attempt of its call is over. */
void saga_steps_release(struct saga_steps *steps, struct saga_steps_turn *turn);

/** Continues the turn with the result of the asked step's `when`. */
void saga_steps_chosen(struct saga_steps *steps, bool runs,
                       struct saga_steps_turn *turn);

/** Whether a reply may still arrive that would need a compensation. */
bool saga_steps_are_open(const struct saga_steps *steps);
/** Whether a compensation awaits its confirmation. */
bool saga_steps_compensate(const struct saga_steps *steps);

/** Handles the timeout of the awaited reply. */
void saga_steps_overdue(struct saga_steps *steps, struct saga_steps_turn *turn);

/** Resends the awaited message now, on an operator's order. */
void saga_steps_retry(struct saga_steps *steps, struct saga_steps_turn *turn);

/** Treats the step's awaited message as done, on an operator's order. */
void saga_steps_confirm(struct saga_steps *steps, struct text name,
                        struct saga_steps_turn *turn);

/** Replaces the awaited message with a new one, on an operator's order. */
void saga_steps_refresh(struct saga_steps *steps, struct saga_steps_turn *turn);

enum saga_steps_course {
    SAGA_STEPS_CAN_CANCEL,
    SAGA_STEPS_GIVEN_UP, /* a step has failed, timed out or was cancelled */
    SAGA_STEPS_TOO_LATE, /* the saga has reached its pivot or has completed */
};

enum saga_steps_course saga_steps_course(const struct saga_steps *steps);

/** Treats the awaited command as timed out, if the saga can be cancelled. */
void saga_steps_cancel(struct saga_steps *steps, struct text by,
                       struct saga_steps_turn *turn);

#define SAGA_STEPS_OPERATOR TEXT_LITERAL("an operator")

/** The id of the row's latest message. */
static inline const struct uuid *
saga_step_message_id(const struct saga_step_row *row)
{
    return row->has_compensation_id ? &row->compensation_id : &row->command_id;
}

/** The declaration of the row's latest message, or NULL. */
const struct saga_step_message *
saga_steps_declared(const struct saga_steps *steps,
                    const struct saga_step_row *row);

/** The row whose command or compensation awaits a reply, or NULL. */
struct saga_step_row *saga_steps_awaited(const struct saga_steps *steps);

bool saga_steps_have_calls(const struct saga_step_rule *rules, size_t nrules);

/** The step that this event type replies to, or SAGA_STEP_GONE. */
size_t saga_steps_of_type(const struct saga_step_rule *rules, size_t nrules,
                          struct text type);

/** The declared command or compensation that `send` refers to. */
const struct saga_step_message *
saga_steps_message(const struct saga_steps *steps,
                   const struct saga_steps_send *send);

#endif
