/*
 * Job subscribe -- changes the subscriptions of deferred listeners
 * (model/typed/job_subscription.h). A deployment adds them, and only an
 * operator ends those of removed handlers.
 */
#ifndef HOST_FEATURE_JOBS_JOB_SUBSCRIBE_H
#define HOST_FEATURE_JOBS_JOB_SUBSCRIBE_H

#include "app/application.h"
#include "engine/operate/operate.h"
#include "model/typed/job_subscription.h"

/** What the scripts mean for one stored subscription. */
struct job_fate {
    struct job_subscription stored;
    /* The listener that continues it, under any name, or NULL. */
    const struct declaration *listener;
    bool handled; /* that listener handles the type */
};

struct job_fates {
    struct job_fate *items; /* in env->arena */
    size_t count;
};

/** Only reads. It omits the subscriptions of other applications. */
enum status job_subscribe_compare(const struct typed_env *env,
                                  const char *application,
                                  struct job_fates *fates,
                                  struct diag *diag) MUST_CHECK;

/** The stored subscription of this name and type, or NULL. */
const struct job_subscription *job_subscribe_find(const struct job_fates *fates,
                                                  const char *listener,
                                                  const char *type);

/** Writes the differences, in the caller's transaction. */
enum status job_subscribe_deploy(const struct typed_env *env,
                                 const char *application,
                                 struct diag *diag) MUST_CHECK;

/** Deletes all subscriptions. */
enum status job_subscribe_clear(struct application *app,
                                struct diag *diag) MUST_CHECK;

/** Ends the subscriptions of a listener's removed handlers, and deletes their
 * jobs. See `unsubscribe` in app/feature.h. */
enum status job_subscribe_end(struct application *app, const char *listener,
                              struct operate_result *result,
                              struct diag *diag) MUST_CHECK;

/** Appends a sentence about a subscription without a handler, with the remedy.
 */
void job_subscribe_describe(const struct job_fate *fate, struct buffer *out);

#endif
