/*
 * Host tags -- keeps the index of tags up to date in the background, so that
 * decisions find little left to index. Private to run/host.
 */
#ifndef HOST_RUN_HOST_HOST_TAGS_H
#define HOST_RUN_HOST_HOST_TAGS_H

#include "store/topic/events/event_tags.h"

#include <stdbool.h>
#include <stdint.h>

struct host;

/** Initially zero. */
struct host_tags {
    int64_t poll_at;                /* monotonic */
    int64_t repair_at;              /* monotonic */
    int64_t pending_after;          /* see struct tag_index */
    int64_t sweep_at;               /* monotonic */
    char swept[TAG_DIGEST_LEN + 1]; /* see event_tags_sweep */
};

enum status host_tags_step(struct host *host, bool *worked,
                           struct diag *diag) MUST_CHECK;

#endif
