/*
 * Left types -- decides which rows of app/deploy/facts/left_type.h a deployment
 * writes and deletes.
 */
#ifndef HOST_APP_DEPLOY_PLAN_LEFT_TYPES_H
#define HOST_APP_DEPLOY_PLAN_LEFT_TYPES_H

#include "app/deploy/plan/handover.h"

struct left_action {
    bool deletes; /* otherwise it inserts or replaces the row */
    struct left_type row;
};

/** Initially zero. The actions are applied in order. */
struct left_actions {
    struct left_action *list;
    size_t count;
};

/** `takers` has the judged handovers of each party, in the same order. */
enum status left_types_decide(const struct moves *moves,
                              const struct taker *takers,
                              struct left_actions *all,
                              struct diag *diag) MUST_CHECK;

#endif
