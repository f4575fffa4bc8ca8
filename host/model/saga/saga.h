/*
 * Saga -- the applier of a process manager. It applies an event or a due
 * deadline to the saga with the matching id. The saga's state, deadlines and
 * effects commit with the checkpoint.
 *
 * An event for a completed saga is skipped. So is an event that neither starts
 * nor finds a saga, unless the declaration's `unknown` says otherwise. Sagas
 * are never rebuilt, because their effects have already happened.
 */
#ifndef HOST_MODEL_SAGA_SAGA_H
#define HOST_MODEL_SAGA_SAGA_H

#include "model/saga/saga_batch.h"

struct saga; /* model/saga/saga.c */

/** Everything in `options` is borrowed and must outlive the saga. */
struct saga *saga_new(const struct saga_batch_options *options);
void saga_free(struct saga *saga); /* NULL is allowed */
struct applier saga_applier(struct saga *saga);

#endif
