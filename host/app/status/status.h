/*
 * Status -- the report on topics and consumers: marks, positions, lag,
 * undelivered messages and problems. It is read from one consistent snapshot
 * without write locks. `moontide status` and the console show it.
 */
#ifndef HOST_APP_STATUS_STATUS_H
#define HOST_APP_STATUS_STATUS_H

#include "app/application.h"
#include "base/arena.h"
#include "engine/rows/fingerprint.h"
#include "engine/rows/release_row.h"
#include "store/schema/locked_tables.h"
#include "store/schema/state_table.h"

/** Lag is counted up to this limit; more is shown as "at least". */
#define STATUS_LAG_LIMIT INT64_C(1000000)

#define STATUS_UNKNOWN INT64_C(-1) /* a number that cannot be determined */

/** The figures that a locked table can leave unread. */
enum status_unread {
    UNREAD_TOPICS = 1 << 0,
    UNREAD_CONSUMERS = 1 << 1,
    UNREAD_PROGRESS = 1 << 2, /* these four are figures of each consumer */
    UNREAD_UNDELIVERED = 1 << 3,
    UNREAD_OWNERS = 1 << 4,
    UNREAD_SHADOWS = 1 << 5,
    UNREAD_HOSTS = 1 << 6, /* and the current release */
    UNREAD_DEADLINES = 1 << 7,
    UNREAD_COMPACTION = 1 << 8,
    UNREAD_SAGAS = 1 << 9,
    UNREAD_ACTIVITY = 1 << 10,
    UNREAD_INSTANCES = 1 << 11, /* the sagas of undeclared consumers */
    UNREAD_NAMES = 1 << 12,     /* see app/first_names.h */
};

/** See app/status/status_lock.h. */
struct status_locks {
    bool met;      /* a table is locked, so the report may be incomplete */
    bool expected; /* the connection met a lock shortly before this report */
    struct locked_tables tables;
    int timeouts; /* those that status_lock_met has returned */
    /* The monotonic end of this read, and of the polls that it belongs to. */
    int64_t until, polls_until;
};

struct status_topic {
    const char *name;
    int64_t mark;
    int64_t end;
    int64_t start;
    const char *blocked; /* the reason why the mark cannot advance, or NULL */
    bool held_long;      /* that reason has lasted long enough for a problem */
    bool hold_unread;    /* `blocked` is unknown */
    bool locked;         /* its messages cannot be counted */
    /* Only for a source. */
    const char *rule;  /* the rule of its mark, if it was read */
    const char *error; /* why it cannot be read, or NULL */
    bool unread;       /* its positions are unknown */
    bool silent;       /* its poll got no answer, or met a lock */
    const char **warnings;
    size_t nwarnings;
};

struct status_undelivered {
    const char *status; /* FAILED, WAITING, HALTED ... */
    int64_t count;      /* messages */
    /* messages that failed, excluding those that only wait */
    int64_t failed;
    int64_t oldest_at; /* when the oldest message was recorded */
};

/** Maximum failed messages listed for a single consumer. */
#define STATUS_FAILED_LIMIT 20

struct status_failure {
    int64_t position; /* 0: there is no failure */
    const char *key;
    const char *type; /* message type; "" in status_consumer.failure */
    const char *status;
    int64_t count;       /* failed attempts */
    const char *reason;  /* class, message, script and line */
    int64_t recorded_at; /* 0 in status_consumer.failed */
};

/** One instance that holds partitions of a consumer. */
struct status_owner {
    const char *instance;
    const char *host; /* "" if unknown */
    /* False: the lease has expired, and other instances will take over. */
    bool live;
    int64_t heartbeat_at; /* by the database's clock; 0: unknown */
    bool silent;          /* its heartbeat is overdue */
    int64_t *partitions;
    size_t npartitions;
};

/** A consumer's progress in one topic. status_consumer has the totals. */
struct status_source {
    const char *name;
    int64_t *positions; /* one per partition */
    size_t npositions;
    int64_t position; /* lowest of `positions` */
    int64_t replay_through;
    int64_t lag;
};

struct status_shadow {
    const char *phase, *table;
    bool rollback, awaits_snapshots;
    int64_t percent, kept_until;
};

/** The effect of the next start on a projection. */
enum status_forecast {
    FORECAST_NONE,
    FORECAST_HALT,
    FORECAST_REBUILD,
    FORECAST_UNKNOWN, /* only a full plan can decide */
};

struct status_consumer {
    const char *type;
    const char *name;
    const char *source;
    struct status_source *sources; /* in the order of the declaration */
    size_t nsources;
    bool declared;           /* declared by the loaded scripts */
    bool registered;         /* has a row in the database */
    const char *state;       /* RUNNING, PAUSED, HALTED, REBUILDING, NEW */
    const char *halt_reason; /* "" unless HALTED */
    int64_t state_since;
    /* The declaration compared with the stored one; EQUAL if either is
     * absent. */
    /* The consumer has run with other code, which may have been reverted. */
    bool has_other_code;
    struct fingerprint_change change;
    enum status_forecast forecast;
    bool awaits_switch; /* a side-by-side rebuild covers the change */
    const struct status_shadow *side_by_side; /* or NULL */
    bool rebuildable;   /* false: an SQL projection without a reset */
    const char *tables; /* file of an SQL projection's tables, or NULL */
    struct status_owner *owners;
    size_t nowners;
    bool owners_unread;
    const char *renamed_to;  /* its name after a pending rename, or NULL */
    bool table_in_use;       /* another session delays a change of its table */
    const char *lock_holder; /* the session that it waits for, or NULL */
    const char *table_problem; /* a sentence, or NULL */
    int64_t sagas;             /* active sagas of an undeclared consumer */
    int64_t epoch;
    /* All messages up to this position are processed; 0: none. */
    int64_t position;
    int64_t lag;    /* messages to apply; STATUS_UNKNOWN when undeclared */
    int64_t lag_us; /* age of the oldest message to apply, or 0 */
    bool lag_estimated;
    bool unraised; /* a lock stopped status_lag_raise */
    /* Position of the oldest message to apply, or 0; summed over sources. */
    int64_t lag_position;
    int64_t replay_through; /* end of the running replay, or 0 */
    /* The history was incomplete up to this position; 0: it was complete. */
    int64_t incomplete_through;
    struct status_undelivered *undelivered;
    size_t nundelivered;
    bool retry_at_once;         /* a FAILED message is due */
    int64_t next_retry_at;      /* earliest future retry, or 0 */
    bool unresolved;            /* some messages have unknown keys */
    int64_t blocking;           /* messages that block partitions */
    int64_t blocked_partitions; /* number of blocked partitions */
    int64_t blocked_by; /* position of the first blocking message, or 0 */
    /* Failure reason of the first blocking message, or "". */
    const char *blocked_reason, *blocked_class;
    /* The rate and the remaining time need an earlier report; without one they
     * are UNKNOWN and 0. */
    double rate;           /* messages per second since the earlier report */
    int64_t left_us;       /* estimated time until the replay ends */
    int64_t rising;        /* consecutive polls in which the lag grew */
    int64_t stalled_polls; /* consecutive polls with lag but no progress */
    /* lag and monotonic time when the growth began */
    int64_t rising_lag, rising_us;
    struct status_failure failure;
    /* sorted by position; set only for request->consumer */
    struct status_failure *failed;
    size_t nfailed; /* at most STATUS_FAILED_LIMIT */
};

/** A deadline that failed to fire. */
struct status_deadline_failure {
    const char *saga; /* saga id; NULL if there is no such deadline */
    const char *name;
    const char *status;
    const char *reason;
    int64_t attempts;
    int64_t next_at; /* time of the next retry; 0: never */
};

struct status_deadlines {
    const char *type;
    int64_t count;
    int64_t failed;     /* deadlines that will be retried */
    int64_t dead;       /* deadlines that wait for an operator */
    int64_t dead_host;  /* dead deadlines that the host itself had set */
    const char *waits;  /* why one waits for a projection, or NULL */
    int64_t overdue;    /* deadlines that should have fired by now */
    int64_t overdue_at; /* earliest missed due time, or 0 */
    int64_t next_at;    /* next due time, or 0 */
    /* the latest dead deadline, and the latest deadline that awaits a retry */
    struct status_deadline_failure last_dead, last_failed;
};

/** The compaction progress of a projection's read model topic. */
struct status_compaction {
    const char *topic;
    int64_t through; /* compacted up to this position; -1: never compacted */
    int64_t mark;
    int64_t waiting_since; /* time of the first message after `through`, or 0 */
    /* If tombstones have a maximum age: the consumer whose position keeps them
     * from being deleted, or NULL. */
    const char *holder_type, *holder;
    int64_t holder_position;
};

/** A live host, from the rows of its workers. */
struct status_host {
    const char *id, *machine;
    bool beats; /* false while its workers are starting or being replaced */
    /* The oldest deployment that a worker runs, or cannot run. */
    int64_t deployment, since;
    char release[DIGEST_LEN + 1];
    const char *files;             /* their digest, or NULL */
    bool edited;                   /* other files wait for a reload */
    const char *refusal, *standby; /* the reasons, or NULL */
};

/** Steps of orchestrated sagas that need an operator's attention. */
struct status_saga {
    const char *type;
    const char *state; /* OVERDUE, STUCK */
    int64_t count;
    const char *example;          /* id of one of the sagas */
    const char *step, *rejection; /* of the example, or NULL if not rejected */
    const char *call;             /* the example's call, or NULL */
    bool all_silent; /* none of these steps can have been rejected */
};

/** The sagas of one type that have an open problem. */
struct status_unresolved {
    const char *type;
    int64_t count;
    const char *example;                /* id of one of the sagas */
    const struct saga_problem *problem; /* of the example, or NULL */
};

/** A problem in machine-readable form. */
struct status_finding {
    size_t problem;      /* index of its sentence in status_report.problems */
    const char *kind;    /* a word of app/status/status_code.h */
    const char *subject; /* name of the consumer, publisher ...; or NULL */
    int64_t count;       /* affected messages, jobs ...; or 0 */
    const char *error;   /* or NULL */
};

/** Memory comes from `arena`. Free with status_report_free. */
struct status_report {
    struct arena arena;
    struct state_table state; /* usable while the report is read */
    bool alone;               /* one consumer was requested */
    int64_t now_us;           /* report time, by the host's clock */
    int64_t taken_us;         /* report time, by clock_monotonic */
    struct status_locks locks;
    unsigned unread; /* enum status_unread */
    struct status_topic *topics;
    size_t ntopics;
    const char *wal_growth; /* WAL growth caused by another program, or NULL */
    struct status_consumer *consumers;
    size_t nconsumers;
    struct activity *activity; /* app/activity.h */
    size_t nactivity;
    struct status_compaction *compactions; /* by topic */
    size_t ncompactions;
    struct release_head head;
    struct status_host *hosts;
    size_t nhosts;
    struct status_deadlines *deadlines;
    size_t ndeadlines;
    int64_t deadline_us; /* current time on the deadlines' clock */
    struct status_saga *sagas;
    size_t nsagas;
    struct status_unresolved *unresolved;
    size_t nunresolved;
    const struct feature *const *features;
    void **parts;               /* by feature; see app/status/status_part.h */
    bool *parts_unread;         /* by feature */
    const char **problems;      /* sentences, the worst first */
    const char **problem_codes; /* one for each, such as "status/halted" */
    size_t nproblems;
    struct status_finding *findings; /* some problems have no finding */
    size_t nfindings;
    const char **notes; /* informational sentences */
    const char **note_codes;
    size_t nnotes;
};

struct status_request {
    /* if NULL, the application's scripts are used */
    struct script *script;
    /* The declarations; NULL if the scripts could not be loaded. */
    const struct declaration *declarations;
    size_t ndeclarations;
    /* The load error, or NULL. */
    const char *script_error;
    const char *consumer; /* report only this consumer; NULL: all */
    /* An earlier report for the same request, used to compute rates; or
     * NULL. */
    const struct status_report *before;
    bool lacks_names; /* first_names_read has not seen the scripts */
    bool checks_disk; /* even if no consumer is stalled */
    /* The digest of the local files; "" if they do not load, NULL without any.
     */
    const char *files;
};

/**
 * `app` must have a database. USAGE, suggesting the nearest name, if the
 * consumer is unknown. Other failures come from the database. After a failure
 * there is nothing to free. A locked table is no failure: see
 * app/status/status_lock.h.
 */
enum status status_read(struct application *app,
                        const struct status_request *request,
                        struct status_report *report,
                        struct diag *diag) MUST_CHECK;
/** The progress of a replay in percent, by position; 100 if no replay is
 * running. */
int64_t status_replay_percent(const struct status_consumer *consumer);
/** Counts the messages that `dead-letters list` shows without a filter. */
int64_t status_failed_messages(const struct status_consumer *consumer);
/** Gives a new report the empty part of each feature. status_read calls it. */
void status_report_init(struct status_report *report,
                        const struct application *app);
void status_report_free(struct status_report *report);

#endif
