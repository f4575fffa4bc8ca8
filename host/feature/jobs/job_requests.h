/*
 * Job requests -- turns the requests that applications store in SQL into typed
 * events. One transaction deletes a page of requests and emits their events, so
 * each request takes effect once.
 */
#ifndef HOST_FEATURE_JOBS_JOB_REQUESTS_H
#define HOST_FEATURE_JOBS_JOB_REQUESTS_H

#include "app/application.h"

/** Whether the scripts, which may be NULL, declare a typed event. */
bool job_requests_are_served(const struct script *script);

/** State that a host keeps between two steps. Initialize it to zero. */
struct job_requests {
    int64_t singly_until; /* requests up to this arrival run one at a time */
    int64_t refused;      /* dead letters that the last step has created */
    bool waiting;         /* another host is working on the next requests */
};

/** Handles at most one page of requests, and sets *worked if it handled a
 * page. */
enum status job_requests_step(struct application *app,
                              struct job_requests *state, bool *worked,
                              struct diag *diag) MUST_CHECK;

#endif
