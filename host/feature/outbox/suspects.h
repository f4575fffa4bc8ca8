/*
 * Suspects -- distinguishes a message that its destination always refuses from
 * an outage that has the same answer, such as HTTP 403. A message is blamed if
 * it fails repeatedly while other messages are sent. No message is blamed while
 * new messages fail too, or after a failed message has succeeded, because both
 * show that the destination is at fault.
 */
#ifndef HOST_FEATURE_OUTBOX_SUSPECTS_H
#define HOST_FEATURE_OUTBOX_SUSPECTS_H

#include "driver/net/connector.h"

#define SUSPECTS_MAX 1024

struct suspect {
    uint64_t id; /* hash of the message id */
    int failures;
    bool alone; /* other messages were sent since it first failed */
};

/** Starts as all zero. */
struct suspects {
    struct suspect items[SUSPECTS_MAX]; /* the oldest failure first */
    size_t count;
    bool outage; /* the latest new messages have failed */
};

/** How often the message with this id has met an outage that it may have
 * caused. */
int suspects_failures(const struct suspects *suspects, struct text id);

/** Evaluates the results of messages that were sent together. A blamed
 * message's OUTAGE becomes REJECTED. A refusal among successes becomes UNTRIED,
 * so that the publisher does not back off. */
void suspects_judge(struct suspects *suspects, const struct cloudevent *events,
                    struct connector_result *results, size_t count);

#endif
