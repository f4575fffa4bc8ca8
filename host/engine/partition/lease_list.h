/*
 * Lease list -- leases as array parameters for a statement: one array each of
 * consumer types, names, partitions and generations.
 */
#ifndef HOST_ENGINE_PARTITION_LEASE_LIST_H
#define HOST_ENGINE_PARTITION_LEASE_LIST_H

#include "base/arena.h"
#include "base/text.h"

#include <stdint.h>

struct lease_list {
    struct text *types, *names;
    int64_t *partitions, *generations;
    size_t count;
};

/** Allocates a list for up to `room` leases in the arena. */
struct lease_list lease_list_make(struct arena *arena, size_t room);

/** Borrows the strings. */
void lease_list_add(struct lease_list *list, const char *type, const char *name,
                    int partition, int64_t generation);

#endif
