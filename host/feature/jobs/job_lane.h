/*
 * Job lane -- one deferred listener in one worker. It owns the claimed jobs,
 * renews their leases and records their failures. Between two steps it
 * normally holds only jobs that wait for an HTTP response.
 */
#ifndef HOST_FEATURE_JOBS_JOB_LANE_H
#define HOST_FEATURE_JOBS_JOB_LANE_H

#include "engine/core/attempt_slot.h"
#include "feature/jobs/job_poll.h"
#include "model/effect/listener.h"
#include "model/typed/job_store.h"

struct job_lane;

/** Everything is borrowed. */
struct job_lane_options {
    struct listener_options listener;
    int64_t lease_us;
    int64_t batch;
    bool expires; /* see job_calls_expire */
    bool in_kit;  /* a spec moves the clock, so no outage precedes the start */
    const struct log *log;
    struct tracer *tracer;     /* may be NULL */
    struct attempt_slot *slot; /* may be NULL */
};

struct job_progress {
    int64_t completed, failed;
    bool worked;
};

struct job_lane *job_lane_new(const struct job_lane_options *options);
void job_lane_free(struct job_lane *lane);

/** Runs at most one batch and adds to *progress. Without a `head` it claims
 * nothing. Its last transaction may fill `poll`, which can be NULL. */
enum status job_lane_step(struct job_lane *lane, const struct job_head *head,
                          struct job_poll *poll, struct job_progress *progress,
                          struct diag *diag) MUST_CHECK;

/** Returns all claimed jobs to the queue without counting their attempts. */
enum status job_lane_release(struct job_lane *lane,
                             struct diag *diag) MUST_CHECK;

/** Call it when an outage has ended. See job_grace_note_outage. */
void job_lane_note_outage(struct job_lane *lane);

bool job_lane_has_jobs(const struct job_lane *lane);
/** Whether any of its jobs has reached ctx:http. */
bool job_lane_has_called(const struct job_lane *lane);
/** Whether a job that the lane postponed because of a lock is not due yet. */
bool job_lane_awaits_lock(const struct job_lane *lane);
/** The next time after `now` at which a step has work without being notified,
 * or JOB_NEVER. */
int64_t job_lane_due(const struct job_lane *lane, const struct job_head *head,
                     int64_t now);

#endif
