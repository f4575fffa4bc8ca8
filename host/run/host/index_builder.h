/*
 * Index builder -- creates one table's owed indexes on a thread with its own
 * connection, so that the worker keeps its leases and its other work.
 */
#ifndef HOST_RUN_HOST_INDEX_BUILDER_H
#define HOST_RUN_HOST_INDEX_BUILDER_H

#include "driver/db/db.h"

struct index_builder;

struct index_result {
    const char *table, *unwanted; /* as for owed_indexes_create */
    enum status status;           /* of db_open or owed_indexes_create */
    struct diag diag;
    bool connected;
};

/** The builder borrows what `options` points to. Its thread calls `wake` after
 * the work. */
enum status index_builder_start(struct db_options options, const char *table,
                                const char *unwanted, void (*wake)(void *),
                                void *wake_data, struct index_builder **builder,
                                struct diag *diag) MUST_CHECK;

/** Returns NULL while the work continues. */
struct index_result *index_builder_result(struct index_builder *builder);

/** Cancels unfinished work. NULL is allowed. */
void index_builder_free(struct index_builder *builder);

#endif
