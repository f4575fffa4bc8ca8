/*
 * Projection delete -- deletes read models without calling handlers: those that
 * a rebuild did not recreate, and the keys that an operator rebuilds. It
 * also deletes their epochs and appends the deletes to the projection's topic.
 */
#ifndef HOST_MODEL_PROJECTION_PROJECTION_DELETE_H
#define HOST_MODEL_PROJECTION_PROJECTION_DELETE_H

#include "base/clock.h"
#include "model/projection/projection_topic.h"
#include "model/projection/read_model_table.h"

/** All pointers are borrowed. Each delete discards the unsent entries of
 * `topic`. */
struct projection_delete {
    const struct declaration *declaration;
    struct read_model_table *table;
    struct projection_topic *topic;
    struct uuid_source *ids;
    const struct clock *clock;
    struct arena *arena; /* holds queued data until it is sent */
    bool silent;         /* the topic gets no tombstones */
};

/**
 * Deletes the read models and epochs of the keys. Returns the statuses of
 * read_model_table_write.
 */
enum status projection_delete_keys(const struct projection_delete *delete,
                                   struct db *db, const struct text *keys,
                                   size_t count, struct diag *diag) MUST_CHECK;

/** Deletes a batch of stale read models with keys after *after, and advances
 * *after. *more is false if no stale read model was found. */
enum status projection_delete_stale(const struct projection_delete *delete,
                                    struct db *db,
                                    const struct applier_stale *stale,
                                    struct buffer *after, bool *more,
                                    struct diag *diag) MUST_CHECK;

#endif
