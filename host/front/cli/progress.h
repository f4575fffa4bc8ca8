/*
 * Progress -- a status line on standard error that shows how much is done and
 * how fast. It is shown only on a terminal, and never with --quiet.
 */
#ifndef HOST_FRONT_CLI_PROGRESS_H
#define HOST_FRONT_CLI_PROGRESS_H

#include "front/cli/cli.h"

struct progress {
    FILE *out;        /* NULL: show nothing */
    const char *what; /* the unit that is counted, such as "events" */
    int64_t started_us;
    int64_t shown_us;
    bool visible;  /* the line is on the terminal */
    int64_t first; /* `done` at the first progress_part */
    bool reported; /* `first` is set */
};

/** `what` is borrowed. */
void progress_start(struct progress *progress, const struct cli *cli,
                    const char *what);

/** Shows `done`, a few times a second at most. */
void progress_show(struct progress *progress, int64_t done);

/**
 * Shows `done` of `total` as a bar, with the remaining time estimated from the
 * rate since progress_start.
 */
void progress_part(struct progress *progress, int64_t done, int64_t total);

/** Erases the line. Call it before writing anything else. */
void progress_end(struct progress *progress);

#endif
