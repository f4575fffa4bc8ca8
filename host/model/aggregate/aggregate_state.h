/*
 * Aggregate state -- loads an aggregate as a command would see it, and writes
 * nothing.
 */
#ifndef HOST_MODEL_AGGREGATE_AGGREGATE_STATE_H
#define HOST_MODEL_AGGREGATE_AGGREGATE_STATE_H

#include "model/aggregate/aggregate.h"

struct aggregate_state {
    struct text json; /* .data is NULL if the stream has no events */
    int64_t version;  /* last sequence number of the stream; -1: no events */
    int64_t loaded;   /* number of events that were applied */
    int64_t snapshot; /* sequence number of the snapshot used; -1: none */
    bool closed;
};

/** The JSON lives in `arena`. FAILED if `apply` fails, or if the state is not
 * JSON. */
enum status aggregate_state_read(struct aggregates *aggregates, struct db *db,
                                 const struct declaration *declaration,
                                 struct text id, struct arena *arena,
                                 struct aggregate_state *state,
                                 struct diag *diag) MUST_CHECK;

#endif
