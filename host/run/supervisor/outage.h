/*
 * Outage -- merges the database errors of a host's workers, which usually fail
 * together, into one log line per kind of error with the number of affected
 * workers. A lasting outage gets a further line when its reason changes.
 *
 * The supervisor passes in the workers' reports and writes the lines; this
 * module decides their text and timing. Times come from clock_monotonic.
 */
#ifndef HOST_RUN_SUPERVISOR_OUTAGE_H
#define HOST_RUN_SUPERVISOR_OUTAGE_H

#include "base/status.h"
#include "base/text.h"

#include <stdbool.h>
#include <stdint.h>

/* Delay before a line is written, so that other workers can report too. */
#define OUTAGE_GATHER_US INT64_C(300000)

/* Minimum duration of a lasting outage. A shorter one may be only a
 * reconnection. */
#define OUTAGE_LASTING_US INT64_C(5000000)

#define OUTAGE_KINDS     4 /* by status: lost, busy, conflicts, any other */
#define OUTAGE_LINE_SIZE (DIAG_MESSAGE_SIZE + 64)

struct outage_kind {
    int workers;   /* number of affected workers */
    int64_t since; /* time of the first report */
    bool logged;
    char why[DIAG_MESSAGE_SIZE]; /* message of the first report */
};

/** Zero-initialize. */
struct outage {
    struct outage_kind kinds[OUTAGE_KINDS];
    int now; /* workers that are affected now */
    int met; /* workers affected since the outage began */
    /* The last line of a later reason. The next one waits for `quiet_us`. */
    char later[DIAG_MESSAGE_SIZE];
    bool later_due;
    int64_t quiet_since, quiet_us;
};

/** Records that a healthy worker has met a database error and is retrying. */
void outage_begin(struct outage *outage, enum status status, struct text why,
                  int64_t now);
/** Records the reason why an affected worker has failed again. */
void outage_continue(struct outage *outage, struct text why, int64_t now);
/**
 * Records that an affected worker has recovered or exited. Returns true if it
 * was the last one. The caller then logs the remaining lines with outage_line,
 * and calls outage_over.
 */
bool outage_end(struct outage *outage);

/**
 * Formats the next line that is due, or returns false. `workers` is the host's
 * total. With `now` = INT64_MAX, every line is due.
 */
bool outage_line(struct outage *outage, int workers, int64_t now,
                 char line[OUTAGE_LINE_SIZE]);
/** The error of an outage that has lasted OUTAGE_LASTING_US, or NULL. Locks and
 * conflicts do not count. */
const char *outage_lasting(const struct outage *outage, int64_t now);
/** Formats the line that reports the recovery, and resets the outage. */
void outage_over(struct outage *outage, int workers,
                 char line[OUTAGE_LINE_SIZE]);

#endif
