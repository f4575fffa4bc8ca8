/* Operator -- runs operations, restarts hosts and deploys releases. */
#ifndef SPEC_SIMULATOR_OPERATOR_H
#define SPEC_SIMULATOR_OPERATOR_H

#include "app/application.h"
#include "node.h"

struct operator_state {
    const struct plan *plan;
    struct node *nodes;
    struct application app;
    int release;    /* of the scripts in `app`; 0: it is not open */
    bool rolls_out; /* see rollouts.h */
    bool calm;      /* set it when the faults have ended */
    bool done;      /* hosts need no further help to finish all work */
};

void operator_start(struct operator_state *state, const struct plan *plan,
                    struct node *nodes);

#endif
