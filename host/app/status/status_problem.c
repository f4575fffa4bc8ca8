#include "app/status/status_problem.h"

#include "app/deploy/plan/undeclared.h"
#include "app/status/status_declaration.h"
#include "app/status/status_failure.h"
#include "app/status/status_owner.h"
#include "app/status/status_rate.h"
#include "app/status/status_release.h"
#include "app/status/status_table_source.h"
#include "app/status/status_word.h"
#include "engine/rows/registry.h"
#include "store/topic/high_water_mark.h"

#include <inttypes.h>

/* Whether no script declares the consumer. False if the scripts could not be
 * loaded, because the answer is unknown then. */
static bool is_undeclared(const struct status_request *request,
                          const struct status_consumer *consumer)
{
    return !consumer->declared && request->script_error == NULL;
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
            if (report->topics[i].held_long &&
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
    if (report->locks.met && !status_owner_missing(consumer))
        return "a locked table may stop it";
    if (consumer->nowners > 0)
        return status_owner_missing(consumer)
                   ? "the lease of its host has expired; start `moontide run`"
                   : "its host is stalled or has just stopped, or it waits for "
                     "a lock; see the host's log";
    if ((report->unread & UNREAD_HOSTS) != 0)
        return "no host has claimed it";
    return report->nhosts > 0 ? "no host has claimed it; see the hosts' logs"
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
        if (!consumer->table_in_use)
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

static const enum status_code CODES[GRADES] = {
    [GRADE_TABLE] = CODE_TABLE,           [GRADE_HALTED] = CODE_HALTED,
    [GRADE_BLOCKED] = CODE_BLOCKED,       [GRADE_DEAD] = CODE_DEAD_LETTERS,
    [GRADE_WILL_HALT] = CODE_CHANGED,     [GRADE_REBUILDING] = CODE_REBUILDING,
    [GRADE_WAITING] = CODE_RETRYING,      [GRADE_PAUSED] = CODE_PAUSED,
    [GRADE_STALLED] = CODE_STALLED,       [GRADE_RISING] = CODE_LAGGING,
    [GRADE_UNDECLARED] = CODE_UNDECLARED,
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
        return status_failure_count_dead(consumer) > 0;
    case GRADE_WILL_HALT:
        return consumer->forecast == FORECAST_HALT;
    case GRADE_REBUILDING:
        return status_word_is_in(consumer, CONSUMER_REBUILDING);
    case GRADE_WAITING: /* a halt's sentence covers waiting messages */
        return status_failure_has_waiting(consumer) &&
               !status_word_is_in(consumer, CONSUMER_HALTED);
    case GRADE_PAUSED:
        return status_word_is_in(consumer, CONSUMER_PAUSED);
    case GRADE_STALLED:
        return status_problem_stalled(report, consumer);
    case GRADE_RISING:
        return consumer->rising >= STATUS_POLLS &&
               !status_problem_stalled(report, consumer);
    default: /* its remedy depends on all of these */
        return is_undeclared(request, consumer) &&
               (report->unread &
                (UNREAD_OWNERS | UNREAD_SHADOWS | UNREAD_INSTANCES)) == 0;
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
        status_failure_halted(report, consumer, sentence);
        return;
    case GRADE_BLOCKED:
        status_failure_blocked(consumer, sentence);
        return;
    case GRADE_DEAD:
        status_failure_dead(report, consumer, sentence);
        return;
    case GRADE_WILL_HALT:
        status_declaration_warn(consumer, sentence);
        return;
    case GRADE_REBUILDING:
        rebuilding_problem(consumer, sentence);
        return;
    case GRADE_WAITING:
        status_failure_waiting(is_undeclared(request, consumer), report,
                               consumer, sentence);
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
        [GRADE_HALTED] = {.error = status_failure_is_halted_with(
                                       consumer, HALT_APPLY_ERROR)
                                       ? reason
                                       : NULL},
        [GRADE_BLOCKED] = {.count = consumer->blocking,
                           .error = consumer->blocked_reason},
        [GRADE_DEAD] = {.count = status_failure_count_dead(consumer),
                        .error = reason},
        [GRADE_WAITING] = {.error = reason},
        [GRADE_STALLED] = {.count = consumer->lag,
                           .error = stall_detail(report, consumer)},
        [GRADE_RISING] = {.count = consumer->lag},
    };
    const struct status_finding *found = &by_grade[grade];

    status_word_classify(report, consumer->name, found->count, found->error);
}

void status_problem_find(const struct status_request *request,
                         struct status_report *report)
{
    struct buffer sentence = BUFFER_EMPTY;

    if (request->script_error != NULL) {
        status_word_say(report, true, CODE_SCRIPTS_INVALID,
                        "the scripts cannot be loaded: %s",
                        request->script_error);
        status_word_classify(report, NULL, 0, NULL);
    }
    status_release_judge(request, report);
    status_table_source_problems(report);
    for (size_t i = 0; i < report->ntopics; i++) {
        const struct status_topic *topic = &report->topics[i];

        if (topic->end >= topic->mark)
            continue;
        status_word_say(report, true, CODE_TOPIC_RESTORED,
                        "topic '%s' ends at %" PRId64 ", below its high-water "
                        "mark %" PRId64 ": the database was restored from an "
                        "older copy; restore a newer one",
                        topic->name, topic->end, topic->mark);
        status_word_classify(report, topic->name, 0, NULL);
    }
    for (size_t i = 0; i < report->ntopics; i++) {
        if (!report->topics[i].held_long)
            continue;
        status_word_say(report, true, CODE_TOPIC_HELD, "%s",
                        report->topics[i].blocked);
        status_word_classify(report, report->topics[i].name, 0, NULL);
    }
    if (report->wal_growth != NULL)
        status_word_say(report, true, CODE_WAL_GROWTH, "%s",
                        report->wal_growth);
    for (int grade = 0; grade < GRADES; grade++) {
        for (size_t i = 0; i < report->nconsumers; i++) {
            const struct status_consumer *consumer = &report->consumers[i];

            if (!has_grade(request, report, consumer, (enum grade)grade))
                continue;
            consumer_problem(request, report, consumer, (enum grade)grade,
                             &sentence);
            status_word_keep(report, true, CODES[grade], &sentence);
            classify(report, consumer, (enum grade)grade);
        }
    }
    buffer_free(&sentence);
}
