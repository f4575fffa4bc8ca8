/*
 * Operation -- the transaction of an operator action. It finds the consumer by
 * name, locks its checkpoints, runs the action and commits. After a conflict it
 * starts again.
 */
#ifndef HOST_ENGINE_OPERATE_OPERATION_H
#define HOST_ENGINE_OPERATE_OPERATION_H

#include "engine/operate/operate.h"
#include "engine/rows/transition.h"

#define OPERATION_OUTCOME_UNKNOWN                                              \
    "the outcome is unknown; it is safe to run the command again, unless it "  \
    "has --limit or repeats completed work"

/** One source that a consumer reads. */
struct operation_source {
    const char *name;
    int64_t lowest; /* lowest checkpoint; CHECKPOINT_NONE counts as 0 */
};

struct operation {
    const struct operate_env *env;
    struct arena arena; /* reset for each attempt */
    /* if consumers share the name, prefer the undeclared one */
    bool left_first;
    const char *type;
    const char *name;
    struct consumer_row row; /* read under the lock */
    struct operation_source *sources;
    size_t nsources;
};

typedef enum status (*operation_fn)(struct operation *operation, void *arg,
                                    struct diag *diag);

/** Finds and locks `consumer`, then runs `fn` in that transaction. If
 * `consumer` is NULL, `fn` takes its own locks. `fn` may run more than once,
 * each time from the start. Among consumers with the same name, a declared one
 * is preferred, or an undeclared one with `left_first`. Returns STOPPED without
 * beginning if env->stop is set. */
enum status operation_run(const struct operate_env *env, const char *consumer,
                          bool left_first, operation_fn fn, void *arg,
                          struct diag *diag) MUST_CHECK;

/** Runs `fn` in its own read-only transaction, without locks. */
enum status operation_check(const struct operate_env *env, operation_fn fn,
                            void *arg, struct diag *diag) MUST_CHECK;

/** Runs one page of a bulk action: operation_run without a consumer, or
 * operation_check in a dry run. */
enum status operation_page(const struct operate_env *env, operation_fn fn,
                           void *arg, struct diag *diag) MUST_CHECK;

/** Adds the work that earlier transactions committed to the error in `diag`, as
 * in "1000 messages were retried". Returns the error's status. */
enum status operation_report_done(int64_t count, const char *done,
                                  struct diag *diag);

/** Finds a consumer by name and fills type, name and row.id. The id is empty
 * for a declared consumer that never ran. USAGE for an unknown name, suggesting
 * the closest one. */
enum status operation_find(struct operation *operation, const char *consumer,
                           struct diag *diag) MUST_CHECK;

/** Locks a consumer's checkpoints and records its sources. */
enum status operation_lock(struct operation *operation, const char *consumer_id,
                           struct diag *diag) MUST_CHECK;

/** Whether a script declares the consumer. True if the scripts did not load. */
bool operation_is_declared(const struct operation *operation);

#endif
