/*
 * Job subscription -- records that a deferred listener gets a job for each
 * event of a type. It outlasts the listener's handler, so no event is missed
 * between the handler's removal and its return.
 *
 * It is a row of MOONTIDE_STATE, named by the type and keyed by the listener.
 * The functions run in the caller's transaction, and results live in
 * env->arena.
 */
#ifndef HOST_MODEL_TYPED_JOB_SUBSCRIPTION_H
#define HOST_MODEL_TYPED_JOB_SUBSCRIPTION_H

#include "model/typed/typed_store.h"

struct job_subscription {
    const char *type;
    struct declaration listener; /* has only its name and former names */
    const char *application;     /* NULL until the first deployment */
    const char *release;         /* that declares the handler; NULL: removed */
    /* The periods without jobs from before an upgrade, as a JSON array of
     * starts and ends. It may be TEXT_NONE. */
    struct text missed;
};

struct job_subscriptions {
    struct job_subscription *items;
    size_t count;
};

#define JOB_SUBSCRIPTION_EACH(s, list, condition)                              \
    for (const struct job_subscription *(s) = (list)->items;                   \
         (s) != NULL && (s) < (list)->items + (list)->count && (condition);    \
         (s)++)

enum status job_subscription_list(const struct typed_env *env,
                                  struct job_subscriptions *list,
                                  struct diag *diag) MUST_CHECK;

/** Whether the listener has its name or former name, in any delivery mode. */
bool job_subscription_is_of(const struct job_subscription *subscription,
                            const struct declaration *listener);

/** Reads the subscriptions that need a job although the scripts lack their
 * handler. The same round trip reads the database's clock. */
enum status job_subscription_read_owed(const struct typed_env *env,
                                       struct job_subscriptions *owed,
                                       int64_t *now,
                                       struct diag *diag) MUST_CHECK;

/** Sets `subscribed` in the layouts of the scripts' types. */
enum status job_subscription_mark_types(const struct typed_env *env,
                                        struct diag *diag) MUST_CHECK;

enum status job_subscription_put(const struct typed_env *env,
                                 const struct job_subscription *subscription,
                                 struct diag *diag) MUST_CHECK;
enum status job_subscription_delete(const struct typed_env *env,
                                    const struct job_subscription *subscription,
                                    struct diag *diag) MUST_CHECK;

#endif
