#include "app/status/status_problem.h"

#include "app/deploy/plan/undeclared.h"
#include "app/status/status_declaration.h"
#include "app/status/status_owner.h"
#include "app/status/status_rate.h"
#include "app/status/status_scripts.h"
#include "app/status/status_table_source.h"
#include "app/status/status_word.h"
#include "engine/rows/failure.h"
#include "engine/rows/registry.h"
#include "engine/rows/undelivered.h"
#include "store/topic/high_water_mark.h"

#include <inttypes.h>

static bool is_halted_with(const struct status_consumer *consumer,
                           enum halt_reason reason)
{
    return strcmp(consumer->halt_reason, halt_reason_word(reason)) == 0;
}

/* Appends the operator's options for a halted consumer. */
static void halted_remedy(const struct status_report *report,
                          const struct status_consumer *consumer,
                          struct buffer *sentence)
{
    if (is_halted_with(consumer, HALT_MISSING_HISTORY) &&
        status_table_source_restored(report, consumer, sentence))
        return;
    if (is_halted_with(consumer, HALT_APPLY_ERROR))
        buffer_printf(sentence,
                      "; to retry, fix and save the handler, or fix the data "
                      "and run `moontide resume %s` or restart the host; add "
                      "--past to skip the message",
                      consumer->name);
    else if (is_halted_with(consumer, HALT_MISSING_HISTORY))
        buffer_printf(sentence,
                      ": unread messages were deleted from its topic; run "
                      "`moontide resume %s --accept` to continue without them",
                      consumer->name);
    else if (is_halted_with(consumer, HALT_DECLARATION_CHANGED) &&
             strcmp(consumer->type, CONSUMER_TYPE_PROJECTION) != 0)
        buffer_printf(
            sentence,
            ": it would repeat or skip the work of a consumer that had its "
            "event types; set renamed_from to continue the work of a removed "
            "one, or change start to \"now\" to skip existing events, or set "
            "renamed_from = false if the two are unrelated, or run "
            "`moontide resume %s --accept` to run it as declared",
            consumer->name);
    else if (is_halted_with(consumer, HALT_DECLARATION_CHANGED))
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

static void halted_problem(const struct status_report *report,
                           const struct status_consumer *consumer,
                           struct buffer *sentence)
{
    int64_t halting = count_halting(consumer);
    char since[CLOCK_TEXT_SIZE];

    clock_format(consumer->state_since, since);
    buffer_printf(sentence, "%s '%s' is halted since %s (%s)", consumer->type,
                  consumer->name, since, consumer->halt_reason);
    if (is_halted_with(consumer, HALT_APPLY_ERROR) && halting == 0) {
        buffer_printf(sentence,
                      "; the cause has been resolved: run `moontide resume %s` "
                      "to continue",
                      consumer->name);
        return;
    }
    if (is_halted_with(consumer, HALT_APPLY_ERROR))
        halted_by(consumer, halting, sentence);
    halted_remedy(report, consumer, sentence);
}

static bool is_dead(const struct status_undelivered *undelivered)
{
    return strncmp(undelivered->status, "DEAD", 4) == 0;
}

/* Counts dead letters, which need an operator. Messages that are dead only
 * because they follow a dead letter are not counted. */
static int64_t count_dead(const struct status_consumer *consumer)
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

static void dead_problem(const struct status_report *report,
                         const struct status_consumer *consumer,
                         struct buffer *sentence)
{
    int64_t behind = count_behind(consumer);

    buffer_printf(sentence, "%s '%s' has ", consumer->type, consumer->name);
    status_word_count(sentence, count_dead(consumer), "dead letter");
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

static bool has_waiting(const struct status_consumer *consumer)
{
    for (size_t i = 0; i < consumer->nundelivered; i++)
        if (!is_dead(&consumer->undelivered[i]))
            return true;
    return false;
}

/* Whether no script declares the consumer. False if the scripts could not be
 * loaded, because the answer is unknown then. */
static bool is_undeclared(const struct status_request *request,
                          const struct status_consumer *consumer)
{
    return !consumer->declared && request->script_error == NULL;
}

/* Appends the time of the next retry, or the reason why there is no retry. */
static void next_attempt(const struct status_request *request,
                         const struct status_report *report,
                         const struct status_consumer *consumer,
                         struct buffer *out)
{
    char at[CLOCK_TEXT_SIZE];

    if (is_undeclared(request, consumer)) {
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

static void waiting_problem(const struct status_request *request,
                            const struct status_report *report,
                            const struct status_consumer *consumer,
                            struct buffer *sentence)
{
    buffer_printf(sentence,
                  "%s '%s' has undelivered messages: ", consumer->type,
                  consumer->name);
    list_undelivered(report, consumer, false, sentence);
    next_attempt(request, report, consumer, sentence);
    last_failure(consumer, false, sentence);
}

/* The reason's text if the message itself was unreadable, so that the key
 * function never ran. NULL if the key function failed. */
static const char *reason_of_message(const struct status_consumer *consumer)
{
    static const char *const classes[] = {"revision: ", "decode: "};

    for (size_t i = 0; i < sizeof(classes) / sizeof(*classes); i++) {
        size_t len = strlen(classes[i]);

        if (strncmp(consumer->blocked_reason, classes[i], len) == 0)
            return consumer->blocked_reason + len;
    }
    return NULL;
}

static void blocked_problem(const struct status_consumer *consumer,
                            struct buffer *sentence)
{
    const char *reason = reason_of_message(consumer);

    /* its key function has not run, or its result was lost */
    if (strcmp(consumer->blocked_reason, FAILURE_UNFINISHED) == 0 ||
        strcmp(consumer->blocked_reason, FAILURE_UNFINISHED_PAGE) == 0)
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

static void paused_problem(const struct status_consumer *consumer,
                           struct buffer *sentence)
{
    char since[CLOCK_TEXT_SIZE];

    clock_format(consumer->state_since, since);
    buffer_printf(
        sentence,
        "%s '%s' is paused since %s; run `moontide resume %s` to continue",
        consumer->type, consumer->name, since, consumer->name);
}

static void rebuilding_problem(const struct status_consumer *consumer,
                               struct buffer *sentence)
{
    char since[CLOCK_TEXT_SIZE];

    clock_format(consumer->state_since, since);
    buffer_printf(sentence,
                  "%s '%s' is REBUILDING since %s and not reset yet; start a "
                  "host or run `moontide rebuild %s` to continue, or cancel "
                  "with `moontide rebuild %s --cancel`",
                  consumer->type, consumer->name, since, consumer->name,
                  consumer->name);
}

static bool is_mark_of(const struct status_topic *topic, const char *source)
{
    return strcmp(topic->name, source) == 0 ||
           (strcmp(topic->name, HIGH_WATER_MARK_READ_MODELS) == 0 &&
            high_water_mark_kind_of(source) == HIGH_WATER_MARK_MODELS);
}

const char *status_problem_held_mark(const struct status_report *report,
                                     const struct status_consumer *consumer)
{
    for (size_t i = 0; i < report->ntopics; i++)
        for (size_t s = 0; s < consumer->nsources; s++)
            if (report->topics[i].blocked != NULL &&
                is_mark_of(&report->topics[i], consumer->sources[s].name))
                return report->topics[i].blocked;
    return NULL;
}

bool status_problem_stalled(const struct status_report *report,
                            const struct status_consumer *consumer)
{
    return (consumer->stalled_polls >= STATUS_POLLS ||
            status_owner_missing(consumer)) &&
           consumer->blocking == 0 && consumer->table_problem == NULL &&
           status_problem_held_mark(report, consumer) == NULL;
}

static const char *stall_cause(const struct status_report *report,
                               const struct status_consumer *consumer)
{
    if (consumer->table_in_use)
        return "another session delays the change of its table; see the notes";
    if (consumer->reserved != NULL && !status_owner_missing(consumer))
        return consumer->reserved;
    if (consumer->abandoned)
        return "start a host with the scripts that were deployed last";
    if (consumer->nowners > 0)
        return status_owner_missing(consumer)
                   ? "the lease of its host has expired; start `moontide run` "
                     "with the scripts that were deployed last"
                   : "its host is stalled or has just stopped, or it waits for "
                     "a lock; see the host's log";
    return report->nscripts > 0 ? "no host has claimed it; see the hosts' logs"
                                : "check that `moontide run` is running";
}

/* The cause, with the session or host that is responsible. */
static const char *stall_detail(struct status_report *report,
                                const struct status_consumer *consumer)
{
    struct buffer text = BUFFER_EMPTY;
    const char *detail;

    if (consumer->lock_holder != NULL && status_owner_lives(consumer) &&
        !status_owner_missing(consumer)) {
        buffer_printf(
            &text,
            "it waits for a lock held by %s; end that session's transaction",
            consumer->lock_holder);
    } else {
        buffer_append_string(&text, stall_cause(report, consumer));
        if (!consumer->table_in_use && consumer->reserved == NULL &&
            !consumer->abandoned)
            status_owner_name(consumer, &text);
    }
    detail = arena_string(&report->arena, buffer_text(&text));
    buffer_free(&text);
    return detail;
}

static void stall_problem(struct status_report *report,
                          const struct status_consumer *consumer,
                          struct buffer *sentence)
{
    buffer_printf(sentence, "%s '%s' has ", consumer->type, consumer->name);
    status_word_count(sentence, consumer->lag, "message");
    buffer_printf(sentence,
                  " to apply and is not advancing from position %" PRId64
                  ": %s",
                  consumer->position, stall_detail(report, consumer));
}

static void rising_problem(const struct status_report *report,
                           const struct status_consumer *consumer,
                           struct buffer *sentence)
{
    buffer_printf(sentence,
                  "%s '%s' is falling behind: from %" PRId64 " to %" PRId64
                  " messages in ",
                  consumer->type, consumer->name, consumer->rising_lag,
                  consumer->lag);
    status_word_age(sentence, report->taken_us - consumer->rising_us);
    buffer_printf(sentence, ", applying %.0f per second", consumer->rate);
}

/* Kinds of consumer problem, the worst first. */
enum grade {
    GRADE_TABLE,
    GRADE_HALTED,
    GRADE_BLOCKED,
    GRADE_DEAD,
    GRADE_WILL_HALT,
    GRADE_REBUILDING,
    GRADE_WAITING,
    GRADE_PAUSED,
    GRADE_STALLED,
    GRADE_RISING,
    GRADE_UNDECLARED,
    GRADES
};

static bool has_grade(const struct status_request *request,
                      const struct status_report *report,
                      const struct status_consumer *consumer, enum grade grade)
{
    switch (grade) {
    case GRADE_TABLE:
        return consumer->table_problem != NULL;
    case GRADE_HALTED:
        return status_word_is_in(consumer, CONSUMER_HALTED);
    case GRADE_BLOCKED:
        return consumer->blocking > 0;
    case GRADE_DEAD:
        return count_dead(consumer) > 0;
    case GRADE_WILL_HALT:
        return consumer->forecast == FORECAST_HALT;
    case GRADE_REBUILDING:
        return status_word_is_in(consumer, CONSUMER_REBUILDING);
    case GRADE_WAITING: /* a halt's sentence covers waiting messages */
        return has_waiting(consumer) &&
               !status_word_is_in(consumer, CONSUMER_HALTED);
    case GRADE_PAUSED:
        return status_word_is_in(consumer, CONSUMER_PAUSED);
    case GRADE_STALLED:
        return status_problem_stalled(report, consumer);
    case GRADE_RISING:
        return consumer->rising >= STATUS_POLLS &&
               !status_problem_stalled(report, consumer);
    default:
        return is_undeclared(request, consumer);
    }
}

static void consumer_problem(const struct status_request *request,
                             struct status_report *report,
                             const struct status_consumer *consumer,
                             enum grade grade, struct buffer *sentence)
{
    switch (grade) {
    case GRADE_TABLE:
        buffer_append_string(sentence, consumer->table_problem);
        return;
    case GRADE_HALTED:
        halted_problem(report, consumer, sentence);
        return;
    case GRADE_BLOCKED:
        blocked_problem(consumer, sentence);
        return;
    case GRADE_DEAD:
        dead_problem(report, consumer, sentence);
        return;
    case GRADE_WILL_HALT:
        status_declaration_warn(consumer, sentence);
        return;
    case GRADE_REBUILDING:
        rebuilding_problem(consumer, sentence);
        return;
    case GRADE_WAITING:
        waiting_problem(request, report, consumer, sentence);
        return;
    case GRADE_PAUSED:
        paused_problem(consumer, sentence);
        return;
    case GRADE_STALLED:
        stall_problem(report, consumer, sentence);
        return;
    case GRADE_RISING:
        rising_problem(report, consumer, sentence);
        return;
    default:
        if (consumer->renamed_to != NULL) {
            buffer_printf(sentence, "%s '%s' is not renamed to '%s' yet: %s",
                          consumer->type, consumer->name, consumer->renamed_to,
                          consumer->table_in_use
                              ? "another session uses its table; see the notes"
                              : "deploy these scripts");
            return;
        }
        if (status_owner_lives(consumer)) {
            buffer_printf(
                sentence,
                "%s '%s' is not declared by these scripts, but a host still "
                "runs it with other ones; `moontide plan` compares them",
                consumer->type, consumer->name);
            return;
        }
        buffer_printf(sentence,
                      "%s '%s' is registered in the database, but no script "
                      "declares it: it is not running",
                      consumer->type, consumer->name);
        undeclared_remedy(consumer->type, consumer->name, consumer->sagas,
                          sentence);
    }
}

static void classify(struct status_report *report,
                     const struct status_consumer *consumer, enum grade grade)
{
    const struct status_failure *last = &consumer->failure;
    const char *reason = last->position > 0 ? last->reason : NULL;
    const struct status_finding by_grade[GRADES] = {
        [GRADE_TABLE] = {.kind = "table"},
        [GRADE_HALTED] = {.kind = "halted",
                          .error = is_halted_with(consumer, HALT_APPLY_ERROR)
                                       ? reason
                                       : NULL},
        [GRADE_BLOCKED] = {.kind = "blocked",
                           .count = consumer->blocking,
                           .error = consumer->blocked_reason},
        [GRADE_DEAD] = {.kind = "dead_letters",
                        .count = count_dead(consumer),
                        .error = reason},
        [GRADE_WILL_HALT] = {.kind = "changed"},
        [GRADE_REBUILDING] = {.kind = "rebuilding"},
        [GRADE_WAITING] = {.kind = "retrying", .error = reason},
        [GRADE_PAUSED] = {.kind = "paused"},
        [GRADE_STALLED] = {.kind = "stalled",
                           .count = consumer->lag,
                           .error = stall_detail(report, consumer)},
        [GRADE_RISING] = {.kind = "lagging", .count = consumer->lag},
        [GRADE_UNDECLARED] = {.kind = "undeclared"},
    };
    const struct status_finding *found = &by_grade[grade];

    if (found->kind != NULL)
        status_word_classify(report, found->kind, consumer->name, found->count,
                             found->error);
}

void status_problem_find(const struct status_request *request,
                         struct status_report *report)
{
    struct buffer sentence = BUFFER_EMPTY;

    if (request->script_error != NULL) {
        status_word_say(report, true, "the scripts cannot be loaded: %s",
                        request->script_error);
        status_word_classify(report, "scripts_invalid", NULL, 0, NULL);
    }
    status_scripts_problems(report);
    status_table_source_problems(report);
    for (size_t i = 0; i < report->ntopics; i++) {
        const struct status_topic *topic = &report->topics[i];

        if (topic->end >= topic->mark)
            continue;
        status_word_say(report, true,
                        "topic '%s' ends at %" PRId64 ", below its high-water "
                        "mark %" PRId64 ": the database was restored from an "
                        "older copy; restore a newer one",
                        topic->name, topic->end, topic->mark);
        status_word_classify(report, "topic_restored", topic->name, 0, NULL);
    }
    for (size_t i = 0; i < report->ntopics; i++) {
        if (report->topics[i].blocked == NULL)
            continue;
        status_word_say(report, true, "%s", report->topics[i].blocked);
        status_word_classify(report, "topic_held", report->topics[i].name, 0,
                             NULL);
    }
    if (report->wal_growth != NULL)
        status_word_say(report, true, "%s", report->wal_growth);
    for (int grade = 0; grade < GRADES; grade++) {
        for (size_t i = 0; i < report->nconsumers; i++) {
            const struct status_consumer *consumer = &report->consumers[i];

            if (!has_grade(request, report, consumer, (enum grade)grade))
                continue;
            consumer_problem(request, report, consumer, (enum grade)grade,
                             &sentence);
            status_word_keep(report, true, &sentence);
            classify(report, consumer, (enum grade)grade);
        }
    }
    buffer_free(&sentence);
}
