/* Saga revision -- checks the revision of an instance's stored state. */
#ifndef HOST_MODEL_SAGA_SAGA_REVISION_H
#define HOST_MODEL_SAGA_SAGA_REVISION_H

#include "engine/rows/failure.h"
#include "model/declaration.h"

/** FAILED with *failure unless the declaration can read a state of this
 * revision. The failure for a newer state uses no attempt. */
enum status saga_revision_admit(const struct declaration *declaration,
                                int revision,
                                struct failure *failure) MUST_CHECK;

#endif
