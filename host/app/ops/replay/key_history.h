/*
 * Key history -- replays the messages of one read model in memory, and reports
 * what each of them changed. It writes nothing.
 */
#ifndef HOST_APP_OPS_REPLAY_KEY_HISTORY_H
#define HOST_APP_OPS_REPLAY_KEY_HISTORY_H

#include "app/ops/ops.h"
#include "store/topic/message.h"

/** One message and its effect. Valid during the callback. */
struct history_step {
    const struct message *message;
    /* created, changed, unchanged, deleted, failed, skipped or undelivered */
    const char *outcome;
    struct text before, after; /* .data is NULL if there is no read model */
    const char *status;        /* of an undelivered message, or NULL */
    const char *reason;        /* of a failure, or NULL */
    bool pending;              /* the projection has not reached the message */
};

struct key_history {
    /* set by the caller; the call's arena holds the results */
    struct op_call *call;
    const struct declaration *declaration;
    struct text key;
    /* The replay ends before the key's first message that exceeds a bound. */
    int64_t upto, until_us;
    bool partial; /* accept a topic that has lost messages */
    /* Steps are reported after this position. INT64_MAX reports none. */
    int64_t after;
    int64_t last; /* if not 0, only this many final steps are reported */
    /** Returns false if the page is full, so that the next step ends it. */
    bool (*take)(void *arg, const struct history_step *step);
    void *arg;
    /* results */
    struct text state; /* after the last replayed message */
    int64_t position;  /* of the last replayed message; 0: there is none */
    int64_t time_us;   /* of the last replayed message */
    bool earlier;      /* messages precede the reported steps */
    bool more;         /* the page ended before the bounds */
    struct op_notes notes;
};

/** USAGE if the declaration has no read models. REFUSED if its messages have no
 * single order, or some were deleted. STOPPED on a signal. */
enum status key_history_read(struct key_history *history,
                             struct diag *diag) MUST_CHECK;

#endif
