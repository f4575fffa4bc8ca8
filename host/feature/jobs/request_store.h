/*
 * Request store -- the rows of jobs that applications have requested in SQL.
 * Results and queued rows live in env->arena.
 */
#ifndef HOST_FEATURE_JOBS_REQUEST_STORE_H
#define HOST_FEATURE_JOBS_REQUEST_STORE_H

#include "model/typed/typed_store.h"

/** The type of a request that cancels jobs, unless the scripts declare it. */
#define REQUEST_CANCEL_TYPE "moontide.cancel_jobs"

/** The schema script describes each status. */
enum request_status { REQUEST_PENDING, REQUEST_BLOCKED, REQUEST_FAILED };

/** The words of enum request_status, followed by NULL. */
extern const char *const request_store_statuses[];

struct request {
    int64_t arrival;
    struct uuid id;
    const char *type; /* invalid UTF-8 is replaced */
    int64_t requested_at;
    enum request_status status, read_as;
    bool retried;      /* by an operator; read only with the payload */
    const char *error; /* NULL while it is pending */
    struct text payload, options; /* as the application wrote them */
    int64_t attempts, claimed_at; /* read only with the payload; 0: none */
};

struct requests {
    struct request *items;
    size_t count;
};

/** Finds the next request for this host: the first blocked one that it can
 * handle, or else the first pending one. Fills only `arrival` and `status`, and
 * `arrival` is 0 if there is no such request. */
enum status request_store_first(const struct typed_env *env,
                                struct request *first,
                                struct diag *diag) MUST_CHECK;
/** The same with db_queue_query. */
enum status request_store_queue_first(const struct typed_env *env,
                                      struct request *first, int64_t tag,
                                      struct diag *diag) MUST_CHECK;

/** *locked is false if another transaction has locked or changed the request.
 */
enum status request_store_lock(const struct typed_env *env,
                               const struct request *request, bool *locked,
                               struct diag *diag) MUST_CHECK;

/** Reads `first` and the later requests in its status, with their payloads. A
 * page ends early when it reaches a few megabytes. */
enum status request_store_page(const struct typed_env *env,
                               const struct request *first, int64_t limit,
                               struct requests *page,
                               struct diag *diag) MUST_CHECK;

/** A NULL string matches all requests. */
struct request_filter {
    const char *status, *id, *type;
    int64_t from; /* the first arrival */
    int64_t limit;
};

/** Reads requests without their payloads and options. */
enum status request_store_list(const struct typed_env *env,
                               const struct request_filter *filter,
                               struct requests *page,
                               struct diag *diag) MUST_CHECK;

struct request_counts {
    int64_t count[REQUEST_FAILED + 1];
    int64_t oldest_at; /* of the pending requests; 0: none */
};

enum status request_store_counts(const struct typed_env *env,
                                 struct request_counts *counts,
                                 struct diag *diag) MUST_CHECK;

/** Queues DB_DELETE, or DB_UPDATE of `status`, `error` and the attempts. The
 * transaction ends with CONFLICT unless each row still has the status
 * `read_as`. */
enum status request_store_write(const struct typed_env *env, enum db_bulk how,
                                const struct requests *requests,
                                struct diag *diag) MUST_CHECK;

#endif
