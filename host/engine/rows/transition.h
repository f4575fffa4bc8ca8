/*
 * Transition -- the effect of each operator action on a consumer in each state.
 * The subcommands and the testing kit use this table, and a spec compares it
 * with the manual. It only looks up transitions; engine/operate/operate.c
 * changes the rows.
 */
#ifndef HOST_ENGINE_ROWS_TRANSITION_H
#define HOST_ENGINE_ROWS_TRANSITION_H

#include "engine/rows/registry.h"

enum operator_action {
    OPERATOR_PAUSE,
    OPERATOR_RESUME,
    OPERATOR_RESUME_ACCEPT,
    OPERATOR_RESUME_PAST,
    OPERATOR_UNSUBSCRIBE,       /* while a script declares the consumer */
    OPERATOR_UNSUBSCRIBE_FORCE, /* with --force, or if undeclared */
    OPERATOR_REBUILD,
    OPERATOR_REBUILD_CANCEL, /* before the checkpoints are reset */
    OPERATOR_ACTIONS,
};

enum transition_kind {
    TRANSITION_TO,      /* the consumer changes to `state` */
    TRANSITION_GONE,    /* the consumer's rows are deleted */
    TRANSITION_NONE,    /* nothing changes; `text` says why */
    TRANSITION_REFUSED, /* `text` says why, and what to do */
};

struct transition {
    enum transition_kind kind;
    enum consumer_state state;
    const char *text; /* printed after the consumer's name */
};

/** Returns the transition for a declared consumer that has no row yet. */
const struct transition *transition_of_new(enum operator_action action);

/** Never returns NULL. `reason` matters only for a halted consumer. */
const struct transition *transition_find(enum operator_action action,
                                         enum consumer_state state,
                                         enum halt_reason reason);

#endif
