/*
 * Projection -- the applier of a keyed projection. It reads the states of a
 * batch's keys in bulk, runs the handlers on them in memory, and writes each
 * key's final state in bulk.
 *
 * Writes to the query table are conditional on the message_id that was read.
 * Creating or deleting a read model also writes its READ_MODEL_EPOCHS row.
 */
#ifndef HOST_MODEL_PROJECTION_PROJECTION_H
#define HOST_MODEL_PROJECTION_PROJECTION_H

#include "base/clock.h"
#include "engine/core/applier.h"
#include "model/handler.h"
#include "store/schema/names.h"

struct projection; /* model/projection/projection.c */

struct projection_options {
    const struct declaration *declaration;
    struct handler handler;
    const struct names *names;
    struct uuid_source *ids;
    const struct clock *clock;
    struct db *db;
    int partitions;
    int cascade; /* limits.cascade: longest chain of projections */
    bool notify; /* notify waiting hosts of appends to its topic */
};

/** Everything in `options` is borrowed and must outlive the projection. */
struct projection *projection_new(const struct projection_options *options);
void projection_free(struct projection *projection); /* NULL is allowed */
struct applier projection_applier(struct projection *projection);

#endif
