/*
 * Failure -- why a message could not be applied. It is stored in the
 * undelivered row (failure_reason, at most 1,000 characters) and shown by
 * `status`.
 */
#ifndef HOST_ENGINE_ROWS_FAILURE_H
#define HOST_ENGINE_ROWS_FAILURE_H

#include "base/status.h"
#include "base/text.h"

#include <stdbool.h>
#include <stdint.h>

#define FAILURE_REASON_CHARS 1000
#define FAILURE_REASON_SIZE  (4 * FAILURE_REASON_CHARS + 1)

#define FAILURE_CAUSE_SIZE 256
#define FAILURE_TRACE_SIZE 2048

/** Plain data. The reason has the form "class: message" and includes the script
 * and line. It is valid UTF-8 without NUL, and is cut between characters. */
struct failure {
    bool permanent;    /* moontide.permanent: no further attempts */
    bool waits;        /* no attempt was made; retry without limit */
    bool dead_letter;  /* permanent, and a dead letter under any policy */
    int64_t snooze_us; /* moontide.snooze: the delay that it asked for */
    enum blame blame;
    char reason[FAILURE_REASON_SIZE];
    /* The script's stack, innermost frame first and one per line; may be "". */
    char trace[FAILURE_TRACE_SIZE];
};

/** Fills `failure`. `class` is one word of: error, timeout, memory, sql,
 * unique, state, key, decode, row, late, revision, limit, crash, unknown. */
void failure_set(struct failure *failure, bool permanent, const char *class,
                 const char *format, ...) PRINTF_LIKE(4, 5);

/** The class for a statement that has failed with this status. */
const char *failure_class(enum status status);

/** Fills `failure` from a database error. `where` is "script:line" or "". */
void failure_of_statement(struct failure *failure, const char *class,
                          const char *where, const struct diag *error);

/** Returns CONFIG for BLAME_HOST. Call it before a failure is recorded for a
 * message. */
enum status failure_check_blame(const struct failure *failure,
                                struct diag *diag) MUST_CHECK;

/** Fills `failure` for a message that has a flaw, which makes it a dead letter
 * under any policy. */
void failure_of_flaw(struct failure *failure, struct text flaw);

/** Appends to the reason, shortening the existing text if both do not fit. */
void failure_add(struct failure *failure, const char *format, ...)
    PRINTF_LIKE(2, 3);

/** Writes a key that is equal for failures with the same cause, for
 * log_about.alike. It is the class and script location or, without a location,
 * the words before the first colon. */
void failure_cause(const struct failure *failure, char out[FAILURE_CAUSE_SIZE]);

/** Whether a stored reason says that the attempt crashed its process. */
bool failure_is_crash(struct text reason);

/** The reason stored for an attempt that is recorded in advance. It remains if
 * the host dies during the attempt. */
#define FAILURE_UNFINISHED                                                     \
    "crash: the host that made this attempt ended without a word"

/** The reason stored for the first message of a page whose attempt is recorded
 * in advance. It remains if the host dies during the page. */
#define FAILURE_UNFINISHED_PAGE                                                \
    "crash: the host that had this message, or some behind it, in hand ended " \
    "without a word"

/** Fills `failure` from a stored reason. */
void failure_recorded(struct failure *failure, struct text reason);

#endif
