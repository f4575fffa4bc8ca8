/*
 * Repeats -- finds the events that a returning consumer would handle although
 * another one has had their type meanwhile.
 */
#ifndef HOST_APP_DEPLOY_PLAN_REPEATS_H
#define HOST_APP_DEPLOY_PLAN_REPEATS_H

#include "app/deploy/facts/moves.h"

struct repeat {
    const struct party *other;
    const char *source;
    struct text type;
    int64_t first; /* the first event that the returning consumer reads */
    int64_t upto;  /* the other one's position */
    bool holds;    /* the returning consumer must wait for an operator */
};

struct repeats {
    struct repeat *list;
    size_t count;
};

/** The list lives in the arena of `moves`. */
enum status repeats_find(const struct moves *moves, const struct party *party,
                         struct repeats *all, struct diag *diag) MUST_CHECK;

#endif
