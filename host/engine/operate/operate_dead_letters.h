/*
 * Operate dead letters -- lets an operator list, retry and delete undelivered
 * messages. Changes run one consumer at a time, in transactions of
 * OPERATION_ROWS rows that lock the consumer's checkpoints. After a failure,
 * earlier transactions stay committed and a repeat does the rest. Repeating a
 * finished change does nothing. Messages added during a change are not
 * affected. A dry run reports each dead letter as a struct letter.
 */
#ifndef HOST_ENGINE_OPERATE_OPERATE_DEAD_LETTERS_H
#define HOST_ENGINE_OPERATE_OPERATE_DEAD_LETTERS_H

#include "engine/operate/operate.h"
#include "engine/rows/dead_letter.h"

/** The result for one consumer. */
struct dead_letters_consumer {
    const char *id;
    const char *type;
    const char *name;
    enum consumer_state state; /* not changed by the operation */
    enum halt_reason halt_reason;
    int64_t changed; /* messages that were retried or deleted */
    int64_t due;     /* retry: messages that were already due */
    int64_t waiting; /* retry: messages that wait for an earlier message */
};

struct dead_letters_result {
    struct arena arena; /* owns everything in the result */
    struct dead_letters_consumer *consumers;
    size_t nconsumers;
    int64_t changed; /* totals over all consumers */
    int64_t due;
    int64_t waiting;
};

/** Reads dead letters into `arena`, in its own read-only transaction. A
 * non-NULL `consumer` overrides filter->consumer_id. Returns USAGE for an
 * unknown consumer. */
enum status operate_list(const struct operate_env *env, const char *consumer,
                         const struct dead_letter_filter *filter, size_t limit,
                         enum dead_letter_detail detail, struct arena *arena,
                         struct letters *letters, struct diag *diag) MUST_CHECK;

/** Resets the attempts of dead letters and makes them due now. On OK, the
 * caller must free the result. */
enum status operate_retry(const struct operate_env *env, const char *consumer,
                          const struct dead_letter_filter *filter,
                          struct dead_letters_result *result,
                          struct diag *diag) MUST_CHECK;

/** Deletes dead letters and records them as skipped. */
enum status operate_delete(const struct operate_env *env, const char *consumer,
                           const struct dead_letter_filter *filter,
                           struct dead_letters_result *result,
                           struct diag *diag) MUST_CHECK;
void dead_letters_result_free(struct dead_letters_result *result);

#endif
