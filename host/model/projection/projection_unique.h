/*
 * Projection unique -- finds the stored read models that hold the unique values
 * which a batch is about to write.
 */
#ifndef HOST_MODEL_PROJECTION_PROJECTION_UNIQUE_H
#define HOST_MODEL_PROJECTION_PROJECTION_UNIQUE_H

#include "base/map.h"
#include "model/projection/projection_delete.h"

/** Keys of the read models found. Zero-initialize; the caller frees `set`. The
 * keys live in the arena. */
struct projection_holders {
    struct map set;
    struct text *keys;
    size_t count;
};

/** Adds the keys of other read models that hold a unique value which `rows`
 * will write. Statuses as db_query. */
enum status projection_unique_find(const struct projection_delete *of,
                                   struct db *db,
                                   const struct read_model_row *rows,
                                   size_t count,
                                   struct projection_holders *holders,
                                   struct diag *diag) MUST_CHECK;

/** Deletes the read models among `keys` that predate the rebuild of `epoch`.
 * Their unique values come from later in the history, and the replay recreates
 * these read models. */
enum status projection_unique_evict(const struct projection_delete *of,
                                    struct db *db, const struct text *keys,
                                    size_t count, int64_t epoch,
                                    struct diag *diag) MUST_CHECK;

#endif
