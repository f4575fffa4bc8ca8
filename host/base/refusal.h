/*
 * Refusal -- records the cause of a REFUSED status, for callers that report it
 * to programs. The record uses diag.constraint, and survives diag_wrap and
 * diag_append.
 */
#ifndef HOST_BASE_REFUSAL_H
#define HOST_BASE_REFUSAL_H

#include "base/attribute.h"
#include "base/status.h"

#include <stdio.h>
#include <string.h>

#define REFUSAL_VERSION     "version-conflict"
#define REFUSAL_ID          "id-reused"
#define REFUSAL_HALTED      "projection-halted"
#define REFUSAL_REPLAYING   "projection-replaying"
#define REFUSAL_TAGS        "tags-not-indexed"
#define REFUSAL_DEAD_LETTER "dead-letter"
#define REFUSAL_CLOSED      "stream-closed"
#define REFUSAL_HISTORY     "history-changed"
#define REFUSAL_ARCHIVED    "stream-archived"

/** Call it after diag_set. `diag` may be NULL. Returns REFUSED. */
NONNULL(2)
static inline enum status refusal_set(NULLABLE struct diag *diag,
                                      const char *cause)
{
    if (diag != NULL)
        snprintf(diag->constraint, sizeof(diag->constraint), "%s", cause);
    return STATUS_REFUSED;
}

NONNULL(2, 3)
static inline bool refusal_is(enum status status, const struct diag *diag,
                              const char *cause)
{
    return status == STATUS_REFUSED && strcmp(diag->constraint, cause) == 0;
}

#endif
