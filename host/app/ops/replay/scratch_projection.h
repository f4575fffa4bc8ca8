/*
 * Scratch projection -- a projection that writes private, initially empty
 * tables. They are in a temporary file, or, for a SQL projection on a server,
 * in a scratch schema or database there.
 */
#ifndef HOST_APP_OPS_REPLAY_SCRATCH_PROJECTION_H
#define HOST_APP_OPS_REPLAY_SCRATCH_PROJECTION_H

#include "app/application.h"
#include "engine/core/applier.h"

struct scratch_projection;

/**
 * Call scratch_projection_close even after a failure. REFUSED: the projection
 * cannot be isolated from the live tables.
 */
enum status scratch_projection_open(struct application *app,
                                    const struct declaration *declaration,
                                    struct scratch_projection **scratch,
                                    struct diag *diag) MUST_CHECK;
void scratch_projection_close(struct scratch_projection *scratch);

/** Sets the source of the units that are applied next. `source` is a result of
 * declaration_source. */
void scratch_projection_select(struct scratch_projection *scratch,
                               const struct declaration *source);

struct db *scratch_projection_db(const struct scratch_projection *scratch);

/** Returns the live tables that were copied for the handlers, as "a, b", or
 * NULL if there are none. */
const char *scratch_projection_copied(const struct scratch_projection *scratch);

/** Applies the units. Sets each unit's reason to its failure, or to NULL on
 * success. The application's connection must be in a read transaction. */
enum status scratch_projection_apply(struct scratch_projection *scratch,
                                     const struct unit *units, size_t count,
                                     struct arena *arena, const char **reasons,
                                     struct diag *diag) MUST_CHECK;

#endif
