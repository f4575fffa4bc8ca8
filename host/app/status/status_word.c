#include "app/status/status_word.h"

#include <inttypes.h>

void status_word_age(struct buffer *out, int64_t us)
{
    int64_t seconds = us > 0 ? us / CLOCK_SECOND : 0;

    if (seconds < 60)
        buffer_printf(out, "%" PRId64 " s", seconds);
    else if (seconds < 3600)
        buffer_printf(out, "%" PRId64 " min", seconds / 60);
    else if (seconds < 86400)
        buffer_printf(out, "%" PRId64 " h", seconds / 3600);
    else
        buffer_printf(out, "%" PRId64 " d", seconds / 86400);
}

void status_word_count(struct buffer *out, int64_t count, const char *what)
{
    buffer_printf(out, "%" PRId64 " %s%s", count, what, count == 1 ? "" : "s");
}

bool status_word_is_in(const struct status_consumer *consumer,
                       enum consumer_state state)
{
    return strcmp(consumer->state, consumer_state_word(state)) == 0;
}

void status_word_keep(struct status_report *report, bool problem,
                      enum status_code code, struct buffer *sentence)
{
    const char ***list = problem ? &report->problems : &report->notes;
    const char ***codes = problem ? &report->problem_codes
                                  : &report->note_codes;
    size_t *count = problem ? &report->nproblems : &report->nnotes;

    *codes = arena_grow(&report->arena, (void *)*codes, *count,
                        sizeof(**codes));
    (*codes)[*count] = status_code_name(code);
    *list = arena_grow(&report->arena, (void *)*list, *count, sizeof(**list));
    (*list)[(*count)++] = arena_string(&report->arena, buffer_text(sentence));
    buffer_clear(sentence);
}

void status_word_say(struct status_report *report, bool problem,
                     enum status_code code, const char *format, ...)
{
    struct buffer sentence = BUFFER_EMPTY;
    va_list args;

    va_start(args, format);
    buffer_vprintf(&sentence, format, args);
    va_end(args);
    status_word_keep(report, problem, code, &sentence);
    buffer_free(&sentence);
}

void status_word_classify(struct status_report *report, const char *subject,
                          int64_t count, const char *error)
{
    const char *kind = strchr(report->problem_codes[report->nproblems - 1],
                              '/') +
                       1;

    report->findings = arena_grow(&report->arena, report->findings,
                                  report->nfindings, sizeof(*report->findings));
    report->findings[report->nfindings++] = (struct status_finding){
        report->nproblems - 1, kind, subject, count, error};
}
