/*
 * Fold unique -- enforces the `unique` fields of a projection that is folded
 * without a database.
 */
#ifndef HOST_FRONT_KIT_FOLD_UNIQUE_H
#define HOST_FRONT_KIT_FOLD_UNIQUE_H

#include "base/arena.h"
#include "base/map.h"
#include "driver/db/value.h"
#include "model/declaration.h"

/** Starts as zero. Slots are numbered as in the fold. */
struct fold_unique {
    struct arena arena;
    struct map holders;   /* field and value -> the slot that took it last */
    struct text **values; /* by slot and field; .data is NULL for no value */
    size_t nslots;
};

void fold_unique_free(struct fold_unique *unique);

/** Sets the fields of a slot. `fields` is NULL if it has no read model. */
void fold_unique_set(struct fold_unique *unique, const struct declaration *d,
                     size_t slot, const struct db_value *fields);

/** Takes the slot's values. Call it after all slots of a message are set,
 * because they may exchange values. Returns a field whose value *holder has, or
 * NULL. */
const char *fold_unique_take(struct fold_unique *unique,
                             const struct declaration *d, size_t slot,
                             size_t *holder);

#endif
