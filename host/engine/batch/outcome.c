#include "engine/batch/outcome.h"

#include "base/hash.h"
#include "engine/batch/alias.h"
#include "engine/batch/entries.h"

/* The jitter is deterministic, so that every host computes the same retry
 * time. */
static uint64_t jitter_of(const struct message *message, int failures)
{
    struct text id = {(const char *)message->id.bytes,
                      sizeof(message->id.bytes)};

    return (hash_fnv1a64(id) + (uint64_t)failures) *
           UINT64_C(0x9E3779B97F4A7C15);
}

int64_t outcome_retry_at(const struct retry_policy *retry,
                         const struct message *message, int failures,
                         int64_t now_us)
{
    int64_t delay = retry_policy_delay(retry, failures,
                                       jitter_of(message, failures));

    return delay < CLOCK_MAX - now_us ? now_us + delay : CLOCK_MAX;
}

static enum error_policy decide(struct consumer *c, const struct unit *unit,
                                int failures, const struct failure *failure)
{
    const struct applier_ops *ops = c->applier.ops;
    enum error_policy policy = ON_ERROR_HALT;
    struct failure refused;

    if (alias_is_parking(failure))
        return ON_ERROR_DEAD_LETTER_KEY;
    if (failure->dead_letter)
        return ON_ERROR_DEAD_LETTER;
    if (!c->options.policy.decides)
        return c->options.policy.on_error;
    if (ops->on_error(c->applier.self, unit, failures, failure, &policy,
                      &refused) == STATUS_OK)
        return policy;
    entries_log_failure(
        c, unit->message, LOG_ERROR, &refused,
        "on_error returned no valid policy, so the consumer halts");
    return ON_ERROR_HALT;
}

struct outcome outcome_of(struct consumer *c, const struct unit *unit,
                          int failures, bool unresolved,
                          const struct failure *failure)
{
    static const enum undelivered_status statuses[] = {
        [ON_ERROR_HALT] = UNDELIVERED_HALTED,
        [ON_ERROR_DEAD_LETTER_KEY] = UNDELIVERED_DEAD_LETTER_KEY,
        [ON_ERROR_DEAD_LETTER] = UNDELIVERED_DEAD_LETTER,
    };
    const struct retry_policy *retry = &c->options.policy.retry;
    struct outcome outcome = {
        .entry =
            {
                .message = unit->message,
                .key = unit->key,
                .partition = unit->partition,
                /* A message that only waits does not use an attempt. */
                .failure_count = failure->waits ? failures - 1 : failures,
                .failure = entries_keep_failure(c, failure),
                .unresolved = unresolved,
            },
    };

    if (failure->waits && failure_class_is(failure->class, FAILURE_CONFIG)) {
        const int64_t now = consumer_clock(c->env);

        outcome.entry.status = UNDELIVERED_FAILED;
        outcome.entry.next_retry_at = now +
                                      failure_config_delay(
                                          now - unit->message->occurred_at);
    } else if (failure->waits && failure->snooze_us > 0) {
        outcome.entry.status = UNDELIVERED_FAILED;
        outcome.entry.next_retry_at = failure_due_at(consumer_clock(c->env),
                                                     failure->snooze_us);
    } else if (failure->waits ||
               (!failure->permanent && retry_policy_allows(retry, failures))) {
        outcome.entry.status = UNDELIVERED_FAILED;
        outcome.entry.next_retry_at = outcome_retry_at(
            retry, unit->message, failures, consumer_clock(c->env));
    } else {
        enum error_policy policy = decide(c, unit, failures, failure);

        /* The message can be applied once the privilege is granted. */
        if (policy == ON_ERROR_SKIP && failure->blame == BLAME_GRANT)
            policy = ON_ERROR_DEAD_LETTER;
        outcome.skip = policy == ON_ERROR_SKIP;
        if (outcome.skip)
            return outcome;
        outcome.entry.status = statuses[policy];
        /* The retry after the levelling makes this attempt again, and halts. */
        if (policy == ON_ERROR_HALT && consumer_is_levelling(c)) {
            outcome.entry.status = UNDELIVERED_FAILED;
            outcome.entry.failure_count--;
        }
    }
    outcome.hold = undelivered_hold(outcome.entry.status);
    return outcome;
}
