/*
 * Policy -- the handling of a message that could not be applied. It is retried
 * with growing delays. After its last attempt, the consumer's error policy
 * applies.
 */
#ifndef HOST_ENGINE_ROWS_POLICY_H
#define HOST_ENGINE_ROWS_POLICY_H

#include "base/text.h"

#include <stdbool.h>
#include <stdint.h>

/** How often and when a failed message is tried again. */
struct retry_policy {
    int attempts;         /* total, including the first; at least 1 */
    int64_t delay_us;     /* delay before the second attempt */
    double factor;        /* multiplies the delay after each attempt */
    int64_t max_delay_us; /* upper limit of a delay */
    double jitter; /* 0 to 1: random variation, as a fraction of the delay */
};

/** The action taken after the last attempt fails. */
enum error_policy {
    ON_ERROR_HALT,            /* halt the consumer */
    ON_ERROR_DEAD_LETTER_KEY, /* dead-letter the key's later messages too */
    ON_ERROR_DEAD_LETTER,     /* dead-letter only this message */
    ON_ERROR_SKIP,            /* skip the message permanently */
};

struct failure_policy {
    struct retry_policy retry;
    enum error_policy on_error;
    bool decides; /* the applier's on_error chooses the action */
};

#define ON_ERROR_WORDS                                                         \
    "\"halt\", \"dead_letter_key\", \"dead_letter\" or \"skip\""

/** "halt", "dead_letter_key", "dead_letter", "skip". */
const char *error_policy_word(enum error_policy policy);
/** Returns false for an unknown word. */
bool error_policy_parse(struct text word, enum error_policy *policy);

/** Whether a message that has failed `failures` times is tried again. */
bool retry_policy_allows(const struct retry_policy *policy, int failures);

/** Returns the delay in microseconds after `failures` failures (at least 1).
 * `random` may be any number and selects the jitter. */
int64_t retry_policy_delay(const struct retry_policy *policy, int failures,
                           uint64_t random);

#endif
