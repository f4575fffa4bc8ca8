/*
 * Job store -- the rows of jobs and of their listeners. A caller reads jobs,
 * changes them in memory and writes them back. Results and queued rows live in
 * env->arena.
 */
#ifndef HOST_MODEL_TYPED_JOB_STORE_H
#define HOST_MODEL_TYPED_JOB_STORE_H

#include "model/typed/typed_store.h"

/** The manual (jobs.md) describes each status. */
enum job_status {
    JOB_PENDING,
    JOB_DELAYED,
    JOB_HELD,
    JOB_SCHEDULED, /* not due yet; created_at is its due time */
    JOB_FAILING,   /* has given up, and waits for on_failed */
    JOB_RUNNING,
    JOB_BLOCKED,
    JOB_FAILED,
    JOB_DONE
};

/** A job. Absent times are 0, and absent strings are NULL. */
struct job {
    struct uuid id;
    const char *listener, *type;
    struct uuid event_id;
    int64_t size; /* size of the event in bytes */
    const char *key;
    int64_t created_at;
    enum job_status status;
    int64_t due_at;
    int attempts;
    struct uuid token; /* stored only while the job is running */
    int64_t attempted_at, retried_at;
    int priority;
    const char *unique;
    const char *error;
    const char *trace;   /* of `gave_up` if that is set, otherwise of `error` */
    const char *gave_up; /* the final error, until on_failed has run */
    int hook_tries;      /* number of times on_failed was started */
    int lock_waits;      /* consecutive postponements for a lock */
    int confirmed_calls; /* most requests that succeeded in a failed attempt */
    bool lease_expired;  /* the last attempt ended with its lease */
    const char *errors;  /* see feature/jobs/job_history.h */
    /* The following members are not stored. */
    enum job_status read_as;
    bool has_failed; /* one of the members about failures is or was set */
    bool erred;      /* `error` is new, and belongs in `errors` */
};

struct jobs {
    struct job *items;
    size_t count;
};

#define JOB_NEVER INT64_MAX

/* The queue is ordered by due_at. A queued job's due_at is its creation time
 * plus this duration per level of priority, so one index serves all
 * priorities. */
#define JOB_PRIORITY_US (INT64_C(180) * 86400 * CLOCK_SECOND)
/** A time before every due_at. */
#define JOB_EARLIEST (-2 * JOB_PRIORITY_US * APPEND_PRIORITY_MAX)

/** The earliest due_at of a listener's jobs in each status, or JOB_NEVER. */
struct job_head {
    const char *listener;
    int64_t due_at[JOB_DONE];
    bool paused;
    int64_t rate_at; /* no job starts before this time, or 0 */
};

struct job_heads {
    struct job_head *items;
    size_t count;
};

/** How jobs are written. A write whose condition fails returns CONFLICT. */
enum job_write {
    JOB_INSERT,
    JOB_UPDATE,          /* the transaction has locked the rows */
    JOB_UPDATE_IF_OWNED, /* the stored token must equal `token` */
    JOB_UPDATE_IF_SAME,  /* the stored status must equal `read_as` */
    JOB_DELETE_IF_SAME,
};

const char *job_status_word(enum job_status status);
/** Appends a copy of the job and returns the copy. */
struct job *job_add(struct jobs *jobs, const struct job *job,
                    struct arena *arena);
/** Copies the job's strings to `arena`. */
void job_keep(struct job *job, struct arena *arena);
/** Returns a new pending job. */
struct job job_make(const struct typed_env *env, const char *listener,
                    const struct event_type *type,
                    const struct typed_entry *event, int64_t now);
/** Sets the job's status and due_at. `time` is used only for a status that has
 * its own due time. */
void job_set(struct job *job, enum job_status status, int64_t time);
/** Whether the job has yet to start an attempt, and no worker has claimed it.
 */
bool job_is_waiting(const struct job *job);
/** Whether the job is older than its listener's max_age. */
bool job_is_expired(const struct job *job, const struct declaration *listener,
                    int64_t now);
/** Whether the listener holds jobs back because of their keys. */
bool job_limits_keys(const struct declaration *listener);
/** Whether the deferred listener has this name or former name. */
bool job_belongs_to(const char *name, const struct declaration *listener);
/** The deferred listener with this name or former name, or NULL. */
const struct declaration *job_listener_named(const struct event_types *types,
                                             const char *name);
/** Returns the jobs' ids as a list parameter. */
struct db_value job_ids(const struct jobs *jobs, struct arena *arena);

/** Appends the result of a statement that selects whole jobs. */
enum status job_store_read(const struct typed_env *env,
                           struct db_statement statement, struct jobs *jobs,
                           struct diag *diag) MUST_CHECK;
/** Locks the first jobs that are due by the time `until`, and appends them to
 * the list. Skips jobs that another transaction has locked. */
enum status job_store_take(const struct typed_env *env, const char *listener,
                           enum job_status status, int64_t until, int64_t limit,
                           struct jobs *jobs, struct diag *diag) MUST_CHECK;
/** Appends up to TYPED_PAGE_ROWS jobs that follow `after` in its listener and
 * status. */
enum status job_store_page(const struct typed_env *env, const struct job *after,
                           struct jobs *jobs, struct diag *diag) MUST_CHECK;
/** The creation time of the listener's oldest pending job, or 0. */
enum status job_store_oldest(const struct typed_env *env, const char *listener,
                             int64_t *oldest_at, struct diag *diag) MUST_CHECK;
enum status job_store_count(const struct typed_env *env, const char *listener,
                            enum job_status status, int64_t *count,
                            struct diag *diag) MUST_CHECK;
enum status job_store_heads(const struct typed_env *env,
                            struct job_heads *heads,
                            struct diag *diag) MUST_CHECK;
/** Loads one event per job; see typed_store_load. */
enum status job_store_events(const struct typed_env *env,
                             const struct jobs *jobs,
                             struct typed_event **events,
                             struct diag *diag) MUST_CHECK;

/** The following write functions only queue their statement. */
enum status job_store_write(const struct typed_env *env, enum job_write how,
                            const struct jobs *jobs,
                            struct diag *diag) MUST_CHECK;
enum status job_store_change(const struct typed_env *env,
                             enum sql_statement statement, const char *listener,
                             const char *argument,
                             struct diag *diag) MUST_CHECK;
/** Sets the listener's rate_at, creating its row if it is missing. */
enum status job_store_set_rate(const struct typed_env *env,
                               const char *listener, int64_t rate_at,
                               struct diag *diag) MUST_CHECK;
/** Sets the listener's paused_at, creating its row if it is missing; 0 resumes
 * the listener. */
enum status job_store_set_paused(const struct typed_env *env,
                                 const char *listener, int64_t paused_at,
                                 struct diag *diag) MUST_CHECK;

/** For each of `jobs` that has a key, makes one held job with that key
 * pending. */
enum status job_store_pass_keys(const struct typed_env *env,
                                const struct jobs *jobs,
                                struct diag *diag) MUST_CHECK;

/** Locks the listener's row. */
enum status job_store_lock(const struct typed_env *env, const char *listener,
                           int64_t *rate_at, struct diag *diag) MUST_CHECK;

/** These only queue their query; see db_queue_query. */
enum status job_store_queue_heads(const struct typed_env *env,
                                  struct job_heads *heads, int64_t tag,
                                  struct diag *diag) MUST_CHECK;
enum status job_store_queue_lock(const struct typed_env *env,
                                 const char *listener, int64_t *rate_at,
                                 struct diag *diag) MUST_CHECK;
enum status job_store_queue_count(const struct typed_env *env,
                                  const char *listener, enum job_status status,
                                  int64_t *count, struct diag *diag) MUST_CHECK;
enum status job_store_queue_take(const struct typed_env *env,
                                 const char *listener, enum job_status status,
                                 int64_t until, int64_t limit,
                                 struct jobs *jobs,
                                 struct diag *diag) MUST_CHECK;

/** The database's time, plus any offset applied to the host's clock. */
enum status job_store_now(const struct typed_env *env, int64_t *now,
                          struct diag *diag) MUST_CHECK;

/** Records the cause of a new job in its id; see model/cause.h. */
void job_mark(struct job *job, const struct typed_event *event);
/** The value of ctx.delivery_id. It is the id of a job that has no mark. */
struct uuid job_delivery_id(const struct job *job,
                            const struct installation *installation);

#endif
