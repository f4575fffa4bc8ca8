/*
 * Host replies -- holds a saga's due deadlines until the inboxes that feed its
 * topics have read everything that reached their brokers in time. The worker
 * that reads an inbox stores its progress while a deadline is due, because the
 * saga may run elsewhere.
 */
#ifndef HOST_FEATURE_INBOX_HOST_REPLIES_H
#define HOST_FEATURE_INBOX_HOST_REPLIES_H

#include "feature/inbox/inbox_progress.h"

struct host_inbox;

/** The state for one inbox. Initially zero. */
struct host_replies_lane {
    struct inbox_progress seen;
    int64_t stored;  /* the progress that this worker wrote last */
    int64_t allowed; /* deadlines up to this time need not wait for the inbox */
    /* Monotonic times of the last change of each field of `seen`. */
    int64_t advanced_at, received_at;
    bool gave_up;
};

/** All times are monotonic. Initially zero. */
struct host_replies {
    int64_t poll_at; /* 0: no saga depends on an inbox */
    int64_t held_at; /* when a deadline was last found waiting */
};

/** Call it before consumers run. Makes new sagas wait for their inboxes. */
void host_replies_open(struct host_inbox *inbox);

enum status host_replies_step(struct host_inbox *inbox, bool *worked,
                              struct diag *diag) MUST_CHECK;

/** Microseconds until the next step has work; `us` at most. */
int64_t host_replies_due(const struct host_inbox *inbox, int64_t us);

/** False while a due deadline waits. */
bool host_replies_is_idle(const struct host_inbox *inbox);

#endif
