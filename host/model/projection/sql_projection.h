/*
 * SQL projection -- the applier for handlers without a state. They queue
 * statements through ctx, which are sent together at the end of the batch.
 * Listeners (model/effect/listener.h) build on it and add effects.
 */
#ifndef HOST_MODEL_PROJECTION_SQL_PROJECTION_H
#define HOST_MODEL_PROJECTION_SQL_PROJECTION_H

#include "driver/db/db.h"
#include "engine/core/applier.h"
#include "model/handler.h"
#include "model/sql/sql_redirect.h"

struct sql_projection; /* model/projection/sql_projection.c */

/**
 * All arguments are borrowed and must outlive the projection. `effects`
 * collects the handlers' effects, and is NULL for a projection.
 */
struct sql_projection *sql_projection_new(const struct declaration *declaration,
                                          struct handler handler, struct db *db,
                                          struct effects *effects);
/** Confines the handlers to the tables whose names end with the declaration's
 * suffix. SQL that could reach other data halts the consumer. The result lives
 * as long as the projection. */
const struct sql_redirect *
sql_projection_isolate(struct sql_projection *projection, struct db *db);
void sql_projection_free(struct sql_projection *projection);
struct applier sql_projection_applier(struct sql_projection *projection);
struct handler_sql *sql_projection_sql(struct sql_projection *projection);

#endif
