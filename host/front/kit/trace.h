/*
 * Trace -- records each message with what it caused, for `moontide dev` and for
 * failing specs. It wraps the calls of the handlers, and sends no statement. A
 * change enters the book only when its transaction has committed.
 */
#ifndef HOST_FRONT_KIT_TRACE_H
#define HOST_FRONT_KIT_TRACE_H

#include "front/kit/trace_book.h"
#include "model/handler.h"

/** Must not be moved after trace_init. */
struct trace {
    struct handler_ops ops; /* for script_inputs.wrapper; must be first */
    struct trace_book *book;
    /* No log and no publisher writes to the book, so the trace adds failures,
     * notes and staged messages itself. */
    bool complete;
    pthread_t host; /* other threads serve HTTP */
    /* Only the host's thread uses the rest. */
    bool replays;               /* projections are not shown */
    const struct uuid *current; /* the running handler's block, or NULL */
};

/** Call it on the host's thread. */
void trace_init(struct trace *trace, struct trace_book *book, bool complete);

/** The block of this thread's running handler, or NULL. */
const struct uuid *trace_current(const struct trace *trace);

/** Starts the block of a stored event. False if it is omitted. */
bool trace_event(struct trace *trace, char *const *secrets, const char *topic,
                 const struct message *message);

/** Appends a title or a line in the form that the book takes: masked, escaped
 * and of bounded length. */
void trace_clean(char *const *secrets, struct text text, struct buffer *out);

#endif
