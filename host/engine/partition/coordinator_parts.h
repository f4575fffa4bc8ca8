/*
 * Coordinator parts -- the decisions of a poll (coordinator.c), which
 * coordinator_act.c carries out.
 */
#ifndef HOST_ENGINE_PARTITION_COORDINATOR_PARTS_H
#define HOST_ENGINE_PARTITION_COORDINATOR_PARTS_H

#include "engine/partition/coordinator.h"

struct coordinator_change {
    struct coordinator_consumer *consumer;
    int partition;
    bool takes;         /* true: take the partition; false: hand it over */
    int64_t generation; /* as read by the poll */
    bool expired;       /* the holder expired without releasing the lease */
};

/** Schedules the next poll. The argument is the time in microseconds until
 * another instance expires. */
void coordinator_poll_again(struct coordinator *k, int64_t expires_in);

#endif
