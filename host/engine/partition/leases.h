/*
 * Leases -- the partitions of one consumer that this instance believes it
 * holds, and their generations. The coordinator fills this in-memory copy, and
 * every processing transaction verifies it.
 */
#ifndef HOST_ENGINE_PARTITION_LEASES_H
#define HOST_ENGINE_PARTITION_LEASES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define LEASE_NONE INT64_C(0) /* generations of held leases start at 1 */

struct leases {
    int partitions;
    int64_t *generation;  /* by partition; LEASE_NONE: not held */
    bool *taken_over;     /* by partition: taken from an expired instance */
    int64_t *mine;        /* the held partitions, ascending */
    int64_t *generations; /* parallel to `mine` */
    size_t count;
    bool changed; /* the leases changed since the consumer last read them */
    struct leases *mirror; /* receives every change, or NULL */
};

void leases_init(struct leases *leases, int partitions);
void leases_free(struct leases *leases);

static inline bool leases_hold(const struct leases *leases, int partition)
{
    return leases->generation[partition] != LEASE_NONE;
}

/** True when all partitions are held. */
static inline bool leases_hold_all(const struct leases *leases)
{
    return leases->count == (size_t)leases->partitions;
}

/** Sets or, with LEASE_NONE, drops a lease. */
void leases_set(struct leases *leases, int partition, int64_t generation);
void leases_set_taken_over(struct leases *leases, int partition, bool expired);
void leases_drop_all(struct leases *leases);

#endif
