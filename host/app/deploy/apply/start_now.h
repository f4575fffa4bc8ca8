/*
 * Start now -- gives a new consumer with start = "now" its position in the
 * switch. Otherwise it would skip the events from before its first host.
 *
 * Only a host reads a table source or fills a read model topic, so the first
 * one chooses those positions.
 */
#ifndef HOST_APP_DEPLOY_APPLY_START_NOW_H
#define HOST_APP_DEPLOY_APPLY_START_NOW_H

#include "app/application.h"
#include "base/map.h"

/** The caller sets `app` and `script`, and zeroes the rest. */
struct start_now {
    struct application *app;
    const struct script *script;
    struct map ends; /* by topic */
};

/** Reads the ends of the topics. No transaction may be open. */
enum status start_now_read(struct start_now *all, struct diag *diag) MUST_CHECK;

/** Call it after the handovers, whose positions it keeps. */
enum status start_now_write(struct start_now *all,
                            struct diag *diag) MUST_CHECK;

void start_now_free(struct start_now *all);

#endif
