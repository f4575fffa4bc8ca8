/*
 * Coordinator -- one instance's part in dividing its consumers' partitions
 * among all instances that run them.
 *
 * A poll reads the live instances and the leases in one statement. It plans to
 * hand over the partitions that are assigned to other instances. It also plans
 * to take the partitions assigned to this instance that are free or held by an
 * expired instance. Carrying out the plan takes a few statements, however many
 * consumers there are. Both steps run between batches. Between the two steps,
 * the caller saves its progress in the partitions to be handed over. Taking a
 * lease increments its generation.
 *
 * While every partition is with its assigned instance, a poll reads only the
 * members and one own lease per consumer. An assignment follows from the
 * members, and an erasure or a deployment changes all leases of a holder.
 *
 * The coordinator never waits for a lock. A locked lease is left for the next
 * poll.
 */
#ifndef HOST_ENGINE_PARTITION_COORDINATOR_H
#define HOST_ENGINE_PARTITION_COORDINATOR_H

#include "base/arena.h"
#include "base/uuid.h"
#include "driver/db/db.h"
#include "engine/partition/leases.h"

/** The lease.* settings, in microseconds. */
struct coordinator_times {
    int64_t duration;  /* lifetime of an instance without a heartbeat */
    int64_t heartbeat; /* interval between heartbeats */
    int64_t rebalance; /* interval between polls */
};

/** One consumer that the instance runs. */
struct coordinator_consumer {
    const char *type, *name; /* borrowed */
    bool together;           /* distribution = "single-owner" */
    struct leases *leases;   /* borrowed; the coordinator fills it */
    bool changing; /* the instance sends its own heartbeat; otherwise the
                      supervisor sends it */
    bool busy;     /* a batch is in progress: hand nothing over */
    /** The last poll postponed a handover until the current batch ends. */
    bool deferred;
    bool away; /* the instance is not a member and holds no leases */
};

struct coordinator {
    struct db *db;
    struct coordinator_times times;
    char id[UUID_TEXT_LEN + 1];
    bool beats; /* sends its own heartbeat; otherwise the supervisor does */
    struct coordinator_consumer *consumers; /* borrowed */
    size_t count;
    int partitions;

    /* Private to coordinator.c, coordinator_act.c and coordinator_view.c. */
    bool joined;
    bool outdated;   /* an `away` flag changed since the last join */
    bool awaits;     /* an assigned partition is not held yet */
    int64_t born_at; /* monotonic time of the first join */
    int64_t beat_at; /* monotonic time of the last heartbeat */
    int64_t poll_at; /* monotonic time of the next poll */
    struct arena arena;
    struct coordinator_change *changes; /* decided by the last poll */
    size_t nchanges;
    struct text *expired; /* ids of expired instances */
    size_t nexpired;
    bool lacks_rows; /* some consumer has no lease rows yet */
    int short_polls; /* polls that may still read one lease per consumer */
    uint64_t digest; /* of the last view */
};

/** Generates an id if `id` is NULL. Consumers may be added later. */
void coordinator_init(struct coordinator *k, struct db *db,
                      const struct coordinator_times *times, int partitions,
                      struct uuid_source *ids, const char *id);
void coordinator_free(struct coordinator *k);

/** Writes the instance's row and memberships, and releases the leases of
 * consumers that it no longer runs. Call it again after the consumers change or
 * the instance was presumed dead. */
enum status coordinator_join(struct coordinator *k,
                             struct diag *diag) MUST_CHECK;

/** Withdraws from one consumer, or returns to it; the next join stores the
 * change. After a withdrawal, its partitions must not be applied. */
void coordinator_stay_away(struct coordinator *k, size_t consumer, bool away);
/** Whether the instance must join again before anything else. */
bool coordinator_is_outdated(const struct coordinator *k);

/** Sends a heartbeat if one is due and the instance sends its own. */
enum status coordinator_beat(struct coordinator *k,
                             struct diag *diag) MUST_CHECK;

/** Whether a poll is due. */
bool coordinator_is_due(const struct coordinator *k);
/** Makes a poll due now, because a lease was found to be lost. */
void coordinator_poll_soon(struct coordinator *k);
/** Microseconds until the next heartbeat or poll. */
int64_t coordinator_left(const struct coordinator *k);

/** Reads the leases and decides on changes. Lost leases are dropped at once.
 * *acts is true if coordinator_act has work to do. */
enum status coordinator_poll(struct coordinator *k, bool *acts,
                             struct diag *diag) MUST_CHECK;
/** Hands over and takes the partitions that the last poll chose. */
enum status coordinator_act(struct coordinator *k,
                            struct diag *diag) MUST_CHECK;

/** Releases all leases and deletes the instance. */
enum status coordinator_leave(struct coordinator *k,
                              struct diag *diag) MUST_CHECK;

#endif
