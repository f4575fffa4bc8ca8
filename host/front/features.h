/*
 * Features -- the parts that this program is built from, and their operations.
 */
#ifndef HOST_FRONT_FEATURES_H
#define HOST_FRONT_FEATURES_H

#include "app/feature.h"

/** Ends with NULL. */
extern const struct feature *const features_all[];

/** Returns the operation at `index`, or NULL after the last operation. */
const struct op *features_op_at(size_t index);
/** Returns NULL for an unknown name. */
const struct op *features_op_find(const char *name);

#endif
