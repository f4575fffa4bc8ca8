/*
 * Rendezvous -- assigns a consumer's partitions to its live members.
 *
 * The assignment is a pure function of the stored rows, so every member
 * computes the same one. Each partition prefers the member with which it has
 * the highest hash score. Shares differ by at most one partition, and a live
 * holder keeps its partitions up to its share. So only a new member's share, or
 * a departed member's partitions, ever move.
 *
 * Projections prefer the same member for a partition, so that one worker
 * applies an event to all of them in one transaction.
 */
#ifndef HOST_ENGINE_PARTITION_RENDEZVOUS_H
#define HOST_ENGINE_PARTITION_RENDEZVOUS_H

#include "base/text.h"

#include <stdbool.h>

#define RENDEZVOUS_NOBODY (-1)

struct rendezvous {
    const char *type, *name;    /* of the consumer */
    bool together;              /* all partitions go to one member */
    const struct text *members; /* ids, sorted and distinct */
    int nmembers;
    int partitions;
    const int *holders; /* by partition: index of a member, or NOBODY */
};

/** Fills `wanted` with a member index for each partition, or with
 * RENDEZVOUS_NOBODY if there are no members. */
void rendezvous_assign(const struct rendezvous *rendezvous, int *wanted);

#endif
