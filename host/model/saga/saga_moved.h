/*
 * Saga moved -- the steps that a deployment has moved before a step that they
 * once followed. A saga that awaits the latter would skip the moved step, so
 * its success waits. A new step has never followed another, and is skipped.
 */
#ifndef HOST_MODEL_SAGA_SAGA_MOVED_H
#define HOST_MODEL_SAGA_SAGA_MOVED_H

#include "engine/rows/failure.h"
#include "model/declaration.h"
#include "model/saga/saga_steps.h"
#include "store/schema/state_table.h"

/* The manifest's key for a JSON array of pairs: the name of a step, and of one
 * that has followed it. */
#define SAGA_MOVED_KEY "step-order"

/** Indexes of declared steps. */
struct saga_move {
    size_t moved, awaited;
};

/** Starts as all zeros. */
struct saga_moved {
    struct arena arena;
    struct saga_move *items;
    size_t count;
};

/** Replaces the content with the moves among such pairs. */
void saga_moved_find(struct saga_moved *moved,
                     const struct declaration *declaration, const char *json);
/** The same with the manifest's pairs. */
enum status saga_moved_read(struct saga_moved *moved,
                            const struct state_table *state,
                            const struct declaration *declaration,
                            struct diag *diag) MUST_CHECK;
void saga_moved_free(struct saga_moved *moved);

/** The index of the step with this name, or SAGA_STEP_GONE. */
size_t saga_moved_index(const struct declaration *declaration,
                        struct text name);

/** FAILED with a *failure that waits, if the step `awaited` has now succeeded
 * and the saga lacks a step that was moved before it. */
enum status saga_moved_admit(const struct saga_moved *moved,
                             const struct saga_steps *steps, size_t awaited,
                             struct failure *failure) MUST_CHECK;

#endif
