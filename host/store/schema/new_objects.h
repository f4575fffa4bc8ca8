/*
 * New objects -- undoes CREATE statements on a database that commits each of
 * them. It does nothing in a dialect without the statement schema_objects.
 */
#ifndef HOST_STORE_SCHEMA_NEW_OBJECTS_H
#define HOST_STORE_SCHEMA_NEW_OBJECTS_H

#include "base/arena.h"
#include "driver/db/db.h"

/** The caller sets `db`, zeroes the rest, and frees `arena`. */
struct new_objects {
    struct db *db;
    struct arena arena;
    struct schema_object *items;
    size_t count;
    size_t old; /* the first items, which new_objects_begin has found */
};

/** Lists the existing objects. Call it inside db_begin_schema. */
enum status new_objects_begin(struct new_objects *objects,
                              struct diag *diag) MUST_CHECK;

typedef bool (*new_objects_fn)(void *arg, const char *name, const char *table);

/** Drops the views, indexes and empty tables that have appeared since and that
 * `selects` accepts. Names the remaining ones after the error in `diag`. Call
 * it outside a transaction. */
void new_objects_drop(struct new_objects *objects, new_objects_fn selects,
                      void *arg, struct diag *diag);

#endif
