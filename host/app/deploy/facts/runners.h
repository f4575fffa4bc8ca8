/*
 * Runners -- the instances that run a consumer, and whose leases have not
 * expired.
 */
#ifndef HOST_APP_DEPLOY_FACTS_RUNNERS_H
#define HOST_APP_DEPLOY_FACTS_RUNNERS_H

#include "app/application.h"
#include "engine/rows/registry.h"

/** Initially zero. */
struct runners {
    bool any;
    int64_t heartbeat; /* time of their latest heartbeat */
};

enum status runners_add(struct application *app,
                        const struct consumer_name *name,
                        struct runners *runners, struct diag *diag) MUST_CHECK;

/** An instance without a heartbeat for this long counts as dead. */
int64_t runners_silence(const struct application *app);

/** Sets *work if the consumer is not paused or halted, and an instance that is
 * not known to be dead runs it. */
enum status runners_are_working(struct application *app,
                                const struct declaration *declaration,
                                bool *work, struct diag *diag) MUST_CHECK;

#endif
