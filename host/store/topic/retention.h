/*
 * Retention -- deletes the oldest messages of the capture topic, in small
 * batches. topic_start moves first, in its own transaction, so readers know
 * which messages are gone. Unless forced, it never passes the lowest checkpoint
 * of the subscribed consumers.
 */
#ifndef HOST_STORE_TOPIC_RETENTION_H
#define HOST_STORE_TOPIC_RETENTION_H

#include "driver/db/db.h"

struct retention_policy {
    int64_t max_age_us; /* maximum age by occurred_at; 0: no limit */
    int64_t max_rows;   /* 0: no limit */
    bool force;         /* also delete messages that consumers have not read */
};

/** State kept between batches. Starts as all zeros. */
struct retention {
    int64_t swept; /* all messages up to this position have been deleted */
    int64_t goal;  /* max_rows requires deleting up to this position */
};

struct retention_report {
    int64_t deleted;
    int64_t start;   /* the current topic_start */
    bool passed;     /* the start passed a checkpoint, by force */
    int64_t slowest; /* the lowest checkpoint; INT64_MAX: there is none */
    bool more;       /* another batch is due at once */
};

/**
 * Runs one batch in two short transactions: it moves topic_start, then deletes
 * the rows. `counted` allows counting rows for max_rows, which scans an index
 * entry per kept row; otherwise the previous goal applies. Ages are measured
 * from `now_us`. Rows left by an interrupted batch are deleted first.
 */
enum status retention_step(struct db *db, const struct retention_policy *policy,
                           int64_t now_us, bool counted,
                           struct retention *retention,
                           struct retention_report *report,
                           struct diag *diag) MUST_CHECK;

#endif
