/*
 * Apply -- the processing transaction of one page: checkpoints locked and
 * checked, handlers run in position order, what they changed written, the
 * checkpoints moved, commit. All or nothing; a failing message is isolated.
 *
 * First the page is tried as a whole. When something fails that cannot be
 * taken back alone, the transaction rolls back and the page is repeated unit
 * by unit, each under a savepoint: a neighbour is applied twice at most. What
 * only the commit judges (deferred constraints) no savepoint can isolate: then
 * the messages are read one by one.
 */
#ifndef HOST_CONSUMER_RUN_PAGE_H
#define HOST_CONSUMER_RUN_PAGE_H

#include "consumer/core/poll.h"

/**
 * Applies consumer->page for the partitions of `poll`. OK also when the
 * consumer turned out to be paused or halted. FENCED when a lease was lost, or
 * its checkpoints were moved by somebody else. On anything but OK nothing was
 * applied (LOST: or all of it was).
 */
enum status page_apply(struct consumer *consumer, const struct poll *poll,
                       struct diag *diag) MUST_CHECK;

#endif
