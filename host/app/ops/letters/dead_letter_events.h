/*
 * Dead letter events -- finds the events that the commands and decisions of an
 * exported handler may load.
 */
#ifndef HOST_APP_OPS_LETTERS_DEAD_LETTER_EVENTS_H
#define HOST_APP_OPS_LETTERS_DEAD_LETTER_EVENTS_H

#include "app/ops/ops.h"
#include "store/topic/message.h"

struct dead_letter_events {
    /* set by the caller */
    struct op_call *call;
    struct op_notes *notes;
    const char *code; /* of the handler and the shared modules */
    const struct text
        *values; /* tried as aggregate ids and as values of tags */
    size_t nvalues;
    size_t limit; /* events per stream or tag */
    /* the result, in position order, in the call's arena */
    struct message *items;
    size_t count;
};

/** Call it in a read-only transaction. Statuses as db_query. */
enum status dead_letter_events_read(struct dead_letter_events *events,
                                    struct diag *diag) MUST_CHECK;

#endif
