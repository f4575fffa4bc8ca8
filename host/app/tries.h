/*
 * Tries -- what a verb writes, done again while other writers win or the
 * connection is lost. Of many writers to one stream one wins each time: how
 * often another one loses says nothing, only how long. It sleeps between the
 * tries, so hosts and workers, which have other work meanwhile, use
 * base/backoff.h alone.
 */
#ifndef HOST_APP_TRIES_H
#define HOST_APP_TRIES_H

#include "base/status.h"

struct db;

/** Runs one transaction, including its begin and commit. */
typedef enum status tries_fn(void *arg, struct diag *diag);

/**
 * Repeats `once` while it returns CONFLICT or LOST, for at most ten seconds,
 * and reconnects after LOST. Returns the last status. A try that ended in LOST
 * may have committed, so `once` must detect the writes of an earlier try.
 */
enum status tries_run(struct db *db, tries_fn *once, void *arg,
                      struct diag *diag) MUST_CHECK;

#endif
