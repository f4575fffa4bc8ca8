/*
 * Status part -- the share of a feature in a status report.
 */
#ifndef HOST_APP_STATUS_STATUS_PART_H
#define HOST_APP_STATUS_STATUS_PART_H

#include "app/feature.h"
#include "app/status/status.h"
#include "base/result.h"
#include "base/telemetry/exposition.h"

/** State of one status read. Everything lives in the report's arena. */
struct status_reading {
    struct application *app;
    const struct status_request *request;
    struct status_report *report; /* its topics are already filled */
    const struct script *script;  /* may be NULL */
    int64_t now_us;
};

/** The stages of a read. The report of one consumer has only the first. */
enum status_stage {
    STATUS_ALWAYS,   /* in the snapshot */
    STATUS_SNAPSHOT, /* at its end */
    STATUS_TABLES,   /* before any consumer's problem is added */
    STATUS_URGENT,   /* after those, and before the problems of sagas */
    STATUS_LAST,
    STATUS_STAGES
};

/** `self` is `size` bytes of the report's arena, and is zero at first. */
struct status_part {
    size_t size;
    enum status (*read[STATUS_STAGES])(void *self,
                                       const struct status_reading *,
                                       struct diag *);
    /** Adds members to the report's JSON, or is NULL. The context is the
     * report. */
    void (*members)(struct result *r, const void *self);
    /* The members that are null if a read meets a lock; ends with NULL. */
    const char *keys[4];
    /* Whether it finds rows by app/first_names.h; or NULL. */
    bool (*uses_names)(const struct script *);
    bool leads; /* its members precede `compaction` */
    void (*metrics)(const void *self, const struct status_report *,
                    const struct script *, struct exposition *); /* or NULL */
};

/** Returns the `self` of a part that the program has. */
const void *status_part_of(const struct status_report *report,
                           const struct status_part *part);

#endif
