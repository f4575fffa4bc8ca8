/*
 * Status lag -- the number of messages that a consumer has yet to apply, and
 * the age of the oldest. Part of status.c.
 */
#ifndef HOST_OPS_STATUS_STATUS_LAG_H
#define HOST_OPS_STATUS_STATUS_LAG_H

#include "app/application.h"
#include "base/arena.h"

/**
 * Cached counts of long ranges, reused for consumers at the same position.
 * Memory comes from the arena.
 */
struct status_lag_counts {
    struct arena *arena;
    struct status_lag_stretch *list; /* ops/status/status_lag.c */
    size_t count;
};

struct status_lag {
    /* input */
    struct status_lag_counts *counts; /* shared by consumers, or NULL */
    const struct declaration *declaration;
    const int64_t *positions; /* by partition; count 0: nothing read yet */
    size_t count;
    int64_t lowest; /* lowest of the positions, or 0 */
    int64_t upto;   /* end of the topic */
    int64_t now_us;
    /* output */
    int64_t messages; /* STATUS_LAG_LIMIT: that many or more */
    int64_t age_us;   /* 0 without lag */
};

enum status status_lag_read(struct application *app, struct status_lag *lag,
                            struct diag *diag) MUST_CHECK;

#endif
