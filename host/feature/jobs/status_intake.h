/*
 * Status of the intake -- the schedules and the job requests, and their
 * problems.
 */
#ifndef HOST_FEATURE_JOBS_STATUS_INTAKE_H
#define HOST_FEATURE_JOBS_STATUS_INTAKE_H

#include "app/status/status_part.h"
#include "feature/jobs/request_store.h"
#include "feature/jobs/schedule_store.h"

struct status_schedule {
    struct schedule_row row;
    /* "active", "paused", "failing", "overdue", "undeclared" or "new" */
    const char *state;
    /* NULL unless the scripts have the stored definition */
    const struct schedule_declaration *declaration;
    int64_t *times; /* the next due times, if they were requested */
    size_t ntimes;
};

struct status_intake {
    struct status_schedule *schedules;
    size_t nschedules;
    struct schedule_rows stored;
    struct request_counts requests;
    bool schedules_unread, requests_unread; /* because of a lock */
    int64_t now; /* current time on the clock of the due times */
};

/** Reads the stored and the declared schedules into `arena`. `script` may be
 * NULL. No transaction may be open. */
enum status status_intake_schedules(struct application *app,
                                    const struct script *script,
                                    struct arena *arena,
                                    struct status_intake *intake,
                                    struct diag *diag) MUST_CHECK;

/** Fills `intake` and adds its problems. No transaction may be open. */
void status_intake_add(const struct status_reading *reading,
                       struct status_intake *intake);

/** These write a struct status_intake: its schedules, or also its requests. */
void status_intake_schedules_member(struct result *r, const void *value);
void status_intake_members(struct result *r, const void *value);

#endif
