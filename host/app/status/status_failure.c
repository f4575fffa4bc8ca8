#include "app/status/status_failure.h"

#include "app/status/status_declaration.h"
#include "app/status/status_table_source.h"
#include "app/status/status_word.h"
#include "engine/rows/failure.h"
#include "engine/rows/undelivered.h"

#include <inttypes.h>

bool status_failure_is_halted_with(const struct status_consumer *consumer,
                                   enum halt_reason reason)
{
    return strcmp(consumer->halt_reason, halt_reason_word(reason)) == 0;
}

/* Appends the operator's options for a halted consumer. */
static void halted_remedy(const struct status_report *report,
                          const struct status_consumer *consumer,
                          struct buffer *sentence)
{
    if (status_failure_is_halted_with(consumer, HALT_MISSING_HISTORY) &&
        status_table_source_restored(report, consumer, sentence))
        return;
    if (status_failure_is_halted_with(consumer, HALT_APPLY_ERROR))
        buffer_printf(sentence,
                      "; to retry, fix and save the handler, or fix the data "
                      "and run `moontide resume %s` or restart the host; add "
                      "--past to skip the message",
                      consumer->name);
    else if (status_failure_is_halted_with(consumer, HALT_MISSING_HISTORY))
        buffer_printf(sentence,
                      ": unread messages were deleted from its topic; run "
                      "`moontide resume %s --accept` to continue without them",
                      consumer->name);
    else if (status_failure_is_halted_with(consumer,
                                           HALT_DECLARATION_CHANGED) &&
             strcmp(consumer->type, CONSUMER_TYPE_PROJECTION) != 0)
        buffer_printf(
            sentence,
            ": it would repeat or skip the work of a consumer that had its "
            "event types; set renamed_from to continue the work of a removed "
            "one, or change start to \"now\" to skip existing events, or set "
            "renamed_from = false if the two are unrelated, or run "
            "`moontide resume %s --accept` to run it as declared; if it has "
            "returned, `moontide plan` prints a seek that skips that work",
            consumer->name);
    else if (status_failure_is_halted_with(consumer, HALT_DECLARATION_CHANGED))
        status_declaration_halted(consumer, sentence);
}

static bool is_halting(const char *status)
{
    return strcmp(status, undelivered_status_word(UNDELIVERED_HALTED)) == 0;
}

/* Counts the remaining messages that halted the consumer. */
static int64_t count_halting(const struct status_consumer *consumer)
{
    for (size_t i = 0; i < consumer->nundelivered; i++)
        if (is_halting(consumer->undelivered[i].status))
            return consumer->undelivered[i].failed;
    return 0;
}

static void halted_by(const struct status_consumer *consumer, int64_t halting,
                      struct buffer *sentence)
{
    const struct status_failure *failure = &consumer->failure;

    if (failure->position > 0 && is_halting(failure->status)) {
        buffer_printf(sentence, " by the message at position %" PRId64,
                      failure->position);
        if (failure->key[0] != '\0')
            buffer_printf(sentence, ", key '%s'", failure->key);
        buffer_printf(sentence, ": %s", failure->reason);
        halting--;
    }
    if (halting > 0)
        buffer_printf(sentence, "; %" PRId64 " more %s it, too", halting,
                      halting == 1 ? "halts" : "halt");
}

void status_failure_halted(const struct status_report *report,
                           const struct status_consumer *consumer,
                           struct buffer *sentence)
{
    int64_t halting = count_halting(consumer);
    char since[CLOCK_TEXT_SIZE];

    clock_format(consumer->state_since, since);
    buffer_printf(sentence, "%s '%s' is halted since %s (%s)", consumer->type,
                  consumer->name, since, consumer->halt_reason);
    if (status_failure_is_halted_with(consumer, HALT_APPLY_ERROR) &&
        halting == 0 && (report->unread & UNREAD_UNDELIVERED) == 0) {
        buffer_printf(sentence,
                      "; the cause has been resolved: run `moontide resume %s` "
                      "to continue",
                      consumer->name);
        return;
    }
    if (status_failure_is_halted_with(consumer, HALT_APPLY_ERROR))
        halted_by(consumer, halting, sentence);
    halted_remedy(report, consumer, sentence);
}

static bool is_dead(const struct status_undelivered *undelivered)
{
    return strncmp(undelivered->status, "DEAD", 4) == 0;
}

int64_t status_failure_count_dead(const struct status_consumer *consumer)
{
    int64_t dead = 0;

    for (size_t i = 0; i < consumer->nundelivered; i++)
        if (is_dead(&consumer->undelivered[i]))
            dead += consumer->undelivered[i].failed;
    return dead;
}

static int64_t count_behind(const struct status_consumer *consumer)
{
    int64_t behind = 0;

    for (size_t i = 0; i < consumer->nundelivered; i++)
        if (is_dead(&consumer->undelivered[i]))
            behind += consumer->undelivered[i].count -
                      consumer->undelivered[i].failed;
    return behind;
}

/* Lists either the dead letters or the other undelivered messages, as in "2
 * FAILED, 5 WAITING, the oldest 3 min old". */
static void list_undelivered(const struct status_report *report,
                             const struct status_consumer *consumer, bool dead,
                             struct buffer *out)
{
    int64_t oldest = INT64_MAX;
    bool any = false;

    for (size_t i = 0; i < consumer->nundelivered; i++) {
        const struct status_undelivered *u = &consumer->undelivered[i];

        if (is_dead(u) != dead)
            continue;
        buffer_printf(out, "%s%" PRId64 " %s", any ? ", " : "",
                      dead ? u->failed : u->count, u->status);
        any = true;
        if (u->oldest_at < oldest)
            oldest = u->oldest_at;
    }
    buffer_append_string(out, ", the oldest ");
    status_word_age(out, report->now_us - oldest);
    buffer_append_string(out, " old");
}

/* Appends the last failure if it belongs to the group that `dead` selects. */
static void last_failure(const struct status_consumer *consumer, bool dead,
                         struct buffer *out)
{
    const struct status_failure *failure = &consumer->failure;

    if (failure->position == 0 ||
        (strncmp(failure->status, "DEAD", 4) == 0) != dead)
        return;
    buffer_printf(out, "; the last failed at position %" PRId64,
                  failure->position);
    if (failure->key[0] != '\0')
        buffer_printf(out, ", key '%s'", failure->key);
    buffer_printf(out, ": %s", failure->reason);
}

void status_failure_dead(const struct status_report *report,
                         const struct status_consumer *consumer,
                         struct buffer *sentence)
{
    int64_t behind = count_behind(consumer);

    buffer_printf(sentence, "%s '%s' has ", consumer->type, consumer->name);
    status_word_count(sentence, status_failure_count_dead(consumer),
                      "dead letter");
    buffer_append_string(sentence, ": ");
    list_undelivered(report, consumer, true, sentence);
    if (behind > 0) {
        buffer_append_string(sentence, "; ");
        status_word_count(sentence, behind, "message");
        buffer_printf(sentence, " %s blocked", behind == 1 ? "is" : "are");
    }
    last_failure(consumer, true, sentence);
    buffer_printf(sentence,
                  "; `moontide dead-letters --consumer %s` lists them, `retry` "
                  "retries them, `delete` skips them",
                  consumer->name);
}

bool status_failure_has_waiting(const struct status_consumer *consumer)
{
    for (size_t i = 0; i < consumer->nundelivered; i++)
        if (!is_dead(&consumer->undelivered[i]))
            return true;
    return false;
}

/* Appends the time of the next retry, or the reason why there is no retry. */
static void next_attempt(bool undeclared, const struct status_report *report,
                         const struct status_consumer *consumer,
                         struct buffer *out)
{
    char at[CLOCK_TEXT_SIZE];

    if (undeclared) {
        buffer_append_string(out,
                             "; none is retried while no script declares it");
    } else if (!status_word_is_in(consumer, CONSUMER_RUNNING)) {
        buffer_printf(out, "; none is retried while it is %s", consumer->state);
    } else if (consumer->retry_at_once ||
               (consumer->next_retry_at != 0 &&
                consumer->next_retry_at <= report->now_us)) {
        buffer_append_string(out, "; the next attempt is due now");
    } else if (consumer->next_retry_at != 0) {
        clock_format(consumer->next_retry_at, at);
        buffer_printf(out, "; the next attempt is at %s, in ", at);
        status_word_age(out, consumer->next_retry_at - report->now_us +
                                 CLOCK_SECOND - 1);
    }
}

void status_failure_waiting(bool undeclared, const struct status_report *report,
                            const struct status_consumer *consumer,
                            struct buffer *sentence)
{
    buffer_printf(sentence,
                  "%s '%s' has undelivered messages: ", consumer->type,
                  consumer->name);
    list_undelivered(report, consumer, false, sentence);
    next_attempt(undeclared, report, consumer, sentence);
    last_failure(consumer, false, sentence);
}

/* The reason's text if the message itself was unreadable, so that the key
 * function never ran. NULL if the key function failed. */
static const char *reason_of_message(const struct status_consumer *consumer)
{
    const char *text = strstr(consumer->blocked_reason, ": ");

    if (!failure_class_is(consumer->blocked_class, "revision") &&
        !failure_class_is(consumer->blocked_class, "decode"))
        return NULL;
    return text != NULL ? text + 2 : consumer->blocked_reason;
}

void status_failure_blocked(const struct status_consumer *consumer,
                            struct buffer *sentence)
{
    const char *reason = reason_of_message(consumer);

    /* its key function has not run, or its result was lost */
    if (failure_class_is(consumer->blocked_class, FAILURE_UNFINISHED) ||
        failure_class_is(consumer->blocked_class, FAILURE_UNFINISHED_PAGE))
        reason = "a host crashed while processing it, so it will be retried "
                 "alone; wait for that retry";
    buffer_printf(sentence, "%s '%s' cannot %s ", consumer->type,
                  consumer->name,
                  reason != NULL ? "read" : "determine the keys of");
    status_word_count(sentence, consumer->blocking, "message");
    buffer_append_string(sentence, " and is blocked in ");
    status_word_count(sentence, consumer->blocked_partitions, "partition");
    buffer_printf(sentence,
                  ": %s, or run `moontide dead-letters delete %" PRId64
                  " --consumer %s` to skip the%s",
                  reason != NULL ? reason : "fix its key function",
                  consumer->blocked_by, consumer->name,
                  consumer->blocking == 1 ? " message" : " first");
}
