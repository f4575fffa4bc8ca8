/*
 * Saga association store -- checks, lists and deletes stored associations
 * outside the processing of events.
 */
#ifndef HOST_MODEL_SAGA_SAGA_ASSOCIATION_STORE_H
#define HOST_MODEL_SAGA_SAGA_ASSOCIATION_STORE_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "model/declaration.h"
#include "store/schema/names.h"

struct saga_association_listed {
    struct text name, value;
    bool released; /* by saga:dissociate */
};

struct saga_association_list {
    struct saga_association_listed *items;
    size_t count;
};

/** REFUSED if a saga with associations lacks a name that its active instances
 * use, or was renamed without its associations. Events would then no longer
 * find their sagas. */
enum status saga_association_store_check(struct db *db,
                                         const struct declaration *declaration,
                                         struct diag *diag) MUST_CHECK;

/** Lists the first `limit` associations of an instance, in `arena`. The table
 * must exist. */
enum status saga_association_store_list(struct db *db,
                                        const struct uuid *instance,
                                        size_t limit, struct arena *arena,
                                        struct saga_association_list *list,
                                        struct diag *diag) MUST_CHECK;

/** Sets *saga_id, in `arena`, if a saga has or had the value. The table must
 * exist. */
enum status saga_association_store_find(struct db *db, const char *saga_type,
                                        struct text name, struct text value,
                                        struct arena *arena,
                                        const char **saga_id,
                                        struct diag *diag) MUST_CHECK;

#endif
