/*
 * Host inbox -- schedules inbox readers and the expiry of message ids between
 * the batches of consumers. Private to run/host.
 */
#ifndef HOST_FEATURE_INBOX_HOST_INBOX_H
#define HOST_FEATURE_INBOX_HOST_INBOX_H

#include "engine/partition/coordinator.h"
#include "feature/inbox/host_replies.h"
#include "feature/inbox/inbox_reader.h"

struct host;

struct host_inbox_lane {
    const char *name;
    const char *topic; /* the topic that the inbox appends to */
    struct inbox_reader *reader;
    struct host_replies_lane replies;
};

struct host_inbox {
    bool open;
    struct inbox_env env;
    struct host_inbox_lane *lanes;
    size_t count;
    struct host_replies replies;
};

/** Opens the readers of the current scripts unless they are open. */
enum status host_inbox_open(struct host *host, struct diag *diag) MUST_CHECK;
void host_inbox_close(struct host *host);

/** Fills in the readers' leases, at most one per lane; returns their number. */
size_t host_inbox_leases(struct host *host, struct coordinator_consumer *out);

enum status host_inbox_step(struct host *host, bool *worked,
                            struct diag *diag) MUST_CHECK;

/** Microseconds until the next step has work; `us` at most. */
int64_t host_inbox_due(const struct host *host, int64_t us);

bool host_inbox_is_idle(const struct host *host);

/** Call it once the host is idle. Returns BUSY if an inbox cannot receive. */
enum status host_inbox_report(const struct host *host,
                              struct diag *diag) MUST_CHECK;

#endif
