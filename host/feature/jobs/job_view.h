/*
 * Job view -- jobs as an operator sees them. Delayed, held and failing jobs
 * count as pending. Jobs whose listener the scripts lack count as blocked; that
 * is not stored, so that they keep their
 * due times until it returns.
 */
#ifndef HOST_FEATURE_JOBS_JOB_VIEW_H
#define HOST_FEATURE_JOBS_JOB_VIEW_H

#include "base/result.h"
#include "driver/db/search.h"
#include "model/typed/job_store.h"

/** All fields are optional. */
struct job_filter {
    const char *id, *event, *listener, *type, *key, *unique;
    const char *payload; /* text to find; needs the scripts */
    /* NULL: any status, but done jobs only if `id` or `event` is set. */
    const char *status;
    struct search search; /* text to find in the key, type and error, and a
                             range of creation times */
    /* Keeps a retry from selecting the jobs that it has already retried. */
    int64_t skip_retried_at;
    const bool *done; /* once it is true, job_view_each reads no more pages */
};

struct job_count {
    const char *listener;
    int64_t pending, scheduled, running, failed, blocked;
    int64_t
        oldest_at; /* creation time of the oldest job that could run, or 0 */
    bool paused;
    const struct job_head *head;
};

struct job_counts {
    struct job_count *items;
    size_t count;
};

/** "pending", "scheduled", "running", "blocked", "failed" or "done". */
const char *job_view_status(const struct event_types *types,
                            const struct job *job);

/** `env` and the jobs are valid during the call. No transaction is open. */
typedef enum status (*job_view_fn)(void *arg, const struct typed_env *env,
                                   struct jobs *jobs, struct diag *diag);

/** Passes the matching jobs to `fn`, a page at a time. */
enum status job_view_each(const struct typed_env *env,
                          const struct job_filter *filter, job_view_fn fn,
                          void *arg, struct diag *diag) MUST_CHECK;

/** One page of an operator's list, in order of creation. */
struct job_page {
    int64_t after_time; /* the page starts after this creation time and id */
    struct uuid after_id;
    size_t limit;
    bool counts; /* whether `total` is wanted */
    /* Results of job_view_page. */
    struct jobs jobs;
    bool more;
    int64_t total;
};

/** Reads the page into env->arena. */
enum status job_view_page(const struct typed_env *env,
                          const struct job_filter *filter,
                          struct job_page *page, struct diag *diag) MUST_CHECK;

/** Counts the jobs of each listener that is declared or has unfinished jobs. */
enum status job_view_counts(const struct typed_env *env,
                            struct job_counts *counts,
                            struct diag *diag) MUST_CHECK;
/** Writes a struct job_counts as the member `jobs`. */
void job_view_counts_member(struct result *r, const void *value);

#endif
