/*
 * Table set -- the addresses of the tables that a walk over a value has
 * visited. The tables must stay alive until the set is cleared. It does not
 * depend on Lua.
 */
#ifndef HOST_SCRIPT_VALUE_TABLE_SET_H
#define HOST_SCRIPT_VALUE_TABLE_SET_H

#include <stdbool.h>
#include <stddef.h>

#define TABLE_SET_FEW 32

struct table_set {
    const void *few[TABLE_SET_FEW]; /* used while the set is small */
    /* used once `few` is full; open addressing */
    const void **slots;
    size_t capacity; /* a power of two; 0: no slots yet */
    size_t count;
};

/** Returns false if the table is already in the set. */
bool table_set_add(struct table_set *set, const void *table);

/** Empties the set, keeping enough memory for a typical value. */
void table_set_clear(struct table_set *set);
void table_set_free(struct table_set *set);

#endif
