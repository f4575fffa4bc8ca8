/*
 * Failure -- why a message could not be applied. It is stored in the
 * failed row, as failure_class, failure_reason (at most 1,000 characters) and
 * stack_trace. The reason is only for people; code decides by the class.
 */
#ifndef HOST_ENGINE_ROWS_FAILURE_H
#define HOST_ENGINE_ROWS_FAILURE_H

#include "base/status.h"
#include "base/text.h"

#include <stdbool.h>
#include <stdint.h>

#define FAILURE_REASON_CHARS 1000
#define FAILURE_REASON_SIZE  (4 * FAILURE_REASON_CHARS + 1)

#define FAILURE_CLASS_SIZE 33
#define FAILURE_CAUSE_SIZE 256
#define FAILURE_TRACE_SIZE 2048

/** Plain data. The reason has the form "class: message" and includes the script
 * and line. It is valid UTF-8 without NUL, and is cut between characters. */
struct failure {
    bool permanent;    /* moontide.permanent: no further attempts */
    bool waits;        /* no attempt was made; retry without limit */
    bool dead_letter;  /* permanent, and a dead letter under any policy */
    int64_t snooze_us; /* the delay of moontide.snooze, or of a wait; or 0 */
    enum blame blame;
    char class[FAILURE_CLASS_SIZE];
    char reason[FAILURE_REASON_SIZE];
    /* The script's stack, innermost frame first and one per line; may be "". */
    char trace[FAILURE_TRACE_SIZE];
};

/** Fills `failure`. `class` is one word, such as error, timeout or crash; see
 * front/codes. A subclass may follow after a dot, which users do not see. */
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

/** The length of a class without its subclass. */
size_t failure_class_stem(const char *class);

/** Whether `class`, which may be NULL, is `wanted` or one of its subclasses. */
bool failure_class_is(const char *class, const char *wanted);

/* The call needs a secret or an allowed host that this host lacks. */
#define FAILURE_CONFIG "config"

/** The delay after FAILURE_CONFIG. No attempts are counted, so it grows with
 * the age of the message. */
int64_t failure_config_delay(int64_t age_us);

/* A handler has read a projection that is not current. With the subclass, the
 * wait will end without an operator. */
#define FAILURE_READ      "read"
#define FAILURE_READ_SOON FAILURE_READ ".soon"

/* As snooze_us: no delay, even on a frozen clock. */
#define FAILURE_AT_ONCE 1

static inline int64_t failure_due_at(int64_t now_us, int64_t snooze_us)
{
    return snooze_us == FAILURE_AT_ONCE ? now_us : now_us + snooze_us;
}

/* The attempt crashed its process. */
#define FAILURE_CRASH "crash"
/* An attempt that is recorded in advance. The class remains if the host dies
 * during the attempt. */
#define FAILURE_UNFINISHED FAILURE_CRASH ".unfinished"
/* Likewise, in the row of the first message of a page. */
#define FAILURE_UNFINISHED_PAGE FAILURE_CRASH ".page"

/** Fills `failure` with FAILURE_UNFINISHED or FAILURE_UNFINISHED_PAGE. */
void failure_unfinished(struct failure *failure, bool page);

/** Fills `failure` from the columns of a row. NULL counts as "". */
void failure_restore(struct failure *failure, const char *class,
                     struct text reason, const char *trace);

/** Fills `failure` from a reason alone. Its class is "". */
void failure_recorded(struct failure *failure, struct text reason);

#endif
