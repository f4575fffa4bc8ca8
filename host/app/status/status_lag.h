/*
 * Status lag -- the number of messages that a consumer has yet to apply, and
 * the age of the oldest. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_LAG_H
#define HOST_APP_STATUS_STATUS_LAG_H

#include "app/application.h"
#include "app/status/status.h"

/** The counts that all consumers share. Starts as all zeros. */
struct status_lag_counts {
    struct arena arena;
    struct status_lag_topic *topics; /* app/status/status_lag.c */
    size_t ntopics;
};

struct status_lag {
    /* input */
    struct status_lag_counts *counts;
    const struct declaration *declaration;
    const struct status_source *from; /* count after these checkpoints */
    /* count up to these checkpoints; if NULL, up to `upto` */
    const struct status_source *to;
    int64_t upto; /* end of the topic */
    int64_t now_us;
    /* output */
    int64_t messages; /* STATUS_LAG_LIMIT: that many or more */
    bool estimated;
    /* Position and age of the oldest message; 0 without lag, or with `to`. */
    int64_t oldest, age_us;
};

/** Registers a lag that will be read. Call it for every lag before the first
 * status_lag_read. */
void status_lag_expect(struct application *app, const struct status_lag *lag);

enum status status_lag_read(struct application *app, struct status_lag *lag,
                            struct diag *diag) MUST_CHECK;

void status_lag_counts_free(struct status_lag_counts *counts);

/** Raises the consumer's positions as app/key_progress.h describes. The
 * declaration may be NULL. */
enum status status_lag_raise(struct application *app,
                             const struct declaration *declaration,
                             struct status_consumer *consumer,
                             struct diag *diag) MUST_CHECK;

#endif
