/*
 * Tries -- repeats a subcommand's transaction after conflicts and lost
 * connections. The limit is a time, not a count, because with many writers to
 * one stream all but one lose each round.
 *
 * It sleeps between tries. Hosts and workers have other work to do, so they use
 * base/backoff.h directly.
 */
#ifndef HOST_APP_TRIES_H
#define HOST_APP_TRIES_H

#include "base/status.h"

struct db;

/** Runs one transaction, including its begin and commit. */
typedef enum status tries_fn(void *arg, struct diag *diag);

/**
 * Repeats `once` while it returns CONFLICT or LOST, for at most ten seconds
 * (three if the server is read-only), and reconnects after LOST. Returns the
 * last status. A try that ended in LOST may have committed, so `once` must
 * detect the writes of an earlier try.
 *
 * On a connection that yields (driver/db/db_yield.h), a try that waited for a
 * lock is not repeated: it returns BUSY with nothing stored, and shortens later
 * waits.
 */
enum status tries_run(struct db *db, tries_fn *once, void *arg,
                      struct diag *diag) MUST_CHECK;

/** Like tries_run, for a change that cannot detect an earlier try. A lost
 * connection therefore ends it with LOST. */
enum status tries_change(struct db *db, tries_fn *once, void *arg,
                         struct diag *diag) MUST_CHECK;

/** Repeats a schema change for at most five seconds while a table is locked. */
enum status tries_schema(tries_fn *once, void *arg,
                         struct diag *diag) MUST_CHECK;

#endif
