/*
 * Host hurry -- lets new messages precede the periodic polls of an idle worker.
 * Two consecutive rounds never hurry, so a poll is postponed only briefly.
 */
#ifndef HOST_RUN_HOST_HOST_HURRY_H
#define HOST_RUN_HOST_HOST_HURRY_H

#include <stdbool.h>

struct host;

/** Zero-initialize. */
struct host_hurry {
    bool allowed; /* this round may postpone its polls */
    bool active;  /* it does */
    bool woken;   /* it has consumed a wakeup, so no wait may follow it */
};

/** Call it in each round, before the functions below. */
void host_hurry_begin(struct host *host);

/** Whether a poll that precedes the consumers should wait for the next round.
 * Once true, it stays true in this round. */
bool host_hurry_now(struct host *host);

/** Whether a poll that follows the consumers should wait for the next round,
 * because messages have arrived meanwhile. That round does not yield. */
bool host_hurry_yields(struct host *host);

#endif
