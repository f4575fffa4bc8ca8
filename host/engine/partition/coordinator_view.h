/*
 * Coordinator view -- the data that one poll reads in one statement: live
 * members, the leases of the coordinator's consumers, and expired instances.
 * engine/partition/coordinator.c makes the decisions.
 */
#ifndef HOST_ENGINE_PARTITION_COORDINATOR_VIEW_H
#define HOST_ENGINE_PARTITION_COORDINATOR_VIEW_H

#include "engine/partition/coordinator.h"

/** One stored lease. */
struct coordinator_lease {
    bool exists;
    bool live;
    int64_t generation;
    struct text instance; /* TEXT_NONE: free */
};

/** One consumer's members and leases. */
struct coordinator_seen {
    struct text *members; /* live members, in the database's order */
    size_t nmembers;
    struct coordinator_lease *leases; /* by partition */
    bool mine;                        /* this instance is among the members */
    bool holds;                       /* it has a lease */
};

/** The result of one poll. It is allocated in the coordinator's arena. */
struct coordinator_view {
    struct coordinator_seen *consumers; /* in the coordinator's order */
    int64_t expires_in; /* microseconds until another instance expires */
    uint64_t digest; /* of the members, and of this instance's first leases */
};

/** Reads the view in its own transaction, and stores the expired instances in
 * `k`. Unless `whole` is set, it has only this instance's first lease of each
 * consumer. Statuses as db_query. */
enum status coordinator_view_read(struct coordinator *k, bool whole,
                                  struct coordinator_view *view,
                                  struct diag *diag) MUST_CHECK;

#endif
