#include "engine/rows/failure.h"

#include "base/clock.h"
#include "base/text.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

void failure_set(struct failure *failure, bool permanent, const char *class,
                 const char *format, ...)
{
    char raw[FAILURE_REASON_SIZE];
    int used = snprintf(raw, sizeof(raw),
                        "%.*s: ", (int)failure_class_stem(class), class);
    size_t cut;
    va_list args;

    failure->permanent = permanent;
    failure->waits = failure->dead_letter = false;
    failure->snooze_us = 0;
    failure->blame = BLAME_UNKNOWN;
    failure->trace[0] = '\0';
    /* `class` may be the failure's own. */
    if (class != failure->class)
        (void)snprintf(failure->class, sizeof(failure->class), "%s", class);
    va_start(args, format);
    vsnprintf(raw + used, sizeof(raw) - (size_t)used, format, args);
    va_end(args);
    text_clean(text_of(raw), failure->reason, sizeof(failure->reason));
    cut = text_utf8_prefix_chars(text_of(failure->reason),
                                 FAILURE_REASON_CHARS);
    failure->reason[cut] = '\0';
}

const char *failure_class(enum status status)
{
    if (status == STATUS_FAILED)
        return "timeout";
    return status == STATUS_UNIQUE ? "unique" : "sql";
}

void failure_of_statement(struct failure *failure, const char *class,
                          const char *where, const struct diag *error)
{
    failure_set(failure, false, class, "%s%s%s", where,
                *where != '\0' ? ": " : "", error->message);
    failure->blame = error->blame;
}

enum status failure_check_blame(const struct failure *failure,
                                struct diag *diag)
{
    if (failure->blame != BLAME_HOST)
        return STATUS_OK;
    return diag_set(diag, STATUS_CONFIG,
                    "the database refuses a statement of the host; check its "
                    "tables and privileges: %s",
                    failure->reason);
}

void failure_of_flaw(struct failure *failure, struct text flaw)
{
    failure_set(failure, true, "row", TEXT_FORMAT, TEXT_ARGS(flaw));
    failure->dead_letter = true;
}

void failure_add(struct failure *failure, const char *format, ...)
{
    static const char cut[] = "...";
    char raw[FAILURE_REASON_SIZE], added[FAILURE_REASON_SIZE];
    size_t len = strlen(failure->reason);
    size_t chars;
    va_list args;

    va_start(args, format);
    vsnprintf(raw, sizeof(raw), format, args);
    va_end(args);
    text_clean(text_of(raw), added, sizeof(added));
    chars = text_utf8_length(text_of(added));
    if (chars + sizeof(cut) > FAILURE_REASON_CHARS)
        /* The addition is too long. Keep the reason, which is more useful. */
        return;
    if (text_utf8_length(text_of(failure->reason)) + chars >
        FAILURE_REASON_CHARS) {
        len = text_utf8_prefix_chars(text_of(failure->reason),
                                     FAILURE_REASON_CHARS - chars -
                                         (sizeof(cut) - 1));
        memcpy(failure->reason + len, cut, sizeof(cut));
        len += sizeof(cut) - 1;
    }
    memcpy(failure->reason + len, added, strlen(added) + 1);
}

void failure_restore(struct failure *failure, const char *class,
                     struct text reason, const char *trace)
{
    failure->permanent = failure->waits = failure->dead_letter = false;
    failure->snooze_us = 0;
    failure->blame = BLAME_UNKNOWN;
    text_clean(text_of(class != NULL ? class : ""), failure->class,
               sizeof(failure->class));
    text_clean(reason, failure->reason, sizeof(failure->reason));
    text_clean(text_of(trace != NULL ? trace : ""), failure->trace,
               sizeof(failure->trace));
}

void failure_recorded(struct failure *failure, struct text reason)
{
    failure_restore(failure, NULL, reason, NULL);
}

void failure_unfinished(struct failure *failure, bool page)
{
    if (page)
        failure_set(failure, false, FAILURE_UNFINISHED_PAGE,
                    "the host that had this message, or some behind it, in "
                    "hand ended without a word");
    else
        failure_set(failure, false, FAILURE_UNFINISHED,
                    "the host that made this attempt ended without a word");
}

void failure_cause(const struct failure *failure, char out[FAILURE_CAUSE_SIZE])
{
    const char *reason = failure->reason;
    const char *end = strstr(reason, ": ");

    end = end != NULL ? strstr(end + 2, ": ") : NULL;
    (void)snprintf(out, FAILURE_CAUSE_SIZE, "%.*s",
                   (int)(end != NULL ? (size_t)(end - reason) : strlen(reason)),
                   reason);
}

size_t failure_class_stem(const char *class)
{
    return strcspn(class, ".");
}

bool failure_class_is(const char *class, const char *wanted)
{
    const size_t len = strlen(wanted);

    return class != NULL && strncmp(class, wanted, len) == 0 &&
           (class[len] == '\0' || class[len] == '.');
}

int64_t failure_config_delay(int64_t age_us)
{
    const int64_t delay = age_us / 4, most = 60 * CLOCK_SECOND;

    return delay < CLOCK_SECOND ? CLOCK_SECOND : delay < most ? delay : most;
}
