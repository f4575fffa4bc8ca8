/*
 * Release history -- the past deployments of an application, and the ways in
 * which an operator names one of them.
 */
#ifndef HOST_ENGINE_ROWS_RELEASE_HISTORY_H
#define HOST_ENGINE_ROWS_RELEASE_HISTORY_H

#include "base/arena.h"
#include "engine/rows/release_row.h"

/* The shortest prefix of a digest that names a release. */
#define RELEASE_PREFIX_MIN 4

struct release_entry {
    int64_t number, at;
    const char *digest, *origin, *machine, *changes;
    bool current;
    bool stored; /* the release's text is kept */
};

/** Newest first. */
struct release_history {
    struct release_entry *items;
    size_t count;
};

/** Reads all deployments. They live in `arena`. */
enum status release_history_read(const struct releases *all,
                                 struct arena *arena,
                                 struct release_history *history,
                                 struct diag *diag) MUST_CHECK;

/** Finds a deployment by its number, or a release's latest deployment by a
 * prefix of its digest. NULL names the current one. FAILED if there is none,
 * and USAGE if the prefix is ambiguous. */
enum status release_history_find(const struct release_history *history,
                                 const char *name,
                                 const struct release_entry **entry,
                                 struct diag *diag) MUST_CHECK;

/** The latest earlier deployment of another release, or NULL. */
const struct release_entry *
release_history_before(const struct release_history *history,
                       const struct release_entry *entry);

/** The default of a rollback, or NULL. After a rollback, it precedes the
 * deployment that was restored, so repeated rollbacks go further back. */
const struct release_entry *
release_history_undo(const struct release_history *history);

#endif
