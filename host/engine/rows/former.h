/*
 * Former -- records that a consumer was renamed, or a projection unsubscribed.
 * Its effects remain, so the name must not start at the first event as if it
 * were new.
 *
 * The records are the rows of MOONTIDE_FORMER_NAMES. Every function needs a
 * transaction.
 */
#ifndef HOST_ENGINE_ROWS_FORMER_H
#define HOST_ENGINE_ROWS_FORMER_H

#include "base/arena.h"
#include "engine/rows/registry.h"

/** The name of the record of a listener, saga or route. It lives in `arena`. */
const char *former_name_of(const struct consumer_name *name,
                           struct arena *arena);

/** Replaces the record of `name`. The successor is the new name, or `name`
 * itself after an unsubscribe. A NULL successor removes the record. */
enum status former_write(struct db *db, const char *name, const char *successor,
                         struct diag *diag) MUST_CHECK;

/** Sets *successor to a copy in `arena`, or to NULL if there is no record. */
enum status former_read(struct db *db, const char *name, struct arena *arena,
                        const char **successor, struct diag *diag) MUST_CHECK;

#endif
